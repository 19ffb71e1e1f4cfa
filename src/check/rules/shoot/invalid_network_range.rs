rule!(
    "shoot/invalid-network-range",
    Admission,
    Error,
    Fault,
    "Network range that overlaps another, is outside its parent, or is too small.",
    Part
);
