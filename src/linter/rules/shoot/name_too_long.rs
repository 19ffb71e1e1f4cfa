rule!(
    "shoot/name-too-long",
    Admission,
    Error,
    Fault,
    "The name of a new Shoot exceeds the length limit.",
    Part
);
