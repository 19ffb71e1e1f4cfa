rule!(
    "shoot/deprecated-setting",
    Documented,
    Warning,
    Fault,
    "Shoot setting for which the API server returns a deprecation warning.",
    Part
);
