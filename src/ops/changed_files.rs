//! How `cpcap check` accounts for the files that a change touches.

use std::collections::HashSet;

use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::landscape::InputFile;
use crate::base::source::FileId;

/// The code of a finding about a removed object that Shoots still depend on.
pub(crate) const DELETED_IN_USE: &str = "check/deleted-in-use";

/// What the check did with a changed file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) enum FileDecision {
    /// It may affect a Gardener object, but its effect is unknown.
    Unchecked,
    /// It is an input of a checked source, or of the check itself.
    Checked,
    /// Nothing connects it to a Gardener object.
    Unrelated,
}

/// A file that was added, modified or deleted.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ChangedFile {
    /// The path, relative to the working directory.
    pub path: String,
    /// What the check did with it.
    pub decision: FileDecision,
    /// The reason for the decision.
    pub reason: String,
    /// Whether it has a Gardener object, or is a template, patch or value that one is made from.
    pub feeds_objects: bool,
}

impl ChangedFile {
    /// Records that it has an object of another kind that a Shoot depends on.
    pub(crate) fn mark_as_neighbor(&mut self) {
        if self.decision == FileDecision::Unrelated {
            self.decision = FileDecision::Checked;
            "contains an object that Shoots depend on".clone_into(&mut self.reason);
        }
    }
}

/// A change that can weaken the check.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PolicyChange {
    pub file: String,
    pub description: String,
}

/// What a change does to the repository, apart from its effect on Gardener objects.
#[derive(Debug, Default)]
pub(crate) struct ChangeReview {
    pub files: Vec<ChangedFile>,
    pub policy_changes: Vec<PolicyChange>,
}

/// The manifests of a landscape, without its context and exports.
#[derive(Clone, Debug, Default)]
pub(crate) struct Definitions {
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    /// The new manifests that certainly go to one garden. The directories of a repository without
    /// configuration may be separate landscapes.
    pub deployed_together: HashSet<FileId>,
    pub repeated: Vec<RepeatedManifest>,
}

/// A manifest that the change makes one more Helm release render. It is loaded only once.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RepeatedManifest {
    pub manifest: InputFile,
    /// The values file or HelmRelease of the additional release.
    pub copy: FileId,
    /// That of another release.
    pub original: FileId,
}
