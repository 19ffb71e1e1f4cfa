//! Decided by:
//!
//! - [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_zones`]
//! - [`cpcap_gardener::shoot::validation::extensions::shared::require_profile_zone`]

use cpcap_base::model::spelling::is_location_typo;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-zone",
    summary: "A Shoot uses a zone that is not in its region.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &["spec.region"], pool: &["zones"] },
}

pub(crate) fn report(view: &ErrorView<'_>, known_region: bool, zones: &[&str]) -> FindingBuilder {
    let region = messages::quoted(*view.written.region);
    let has = |zone: &str| {
        view.pool().is_some_and(|pool| pool.zones.iter().any(|listed| listed.value == zone))
    };
    let intended = messages::unique_closest_match(
        view.value(),
        zones.iter().copied().filter(|zone| is_location_typo(view.value(), zone) && !has(zone)),
    );
    let (message, help) = if !known_region {
        (
            format!(
                "the API server cannot check zone {}: the profile has no region {region}",
                view.quoted_value()
            ),
            "use a region listed in the profile".to_owned(),
        )
    } else if zones.is_empty() {
        (
            format!("region {region} has no zones, so zone {} is invalid", view.quoted_value()),
            "remove the zones".to_owned(),
        )
    } else {
        (
            format!("region {region} has no zone {}", view.quoted_value()),
            format!(
                "{}the region's zones are {}",
                messages::did_you_mean(intended),
                messages::quoted_list(zones.iter().copied())
            ),
        )
    };
    let report = view.propose_reference(view.report(message).help(help), intended);
    let span = view
        .catalog()
        .and_then(|catalog| catalog.region(*view.written.region))
        .map(|region| region.zones.span);
    view.label_in_profile(report, span, "the zones of the region")
}
