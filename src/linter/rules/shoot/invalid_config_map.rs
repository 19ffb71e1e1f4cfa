rule!(
    "shoot/invalid-config-map",
    Admission,
    Error,
    Fault,
    "The audit policy or authentication configuration that a Shoot refers to is invalid."
);
