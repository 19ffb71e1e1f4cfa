//! Tells sources that read the same definition from releases that render the same object.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::source::FileId;
use cpcap_compare::changed_files::RepeatedManifest;

use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::render::ReleaseId;

/// The manifests that a Helm release renders.
#[derive(Clone)]
pub(crate) struct ReleaseOutput {
    pub id: ReleaseId,
    pub manifests: Vec<InputFile>,
}

/// Adds the manifests of a source to those of the earlier ones. If both have a definition, only
/// one may know its Flux variables, and that one is kept.
pub(crate) fn merge_source(
    loader: &ManifestLoader<'_>,
    manifests: &mut Vec<InputFile>,
    added: Vec<InputFile>,
) {
    let source = |input: InputFile| loader.sources.get(input.file);
    let identify = |input| {
        let source = source(input);
        (source.path(), source.rendered_from().and_then(<[FileId]>::first))
    };
    let count_variables = |input| source(input).text().matches("${").count();
    let earlier: HashMap<_, usize> = manifests.iter().copied().map(identify).zip(0..).collect();
    for input in added {
        match earlier.get(&identify(input)).map(|index| &mut manifests[*index]) {
            Some(known) if count_variables(input) < count_variables(*known) => *known = input,
            Some(known) if count_variables(input) > count_variables(*known) => {}
            _ => manifests.push(input),
        }
    }
}

/// Finds the manifests that several releases render, and that fewer did in the base.
pub(crate) fn find_repeated(
    loader: &mut ManifestLoader<'_>,
    old: &[ReleaseOutput],
    new: &[ReleaseOutput],
) -> Vec<RepeatedManifest> {
    let path = |input: &InputFile| loader.sources.get(input.file).path();
    let mut previous: HashMap<&str, BTreeSet<&ReleaseId>> = HashMap::new();
    for ReleaseOutput { id, manifests } in old {
        for input in manifests {
            previous.entry(path(input)).or_default().insert(id);
        }
    }
    let mut current: BTreeMap<FileId, (InputFile, BTreeSet<&ReleaseId>)> = BTreeMap::new();
    for ReleaseOutput { id, manifests } in new {
        for input in manifests {
            let entry = current.entry(input.file).or_insert((*input, BTreeSet::new()));
            entry.1.insert(id);
        }
    }
    let copies = current.values().filter_map(|(manifest, releases)| {
        let before = previous.get(path(manifest));
        let is_new = |id: &&&ReleaseId| before.is_none_or(|before| !before.contains(**id));
        let copy = releases.iter().rfind(is_new)?;
        let original = releases.iter().find(|id| *id != copy)?;
        (releases.len() > before.map_or(0, BTreeSet::len)).then_some((*manifest, *copy, *original))
    });
    let copies: Vec<_> = copies.collect();
    let head = loader.head_revision();
    let mut read = |id: &ReleaseId| Some(loader.read(head, &id.entry_file, false).ok()?.file);
    let repeated = copies.into_iter().filter_map(|(manifest, copy, original)| {
        Some(RepeatedManifest { manifest, copy: read(copy)?, original: read(original)? })
    });
    repeated.collect()
}
