rule!(
    "shoot/unavailable-in-version",
    Static,
    Error,
    Fault,
    "A Shoot uses a setting that its Kubernetes version does not support.",
    Part
);
