rule!(
    "shoot/name-too-long",
    Admission,
    Error,
    Fault,
    "Name of a new Shoot that exceeds the length limit.",
    Part
);
