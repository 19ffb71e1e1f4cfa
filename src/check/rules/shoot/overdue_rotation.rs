rule!(
    "shoot/overdue-rotation",
    Documented,
    Warning,
    Fault,
    "Credential rotation that is overdue or was never completed.",
    Part
);
