//! Shares the parsed files of a change between the comparison and the linter.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::{InputFile, ParsedFile, parse_files};
use cpcap_base::source::FileId;
use cpcap_compare::plan::ParsedRevisions;

use super::CheckRequest;

/// The files of both revisions as they are written, each list in input order.
pub(super) struct ChangeFiles<'a> {
    /// The files that only the base has in this form.
    pub replaced: Vec<&'a ParsedFile<'a>>,
    pub new: Vec<&'a ParsedFile<'a>>,
    pub context: Vec<&'a ParsedFile<'a>>,
    pub unchanged: &'a HashSet<FileId>,
}

impl<'a> ChangeFiles<'a> {
    pub(super) fn list_unchanged(&self) -> impl Iterator<Item = &'a ParsedFile<'a>> {
        self.new.iter().copied().filter(|file| self.unchanged.contains(&file.file))
    }

    /// All files of the old revision, and the context.
    pub(super) fn list_base(&self) -> Vec<&'a ParsedFile<'a>> {
        self.replaced
            .iter()
            .copied()
            .chain(self.list_unchanged())
            .chain(self.context.iter().copied())
            .collect()
    }
}

/// What is needed to get the files back from a comparison.
pub(super) struct FileIndex<'a> {
    request: CheckRequest<'a>,
    replaced: Vec<InputFile>,
    unchanged: HashSet<FileId>,
    document_counts: HashMap<FileId, usize>,
}

/// Parses the files for the comparison, which takes the unchanged ones as context.
pub(super) fn parse_change(request: CheckRequest<'_>) -> (ParsedRevisions<'_>, FileIndex<'_>) {
    let sources = request.sources;
    let mut new = parse_files(sources, request.new);
    let unchanged = find_shared_files(request.old, &new);
    let replaced: Vec<_> =
        request.old.iter().filter(|input| !unchanged.contains(&input.file)).copied().collect();
    let old = parse_files(sources, &replaced);
    let mut context = parse_files(sources, request.context);
    context.extend(new.extract_if(.., |file| unchanged.contains(&file.file)));
    let document_counts = old
        .iter()
        .chain(&new)
        .chain(&context)
        .map(|file| (file.file, file.documents.len()))
        .collect();
    let revisions = ParsedRevisions { sources, old, new, context, are_files: false, asked: None };
    (revisions, FileIndex { request, replaced, unchanged, document_counts })
}

impl<'a> FileIndex<'a> {
    /// Parses the files again from which the comparison has removed unreadable documents, or that it
    /// has moved to the location of a copy.
    pub(super) fn parse_altered(&self, compared: &[&ParsedFile<'_>]) -> Vec<ParsedFile<'a>> {
        let altered: HashMap<_, _> = compared
            .iter()
            .filter(|file| {
                file.home != file.file || file.documents.len() != self.document_counts[&file.file]
            })
            .map(|file| (file.file, &file.patch_of))
            .collect();
        let mut inputs = [&self.replaced, self.request.new, self.request.context].concat();
        inputs.retain(|input| altered.contains_key(&input.file));
        let mut files = parse_files(self.request.sources, &inputs);
        for file in &mut files {
            file.patch_of.clone_from(altered[&file.file]);
        }
        files
    }

    /// Of several `files` with one ID, the last is used.
    pub(super) fn arrange(
        &'a self,
        files: impl Iterator<Item = &'a ParsedFile<'a>>,
    ) -> ChangeFiles<'a> {
        let by_id: HashMap<_, _> = files.map(|file| (file.file, file)).collect();
        let select = |inputs: &[InputFile]| inputs.iter().map(|input| by_id[&input.file]).collect();
        ChangeFiles {
            replaced: select(&self.replaced),
            new: select(self.request.new),
            context: select(self.request.context),
            unchanged: &self.unchanged,
        }
    }
}

/// Returns the files that are the same in both revisions. An unreadable one is not among them, so
/// that `diff` finds it on both sides and recognizes it as an existing problem.
fn find_shared_files(old: &[InputFile], new: &[ParsedFile<'_>]) -> HashSet<FileId> {
    let in_base: HashSet<FileId> = old.iter().map(|input| input.file).collect();
    let is_readable = |file: &ParsedFile<'_>| {
        file.template.is_none()
            && file.documents.iter().all(|document| document.problems.is_empty())
    };
    new.iter()
        .filter(|file| in_base.contains(&file.file) && is_readable(file))
        .map(|file| file.file)
        .collect()
}
