//! Notes the new and edited objects of deployers that are too malformed to show what they deploy.

use cpcap_base::coverage::UNRENDERED_EDIT;
use serde_json::Value;

use crate::landscapes::deployers::{Definition, DeployerKind};
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::scanning::inventory::SourceInventory;
use crate::repository::{FileTree, is_manifest_name, is_within};

pub(crate) fn note_malformed_deployers(
    loader: &mut ManifestLoader<'_>,
    base: &FileTree,
    inventory: &SourceInventory,
    directory: &str,
) {
    let head = loader.head;
    for file in head.changed_files(base) {
        if !is_manifest_name(file)
            || !is_within(file, directory)
            || loader.is_excluded(file)
            || inventory.fragments.contains(file)
            || loader.cache.unchecked.contains_key(file)
        {
            continue;
        }
        let text = head.read_lossy(file);
        if !DeployerKind::is_mentioned_in(&text) {
            continue;
        }
        let previous = parse_documents(&base.read_lossy(file));
        for object in parse_documents(&text) {
            if let Some((problem, help)) = find_problem(file, &object)
                && !previous.contains(&object)
                && !is_patched(file, &object, head, inventory)
            {
                loader.note_unreached(file, 1, UNRENDERED_EDIT, &problem, &help);
            }
        }
    }
}

/// Returns the problem and its help.
fn find_problem(file: &str, object: &Value) -> Option<(String, String)> {
    if let Some(definition) = Definition::from_object(file, object) {
        let field = definition.kind.deployer().find_missing_field(definition.kind, object)?;
        let problem =
            format!("has {} without {field}, so what it deploys is unknown", definition.describe());
        return Some((problem, format!("add {field}, or correct its spelling and indentation")));
    }
    let kind = DeployerKind::resembled_by(object)?;
    let problem = format!(
        "has an object with the unknown type `{}` of `{}`, so what it deploys is unknown",
        string_at(object, "/kind").escape_debug(),
        string_at(object, "/apiVersion").escape_debug()
    );
    Some((problem, format!("did you mean `{}` of the API group `{}`?", kind.name, kind.group?)))
}

/// A base may leave fields for its overlays to set.
fn is_patched(file: &str, object: &Value, tree: &FileTree, inventory: &SourceInventory) -> bool {
    let selects_object = |patch: &Definition| {
        DeployerKind::from_object(object) == Some(patch.kind)
            && (patch.name.is_empty() || patch.name == string_at(object, "/metadata/name"))
    };
    let completes_object = |path: &String| {
        let text = tree.read_lossy(path);
        let sets_source = text.contains("source") || text.contains("chart");
        sets_source
            && Definition::find_all(path, &text, &parse_documents(&text)).iter().any(selects_object)
    };
    inventory
        .root_kustomizations()
        .any(|root| root.inputs.contains(file) && root.fragments().any(completes_object))
}
