rule!(
    "shoot/malformed-value",
    Static,
    Error,
    Fault,
    "A Shoot field does not have the required format.",
    Part
);
