//! Renders a source with a marker at the end of some keys or values, to see where those go.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use cpcap_base::finding::Edit;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::rendering::{
    DataExtent, DataFile, MarkedObject, MarkedOutput, MarkedRenders, Rendering,
};
use cpcap_base::source::{FileId, Place, Sources, Span};
use cpcap_base::yaml::{self, NodeId, NodeKind, Style, Tree};
use serde_json::Value;

use super::question::{read_output, render_with_edits};
use super::texts::{DataText, ParsedData, parse_data};
use super::vocabulary::list_actions;
use crate::embedded::string_field;

/// The values below these keys identify an object, or tell Kustomize what to patch.
const IDENTIFYING_KEYS: [&str; 7] =
    ["apiVersion", "kind", "metadata", "op", "path", "from", "$patch"];

/// Numbered suffixes for keys and values.
struct Markers {
    /// After a plus sign, a version still compares as before. No input can know the random part.
    prefix: String,
}

impl Markers {
    fn new() -> Self {
        Self { prefix: format!("+cpcap{:x}n", RandomState::new().hash_one(()) >> 32) }
    }

    fn format(&self, number: usize) -> String {
        format!("{}{number}x", self.prefix)
    }

    /// Returns a text without its markers, and the offset and the number of each.
    fn remove(&self, text: &str) -> (String, Vec<(usize, usize)>) {
        let mut parts = text.split(&self.prefix);
        let mut plain = parts.next().unwrap_or_default().to_owned();
        let mut found = Vec::new();
        for (number, rest) in parts.filter_map(|part| part.split_once('x')) {
            found.extend(number.parse().ok().map(|number| (plain.len(), number)));
            plain.push_str(rest);
        }
        (plain, found)
    }
}

/// The scalars in the inputs that a probe may edit.
#[derive(Default)]
struct Scalars<'t> {
    markable: Vec<(Value, Place)>,
    /// The texts that something may look up or compare, so that a marker would change the result.
    compared: HashSet<&'t str>,
}

impl<'t> Scalars<'t> {
    fn read(files: &'t [ParsedData<'_>]) -> Self {
        let mut scalars = Self::default();
        for text in files.iter().flat_map(ParsedData::list_texts).filter(DataText::is_editable) {
            scalars.collect(text.data.file, &text.document.tree, text.root);
        }
        scalars
    }

    fn collect(&mut self, file: FileId, tree: &'t Tree<'t>, node: NodeId) {
        match tree.node(node).kind {
            NodeKind::Mapping(pairs) => {
                if string_field(tree, node, "op") == Some("test") {
                    self.compared.extend(string_field(tree, node, "value"));
                }
                for &(key, value) in pairs {
                    self.compared.insert(tree.key(key));
                    if !IDENTIFYING_KEYS.contains(&tree.key(key)) {
                        self.collect(file, tree, value);
                    }
                }
            }
            NodeKind::Sequence(items) => {
                for item in items {
                    self.collect(file, tree, *item);
                }
            }
            NodeKind::Scalar { style: Style::Literal | Style::Folded, .. } | NodeKind::Alias(_) => {
            }
            NodeKind::Scalar { text: "", .. } => {}
            NodeKind::Scalar { .. } => {
                self.markable.push((tree.to_json(node), Place { file, span: tree.span(node) }));
            }
        }
    }
}

/// Returns the output in which all strings are marked. Booleans, numbers and keys are found by the
/// strings next to them.
pub(crate) fn render_marked_strings<'r>(
    rendering: &Rendering,
    sources: &Sources,
    renders: &'r MarkedRenders,
) -> &'r MarkedOutput {
    renders
        .strings
        .get_or_init(|| render_marked(rendering, sources, list_strings(rendering, sources)))
}

fn list_strings(rendering: &Rendering, sources: &Sources) -> BTreeSet<Place> {
    let files = parse_data(&rendering.data, rendering.is_helm, sources);
    let Scalars { mut markable, mut compared } = Scalars::read(&files);
    for action in list_actions(rendering, sources) {
        compared.extend(action.split('"').skip(1).step_by(2));
    }
    markable.retain(|(value, _)| value.as_str().is_some_and(|text| !compared.contains(text)));
    markable.into_iter().map(|(_, place)| place).collect()
}

/// A file, the index of a line, and a value that ends there.
pub type WrittenValue = (FileId, usize, Value);

/// Returns those `values` that reach a profile or Shoot. A marker counts only in an object that is
/// otherwise unmodified. Elsewhere it may have taken another branch of a template, or escaped a patch.
pub fn trace_values(
    rendering: &Rendering,
    sources: &Sources,
    values: &HashSet<WrittenValue>,
) -> HashSet<WrittenValue> {
    let mut marked = BTreeMap::new();
    let files = parse_data(&rendering.data, rendering.is_helm, sources);
    for (value, place) in Scalars::read(&files).markable {
        let written = (place.file, sources.get(place.file).line_index(place.span.end), value);
        marked.extend(values.get(&written).map(|written| (place, written)));
    }
    let mut lost = marked.clone();
    // A marker changes whether a string needs quotes, and where its line is folded.
    let simplify = |text: &str| text.replace(['"', '\'', ' ', '\n'], "");
    let originals: HashSet<_> =
        read_output(rendering, sources).iter().map(|text| simplify(text)).collect();
    let output = render_marked(rendering, sources, marked.keys().copied().collect());
    for ([kind, ..], object) in &output.objects {
        if ObjectKind::from_name(kind).is_some() && originals.contains(&simplify(&object.text)) {
            for (_, place) in &object.markers {
                lost.remove(place);
            }
        }
    }
    // A line can have the same value twice.
    let lost: HashSet<_> = lost.into_values().collect();
    marked.into_values().filter(|written| !lost.contains(written)).cloned().collect()
}

/// Marks those `guesses` that a probe may edit.
pub(crate) fn render_marked_guesses(
    rendering: &Rendering,
    sources: &Sources,
    guesses: &[Place],
) -> MarkedOutput {
    let mut places = BTreeSet::from_iter(guesses.iter().copied());
    places.retain(|place| rendering.renderer.can_edit(place.file));
    // The object of a deployer is checked again when it is followed, but an input of Kustomize is not.
    for parsed in parse_data(&rendering.data, false, sources) {
        let DataFile { file, extent, .. } = *parsed.data;
        if !rendering.is_helm && extent != DataExtent::Parts {
            let texts = parsed.list_texts().into_iter().filter(DataText::is_editable);
            let spans: Vec<Span> = texts.map(|text| text.document.tree.span(text.root)).collect();
            let is_editable = |place: &Place| spans.iter().any(|span| span.contains(place.span));
            places.retain(|place| place.file != file || is_editable(place));
        }
    }
    MarkedOutput { guesses: guesses.to_vec(), ..render_marked(rendering, sources, places) }
}

fn render_marked(
    rendering: &Rendering,
    sources: &Sources,
    places: BTreeSet<Place>,
) -> MarkedOutput {
    let markers = Markers::new();
    let numbered = Vec::from_iter(places);
    let mut edits = Vec::new();
    for (number, place) in numbered.iter().enumerate() {
        let is_quoted = sources.slice(*place).starts_with(['"', '\'']);
        let end = place.span.end - u32::from(is_quoted);
        edits.push((place.file, Edit::new(Span { start: end, end }, markers.format(number))));
    }
    let output =
        if edits.is_empty() { None } else { render_with_edits(rendering, sources, edits).ok() };
    let mut objects = BTreeMap::new();
    let mut places = BTreeMap::from_iter(numbered.iter().map(|place| (*place, 0)));
    for marked in output.into_iter().flatten() {
        let (text, found) = markers.remove(&marked);
        let identity = yaml::read(&text).first().and_then(|object| identify_object(&object.tree));
        let locate = |(offset, number): (usize, usize)| Some((offset, *numbered.get(number)?));
        let markers = Vec::from_iter(found.into_iter().filter_map(locate));
        for place in BTreeSet::from_iter(markers.iter().map(|(_, place)| *place)) {
            *places.entry(place).or_default() += 1;
        }
        objects.extend(identity.map(|identity| (identity, MarkedObject { text, markers })));
    }
    MarkedOutput { guesses: Vec::new(), places, objects }
}

/// Returns the kind, the namespace and the name.
pub fn identify_object(tree: &Tree<'_>) -> Option<[String; 3]> {
    let root = tree.root()?;
    let metadata = |key| string_field(tree, tree.get(root, "metadata")?.value, key);
    let parts = [string_field(tree, root, "kind"), metadata("namespace"), metadata("name")];
    Some(parts.map(|part| part.unwrap_or_default().to_owned()))
}
