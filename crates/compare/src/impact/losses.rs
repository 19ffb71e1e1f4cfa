//! Asks the flavor maps of both revisions what the machine types of a profile lose.

use std::collections::{HashMap, HashSet};

use cpcap_base::impl_detach;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Place;
use cpcap_gardener::flavor_map::comparison::{EditTrust, MapComparison, MappedPair};
use cpcap_gardener::flavor_map::losses::{Loss, LossKind, LossScope};
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::inherited_results::{ChildPairs, InheritedResults};
use super::profile_entries::{find_version, version_entry};
use super::{ProfileOutline, ProfileRevision};

/// A loss with its machine types.
#[derive(Clone, Debug)]
pub struct ProfileLoss<'a> {
    pub loss: Loss,
    pub machine_types: Vec<&'a str>,
    /// The unchanged NamespacedCloudProfiles that have it, if their parent does not.
    pub projects: Vec<String>,
    pub place: Option<Place>,
    pub profile: ProfileOutline,
}

impl_detach!(ProfileLoss { machine_types; loss, projects, place, profile });

pub(super) fn find_losses<'a>(
    comparison: ProfileComparison<'_, 'a>,
    trust: EditTrust,
    inherited: Option<&InheritedResults>,
) -> Vec<ProfileLoss<'a>> {
    let ProfileComparison { old, new, edits, now, .. } = comparison;
    let profiles = Revisions::new(old, new);
    let has_constraints = profiles.into_iter().any(has_kubelet_constraints);
    let edits_kubernetes = has_constraints && edits.may_change_kubernetes();
    // With its own dates for Kubernetes, a child can use any image at other times than its parent.
    let has_own_dates = has_constraints && profiles.into_iter().any(overrides_kubernetes);
    let follows_parent =
        !has_own_dates && profiles.into_iter().all(|profile| profile.usable.inherits_all_pairs());
    if follows_parent || !edits.may_change_images() && !edits_kubernetes {
        return Vec::new();
    }
    let own_images =
        profiles.map(|profile| profile.usable.list_own_versions()).transpose().map(|versions| {
            HashSet::<_>::from_iter(versions.into_iter().flatten().map(|(image, _)| image))
        });
    let maps = comparison.maps.for_revisions(profiles);
    let inherited = inherited.and_then(|known| ChildPairs::new(profiles, known));
    let has_all_images = |pair: MappedPair| {
        let machine = &new.matcher.machines()[pair.machine];
        let look_up =
            || maps.new.list_regions_without_image(machine, pair.version) == Some(Vec::new());
        inherited.as_ref().map_or_else(look_up, |pairs| pairs.has_all_images(pair, look_up))
    };
    let scope = LossScope {
        has_all_images: &has_all_images,
        now,
        edits_kubernetes,
        is_edited: &|version| edits.may_change_provider_image(version),
        is_own_image: &|image| {
            has_own_dates || own_images.as_ref().is_none_or(|images| images.contains(image))
        },
    };
    let mut losses = MapComparison { maps, trust }.list_losses(scope);
    // A version that cannot be read may be the one that still runs.
    if new.usable.unsettled(&["spec.machineImages"]).is_some() {
        losses.retain(|(loss, _)| loss.kind == LossKind::Pair);
    }
    if new.usable.unsettled(&["spec.kubernetes"]).is_some() {
        losses.retain(|(loss, _)| loss.unmet_constraint.is_none());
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
    let (profiles, maps) = if new.versions.contains_key(&versions.old) {
        (Revisions::both(new), Revisions::both(comparison.maps.for_new(new)))
    } else {
        let profiles = Revisions::new(old, new);
        (profiles, comparison.maps.for_revisions(profiles))
    };
    let maps = MapComparison { maps, trust: EditTrust::None };
    let mut by_class = HashMap::new();
    machine_types.retain(|name| {
        let pairs = Revisions::from_fn(|side| {
            Some(MappedPair {
                machine: profiles[side].matcher.find_machine(name)?,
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

fn has_kubelet_constraints(profile: &ProfileRevision<'_>) -> bool {
    profile
        .matcher
        .versions()
        .iter()
        .any(|entry| entry.version.kubelet_version_constraint.is_some())
}

fn overrides_kubernetes(profile: &ProfileRevision<'_>) -> bool {
    let written = profile.usable.item.body.profile();
    profile.usable.parent.is_some()
        && written.is_some_and(|child| !child.kubernetes_versions.is_empty())
}
