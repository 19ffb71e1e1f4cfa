//! How `cpcap check` accounts for the files that a change touches.

use std::collections::{BTreeSet, HashSet};
use std::fmt;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::FileId;

/// The code of a finding about a removed object that Shoots still depend on.
pub const DELETED_IN_USE: &str = "check/deleted-in-use";

/// A file that was added, modified or deleted.
#[derive(Clone, Debug)]
pub struct ChangedFile {
    /// The path, relative to the working directory.
    pub path: String,
    pub reach: Reach,
}

/// What is known about the effect of a changed file. There is no default.
#[derive(Clone, Debug)]
pub enum Reach {
    /// It was read or rendered.
    Reached(FileRole),
    /// It may feed a Gardener object, and cpcap could not follow it.
    Unreached(Obstacle),
    /// It feeds no Gardener object that the user asked about.
    Unrelated(Evidence),
}

/// What a file was read as.
#[derive(Clone, Debug)]
pub enum FileRole {
    Manifest,
    RendererInput {
        target: String,
        feeds_objects: bool,
    },
    DeployerInput {
        feeds_objects: bool,
    },
    /// It has an object of another kind that a Shoot depends on.
    Neighbor,
    /// A configuration file or a baseline.
    Settings,
}

/// Why the effect of a file is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// Loading has reported this problem, for the file or for the source that it is part of.
    Reported(String),
    Unread {
        line: usize,
        problem: String,
    },
    /// It names this manifest or chart.
    Script {
        source: String,
    },
    /// A script names both the file and this manifest or chart.
    ScriptInput {
        script: String,
        source: String,
    },
    /// These templates could read it.
    Untraced {
        templates: String,
    },
}

/// Why a file is unrelated.
#[derive(Clone, Debug)]
pub enum Evidence {
    Excluded,
    Documentation,
    /// Only comments or formatting changed.
    Formatting,
    /// It parses, and has no Gardener object.
    OtherKinds,
    /// Everything that makes Gardener objects was rendered without it.
    AllRendered,
    /// Only a template could read it, and the settings accept that.
    TemplatesAllowed,
    /// The selected landscape does not read it or, without a name, none does.
    OutOfScope(Option<String>),
}

impl ChangedFile {
    /// Records that it has an object of another kind that a Shoot depends on.
    pub fn mark_as_neighbor(&mut self) {
        if let Reach::Unrelated(_) = self.reach {
            self.reach = Reach::Reached(FileRole::Neighbor);
        }
    }

    /// Whether it has a Gardener object, or may be a template, patch or value of one.
    pub fn feeds_objects(&self) -> bool {
        match self.reach {
            Reach::Reached(FileRole::Manifest) | Reach::Unreached(_) => true,
            Reach::Reached(
                FileRole::RendererInput { feeds_objects, .. }
                | FileRole::DeployerInput { feeds_objects },
            ) => feeds_objects,
            Reach::Reached(FileRole::Neighbor | FileRole::Settings) | Reach::Unrelated(_) => false,
        }
    }
}

impl Obstacle {
    pub fn invalid_syntax(line: usize) -> Self {
        let problem = format!("cannot be parsed (line {line}), so it is unknown what it defines");
        Self::Unread { line, problem }
    }
}

/// Completes a sentence that starts with the name of the file.
impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Reported(problem) | Self::Unread { problem, .. } => f.write_str(problem),
            Self::Script { source } => write!(f, "names `{source}`, and may override its values"),
            Self::ScriptInput { script, source } => {
                write!(f, "is used by `{script}`, and may override the values of `{source}`")
            }
            Self::Untraced { templates } => {
                write!(f, "may supply values to {templates}, which cpcap did not evaluate")
            }
        }
    }
}

/// A change that can weaken the check.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PolicyChange {
    pub file: String,
    pub description: String,
}

/// What a change does to the repository, apart from its effect on Gardener objects.
#[derive(Debug, Default)]
pub struct ChangeReview {
    pub files: Vec<ChangedFile>,
    pub policy_changes: Vec<PolicyChange>,
    /// The landscapes that change too, but that `--landscape` leaves out.
    pub unchecked_landscapes: BTreeSet<String>,
}

/// The manifests of a landscape, without its context and exports.
#[derive(Clone, Debug, Default)]
pub struct Definitions {
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    /// The new manifests that certainly go to one garden. The directories of a repository without
    /// configuration may be separate landscapes.
    pub deployed_together: HashSet<FileId>,
    pub repeated: Vec<RepeatedManifest>,
}

/// A manifest that the change makes one more Helm release render. It is loaded only once.
#[derive(Clone, Copy, Debug)]
pub struct RepeatedManifest {
    pub manifest: InputFile,
    /// The values file or HelmRelease of the additional release.
    pub copy: FileId,
    /// That of another release.
    pub original: FileId,
}
