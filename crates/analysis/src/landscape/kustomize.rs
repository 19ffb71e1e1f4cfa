//! Recognises Kustomize patches, which are partial objects: either a `kustomization.yaml` in the
//! input lists them, or they contain a strategic merge directive.

use std::collections::{BTreeSet, HashSet};

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::RecognizedObject;
use cpcap_base::model::shape::{ShapeKind, ShapeProblem};
use cpcap_base::yaml::{NodeValue, Tree, YamlDocument};
use memchr::memmem;

/// The file names that Kustomize accepts for a kustomization.
pub const KUSTOMIZATION_FILE_NAMES: [&str; 3] =
    ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The evidence that an object is a patch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PatchEvidence {
    /// This kustomization file lists it.
    Listed(String),
    /// The object contains this strategic merge directive.
    Directive(String),
}

/// The patch files that a kustomization lists, resolved against its directory.
#[must_use]
pub fn listed_patches(path: &str, text: &str, documents: &[YamlDocument<'_>]) -> BTreeSet<String> {
    let mut files = BTreeSet::new();
    let Some(directory) = find_directory(path) else { return files };
    for document in documents {
        let tree = &document.tree;
        let Some(root) = tree.root() else { continue };
        let root = Cursor::new(tree, text, root);
        let paths =
            |field: &str| root.field(field).list(|entry| *entry.field("path").string()).value;
        let texts = root.field("patchesStrategicMerge").list(|entry| *entry.string()).value;
        let entries = ["patches", "patchesJson6902"].into_iter().flat_map(paths).chain(texts);
        files.extend(
            entries
                .filter(|path| !path.is_empty() && !path.contains('\n'))
                .map(|path| join_paths(directory, path)),
        );
    }
    files
}

/// Joins two paths and removes `.` and `..` components.
pub fn join_paths(directory: &str, path: &str) -> String {
    let root = if directory.starts_with('/') { "/" } else { "" };
    let mut parts: Vec<&str> = Vec::new();
    for part in directory.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    format!("{root}{}", parts.join("/"))
}

/// Normalises a path for comparison with the listed patches.
pub fn normalize_path(path: &str) -> String {
    let (directory, base) = split_path(path);
    join_paths(directory, base)
}

/// Splits a path into directory and file name.
fn split_path(path: &str) -> (&str, &str) {
    match path.rsplit_once('/') {
        Some(("", base)) => ("/", base),
        Some(parts) => parts,
        None => ("", path),
    }
}

/// Whether a key is a strategic merge directive rather than a field.
fn is_directive(key: &str) -> bool {
    matches!(key, "$patch" | "$retainKeys")
        || key.starts_with("$setElementOrder/")
        || key.starts_with("$deleteFromPrimitiveList/")
}

/// The first directive in an object.
pub(super) fn find_directive(
    tree: &Tree<'_>,
    text: &str,
    object: &RecognizedObject<'_>,
) -> Option<String> {
    // Fast path: most objects contain no `$`.
    let bytes = text.as_bytes().get(tree.span(object.node).range());
    memmem::find(bytes.unwrap_or(text.as_bytes()), b"$")?;
    let mut pending = vec![object.node];
    let mut visited = HashSet::new();
    while let Some(node) = pending.pop() {
        if !visited.insert(tree.target(node)) {
            continue;
        }
        match tree.value(node) {
            NodeValue::Mapping => {
                for entry in tree.entries(node) {
                    if is_directive(tree.key(entry.key)) {
                        return Some(tree.key(entry.key).to_owned());
                    }
                    pending.push(entry.value);
                }
            }
            NodeValue::Sequence => pending.extend(tree.items(node)),
            _ => {}
        }
    }
    None
}

/// Drops the unknown-field errors that directives cause.
pub(super) fn remove_directive_problems(problems: &mut Vec<ShapeProblem>) {
    problems.retain(|problem| !matches!(&problem.kind, ShapeKind::UnknownField { name, .. } if is_directive(name)));
}

/// Returns the directory of a kustomization, and `None` for any other file.
pub fn find_directory(path: &str) -> Option<&str> {
    is_kustomization(path).then(|| split_path(path).0)
}

pub fn is_kustomization(path: &str) -> bool {
    KUSTOMIZATION_FILE_NAMES.contains(&split_path(path).1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patch_paths_are_relative_to_the_kustomization() {
        let text = "patches:\n- path: ./a.yaml\n- patch: |-\n    b: c\n- \
            {path: ../base/../b.yaml}\npatchesStrategicMerge:\n- c/d.yaml\n- |\n  e: \
            f\npatchesJson6902:\n- path: g.json\n  target: {kind: Shoot}\nresources:\n- ../base\n";
        let patches = |name: &str| {
            listed_patches(name, text, &cpcap_base::yaml::read(text))
                .into_iter()
                .collect::<Vec<_>>()
        };
        assert_eq!(
            patches("x/y/kustomization.yaml"),
            ["x/b.yaml", "x/y/a.yaml", "x/y/c/d.yaml", "x/y/g.json"]
        );
        assert_eq!(patches("kustomization.yml"), ["../b.yaml", "a.yaml", "c/d.yaml", "g.json"]);
        assert_eq!(
            patches("/x/Kustomization"),
            ["/b.yaml", "/x/a.yaml", "/x/c/d.yaml", "/x/g.json"]
        );
        assert_eq!(patches("x/y/other.yaml"), [""; 0]);
        assert_eq!(normalize_path("x/./a.yaml"), "x/a.yaml");
        assert_eq!(normalize_path("/a.yaml"), "/a.yaml");
    }

    #[test]
    fn patch_paths_match_in_any_directory() {
        let text = "patches: [{path: ./a.yaml}, {path: ../b/a.yaml}]\n";
        for directory in [
            "",
            "x/",
            "x/y/",
            "./x/",
            "../x/",
            "/",
            "/x/",
            "eu:west/",
            "x:y/a:b/",
            "file:///x/",
            "C:/x/",
        ] {
            let patches = listed_patches(
                &format!("{directory}kustomization.yaml"),
                text,
                &cpcap_base::yaml::read(text),
            );
            assert!(
                patches.contains(&normalize_path(&format!("{directory}a.yaml"))),
                "{directory}: {patches:?}"
            );
            assert!(
                patches.contains(&normalize_path(&format!("{directory}../b/a.yaml"))),
                "{directory}: {patches:?}"
            );
        }
    }
}
