//! Finds the source of a single rendered string by its value, whatever its key is there.

use cpcap_analysis::embedded::string_field;
use cpcap_base::finding::Edit;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::{NodeId, Tree};

use crate::fragment::{Fragment, FragmentEntry};
use crate::scalar::quote_like;
use crate::transfer::changes::{Change, ManifestPair, Operation, list_paths};
use crate::transfer::documents::SourceDocument;
use crate::transfer::origins::{Origin, OriginFinder};
use crate::transfer::{FileTexts, SourceEdit, Transfer};

/// A string in a source file that a rendered one may come from.
#[derive(Debug)]
pub struct ValueOrigin {
    pub line: usize,
    pub replacement: SourceEdit,
    /// Edits of other files that may take precedence, in case other objects need the old value.
    pub overrides: Vec<SourceEdit>,
}

/// A rendered string that should have another value.
struct ReplacedValue<'t> {
    /// Its node in the rendered object.
    node: NodeId,
    old: &'t str,
    new: &'t str,
    /// Its JSON pointer in the rendered object.
    pointer: String,
}

impl<'t> ReplacedValue<'t> {
    fn from_change(change: &Change<'t>) -> Option<Self> {
        let Operation::Set { map, key } = change.operation else {
            return None;
        };
        let current = change.current;
        let intended = change.intended.tree;
        let entry = current.get(change.ancestors.last()?.1, key)?;
        Some(Self {
            node: entry.value,
            old: current.string(entry.value)?,
            new: intended.string(intended.get(map, key)?.value)?,
            pointer: FieldPath::at(current, current.span(entry.key).start).to_pointer(),
        })
    }
}

/// Returns the fields in which two manifests have different strings.
pub fn replaced_paths(current: &str, intended: &str) -> Vec<String> {
    list_paths(current, intended, |change| ReplacedValue::from_change(change).is_some())
}

impl Transfer<'_> {
    /// Lists the possible origins of the string at `path` in `rendered`, most likely first.
    pub fn find_value_origins(
        self,
        texts: &FileTexts,
        rendered: &str,
        path: &str,
    ) -> Vec<ValueOrigin> {
        let manifests = ManifestPair::parse(rendered, self.intended);
        let changes = manifests.list_changes();
        let change = changes.iter().find(|change| change.path == path);
        let Some((change, value)) = change.zip(change.and_then(ReplacedValue::from_change)) else {
            return Vec::new();
        };
        let masked = self.mask(texts);
        let finder = OriginFinder::new(&masked);
        let mut origins = Vec::new();
        for (origin, edit) in list_equal_strings(change, &finder, &value) {
            let document = &finder.documents[origin.document];
            let others = finder.documents.iter().filter(|other| other.file != document.file);
            let overrides = others.filter_map(|other| {
                let edit = append_operation(other, &value)
                    .or_else(|| override_entry(other, document.tree(), origin.node, value.new))?;
                Some(other.to_source_edit(edit))
            });
            let replacement = document.to_source_edit(edit);
            let before = self.text(texts, document.file).get(..replacement.1.span.range().start);
            origins.push(ValueOrigin {
                line: before.unwrap_or_default().split('\n').count(),
                replacement,
                overrides: overrides.collect(),
            });
        }
        origins
    }
}

/// Returns the edits for a string that the source has under another key, most likely first: an image
/// reference as in `aws: {eu-west-1: ami-1}`, or the `value` of an operation with the path of the
/// field. `origins` are those of the rendered map.
pub(super) fn list_renamed_strings(
    change: &Change<'_>,
    finder: &OriginFinder<'_>,
    origins: &[Origin],
) -> Vec<(Origin, Edit)> {
    let Some((value, key)) = ReplacedValue::from_change(change).zip(change.field()) else {
        return Vec::new();
    };
    let has_field = |document: usize, map: NodeId, key: &str, text: &str| {
        string_field(finder.documents[document].tree(), map, key) == Some(text)
    };
    let is_reference = value.pointer.starts_with("/spec/providerConfig/")
        && !origins.iter().any(|origin| has_field(origin.document, origin.node, key, value.old));
    let is_operation = |origin: Origin| {
        let tree = finder.documents[origin.document].tree();
        let map = *tree.locate(tree.span(origin.node).start)?.collections.first()?;
        Some(has_field(origin.document, map, "path", &value.pointer))
    };
    let mut edits = list_equal_strings(change, finder, &value);
    edits.retain(|(origin, _)| is_reference || is_operation(*origin) == Some(true));
    edits
}

/// Returns the edits for a string that a template takes from anywhere in the values, as in
/// `{{ .Values.strategy }}`. If the object has it twice, the other field may come from there too.
pub(super) fn list_inserted_strings(
    change: &Change<'_>,
    finder: &OriginFinder<'_>,
) -> Vec<(Origin, Edit)> {
    let tree = change.current;
    let is_unique = |value: &ReplacedValue<'_>| {
        tree.ids().all(|node| node == value.node || tree.string(node) != Some(value.old))
    };
    let value = ReplacedValue::from_change(change).filter(is_unique);
    value.map(|value| list_equal_strings(change, finder, &value)).unwrap_or_default()
}

fn list_equal_strings(
    change: &Change<'_>,
    finder: &OriginFinder<'_>,
    value: &ReplacedValue<'_>,
) -> Vec<(Origin, Edit)> {
    let mut edits = Vec::new();
    for origin in finder.list_scalars(change.current, value.node) {
        let document = &finder.documents[origin.document];
        if document.tree().string(origin.node) == Some(value.old) {
            edits.push((origin, document.layout().replace_string(origin.node, value.new)));
        }
    }
    edits
}

/// Adds the keys that lead to `node` to a document of the same kind: Helm values, which have none,
/// or a strategic merge patch. Neither can override a part of a list.
fn override_entry(
    document: &SourceDocument<'_>,
    shared: &Tree<'_>,
    node: NodeId,
    value: &str,
) -> Option<Edit> {
    let layout = document.layout();
    let tree = document.tree();
    let mut map = tree.root()?;
    if string_field(tree, map, "kind") != string_field(shared, shared.root()?, "kind") {
        return None;
    }
    let steps = shared.way_to(shared.span(node).start).into_iter();
    let keys: Vec<&str> = steps.map(|step| Some(shared.key(step.key()?))).collect::<Option<_>>()?;
    let mut missing = keys.as_slice();
    while let Some((_, child)) = layout.own_entry(map, missing.first()?) {
        map = child;
        missing = &missing[1..];
    }
    let nest = |value, key: &&str| Fragment::Map(vec![FragmentEntry::new(key, value)]);
    let leaf = Fragment::Flow(value.into());
    let nested = missing[1..].iter().rev().fold(leaf, nest);
    layout.append_entries(map, &[FragmentEntry::new(missing[0], nested)])
}

/// Adds an operation to a JSON patch.
fn append_operation(document: &SourceDocument<'_>, value: &ReplacedValue<'_>) -> Option<Edit> {
    let layout = document.layout();
    let tree = document.tree();
    let root = tree.root().filter(|root| !layout.is_flow(*root))?;
    let last = *tree.items(root).last()?;
    tree.get(last, "op")?;
    let start = layout.start(last);
    let dash = layout.slice(layout.line_start(start), start);
    let pointer = &value.pointer;
    let text = quote_like("", false, value.new);
    let operation = if layout.is_flow(last) {
        format!("\n{dash}{{op: replace, path: {pointer}, value: {text}}}")
    } else {
        let indent = " ".repeat(dash.len());
        format!("\n{dash}op: replace\n{indent}path: {pointer}\n{indent}value: {text}")
    };
    Some(layout.insert(layout.line_end(layout.end(last)), &operation))
}
