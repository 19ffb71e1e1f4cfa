rule!(
    "shoot/unusable-network-range",
    Documented,
    Warning,
    Fault,
    "A network range is too small, is reserved, or is used by another Shoot in the same VPC.",
    Part
);
