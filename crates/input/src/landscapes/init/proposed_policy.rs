//! Finds the Shoots for which `cpcap init` suggests `check.create-only` or proposes `check.protect`.

use std::collections::BTreeSet;
use std::fs;

use cpcap_base::model::object::ObjectKind;
use serde_json::Value;

use crate::landscapes::files::content::{kinds_in, object_identities, parse_documents, string_at};
use crate::landscapes::init::proposed_exports::FoundExport;
use crate::repository::{FileTree, is_manifest_name, list_parents, split_path};

/// Returns each directory of examples or tests with Shoots, unless one of those is
/// stored or meant for production. This is a guess from names, which the user has to review.
pub(crate) fn propose_create_only<'t>(
    tree: &FileTree,
    manifests: &[&'t str],
    exports: &[FoundExport<'_>],
) -> Vec<&'t str> {
    let is_stored = |name: &str| {
        exports
            .iter()
            .flat_map(|export| &export.objects)
            .any(|object| object["kind"] == "Shoot" && object["metadata"]["name"] == name)
    };
    let mut candidates = BTreeSet::new();
    let mut running = BTreeSet::new();
    let mut has_other_shoots = false;
    for path in manifests {
        let text = tree.read_lossy(path);
        let has_shoot = kinds_in(&text).any(|kind| kind == "Shoot");
        let Some(directory) = list_parents(path).find(|parent| is_disposable(parent)) else {
            has_other_shoots |= has_shoot;
            continue;
        };
        let has_stored_shoot = object_identities(&text)
            .iter()
            .any(|(kind, _, name)| *kind == ObjectKind::Shoot && is_stored(name));
        if has_stored_shoot || has_production_shoot(&text) {
            running.insert(directory);
        } else if has_shoot {
            candidates.insert(directory);
        }
    }
    // Beside other clusters, `test` is more likely a stage.
    if has_other_shoots {
        running.insert("test");
    }
    candidates.difference(&running).copied().collect()
}

fn is_disposable(directory: &str) -> bool {
    // Further down, as in `clusters/test`, these usually name a stage.
    is_example_directory(directory) || matches!(strip_name(directory), "test" | "ci" | "hack")
}

pub(super) fn is_example_directory(directory: &str) -> bool {
    matches!(strip_name(split_path(directory).1), "example" | "sample" | "testdata" | "e2e")
}

/// Removes a leading dot and a plural ending.
fn strip_name(name: &str) -> &str {
    name.trim_start_matches('.').trim_end_matches('s')
}

pub(crate) fn is_production_shoot(object: &Value) -> bool {
    object["kind"] == "Shoot" && string_at(object, "/spec/purpose") == "production"
}

pub(crate) fn has_production_shoot(text: &str) -> bool {
    text.contains("production") && parse_documents(text).iter().any(is_production_shoot)
}

/// Looks into the files at the top, where an export that git ignores usually is.
pub(crate) fn has_production_export(tree: &FileTree) -> bool {
    let entries = fs::read_dir(&tree.root).into_iter().flatten().flatten();
    let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let ignored = names.filter(|name| is_manifest_name(name) && !tree.contains(name));
    let mut files = ignored.filter_map(|name| tree.read_ignored(&name));
    files.any(|bytes| has_production_shoot(&String::from_utf8_lossy(&bytes)))
}
