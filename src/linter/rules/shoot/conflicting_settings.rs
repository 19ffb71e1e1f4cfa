rule!(
    "shoot/conflicting-settings",
    Static,
    Error,
    Fault,
    "A Shoot setting conflicts with another setting, or requires a setting that is missing.",
    Part
);
