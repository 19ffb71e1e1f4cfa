//! Finds the parent of a NamespacedCloudProfile and merges the two.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use cpcap_base::config::{Operation, ProviderRules, Settings};
use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::CloudProfile;

use crate::landscape::unreadable_fields::UnreadableFields;
use crate::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::resolution::extension::{self, ProfileExtension};
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::source::{FileId, Sources};
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::effective;
use cpcap_gardener::merge::{self, DroppedVersions, MergeResult, PreviousState};

use crate::resolution::inherited::InheritedEntries;

/// The result of a lookup is small, so that of every child is kept.
const CACHED_LOOKUPS: usize = 100_000;

/// A CloudProfile in its role as a parent. Its spans are marked as belonging to another file.
#[derive(Debug)]
pub struct ParentProfile<'a> {
    /// The decoded object.
    pub item: &'a DecodedObject<'a>,
    /// The spec as written.
    pub written: CloudProfile<'a>,
    /// The spec as the API server stores it, after defaulting and canonicalisation.
    pub profile: CloudProfile<'a>,
    /// The capabilities that `profile` defines.
    pub vocabulary: Vocabulary<'a>,
    /// The decoded `providerConfig`, if provider rules apply.
    pub provided: Option<ProfileExtension<'a>>,
    pub inherited: Arc<InheritedEntries<'a>>,
}

impl<'a> ParentProfile<'a> {
    /// Prepares a parent without provider rules. `None` if the object is not a CloudProfile.
    #[must_use]
    pub fn new(item: &'a DecodedObject<'a>) -> Option<Self> {
        Self::with_provider(item, &ProviderRules::Off)
    }

    /// The parent's unreadable fields.
    #[must_use]
    pub fn unread(&self) -> UnreadableFields {
        extension::unreadable_profile_fields(self.item, self.provided.as_ref())
    }

    /// Prepares a parent and applies its provider's mutations. `None` if it is not a CloudProfile.
    #[must_use]
    pub fn with_provider(item: &'a DecodedObject<'a>, rules: &ProviderRules) -> Option<Self> {
        let ObjectSpec::CloudProfile(_) = item.body else {
            return None;
        };
        let object = item.cursor().elsewhere();
        let written = CloudProfile::read(object);
        let extension = ProfileExtension::at(object, *written.provider_type, rules)
            .map(|extension| extension.for_garden_of(item));
        let mut mutated = written.clone();
        if let Some(extension) = &extension {
            extension.mutate(&mut mutated);
        }
        let profile = effective::stored(&mutated);
        let vocabulary = Vocabulary::new(&profile.machine_capabilities);
        let inherited = Arc::new(InheritedEntries::new(item, profile.clone()));
        Some(Self { item, written, profile, vocabulary, provided: extension, inherited })
    }
}

/// The CloudProfiles that are referenced as parents, by name.
#[derive(Debug, Default)]
pub struct ParentIndex<'a> {
    by_name: HashMap<&'a str, ParentCandidates<'a>>,
    /// The first CloudProfile with each name, including unreferenced ones.
    profiles: BTreeMap<&'a str, &'a DecodedObject<'a>>,
    /// The provider rules to apply.
    pub rules: ProviderRules,
}

/// The CloudProfiles with one name.
#[derive(Debug)]
struct ParentCandidates<'a> {
    profiles: Vec<ParentProfile<'a>>,
    /// By the file of a child: the position of the nearest profile, and whether another is as near.
    /// Each profile looks for its children, so a lookup is repeated for every one of them.
    nearest: Memo<FileId, Option<(usize, bool)>>,
}

impl Default for ParentCandidates<'_> {
    fn default() -> Self {
        Self { profiles: Vec::new(), nearest: Memo::with_capacity(CACHED_LOOKUPS) }
    }
}

/// The result of a parent lookup.
#[derive(Clone, Copy, Debug)]
pub struct ParentMatch<'p, 'a> {
    /// The parent whose file is nearest.
    pub parent: &'p ParentProfile<'a>,
    /// Whether another candidate is equally near.
    pub tied: bool,
    /// All CloudProfiles with that name, in input order.
    pub candidates: &'p [ParentProfile<'a>],
}

impl<'a> ParentIndex<'a> {
    /// Prepares every parent that the input or the context references.
    #[must_use]
    pub fn new(
        landscape: &'a Landscape<'a>,
        context: &'a Landscape<'a>,
        rules: &ProviderRules,
    ) -> Self {
        let items = || landscape.items.iter().chain(&context.items);
        let objects = landscape.all().into_iter().chain(&context.items);
        let named: HashSet<&str> =
            objects.filter_map(|item| Some(*as_namespaced(item)?.parent.name)).collect();
        let mut by_name: HashMap<&str, ParentCandidates<'_>> = HashMap::new();
        let mut profiles = BTreeMap::new();
        for item in items() {
            let name = *item.object.meta.name;
            if matches!(item.body, ObjectSpec::CloudProfile(_)) {
                profiles.entry(name).or_insert(item);
            }
            if !name.is_empty()
                && named.contains(name)
                && let Some(parent) = ParentProfile::with_provider(item, rules)
            {
                by_name.entry(name).or_default().profiles.push(parent);
            }
        }
        Self { by_name, profiles, rules: rules.clone() }
    }

    /// Decodes a profile's `providerConfig` if the provider is supported. A child uses its parent's
    /// provider.
    #[must_use]
    #[doc(hidden)]
    pub fn provided(
        &self,
        item: &'a DecodedObject<'a>,
        sources: &Sources,
    ) -> Option<ProfileExtension<'a>> {
        let provider_type = match &item.body {
            ObjectSpec::CloudProfile(profile) => *profile.provider_type,
            ObjectSpec::NamespacedCloudProfile(child) => {
                let parent = self.find(item, child, sources)?.parent;
                *parent.profile.provider_type
            }
            ObjectSpec::Shoot(_) => return None,
        };
        ProfileExtension::new(item, provider_type, &self.rules)
    }

    /// The first CloudProfile with each name, for suggesting corrections.
    #[must_use]
    #[doc(hidden)]
    pub fn profiles(&self) -> &BTreeMap<&'a str, &'a DecodedObject<'a>> {
        &self.profiles
    }

    /// Finds the nearest CloudProfile with the parent's name. `spec.parent.kind` is ignored.
    #[must_use]
    pub fn find(
        &self,
        item: &DecodedObject<'_>,
        child: &NamespacedCloudProfile<'_>,
        sources: &Sources,
    ) -> Option<ParentMatch<'_, 'a>> {
        let ParentCandidates { profiles, nearest } = self.by_name.get(*child.parent.name)?;
        let (position, tied) = match profiles.as_slice() {
            [_] => (0, false),
            _ => {
                nearest.get_or_compute(item.home, || rank_parents(item.home, profiles, sources))?
            }
        };
        Some(ParentMatch { parent: &profiles[position], tied, candidates: profiles })
    }
}

/// Returns the position of the profile that is nearest to `child`, and whether another is as near.
fn rank_parents(
    child: FileId,
    profiles: &[ParentProfile<'_>],
    sources: &Sources,
) -> Option<(usize, bool)> {
    let nearest = find_nearest(child, profiles, |profile| profile.item.home, sources)?;
    let position = profiles.iter().position(|profile| std::ptr::eq(profile, nearest.best))?;
    Some((position, !nearest.tied.is_empty()))
}

/// The result of a search for the nearest candidate.
pub(super) struct NearestCandidates<'c, T> {
    pub best: &'c T,
    /// The other candidates at the same distance.
    pub tied: Vec<&'c T>,
}

/// Picks the candidate nearest to `from`, because directories are the only indication of which
/// landscape a file belongs to. Ranks by longest common directory, longest common path below the
/// search root, fewest directories in between, same file, and finally input order.
pub(super) fn find_nearest<'c, T>(
    from: FileId,
    candidates: &'c [T],
    file: impl Fn(&T) -> FileId,
    sources: &Sources,
) -> Option<NearestCandidates<'c, T>> {
    if let [nearest] = candidates {
        let as_near = Vec::new();
        return Some(NearestCandidates { best: nearest, tied: as_near });
    }
    let referrer = sources.get(from);
    let rank = |candidate: &T| {
        let nearness = referrer.nearness(sources.get(file(candidate)));
        (nearness, file(candidate) == from)
    };
    let ranks: Vec<_> = candidates.iter().map(rank).collect();
    let best = ranks.iter().max()?;
    let position = ranks.iter().position(|rank| rank == best)?;
    let nearest = &candidates[position];
    // Depth alone is only a guess, unless the candidate's directory contains `from`.
    let is_guess = !referrer.is_below_directory_of(sources.get(file(nearest)));
    let ((common, below_root, _), _) = *best;
    let is_tied = |index: &usize| {
        let ((other_common, other_below_root, _), _) = ranks[*index];
        ranks[*index] == *best
            || is_guess && (other_common, other_below_root) == (common, below_root)
    };
    let others = (0..candidates.len()).filter(|index| *index != position);
    let as_near = others.filter(is_tied).map(|index| &candidates[index]).collect();
    Some(NearestCandidates { best: nearest, tied: as_near })
}

/// The object's spec, if it is a NamespacedCloudProfile.
#[must_use]
pub fn as_namespaced<'i, 't>(
    item: &'i DecodedObject<'t>,
) -> Option<&'i NamespacedCloudProfile<'t>> {
    match &item.body {
        ObjectSpec::NamespacedCloudProfile(profile) => Some(profile),
        ObjectSpec::CloudProfile(_) | ObjectSpec::Shoot(_) => None,
    }
}

/// A NamespacedCloudProfile after defaulting, before it is merged into its parent.
#[derive(Debug)]
pub struct DefaultedChild<'a> {
    /// The profile after defaulting and preparation.
    pub profile: CloudProfile<'a>,
    /// The inactive versions that the API server drops.
    pub dropped: DroppedVersions,
}

impl<'a> DefaultedChild<'a> {
    /// Applies defaults and drops inactive versions. Expects the output of the mutating webhooks.
    #[must_use]
    pub fn new(mut profile: CloudProfile<'a>, before: PreviousState<'_, '_>, now: Time) -> Self {
        merge::apply_defaults(&mut profile);
        let dropped = DroppedVersions::for_namespaced(&profile, before, now);
        dropped.take_from(&mut profile);
        Self { profile, dropped }
    }

    /// Prepares a profile for the configured operation. Also returns the stored spec `old`,
    /// defaulted.
    #[must_use]
    pub fn for_run(
        profile: CloudProfile<'a>,
        old: Option<&CloudProfile<'a>>,
        settings: &Settings,
    ) -> (Self, Option<CloudProfile<'a>>) {
        let mut old = if settings.operation == Operation::Update { old.cloned() } else { None };
        if let Some(old) = &mut old {
            merge::apply_defaults(old);
        }
        let before = match (settings.operation, &old) {
            (Operation::Create, _) => PreviousState::Nothing,
            (Operation::Update, Some(old)) => PreviousState::Stored(old),
            (Operation::Update, None) => PreviousState::Unknown,
        };
        (Self::new(profile, before, settings.now), old)
    }

    /// Converts the profile to its parent's format and merges the two.
    #[must_use]
    pub fn merge(&self, parent: &ParentProfile<'a>) -> MergedChild<'a> {
        MergedChild::new(&self.profile, parent)
    }
}

/// A NamespacedCloudProfile merged into its parent.
#[derive(Debug)]
pub struct MergedChild<'a> {
    /// The child's spec, converted to the parent's format (legacy or capabilities).
    pub uniform: CloudProfile<'a>,
    /// The parent with the NamespacedCloudProfile merged into it.
    pub merged: MergeResult<'a>,
}

impl<'a> MergedChild<'a> {
    /// Converts a child to its parent's format and merges the two.
    #[must_use]
    pub fn new(child: &CloudProfile<'a>, parent: &ParentProfile<'a>) -> Self {
        let mut uniform = child.clone();
        merge::convert_to_parent_format(&mut uniform, &parent.vocabulary);
        let merged = parent.inherited.base.merge(parent.item.release(), &uniform);
        Self { uniform, merged }
    }
}
