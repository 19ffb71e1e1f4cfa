//! Tells the files to report on from their context.

use std::collections::BTreeSet;

use cpcap_base::source::FileId;

/// The files to report on, or `None` for all.
#[derive(Clone, Copy)]
pub(crate) struct FileSelection<'a>(pub Option<&'a BTreeSet<FileId>>);

impl FileSelection<'_> {
    pub(crate) fn contains(self, file: FileId) -> bool {
        self.0.is_none_or(|files| files.contains(&file))
    }
}
