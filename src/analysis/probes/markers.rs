//! Renders a source with a marker at the end of each string, to see where the strings go.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher as _, RandomState};

use super::question::render_with_edits;
use super::texts::{ParsedData, is_object};
use super::vocabulary::list_actions;
use crate::analysis::embedded::string_field;
use crate::base::finding::Edit;
use crate::base::source::rendering::{MarkedOutput, Rendering};
use crate::base::source::{FileId, Place, Sources, Span};
use crate::base::yaml::{self, NodeId, NodeKind, NodeValue, Style, Tree};

/// The values below these keys identify an object, or tell Kustomize what to patch.
const IDENTIFYING_KEYS: [&str; 7] =
    ["apiVersion", "kind", "metadata", "op", "path", "from", "$patch"];

/// The strings of the inputs.
#[derive(Default)]
struct Strings<'t> {
    /// Each with the offset at which its marker goes.
    markable: Vec<(&'t str, Place, u32)>,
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
                style: style @ (Style::Plain | Style::SingleQuoted | Style::DoubleQuoted),
                ..
            } => {
                if let NodeValue::String(text) = tree.value(node)
                    && !text.is_empty()
                {
                    let span = tree.span(node);
                    let end = if style == Style::Plain { span.end } else { span.end - 1 };
                    self.markable.push((text, Place { file, span }, end));
                }
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(_) => {}
        }
    }
}

/// Booleans, numbers and keys get no marker. They are found by the strings next to them.
pub(crate) fn render_marked(rendering: &Rendering, sources: &Sources) -> Option<MarkedOutput> {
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
    // After a plus sign, a version still compares as before. No input can know the random part.
    let prefix = format!("+cpcap{:x}n", RandomState::new().hash_one(()) >> 32);
    let mut marked = MarkedOutput { prefix, places: Vec::new(), objects: HashMap::new() };
    let mut edits = Vec::new();
    for (text, place, end) in strings.markable {
        if !strings.compared.contains(text) {
            let marker = format!("{}{}x", marked.prefix, marked.places.len());
            edits.push((place.file, Edit::new(Span { start: end, end }, marker)));
            marked.places.push(place);
        }
    }
    if edits.is_empty() {
        return None;
    }
    for text in render_with_edits(rendering, sources, edits).ok()? {
        let documents = yaml::read(&text);
        let Some(object) = documents.first().filter(|document| is_object(&document.tree)) else {
            continue;
        };
        let identity = identify_object(&object.tree)?;
        drop(documents);
        let identity = identity.map(|part| remove_markers(&part, &marked).0);
        marked.objects.insert(identity, text);
    }
    Some(marked)
}

/// Returns the kind, the namespace and the name.
pub(crate) fn identify_object(tree: &Tree<'_>) -> Option<[String; 3]> {
    let root = tree.root()?;
    let metadata = |key| string_field(tree, tree.get(root, "metadata")?.value, key);
    let parts = [string_field(tree, root, "kind"), metadata("namespace"), metadata("name")];
    Some(parts.map(|part| part.unwrap_or_default().to_owned()))
}

/// Returns a rendered text without its markers, and the strings that those stand for.
pub(crate) fn remove_markers(text: &str, marked: &MarkedOutput) -> (String, Vec<Place>) {
    let mut parts = text.split(&marked.prefix);
    let mut plain = parts.next().unwrap_or_default().to_owned();
    let mut places = Vec::new();
    for (number, rest) in parts.filter_map(|part| part.split_once('x')) {
        places.extend(number.parse().ok().and_then(|number: usize| marked.places.get(number)));
        plain.push_str(rest);
    }
    (plain, places)
}
