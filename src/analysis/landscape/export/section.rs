//! Collects exported objects into one text, without the bulky fields that no check reads.

use std::ops::Range;

use crate::base::model::cursor::Cursor;
use crate::base::model::object::{API_VERSION, RecognizedObject};
use crate::base::source::LineOrigins;
use crate::base::source::{FilePosition, Source};
use crate::base::yaml::{NodeId, Tree, YamlDocument};
use crate::gardener::apply::LAST_APPLIED;

/// The fields that matter only if a manifest is applied to the object, or not at all.
const UNUSED_FIELDS: &[&[&str]] = &[
    &["metadata", "annotations", LAST_APPLIED],
    &["metadata", "finalizers"],
    &["metadata", "generation"],
    &["metadata", "managedFields"],
    &["metadata", "resourceVersion"],
    &["status", "advertisedAddresses"],
    &["status", "cloudProfileSpec"],
    &["status", "clusterIdentity"],
    &["status", "conditions"],
    &["status", "constraints"],
    &["status", "gardener"],
    &["status", "lastMaintenance"],
    &["status", "lastOperation", "description"],
    &["status", "lastOperation", "lastUpdateTime"],
    &["status", "lastOperation", "progress"],
    &["status", "observedGeneration"],
    &["status", "technicalID"],
    &["status", "uid"],
];
/// Unused too, unless a rotation is in progress.
const ROTATION: &[&str] = &["status", "credentials", "rotation"];

/// A stream of documents, one for each object.
#[derive(Default)]
pub(crate) struct ExportSection {
    text: String,
    origins: LineOrigins,
}

impl ExportSection {
    pub(crate) fn size(&self) -> usize {
        self.text.len()
    }

    /// Returns the text as a source whose positions refer to the export called `name`.
    pub(crate) fn into_source(mut self, name: &str, has_shoots: bool) -> Source {
        self.text.shrink_to_fit();
        Source::new(name, self.text).stored(self.origins, has_shoots)
    }

    fn start_document(&mut self, is_json: bool) {
        if !self.text.is_empty() && !self.text.ends_with('\n') {
            self.text.push('\n');
        }
        if !is_json {
            self.text.push_str("---\n");
        }
    }

    /// Appends a document as it is written, except for the `omitted` ranges, which are in order.
    pub(super) fn push_verbatim(
        &mut self,
        (text, origins): (&str, &LineOrigins),
        omitted: &[Range<usize>],
        is_json: bool,
    ) {
        self.start_document(is_json);
        let mut from = 0;
        for range in omitted.iter().chain([&(text.len()..text.len())]) {
            let kept = from..range.start.max(from);
            // An omitted last member leaves a comma before the closing brace.
            if is_json && text[kept.clone()].trim_start().starts_with('}') {
                let end = self.text.trim_end().len();
                if self.text[..end].ends_with(',') {
                    self.text.replace_range(end - 1..end, " ");
                }
            }
            self.origins
                .copy_run(self.text.len(), origins, text, kept.clone());
            self.text.push_str(&text[kept]);
            from = range.end;
        }
    }

    /// Appends an object that cannot be cut out of its document, as JSON.
    pub(super) fn push_reformatted(
        &mut self,
        tree: &Tree<'_>,
        object: &RecognizedObject<'_>,
        start: FilePosition,
        is_json: bool,
    ) {
        let mut json = tree.to_json(object.node);
        // The items of a ShootList have neither field.
        json["apiVersion"] = API_VERSION.into();
        json["kind"] = object.kind.as_str().into();
        self.start_document(is_json);
        self.origins.start_reformatted_run(self.text.len(), start);
        self.text.push_str(&json.to_string());
    }
}

fn is_rotating(shoot: Cursor<'_>) -> bool {
    let rotation = ROTATION.iter().copied().fold(shoot, Cursor::field);
    let phases = rotation.map(|_, credential| *credential.field("phase").string());
    phases
        .iter()
        .any(|phase| !matches!(*phase, "" | "Completed"))
}

/// Returns the ranges of the [`UNUSED_FIELDS`] that can be removed from `text`, in order.
pub(super) fn find_unused_fields(
    document: &YamlDocument<'_>,
    text: &str,
    root: NodeId,
) -> Vec<Range<usize>> {
    let tree = &document.tree;
    // An alias could refer to a removed value.
    if !document.json && text.contains(" &") {
        return Vec::new();
    }
    let find = |path: &[&str]| {
        let (name, parents) = path.split_last()?;
        let map = parents
            .iter()
            .try_fold(root, |map, name| Some(tree.get(map, name)?.value))?;
        let entry = tree.get(map, name)?;
        let (key, value) = (tree.span(entry.key).range(), tree.span(entry.value).range());
        let rest = text.get(value.end..)?;
        if document.json {
            let next = rest.trim_start().strip_prefix(',');
            return Some(key.start..text.len() - next.map_or(rest, str::trim_start).len());
        }
        // In YAML, only whole lines of a block mapping are removed.
        let before = text[..key.start].trim_end_matches(' ');
        let is_block = before.ends_with('\n') && !tree.raw(map, text).starts_with('{');
        let end = value.end + text.get(value.end - 1..)?.find('\n')?;
        (is_block && value.end >= key.end).then_some(before.len()..end)
    };
    let mut ranges: Vec<_> = UNUSED_FIELDS.iter().filter_map(|path| find(path)).collect();
    if !is_rotating(Cursor::new(tree, text, root)) {
        ranges.extend(find(ROTATION));
    }
    ranges.sort_by_key(|range| range.start);
    ranges
}
