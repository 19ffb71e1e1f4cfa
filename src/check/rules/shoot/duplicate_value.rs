rule!(
    "shoot/duplicate-value",
    Static,
    Error,
    Fault,
    "Duplicate entry in a list of a Shoot.",
    Part
);
