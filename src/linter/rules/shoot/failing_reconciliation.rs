rule!(
    "shoot/failing-reconciliation",
    Documented,
    Warning,
    Fault,
    "The API server accepts a setting with which every reconciliation of the Shoot fails.",
    Part
);
