// `ops::check::mistakes` reports this rule, because no other step sees several landscapes.
rule!(
    "change/landscape-mismatch",
    Change,
    Warning,
    Apply,
    "A version gets other provider images than in another landscape, or becomes supported while \
     it is a preview there."
);
