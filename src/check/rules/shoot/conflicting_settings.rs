rule!(
    "shoot/conflicting-settings",
    Static,
    Error,
    Fault,
    "Shoot settings that cannot be combined, or that depend on each other.",
    Part
);
