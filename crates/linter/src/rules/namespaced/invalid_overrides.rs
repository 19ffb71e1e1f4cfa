//! Traces a finding back to the invalid override that causes it.
//!
//! An override replaces the parent's version. If it sets more than it may, the merged version seems
//! to lack its other fields, which gives errors that need no correction.

use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Place};

use crate::rules::{Invalidation, find_invalidation};

/// The number of steps in `spec.machineImages[i].versions[j]`.
const VERSION_DEPTH: usize = 5;

/// Whether `finding` rejects an override, so that its effects are not the intended ones.
pub fn is_invalid_override(finding: &Finding) -> bool {
    finding.subject.kind() == ObjectKind::NamespacedCloudProfile.as_str()
        && find_invalidation(finding.rule) == Invalidation::InheritedVersion
}

/// The versions that NamespacedCloudProfiles override in a way that the API server rejects.
#[derive(Default)]
pub(crate) struct InvalidOverrides {
    /// The end of each version and its error, by the version's file and start.
    versions: BTreeMap<(FileId, u32), (u32, Finding)>,
}

impl InvalidOverrides {
    /// Records `finding`, which is about `child`, if it rejects an override.
    pub(crate) fn add(&mut self, child: &DecodedObject<'_>, finding: &Finding) {
        if !is_invalid_override(finding) {
            return;
        }
        let tree = &child.document.tree;
        let steps = finding.field.below(&child.object.prefix).unwrap_or(finding.field.steps());
        let version = steps.get(..VERSION_DEPTH).map(FieldPath::of);
        if let Some(node) = version.and_then(|path| path.find_node(tree, child.object.node)) {
            let span = tree.span(node);
            self.versions.insert((child.file, span.start), (span.end, finding.clone()));
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.versions.is_empty()
    }

    /// Returns the error of the override that contains `place`.
    pub(crate) fn find(&self, place: Place) -> Option<&Finding> {
        let ((file, _), (end, error)) =
            self.versions.range(..=(place.file, place.span.start)).next_back()?;
        (*file == place.file && place.span.end <= *end).then_some(error)
    }
}
