//! Decided by [`cpcap_gardener::shoot::admission::validate_region`].

use cpcap_base::model::spelling::is_location_typo;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-region",
    summary: "A Shoot uses a region that is not in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.region"], pool: &[] },
}

pub(crate) fn report(view: &ErrorView<'_>, names: &[&str]) -> FindingBuilder {
    let near =
        messages::did_you_mean(messages::closest_matches(view.value(), names.iter().copied()));
    let message = format!("{} has no region {}", view.profile_name(), view.quoted_value());
    let help = if names.is_empty() {
        "add the region to `spec.regions` of the CloudProfile, which lists none".to_owned()
    } else {
        format!("{near}available: {}", messages::quoted_list(names.iter().copied()))
    };
    let report = view.report(message).help(help);
    let typos = names.iter().copied().filter(|name| is_location_typo(view.value(), name));
    view.suggest_closest(report, typos)
}

pub(crate) fn report_unchecked_restrictions(view: &ErrorView<'_>) -> FindingBuilder {
    let profile = view.profile_name();
    let region = view.quoted_value();
    let message = format!(
        "the API server cannot check the access restrictions: {profile} has no region {region}"
    );
    view.report(message).help("use a region listed in the profile")
}
