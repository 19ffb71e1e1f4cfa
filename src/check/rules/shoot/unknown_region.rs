use crate::base::model::spelling::is_place_slip;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-region",
    Admission,
    Error,
    Fault,
    "A Shoot uses a region that is not in the profile.",
    reads: Lookup { spec: &["spec.region"], pool: &[] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    names: &[&str],
) -> FindingBuilder {
    let near = messages::did_you_mean(messages::closest_match(fault.value, names.iter().copied()));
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
        messages::quoted_list(names.iter().copied())
    ));
    let typos = names
        .iter()
        .copied()
        .filter(|name| is_place_slip(fault.value, name));
    view.suggest_closest(report, fault, typos)
}

pub(in crate::check::rules) fn report_unchecked_restrictions(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
) -> FindingBuilder {
    let (profile, region) = (view.profile_name(), messages::quoted(fault.value));
    ShootView::report(
        fault,
        format!(
            "the API server cannot check the access restrictions: {profile} has no region {region}"
        ),
    )
    .help("use a region listed in the profile")
}
