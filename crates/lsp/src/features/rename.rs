//! Renames a profile entry and all references to it.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fmt;

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{InputFile, ParsedFile, parse_files};
use cpcap_analysis::messages;
use cpcap_base::finding::{Edit, Finding, Severity};
use cpcap_base::source::{FileId, Sources};
use cpcap_edit::{Protection, quote_like};
use cpcap_linter::lint::lint_as_update;
use cpcap_ops::lint::fix::Patch;
use lsp_types::{Range, WorkspaceEdit};

use super::occurrences::{ProfileSymbol, SymbolOccurrence, find_occurrences};
use super::workspace_edit::{DocumentUris, build_workspace_edit, to_text_edits};
use super::{DocumentAnalysis, PositionConverter};

/// Why a symbol cannot be renamed.
#[derive(Debug)]
pub(crate) enum RenameError {
    NoSymbol,
    ObjectName,
    EmptyName,
    AmbiguousProfile(String),
    Duplicate { profile: String, name: String },
    UsedInContext(String),
    Protected(String, Protection),
    Alias,
    SideEffect(String),
    Rejected(String),
}

impl fmt::Display for RenameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoSymbol => f.write_str("there is nothing to rename here"),
            Self::ObjectName => f.write_str("`metadata.name` is immutable"),
            Self::EmptyName => f.write_str("the new name must not be empty"),
            Self::AmbiguousProfile(reason) => f.write_str(reason),
            Self::Duplicate { profile, name } => write!(f, "{profile} already defines {name}"),
            Self::UsedInContext(file) => {
                write!(f, "the name is also used in the read-only context file {file}")
            }
            Self::Protected(file, protection) => {
                write!(f, "cannot edit {file}: {}", protection.describe())
            }
            Self::Alias => f.write_str("cannot rename a value that is shared through a YAML alias"),
            Self::SideEffect(file) => write!(f, "the rename would have side effects in {file}"),
            Self::Rejected(error) => write!(f, "the API server would reject the rename: {error}"),
        }
    }
}

impl std::error::Error for RenameError {}

/// The range and current name of the symbol at an offset.
#[must_use]
pub fn renamable(analysis: &DocumentAnalysis<'_>, byte: u32) -> Option<(Range, String)> {
    let (occurrence, _) = analysis.find_occurrence_at(byte)?;
    Some((analysis.positions.range(occurrence.span), occurrence.symbol.name().to_owned()))
}

/// Renames the symbol at an offset throughout the workspace folder.
///
/// # Errors
/// Fails if the rename would be incomplete or the API server would reject it.
pub(crate) fn rename(
    analysis: &DocumentAnalysis<'_>,
    byte: u32,
    new: &str,
    uris: &dyn DocumentUris,
) -> Result<WorkspaceEdit, RenameError> {
    let (occurrence, item) = analysis.find_occurrence_at(byte).ok_or(RenameError::NoSymbol)?;
    let symbol = occurrence.symbol;
    let definers = analysis.find_defining_profiles(item);
    if matches!(symbol, ProfileSymbol::Profile(_)) {
        return Err(RenameError::ObjectName);
    }
    if new.trim().is_empty() {
        return Err(RenameError::EmptyName);
    }
    let ties = analysis.snapshot.ties();
    if let Some(tie) =
        ties.for_user(item).or_else(|| definers.iter().find_map(|profile| ties.of(profile)))
    {
        return Err(RenameError::AmbiguousProfile(messages::describe_ambiguous_profile(
            tie,
            analysis.sources,
        )));
    }
    if new == symbol.name() {
        return Ok(WorkspaceEdit::default());
    }
    let renamed = symbol.renamed(symbol, new);
    let mut edits = RenameEdits::new();
    // The edits in the defining profiles, which are applied to the cluster first.
    let mut definer_edits = RenameEdits::new();
    for item in analysis.find_dependents(&definers) {
        let is_definer = definers.iter().any(|definer| definer.is_same_object(item));
        for occurrence in find_occurrences(item) {
            if occurrence.symbol == renamed && occurrence.defines {
                return Err(RenameError::Duplicate {
                    profile: messages::describe_object(item),
                    name: messages::quoted(new),
                });
            }
            if occurrence.symbol == symbol {
                let written = item.text.get(occurrence.span.range()).unwrap_or_default();
                let text = quote_like(written, item.document.json, new);
                let span = occurrence.span;
                let edit = Edit { span, text };
                if is_definer {
                    definer_edits.entry(item.file).or_default().push(edit.clone());
                }
                edits.entry(item.file).or_default().push(edit);
            }
        }
    }
    let context_files = analysis.files.get(analysis.folder_file_count..).unwrap_or_default();
    if let Some(file) = context_files.iter().find(|file| edits.contains_key(&file.file)) {
        return Err(RenameError::UsedInContext(file.source.name().to_owned()));
    }
    for file in edits.keys() {
        if let Some(protection) = uris.find_protection(*file) {
            let name = analysis.sources.get(*file).name().to_owned();
            return Err(RenameError::Protected(name, protection));
        }
    }
    let documents = definers.iter().map(|definer| (definer.file, definer.document.index));
    verify_rename(analysis, [&definer_edits, &edits], (symbol, new), &documents.collect())?;
    let text_edits = |(file, edits): (&FileId, &Vec<Edit>)| {
        let positions = PositionConverter::new(analysis.sources.get(*file), analysis.encoding);
        (*file, to_text_edits(edits, positions))
    };
    Ok(build_workspace_edit(uris, edits.iter().map(text_edits).collect()))
}

/// Edits by file.
type RenameEdits = BTreeMap<FileId, Vec<Edit>>;

/// A file and a document index.
type DocumentId = (FileId, usize);

/// Verifies that the edits change only this symbol, and that the API server accepts both steps:
/// first the profile while its users still have the old name, then the users. They may share a
/// file.
fn verify_rename(
    analysis: &DocumentAnalysis<'_>,
    [first, all]: [&RenameEdits; 2],
    (symbol, new_name): (ProfileSymbol<'_>, &str),
    definers: &BTreeSet<DocumentId>,
) -> Result<(), RenameError> {
    let mut after: Sources = analysis.sources.clone();
    let mut step = |edits: &RenameEdits| {
        let mut changed: BTreeMap<FileId, FileId> = BTreeMap::new();
        for (file, edits) in edits {
            let source = analysis.sources.get(*file);
            let text = Patch::new(edits).and_then(|patch| patch.apply(source.text()))?;
            changed.insert(after.add(source.with_text(text)), *file);
        }
        Some(changed)
    };

    let first = step(first).ok_or(RenameError::Alias)?;
    let all = step(all).ok_or(RenameError::Alias)?;
    let old_file = |file: &FileId| analysis.files.iter().find(|parsed| parsed.file == *file);
    let files_of = |changed: &BTreeMap<FileId, FileId>| {
        let file = |file: &FileId| InputFile { file: *file, fault: None };
        let inputs: Vec<InputFile> = changed.keys().map(file).collect();
        parse_files(&after, &inputs)
    };
    let [first_files, all_files] = [&first, &all].map(files_of);
    let pairs = |new, changed: &BTreeMap<FileId, FileId>| -> Vec<RenamedFile<'_, '_>> {
        let new: &Vec<ParsedFile<'_>> = new;
        let old = changed.values().filter_map(old_file);
        new.iter().zip(old).collect()
    };
    let all_pairs = pairs(&all_files, &all);
    for (new, old) in &all_pairs {
        let actual = list_symbols(new, analysis, None);
        let expected = list_symbols(old, analysis, Some((symbol, new_name)));
        if actual != expected {
            return Err(RenameError::SideEffect(old.source.name().to_owned()));
        }
    }
    let first_pairs = pairs(&first_files, &first);
    let is_definer = |document: DocumentId| definers.contains(&document);
    let error = new_errors(analysis, &after, &first_pairs, is_definer);
    match error.or_else(|| new_errors(analysis, &after, &all_pairs, |_| true)) {
        None => Ok(()),
        Some(error) => Err(RenameError::Rejected(error)),
    }
}

/// A file after and before the rename.
type RenamedFile<'p, 's> = (&'p ParsedFile<'s>, &'p ParsedFile<'s>);

/// The first new error when the edited documents are validated as updates.
fn new_errors(
    analysis: &DocumentAnalysis<'_>,
    after: &Sources,
    pairs: &[RenamedFile<'_, '_>],
    is_selected: impl Fn(DocumentId) -> bool,
) -> Option<String> {
    let is_replaced = |file| pairs.iter().any(|(_, old)| old.file == file);
    let lint = |sources: &Sources, new: &[&ParsedFile<'_>]| {
        let outcome = lint_as_update(sources, analysis.files, new, is_replaced, analysis.settings);
        let mut findings = outcome.findings;
        findings.retain(|finding| finding.severity == Severity::Error && finding.stage.is_some());
        findings
    };
    let old_of = |file: FileId| {
        let pair = pairs.iter().find(|(new, _)| new.file == file);
        pair.map_or(file, |(_, old)| old.file)
    };
    // A rename does not reorder anything, so field paths are comparable.
    let key = |finding: &Finding| {
        let file = old_of(finding.place.file);
        let document = finding.subject.document;
        (file, document, finding.rule, finding.field.clone())
    };
    let (new, old): (Vec<_>, Vec<_>) = pairs.iter().copied().unzip();
    let old_errors: HashSet<_> = lint(analysis.sources, &old).iter().map(key).collect();
    let findings = lint(after, &new);
    let mut new_errors = findings.iter().filter(|finding| {
        let document = (old_of(finding.place.file), finding.subject.document);
        is_selected(document) && !old_errors.contains(&key(finding))
    });
    let describe = |finding: &Finding| format!("{}: {}", finding.field, finding.message);
    new_errors.next().map(describe)
}

/// Lists the symbols of each object in a file for comparison, optionally after a simulated rename.
fn list_symbols(
    file: &ParsedFile<'_>,
    analysis: &DocumentAnalysis<'_>,
    renamed: Option<(ProfileSymbol<'_>, &str)>,
) -> Vec<Vec<(String, bool)>> {
    let landscape = Manifests::with_preview([file], [], analysis.settings.preview).input;
    let symbols = |item| {
        let describe = |occurrence: SymbolOccurrence<'_>| {
            let symbol =
                renamed.map_or(occurrence.symbol, |(old, new)| occurrence.symbol.renamed(old, new));
            (format!("{symbol:?}"), occurrence.defines)
        };
        find_occurrences(item).into_iter().map(describe).collect()
    };
    landscape.all().into_iter().map(symbols).collect()
}
