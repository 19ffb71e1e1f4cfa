//! Decided by [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_volume`].

use cpcap_base::source::Span;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unfit-volume-type",
    summary: "A worker pool's volume type is unusable, or is unavailable in one of the pool's zones.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.region"], pool: &["machine", "volume", "zones"] },
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    unusable: Option<Span>,
    zones: &[(&str, Span)],
) -> FindingBuilder {
    let mut clauses = Vec::new();
    if unusable.is_some() {
        clauses.push("the profile marks it as unusable".to_owned());
    }
    if !zones.is_empty() {
        let plural = if zones.len() == 1 { "zone" } else { "zones" };
        clauses.push(format!(
            "it is unavailable in {plural} {}",
            messages::quoted_list(zones.iter().map(|(zone, _)| *zone))
        ));
    }
    let message = format!(
        "{} cannot use volume type {}: {}",
        view.describe_pool(),
        view.quoted_value(),
        clauses.join("; ")
    );
    let mut report = view.report(message).help(if unusable.is_some() {
        "choose a different volume type; only pools that already use this type can keep it"
    } else {
        "choose another volume type, or remove the zones that lack it"
    });
    report = view.label_in_profile(report, unusable, "the volume type is marked unusable");
    for (zone, span) in zones {
        report = view.label_in_profile(
            report,
            *span,
            format!("the volume type is unavailable in {}", messages::quoted(zone)),
        );
    }
    report
}
