//! Compares the answer for every pair of machine type and image version before and after a migration.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use super::differences::{ArtifactDifference, DifferenceCause};
use super::suggest::VersionMerge;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::indexed_profile::IndexedProfile;
use crate::base::revisions::Revisions;
use crate::gardener::flavor_map::comparison::{
    EditTrust, MapComparison, MappedPair, NodeImage, PairEffect, RegionalEffect,
};
use crate::gardener::flavor_map::{Answer, HardwareConflict};
use crate::gardener::matching::Matcher;
use crate::gardener::node_setup::ACCELERATED_NETWORKING;

/// The name of an image and a version.
type VersionName<'t> = (&'t str, &'t str);

#[derive(Default)]
pub(super) struct PairComparison {
    /// The number of combinations of machine type, image version and region.
    pub compared: usize,
    pub with_artifact: usize,
    pub differences: Vec<ArtifactDifference>,
    pub summary: PairSummary,
}

/// What happens to the pairs of a profile. Those of a child have one of its own entries.
#[derive(Debug, Default)]
pub(crate) struct PairSummary {
    pub counts: BTreeMap<PairEffect, usize>,
    /// The pairs that are lost or unfinished.
    pub problems: Vec<PairGroup>,
}

/// The machine types with the same effect in one version.
#[derive(Debug)]
pub(crate) struct PairGroup {
    pub effect: PairEffect,
    /// The image and its version before the migration.
    pub version: String,
    pub machine_types: Vec<String>,
    /// Set if Gardener admits the pair afterwards.
    pub conflict: Option<HardwareConflict>,
}

/// A version of the old revision, and what becomes of it.
struct Succession<'t> {
    name: VersionName<'t>,
    indices: Revisions<usize>,
    /// The index of the version that has its flavors afterwards, if it takes part in a merge.
    merged_into: Option<usize>,
    is_removed: bool,
}

/// The result for machine types that are alike in both revisions.
struct PairResult {
    effect: PairEffect,
    with_artifact: usize,
    /// Their machine type is empty.
    differences: Vec<ArtifactDifference>,
    conflict: Option<HardwareConflict>,
}

struct PairComparer<'c, 'm, 't> {
    comparison: MapComparison<'c, 'm, 't>,
    successions: &'c [Succession<'t>],
    is_child: bool,
}

/// Returns `None` if a side lacks image references, a version or a machine type.
pub(super) fn compare_pairs<'t>(
    profiles: Revisions<&'t EffectiveProfile<'t>>,
    merges: &[VersionMerge],
) -> Option<PairComparison> {
    let mut indexed = profiles.map(IndexedProfile::new);
    for side in [&mut indexed.old, &mut indexed.new] {
        // With `--force`, a profile is migrated even if parts of it are unreadable.
        side.catalog = Some(side.profile.artifacts.as_ref()?.catalog(&side.profile.profile));
    }
    let machines = indexed.as_ref().map(|side| side.matcher.machines());
    if machines.old.len() != machines.new.len() {
        return None;
    }
    let is_regional = indexed.old.catalog.as_ref()?.is_regional();
    let regions =
        if is_regional { BTreeSet::from_iter(profiles.old.regions()) } else { [""].into() };
    let maps = indexed.as_ref().map(|side| side.build_map(regions.iter().copied().collect()));
    let successions = list_successions(indexed.as_ref().map(|side| &side.matcher), merges)?;
    let comparer = PairComparer {
        comparison: MapComparison { maps: maps.as_ref(), trust: EditTrust::Capabilities },
        successions: &successions,
        is_child: profiles.old.parent.is_some(),
    };
    let accelerated = list_accelerated_types(profiles.old);
    let mut known = HashMap::new();
    let groups: Vec<usize> = (0..machines.old.len())
        .map(|index| {
            let key = Revisions::from_fn(|side| {
                let machine = &machines[side][index];
                (machine.class, machine.architecture, maps[side].hardware_group(machine))
            });
            let is_accelerated = accelerated.contains(*machines.old[index].machine_type.name);
            *known.entry((key.old, key.new, is_accelerated)).or_insert(index)
        })
        .collect();
    let mut result = PairComparison::default();
    for succession in &successions {
        let version = &indexed.old.matcher.versions()[succession.indices.old];
        let is_inherited = version.version.version().span.is_elsewhere();
        let mut results = HashMap::new();
        let first_problem = result.summary.problems.len();
        for (machine, group) in machines.old.iter().zip(&groups) {
            let name = machine.machine_type.name;
            let pair =
                results.entry(*group).or_insert_with(|| comparer.compare(*group, succession));
            result.compared += regions.len();
            result.with_artifact += pair.with_artifact;
            result.differences.extend(pair.differences.iter().map(|difference| {
                ArtifactDifference { machine_type: (*name).to_owned(), ..difference.clone() }
            }));
            // The report of the parent covers the rest.
            if !is_inherited || !name.span.is_elsewhere() {
                result.summary.add(pair, *name, succession.name, first_problem);
            }
        }
    }
    Some(result)
}

impl PairSummary {
    pub(crate) fn count(&self, effect: PairEffect) -> usize {
        self.counts.get(&effect).copied().unwrap_or_default()
    }

    /// The groups from `first_problem` on are about the same version.
    fn add(
        &mut self,
        pair: &PairResult,
        name: &str,
        version: VersionName<'_>,
        first_problem: usize,
    ) {
        *self.counts.entry(pair.effect).or_default() += 1;
        if !matches!(pair.effect, PairEffect::Loss | PairEffect::Unfinished) {
            return;
        }
        let is_same =
            |group: &&mut PairGroup| group.effect == pair.effect && group.conflict == pair.conflict;
        match self.problems[first_problem..].iter_mut().find(is_same) {
            Some(group) => group.machine_types.push(name.to_owned()),
            None => self.problems.push(PairGroup {
                effect: pair.effect,
                version: format!("{} {}", version.0, version.1),
                machine_types: vec![name.to_owned()],
                conflict: pair.conflict.clone(),
            }),
        }
    }
}

impl<'t> PairComparer<'_, '_, 't> {
    fn compare(&self, machine: usize, succession: &Succession<'t>) -> PairResult {
        let pairs = succession.indices.map(|version| MappedPair { machine, version });
        let map = self.comparison.maps.new;
        let mut result = PairResult {
            effect: PairEffect::Unavailable,
            with_artifact: 0,
            differences: Vec::new(),
            conflict: None,
        };
        for (position, regional) in self.comparison.compare_regions(pairs).into_iter().enumerate() {
            let is_from_member = || self.is_from_member(machine, succession, position, &regional);
            let keeps_release = match regional.effect {
                // No worker pool can use a version that is merged away.
                PairEffect::Change => succession.is_removed && is_from_member(),
                // The pools of a variant that stays are verified by themselves.
                PairEffect::Loss => !succession.is_removed && self.runs_merged(machine, succession),
                _ => false,
            };
            let effect = if keeps_release { PairEffect::Neutral } else { regional.effect };
            result.effect = result.effect.min(effect);
            result.with_artifact += usize::from(regional.images.old.is_some());
            let is_moot = keeps_release || succession.is_removed && effect > PairEffect::Change;
            if regional.images.is_changed() && !is_moot {
                result.differences.push(ArtifactDifference {
                    machine_type: String::new(),
                    image: succession.name.0.to_owned(),
                    version: succession.name.1.to_owned(),
                    region: regional.region.to_owned(),
                    before: regional.images.old.as_ref().map(describe_image),
                    after: regional.images.new.as_ref().map(describe_image),
                    cause: self.find_cause(pairs, &regional, is_from_member()),
                });
            }
        }
        if result.effect <= PairEffect::Unfinished
            && let Answer::Doubtful(conflict) =
                map.answer(&map.matcher.machines()[machine], pairs.new.version)
        {
            result.conflict = Some(conflict);
        }
        result
    }

    /// Whether the machine type had its new image in one of the versions that are merged.
    fn is_from_member(
        &self,
        machine: usize,
        succession: &Succession<'t>,
        region: usize,
        regional: &RegionalEffect<'t>,
    ) -> bool {
        let merged = Some(succession.indices.new);
        let mut members = self.successions.iter().filter(|other| other.merged_into == merged);
        regional.images.new.is_some()
            && members.any(|member| {
                let pair = MappedPair { machine, version: member.indices.old };
                let images = self.comparison.maps.old.list_node_images(pair);
                images.get(region) == Some(&regional.images.new)
            })
    }

    /// Whether the machine type runs another version that has the flavors of this one.
    fn runs_merged(&self, machine: usize, succession: &Succession<'t>) -> bool {
        let map = self.comparison.maps.new;
        let merged = succession.merged_into.filter(|merged| *merged != succession.indices.new);
        merged.is_some_and(|merged| {
            map.answer(&map.matcher.machines()[machine], merged) == Answer::Runs
        })
    }

    fn find_cause(
        &self,
        pairs: Revisions<MappedPair>,
        regional: &RegionalEffect<'t>,
        is_from_member: bool,
    ) -> DifferenceCause {
        let Revisions { old: before, new: after } = &regional.images;
        let Revisions { old, new } = self.comparison.maps;
        if before.is_some() && regional.effect > PairEffect::Change {
            return DifferenceCause::Catalog;
        }
        match before.as_ref().zip(after.as_ref()) {
            Some((before, after)) if before.has_same_reference(after) && after.is_accelerated => {
                return DifferenceCause::NetworkingOn;
            }
            Some((before, after)) if before.has_same_reference(after) => {
                return DifferenceCause::NetworkingOff;
            }
            _ if is_from_member => return DifferenceCause::United,
            _ => {}
        }
        let machine = &old.matcher.machines()[pairs.old.machine];
        let was_admitted = old.is_admitted(machine, pairs.old.version);
        let is_admitted =
            new.is_admitted(&new.matcher.machines()[pairs.new.machine], pairs.new.version);
        // The migrated images would still give the unchanged machine type what it had.
        let is_due_to_machine_type = before.as_ref().is_some_and(|before| {
            let kept = new.look_up_for(machine, pairs.new.version, regional.region);
            kept.is_some_and(|kept| kept.names().eq(before.artifact.names()))
        });
        if is_due_to_machine_type {
            DifferenceCause::Capabilities
        } else if was_admitted != is_admitted {
            DifferenceCause::Fit
        } else if before.is_none() && self.is_child {
            DifferenceCause::LostInMerge
        } else {
            DifferenceCause::Offer
        }
    }
}

fn describe_image(image: &NodeImage<'_>) -> String {
    let artifact = &image.artifact;
    let mut parts: Vec<_> =
        artifact.names().map(|(field, value)| format!("{field} {value}")).collect();
    parts.extend(
        artifact.skip_marketplace_agreement.map(|skip| format!("skipMarketplaceAgreement {skip}")),
    );
    parts.extend(image.is_accelerated.then(|| ACCELERATED_NETWORKING.to_owned()));
    parts.join(", ")
}

/// Returns `None` if a version has no successor or no predecessor, and so cannot be verified.
fn list_successions<'t>(
    matchers: Revisions<&Matcher<'_, 't>>,
    merges: &[VersionMerge],
) -> Option<Vec<Succession<'t>>> {
    let names = matchers.map(|matcher| {
        let versions = matcher.versions().iter();
        versions.map(|entry| (*entry.image.name, *entry.version.version())).collect::<Vec<_>>()
    });
    let positions: HashMap<VersionName<'_>, usize> = names.new.iter().copied().zip(0..).collect();
    let mut successions = Vec::new();
    for (old, &(image, version)) in names.old.iter().enumerate() {
        let find_merge = |name: &str| {
            let mut candidates = merges.iter().filter(|merge| merge.contains(image, name));
            candidates.clone().find(|merge| merge.version != name).or_else(|| candidates.next())
        };
        // A version with several suffixes is merged one step at a time.
        let steps = std::iter::successors(find_merge(version), |merge| find_merge(&merge.version));
        let mut targets = steps.take(merges.len()).map(|merge| (image, merge.version.as_str()));
        let merged_into = targets.find_map(|target| positions.get(&target).copied());
        let kept = positions.get(&(image, version)).copied();
        successions.push(Succession {
            name: (image, version),
            indices: Revisions::new(old, kept.or(merged_into)?),
            merged_into,
            is_removed: kept.is_none(),
        });
    }
    let reached: HashSet<usize> = successions.iter().map(|found| found.indices.new).collect();
    (reached.len() == names.new.len()).then_some(successions)
}

fn list_accelerated_types<'t>(profile: &EffectiveProfile<'t>) -> HashSet<&'t str> {
    let entries = profile.artifacts.iter().flat_map(|artifacts| &artifacts.config.machine_types);
    let accelerated = entries.filter(|entry| entry.accelerated_networking.value == Some(true));
    accelerated.map(|entry| *entry.name).collect()
}
