//! Decides whether the commits that only the target branch has can affect the result.

use std::collections::{BTreeSet, HashSet};
use std::rc::Rc;

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::analysis::messages::pluralize;
use crate::base::coverage::{TARGET_CHANGED, TARGET_MOVED};
use crate::base::progress::{Count, Step};
use crate::base::revisions::Revisions;
use crate::base::source::Sources;
use crate::input::landscapes::assembly::discovery::discover;
use crate::input::landscapes::coverage::other_landscapes::LandscapeSettings;
use crate::input::landscapes::files::content::{is_documentation, string_at};
use crate::input::landscapes::files::mentions::Mentions;
use crate::input::landscapes::files::outline::DocumentOutline;
use crate::input::landscapes::loading::loader::ManifestLoader;
use crate::input::landscapes::loading::loader::cache::LoaderCache;
use crate::input::landscapes::loading::sources::load_landscape;
use crate::input::landscapes::scanning::inventory::ReferencedNames;
use crate::input::repository::{FileTree, NewerCommits, is_within};

/// Why the result of the merge may differ.
pub(crate) enum TargetChange {
    /// The kind and the name of a changed object.
    Object(String),
    /// A changed file may define or feed an object once the branches are merged.
    Unknown,
}

pub(crate) fn note_moved_target(
    loader: &mut ManifestLoader<'_>,
    commits: &NewerCommits,
    change: Option<&TargetChange>,
) {
    let branch = &commits.tip.label;
    let (code, event) = match change {
        None => (TARGET_MOVED, "has moved".to_owned()),
        Some(TargetChange::Object(name)) => {
            (TARGET_CHANGED, format!("has moved, and changes {name}"))
        }
        Some(TargetChange::Unknown) => {
            (TARGET_CHANGED, "has moved, and may change a Gardener object".to_owned())
        }
    };
    let message = format!(
        "{branch} {event}: this branch is {} behind, so the result of the merge was not checked",
        pluralize(commits.count, "commit")
    );
    let help = format!("rebase on {branch} or merge it, and run the check again");
    loader.add_note("", code, message, &help);
}

/// Compares the objects of the merge base with those of the `tip` of the target branch.
pub(crate) fn find_target_change(
    original: &ManifestLoader<'_>,
    tip: &FileTree,
    settings: Revisions<LandscapeSettings<'_>>,
    selected: Option<&str>,
    referenced: &ReferencedNames,
) -> Option<TargetChange> {
    let base = original.base?;
    let mut paths = tip.changed_files(base);
    paths.retain(|path| !is_documentation(path) || original.cache.rendered_paths.contains(*path));
    if paths.is_empty() {
        return None;
    }
    let step = Step::start("reading the target branch");
    step.set_count(Count::Renders(0));
    let mut cache = LoaderCache::default();
    cache.referenced = original.cache.referenced.clone();
    cache.configured_releases = Rc::clone(&original.cache.configured_releases);
    cache.outputs.clone_from(&original.cache.outputs);
    let mut sources = Sources::default();
    let mut loader = original.fork(tip, &mut sources, cache);
    let Some(landscapes) = load_manifests(&mut loader, settings, selected) else {
        return Some(TargetChange::Unknown);
    };
    // These include exports, and templates that cpcap cannot evaluate.
    let is_unread_object = |path: &&str| {
        let is_export = loader.ignored.iter().any(|ignored| is_within(path, ignored));
        let may_have_object = |tree: &FileTree| {
            tree.contains(path)
                && tree.read(path).map_or(is_export, |bytes| {
                    Mentions::read(&String::from_utf8_lossy(&bytes)).gardener.suggest_object()
                })
        };
        (is_export || selected.is_none() && !loader.is_excluded(path))
            && !loader.cache.loaded_paths.contains(*path)
            && !loader.cache.rendered_paths.contains(*path)
            && (may_have_object(tip) || may_have_object(base))
    };
    if loader.cache.failures.iter().any(|failure| failure.is_changed) {
        return Some(TargetChange::Unknown);
    }
    landscapes
        .iter()
        .find_map(|manifests| {
            find_changed_object(&manifests.old, &manifests.new, referenced, loader.sources)
        })
        .or_else(|| {
            let may_differ =
                paths.iter().any(is_unread_object) || edit_same_source(original, &loader, &paths);
            may_differ.then_some(TargetChange::Unknown)
        })
}

/// Whether both branches edit inputs of one chart or kustomization. An edit without an effect on
/// the target, such as one in a branch of a template, can have one together with the change.
fn edit_same_source(
    change: &ManifestLoader<'_>,
    target: &ManifestLoader<'_>,
    target_paths: &[&str],
) -> bool {
    let Some(base) = change.base else { return false };
    let cache = &change.cache;
    let list_sources = |loader: &ManifestLoader<'_>, paths: &[&str]| -> HashSet<_> {
        paths
            .iter()
            .filter(|path| cache.object_inputs.contains_key(**path) && !is_documentation(path))
            .filter(|path| loader.has_changed_data(path))
            .map(|path| cache.consumers.get(*path))
            .collect()
    };
    !list_sources(change, &change.head.changed_files(base))
        .is_disjoint(&list_sources(target, target_paths))
}

/// Returns the manifests of each landscape.
fn load_manifests(
    loader: &mut ManifestLoader<'_>,
    settings: Revisions<LandscapeSettings<'_>>,
    selected: Option<&str>,
) -> Option<Vec<Revisions<Vec<InputFile>>>> {
    let is_selected = |name: Option<&str>| selected.is_none() || name == selected;
    if settings.iter().all(|settings| settings.landscapes.is_empty()) {
        let mut found = discover(loader, &[String::new()]).ok()?;
        found.retain(|landscape| is_selected(landscape.name()));
        return Some(
            found
                .into_iter()
                .map(|landscape| Revisions::new(landscape.old, landscape.new))
                .collect(),
        );
    }
    let configured = settings.iter().flat_map(|settings| settings.landscapes);
    let names: BTreeSet<&String> = configured.map(|landscape| &landscape.name).collect();
    let mut landscapes = Vec::new();
    for name in names.into_iter().filter(|name| is_selected(Some(name))) {
        let mut manifests = Revisions::<Vec<InputFile>>::default();
        for revision in loader.revisions() {
            let side = revision.side();
            let own = settings[side];
            if let Some(landscape) = own.landscapes.iter().find(|landscape| landscape.name == *name)
            {
                manifests[side] =
                    load_landscape(loader, revision, own.directory, landscape, false).manifests;
                loader.add_embedded(&mut manifests[side]);
            }
        }
        landscapes.push(manifests);
    }
    Some(landscapes)
}

/// Compares parsed objects, so that neither a comment nor a moved file counts.
pub(crate) fn find_changed_object(
    old: &[InputFile],
    new: &[InputFile],
    referenced: &ReferencedNames,
    sources: &Sources,
) -> Option<TargetChange> {
    let read = |own: &[InputFile], others: &[InputFile]| -> Vec<Value> {
        let shared: HashSet<_> = others.iter().map(|input| input.file).collect();
        own.iter()
            .filter(|input| !shared.contains(&input.file))
            .flat_map(|input| DocumentOutline::read_all(sources.get(input.file).text(), &|_| true))
            .filter(|document| may_affect_shoots(&document.object, referenced))
            .map(|document| document.object)
            .collect()
    };
    let objects = Revisions::new(read(old, new), read(new, old));
    let sets = objects.as_ref().map(|objects| objects.iter().collect::<HashSet<_>>());
    let changed = objects.iter().flatten().find(|object| {
        object.is_null() || !sets.old.contains(object) || !sets.new.contains(object)
    })?;
    Some(match changed["kind"].as_str() {
        Some(kind) => {
            TargetChange::Object(format!("{kind} {}", string_at(changed, "/metadata/name")))
        }
        None => TargetChange::Unknown,
    })
}

/// Besides the three kinds, that includes bindings, Seeds, Projects and what a Shoot refers to.
fn may_affect_shoots(object: &Value, referenced: &ReferencedNames) -> bool {
    object.is_null()
        || Mentions::read_groups(&object["apiVersion"].to_string()).has_gardener_group
        || referenced
            .iter()
            .any(|(kind, name)| object["kind"] == *kind && object["metadata"]["name"] == *name)
}
