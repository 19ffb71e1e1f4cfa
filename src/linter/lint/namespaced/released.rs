//! The library's entry point for validating a NamespacedCloudProfile.

use super::{ChildAdmissionStep, StagedFindings, ValidationMode, validate_in_stages};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::extension::ProfileExtension;
use crate::analysis::resolution::parents::{ParentIndex, ParentMatch};
use crate::base::config::Settings;
use crate::base::finding::Finding;
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::reported::{from_released, to_released};
use crate::linter::lint::decisions::Purpose;

/// The findings, by stage.
#[derive(Debug, Default)]
pub struct ChildFindings {
    /// From validating the object alone, including update checks.
    pub own: Vec<Finding>,
    /// From validating it against its parent.
    pub admission: Vec<Finding>,
    /// From the stages that the API server reaches only once those errors are fixed.
    pub afterwards: Vec<Finding>,
    /// The failing admission step. It is only reached if the object alone is valid.
    pub stage: Option<ChildAdmissionStep>,
}

impl ChildFindings {
    /// Combines the stages and drops findings that recur after merging. If the object alone is
    /// invalid, admission errors are marked as deferred. `objects` is `[object, parent]`.
    #[must_use]
    pub fn deduplicated(self, objects: [Option<&DecodedObject<'_>>; 2]) -> Vec<Finding> {
        let staged = StagedFindings {
            own: from_released(&self.own),
            admission: from_released(&self.admission),
            afterwards: from_released(&self.afterwards),
            stage: self.stage,
        };
        to_released(staged.deduplicated(objects))
    }
}

/// Validates a NamespacedCloudProfile, as an update of `old` if given. `extension` is set if the
/// parent's provider is supported.
///
/// The API server drops inactive versions unless the stored object has them. If the stored object
/// is unknown, only errors that occur both with and without them are reported.
#[must_use]
pub fn validate_child<'a>(
    item: &'a DecodedObject<'a>,
    child: &'a NamespacedCloudProfile<'a>,
    extension: Option<&'a ProfileExtension<'a>>,
    old: Option<&'a DecodedObject<'a>>,
    parents: (Option<ParentMatch<'a, 'a>>, &'a ParentIndex<'a>),
    settings: &'a Settings,
) -> ChildFindings {
    let mode = ValidationMode { is_sent: true, purpose: Purpose::AllFindings };
    let staged = validate_in_stages(item, child, extension, old, parents, settings, mode);
    ChildFindings {
        own: to_released(staged.own),
        admission: to_released(staged.admission),
        afterwards: to_released(staged.afterwards),
        stage: staged.stage,
    }
}
