rule!(
    "shoot/invalid-provider-config",
    Provider,
    Error,
    Fault,
    "An extension cannot decode its configuration in a Shoot.",
    Part
);
