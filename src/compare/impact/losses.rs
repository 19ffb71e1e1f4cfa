//! Asks the flavor maps of both revisions what the machine types of a profile lose.

use std::collections::{HashMap, HashSet};

use super::causes::ProfileComparison;
use super::profile_entries::{find_version, version_entry};
use super::{ProfileOutline, ProfileRevision};
use crate::base::pool::impl_detach;
use crate::base::revisions::{Revisions, Side};
use crate::base::source::Place;
use crate::gardener::flavor_map::comparison::{EditTrust, MapComparison, MappedPair};
use crate::gardener::flavor_map::losses::{Loss, LossKind, LossScope};
use crate::gardener::flavor_map::{FlavorMap, MapEvidence, list_regions};
use crate::gardener::provider::lookup::Catalog;
use crate::gardener::shoot::ImageVersion;

/// A loss with its machine types.
#[derive(Clone, Debug)]
pub(crate) struct ProfileLoss<'a> {
    pub loss: Loss,
    pub machine_types: Vec<&'a str>,
    /// The unchanged NamespacedCloudProfiles that have it, if their parent does not.
    pub projects: Vec<String>,
    pub place: Option<Place>,
    pub profile: ProfileOutline,
}

impl_detach!(ProfileLoss { machine_types; loss, projects, place, profile });

impl ProfileLoss<'_> {
    /// Whether `check` reports it as `change/unbootable-pair`. In an edited profile, `lint` reports a
    /// machine type that claims too much.
    pub(crate) fn has_rule(&self) -> bool {
        self.loss.failure.as_ref().is_some_and(|own| !own.is_declared || !self.projects.is_empty())
    }

    /// Whether a change of compatibility or of a provider image describes it.
    pub(crate) fn has_change(&self) -> bool {
        self.loss.kind == LossKind::Pair && self.loss.failure.is_none()
    }
}

pub(super) fn find_losses<'a>(
    comparison: ProfileComparison<'_, 'a>,
    trust: EditTrust,
) -> Vec<ProfileLoss<'a>> {
    let ProfileComparison { old, new, edits, now, .. } = comparison;
    let profiles = Revisions::new(old, new);
    if !edits.may_change_images() || profiles.into_iter().all(|own| own.usable.inherits_all_pairs())
    {
        return Vec::new();
    }
    let own_images = profiles
        .map(|own| own.usable.list_own_versions())
        .transpose()
        .map(|own| HashSet::<_>::from_iter(own.into_iter().flatten().map(|(image, _)| image)));
    let scope = LossScope {
        now,
        is_edited: &|version| edits.may_change_provider_image(version),
        is_own_image: &|image| own_images.as_ref().is_none_or(|own| own.contains(image)),
    };
    let maps = build_maps(profiles);
    let mut losses = MapComparison { maps: maps.as_ref(), trust }.list_losses(scope);
    // A version that cannot be read may be the one that still runs.
    if new.usable.unsettled(&["spec.machineImages"]).is_some() {
        losses.retain(|(loss, _)| loss.kind == LossKind::Pair);
    }
    let losses = losses.into_iter().map(|(loss, machine_types)| {
        let entry = version_entry((&loss.image, &loss.version));
        let place = find_version(new, &entry).or_else(|| find_version(old, &entry));
        ProfileLoss { loss, machine_types, projects: Vec::new(), place, profile: new.outline() }
    });
    losses.collect()
}

/// Keeps the machine types that lose something from one version to its successor. The edit may have
/// removed the earlier version.
pub(super) fn retain_losing_types<'a>(
    machine_types: &mut Vec<&'a str>,
    comparison: ProfileComparison<'_, 'a>,
    versions: Revisions<ImageVersion<'a>>,
) {
    let ProfileComparison { old, new, .. } = comparison;
    let profiles =
        Revisions::new(if new.versions.contains_key(&versions.old) { new } else { old }, new);
    let maps = build_maps(profiles);
    let maps = MapComparison { maps: maps.as_ref(), trust: EditTrust::None };
    let mut by_class = HashMap::new();
    machine_types.retain(|name| {
        let pairs = Revisions::from_fn(|side| {
            Some(MappedPair {
                machine: *profiles[side].machines.get(name)?,
                version: *profiles[side].versions.get(&versions[side])?,
            })
        });
        pairs.transpose().is_some_and(|pairs| {
            let class = Side::BOTH.map(|side| {
                let machine = &profiles[side].matcher.machines()[pairs[side].machine];
                (machine.class, maps.maps[side].hardware_group(machine))
            });
            *by_class.entry(class).or_insert_with(|| maps.find_lost_regions(pairs).is_some())
        })
    });
}

/// Builds the maps for the regions that both revisions have. Provider images count only if both have them.
pub(super) fn build_maps<'m, 'a>(
    profiles: Revisions<&'m ProfileRevision<'a>>,
) -> Revisions<FlavorMap<'m, 'a>> {
    let has_config = profiles.old.usable.artifacts.as_ref().is_some_and(|own| own.is_there);
    let catalogs =
        profiles.map(|profile| profile.catalog.as_ref()).transpose().filter(|_| has_config);
    let mut regions = vec![""];
    if catalogs.into_iter().flatten().any(Catalog::is_regional) {
        regions = list_regions(profiles.new.matcher);
        regions.retain(|name| profiles.old.offer.region(name).is_some());
    }
    Revisions::from_fn(|side| {
        let profile = profiles[side];
        let boot_index =
            profile.offer.boot_index(|| profile.usable.index_hardware(profile.matcher));
        let evidence = MapEvidence {
            boot_index: Some(boot_index),
            ..MapEvidence::for_selection(catalogs.map(|own| own[side]))
        };
        FlavorMap::new(profile.matcher, evidence, regions.clone())
    })
}
