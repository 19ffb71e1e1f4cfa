//! Finds the classification changes and missing upgrade paths of a profile.

use cpcap_analysis::messages::QuoteStyle;
use cpcap_analysis::messages::maintenance::explain_missing_upgrade_path;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::maintenance::{DeadEndVersion, Maintenance, StuckOn};
use cpcap_gardener::matching::Matcher;

use crate::maintain::{DocumentLocation, MissingUpgradePath, ProfileForecast};

/// Reports on a profile for the inclusive `range`.
pub(super) fn forecast_profile<'v>(
    effective: &EffectiveProfile<'v>,
    maintenance: &Maintenance<'_, '_, 'v>,
    now: Time,
    range: (Time, Time),
    sources: &'v Sources,
) -> ProfileForecast<'v> {
    let profile = maintenance.matcher().profile();
    let image_entries = profile.machine_images.iter().flat_map(|image| image.versions.iter());
    let expired = Classification::Expired;
    let expires = |version: &ExpirableVersion<'_>| {
        let ends = |(date, to): (Time, CurrentClassification<'_>)| date <= range.1 && to == expired;
        version.classification_at(now) == expired || version.transitions().into_iter().any(ends)
    };
    ProfileForecast {
        expires: profile.kubernetes_versions.iter().any(expires)
            || image_entries.map(|version| &version.expirable).any(expires),
        name: effective.name(),
        place: DocumentLocation::of(effective.item, sources),
        now,
        transitions: maintenance.transitions(range.0, range.1),
        stuck: maintenance
            .dead_ends(now, range.1)
            .into_iter()
            .map(|dead_end| report_missing_path(maintenance, dead_end, now))
            .collect(),
        range,
    }
}

/// Returns the versions that expire without an upgrade path for some configuration.
pub(crate) fn find_missing_upgrade_paths<'v>(
    maintenance: &Maintenance<'_, '_, 'v>,
    now: Time,
) -> impl Iterator<Item = MissingUpgradePath<'v>> {
    maintenance
        .dead_ends(now, Time::MAX)
        .into_iter()
        .map(move |dead_end| report_missing_path(maintenance, dead_end, now))
}

fn report_missing_path<'v>(
    maintenance: &Maintenance<'_, '_, 'v>,
    dead_end: DeadEndVersion<'v>,
    now: Time,
) -> MissingUpgradePath<'v> {
    let excluded = maintenance.explain_dead_end(&dead_end, now);
    let matcher = maintenance.matcher();
    let (image, version, machine_types, kubernetes, in_place) = match dead_end.on {
        StuckOn::Kubernetes(index) => {
            let listed = matcher.profile().kubernetes_versions.get(index);
            let version = listed.map_or("", |listed| *listed.version);
            (None, version, Vec::new(), Vec::new(), false)
        }
        StuckOn::Image { version, machines, kubernetes, in_place, .. } => {
            let listed = matcher.versions().get(version);
            let image = listed.map(|listed| *listed.image.name);
            let version = listed.map_or("", |listed| *listed.version.version());
            let machine_types = list_machine_types(matcher, &machines);
            (image, version, machine_types, kubernetes, in_place)
        }
    };
    MissingUpgradePath {
        date: dead_end.date,
        image,
        version,
        of_every_machine_type: machine_types.len() == count_usable_machine_types(matcher),
        machine_types,
        kubernetes,
        in_place,
        fault: dead_end.fault,
        reason: explain_missing_upgrade_path(dead_end.fault, excluded.as_ref(), QuoteStyle::Plain),
    }
}

/// Returns the names for indices into `Matcher::machines`.
pub(super) fn list_machine_types<'v>(matcher: &Matcher<'_, 'v>, indices: &[usize]) -> Vec<&'v str> {
    let machines = indices.iter().filter_map(|index| matcher.machines().get(*index));
    machines.map(|machine| *machine.machine_type.name).collect()
}

pub(super) fn count_usable_machine_types(matcher: &Matcher<'_, '_>) -> usize {
    matcher
        .machines()
        .iter()
        .filter(|machine| machine.machine_type.usable.value != Some(false))
        .count()
}
