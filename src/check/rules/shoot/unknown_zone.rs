use crate::base::model::spelling::is_place_slip;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-zone",
    Admission,
    Error,
    Fault,
    "A Shoot uses a zone that is not in its region.",
    reads: Lookup { spec: &["spec.region"], pool: &["zones"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    known_region: bool,
    zones: &[&str],
) -> FindingBuilder {
    let region = messages::quoted(*view.written.region);
    let has = |zone: &str| {
        view.worker(fault).is_some_and(|worker| {
            worker
                .zones
                .iter()
                .any(|pool_value| pool_value.value == zone)
        })
    };
    let intended = messages::unique_closest_match(
        fault.value,
        zones
            .iter()
            .copied()
            .filter(|zone| is_place_slip(fault.value, zone) && !has(zone)),
    );
    let (message, help) = if !known_region {
        (
            format!(
                "the API server cannot check zone {}: the profile has no region {region}",
                messages::quoted(fault.value)
            ),
            "use a region listed in the profile".to_owned(),
        )
    } else if zones.is_empty() {
        (
            format!(
                "region {region} has no zones, so zone {} is invalid",
                messages::quoted(fault.value)
            ),
            "remove the zones".to_owned(),
        )
    } else {
        (
            format!(
                "region {region} has no zone {}",
                messages::quoted(fault.value)
            ),
            format!(
                "{}the region's zones are {}",
                messages::did_you_mean(intended),
                messages::quoted_list(zones.iter().copied())
            ),
        )
    };
    let report = view.suggest_value(
        ShootView::report(fault, message).help(help),
        fault,
        intended,
    );
    let at = view
        .catalog()
        .and_then(|catalog| catalog.region(*view.written.region))
        .map(|region| region.zones.span);
    match at {
        Some(at) => view.label_in_profile(report, at, "the zones of the region"),
        None => report,
    }
}
