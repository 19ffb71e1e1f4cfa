//! The library's entry point, and its input.

use std::collections::{BTreeSet, HashSet};

use crate::analysis::landscape::ParsedFile;
use crate::base::config::Settings;
use crate::base::source::{FileId, Sources};
use crate::compare::plan::{ComparisonStorage, Diff, compare_revisions};

/// The parsed files of two revisions.
#[derive(Debug)]
pub struct Revisions<'s> {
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

/// The name within the crate, where `Revisions` is the generic pair.
pub(crate) type ParsedRevisions<'s> = Revisions<'s>;

impl<'s> Revisions<'s> {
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

/// Compares two revisions. The result borrows intermediate data, so it is passed to `consume`.
///
/// ```
/// use cpcap::config::Settings;
/// use cpcap::diff::{Revisions, ChangeState, diff};
/// use cpcap::impact::{Impact, ImpactKind};
/// use cpcap::landscape::{InputFile, parse_files};
/// use cpcap::model::time::Time;
/// use cpcap::source::{Source, Sources};
///
/// let profile = |zones: &str| {
///     format!("apiVersion: core.gardener.cloud/v1beta1\nkind: CloudProfile\nmetadata: {{name: gcp}}\nspec: {{regions: [{{name: a, zones: {zones}}}]}}\n")
/// };
/// let mut sources = Sources::default();
/// let mut add = |name: &str, text: String| InputFile { file: sources.add(Source::new(name, text)), fault: None };
/// let (old, new) = (add("old.yaml", profile("[{name: a1}, {name: a2}]")), add("new.yaml", profile("[{name: a1}]")));
///
/// let revisions = Revisions {
///     sources: &sources,
///     old: parse_files(&sources, &[old]),
///     new: parse_files(&sources, &[new]),
///     context: Vec::new(),
///     are_files: true,
///     asked: None,
/// };
/// let settings = Settings::at(Time::parse("2027-01-31T00:00:00Z").unwrap());
/// let summary = diff(revisions, &settings, |diff| {
///     let object = &diff.objects[0];
///     (object.state, object.impacts.iter().map(Impact::kind).collect::<Vec<_>>())
/// });
/// assert_eq!(summary, (ChangeState::Changed, vec![ImpactKind::Removed]));
/// ```
pub fn diff<T>(
    revisions: Revisions<'_>,
    settings: &Settings,
    consume: impl FnOnce(&Diff<'_>) -> T,
) -> T {
    let mut storage = ComparisonStorage::keeping_merged_children();
    consume(&compare_revisions(revisions, settings, &mut storage).diff)
}
