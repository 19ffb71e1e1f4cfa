//! Finds the landscapes that a change touches besides the one that `--landscape` selects.

use std::collections::BTreeSet;

use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;

use crate::landscapes::deployers::find_configured;
use crate::landscapes::files::content::is_documentation;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::loading::sources::load_landscape;

/// The landscapes of one revision, and the directory that their paths start at.
#[derive(Clone, Copy)]
pub(crate) struct LandscapeSettings<'s> {
    pub landscapes: &'s [LandscapeConfig],
    pub directory: &'s str,
}

pub(crate) fn list_changed_landscapes(
    original: &ManifestLoader<'_>,
    Revisions { mut old, new }: Revisions<LandscapeSettings<'_>>,
    selected: &str,
) -> Vec<String> {
    let mut sources = Sources::default();
    let cache = original.cache.with_inventories();
    let mut loader = original.snapshot().open(original.head, &mut sources, cache);
    let Some(base) = loader.base_revision() else {
        return Vec::new();
    };
    if new.landscapes.is_empty()
        || original.head.changed_files(base.tree).into_iter().all(is_documentation)
    {
        return Vec::new();
    }
    if old.landscapes.is_empty() {
        old = new;
    }
    let all = old.landscapes.iter().chain(new.landscapes);
    let names: BTreeSet<&String> = all.map(|landscape| &landscape.name).collect();
    let is_changed = |name: &&String| {
        let before = old.landscapes.iter().find(|landscape| landscape.name == **name);
        let after = new.landscapes.iter().find(|landscape| landscape.name == **name);
        let Some((before, after)) = before.zip(after) else {
            return true;
        };
        if before.sources != after.sources || before.variables != after.variables {
            return true;
        }
        // An unchanged build can contain the deployer of a changed one.
        loader.cache.skips_unchanged_jobs =
            after.sources.iter().all(|source| find_configured(source).is_none());
        loader.cache.failures.clear();
        let current =
            load_landscape(&mut loader, original.head_revision(), new.directory, after, false);
        let previous = load_landscape(&mut loader, base, old.directory, before, false);
        current.manifests != previous.manifests
            || loader.cache.failures.iter().any(|failure| failure.is_changed)
    };
    names.into_iter().filter(|name| *name != selected).filter(is_changed).cloned().collect()
}
