//! Finds the classification changes and missing upgrade paths of a profile.

use crate::analysis::messages::QuoteStyle;
use crate::analysis::messages::maintenance::describe_missing_upgrade_path;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::lifecycle::{Classification, CurrentClassification};
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::gardener::maintenance::{DeadEndVersion, Maintenance, StuckOn};
use crate::ops::maintain::{DocumentLocation, MissingUpgradePath, ProfileForecast};

/// Reports on a profile for the inclusive `range`.
#[must_use]
pub(super) fn forecast_profile<'v>(
    usable: &EffectiveProfile<'v>,
    maintenance: &Maintenance<'_, '_, 'v>,
    now: Time,
    range: (Time, Time),
    sources: &'v Sources,
) -> ProfileForecast<'v> {
    let profile = maintenance.matcher().profile();
    let image_entries = profile
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter());
    let expired = Classification::Expired;
    let expires = |version: &ExpirableVersion<'_>| {
        let ends = |(date, to): (Time, CurrentClassification<'_>)| date <= range.1 && to == expired;
        version.classification_at(now) == expired || version.transitions().into_iter().any(ends)
    };
    ProfileForecast {
        expires: profile.kubernetes_versions.iter().any(expires)
            || image_entries.map(|version| &version.expirable).any(expires),
        name: usable.name(),
        place: DocumentLocation::of(usable.item, sources),
        now,
        transitions: maintenance.transitions(range.0, range.1),
        stuck: maintenance
            .dead_ends(now, range.1)
            .into_iter()
            .map(|dead_end| report_missing_path(maintenance, dead_end))
            .collect(),
        range,
    }
}

/// Returns the versions that expire without an upgrade path for some configuration.
pub(crate) fn find_missing_upgrade_paths<'v>(
    maintenance: &Maintenance<'_, '_, 'v>,
    now: Time,
) -> impl Iterator<Item = MissingUpgradePath<'v>> {
    let all = maintenance.dead_ends(now, Time::MAX).into_iter();
    all.map(|dead_end| report_missing_path(maintenance, dead_end))
}

fn report_missing_path<'v>(
    maintenance: &Maintenance<'_, '_, 'v>,
    dead_end: DeadEndVersion<'v>,
) -> MissingUpgradePath<'v> {
    let matcher = maintenance.matcher();
    let name = |machine: usize| {
        matcher
            .machines()
            .get(machine)
            .map(|machine| *machine.machine_type.name)
    };
    let (image, version, machine_types, kubernetes, in_place) = match dead_end.on {
        StuckOn::Kubernetes(index) => {
            let version = matcher
                .profile()
                .kubernetes_versions
                .get(index)
                .map_or("", |version| *version.version);
            (None, version, Vec::new(), Vec::new(), false)
        }
        StuckOn::Image {
            version,
            machines,
            kubernetes,
            in_place,
            ..
        } => {
            let listed = matcher.versions().get(version);
            let version = listed.map_or("", |version| *version.version.version());
            (
                listed.map(|version| *version.image.name),
                version,
                machines.into_iter().filter_map(name).collect(),
                kubernetes,
                in_place,
            )
        }
    };
    let usable = matcher
        .machines()
        .iter()
        .filter(|machine| machine.machine_type.usable.value != Some(false))
        .count();
    MissingUpgradePath {
        date: dead_end.date,
        image,
        version,
        of_every_machine_type: machine_types.len() == usable,
        machine_types,
        kubernetes,
        in_place,
        fault: dead_end.fault,
        reason: describe_missing_upgrade_path(dead_end.fault, QuoteStyle::Plain),
    }
}
