rule!(
    "shoot/zone-without-subnet",
    Provider,
    Error,
    Fault,
    "A worker pool uses a zone that has no subnet.",
    Part
);
