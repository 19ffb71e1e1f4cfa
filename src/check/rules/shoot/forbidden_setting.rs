rule!(
    "shoot/forbidden-setting",
    Static,
    Error,
    Fault,
    "Setting that Gardener or the provider does not allow.",
    Part
);
