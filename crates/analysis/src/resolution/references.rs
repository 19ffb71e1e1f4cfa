//! Looks up the profile that a Shoot or NamespacedCloudProfile references.

use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Sources};
use foldhash::HashMap;

use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::parents::{NearestCandidates, find_nearest};

/// An index of profiles by kind, namespace and name.
#[derive(Clone, Debug)]
pub struct ProfileIndex<'a> {
    sources: &'a Sources,
    by_name: HashMap<(ObjectKind, &'a str, &'a str), Vec<IndexedProfile>>,
}

#[derive(Clone, Copy, Debug)]
struct IndexedProfile {
    file: FileId,
    /// The position of the item.
    position: usize,
}

impl<'a> ProfileIndex<'a> {
    /// Indexes the profiles in `items`. Lookups return positions in that sequence.
    pub(crate) fn new(
        items: impl Iterator<Item = &'a DecodedObject<'a>>,
        sources: &'a Sources,
    ) -> Self {
        let mut by_name: HashMap<_, Vec<IndexedProfile>> = HashMap::default();
        for (position, item) in items.enumerate() {
            let key @ (kind, _, name) = item.key();
            if kind != ObjectKind::Shoot && !name.is_empty() {
                let profile = IndexedProfile { file: item.home, position };
                by_name.entry(key).or_default().push(profile);
            }
        }
        Self { sources, by_name }
    }

    /// The home files of the profiles with this kind, namespace and name.
    pub(crate) fn origins(&self, key: (ObjectKind, &'a str, &'a str)) -> Vec<FileId> {
        let candidates = self.by_name.get(&key).into_iter().flatten();
        candidates.map(|candidate| candidate.file).collect()
    }

    /// Whether any two profiles share a name.
    pub(crate) fn has_duplicate_names(&self) -> bool {
        self.by_name.values().any(|profiles| profiles.len() > 1)
    }

    /// The position of the nearest profile that matches an object's reference.
    #[must_use]
    pub fn referred_by(&self, item: &DecodedObject<'a>) -> Option<usize> {
        self.find_nearest_profile(item).map(|nearest| nearest.best.position)
    }

    /// Whether several matching profiles are equally near.
    pub(crate) fn is_tied(&self, item: &DecodedObject<'a>) -> bool {
        let nearest = self.find_nearest_profile(item);
        nearest.is_some_and(|nearest| !nearest.tied.is_empty())
    }

    /// The positions of all equally near matches.
    pub(crate) fn all_nearest(&self, item: &DecodedObject<'a>) -> Vec<usize> {
        let nearest = self.find_nearest_profile(item).into_iter();
        let profiles =
            nearest.flat_map(|nearest| std::iter::once(nearest.best).chain(nearest.tied));
        profiles.map(|candidate| candidate.position).collect()
    }

    fn find_nearest_profile(
        &self,
        item: &DecodedObject<'a>,
    ) -> Option<NearestCandidates<'_, IndexedProfile>> {
        find_nearest(item.home, self.candidates(item), |candidate| candidate.file, self.sources)
    }

    /// The positions of all matches at any distance. Empty unless there are several.
    pub fn candidates_with_same_name(
        &self,
        item: &DecodedObject<'a>,
    ) -> impl Iterator<Item = usize> {
        let candidates = self.candidates(item);
        let namesakes = if candidates.len() > 1 { candidates } else { &[] };
        namesakes.iter().map(|candidate| candidate.position)
    }

    fn candidates(&self, item: &DecodedObject<'a>) -> &[IndexedProfile] {
        self.find_by_reference(item).map_or(&[], Vec::as_slice)
    }

    fn find_by_reference(&self, item: &DecodedObject<'a>) -> Option<&Vec<IndexedProfile>> {
        let (kind, name) = match &item.body {
            ObjectSpec::NamespacedCloudProfile(child) => {
                (ObjectKind::CloudProfile, *child.parent.name)
            }
            ObjectSpec::Shoot(profile) => {
                let reference = (*profile)?;
                (reference.object_kind()?, *reference.name)
            }
            ObjectSpec::CloudProfile(_) => return None,
        };
        // CloudProfiles are cluster-scoped.
        let namespace = if kind.namespaced() { *item.object.meta.namespace } else { "" };
        self.by_name.get(&(kind, namespace, name))
    }
}

/// The file in `candidates` that is nearest to `from`, and so in its landscape. The first wins a tie.
pub(crate) fn nearest_file(
    from: FileId,
    candidates: &[FileId],
    sources: &Sources,
) -> Option<FileId> {
    find_nearest(from, candidates, |file| *file, sources).map(|nearest| *nearest.best)
}

/// Whether a profile's landscape has any Shoots, regardless of which profile they use. Shoots with
/// a missing profile do not count: they suggest that the input is incomplete.
pub(crate) fn has_shoots<'a>(
    profile: &DecodedObject<'a>,
    items: &[&'a DecodedObject<'a>],
    index: &ProfileIndex<'a>,
    sources: &Sources,
) -> bool {
    let is_known = |shoot: &DecodedObject<'a>| {
        refers_to_profile(shoot, profile) || index.referred_by(shoot).is_some()
    };
    shoots_near(profile, items, sources).any(is_known)
}

/// The Shoots in a profile's landscape: those that are not nearer to another profile with its name.
pub fn shoots_near<'i, 'a>(
    profile: &'i DecodedObject<'a>,
    items: &'i [&'a DecodedObject<'a>],
    sources: &'i Sources,
) -> impl Iterator<Item = &'a DecodedObject<'a>> + use<'i, 'a> {
    let is_other = |item: &&&DecodedObject<'_>| {
        item.key() == profile.key() && item.object_id() != profile.object_id()
    };
    let others = items.iter().filter(is_other).map(|item| item.home);
    let files: Vec<FileId> = std::iter::once(profile.home).chain(others).collect();
    items
        .iter()
        .copied()
        .filter(|item| matches!(item.body, ObjectSpec::Shoot(_)))
        .filter(move |shoot| nearest_file(shoot.home, &files, sources) == Some(profile.home))
}

/// Whether a Shoot refers to a profile by its kind and name.
#[must_use]
pub fn refers_to_profile(shoot: &DecodedObject<'_>, profile: &DecodedObject<'_>) -> bool {
    let ObjectSpec::Shoot(reference) = &shoot.body else {
        return false;
    };
    let (kind, namespace, name) = profile.key();
    reference.is_some_and(|reference| {
        reference.object_kind() == Some(kind)
            && *reference.name == name
            && (!kind.namespaced() || *shoot.object.meta.namespace == namespace)
    })
}
