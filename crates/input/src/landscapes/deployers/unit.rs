//! What a deployer translates its objects into.

use std::sync::Arc;

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::source::units::{ApplyUnit, UnitMember};
use serde_json::Value;

use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::variables::Variables;
use crate::repository::FileTree;

/// What one Flux Kustomization, HelmRelease or Argo CD Application deploys.
pub(crate) struct DeploymentUnit {
    /// The mode, order and pruning. `definition` and `members` are filled in after the render.
    pub apply: ApplyUnit,
    /// The cluster that the unit deploys to, or `None` for that of the unit which created it.
    /// Without a configuration, each one that gets Gardener objects is a landscape.
    pub landscape: Option<String>,
    pub parts: Vec<UnitPart>,
    /// The files that define the unit or supply its values, besides that of the deployer's object.
    pub definitions: Vec<String>,
    /// The variables to substitute after the render.
    pub variables: Option<Variables>,
    pub policy: Box<dyn UnitPolicy>,
    pub gaps: Vec<UnitGap>,
    /// Why the deployer fails to deploy the unit, although its parts can be loaded.
    pub defects: Vec<String>,
    pub undeployed: Vec<UndeployedFile>,
}

impl DeploymentUnit {
    pub(crate) fn new(apply: ApplyUnit, policy: impl UnitPolicy + 'static) -> Self {
        Self {
            apply,
            landscape: None,
            parts: Vec::new(),
            definitions: Vec::new(),
            variables: None,
            policy: Box::new(policy),
            gaps: Vec::new(),
            defects: Vec::new(),
            undeployed: Vec::new(),
        }
    }
}

/// Files or a render, from one revision of the repository.
pub(crate) struct UnitPart {
    pub revision: SourceRevision,
    pub content: PartContent,
}

pub(crate) enum PartContent {
    /// Manifests that are applied as they are, and so keep their locations and comments.
    Files(Vec<String>),
    Job(Box<RenderJob>),
    /// A build that has to succeed, but whose output is not needed. It only runs if an input changed.
    Trial(Box<RenderJob>),
}

/// The revision of this repository that a deployer reads.
#[derive(Clone, Default)]
pub(crate) enum SourceRevision {
    /// The one that is being loaded, because the deployer follows the target branch.
    #[default]
    Current,
    /// A tag, a commit or another branch.
    Pinned(Arc<FileTree>),
    /// One that is not available. The base is read instead, and the unit needs a gap.
    Unavailable,
}

impl SourceRevision {
    pub(crate) fn select<'t>(
        &'t self,
        current: &'t FileTree,
        base: Option<&'t FileTree>,
    ) -> &'t FileTree {
        match self {
            Self::Current => current,
            Self::Pinned(tree) => tree,
            Self::Unavailable => base.unwrap_or(current),
        }
    }
}

/// How a unit treats the objects of its parts.
pub(crate) trait UnitPolicy {
    /// Describes a Gardener object, which has only `apiVersion`, `kind` and `metadata`. `member`
    /// starts as one that is updated and pruned, in wave 0.
    fn describe_member(&self, object: &Value, member: &mut UnitMember);

    /// Returns what is not modelled about how a Gardener object is applied.
    fn find_member_gap(&self, _object: &Value, _key: &OwnedObjectKey) -> Option<UnitGap> {
        None
    }

    /// Returns whether the unit also prunes when it has no objects left.
    fn prunes_everything(&self) -> bool {
        true
    }

    /// Returns whether an object replaces an earlier one with the same identity.
    fn keeps_last_duplicate(&self) -> bool {
        false
    }

    /// Returns why the deployer rejects these documents, each of which comes with its file name.
    fn find_defects(&self, _documents: &[(&str, &DocumentOutline)]) -> Vec<String> {
        Vec::new()
    }
}

/// Something about a unit that is not modelled. It makes the verdict unknown where it matters.
#[derive(Clone, Debug)]
pub(crate) struct UnitGap {
    pub file: String,
    /// The line to edit, if it is known.
    pub line: Option<usize>,
    /// Completes a sentence that starts with the file name.
    pub problem: String,
    pub help: String,
    /// Identifies the gap in both revisions, and differs if its cause was edited. Never printed.
    pub cause: Value,
    pub scope: GapScope,
}

/// When a [`UnitGap`] matters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GapScope {
    /// When the change edits the cause, or an object of the unit.
    Objects,
    /// Like `Objects`, for a field or an API version that is misspelled, or newer than cpcap.
    UnknownField,
    /// The API server rejects the object. That fails the change that adds the cause or edits the
    /// file. Other edits to the objects of the unit get a note.
    Invalid,
    /// When the change adds the cause, or edits this object.
    Member(OwnedObjectKey),
    /// When the change edits the cause. The objects are read by other means.
    Cause,
    /// The deployer applies nothing. That fails the change that adds the cause, unless a rule
    /// reports that. Later edits to the objects of the unit get a note.
    Defect { has_rule: bool },
    /// The deployer may apply nothing, although the objects are read by other means. That matters
    /// when the change adds or edits the cause, or edits a file in one of these paths.
    Stopped(Vec<String>),
    /// The deployer does not update some settings of an existing unit. A change of their digest gets a note.
    Frozen(u64),
    /// When the change edits the cause in a unit that has objects.
    Edit,
    /// Like `Edit`, but not when the change removes the cause.
    Addition,
    /// Objects or values are missing from the render. That matters when the change edits the cause or
    /// a file in one of these paths, or can affect the users of a profile.
    Unrendered(Vec<String>),
    /// The deployer keeps its copy of these paths until the cause is edited. That matters when the
    /// change edits one of them and an object of the unit, but not the cause.
    Cached(Vec<String>),
}

/// A file that seems to belong to a unit, but that the deployer does not read.
#[derive(Clone, Debug)]
pub(crate) struct UndeployedFile {
    pub path: String,
    /// Completes "is not deployed, because".
    pub reason: String,
}
