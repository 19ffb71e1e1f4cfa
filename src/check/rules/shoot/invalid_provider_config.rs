rule!(
    "shoot/invalid-provider-config",
    Provider,
    Error,
    Fault,
    "Provider configuration of a Shoot that cannot be decoded.",
    Part
);
