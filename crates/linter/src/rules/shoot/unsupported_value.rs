//! Decided by:
//!
//! - [`cpcap_gardener::shoot::admission::machine`]
//! - each use of [`cpcap_gardener::shoot::validation::violation::ViolationKind::Unsupported`]

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/unsupported-value",
    summary: "A Shoot field has a value outside its allowed set.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

/// Static validation reports an architecture that the manifest has.
pub(crate) fn report_architecture(view: &ErrorView<'_>, supported: &[&str]) -> FindingBuilder {
    let message = format!(
        "{} gets the unsupported architecture {}",
        view.describe_pool(),
        view.quoted_value()
    );
    view.report(message).help(format!("supported values: {}", supported.join(", ")))
}
