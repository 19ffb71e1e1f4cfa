rule!(
    "shoot/too-many-volumes",
    Provider,
    Error,
    Fault,
    "A worker pool has more data volumes than the provider allows.",
    Part
);
