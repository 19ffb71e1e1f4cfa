//! Which files differ between two revisions of a repository.

use std::sync::Arc;

use super::{FileId, Sources};

/// The part that a file has in a change. A file that both revisions share has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileChange {
    Added,
    Removed,
    /// The file is the old revision of `new`.
    Before {
        new: FileId,
    },
    /// The file is the new revision of `old`.
    After {
        old: FileId,
    },
}

impl FileChange {
    pub fn is_in_base(self) -> bool {
        matches!(self, Self::Removed | Self::Before { .. })
    }
}

impl Sources {
    /// Records that the files come from two revisions, even if none of them differs.
    #[doc(hidden)]
    pub fn mark_as_revisions(&mut self) {
        self.changes.get_or_insert_default();
    }

    #[doc(hidden)]
    pub fn has_revisions(&self) -> bool {
        self.changes.is_some()
    }

    /// Records a changed file. It counts as added or removed until its counterpart is known.
    #[doc(hidden)]
    pub fn record_change(&mut self, old: Option<FileId>, new: Option<FileId>) {
        let changes = Arc::make_mut(self.changes.get_or_insert_default());
        match (old, new) {
            (Some(old), Some(new)) => changes
                .extend([(old, FileChange::Before { new }), (new, FileChange::After { old })]),
            (Some(old), None) => _ = changes.entry(old).or_insert(FileChange::Removed),
            (None, Some(new)) => _ = changes.entry(new).or_insert(FileChange::Added),
            (None, None) => {}
        }
    }

    #[doc(hidden)]
    pub fn changes(&self) -> impl Iterator<Item = (FileId, FileChange)> {
        let changes = self.changes.iter().flat_map(|changes| changes.iter());
        changes.map(|(file, change)| (*file, *change))
    }

    #[doc(hidden)]
    pub fn change_of(&self, file: FileId) -> Option<FileChange> {
        self.changes.as_ref()?.get(&file).copied()
    }
}
