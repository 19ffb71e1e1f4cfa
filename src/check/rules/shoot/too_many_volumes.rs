rule!(
    "shoot/too-many-volumes",
    Provider,
    Error,
    Fault,
    "Worker pool with more data volumes than the provider allows.",
    Part
);
