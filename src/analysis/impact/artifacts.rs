//! Compares provider images by region, for the machine types and image versions that both revisions
//! have.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::causes::selection_causes;
use crate::analysis::impact::compatibility::{MachineTypeGroup, is_own};
use crate::analysis::impact::revision::{select_flavor, version_key};
use crate::analysis::impact::{
    ArtifactReplacement, Change, ImpactCause, ImpactDetail, ProfileRevision,
};
use crate::base::model::cursor::Spanned;
use crate::base::source::{Place, Span};
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::provider::lookup::{Catalog, MissingArtifact, NoArtifact, RegionalArtifacts};

/// The fields and location of a provider image, or the reason why there is none.
type RegionalLookup<'a> = Result<(Vec<(&'static str, Spanned<&'a str>)>, Span), NoArtifact>;

/// The provider image changes of one image version, with their old and new locations.
struct ArtifactChange<'a> {
    moves: Vec<ArtifactReplacement<'a>>,
    places: (Option<Place>, Option<Place>),
    /// Why the provider image is now missing. The reason is the same in all these regions.
    lost: Option<MissingArtifact>,
}

impl ArtifactChange<'_> {
    fn code(&self) -> Option<&'static str> {
        self.lost.as_ref().map(|lost| lost.why.code())
    }
}

/// The machine type group, whether the profile itself defines the version, the reason for a missing
/// provider image, and the causes.
type FlavorChangeKey = (usize, bool, Option<&'static str>, Vec<ImpactCause>);

#[derive(Default)]
struct ArtifactImpacts<'a> {
    /// Changes caused by selecting a different flavor. One impact covers several image versions.
    by_flavor: BTreeMap<FlavorChangeKey, Change<'a>>,
    /// Changes of `providerConfig`. One impact covers all machine types that are affected equally.
    by_part: Vec<Change<'a>>,
}

pub(super) fn compare_artifacts<'a>(
    old: &ProfileRevision<'a>,
    new: &ProfileRevision<'a>,
    machines: &[MachineTypeGroup<'a>],
    vocabulary: &[ImpactCause],
    found: &mut Vec<Change<'a>>,
) {
    let (Some(before), Some(after)) = (&old.catalog, &new.catalog) else {
        return;
    };
    let known: Vec<&'a str> = old
        .usable
        .profile
        .regions
        .iter()
        .map(|region| *region.name)
        .collect();
    let regional = before.is_regional() || after.is_regional();
    let in_both = new
        .usable
        .profile
        .regions
        .iter()
        .map(|region| *region.name)
        .filter(|name| known.contains(name));
    let regions: Vec<&'a str> = if regional {
        in_both.collect()
    } else {
        vec![""]
    };
    let mut collected = ArtifactImpacts::default();
    for (&(image, version), at) in &new.versions {
        let Some(at_before) = old.versions.get(&(image, version)) else {
            continue;
        };
        let [available, artifacts] =
            [before, after].map(|catalog| catalog.regional_artifacts(image, version, &regions));
        let [text, text_before] = [(new, *at), (old, *at_before)]
            .map(|(side, at)| version_key(side.matcher.versions()[at].version));
        let own = is_own(new.matcher.versions()[*at].version);
        let version_at = new.place(new.matcher.versions()[*at].version.version().span);
        // Groups machine types with the same `providerConfig` change.
        let mut alike: BTreeMap<(Vec<ArtifactReplacement<'a>>, Option<&'static str>, bool), usize> =
            BTreeMap::new();
        for (position, machine) in machines.iter().enumerate() {
            let (a, b) = (
                &old.matcher.machines()[machine.old],
                &new.matcher.machines()[machine.new],
            );
            let compatible = |side: &ProfileRevision<'a>, machine, at: usize| {
                side.matcher
                    .answer(machine, &side.matcher.versions()[at])
                    .compatible
            };
            // Compatibility changes are reported separately.
            if !compatible(old, a, *at_before) || !compatible(new, b, *at) {
                continue;
            }
            let (was, is) = (
                look_up_regions((old, before), &available, a, &regions),
                look_up_regions((new, after), &artifacts, b, &regions),
            );
            // Selecting a different flavor also selects its provider image.
            let mut why = None;
            for change in regional_changes((old, &was), (new, &is), &regions, version_at) {
                let why = why.get_or_insert_with(|| {
                    let follows = select_flavor(old, machine.old, *at_before)
                        != select_flavor(new, machine.new, *at);
                    if follows {
                        selection_causes(machine.changed, text != text_before, vocabulary)
                    } else {
                        Vec::new()
                    }
                });
                let key = (change.moves.clone(), change.code(), machine.own);
                if !why.is_empty() {
                    collected.add_flavor_change(
                        (position, own, change.code(), why.clone()),
                        machine,
                        (image, version),
                        change,
                    );
                } else if let Some(at) = alike.get(&key) {
                    collected.by_part[*at]
                        .machine_types
                        .extend(machine.names.iter().copied());
                } else {
                    alike.insert(key, collected.by_part.len());
                    collected.by_part.push(artifact_impact(
                        vec![ImpactCause::ChangedProviderPart],
                        machine,
                        (image, version),
                        change,
                    ));
                }
            }
        }
    }
    for mut impact in collected.by_flavor.into_values().chain(collected.by_part) {
        let affected: BTreeSet<&str> = impact.moves().iter().map(|moved| moved.region).collect();
        impact.regions = regions
            .iter()
            .copied()
            .filter(|region| regional && affected.contains(region))
            .collect();
        found.push(impact);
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
                let why = entry.key().3.clone();
                entry.insert(artifact_impact(why, machine, version, change));
            }
            Entry::Occupied(mut entry) => {
                let impact = entry.get_mut();
                let image = impact.images.len();
                impact.images.push(version);
                let moves = change.moves.into_iter();
                if let Some(known) = impact.artifact_replacements_mut() {
                    known.extend(moves.map(|moved| ArtifactReplacement { image, ..moved }));
                }
            }
        }
    }
}

fn artifact_impact<'a>(
    causes: Vec<ImpactCause>,
    machine: &MachineTypeGroup<'a>,
    version: (&'a str, &'a str),
    change: ArtifactChange<'a>,
) -> Change<'a> {
    let what = match change.lost {
        Some(lost) => ImpactDetail::NoArtifact(lost, change.moves),
        None => ImpactDetail::Artifact(change.moves),
    };
    let mut impact = Change::new(what, causes);
    impact.machine_types.clone_from(&machine.names);
    impact.images.push(version);
    (impact.old, impact.new) = change.places;
    impact
}

/// Groups the regional differences into replaced provider images, and missing ones by reason.
/// `version` is the location of the image version in the new revision.
fn regional_changes<'a>(
    (old, was): (&ProfileRevision<'a>, &[RegionalLookup<'a>]),
    (new, is): (&ProfileRevision<'a>, &[RegionalLookup<'a>]),
    regions: &[&'a str],
    version: Option<Place>,
) -> Vec<ArtifactChange<'a>> {
    let mut changes: BTreeMap<Option<&'static str>, ArtifactChange<'a>> = BTreeMap::new();
    for ((was, is), region) in was
        .iter()
        .zip(is)
        .zip(regions)
        .filter(|((was, is), _)| !is_same_artifact(was, is))
    {
        let lost = is
            .as_ref()
            .err()
            .filter(|why| was.is_ok() && **why != NoArtifact::Elsewhere);
        let change = changes
            .entry(lost.map(NoArtifact::code))
            .or_insert_with(|| ArtifactChange {
                moves: Vec::new(),
                places: (None, None),
                lost: lost
                    .cloned()
                    .zip(new.catalog.as_ref())
                    .map(|(why, catalog)| MissingArtifact::new(why, catalog.provider())),
            });
        let text = |lookup: &RegionalLookup<'a>| {
            lookup
                .as_ref()
                .ok()
                .map(|lookup| format_artifact(&lookup.0))
        };
        change.moves.push(ArtifactReplacement {
            image: 0,
            region,
            before: text(was),
            after: text(is),
        });
        // Keep the first known location.
        let place = |side: &ProfileRevision<'a>, lookup: &RegionalLookup<'a>| {
            side.place(
                lookup
                    .as_ref()
                    .map_or_else(NoArtifact::place, |lookup| Some(lookup.1))?,
            )
        };
        let at = place(new, is).or(version.filter(|_| lost.is_some()));
        change.places = (
            change.places.0.or_else(|| place(old, was)),
            change.places.1.or(at),
        );
    }
    changes.into_values().collect()
}

/// Looks up the provider image in each region.
fn look_up_regions<'a>(
    (side, catalog): (&ProfileRevision<'a>, &Catalog<'a, 'a>),
    artifacts: &RegionalArtifacts<'_, 'a, 'a, 'a>,
    machine: &crate::gardener::matching::IndexedMachineType<'a, 'a>,
    regions: &[&str],
) -> Vec<RegionalLookup<'a>> {
    let mut all = vec![Err(NoArtifact::Elsewhere); regions.len()];
    let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
    artifacts.of(machine.machine_type, architecture, |at, found| {
        if let Some(answer) = all.get_mut(at) {
            *answer = found.map(|flavor| {
                let artifact = catalog.artifact(flavor);
                (
                    side.artifact_fields(machine.machine_type, &artifact),
                    flavor.at,
                )
            });
        }
    });
    all
}

fn is_same_artifact(a: &RegionalLookup<'_>, b: &RegionalLookup<'_>) -> bool {
    match (a, b) {
        (Ok((a, _)), Ok((b, _))) => a
            .iter()
            .map(|(field, value)| (field, **value))
            .eq(b.iter().map(|(field, value)| (field, **value))),
        (Err(_), Err(_)) => true,
        _ => false,
    }
}

/// Formats the fields that identify a provider image.
pub(super) fn format_artifact(fields: &[(&'static str, Spanned<&str>)]) -> String {
    fields
        .iter()
        .map(|(field, value)| format!("{field} {}", **value))
        .collect::<Vec<_>>()
        .join(", ")
}
