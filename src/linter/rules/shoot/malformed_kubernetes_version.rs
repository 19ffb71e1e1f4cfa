rule!(
    "shoot/malformed-kubernetes-version",
    Static,
    Error,
    Fault,
    "A three-part Kubernetes version is not a valid semantic version.",
    Part
);
