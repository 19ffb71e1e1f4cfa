//! The input of a comparison.

use std::collections::{BTreeSet, HashSet};

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::source::{FileId, Sources};

/// The parsed files of two revisions.
#[derive(Debug)]
pub struct ParsedRevisions<'s> {
    /// The contents of all files.
    pub sources: &'s Sources,
    /// The files before the change.
    pub old: Vec<ParsedFile<'s>>,
    /// The files after the change.
    pub new: Vec<ParsedFile<'s>>,
    /// Unchanged files that belong to both revisions.
    pub context: Vec<ParsedFile<'s>>,
    /// Whether each revision is a single file. If so, the only objects of a kind are paired even if
    /// their names differ.
    pub are_files: bool,
    /// The files to report on, or `None` for all. The others are context, but may differ between
    /// the revisions.
    pub asked: Option<BTreeSet<FileId>>,
}

impl<'s> ParsedRevisions<'s> {
    /// The files of both revisions and the context, without duplicates.
    #[must_use]
    pub fn texts(&self) -> Vec<&ParsedFile<'s>> {
        let mut known = HashSet::new();
        self.old
            .iter()
            .chain(&self.new)
            .chain(&self.context)
            .filter(|file| known.insert(file.file))
            .collect()
    }
}
