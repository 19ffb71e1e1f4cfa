//! Suspects the targets of a kustomization's patches. Kustomize ignores one that selects nothing.

use serde_json::Value;

use super::output::{Output, has_word};
use super::suspicions::Suspicion;
use crate::analysis::embedded::string_field;
use crate::base::finding::Edit;
use crate::base::model::spelling::near_miss;
use crate::base::source::rendering::{InputMistakeKind, Rendering};
use crate::base::source::{FileId, Place, Sources};
use crate::base::yaml::{self, NodeId, NodeKind, Tree};

const PATCH_LISTS: [&str; 2] = ["patches", "patchesJson6902"];
const SELECTOR_FIELDS: [&str; 3] = ["kind", "namespace", "name"];

/// Suspects a selector that is not in the output, but resembles the value of a profile or Shoot.
///
/// `tree` must be the kustomization that is built. A base or a component can select objects that
/// only other builds have.
pub(super) fn suspect_targets(
    file: FileId,
    tree: &Tree<'_>,
    rendering: &Rendering,
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    // Through an alias, a correction could also change the name of a file or a URL.
    if tree.ids().any(|node| matches!(tree.node(node).kind, NodeKind::Alias(_))) {
        return;
    }
    let mut selectors = list_selectors(tree);
    selectors.retain(|(_, node)| {
        let text = tree.key(*node);
        let mut output = rendering.output.iter().map(|file| sources.get(*file).text());
        !is_pattern(text) && !output.any(|document| has_word(document, text))
    });
    if selectors.is_empty() {
        return;
    }
    let output = Output::original(rendering, sources);
    let objects: Vec<_> = output.objects.iter().flat_map(|text| yaml::read(text)).collect();
    for (field, node) in selectors {
        let values = objects.iter().filter_map(|object| read_selected_field(&object.tree, field));
        if let Some(intended) = near_miss(tree.key(node), values) {
            let span = tree.span(node);
            suspicions.push(Suspicion {
                place: Place { file, span },
                kind: InputMistakeKind::UnmatchedTarget { intended: intended.to_owned() },
                correction: vec![Edit::new(span, Value::from(intended).to_string())],
                values: Vec::new(),
            });
        }
    }
}

/// Lists the fields of all targets, each with its value.
fn list_selectors(tree: &Tree<'_>) -> Vec<(&'static str, NodeId)> {
    let mut selectors = Vec::new();
    let lists = PATCH_LISTS.iter().filter_map(|key| tree.get(tree.root()?, key));
    for patch in lists.flat_map(|list| tree.items(list.value)) {
        let Some(target) = tree.get(*patch, "target") else { continue };
        for field in SELECTOR_FIELDS {
            selectors.extend(tree.get(target.value, field).map(|entry| (field, entry.value)));
        }
    }
    selectors
}

/// Whether a selector uses the syntax of regular expressions.
fn is_pattern(selector: &str) -> bool {
    selector.contains(['*', '+', '?', '|', '(', '[', '^', '$', '\\'])
}

fn read_selected_field<'t>(object: &'t Tree<'t>, field: &str) -> Option<&'t str> {
    let root = object.root()?;
    let map = if field == "kind" { root } else { object.get(root, "metadata")?.value };
    string_field(object, map, field)
}
