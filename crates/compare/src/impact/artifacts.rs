//! Compares provider images by region, for the machine types and image versions that both revisions
//! have.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_analysis::forecast::list_setup_fields;
use cpcap_analysis::forecast::{PoolSetup, build_pool_setup};
use cpcap_analysis::messages::artifacts::format_fields;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{Place, Span};
use cpcap_gardener::flavor_map::MapCell;
use cpcap_gardener::matching::IndexedMachineType;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::node_setup::NodeField;
use cpcap_gardener::provider::lookup::{Artifact, MissingArtifact, NoArtifact};

use crate::impact::causes::{ProfileComparison, selection_causes};
use crate::impact::compatibility::MachineTypeGroup;
use crate::impact::flavor_effect::{FlavorEffect, FlavorMove};
use crate::impact::inherited_results::{ChildPairs, InheritedResults};
use crate::impact::revision::{select_flavor, version_key};
use crate::impact::{ArtifactReplacement, Impact, ImpactCause, ImpactDetail, ProfileRevision};

/// The fields and location of a provider image, or the reason why there is none.
type RegionalLookup<'a> = Result<(PoolSetup<'a>, Span), NoArtifact>;

/// The provider image changes of one image version, with their old and new locations.
struct ArtifactChange<'a> {
    moves: Vec<ArtifactReplacement<'a>>,
    places: (Option<Place>, Option<Place>),
    /// Why the provider image is now missing. The reason is the same in all these regions.
    missing: Option<MissingArtifact>,
    /// The new state of accelerated networking, if nothing else differs.
    networking: Option<bool>,
}

impl ArtifactChange<'_> {
    fn code(&self) -> Option<&'static str> {
        self.missing.as_ref().map(|missing| missing.why.code())
    }
}

/// The machine type group, whether the profile itself defines the version, the reason for a missing
/// provider image, the causes, and a change of networking.
type FlavorChangeKey = (usize, bool, Option<&'static str>, Vec<ImpactCause>, Option<bool>);

#[derive(Default)]
struct ArtifactImpacts<'a> {
    /// Changes caused by selecting a different flavor. One impact covers several image versions.
    by_flavor: BTreeMap<FlavorChangeKey, Impact<'a>>,
    /// Changes of `providerConfig`. One impact covers all machine types that are affected equally.
    by_provider_config: Vec<Impact<'a>>,
}

/// Without flavors, the machine type's architecture selects the provider image.
fn find_lookup_cause(old: Option<&str>, new: Option<&str>) -> ImpactCause {
    if old.unwrap_or(DEFAULT_ARCHITECTURE) == new.unwrap_or(DEFAULT_ARCHITECTURE) {
        ImpactCause::ChangedProviderPart
    } else {
        ImpactCause::ChangedMachineType
    }
}

pub(super) fn compare_artifacts<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machines: &[MachineTypeGroup<'a>],
    inherited: Option<&InheritedResults>,
    changes: &mut Vec<Impact<'a>>,
) {
    let old = comparison.old;
    let new = comparison.new;
    let vocabulary = comparison.vocabulary;
    let (Some(before), Some(after)) = (&old.catalog, &new.catalog) else {
        return;
    };
    let regional = before.is_regional() || after.is_regional();
    let maps = comparison.maps.for_provider_images(Revisions::new(old, new));
    let regions = maps.new.regions();
    let mut collected = ArtifactImpacts::default();
    let inherited = inherited.and_then(|known| ChildPairs::new(Revisions::new(old, new), known));
    for (&(image, version), index) in &new.versions {
        let Some(previous) = old.versions.get(&(image, version)) else {
            continue;
        };
        if !comparison.edits.may_change_provider_image((image, version)) {
            continue;
        }
        let entry = new.image_version(*index);
        let is_edited = version_key(entry) != version_key(old.image_version(*previous));
        let is_own = !entry.is_inherited();
        let version_at = new.place(entry.version().span);
        // Groups machine types with the same `providerConfig` change.
        let mut by_replacement: HashMap<
            (Vec<ArtifactReplacement<'a>>, Option<&'static str>, bool),
            usize,
        > = HashMap::new();
        for (position, machine) in machines.iter().enumerate() {
            let old_machine = &old.matcher.machines()[machine.old];
            let new_machine = &new.matcher.machines()[machine.new];
            let compatible = |revision: &ProfileRevision<'a>, machine, index: usize| {
                revision.matcher.is_compatible(machine, &revision.matcher.versions()[index])
            };
            // Compatibility changes are reported separately.
            if !compatible(old, old_machine, *previous) || !compatible(new, new_machine, *index) {
                continue;
            }
            let look_up = || {
                let was =
                    list_lookups(old, old_machine, maps.old.cell(old_machine.class, *previous)?);
                let is = list_lookups(new, new_machine, maps.new.cell(new_machine.class, *index)?);
                let is_same = was.iter().zip(&is).all(|(was, is)| is_same_artifact(was, is));
                (!is_same).then_some((was, is))
            };
            let keeps_images = |pairs: &ChildPairs<'_, 'a>| {
                pairs.keeps_images(machine, (image, version), || look_up().is_none())
            };
            if inherited.as_ref().is_some_and(keeps_images) {
                continue;
            }
            let Some((was, is)) = look_up() else { continue };
            // Selecting a different flavor also selects its provider image.
            let mut causes = None;
            for mut change in group_regional_changes((old, &was), (new, &is), regions, version_at) {
                let causes = causes.get_or_insert_with(|| {
                    let is_other_flavor = select_flavor(old, machine.old, *previous)
                        != select_flavor(new, machine.new, *index);
                    if is_other_flavor {
                        selection_causes(machine.changed, is_edited, vocabulary)
                    } else {
                        Vec::new()
                    }
                });
                let mut causes = causes.clone();
                if causes.is_empty() && change.networking.is_some() {
                    causes = selection_causes(machine.changed, false, vocabulary);
                }
                let key = (change.moves.clone(), change.code(), machine.own);
                if change.networking.is_some() && machine.changed {
                    change.places = (
                        old.place(old_machine.machine_type.name.span),
                        new.place(new_machine.machine_type.name.span),
                    );
                }
                if !causes.is_empty() {
                    collected.add_flavor_change(
                        (position, is_own, change.code(), causes, change.networking),
                        machine,
                        (image, version),
                        change,
                    );
                } else if let Some(index) = by_replacement.get(&key) {
                    collected.by_provider_config[*index]
                        .machine_types
                        .extend(machine.names.iter().copied());
                } else {
                    by_replacement.insert(key, collected.by_provider_config.len());
                    collected.by_provider_config.push(build_artifact_change(
                        vec![find_lookup_cause(old_machine.architecture, new_machine.architecture)],
                        machine,
                        (image, version),
                        change,
                    ));
                }
            }
        }
    }
    for mut impact in collected.by_flavor.into_values().chain(collected.by_provider_config) {
        let affected: BTreeSet<&str> = impact.moves().iter().map(|moved| moved.region).collect();
        impact.regions = regions
            .iter()
            .copied()
            .filter(|region| regional && affected.contains(region))
            .collect();
        changes.push(impact);
    }
}

impl<'a> ArtifactImpacts<'a> {
    fn add_flavor_change(
        &mut self,
        key: FlavorChangeKey,
        machine: &MachineTypeGroup<'a>,
        version: (&'a str, &'a str),
        change: ArtifactChange<'a>,
    ) {
        match self.by_flavor.entry(key) {
            Entry::Vacant(entry) => {
                let causes = entry.key().3.clone();
                entry.insert(build_artifact_change(causes, machine, version, change));
            }
            Entry::Occupied(mut entry) => {
                let edit = entry.get_mut();
                let image = edit.images.len();
                edit.images.push(version);
                let moves = change.moves.into_iter();
                if let Some(known) = edit.artifact_replacements_mut() {
                    known.extend(moves.map(|moved| ArtifactReplacement { image, ..moved }));
                }
            }
        }
    }
}

fn build_artifact_change<'a>(
    causes: Vec<ImpactCause>,
    machine: &MachineTypeGroup<'a>,
    version: (&'a str, &'a str),
    change: ArtifactChange<'a>,
) -> Impact<'a> {
    let detail = match change.missing {
        Some(missing) => ImpactDetail::NoArtifact(missing, change.moves),
        None => ImpactDetail::Artifact(change.moves),
    };
    let mut result = Impact::new(detail, causes);
    result.machine_types.clone_from(&machine.names);
    result.images.push(version);
    result.flavor =
        change.networking.map(|is_enabled| FlavorEffect::Moved(FlavorMove::Networking(is_enabled)));
    (result.old, result.new) = change.places;
    result
}

/// Groups the regional differences into replaced provider images, and missing ones by reason.
/// `version` is the location of the image version in the new revision.
fn group_regional_changes<'a>(
    (old, was): (&ProfileRevision<'a>, &[RegionalLookup<'a>]),
    (new, is): (&ProfileRevision<'a>, &[RegionalLookup<'a>]),
    regions: &[&'a str],
    version: Option<Place>,
) -> Vec<ArtifactChange<'a>> {
    let mut changes: BTreeMap<_, ArtifactChange<'a>> = BTreeMap::new();
    for ((was, is), region) in was.iter().zip(is).zip(regions) {
        if is_same_artifact(was, is) {
            continue;
        }
        let missing =
            is.as_ref().err().filter(|reason| was.is_ok() && **reason != NoArtifact::Elsewhere);
        let networking = match (was, is) {
            (Ok((was, _)), Ok((is, _)))
                if was.find_difference(is) == Some(NodeField::AcceleratedNetworking) =>
            {
                Some(is.accelerated_networking)
            }
            _ => None,
        };
        let change =
            changes.entry((missing.map(NoArtifact::code), networking)).or_insert_with(|| {
                ArtifactChange {
                    networking,
                    moves: Vec::new(),
                    places: (None, None),
                    missing: missing
                        .cloned()
                        .zip(new.catalog.as_ref())
                        .map(|(reason, catalog)| MissingArtifact::new(reason, catalog.provider())),
                }
            });
        change.moves.push(ArtifactReplacement {
            image: 0,
            region,
            before: format_lookup(was),
            after: format_lookup(is),
        });
        // Keep the first known location.
        let mut place_in_new = locate_lookup(new, is);
        if missing.is_some() {
            place_in_new = place_in_new.or(version);
        }
        change.places =
            (change.places.0.or_else(|| locate_lookup(old, was)), change.places.1.or(place_in_new));
    }
    changes.into_values().collect()
}

fn format_lookup(lookup: &RegionalLookup<'_>) -> Option<String> {
    let (setup, _) = lookup.as_ref().ok()?;
    Some(format_fields(&list_setup_fields(setup)))
}

fn locate_lookup(revision: &ProfileRevision<'_>, lookup: &RegionalLookup<'_>) -> Option<Place> {
    let span = match lookup {
        Ok((_, span)) => *span,
        Err(reason) => reason.place()?,
    };
    revision.place(span)
}

/// Lists the provider image in each region.
fn list_lookups<'a>(
    revision: &ProfileRevision<'a>,
    machine: &IndexedMachineType<'a, 'a>,
    cell: MapCell<'_, '_, 'a>,
) -> Vec<RegionalLookup<'a>> {
    let describe = |artifact: Artifact<'a>| {
        (build_pool_setup(revision.usable, Some(machine.machine_type), &artifact), artifact.at)
    };
    cell.list_by_region().into_iter().map(|lookup| lookup.map(describe)).collect()
}

fn is_same_artifact(a: &RegionalLookup<'_>, b: &RegionalLookup<'_>) -> bool {
    match (a, b) {
        (Ok((a, _)), Ok((b, _))) => a.has_same_build(b),
        (Err(_), Err(_)) => true,
        _ => false,
    }
}
