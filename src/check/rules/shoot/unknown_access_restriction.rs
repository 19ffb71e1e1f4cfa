use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-access-restriction",
    Admission,
    Error,
    Fault,
    "A Shoot requests an access restriction that its region does not offer."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    names: &[&str],
) -> FindingBuilder {
    let region = messages::quoted(*view.written.region);
    let message = format!(
        "region {region} does not offer the access restriction {}",
        messages::quoted(fault.value)
    );
    let has = |near: &str| {
        view.written
            .access_restrictions
            .iter()
            .any(|name| name.value == near)
    };
    let help = if names.is_empty() {
        "remove it: the region offers no access restriction".to_owned()
    } else {
        let near = messages::did_you_mean(messages::closest_unused_match(
            fault.value,
            names.iter().copied(),
            has,
        ));
        format!(
            "{near}the region offers {}",
            messages::quoted_list(names.iter().copied())
        )
    };
    let report = ShootView::report(fault, message).help(help);
    let report = view.suggest_closest(
        report,
        fault,
        names.iter().copied().filter(|near| !has(near)),
    );
    let at = view
        .catalog()
        .and_then(|catalog| catalog.region(*view.written.region))
        .map(|region| region.name.span);
    match at {
        Some(at) => view.label_in_profile(report, at, "the region"),
        None => report,
    }
}
