rule!(
    "shoot/malformed-kubernetes-version",
    Static,
    Error,
    Fault,
    "Kubernetes version with three parts that cannot be parsed.",
    Part
);
