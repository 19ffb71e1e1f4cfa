//! Combines the sources that `init` finds into landscapes, and abbreviates them with patterns.
//!
//! Sources that define different objects become one landscape, named `garden`. Those that define
//! the same object are named after their directory or values file. Each Argo CD destination is a
//! landscape of its own.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::config::file::ManifestSource;
use cpcap_base::model::object::ObjectKind;

use crate::landscapes::files::content::ObjectIdentity;
use crate::landscapes::loading::globs::{expand_source, with_values_file};
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::naming::landscape_name;
use crate::repository::{is_pattern, split_path};

/// The name of a landscape that is made of unrelated directories.
const COMBINED_NAME: &str = "garden";
const WORD_SEPARATORS: [char; 3] = ['-', '_', '.'];

pub(crate) struct ProposedLandscape {
    pub name: String,
    pub sources: Vec<ManifestSource>,
    /// The rendered objects. Empty if the renderer is not installed.
    pub objects: BTreeSet<ObjectIdentity>,
}

impl ProposedLandscape {
    pub(crate) fn has(&self, kind: ObjectKind) -> bool {
        self.objects.iter().any(|object| object.0 == kind)
    }

    /// A deployer's source stands for a cluster, and an untried one may define anything.
    fn is_mergeable(&self) -> bool {
        !self.objects.is_empty() && self.sources.iter().all(|source| own_path(source).is_some())
    }

    /// The directory that contains its only source.
    fn parent(&self) -> Option<&str> {
        let [source] = &self.sources[..] else {
            return None;
        };
        let (directory, name) = split_path(own_path(source)?);
        // In `live/web/values.yaml`, the directory names the cluster.
        Some(match name.split_once('.') {
            Some(("values", "yaml" | "yml")) => split_path(directory).0,
            _ => directory,
        })
    }
}

/// The path that tells a source from its siblings.
fn own_path(source: &ManifestSource) -> Option<&str> {
    match source {
        ManifestSource::Path(path) | ManifestSource::Kustomize(path) => Some(path),
        ManifestSource::Helm(release) => Some(release.values.last().unwrap_or(&release.chart)),
        ManifestSource::Flux(_) | ManifestSource::ArgoCd { .. } => None,
    }
}

/// Returns `source` with another [`own_path`], if that can be a pattern.
fn with_own_path(source: &ManifestSource, path: String) -> Option<ManifestSource> {
    match source {
        ManifestSource::Path(_) => Some(ManifestSource::Path(path)),
        ManifestSource::Kustomize(_) => Some(ManifestSource::Kustomize(path)),
        ManifestSource::Helm(release) => {
            Some(with_values_file(release, release.values.len().checked_sub(1)?, path))
        }
        ManifestSource::Flux(_) | ManifestSource::ArgoCd { .. } => None,
    }
}

/// Names are unique within a landscape, so only sources that define the same object must stay apart.
pub(crate) fn group_landscapes(landscapes: &mut Vec<ProposedLandscape>) {
    merge_siblings(landscapes);
    merge_independent(landscapes, &|landscape| !landscape.has(ObjectKind::CloudProfile));
    share_partial_landscapes(landscapes, ObjectKind::CloudProfile, ObjectKind::Shoot);
    share_partial_landscapes(landscapes, ObjectKind::Shoot, ObjectKind::CloudProfile);
    merge_independent(landscapes, &|_| true);
}

/// Returns the objects that several of the landscapes define.
fn find_repeated<'l>(
    landscapes: impl IntoIterator<Item = &'l ProposedLandscape>,
) -> BTreeSet<ObjectIdentity> {
    let mut seen = HashSet::new();
    let objects = landscapes.into_iter().flat_map(|landscape| &landscape.objects);
    objects.filter(|object| !seen.insert(*object)).cloned().collect()
}

/// Turns `canary/{a,b}` and `live/{a,b}` into the landscapes `canary` and `live`.
fn merge_siblings(landscapes: &mut Vec<ProposedLandscape>) {
    let repeated = find_repeated(landscapes.iter());
    let mut by_parent: BTreeMap<&str, Vec<&ProposedLandscape>> = BTreeMap::new();
    for landscape in landscapes.iter().filter(|landscape| landscape.is_mergeable()) {
        if let Some(parent) = landscape.parent() {
            by_parent.entry(parent).or_default().push(landscape);
        }
    }
    by_parent.retain(|_, siblings| {
        siblings.len() > 1
            && find_repeated(siblings.iter().copied()).is_empty()
            && siblings.iter().any(|sibling| !sibling.objects.is_disjoint(&repeated))
    });
    let parents: Vec<String> = by_parent.into_keys().map(str::to_owned).collect();
    for parent in parents {
        merge(landscapes, &landscape_name(split_path(&parent).1), &|landscape| {
            landscape.is_mergeable() && landscape.parent() == Some(&parent)
        });
    }
}

/// Merges the selected landscapes that define nothing which another defines.
fn merge_independent(
    landscapes: &mut Vec<ProposedLandscape>,
    is_selected: &dyn Fn(&ProposedLandscape) -> bool,
) {
    let repeated = find_repeated(landscapes.iter());
    merge(landscapes, COMBINED_NAME, &|landscape| {
        landscape.is_mergeable()
            && is_selected(landscape)
            && landscape.objects.is_disjoint(&repeated)
    });
}

/// Replaces the selected landscapes with one, if there are several.
fn merge(
    landscapes: &mut Vec<ProposedLandscape>,
    name: &str,
    is_selected: &dyn Fn(&ProposedLandscape) -> bool,
) {
    if landscapes.iter().filter(|landscape| is_selected(landscape)).count() < 2 {
        return;
    }
    let mut sources = Vec::new();
    let mut objects = BTreeSet::new();
    for mut part in landscapes.extract_if(.., |landscape| is_selected(landscape)) {
        sources.append(&mut part.sources);
        objects.append(&mut part.objects);
    }
    let is_free = |name: &String| landscapes.iter().all(|landscape| landscape.name != *name);
    let name = list_names(name).find(is_free).unwrap_or_default();
    landscapes.push(ProposedLandscape { name, sources, objects });
}

/// Returns `name`, `name-2`, `name-3` and so on.
pub(crate) fn list_names(name: &str) -> impl Iterator<Item = String> {
    let numbered = (2_usize..).map(move |number| format!("{name}-{number}"));
    std::iter::once(name.to_owned()).chain(numbered)
}

/// Moves each landscape that has objects of `kind` but not of `other`, and that defines nothing which
/// another defines, into the landscapes that lack `kind`.
fn share_partial_landscapes(
    landscapes: &mut Vec<ProposedLandscape>,
    kind: ObjectKind,
    other: ObjectKind,
) {
    let is_receiver = |landscape: &ProposedLandscape| landscape.has(other) && !landscape.has(kind);
    if !landscapes.iter().any(is_receiver) {
        return;
    }
    let is_shared = |landscape: &ProposedLandscape| {
        let overlaps = landscapes
            .iter()
            .filter(|candidate| !candidate.objects.is_disjoint(&landscape.objects));
        landscape.has(kind) && !landscape.has(other) && overlaps.count() == 1
    };
    let names: HashSet<String> = landscapes
        .iter()
        .filter(|landscape| is_shared(landscape))
        .map(|landscape| landscape.name.clone())
        .collect();
    let halves: Vec<_> =
        landscapes.extract_if(.., |landscape| names.contains(&landscape.name)).collect();
    for landscape in landscapes.iter_mut().filter(|landscape| is_receiver(landscape)) {
        for half in &halves {
            landscape.sources.extend_from_slice(&half.sources);
            landscape.objects.extend(half.objects.iter().cloned());
        }
    }
}

/// Replaces sources that differ in one part of their path with a pattern that matches exactly
/// those. It may also match the `untried` paths.
pub(crate) fn abbreviate_sources(
    loader: &ManifestLoader<'_>,
    mut sources: Vec<ManifestSource>,
    untried: &HashSet<String>,
) -> Vec<ManifestSource> {
    let mut index = 0;
    let mut rejected = Vec::new();
    while index < sources.len() {
        for pattern in list_patterns(&sources[index]) {
            if rejected.contains(&pattern) {
                continue;
            }
            let mut matches = expand_source(loader, loader.head, "", &pattern).unwrap_or_default();
            matches.retain(|source| own_path(source).is_none_or(|path| !untried.contains(path)));
            let remaining = &sources[index..];
            if matches.len() > 1
                && matches.contains(&sources[index])
                && matches.iter().all(|source| remaining.contains(source))
            {
                sources[index] = pattern;
                sources.retain(|source| !matches.contains(source));
                break;
            }
            rejected.push(pattern);
        }
        index += 1;
    }
    sources
}

/// Lists the patterns with one wildcard that match a source: those for its last part first, and for
/// each part the broadest first.
fn list_patterns(source: &ManifestSource) -> Vec<ManifestSource> {
    let path = own_path(source).filter(|path| !is_pattern(path));
    let parts: Vec<&str> = path.into_iter().flat_map(|path| path.split('/')).collect();
    let mut patterns = Vec::new();
    for (index, part) in parts.iter().enumerate().rev() {
        let extension = [".yaml", ".yml", ".json"].into_iter().find(|end| part.ends_with(end));
        let extension = extension.unwrap_or_default();
        let stem = &part[..part.len() - extension.len()];
        let mut variants = vec![format!("*{extension}")];
        for (offset, _) in stem.match_indices(WORD_SEPARATORS) {
            variants.push(format!("{}*{extension}", &stem[..=offset]));
            variants.push(format!("*{}", &part[offset..]));
        }
        for variant in &variants {
            let path = [&parts[..index], &[variant.as_str()], &parts[index + 1..]].concat();
            patterns.extend(with_own_path(source, path.join("/")));
        }
    }
    patterns
}
