rule!(
    "shoot/malformed-value",
    Static,
    Error,
    Fault,
    "Shoot field that does not have the required format.",
    Part
);
