rule!(
    "shoot/cannot-be-updated",
    Admission,
    Warning,
    Fault,
    "A stored Shoot conflicts with its profile, so every update of it is rejected."
);
