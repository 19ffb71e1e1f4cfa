rule!(
    "shoot/overdue-rotation",
    Documented,
    Warning,
    Fault,
    "A credential rotation is overdue or was never completed.",
    Part
);
