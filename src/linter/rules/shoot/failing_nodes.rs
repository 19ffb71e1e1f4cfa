rule!(
    "shoot/failing-nodes",
    Documented,
    Warning,
    Fault,
    "The API server accepts a setting with which the nodes of a pool cannot start.",
    Part
);
