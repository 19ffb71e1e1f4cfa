rule!(
    "shoot/forbidden-setting",
    Static,
    Error,
    Fault,
    "A Shoot uses a setting that Gardener or the provider does not allow.",
    Part
);
