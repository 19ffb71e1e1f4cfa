//! Finds a field whose whole path a template or a JSON patch spells out. No marker shows that, because
//! markers go only into strings, and the values may have a key of the same name.

use super::SourceMap;
use super::distortions::find_operation;
use crate::analysis::embedded::string_field;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::source::{Place, Span};
use crate::base::yaml::{self, NodeId, Tree};

impl SourceMap<'_> {
    /// Returns the key at `place` in its template, if that has it once at the same path.
    pub(super) fn find_template_key(&self, place: Place) -> Option<Place> {
        let file = self.find_template(place)?;
        let path =
            self.files.with_tree(place, |tree| Some(FieldPath::at(tree, place.span.start)))?;
        let masked = yaml::mask_expressions(self.sources.get(file).text());
        let mut spans = Vec::new();
        for document in yaml::read(&masked) {
            if let Some(root) = document.tree.root() {
                collect_keys(&document.tree, root, path.steps(), &mut spans);
            }
        }
        let [span] = spans[..] else { return None };
        Some(Place { file, span })
    }

    /// Returns the only operation that sets the field at `place` to its rendered value: its `path` for a
    /// key, and its `value` for a value.
    pub(super) fn find_setting_operation(&self, place: Place) -> Option<Place> {
        let (pointer, value, is_key) = self.files.with_tree(place, |tree| {
            let path = FieldPath::at(tree, place.span.start);
            let node = path.find_node(tree, tree.root()?)?;
            let is_key = place.span.start < tree.span(node).start;
            Some((format_pointer(&path), tree.to_json(node), is_key))
        })?;
        let mut found = Vec::new();
        for &file in self.sources.get(place.file).rendered_from()? {
            for (start, _) in self.sources.get(file).text().match_indices(&pointer) {
                let mention = Place { file, span: Span::at(start) };
                let span = self.files.with_inner_tree(mention, |tree| {
                    let operation = find_operation(tree, mention)?;
                    let written = tree.get(operation, "value")?.value;
                    let is_match =
                        matches!(string_field(tree, operation, "op")?, "add" | "replace")
                            && string_field(tree, operation, "path")? == pointer
                            && tree.to_json(written) == value;
                    let node = if is_key { tree.get(operation, "path")?.value } else { written };
                    (is_match && !tree.is_collection(node)).then(|| tree.span(node))
                });
                found.extend(span.map(|span| Place { file, span }));
            }
        }
        let [only] = found[..] else { return None };
        Some(only)
    }
}

/// A template can repeat a list item, so any of its items may stand for an index.
fn collect_keys(tree: &Tree<'_>, node: NodeId, steps: &[PathStep], spans: &mut Vec<Span>) {
    match steps {
        [] => {}
        [PathStep::Name(name)] => {
            spans.extend(tree.get(node, name).map(|entry| tree.span(entry.key)));
        }
        [PathStep::Name(name), rest @ ..] => {
            if let Some(entry) = tree.get(node, name) {
                collect_keys(tree, entry.value, rest, spans);
            }
        }
        [PathStep::Index(_), rest @ ..] => {
            for item in tree.items(node) {
                collect_keys(tree, *item, rest, spans);
            }
        }
    }
}

fn format_pointer(path: &FieldPath) -> String {
    let format_step = |step: &PathStep| match step {
        PathStep::Name(name) => format!("/{}", name.replace('~', "~0").replace('/', "~1")),
        PathStep::Index(index) => format!("/{index}"),
    };
    path.steps().iter().map(format_step).collect()
}
