//! Finds the stored Shoots that a manifest may describe if the deployer supplies its namespace.

use std::collections::{HashMap, HashSet};

use crate::analysis::landscape::{DecodedObject, Landscape};
use crate::analysis::messages::{join_truncated, quoted};
use crate::base::source::Sources;
use crate::base::yaml::scan_placeholders;

const MAX_LISTED: usize = 3;

/// Whether the deployer supplies the namespace, as a default or as a variable.
pub(crate) fn lacks_namespace(shoot: &DecodedObject<'_>) -> bool {
    let namespace = shoot.object.namespace();
    let is_name = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    matches!(namespace, "" | "default") || !namespace.bytes().all(is_name)
}

/// Says how to tell cpcap the namespace of a Shoot.
pub(crate) fn advise_namespace(shoot: &DecodedObject<'_>, sources: &Sources) -> &'static str {
    let mut inputs = shoot.source.rendered_from().unwrap_or_default().iter();
    // A deployer's own object names the namespace of its release.
    let is_helm_source = shoot.membership(sources).is_none()
        && inputs.any(|file| sources.get(*file).path().ends_with("Chart.yaml"));
    match shoot.object.namespace() {
        "" | "default" if is_helm_source => {
            "set `namespace` in the `helm` source in .cpcap.yaml to the namespace of the release"
        }
        namespace if scan_placeholders(namespace).next().is_some() => {
            "give the placeholder in the namespace a value in the `variables` of a landscape in \
             .cpcap.yaml"
        }
        _ => "set `metadata.namespace` to the namespace that the Shoot is deployed to",
    }
}

/// The stored Shoots that have no manifest, by name.
pub(crate) struct StoredNamesakes<'a>(HashMap<&'a str, Vec<&'a DecodedObject<'a>>>);

impl<'a> StoredNamesakes<'a> {
    pub(crate) fn new(
        items: impl Iterator<Item = &'a DecodedObject<'a>>,
        sources: &Sources,
    ) -> Self {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::new();
        for item in items.filter(|item| item.is_shoot() && item.is_stored_state(sources)) {
            let name = *item.object.meta.name;
            by_name.entry(name).or_default().push(item);
        }
        Self(by_name)
    }

    /// Those that have the name of `shoot`, in any project.
    pub(crate) fn of(&self, shoot: &DecodedObject<'_>) -> &[&'a DecodedObject<'a>] {
        let namesakes = self.0.get(*shoot.object.meta.name);
        namesakes.map_or(&[][..], Vec::as_slice)
    }

    /// Those that may be the same Shoot.
    pub(crate) fn find_candidates(&self, shoot: &DecodedObject<'_>) -> Vec<&'a DecodedObject<'a>> {
        let mut candidates = self.of(shoot).to_vec();
        candidates.retain(|other| lacks_namespace(shoot) || lacks_namespace(other));
        candidates
    }
}

/// Explains why a manifest was not matched with one of the stored `candidates`.
pub(crate) fn describe_candidates(candidates: &[&DecodedObject<'_>]) -> String {
    let names = candidates.iter();
    let names = names.map(|other| quoted(&other.object.qualified()));
    format!(
        "without the namespace, cpcap cannot tell whether this is the stored Shoot {}",
        join_truncated(names, MAX_LISTED, MAX_LISTED)
    )
}

/// A manifest that matches no stored Shoot, but may describe one.
pub(crate) struct UnmatchedShoot<'a> {
    pub manifest: &'a DecodedObject<'a>,
    pub candidates: Vec<&'a DecodedObject<'a>>,
}

/// Lists such manifests in `input`. `exports` are the stored objects that were taken out of the
/// landscapes because they have a manifest.
pub(crate) fn find_unmatched_shoots<'a>(
    input: &'a Landscape<'a>,
    context: &'a Landscape<'a>,
    exports: &'a [DecodedObject<'a>],
    sources: &Sources,
) -> Vec<UnmatchedShoot<'a>> {
    if sources.deployment().stored_files.is_empty() {
        return Vec::new();
    }
    let matched = [exports, input.other_forms(), context.other_forms()];
    let matched = matched.into_iter().flatten().map(DecodedObject::key);
    let matched: HashSet<_> = matched.collect();
    let is_unmatched = |item: &&DecodedObject<'_>| !matched.contains(&item.key());
    let items = input.items.iter().chain(&context.items);
    let namesakes = StoredNamesakes::new(items.filter(is_unmatched), sources);
    let manifests = input.items.iter().filter(is_unmatched).filter(|item| {
        item.is_shoot() && !item.is_stored_state(sources) && !item.is_create_only(sources)
    });
    let unmatched = manifests.filter_map(|manifest| {
        let candidates = namesakes.find_candidates(manifest);
        let is_matched = candidates.iter().any(|other| other.key() == manifest.key());
        (!candidates.is_empty() && !is_matched).then_some(UnmatchedShoot {
            manifest,
            candidates,
        })
    });
    unmatched.collect()
}
