rule!(
    "shoot/upgrade-blocker",
    Time,
    Note,
    Fault,
    "Setting that must change before a Kubernetes upgrade.",
    Part
);
