rule!(
    "shoot/domain-in-use",
    Admission,
    Error,
    Fault,
    "A Shoot's DNS domain overlaps that of another Shoot."
);
