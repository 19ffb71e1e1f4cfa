rule!(
    "shoot/invalid-network-range",
    Admission,
    Error,
    Fault,
    "A network range overlaps another range, lies outside the network that must contain it, or is \
     too small.",
    Part
);
