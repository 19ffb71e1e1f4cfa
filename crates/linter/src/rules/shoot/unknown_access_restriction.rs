//! Decided by [`cpcap_gardener::shoot::admission::validate_region`].

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-access-restriction",
    summary: "A Shoot requests an access restriction that its region does not offer.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(view: &ErrorView<'_>, names: &[&str]) -> FindingBuilder {
    let region = messages::quoted(*view.written.region);
    let message =
        format!("region {region} does not offer the access restriction {}", view.quoted_value());
    let has = |near: &str| view.written.access_restrictions.iter().any(|name| name.value == near);
    let help = if names.is_empty() {
        "remove it: the region offers no access restriction".to_owned()
    } else {
        let near = messages::did_you_mean(messages::closest_unused_match(
            view.value(),
            names.iter().copied(),
            has,
        ));
        format!("{near}the region offers {}", messages::quoted_list(names.iter().copied()))
    };
    let report = view.report(message).help(help);
    let report = if names.is_empty() {
        report.removable_item()
    } else {
        view.suggest_closest(report, names.iter().copied().filter(|near| !has(near)))
    };
    let span = view
        .catalog()
        .and_then(|catalog| catalog.region(*view.written.region))
        .map(|region| region.name.span);
    view.label_in_profile(report, span, "the region")
}
