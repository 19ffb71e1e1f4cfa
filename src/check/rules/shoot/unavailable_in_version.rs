rule!(
    "shoot/unavailable-in-version",
    Static,
    Error,
    Fault,
    "Setting that the Shoot's Kubernetes version does not support.",
    Part
);
