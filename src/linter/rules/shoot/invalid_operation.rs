rule!(
    "shoot/invalid-operation",
    Static,
    Error,
    Fault,
    "An annotation requests an operation that is unknown or cannot run now.",
    Part
);
