rule!(
    "shoot/unregistered-type",
    Admission,
    Error,
    Fault,
    "A Shoot needs an extension that is not registered in the garden."
);
