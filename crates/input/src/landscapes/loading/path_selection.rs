//! What a command that reads one revision is about. This takes the place of a change.

use std::collections::BTreeSet;

use crate::landscapes::error::SourceFailure;
use crate::repository::{is_within, list_parents};

/// The default selects the whole repository. All paths are from its root.
#[derive(Clone, Default)]
pub(crate) struct PathSelection {
    /// The files and directories that count as changed. `None` stands for all.
    pub paths: Option<BTreeSet<String>>,
    /// The directories that are searched for sources. `None` stands for all.
    pub scope: Option<Vec<String>>,
    /// Whether the answer depends on every Shoot and project, as that of a comparison does.
    pub needs_users: bool,
    /// If set, only the sources in these directories, and those of `paths`, have to render.
    pub required: Option<Vec<String>>,
}

impl PathSelection {
    pub(crate) fn contains(&self, path: &str) -> bool {
        self.paths.as_ref().is_none_or(|paths| {
            paths.contains(path) || list_parents(path).any(|parent| paths.contains(parent))
        })
    }

    pub(crate) fn is_in_scope(&self, path: &str) -> bool {
        let scope = self.scope.as_ref();
        scope.is_none_or(|scope| scope.iter().any(|directory| is_within(path, directory)))
    }

    /// Whether the command has to know if the source with this input makes Gardener objects.
    pub(crate) fn needs_survey(&self, input: &str) -> bool {
        self.needs_users || self.contains(input)
    }

    /// Whether a source is loaded only because it may use a selected profile.
    pub(crate) fn is_only_user(&self, failure: &SourceFailure) -> bool {
        let Some(required) = &self.required else { return false };
        failure.changed_inputs.is_empty()
            && !self.contains(&failure.file)
            && !required.iter().any(|directory| is_within(&failure.file, directory))
    }
}
