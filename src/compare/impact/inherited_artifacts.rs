//! Remembers which inherited pairs keep their provider images, so that the NamespacedCloudProfiles
//! of one parent need not each look them up in every region.

use std::collections::HashSet;

use crate::analysis::messages::image_version;
use crate::base::memo::Memo;
use crate::base::revisions::Revisions;
use crate::base::source::{FileId, Span};
use crate::compare::impact::causes::ProfileComparison;
use crate::compare::impact::compatibility::MachineTypeGroup;

/// Whether each pair keeps its provider images.
pub(crate) type InheritedArtifacts = Memo<PairKey, bool>;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PairKey {
    /// The file and the document of the parent.
    parent: Revisions<(FileId, usize)>,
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
    known: &'c InheritedArtifacts,
    parent: Revisions<(FileId, usize)>,
    /// For each group of machine types.
    machines: Vec<Option<InheritedMachine>>,
    own_versions: Revisions<HashSet<(&'a str, &'a str)>>,
}

impl<'c, 'a> ChildPairs<'c, 'a> {
    /// Returns `None` for a CloudProfile, and for a child in which any pair can differ.
    pub(super) fn new(
        comparison: ProfileComparison<'_, 'a>,
        groups: &[MachineTypeGroup<'a>],
        known: &'c InheritedArtifacts,
    ) -> Option<Self> {
        let revisions = Revisions::new(comparison.old, comparison.new);
        let parents = revisions.map(|revision| revision.usable.parent).transpose()?;
        let own_versions = revisions.map(|revision| revision.usable.list_own_versions());
        let find_inherited = |group: &MachineTypeGroup<'a>| {
            let indices = Revisions::new(group.old, group.new);
            let names = revisions.zip(indices).map(|(revision, index)| {
                let matcher = revision.matcher;
                let first = matcher.representative(matcher.machines()[index].class).machine_type;
                first.is_inherited().then_some(first.name.span)
            });
            Some(InheritedMachine {
                name: names.transpose()?,
                is_accelerated: group.is_accelerated,
            })
        };
        Some(Self {
            known,
            parent: parents.map(|parent| (parent.file, parent.document.index)),
            machines: groups.iter().map(find_inherited).collect(),
            own_versions: own_versions.transpose()?,
        })
    }

    /// Whether an inherited pair keeps its provider images. Calls `compare` unless a sibling has
    /// the answer. Returns `false` for any other pair.
    pub(super) fn keeps_images(
        &self,
        group: usize,
        (image, version): (&'a str, &'a str),
        compare: impl FnOnce() -> bool,
    ) -> bool {
        let is_own = self.own_versions.iter().any(|own| own.contains(&(image, version)));
        match self.machines[group] {
            Some(machine) if !is_own => {
                let key = PairKey {
                    parent: self.parent,
                    machine,
                    version: image_version(image, version),
                };
                self.known.get_or_compute(key, compare)
            }
            _ => false,
        }
    }
}
