//! Compares the answer for every pair of machine type and image version before and after a migration.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::messages::image_version;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::memo::Memo;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::flavor_map::comparison::{
    EditTrust, MapComparison, MappedPair, NodeImage, PairEffect, RegionalEffect,
};
use cpcap_gardener::flavor_map::{Answer, HardwareConflict};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::node_setup::ACCELERATED_NETWORKING;

use super::differences::{ArtifactDifference, DifferenceCause};
use super::image_options::{ImageAssignment, ImageBuild};
use super::suggest::VersionMerge;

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
pub struct PairSummary {
    pub counts: BTreeMap<PairEffect, usize>,
    /// The number of combinations with another image, including the inherited ones.
    pub differences: usize,
    /// The pairs that are affected or do not boot.
    pub groups: Vec<PairGroup>,
    /// The machine types and versions that are merged away, and whose successor gives them another image.
    pub switched: Vec<(String, String)>,
    /// The usable machine types for which Gardener admitted some image, and now admits none.
    pub without_image: Vec<String>,
    /// The machine types of a project that got accelerated networking only from the migrated parent.
    pub restored_networking: Vec<String>,
}

/// The machine types with the same effect in one version.
#[derive(Debug)]
pub struct PairGroup {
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
pub(super) struct PairResult {
    effect: PairEffect,
    with_artifact: usize,
    /// Their machine type is empty.
    differences: Vec<ArtifactDifference>,
    /// Whether its version is merged away, and it gets the image of another member.
    is_switched: bool,
    restores_networking: bool,
    conflict: Option<HardwareConflict>,
}

/// The results for the entries that children inherit, so that each is computed for only one of them.
/// All of these children must have the same parent and the same merges.
/// The key has the position of the machine type, whether it is accelerated, and the version.
pub(super) type InheritedPairs = Memo<(usize, bool, String), Arc<PairResult>>;

#[derive(Clone, Copy)]
pub(super) struct VerificationOptions<'o> {
    /// What the operator states about images.
    pub images: &'o [ImageAssignment],
    /// Whether harmless differences are only counted. Each project can have millions of them.
    pub omits_harmless: bool,
}

/// What the comparison needs besides the two revisions.
#[derive(Clone, Copy)]
pub(super) struct PairContext<'c> {
    pub merges: &'c [VersionMerge],
    pub options: VerificationOptions<'c>,
    pub inherited: &'c InheritedPairs,
    pub now: Time,
}

struct PairComparer<'c, 'm, 't> {
    images: &'c [ImageAssignment],
    comparison: MapComparison<'c, 'm, 't>,
    successions: &'c [Succession<'t>],
    is_child: bool,
}

/// Returns `None` if a side lacks image references, a version or a machine type.
pub(super) fn compare_pairs<'t>(
    profiles: Revisions<&'t EffectiveProfile<'t>>,
    context: PairContext<'_>,
) -> Option<PairComparison> {
    let PairContext { merges, options, inherited, now } = context;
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
        images: options.images,
        comparison: MapComparison { maps: maps.as_ref(), trust: EditTrust::Capabilities },
        successions: &successions,
        is_child: profiles.old.parent.is_some(),
    };
    let accelerated = list_accelerated_types(profiles.old);
    let name = |index: usize| machines.old[index].machine_type.name;
    let is_inherited_type = |index: usize| machines.old[index].is_inherited();
    let is_accelerated =
        |index: usize| !accelerated.is_empty() && accelerated.contains(*name(index));
    let groups = indexed.old.matcher.classify_machine_types(0..machines.old.len(), |index| {
        let hardware = Revisions::from_fn(|side| maps[side].hardware_group(&machines[side][index]));
        (machines.new[index].class, hardware, is_accelerated(index))
    });
    let groups = Vec::from_iter(groups.iter().map(|group| &*group.indices));
    let list_own = |members: &[usize]| {
        Vec::from_iter(members.iter().copied().filter(|member| !is_inherited_type(*member)))
    };
    let own_members = Vec::from_iter(groups.iter().map(|members| list_own(members)));
    let own_versions = profiles.map(EffectiveProfile::list_own_versions).transpose();
    let mut result = PairComparison::default();
    for succession in &successions {
        let version = &indexed.old.matcher.versions()[succession.indices.old];
        let is_inherited = version.version.is_inherited();
        let is_shared = is_inherited
            && own_versions.as_ref().is_some_and(|sides| {
                sides.iter().all(|versions| !versions.contains(&succession.name))
            });
        let first_group = result.summary.groups.len();
        let mut differences = Vec::new();
        for (&members, own) in groups.iter().zip(&own_members) {
            let compare = || Arc::new(comparer.compare(members[0], succession));
            let pair = if is_shared && is_inherited_type(members[0]) {
                let (image, version_name) = succession.name;
                let key =
                    (members[0], is_accelerated(members[0]), image_version(image, version_name));
                inherited.get_or_compute(key, compare)
            } else {
                compare()
            };
            result.compared += regions.len() * members.len();
            result.summary.differences += pair.differences.len() * members.len();
            result.with_artifact += pair.with_artifact * members.len();
            for difference in pair
                .differences
                .iter()
                .filter(|difference| !options.omits_harmless || !difference.is_harmless())
            {
                differences.extend(members.iter().map(|member| {
                    let machine_type = (*name(*member)).to_owned();
                    (*member, ArtifactDifference { machine_type, ..difference.clone() })
                }));
            }
            // The report of the parent covers the rest.
            for member in if is_inherited { own } else { members } {
                result.summary.add(&pair, *name(*member), succession.name, first_group);
            }
        }
        differences.stable_sort_by_key(|(member, _)| *member);
        result.differences.extend(differences.into_iter().map(|(_, difference)| difference));
    }
    for (members, own) in groups.iter().zip(&own_members) {
        let machine = Revisions::both(members[0]);
        let own = own.iter().filter(|member| machines.new[**member].is_usable());
        if own.clone().next().is_some()
            && comparer.comparison.find_last_admitted(machine, Some(now)).is_some()
        {
            result.summary.without_image.extend(own.map(|member| (*name(*member)).to_owned()));
        }
    }
    Some(result)
}

impl PairSummary {
    pub fn list_groups(&self, effect: PairEffect) -> impl Iterator<Item = &PairGroup> {
        self.groups.iter().filter(move |group| group.effect == effect)
    }

    pub fn count(&self, effect: PairEffect) -> usize {
        self.counts.get(&effect).copied().unwrap_or_default()
    }

    /// The groups from `first_group` on are about the same version.
    fn add(&mut self, pair: &PairResult, name: &str, version: VersionName<'_>, first_group: usize) {
        *self.counts.entry(pair.effect).or_default() += 1;
        if pair.is_switched {
            self.switched.push((name.to_owned(), image_version(version.0, version.1)));
        }
        if pair.restores_networking && !self.restored_networking.iter().any(|known| known == name) {
            self.restored_networking.push(name.to_owned());
        }
        if pair.effect >= PairEffect::Neutral {
            return;
        }
        let is_same =
            |group: &&mut PairGroup| group.effect == pair.effect && group.conflict == pair.conflict;
        match self.groups[first_group..].iter_mut().find(is_same) {
            Some(group) => group.machine_types.push(name.to_owned()),
            None => self.groups.push(PairGroup {
                effect: pair.effect,
                version: image_version(version.0, version.1),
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
            is_switched: false,
            restores_networking: false,
            conflict: None,
        };
        let regions = self.comparison.compare_regions(pairs);
        for (position, mut regional) in regions.into_iter().enumerate() {
            if regional.effect == PairEffect::Rejected
                && self.loses_release_to_suffix(pairs, succession, position)
            {
                regional.effect = PairEffect::Loss;
            }
            let restores_networking = self.restores_networking(machine, succession, &regional);
            let is_from_member = || self.is_from_member(machine, succession, position, &regional);
            let keeps_release = match regional.effect {
                _ if restores_networking => true,
                // No worker pool can use a version that is merged away.
                PairEffect::Change => succession.is_removed && is_from_member(),
                // The pools of a variant that stays are verified by themselves.
                PairEffect::Loss => !succession.is_removed && self.runs_merged(machine, succession),
                _ => false,
            };
            let effect = match regional.effect {
                _ if keeps_release => PairEffect::Neutral,
                PairEffect::Gain if succession.is_removed => PairEffect::Unavailable,
                effect => effect,
            };
            let keeps_image = restores_networking
                && matches!(
                    &regional.images,
                    Revisions { old: Some(old), new: Some(new) } if old.has_same_reference(new)
                );
            result.is_switched |=
                keeps_release && regional.effect == PairEffect::Change && !keeps_image;
            result.restores_networking |= restores_networking;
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

    /// Whether a machine type has no image of a merged release in a region, and only the labels that the
    /// merge wrote say that its former image did not boot.
    fn loses_release_to_suffix(
        &self,
        pairs: Revisions<MappedPair>,
        succession: &Succession<'t>,
        region: usize,
    ) -> bool {
        let Some(merged) = succession.merged_into else {
            return false;
        };
        let map = self.comparison.maps.new;
        let machine = &map.matcher.machines()[pairs.new.machine];
        let (image, version) = succession.name;
        let build = ImageBuild { image, version, architecture: machine.architecture };
        let remaining = map.list_node_images(MappedPair { version: merged, ..pairs.new });
        if remaining[region].is_some()
            || self.images.iter().any(|assignment| assignment.matches(build))
        {
            return false;
        }
        let untrusted = MapComparison { trust: EditTrust::None, ..self.comparison };
        untrusted.find_lost_regions(pairs).is_some_and(|lost| lost.contains(&map.regions()[region]))
    }

    /// A project's legacy machine type claims accelerated networking from the moment that its parent is
    /// migrated, although its `providerConfig` does not. Taking that claim back passes.
    fn restores_networking(
        &self,
        machine: usize,
        succession: &Succession<'t>,
        regional: &RegionalEffect<'t>,
    ) -> bool {
        let entry = self.comparison.maps.old.matcher.machines()[machine].machine_type;
        let is_legacy = self.is_child
            && !entry.is_inherited()
            && entry.capabilities.iter().all(|capability| *capability.name == ARCHITECTURE);
        let Revisions { old: Some(before), new: Some(after) } = &regional.images else {
            return false;
        };
        is_legacy
            && regional.effect == PairEffect::Change
            && before.is_accelerated
            && !after.is_accelerated
            && (succession.is_removed || before.has_same_reference(after))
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
