rule!(
    "shoot/unknown-feature",
    Static,
    Error,
    Fault,
    "Unknown feature gate, admission plugin or API.",
    Part
);
