use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::{ImmutabilityReason, ShootError};

rule!(
    "shoot/immutable-field",
    Static,
    Error,
    Fault,
    "An update changes an immutable field of a Shoot."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    name: &str,
    old: &str,
    why: ImmutabilityReason,
    old_at: Span,
) -> FindingBuilder {
    let was = if old.is_empty() {
        "it was not set before".to_owned()
    } else {
        format!("it was {}", messages::quoted(old))
    };
    let (because, help) = match why {
        ImmutabilityReason::Always => (
            "this field determines where the Shoot runs",
            "create a new Shoot and migrate the workload",
        ),
        ImmutabilityReason::Strategy => (
            "a pool cannot switch between rolling and in-place updates",
            "add a pool with the new strategy first, and remove this one in a later change",
        ),
        ImmutabilityReason::InPlace => (
            "the pool updates its nodes in place, so their settings cannot change",
            "add a new pool first, and remove this one in a later change",
        ),
    };
    let message = format!("`{name}` cannot change ({was}): {because}");
    view.label_in_stored(
        ShootView::report(fault, message).help(help),
        old_at,
        "stored value",
    )
}
