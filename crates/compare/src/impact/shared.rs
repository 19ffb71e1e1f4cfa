//! The parts of a comparison that the children of one CloudProfile have in common.

use cpcap_analysis::forecast::ProfileEdits;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;

use super::causes::ProfileComparison;
use super::compatibility::{MachineTypeGroup, compare_compatibility};
use super::maps::ComparedMaps;
use super::revision::classify_capability_changes;
use super::upgrade_paths::compare_image_paths;
use super::{Impact, ProfileRevision};
use crate::impact::InheritedResults;

/// The results that depend only on images, machine types and the names of Kubernetes versions.
/// Profiles that inherit all of these can use the same instance.
pub(crate) struct ImageResults<'a> {
    /// `None` if the edits cannot change it.
    pub(super) compatibility: Option<(Vec<MachineTypeGroup<'a>>, Vec<Impact<'a>>)>,
    pub(super) upgrade_paths: Vec<Impact<'a>>,
}

impl<'a> ImageResults<'a> {
    pub(crate) fn new(
        Revisions { old, new }: Revisions<&ProfileRevision<'a>>,
        edits: &ProfileEdits<'a>,
        now: Time,
    ) -> Self {
        let vocabulary = &classify_capability_changes(old, new);
        let maps = &ComparedMaps::default();
        let comparison = ProfileComparison { old, new, edits, vocabulary, maps, now };
        Self {
            compatibility: edits.may_change_images().then(|| compare_compatibility(comparison)),
            upgrade_paths: compare_image_paths(comparison),
        }
    }
}

/// Results that another comparison may already have computed.
#[derive(Clone, Copy, Default)]
pub(crate) struct SharedResults<'c, 'a> {
    pub images: Option<&'c ImageResults<'a>>,
    pub inherited: Option<&'c InheritedResults>,
}
