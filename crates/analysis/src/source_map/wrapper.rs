//! Locates the fields of an embedded manifest in the object that contains it.

use cpcap_base::source::Span;
use cpcap_base::yaml::{Tree, TreeStep};

use crate::embedded::{MANAGED_PROFILE, string_field};

/// Maps a span in an extracted manifest to the same field of the object at `object` in its wrapper.
/// A field that the wrapper lacks maps to the nearest enclosing key.
pub(super) fn locate_in_wrapper(
    extracted: &Tree<'_>,
    span: Span,
    tree: &Tree<'_>,
    object: Span,
) -> Option<Span> {
    let inner = tree.way_to(object.start).into_iter().map(TreeStep::node);
    let mut node = tree.root().into_iter().chain(inner).find(|map| tree.span(*map) == object)?;
    let is_managed = string_field(tree, node, "kind") == Some(MANAGED_PROFILE);
    let mut nearest_key = tree.span(tree.get(node, "kind")?.key);
    for (depth, step) in extracted.way_to(span.start).into_iter().enumerate() {
        let next = match step {
            TreeStep::Item(index, _) => tree.items(node).get(index).copied(),
            TreeStep::Key(key, _) => {
                let mut entry = tree.get(node, extracted.key(key));
                if is_managed && depth == 0 && extracted.key(key) == "spec" {
                    entry = tree.get(entry?.value, "cloudProfile");
                }
                nearest_key = entry.map_or(nearest_key, |entry| tree.span(entry.key));
                if extracted.span(key).start == span.start {
                    return Some(nearest_key);
                }
                entry.map(|entry| entry.value)
            }
        };
        let Some(next) = next else {
            return Some(nearest_key);
        };
        node = next;
    }
    Some(tree.span(node))
}
