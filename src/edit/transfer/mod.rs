//! Transfers an edit of rendered output to the files that it was rendered from.
//!
//! Helm and Kustomize do not record where a value came from. `changes` lists how the rendered text
//! differs from the intended one, `origins` lists the source collections that have the guessed
//! origins of the changed ones, and `rewrite` makes a change in one of them. Rendering again shows whether the guess was
//! right. A new list item starts as a copy of its neighbour in the source, and later rounds correct
//! its fields, so the source may have a different shape than the output.

mod changes;
mod documents;
mod operations;
mod origins;
mod rewrite;
mod templates;
mod values;

use std::collections::{BTreeMap, HashMap, HashSet};
use std::fmt;

use super::patch::{apply_edits, spans_conflict};
use super::restored_comments::{KeptComments, restore_comments};
use crate::analysis::source_map::EditedInputs;
use crate::base::finding::Edit;
use crate::base::limit::Limit;
use crate::base::source::{FileId, Source, Sources, Span};
use crate::base::yaml::{self, NodeId};

use changes::{Change, Operation, find_changes};
use documents::SourceDocument;
use origins::OriginFinder;
use templates::find_template;
pub(crate) use templates::is_template;
pub(crate) use values::{SourceEdit, ValueOrigin, apply_source_edits, replaced_paths};

/// The number of origins that are tried for one change. Each costs a run of the renderer.
const MAX_ATTEMPTS: usize = 12;
/// The maximum number of renderer runs for one object.
const MAX_ROUNDS: usize = 100;
/// Up to this many changes are repeated one by one if they do not render together.
const MAX_SEPARATED: usize = 4;

/// The new contents of edited files.
pub(crate) type FileTexts = BTreeMap<FileId, String>;

/// A change that no source file could be made to produce.
#[derive(Debug)]
pub(crate) struct UnresolvedChange {
    /// The changed field or list item, such as `spec.kubernetes.versions[1.34.3]`.
    pub path: String,
    /// Its most likely origin, as a file and a line of the unedited text.
    pub origin: Option<(FileId, u32)>,
    pub obstacle: TransferObstacle,
}

/// Why no edit of the source files has the intended effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransferObstacle {
    /// The template does not write the field.
    MissingFromTemplate,
    /// The template writes the field, but not from a value of that name.
    WrittenByTemplate,
    /// A JSON patch addresses a list item by an index, and the edit moves that item.
    ShiftedPatch,
    Unknown,
}

impl TransferObstacle {
    pub(crate) fn is_in_template(self) -> bool {
        matches!(self, Self::MissingFromTemplate | Self::WrittenByTemplate)
    }
}

impl UnresolvedChange {
    fn new(path: &str) -> Self {
        Self { path: path.to_owned(), origin: None, obstacle: TransferObstacle::Unknown }
    }
}

impl fmt::Display for UnresolvedChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot find the source of `{}`", self.path)
    }
}

impl std::error::Error for UnresolvedChange {}

/// An object to edit through its source files.
#[derive(Clone, Copy)]
pub(crate) struct Transfer<'a> {
    pub sources: &'a Sources,
    /// The files that the object is rendered from.
    pub inputs: &'a [FileId],
    /// The text that the object should be rendered as.
    pub intended: &'a str,
    /// The result of [`Sources::find_helm_origin`].
    pub template: Option<&'a str>,
    pub kept_comments: KeptComments,
    /// The source files of another landscape, from which a new item is copied if they have it.
    pub models: &'a [String],
}

impl Transfer<'_> {
    /// Extends `texts` until the object is rendered as intended. `rendered` is the result of the
    /// initial `texts`, and `render` returns the result of others unless they fail to render. An
    /// error has one change for each section that cannot be edited.
    pub(crate) fn run(
        self,
        texts: &mut FileTexts,
        mut rendered: String,
        render: &mut dyn FnMut(&FileTexts) -> Option<String>,
    ) -> Result<(), Vec<UnresolvedChange>> {
        let original = rendered.clone();
        let initial = texts.clone();
        let planned = changed_paths(&original, self.intended);
        // The number of origins that had no effect, by path.
        let mut failures: HashMap<String, usize> = HashMap::new();
        let mut rounds = 0..MAX_ROUNDS;
        let mut limit = Limit::Unlimited;
        let mut unresolved = Vec::new();
        // The changes that have no origin. The rest of their lists is skipped.
        let mut blocked = Vec::new();
        while let Some(path) = self.find_open_change(&rendered, &blocked) {
            let attempt = match rounds.next() {
                Some(_) => self.attempt(texts, &rendered, &failures, &blocked, limit),
                None => Err(UnresolvedChange::new(&path)),
            };
            let (trial, mut failed) = match attempt {
                Ok(attempt) => attempt,
                Err(change) => {
                    let blamed = self.blame_template(&change.path, &rendered);
                    unresolved
                        .push(blamed.unwrap_or_else(|| self.locate(change.path, &original, texts)));
                    blocked.push(path);
                    continue;
                }
            };
            let result = if trial == *texts { None } else { render(&trial) };
            let remaining = result.as_ref().map(|text| changed_paths(text, self.intended));
            failed.retain(|path| remaining.as_ref().is_none_or(|paths| paths.contains(path)));
            // An error does not show which of the edits caused it.
            if result.is_none() && (2..=MAX_SEPARATED).contains(&failed.len()) {
                limit = Limit::AtMost(1);
                continue;
            }
            // An edit without an effect must not stay in the file, so the others are repeated.
            match result {
                Some(result) if failed.is_empty() => {
                    // Further rounds would hide the shift, by moving values between the patch and the base.
                    let is_unplanned =
                        |path: &String| !planned.iter().any(|planned| path.starts_with(planned));
                    if let Some(path) = remaining.into_iter().flatten().find(is_unplanned)
                        && let change = self.locate(path, &original, texts)
                        && change.obstacle == TransferObstacle::ShiftedPatch
                    {
                        unresolved.push(change);
                        break;
                    }
                    *texts = trial;
                    rendered = result;
                    limit = Limit::Unlimited;
                    // The edit changes how the origins rank, so the counts no longer identify them.
                    failures.clear();
                }
                _ => failed.into_iter().for_each(|path| *failures.entry(path).or_default() += 1),
            }
        }
        // Only now is it known which comments have not moved to another entry.
        for (file, text) in texts {
            let before = self.text(&initial, *file);
            *text = restore_comments(before, std::mem::take(text), self.kept_comments);
        }
        if unresolved.is_empty() { Ok(()) } else { Err(unresolved) }
    }

    fn find_open_change(&self, rendered: &str, blocked: &[String]) -> Option<String> {
        if rendered == self.intended {
            return None;
        }
        let current = yaml::read(rendered);
        let intended = yaml::read(self.intended);
        let changes = skip_blocked(find_changes(&current, (self.intended, &intended)), blocked);
        changes.into_iter().next().map(|change| change.path)
    }

    fn text<'t>(&'t self, texts: &'t FileTexts, file: FileId) -> &'t str {
        texts.get(&file).map_or(self.sources.get(file).text(), String::as_str)
    }

    fn mask(&self, texts: &FileTexts) -> Vec<String> {
        let mask = |file: &FileId| yaml::mask_expressions(self.text(texts, *file));
        self.inputs.iter().map(mask).collect()
    }

    fn parse<'t>(&'t self, texts: &'t FileTexts, masked: &'t [String]) -> Vec<SourceDocument<'t>> {
        let mut documents = Vec::new();
        for (file, masked) in self.inputs.iter().zip(masked) {
            documents.extend(SourceDocument::parse_all(*file, self.text(texts, *file), masked));
        }
        documents
    }

    fn create_finder<'t>(
        &self,
        texts: &FileTexts,
        documents: &'t [SourceDocument<'t>],
    ) -> OriginFinder<'t> {
        let inputs = self.inputs.iter().map(|file| (*file, self.text(texts, *file)));
        OriginFinder::new(documents, EditedInputs::new(inputs))
    }

    /// Makes up to `limit` of the outermost changes to one list, each in its best untried origin.
    /// Returns the new texts and the attempted paths, or else a change that has no origin left.
    fn attempt(
        &self,
        texts: &FileTexts,
        rendered: &str,
        failures: &HashMap<String, usize>,
        blocked: &[String],
        limit: Limit,
    ) -> Result<(FileTexts, HashSet<String>), UnresolvedChange> {
        let current = yaml::read(rendered);
        let intended = yaml::read(self.intended);
        let changes = skip_blocked(find_changes(&current, (self.intended, &intended)), blocked);
        let masked = self.mask(texts);
        let documents = self.parse(texts, &masked);
        let mut finder = self.create_finder(texts, &documents);
        let parse_model = |text| SourceDocument::parse_all(self.inputs[0], text, text);
        let models: Vec<_> = self.models.iter().map(String::as_str).flat_map(parse_model).collect();
        let mut edits: BTreeMap<FileId, Vec<Edit>> = BTreeMap::new();
        let mut paths = HashSet::new();
        let mut targets = HashSet::new();
        // Edits at the end of a collection and at the end of its last member would get mixed up.
        // Deletions come last, because their text may move to another item.
        let section = || changes.iter().filter(|change| change.section == changes[0].section);
        let order = |change: &Change<'_>| {
            let is_deletion = matches!(change.operation, Operation::Delete(_));
            (is_deletion || change.empties_map(), change.ancestors.len())
        };
        let first = section().map(order).min();
        for change in
            section().filter(|change| Some(order(change)) == first).take(limit.apply(changes.len()))
        {
            let rank = failures.get(&change.path).copied().unwrap_or_default();
            let origins = finder.list_origins(change);
            let mut preferred = values::list_renamed_references(change, &finder, &origins);
            preferred.extend(operations::list_removals(change, &documents));
            let candidates =
                preferred.into_iter().chain(origins.into_iter().filter_map(|origin| {
                    let document = &documents[origin.document];
                    if self.extends_template(change, document, origin.node) {
                        return None;
                    }
                    Some((origin, rewrite::build_edit(change, document, origin.node, &models)?))
                }));
            let inserted = std::iter::once_with(|| values::list_inserted_strings(change, &finder));
            let mut candidates = candidates.chain(inserted.flatten());
            let candidate = if rank < MAX_ATTEMPTS { candidates.nth(rank) } else { None };
            let (origin, edit) = candidate.ok_or_else(|| UnresolvedChange::new(&change.path))?;
            let file_edits = edits.entry(documents[origin.document].file).or_default();
            // A change that overlaps another, or shares its origin, waits for the next round.
            if !file_edits.iter().any(|other| edits_overlap(other.span, edit.span))
                && targets.insert((origin.document, origin.node, change.member.as_str()))
            {
                file_edits.push(edit);
                paths.insert(change.path.clone());
            }
        }
        let mut trial = texts.clone();
        for (file, edits) in edits {
            let text = apply_edits(self.text(texts, file), edits)
                .ok_or_else(|| UnresolvedChange::new(&changes[0].path))?;
            trial.insert(file, text);
        }
        Ok((trial, paths))
    }

    /// Finds where to make a change by hand. If `path` is part of a new item, that is its list.
    fn locate(&self, path: String, original: &str, edited: &FileTexts) -> UnresolvedChange {
        let current = yaml::read(original);
        let intended = yaml::read(self.intended);
        let changes = find_changes(&current, (self.intended, &intended));
        let unedited = FileTexts::new();
        let masked = self.mask(&unedited);
        let documents = self.parse(&unedited, &masked);
        let change = changes.iter().find(|change| path.starts_with(&change.path));
        let find_line = |(file, offset)| (file, self.sources.get(file).position(offset).line);
        // A change that was not planned is the side effect of another one in its list.
        let mut neighbors = changes.iter().filter(|other| path.starts_with(&other.section));
        if change.is_none()
            && let Some(operation) =
                neighbors.find_map(|other| operations::find_shifted(other, &documents))
        {
            let origin = Some(find_line(operation));
            return UnresolvedChange { path, origin, obstacle: TransferObstacle::ShiftedPatch };
        }
        // The file whose edit has had the side effect is the one that counts.
        let mut inputs = self.inputs.to_vec();
        if change.is_none() && inputs.iter().any(|file| edited.contains_key(file)) {
            inputs.retain(|file| edited.contains_key(file));
        }
        let mut finder = Transfer { inputs: &inputs, ..*self }.create_finder(&unedited, &documents);
        let change = change.or(changes.first());
        let origin = change.and_then(|change| finder.best_location(change)).map(find_line);
        UnresolvedChange { path, origin, obstacle: TransferObstacle::Unknown }
    }

    fn blame_template(&self, path: &str, rendered: &str) -> Option<UnresolvedChange> {
        let current = yaml::read(rendered);
        let intended = yaml::read(self.intended);
        let changes = find_changes(&current, (self.intended, &intended));
        let change = changes.iter().find(|change| change.path == path)?;
        // A field that moves into a new one cannot go until the template writes that.
        let is_replacement = |other: &&Change<'_>| {
            other.adds_field()
                && other.ancestors.last().map(|(_, parent)| *parent)
                    == change.ancestors.last().map(|(_, parent)| *parent)
        };
        let change = if matches!(change.operation, Operation::Remove(_)) {
            changes.iter().find(is_replacement).unwrap_or(change)
        } else {
            change
        };
        let template = find_template(change, self.template, self.inputs, self.sources)?;
        let obstacle = match (change.adds_field(), template.has_field) {
            (true, false) => TransferObstacle::MissingFromTemplate,
            (_, true) => TransferObstacle::WrittenByTemplate,
            (false, false) => return None,
        };
        let line = self.sources.get(template.file).position(template.offset).line;
        Some(UnresolvedChange {
            path: change.path.clone(),
            origin: Some((template.file, line)),
            obstacle,
        })
    }

    /// Whether a change would add a field to a map that a template fills in from its values.
    fn extends_template(
        &self,
        change: &Change<'_>,
        document: &SourceDocument<'_>,
        map: NodeId,
    ) -> bool {
        change.adds_field()
            && is_template(self.sources.get(document.file))
            && document.has_expression(map)
    }
}

/// Removes the changes that are in the same section as one with a `blocked` path.
fn skip_blocked<'c>(mut changes: Vec<Change<'c>>, blocked: &[String]) -> Vec<Change<'c>> {
    let stuck = changes.iter().filter(|change| blocked.contains(&change.path));
    let sections: Vec<_> = stuck.map(|change| change.section.clone()).collect();
    changes.retain(|change| !sections.contains(&change.section));
    changes
}

/// Returns the files on disk that a manifest was rendered from, or had variables substituted in.
pub(crate) fn input_files(rendered: &Source, sources: &Sources) -> Vec<FileId> {
    let mut on_disk: HashMap<&str, FileId> = HashMap::new();
    for (file, source) in sources.iter().filter(|(_, source)| source.rendered_from().is_none()) {
        on_disk.entry(source.path()).or_insert(file);
    }
    let inputs = rendered.rendered_from().unwrap_or_default();
    // An overlay can build the object of a deployer from several files.
    let rendering = sources.renderings.iter().find(|rendering| *rendering.inputs == *inputs);
    let data = rendering.iter().flat_map(|rendering| &rendering.data);
    let paths = inputs
        .iter()
        .chain(data.map(|data| &data.file))
        .map(|file| sources.get(*file).path())
        .chain([rendered.path()]);
    paths.filter_map(|path| on_disk.remove(path)).collect()
}

/// Insertions at the same offset are concatenated, so they do not overlap.
fn edits_overlap(left: Span, right: Span) -> bool {
    spans_conflict(left, right) && !(left.is_empty() && right.is_empty())
}

/// Returns the fields in which two manifests differ.
pub(crate) fn changed_paths(current: &str, intended: &str) -> Vec<String> {
    if current == intended {
        return Vec::new();
    }
    let old = yaml::read(current);
    let new = yaml::read(intended);
    let changes = find_changes(&old, (intended, &new));
    changes.into_iter().map(|change| change.path).collect()
}

/// Returns the new names of the fields that `intended` has only renamed.
pub(crate) fn renamed_paths(current: &str, intended: &str) -> Vec<String> {
    let old = yaml::read(current);
    let new = yaml::read(intended);
    let mut changes = find_changes(&old, (intended, &new));
    changes.retain(|change| matches!(change.operation, Operation::Rename { .. }));
    changes.into_iter().map(|change| change.path).collect()
}

/// Returns the first field in which two manifests differ. The order of versions does not count,
/// because a chart may sort them.
pub(crate) fn first_difference(current: &str, intended: &str) -> Option<String> {
    changed_paths(current, intended).into_iter().next()
}
