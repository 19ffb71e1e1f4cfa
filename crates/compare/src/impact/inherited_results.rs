//! Remembers what an edit does to the entries of a parent, so that its NamespacedCloudProfiles need not
//! each compare all of them.

use std::collections::HashSet;
use std::sync::Arc;

use cpcap_analysis::messages::image_version;
use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileId, Span};
use cpcap_gardener::flavor_map::comparison::MappedPair;
use cpcap_gardener::shoot::ImageVersion;

use crate::impact::ProfileRevision;
use crate::impact::compatibility::MachineTypeGroup;

/// The file and the document of a parent.
type ParentId = Revisions<(FileId, usize)>;

pub(crate) struct InheritedResults {
    keeps_images: Memo<PairKey, bool>,
    /// By the name of a machine type in the parent, and the version.
    has_all_images: Memo<(ParentId, Span, String), bool>,
    changed_machine_types: Memo<ParentId, Arc<[String]>>,
}

impl InheritedResults {
    pub(crate) fn new() -> Self {
        Self {
            keeps_images: Memo::unbounded(),
            has_all_images: Memo::unbounded(),
            changed_machine_types: Memo::unbounded(),
        }
    }

    /// Returns the parent's machine types for which `is_changed` is true. Returns `None` for a
    /// CloudProfile, and if the parent repeats a name.
    pub(super) fn list_changed_machine_types(
        &self,
        profiles: Revisions<&ProfileRevision<'_>>,
        is_changed: fn(Revisions<&MachineType<'_>>) -> bool,
    ) -> Option<Arc<[String]>> {
        let lists =
            profiles.map(|profile| Some(&profile.usable.parent?.body.profile()?.machine_types));
        let lists =
            lists.transpose().filter(|lists| !lists.iter().any(|list| list.has_duplicates()))?;
        Some(self.changed_machine_types.get_or_compute(identify_parent(profiles)?, || {
            let changed = lists.new.iter().filter(|new| {
                lists.old.find(*new.name).is_some_and(|old| is_changed(Revisions::new(old, new)))
            });
            changed.map(|machine| (*machine.name).to_owned()).collect()
        }))
    }
}

fn identify_parent(profiles: Revisions<&ProfileRevision<'_>>) -> Option<ParentId> {
    let parents = profiles.map(|profile| profile.usable.parent).transpose()?;
    Some(parents.map(|parent| (parent.file, parent.document.index)))
}

/// Returns where the parent lists the machine type that stands for the class of the one at `index`.
fn find_representative(profile: &ProfileRevision<'_>, index: usize) -> Option<Span> {
    let first = profile.matcher.representative(profile.matcher.machines()[index].class);
    first.is_inherited().then_some(first.machine_type.name.span)
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PairKey {
    parent: ParentId,
    machine: InheritedMachine,
    version: String,
}

/// A machine type of the parent, which stands for all that get the same provider images.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct InheritedMachine {
    /// Where the parent lists that machine type.
    name: Revisions<Span>,
    is_accelerated: Revisions<bool>,
}

/// The pairs of one child that are equivalent to those of its parent.
pub(super) struct ChildPairs<'c, 'a> {
    known: &'c InheritedResults,
    parent: ParentId,
    profiles: Revisions<&'c ProfileRevision<'a>>,
    own_versions: Revisions<HashSet<ImageVersion<'a>>>,
    has_decoded_artifacts: bool,
}

impl<'c, 'a> ChildPairs<'c, 'a> {
    /// Returns `None` for a CloudProfile, and for a child in which any pair can differ.
    pub(super) fn new(
        profiles: Revisions<&'c ProfileRevision<'a>>,
        known: &'c InheritedResults,
    ) -> Option<Self> {
        let own_versions =
            profiles.map(|profile| profile.usable.list_own_versions()).transpose()?;
        let has_decoded_artifacts =
            profiles.iter().all(|profile| profile.usable.has_decoded_artifacts());
        let parent = identify_parent(profiles)?;
        Some(Self { known, parent, profiles, own_versions, has_decoded_artifacts })
    }

    /// Returns the name of a version, unless the child changes it.
    fn name_inherited(&self, (image, version): ImageVersion<'a>) -> Option<String> {
        let is_own = self.own_versions.iter().any(|own| own.contains(&(image, version)));
        (!is_own).then(|| image_version(image, version))
    }

    /// Whether an inherited pair keeps its provider images. Calls `compare` unless a sibling has
    /// the answer. Returns `false` for any other pair.
    pub(super) fn keeps_images(
        &self,
        group: &MachineTypeGroup<'a>,
        version: ImageVersion<'a>,
        compare: impl FnOnce() -> bool,
    ) -> bool {
        let sides = self.profiles.zip(Revisions::new(group.old, group.new));
        let name = sides.map(|(profile, index)| find_representative(profile, index)).transpose();
        let Some((name, version)) = name.zip(self.name_inherited(version)) else { return false };
        let machine = InheritedMachine { name, is_accelerated: group.is_accelerated };
        let key = PairKey { parent: self.parent, machine, version };
        self.known.keeps_images.get_or_compute(key, compare)
    }

    /// Whether a pair of the new revision has a provider image in every region. Calls `look_up`
    /// unless a sibling has the answer.
    pub(super) fn has_all_images(&self, pair: MappedPair, look_up: impl FnOnce() -> bool) -> bool {
        let new = self.profiles.new;
        let entry = &new.matcher.versions()[pair.version];
        if self.has_decoded_artifacts
            && let Some(machine) = find_representative(new, pair.machine)
            && let Some(version) =
                self.name_inherited((*entry.image.name, *entry.version.version()))
        {
            return self
                .known
                .has_all_images
                .get_or_compute((self.parent, machine, version), look_up);
        }
        look_up()
    }
}
