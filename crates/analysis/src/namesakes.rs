//! Finds the stored Shoots that a manifest may describe if the deployer supplies its name or
//! namespace.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::source::Sources;
use cpcap_base::yaml::scan_placeholders;

use crate::landscape::{DecodedObject, Landscape};
use crate::messages::{join_truncated, quoted};

const MAX_LISTED: usize = 3;

/// Whether the deployer supplies the namespace, as a default or as a variable.
pub fn lacks_namespace(shoot: &DecodedObject<'_>) -> bool {
    let namespace = shoot.object.namespace();
    let is_name = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    matches!(namespace, "" | "default") || !namespace.bytes().all(is_name)
}

/// Returns the text before the first and after the last placeholder in the name, if it has any.
fn split_variable_name<'a>(shoot: &DecodedObject<'a>) -> Option<(&'a str, &'a str)> {
    let name = *shoot.object.meta.name;
    let mut ranges = scan_placeholders(name).map(|placeholder| placeholder.range);
    let first = ranges.next()?;
    let end = ranges.last().map_or(first.end, |last| last.end);
    Some((&name[..first.start], &name[end..]))
}

/// Whether the deployer supplies the name, or part of it.
pub fn lacks_name(shoot: &DecodedObject<'_>) -> bool {
    split_variable_name(shoot).is_some()
}

/// Returns the field of `metadata` that keeps a manifest from matching a stored Shoot.
pub fn find_unknown_key(shoot: &DecodedObject<'_>) -> &'static str {
    if lacks_name(shoot) { "name" } else { "namespace" }
}

/// Says how to tell cpcap the value of the field that [`find_unknown_key`] returns.
pub fn advise_key(shoot: &DecodedObject<'_>, sources: &Sources) -> &'static str {
    if lacks_name(shoot) {
        "give the placeholder in the name a value in the `variables` of a landscape in \
             .cpcap.yaml"
    } else {
        advise_namespace(shoot, sources)
    }
}

/// Says how to tell cpcap the namespace of a Shoot.
pub fn advise_namespace(shoot: &DecodedObject<'_>, sources: &Sources) -> &'static str {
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
pub struct StoredNamesakes<'a>(BTreeMap<&'a str, Vec<&'a DecodedObject<'a>>>);

impl<'a> StoredNamesakes<'a> {
    pub fn new(items: impl Iterator<Item = &'a DecodedObject<'a>>, sources: &Sources) -> Self {
        let mut by_name: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for item in items.filter(|item| item.is_shoot() && item.is_stored_state(sources)) {
            let name = *item.object.meta.name;
            by_name.entry(name).or_default().push(item);
        }
        Self(by_name)
    }

    /// Those that have the name of `shoot`, in any project.
    pub fn of(&self, shoot: &DecodedObject<'_>) -> &[&'a DecodedObject<'a>] {
        let namesakes = self.0.get(*shoot.object.meta.name);
        namesakes.map_or(&[][..], Vec::as_slice)
    }

    /// Those that may be the same Shoot.
    pub fn find_candidates(&self, shoot: &DecodedObject<'_>) -> Vec<&'a DecodedObject<'a>> {
        let mut candidates = self.of(shoot).to_vec();
        candidates.retain(|other| lacks_namespace(shoot) || lacks_namespace(other));
        candidates
    }

    /// Those whose name the placeholders in the name of `shoot` can produce, if it has any.
    fn find_instances(&self, shoot: &DecodedObject<'a>) -> Option<Vec<&'a DecodedObject<'a>>> {
        let (prefix, suffix) = split_variable_name(shoot)?;
        let instances = self.0.range(prefix..);
        let instances = instances
            .map_while(|(name, shoots)| Some((name.strip_prefix(prefix)?, shoots)))
            .filter(|(rest, _)| rest.ends_with(suffix))
            .flat_map(|(_, shoots)| shoots.iter().copied())
            .filter(|other| {
                lacks_namespace(shoot) || other.object.namespace() == shoot.object.namespace()
            });
        Some(instances.collect())
    }
}

/// Explains why a manifest was not matched with one of the stored `candidates`.
pub fn describe_candidates(shoot: &DecodedObject<'_>, candidates: &[&DecodedObject<'_>]) -> String {
    let names = candidates.iter().map(|other| quoted(&other.object.qualified()));
    format!(
        "without the {}, cpcap cannot tell whether this is {} {}",
        find_unknown_key(shoot),
        match candidates {
            [_] => "the live Shoot",
            _ => "one of the live Shoots",
        },
        join_truncated(names, MAX_LISTED, MAX_LISTED)
    )
}

/// A manifest that matches no stored Shoot, but may describe one.
pub struct UnmatchedShoot<'a> {
    pub manifest: &'a DecodedObject<'a>,
    pub candidates: Vec<&'a DecodedObject<'a>>,
}

/// Lists such manifests in `input`. `exports` are the stored objects that were taken out of the
/// landscapes because they have a manifest.
pub fn find_unmatched_shoots<'a>(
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
        let instances = namesakes.find_instances(manifest);
        let candidates = instances.unwrap_or_else(|| namesakes.find_candidates(manifest));
        let is_matched = candidates.iter().any(|other| other.key() == manifest.key());
        (!candidates.is_empty() && !is_matched).then_some(UnmatchedShoot { manifest, candidates })
    });
    unmatched.collect()
}
