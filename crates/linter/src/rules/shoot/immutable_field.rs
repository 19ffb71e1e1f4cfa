//! Decided by:
//!
//! - [`cpcap_gardener::shoot::versions::update::require_unchanged`]
//! - [`cpcap_gardener::shoot::versions::update::validate_in_place_update`]
//! - each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Immutable`]

use cpcap_base::source::Span;
use cpcap_gardener::shoot::ImmutabilityReason;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/immutable-field",
    summary: "An update changes an immutable field of a Shoot.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    role: Update,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    name: &str,
    old: &str,
    reason: ImmutabilityReason,
    old_at: Span,
) -> FindingBuilder {
    let was = if old.is_empty() {
        "it was not set before".to_owned()
    } else {
        format!("it was {}", messages::quoted(old))
    };
    let (because, help) = match reason {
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
    view.label_in_stored(view.report(message).help(help), old_at, "live value")
}
