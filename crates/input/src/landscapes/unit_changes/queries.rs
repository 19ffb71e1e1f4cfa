//! Questions about a deployment unit that several comparisons ask.

use std::collections::HashSet;

use serde_json::Value;

use crate::landscapes::deployers::UnitGap;
use crate::landscapes::files::content::{
    contains_gardener_objects, is_documentation, parse_documents,
};
use crate::landscapes::loading::loaded::LoadedUnit;
use crate::landscapes::loading::loader::ManifestLoader;

pub(crate) fn has_gap(unit: &LoadedUnit, gap: &UnitGap) -> bool {
    unit.gaps.iter().any(|other| other.cause == gap.cause)
}

pub(crate) fn has_other_objects(
    loader: &ManifestLoader<'_>,
    unit: &LoadedUnit,
    other: &LoadedUnit,
) -> bool {
    let list_unshared = |unit: &LoadedUnit, other: &LoadedUnit| {
        let shared: HashSet<_> = other.manifests.iter().map(|input| input.file).collect();
        let files = unit.manifests.iter().filter(|input| !shared.contains(&input.file));
        let documents =
            files.flat_map(|input| parse_documents(loader.sources.get(input.file).text()));
        let mut objects: Vec<String> = documents.map(|object| object.to_string()).collect();
        objects.retain(|text| contains_gardener_objects(text));
        objects.extend(unit.children.iter().map(Value::to_string));
        objects.sort_unstable();
        objects
    };
    list_unshared(unit, other) != list_unshared(other, unit)
}

/// Returns an edited file in one of `paths`.
pub(crate) fn find_edit(loader: &ManifestLoader<'_>, paths: &[String]) -> Option<String> {
    let trees = std::iter::once(loader.head).chain(loader.base);
    trees
        .flat_map(|tree| paths.iter().flat_map(|path| tree.files_in(path)))
        .find(|file| {
            !is_documentation(file) && !loader.is_excluded(file) && loader.has_changed_data(file)
        })
        .map(str::to_owned)
}
