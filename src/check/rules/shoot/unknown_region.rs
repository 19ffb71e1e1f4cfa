use crate::base::model::near::is_place_slip;
use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/unknown-region",
    Admission,
    Error,
    Fault,
    "A region that the profile does not have.",
    reads: Lookup { spec: &["spec.region"], pool: &[] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    names: &[&str],
) -> Report {
    let near = messages::did_you_mean(messages::near(fault.value, names.iter().copied()));
    let report = ShootView::report(
        fault,
        format!(
            "{} has no region {}",
            view.profile_name(),
            messages::quoted(fault.value)
        ),
    )
    .help(format!(
        "{near}available: {}",
        messages::all(names.iter().copied())
    ));
    let slips = names
        .iter()
        .copied()
        .filter(|name| is_place_slip(fault.value, name));
    view.misspelt(report, fault, slips)
}

pub(in crate::check::rules) fn of_restrictions(view: &ShootView<'_>, fault: &Fault<'_>) -> Report {
    let (profile, region) = (view.profile_name(), messages::quoted(fault.value));
    ShootView::report(
        fault,
        format!(
            "the API server cannot check the access restrictions: {profile} has no region {region}"
        ),
    )
    .help("use a region listed in the profile")
}
