rule!(
    "shoot/skipped-rotation",
    Documented,
    Warning,
    Fault,
    "The etcd encryption key is never rotated, because every maintenance window falls into hibernation.",
    Part
);
