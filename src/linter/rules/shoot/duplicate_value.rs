rule!(
    "shoot/duplicate-value",
    Static,
    Error,
    Fault,
    "A list in a Shoot contains a duplicate entry.",
    Part
);
