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

use cpcap_base::finding::Edit;
use cpcap_base::grouping::group_by_key;
use cpcap_base::limit::Limit;
use cpcap_base::source::{FileId, Source, Sources, Span};
use cpcap_base::yaml::{self, NodeId};

use super::patch::{apply_edits, spans_conflict};
use super::restored_comments::{KeptComments, restore_comments};

use changes::{Change, ManifestPair, Operation, list_paths};
use documents::SourceDocument;
use origins::{MaskedFile, OriginFinder};
pub use templates::is_template;
pub use values::{ValueOrigin, replaced_paths};

/// The number of origins that are tried for one change. Each costs a run of the renderer.
const MAX_ATTEMPTS: usize = 12;
/// The maximum number of renderer runs for one object.
const MAX_ROUNDS: usize = 100;
/// Up to this many changes are repeated one by one if they do not render together.
const MAX_SEPARATED: usize = 4;

/// The new contents of edited files.
pub type FileTexts = BTreeMap<FileId, String>;
pub type SourceEdit = (FileId, Edit);

/// A change that no source file could be made to produce.
#[derive(Debug)]
pub struct UnresolvedChange {
    /// The changed field or list item, such as `spec.kubernetes.versions[1.34.3]`.
    pub path: String,
    /// Its most likely origin, as a file and a line of the unedited text.
    pub origin: Option<(FileId, usize)>,
    pub obstacle: TransferObstacle,
}

/// Why no edit of the source files has the intended effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransferObstacle {
    /// The template does not write the field.
    MissingFromTemplate,
    /// The template writes the field, but not from a value of that name.
    WrittenByTemplate,
    /// A JSON patch addresses a list item by an index, and the edit moves that item.
    ShiftedPatch,
    Unknown,
}

impl TransferObstacle {
    pub fn is_in_template(self) -> bool {
        matches!(self, Self::MissingFromTemplate | Self::WrittenByTemplate)
    }
}

/// An object to edit through its source files.
#[derive(Clone, Copy)]
pub struct Transfer<'a> {
    pub sources: &'a Sources,
    /// The files that the object is rendered from.
    pub inputs: &'a [FileId],
    /// The text that the object should be rendered as.
    pub intended: &'a str,
    /// The object as it is rendered without any edit.
    pub manifest: &'a Source,
    pub kept_comments: KeptComments,
    /// The source files of another landscape, from which a new item is copied if they have it.
    pub models: &'a [String],
}

impl Transfer<'_> {
    /// Extends `texts` until the object is rendered as intended. `rendered` is the result of the
    /// initial `texts`, and `render` returns the result of others unless they fail to render. An
    /// error has one change for each section that cannot be edited.
    pub fn run(
        self,
        texts: &mut FileTexts,
        mut rendered: String,
        render: &mut dyn FnMut(&FileTexts) -> Option<String>,
    ) -> Result<(), Vec<UnresolvedChange>> {
        let initial = texts.clone();
        let planned = changed_paths(self.manifest.text(), self.intended);
        // The number of origins that had no effect, by path.
        let mut failures: HashMap<String, usize> = HashMap::new();
        let mut rounds = 0..MAX_ROUNDS;
        let mut limit = Limit::Unlimited;
        let mut unresolved = Vec::new();
        // The sections in which a change has no origin.
        let mut blocked = Vec::new();
        while rendered != self.intended {
            let current = rendered.clone();
            let manifests = ManifestPair::parse(&current, self.intended);
            let mut changes = manifests.list_changes();
            changes.retain(|change| !blocked.contains(&change.section));
            let Some(first) = changes.first() else { break };
            let attempt = rounds.next().map(|_| self.attempt(texts, &changes, &failures, limit));
            let (trial, mut failed) = match attempt.unwrap_or(Err(first)) {
                Ok(attempt) => attempt,
                Err(change) => {
                    let locate = || self.locate(change.path.clone(), texts);
                    unresolved.push(self.blame_template(change, &changes).unwrap_or_else(locate));
                    blocked.push(first.section.clone());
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
                        && let change = self.locate(path, texts)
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

    fn text<'t>(&'t self, texts: &'t FileTexts, file: FileId) -> &'t str {
        texts.get(&file).map_or(self.sources.get(file).text(), String::as_str)
    }

    fn mask<'t>(&'t self, texts: &'t FileTexts) -> Vec<MaskedFile<'t>> {
        let files = self.inputs.iter().map(|file| (*file, self.text(texts, *file)));
        files.map(|(file, text)| (file, text, yaml::mask_expressions(text))).collect()
    }

    /// Makes up to `limit` of the outermost changes to one list, each in its best untried origin.
    /// Returns the new texts and the attempted paths, or else a change that has no origin left.
    fn attempt<'c>(
        &self,
        texts: &FileTexts,
        changes: &'c [Change<'c>],
        failures: &HashMap<String, usize>,
        limit: Limit,
    ) -> Result<(FileTexts, HashSet<String>), &'c Change<'c>> {
        let masked = self.mask(texts);
        let finder = OriginFinder::new(&masked);
        let documents = &finder.documents;
        let parse_model = |text| SourceDocument::parse_all(self.inputs[0], text, text);
        let models: Vec<_> = self.models.iter().map(String::as_str).flat_map(parse_model).collect();
        let mut edits: Vec<SourceEdit> = Vec::new();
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
            let mut preferred = values::list_renamed_strings(change, &finder, &origins);
            preferred.extend(operations::list_removals(change, documents));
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
            let (origin, edit) = candidate.ok_or(change)?;
            let (file, edit) = documents[origin.document].to_source_edit(edit);
            // A change that overlaps another, or shares its origin, waits for the next round.
            if !edits.iter().any(|other| other.0 == file && edits_overlap(other.1.span, edit.span))
                && targets.insert((origin.document, origin.node, change.member.as_str()))
            {
                edits.push((file, edit));
                paths.insert(change.path.clone());
            }
        }
        Ok((apply_source_edits(self.sources, texts, edits).ok_or(&changes[0])?, paths))
    }

    /// Finds where to make a change by hand. If `path` is part of a new item, that is its list.
    fn locate(&self, path: String, edited: &FileTexts) -> UnresolvedChange {
        let manifests = ManifestPair::parse(self.manifest.text(), self.intended);
        let changes = manifests.list_changes();
        let unedited = FileTexts::new();
        let mut masked = self.mask(&unedited);
        let change = changes.iter().find(|change| path.starts_with(&change.path));
        let find_line = |(file, offset)| (file, self.sources.get(file).line_index(offset) + 1);
        // A change that was not planned is the side effect of another one in its list.
        let mut neighbors = changes.iter().filter(|other| path.starts_with(&other.section));
        if change.is_none()
            && let documents = OriginFinder::new(&masked).documents
            && let Some(operation) =
                neighbors.find_map(|other| operations::find_shifted(other, &documents))
        {
            let origin = Some(find_line(operation));
            return UnresolvedChange { path, origin, obstacle: TransferObstacle::ShiftedPatch };
        }
        // The file whose edit has had the side effect is the one that counts.
        if change.is_none() && self.inputs.iter().any(|file| edited.contains_key(file)) {
            masked.retain(|(file, ..)| edited.contains_key(file));
        }
        let finder = OriginFinder::new(&masked);
        let change = change.or(changes.first());
        let origin = change.and_then(|change| finder.best_location(change)).map(find_line);
        UnresolvedChange { path, origin, obstacle: TransferObstacle::Unknown }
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

/// Returns `texts` with all `edits`, unless they conflict.
pub fn apply_source_edits(
    sources: &Sources,
    texts: &FileTexts,
    edits: Vec<SourceEdit>,
) -> Option<FileTexts> {
    let mut edited = texts.clone();
    for (file, edits) in group_by_key(edits) {
        let text = texts.get(&file).map_or(sources.get(file).text(), String::as_str);
        edited.insert(file, apply_edits(text, edits)?);
    }
    Some(edited)
}

/// Returns the files on disk that a manifest was rendered from, or had variables substituted in.
pub fn input_files(rendered: &Source, sources: &Sources) -> Vec<FileId> {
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
pub fn changed_paths(current: &str, intended: &str) -> Vec<String> {
    list_paths(current, intended, |_| true)
}

/// Returns the new names of the fields that `intended` has only renamed.
pub fn renamed_paths(current: &str, intended: &str) -> Vec<String> {
    list_paths(current, intended, |change| matches!(change.operation, Operation::Rename { .. }))
}

/// Returns the first field in which two manifests differ. The order of versions and flavors does
/// not count, because a chart may sort them, and a promoted version keeps its own order.
pub fn first_difference(current: &str, intended: &str) -> Option<String> {
    changed_paths(current, intended).into_iter().next()
}
