use crate::base::source::Span;
use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::{Fault, ImmutableWhy};

rule!(
    "shoot/immutable-field",
    Static,
    Error,
    Fault,
    "An update that changes an immutable field of a Shoot."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    name: &str,
    old: &str,
    why: ImmutableWhy,
    old_at: Span,
) -> Report {
    let was = if old.is_empty() {
        "it was not set before".to_owned()
    } else {
        format!("it was {}", messages::quoted(old))
    };
    let (because, help) = match why {
        ImmutableWhy::Always => (
            "it determines where the Shoot runs",
            "create a new Shoot and migrate the workload",
        ),
        ImmutableWhy::Strategy => (
            "a pool cannot switch between rolling and in-place updates",
            "replace the pool with one that has a different name and the new strategy",
        ),
        ImmutableWhy::InPlace => (
            "the pool updates its nodes in place, so their settings cannot change",
            "replace the pool with one that has a different name",
        ),
    };
    let message = format!("`{name}` cannot change ({was}): {because}");
    view.in_old(
        ShootView::report(fault, message).help(help),
        old_at,
        "stored value",
    )
}
