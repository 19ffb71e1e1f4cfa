rule!(
    "shoot/upgrade-blocker",
    Time,
    Note,
    Fault,
    "A Shoot setting must change before Kubernetes can be upgraded.",
    Part
);
