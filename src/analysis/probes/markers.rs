//! Renders a source with a marker at the end of some keys or values, to see where those go.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use super::question::render_with_edits;
use super::texts::{DataText, ParsedData};
use super::vocabulary::list_actions;
use crate::analysis::embedded::string_field;
use crate::base::finding::Edit;
use crate::base::source::rendering::{
    DataExtent, MarkedObject, MarkedOutput, MarkedRenders, Rendering,
};
use crate::base::source::{FileId, Place, Sources, Span};
use crate::base::yaml::{self, NodeId, NodeKind, NodeValue, Style, Tree};

/// The values below these keys identify an object, or tell Kustomize what to patch.
const IDENTIFYING_KEYS: [&str; 7] =
    ["apiVersion", "kind", "metadata", "op", "path", "from", "$patch"];

/// Numbered suffixes for keys and values.
pub(crate) struct Markers {
    /// After a plus sign, a version still compares as before. No input can know the random part.
    prefix: String,
}

impl Markers {
    pub(crate) fn new() -> Self {
        Self { prefix: format!("+cpcap{:x}n", RandomState::new().hash_one(()) >> 32) }
    }

    pub(crate) fn format(&self, number: usize) -> String {
        format!("{}{number}x", self.prefix)
    }

    /// Returns a text without its markers, and the offset and the number of each.
    pub(crate) fn remove(&self, text: &str) -> (String, Vec<(usize, usize)>) {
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

/// The strings of the inputs.
#[derive(Default)]
struct Strings<'t> {
    markable: Vec<(&'t str, Place)>,
    /// The texts that something may look up or compare, so that a marker would change the result.
    compared: HashSet<&'t str>,
}

impl<'t> Strings<'t> {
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
            NodeKind::Scalar {
                style: Style::Plain | Style::SingleQuoted | Style::DoubleQuoted,
                ..
            } => {
                if let NodeValue::String(text) = tree.value(node)
                    && !text.is_empty()
                {
                    self.markable.push((text, Place { file, span: tree.span(node) }));
                }
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => {}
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
    let files = rendering.data.iter().map(|data| (data, ParsedData::new(sources.get(data.file))));
    let files: Vec<_> = files.collect();
    let mut strings = Strings::default();
    for (data, parsed) in &files {
        for text in parsed.list_texts(data, rendering.is_helm) {
            if text.is_editable() {
                strings.collect(data.file, &text.document.tree, text.root);
            }
        }
    }
    for action in list_actions(rendering, sources) {
        strings.compared.extend(action.split('"').skip(1).step_by(2));
    }
    let marked = strings.markable.iter().filter(|(text, _)| !strings.compared.contains(text));
    marked.map(|(_, place)| *place).collect()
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
    let built = rendering.data.iter().filter(|data| data.extent != DataExtent::Parts);
    for data in built.filter(|data| !rendering.is_helm && has_file(guesses, data.file)) {
        let parsed = ParsedData::new(sources.get(data.file));
        let texts = parsed.list_texts(data, false).into_iter().filter(DataText::is_editable);
        let spans: Vec<Span> = texts.map(|text| text.document.tree.span(text.root)).collect();
        places.retain(|place| {
            place.file != data.file || spans.iter().any(|span| span.to(place.span) == *span)
        });
    }
    MarkedOutput { guesses: guesses.to_vec(), ..render_marked(rendering, sources, places) }
}

fn has_file(places: &[Place], file: FileId) -> bool {
    places.iter().any(|place| place.file == file)
}

fn render_marked(
    rendering: &Rendering,
    sources: &Sources,
    places: BTreeSet<Place>,
) -> MarkedOutput {
    let markers = Markers::new();
    let numbered = Vec::from_iter(&places);
    let mut edits = Vec::new();
    for (number, place) in numbered.iter().enumerate() {
        let is_quoted = sources.get(place.file).slice(place.span).starts_with(['"', '\'']);
        let end = place.span.end - u32::from(is_quoted);
        edits.push((place.file, Edit::new(Span { start: end, end }, markers.format(number))));
    }
    let output =
        if edits.is_empty() { None } else { render_with_edits(rendering, sources, edits).ok() };
    let mut objects = BTreeMap::new();
    for marked in output.into_iter().flatten() {
        let (text, found) = markers.remove(&marked);
        let identity = yaml::read(&text).first().and_then(|object| identify_object(&object.tree));
        let locate = |(offset, number): (usize, usize)| Some((offset, **numbered.get(number)?));
        let markers = found.into_iter().filter_map(locate).collect();
        objects.extend(identity.map(|identity| (identity, MarkedObject { text, markers })));
    }
    MarkedOutput { guesses: Vec::new(), places, objects }
}

/// Returns the kind, the namespace and the name.
pub(crate) fn identify_object(tree: &Tree<'_>) -> Option<[String; 3]> {
    let root = tree.root()?;
    let metadata = |key| string_field(tree, tree.get(root, "metadata")?.value, key);
    let parts = [string_field(tree, root, "kind"), metadata("namespace"), metadata("name")];
    Some(parts.map(|part| part.unwrap_or_default().to_owned()))
}
