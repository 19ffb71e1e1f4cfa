// `ops::check::mistakes` reports this rule, because no other step sees several landscapes.
rule! {
    name: "change/landscape-mismatch",
    summary: "A version gets other provider images than in another landscape, or becomes supported while \
     it is a preview there.",
    since: "0.1.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongImage),
    role: Change,
    check: Apply,
}
