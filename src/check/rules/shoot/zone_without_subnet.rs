rule!(
    "shoot/zone-without-subnet",
    Provider,
    Error,
    Fault,
    "Worker pool zone that has no subnet.",
    Part
);
