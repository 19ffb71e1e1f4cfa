rule!(
    "shoot/blocked-update",
    Static,
    Error,
    Fault,
    "An update is not allowed in the Shoot's current state.",
    Part
);
