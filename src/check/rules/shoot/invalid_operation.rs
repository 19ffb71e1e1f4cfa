rule!(
    "shoot/invalid-operation",
    Static,
    Error,
    Fault,
    "Operation annotation that is unknown or cannot run now.",
    Part
);
