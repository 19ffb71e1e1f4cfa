use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unfit-volume-type",
    Admission,
    Error,
    Fault,
    "A worker pool's volume type is unusable, or is unavailable in one of the pool's zones.",
    reads: Lookup { spec: &["spec.region"], pool: &["machine", "volume", "zones"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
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
        view.describe_pool(fault),
        messages::quoted(fault.value),
        clauses.join("; ")
    );
    let mut report = ShootView::report(fault, message).help(if unusable.is_some() {
        "choose a different volume type; only pools that already use this type can keep it"
    } else {
        "choose another volume type, or remove the zones that lack it"
    });
    if let Some(at) = unusable {
        report = view.label_in_profile(report, at, "the volume type is marked unusable");
    }
    for (zone, at) in zones {
        report = view.label_in_profile(
            report,
            *at,
            format!(
                "the volume type is unavailable in {}",
                messages::quoted(zone)
            ),
        );
    }
    report
}
