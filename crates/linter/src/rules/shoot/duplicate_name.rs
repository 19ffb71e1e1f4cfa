//! Decided by the callers of [`cpcap_gardener::shoot::error::ShootErrors::require_unique`].

use cpcap_base::source::Span;
use cpcap_gardener::shoot::DuplicateKind;

use crate::rules::FindingBuilder;
use crate::rules::shoot::view::ErrorView;

rule! {
    name: "shoot/duplicate-name",
    summary: "A Shoot has a duplicate worker pool, volume, taint or container runtime.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
    reads: Pool(&[]),
}

pub(crate) fn report(view: &ErrorView<'_>, kind: DuplicateKind, first: Span) -> FindingBuilder {
    let name = view.quoted_value();
    let (message, help) = match kind {
        DuplicateKind::Worker => {
            (format!("two worker pools have the name {name}"), "give each pool its own name")
        }
        DuplicateKind::DataVolume => {
            (format!("two data volumes have the name {name}"), "give each data volume its own name")
        }
        DuplicateKind::Taint => (
            format!("the pool has the taint {name} twice with the same effect"),
            "remove one of the two",
        ),
        DuplicateKind::Runtime => {
            (format!("the pool has the container runtime {name} twice"), "remove one of the two")
        }
    };
    view.report(message).help(help).also(first, "first used here")
}
