//! The last line of a command that edits files.

use cpcap_analysis::messages::join_with_and;

use super::PendingEdits;

pub(in crate::cli) const NO_FILES_CHANGED: &str = "no files were changed";

#[derive(PartialEq, Eq)]
pub(in crate::cli) enum EditOutcome {
    NoEdit,
    /// `--write` would make the edit.
    Previewed,
    /// The same for several landscapes, which do not share the edited source.
    PreviewedInSeveral,
    /// `--write` does not suffice, for a reason that was printed.
    Blocked,
    /// The names of the files.
    Written(Vec<String>),
}

impl EditOutcome {
    /// Accounts for the edits of one landscape.
    pub(super) fn add_plan(&mut self, edits: &PendingEdits) {
        if edits.is_blocked {
            *self = Self::Blocked;
        } else if !edits.descriptions.is_empty() && *self == Self::NoEdit {
            *self = Self::Previewed;
        }
    }

    pub(in crate::cli) fn describe(&self) -> String {
        match self {
            Self::Written(files) if !files.is_empty() => {
                format!("changed {}", join_with_and(files))
            }
            Self::Previewed => format!("{NO_FILES_CHANGED}; use --write to make this edit"),
            Self::PreviewedInSeveral => format!(
                "{NO_FILES_CHANGED}; use --write --all-profiles to make this edit in all landscapes"
            ),
            Self::NoEdit | Self::Blocked | Self::Written(_) => NO_FILES_CHANGED.to_owned(),
        }
    }
}
