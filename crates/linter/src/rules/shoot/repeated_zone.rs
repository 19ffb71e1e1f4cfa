//! Decided by [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_zones`].

use cpcap_base::source::Span;
use cpcap_edit::remove_duplicate_item;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/repeated-zone",
    summary: "A worker pool lists a zone twice.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report(view: &ErrorView<'_>, first: Span) -> FindingBuilder {
    let message = format!("{} lists the zone {} twice", view.describe_pool(), view.quoted_value());
    let report =
        view.report(message).help("remove one of the two").also(first, "first listed here");
    // The second entry may be a typo for another zone.
    let edit = remove_duplicate_item(view.item, &view.error.path, view.error.span);
    report.maybe_unsafe_fix("remove the repetition", edit)
}
