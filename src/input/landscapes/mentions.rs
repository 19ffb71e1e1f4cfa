//! Finds references to a profile entry in files that a plain directory search does not evaluate.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use crate::host::CliResult;
use crate::host::paths::{matches_patterns, normalize_path};
use crate::input::landscapes::files::content::names_gardener_kind;
use crate::input::landscapes::rendering::kustomize::Kustomization;
use crate::input::landscapes::scanning::inventory::Scanner;
use crate::input::landscapes::workspace::open_work_tree;
use crate::input::reader::InputReader;
use crate::input::repository::is_hidden;

/// Returns the hidden manifests, patches and chart files in `directory` that contain `name`.
pub(crate) fn find_unevaluated_mentions(
    name: &str,
    directory: &Path,
    reader: &InputReader<'_>,
) -> CliResult<Vec<PathBuf>> {
    let options = reader.options();
    let tree = open_work_tree(directory, options.max_file_size)?;
    let directory = tree.relative_path(&normalize_path(directory)).unwrap_or_default();
    let is_excluded = |path: &str| {
        !reader.exclude().is_empty() && matches_patterns(reader.exclude(), &tree.root.join(path))
    };
    let scanner =
        Scanner { origin: &tree.origin, renderer: None, is_excluded: &is_excluded, listed: &[] };
    let inventory = scanner.scan(&tree, &directory);
    let mentions_name = |text: &str| {
        text.split(|character: char| character.is_whitespace() || "\"':,[]{}".contains(character))
            .any(|word| word == name)
    };
    let roots = inventory.root_kustomizations();
    let roots = roots.filter(|root| inventory.builds_gardener_objects(&tree, root));
    let patches: HashSet<&str> =
        roots.flat_map(Kustomization::fragments).map(String::as_str).collect();
    let mut paths = tree.manifests_in(&directory);
    paths.retain(|path| {
        let is_skipped = !options.no_ignore && is_hidden(&path[directory.len()..]);
        let is_rendered = inventory.is_in_gardener_chart(path)
            || patches.contains(path)
            || inventory.deployers.iter().any(|deployer| deployer.file == *path);
        (is_rendered || is_skipped && names_gardener_kind(&tree.read_lossy(path)))
            && !is_excluded(path)
            && mentions_name(&tree.read_lossy(path))
    });
    Ok(paths.iter().map(|path| tree.root.join(path)).collect())
}
