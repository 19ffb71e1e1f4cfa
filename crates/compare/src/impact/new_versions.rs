//! Compares each new image version with the one that it follows, whatever its classification and
//! whichever Shoots exist.
//!
//! The predecessor is the next lower version of the image, from the base if that has one. For a
//! version that becomes supported, it is the next lower one that was no preview.

use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::flavor_map::shared_images::{MappedVersion, find_newly_shared_images};
use cpcap_gardener::flavor_map::succession::{
    FlavorPairing, Succession, TransitionCause, compare_with_predecessor,
};
use cpcap_gardener::matching::IndexedImageVersion;
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::losses::retain_losing_types;
use super::lost_properties::list_lost_properties;
use super::releases::{ReleaseEffectKind, ReleaseImpact};
use super::reused_images::find_reused_image;
use super::unbootable_gains::explain_boot_failure;
use super::{FlavorEffect, Impact, ImpactCause, ImpactEntryKind, ImpactKind, ProfileRevision};

/// A version, and the revision that it is taken from.
#[derive(Clone, Copy)]
struct Baseline<'c, 'a> {
    profile: &'c ProfileRevision<'a>,
    version: &'a IndexedImageVersion<'a, 'a>,
}

/// Returns the differences that a reviewer must see, and sets the flavor effect of the versions that
/// have none. An existing version whose provider images change is compared with its old revision.
pub(super) fn compare_new_versions<'a>(
    comparison: ProfileComparison<'_, 'a>,
    changes: &mut [Impact<'a>],
) -> Vec<ReleaseImpact<'a>> {
    let ProfileComparison { old, new, edits, vocabulary, now, .. } = comparison;
    let is_addition = |change: &Impact<'_>| {
        (change.kind(), change.list()) == (ImpactKind::Added, Some(ImpactEntryKind::ImageVersion))
    };
    let is_relevant = |change: &&Impact<'_>| {
        is_addition(change)
            || matches!(change.kind(), ImpactKind::Artifact | ImpactKind::Compatible)
    };
    let names = changes.iter().filter(is_relevant).flat_map(|change| &change.images);
    let changed: HashSet<ImageVersion<'a>> = names.copied().collect();
    // The images of a new region replace none, so no change names their versions.
    let is_edited = |name: &ImageVersion<'a>| {
        changed.contains(name) || vocabulary.is_empty() && edits.may_change_provider_image(*name)
    };
    let edited = new.versions.iter().filter(|(name, _)| is_edited(name));
    let mut indices: Vec<usize> = edited.map(|(_, index)| *index).collect();
    indices.sort_unstable();
    let has_own_types = has_own_types(new);
    indices.retain(|index| {
        (has_own_types || !new.image_version(*index).is_inherited())
            && new.matcher.current(*index, now) != Classification::Expired
    });
    let mut impacts = compare_releases(comparison, changes);
    if indices.is_empty() {
        return impacts;
    }
    let succession = Succession::new(new.matcher, list_predecessors(comparison));
    // The versions of a new image have only each other to follow.
    let additions = LazyCell::new(|| Succession::new(new.matcher, new.matcher.versions().iter()));
    let find_predecessor = |version| {
        succession.find_predecessor(version).or_else(|| additions.find_predecessor(version))
    };
    let mut effects = HashMap::new();
    for version in indices.into_iter().map(|index| &new.matcher.versions()[index]) {
        let name = name_version(version);
        let is_own = !version.version.is_inherited();
        if is_own && changed.contains(&name) {
            impacts.extend(find_reused_image(comparison, name));
        }
        if let Some(index) = old.versions.get(&name) {
            // A migration labels the provider images that the machine types shared before.
            if is_own && !vocabulary.contains(&ImpactCause::FirstMigration) {
                let baseline = Baseline { profile: old, version: &old.matcher.versions()[*index] };
                impacts.extend(find_shared_images(new, baseline, version));
            }
        } else if let Some(predecessor) = find_predecessor(version) {
            if is_own {
                let is_kept = new.versions.contains_key(&name_version(predecessor));
                let baseline =
                    Baseline { profile: if is_kept { new } else { old }, version: predecessor };
                impacts.extend(find_shared_images(new, baseline, version));
                effects.insert(name, find_inherited_flavors(new, predecessor, version));
            }
            let mut found = compare_versions(comparison, predecessor, version);
            found.retain(|impact| {
                !impacts.iter().any(|known| {
                    known.effect == impact.effect
                        && impact.machine_types.is_subset(&known.machine_types)
                })
            });
            impacts.extend(found);
        }
    }
    for change in changes.iter_mut().filter(|change| is_addition(change)) {
        change.flavor = change.images.first().and_then(|name| effects.remove(name)?);
    }
    impacts
}

/// Finds the machine types that lose their flavor with a new or promoted release. It may follow a
/// preview that already lacks it, so it is compared with the last version that was no preview.
fn compare_releases<'a>(
    comparison: ProfileComparison<'_, 'a>,
    changes: &[Impact<'a>],
) -> Vec<ReleaseImpact<'a>> {
    let ProfileComparison { old, new, now, .. } = comparison;
    let was_preview = |name: &ImageVersion<'a>| {
        old.versions
            .get(name)
            .is_none_or(|index| old.matcher.current(*index, now) == Classification::Preview)
    };
    let edits = changes
        .iter()
        .filter(|change| matches!(change.kind(), ImpactKind::Added | ImpactKind::Classification));
    let releases: Vec<_> = edits
        .flat_map(|change| &change.images)
        .filter(|name| was_preview(name))
        .filter_map(|name| new.versions.get(name))
        .filter(|index| new.matcher.current(**index, now) == Classification::Supported)
        .map(|index| &new.matcher.versions()[*index])
        .filter(|version| !version.version.is_inherited() || has_own_types(new))
        .collect();
    if releases.is_empty() {
        return Vec::new();
    }
    let released =
        list_predecessors(comparison).filter(|version| !was_preview(&name_version(version)));
    let succession = Succession::new(new.matcher, released);
    let mut impacts = Vec::new();
    for version in releases {
        if let Some(predecessor) = succession.find_predecessor(version) {
            impacts.extend(compare_versions(comparison, predecessor, version));
        }
    }
    impacts.retain(|impact| {
        !matches!(impact.effect.kind, ReleaseEffectKind::MovedFlavor { from: None, .. })
    });
    impacts
}

/// Whether the profile defines machine types itself. The parent answers for those that a child inherits.
fn has_own_types(profile: &ProfileRevision<'_>) -> bool {
    profile.usable.item.body.profile().is_some_and(|spec| !spec.machine_types.is_empty())
}

fn name_version<'a>(version: &IndexedImageVersion<'_, 'a>) -> ImageVersion<'a> {
    (*version.image.name, *version.version.version())
}

/// Returns the versions that the base has. A removed one counts only if its flavors can still be read.
fn list_predecessors<'a>(
    ProfileComparison { old, new, vocabulary, .. }: ProfileComparison<'_, 'a>,
) -> impl Iterator<Item = &'a IndexedImageVersion<'a, 'a>> {
    old.versions.iter().filter_map(move |(name, index)| match new.versions.get(name) {
        Some(kept) => Some(&new.matcher.versions()[*kept]),
        None => vocabulary.is_empty().then(|| &old.matcher.versions()[*index]),
    })
}

fn compare_versions<'a>(
    comparison: ProfileComparison<'_, 'a>,
    predecessor: &IndexedImageVersion<'a, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
) -> Vec<ReleaseImpact<'a>> {
    let profile = comparison.new;
    let mut impacts = compare_flavors(comparison, predecessor, version);
    if version.version.is_inherited() {
        return impacts;
    }
    for property in list_lost_properties(predecessor.version, version.version) {
        let kind = ReleaseEffectKind::LostProperty(property);
        let impact = ReleaseImpact::new(kind, name_version(version), profile);
        impacts.push(impact.compared_with(*predecessor.version.version()));
    }
    impacts
}

fn compare_flavors<'a>(
    comparison: ProfileComparison<'_, 'a>,
    predecessor: &IndexedImageVersion<'a, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
) -> Vec<ReleaseImpact<'a>> {
    let ProfileComparison { old, new, .. } = comparison;
    let name = name_version(version);
    let is_own = !version.version.is_inherited();
    let mut impacts = Vec::new();
    for (transition, classes) in compare_with_predecessor(new.matcher, predecessor, version) {
        let machines = new.matcher.list_usable_members(&classes).into_iter();
        let names = machines.map(|machine| machine.machine_type.name);
        let names = names.filter(|name| is_own || !name.span.is_elsewhere());
        let mut machines: Vec<&str> = names.map(|name| *name).collect();
        // A flavor may be added together with the machine types that it is built for.
        if transition.cause == TransitionCause::NewFlavor {
            machines.retain(|machine| old.has_machine_type(machine));
        }
        if transition.to.is_none() {
            retain_losing_types(
                &mut machines,
                comparison,
                Revisions::new(name_version(predecessor), name),
            );
        }
        let Some(first) = machines.first() else {
            continue;
        };
        let baseline = *predecessor.version.version();
        let Some(to) = transition.to else {
            let mut impact = ReleaseImpact::for_missing_flavor(name, first, new);
            impact.reason = new.explain_incompatibility(machines.iter().copied(), name);
            impact.machine_types.extend(machines);
            impacts.push(impact.compared_with(baseline));
            continue;
        };
        let omitted = match transition.cause {
            TransitionCause::OmittedCapability(_, capability) => Some(capability),
            _ => None,
        };
        let map = comparison.maps.for_new(new);
        let answers = machines
            .iter()
            .map(|&machine| (explain_boot_failure(map, new, machine, name), machine));
        for (reason, machines) in group_by_key(answers) {
            let kind = ReleaseEffectKind::MovedFlavor {
                boots: reason.is_none(),
                from: transition.from.clone(),
                to: to.clone(),
                omitted: omitted.clone(),
            };
            let mut impact = ReleaseImpact { reason, ..ReleaseImpact::new(kind, name, new) };
            impact.machine_types.extend(machines);
            impacts.push(impact.compared_with(baseline));
        }
    }
    impacts
}

fn find_shared_images<'a>(
    profile: &ProfileRevision<'a>,
    baseline: Baseline<'_, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
) -> Option<ReleaseImpact<'a>> {
    let earlier =
        MappedVersion { version: baseline.version, catalog: baseline.profile.catalog.as_ref()? };
    let later = MappedVersion { version, catalog: profile.catalog.as_ref()? };
    let shared = find_newly_shared_images(profile.matcher, earlier, later);
    let mut names = Vec::new();
    for (flavor, _) in shared.iter().flat_map(|image| [&image.first, &image.second]) {
        let name = profile.matcher.name_row(flavor);
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let place = profile.place(shared.first()?.second.1.span);
    let impact =
        ReleaseImpact::new(ReleaseEffectKind::SharedImage(names), name_version(version), profile);
    Some(ReleaseImpact { place, ..impact }.compared_with(*baseline.version.version.version()))
}

fn find_inherited_flavors<'a>(
    profile: &ProfileRevision<'a>,
    predecessor: &IndexedImageVersion<'a, 'a>,
    version: &IndexedImageVersion<'a, 'a>,
) -> Option<FlavorEffect> {
    let matcher = profile.matcher;
    let inherited = FlavorPairing::new(matcher, predecessor, version, &[]).rows;
    let has_all =
        !inherited.is_empty() && inherited.iter().all(|row| version.flavors.contains(row));
    let added = version.flavors.iter().filter(|row| !inherited.contains(row));
    (has_all && !matcher.vocabulary().is_empty()).then(|| FlavorEffect::Inherited {
        predecessor: (*predecessor.version.version()).to_owned(),
        added: added.map(|row| matcher.name_row(row)).collect(),
    })
}
