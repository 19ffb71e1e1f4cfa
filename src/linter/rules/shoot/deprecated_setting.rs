rule!(
    "shoot/deprecated-setting",
    Documented,
    Warning,
    Fault,
    "A Shoot uses a setting for which the API server returns a deprecation warning.",
    Part
);
