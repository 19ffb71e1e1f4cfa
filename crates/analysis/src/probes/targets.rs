//! Suspects the targets of patches. Kustomize ignores one that selects nothing.

use cpcap_base::finding::Edit;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::spelling::near_miss;
use cpcap_base::source::Sources;
use cpcap_base::source::rendering::{InputMistakeKind, Rendering};
use cpcap_base::yaml::NodeKind;
use serde_json::Value;

use super::edits::span_entry;
use super::maps::Map;
use super::outcome::parse_objects;
use super::question::read_output;
use super::suspicions::Suspicion;
use super::texts::{DataText, ParsedData};
use crate::embedded::string_field;

const SELECTOR_FIELDS: [&str; 5] = ["kind", "name", "group", "version", "namespace"];

/// Suspects each target that names a Gardener kind, and that differs from all objects of the output.
pub(super) fn suspect_targets(
    parsed: &ParsedData<'_>,
    rendering: &Rendering,
    sources: &Sources,
    suspicions: &mut Vec<Suspicion>,
) {
    let mut objects = None;
    for patch in parsed.list_patch_entries() {
        let tree = &patch.document.tree;
        let Some(target) = tree.get(patch.root, "target") else { continue };
        // A component can select objects that only other builds have. Through an alias, a correction
        // could also change the name of a file or a URL.
        let is_component =
            tree.root().and_then(|root| string_field(tree, root, "kind")) == Some("Component");
        if !patch.document.readable()
            || is_component
            || tree.ids().any(|node| matches!(tree.node(node).kind, NodeKind::Alias(_)))
        {
            continue;
        }
        let objects = objects.get_or_insert_with(|| list_gardener_objects(rendering, sources));
        let target = Map::at_root(&DataText { root: target.value, ..patch });
        suspicions.extend(suspect_target(&target, objects, sources));
    }
}

/// Lists the values of [`SELECTOR_FIELDS`] for each profile and Shoot.
fn list_gardener_objects(rendering: &Rendering, sources: &Sources) -> Vec<[String; 5]> {
    let mut objects = Vec::new();
    for object in read_output(rendering, sources).iter().flat_map(|text| parse_objects(text)) {
        let read = |pointer| object.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
        let (group, version) = read("/apiVersion").split_once('/').unwrap_or_default();
        if ObjectKind::from_name(read("/kind")).is_some() {
            let [kind, name, namespace] =
                ["/kind", "/metadata/name", "/metadata/namespace"].map(read);
            objects.push([kind, name, group, version, namespace].map(str::to_owned));
        }
    }
    objects
}

/// Corrects a target to the most similar object, and marks the first field that differs.
fn suspect_target(
    target: &Map<'_>,
    objects: &[[String; 5]],
    sources: &Sources,
) -> Option<Suspicion> {
    let read =
        |field| string_field(target.tree, target.node, field).filter(|text| !is_pattern(text));
    let candidates = objects.iter().filter(|[kind, name, ..]| match read("kind") {
        Some(written) => written == kind || near_miss(written, [kind.as_str()]).is_some(),
        None => read("name").is_some_and(|written| near_miss(written, [name.as_str()]).is_some()),
    });
    let (object, differing) = candidates
        .map(|object| (object, list_differing_fields(target, object)))
        .min_by_key(|(object, differing)| {
            (differing.len(), strsim::levenshtein(read("name").unwrap_or_default(), &object[1]))
        })?;
    let mut correction = Vec::new();
    for &position in &differing {
        let index = target.position(SELECTOR_FIELDS[position])?;
        let entry =
            format!("{}: {}", SELECTOR_FIELDS[position], Value::from(object[position].as_str()));
        correction.push(Edit::new(span_entry(target, index, sources), entry));
    }
    let position = *differing.first()?;
    let field = SELECTOR_FIELDS[position];
    let kind = InputMistakeKind::UnmatchedTarget { field, intended: object[position].clone() };
    let suspicion =
        Suspicion::for_node(target, target.tree.get(target.node, field)?.value, kind, correction);
    // Equal fields can be in targets that differ in others.
    Some(Suspicion {
        identity: format!("{} {}", suspicion.identity, target.tree.to_json(target.node)),
        ..suspicion
    })
}

/// Returns positions in [`SELECTOR_FIELDS`].
fn list_differing_fields(target: &Map<'_>, object: &[String; 5]) -> Vec<usize> {
    let mut differing = Vec::new();
    for (position, (field, actual)) in SELECTOR_FIELDS.into_iter().zip(object).enumerate() {
        let Some(written) = string_field(target.tree, target.node, field) else { continue };
        // A target also selects an object by the name that it had before it got a prefix or a suffix.
        let is_renamed = field == "name"
            && actual.contains(written)
            && near_miss(written, [actual.as_str()]).is_none();
        if written != actual && !written.is_empty() && !is_pattern(written) && !is_renamed {
            differing.push(position);
        }
    }
    differing
}

/// Whether a selector uses the syntax of regular expressions, or a variable.
fn is_pattern(selector: &str) -> bool {
    selector.contains(['*', '+', '?', '|', '(', '[', '{', '^', '$', '\\'])
}
