//! Finds the exports in a directory, and the landscape that `init` proposes each of them for.

use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_analysis::messages::join_truncated;
use cpcap_base::model::object::ObjectKind;
use serde_json::Value;

use crate::exports::is_export_file;
use crate::landscapes::files::content::{parse_documents, string_at};
use crate::landscapes::loading::naming::landscape_name;
use crate::repository::{FileTree, is_manifest_name};

/// The manual's name for any export, so it does not imply a landscape named `live`.
const GENERIC_FILE: &str = "live.yaml";
/// The words that may accompany the name of a landscape, as in `shoots-dev.yaml`.
const GENERIC_WORDS: [&str; 6] =
    ["cloudprofiles", "export", "garden", "profiles", "shoots", "stored"];

pub(crate) struct FoundExport<'t> {
    pub path: &'t str,
    /// Empty if the file is compressed or too large.
    pub objects: Vec<Value>,
}

impl FoundExport<'_> {
    pub(crate) fn may_have(&self, kind: ObjectKind) -> bool {
        self.objects.is_empty() || self.objects.iter().any(|object| object["kind"] == kind.as_str())
    }
}

/// Exports by the name of their landscape.
pub(crate) type AssignedExports<'e> = BTreeMap<&'e str, Vec<&'e FoundExport<'e>>>;

pub(crate) fn find_exports(tree: &FileTree) -> Vec<FoundExport<'_>> {
    let mut paths = tree.files_in("");
    paths.retain(|path| {
        is_manifest_name(path.trim_suffix(".gz"))
            && is_export_file(&tree.root.join(path), 0, &tree.root)
    });
    let read = |path| FoundExport {
        path,
        objects: if is_manifest_name(path) {
            parse_documents(&tree.read_lossy(path))
        } else {
            Vec::new()
        },
    };
    paths.into_iter().map(read).collect()
}

/// Assigns each export to the landscape that its path names, or else to the only one.
pub(crate) fn assign_exports<'e>(
    exports: &'e [FoundExport<'e>],
    landscapes: &[&'e str],
) -> AssignedExports<'e> {
    let mut assigned = AssignedExports::new();
    for export in exports {
        let mut named = landscapes.iter().filter(|name| names_landscape(export.path, name));
        if let (Some(name), None) = (named.next(), named.next())
            && (exports.len() > 1 || export.path != GENERIC_FILE)
        {
            assigned.entry(name).or_default().push(export);
        }
    }
    if let [only] = landscapes
        && !exports.is_empty()
    {
        assigned.entry(only).or_insert_with(|| exports.iter().collect());
    }
    assigned.retain(|_, exports| is_one_garden(exports));
    assigned
}

fn names_landscape(path: &str, name: &str) -> bool {
    path.split('/').any(|part| {
        let stem = landscape_name(part.split('.').next().unwrap_or(part));
        let mut words: Vec<&str> = stem.split(['-', '_']).collect();
        words.retain(|word| !GENERIC_WORDS.contains(word));
        !part.starts_with('.') && (stem == name || words.join("-") == name)
    })
}

/// An object has a different `uid` in each garden.
fn is_one_garden(exports: &[&FoundExport<'_>]) -> bool {
    let mut uids = HashMap::new();
    let mut objects = exports.iter().flat_map(|export| &export.objects);
    objects.all(|object| {
        let identity = ["/kind", "/metadata/namespace", "/metadata/name"]
            .map(|pointer| string_at(object, pointer));
        let uid = string_at(object, "/metadata/uid");
        *uids.entry(identity).or_insert(uid) == uid
    })
}

/// Explains how to configure the exports that have no landscape.
pub(crate) fn describe_unassigned(
    exports: &[FoundExport<'_>],
    assigned: &AssignedExports<'_>,
) -> Option<String> {
    let assigned = assigned.values().flatten();
    let assigned: HashSet<&str> = assigned.map(|export| export.path).collect();
    let paths: Vec<String> = exports
        .iter()
        .filter(|export| !assigned.contains(export.path))
        .map(|export| format!("`{}`", export.path))
        .collect();
    let (subject, object) = match paths.len() {
        0 => return None,
        1 => ("looks like an export and was", "it"),
        _ => ("look like exports and were", "each"),
    };
    Some(format!(
        "{} {subject} left out; add {object} to `stored` in the landscape that it comes from, or to `exclude`",
        join_truncated(&paths, 3, 3)
    ))
}
