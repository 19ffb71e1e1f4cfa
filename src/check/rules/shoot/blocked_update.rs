rule!(
    "shoot/blocked-update",
    Static,
    Error,
    Fault,
    "Update that is not allowed in the current state of the Shoot.",
    Part
);
