rule!(
    "shoot/unknown-feature",
    Static,
    Error,
    Fault,
    "A Shoot configures an unknown feature gate, admission plugin or API.",
    Part
);
