rule!(
    "shoot/invalid-provider-config",
    Provider,
    Error,
    Fault,
    "A Shoot's `infrastructureConfig` or `controlPlaneConfig` cannot be decoded.",
    Part
);
