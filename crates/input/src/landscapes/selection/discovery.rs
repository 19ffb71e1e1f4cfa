//! Discovers as much of a repository without `landscapes` as the selected paths need.
//!
//! A directory stands for what it builds. A file stands for what it becomes in every build that reads
//! it. Other jobs run only if they may make a profile that those objects refer to.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_base::source::FileId;
use cpcap_host::CliResult;

use super::references::list_missing_profiles;
use super::selected::SelectedPaths;
use super::{LandscapeQuery, is_loaded};
use crate::landscapes::deployers::has_deployer_marker;
use crate::landscapes::loading::job_filter::{JobFilter, WantedObject};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::path_selection::PathSelection;
use crate::landscapes::rendering::kustomize::Kustomization;
use crate::landscapes::workspace::Workspace;
use crate::repository::{FileTree, is_manifest_name, is_within, list_parents};

/// With `runs_all`, every job in the searched directories runs.
pub(super) fn load_for_paths(
    workspace: &mut Workspace<'_>,
    paths: &SelectedPaths<'_>,
    query: LandscapeQuery<'_>,
    runs_all: bool,
) -> CliResult<Vec<LandscapeManifests>> {
    let tree = workspace.loader.head;
    let context = SelectedPaths::new(query.context, tree);
    let mut directories = [&paths.directories[..], &context.directories].concat();
    let mut named: BTreeSet<String> =
        [&paths.directories[..], &paths.files, &context.files].concat().into_iter().collect();
    // Context that has the paths themselves is only searched for what they lack.
    let encloses = |outer: &&String| {
        paths.directories.iter().chain(&paths.files).any(|path| is_within(path, outer))
    };
    named.extend(context.directories.iter().filter(|outer| !encloses(outer)).cloned());
    if directories.is_empty() || is_any_built_elsewhere(&named, &directories, tree) {
        directories = vec![String::new()];
    }
    remove_nested(&mut directories);
    let inputs = named.iter().flat_map(|path| tree.files_in(path));
    let mut filter = JobFilter {
        paths: inputs.map(|path| tree.real_path(path).to_owned()).collect(),
        admits_all: runs_all || named.contains(""),
        ..JobFilter::default()
    };
    workspace.loader.cache.selection = PathSelection {
        paths: (!filter.admits_all).then_some(named),
        scope: find_scope(&directories, tree),
        ..PathSelection::default()
    };
    loop {
        let loader = &mut workspace.loader;
        // The output of one job can define another.
        filter.admits_all |= !loader.inventory(loader.head_revision(), "").deployers.is_empty();
        loader.cache.filter = (!filter.admits_all).then(|| filter.clone());
        let landscapes = workspace.load_rendered(&directories)?;
        let can_widen = query.needs_profiles && directories != [""];
        if filter.admits_all && !can_widen {
            return Ok(landscapes);
        }
        let missing = list_missing(&landscapes, paths, query.read, workspace);
        let widens = can_widen && !missing.everywhere.is_empty();
        let count = filter.objects.len();
        filter.objects.extend(missing.in_output);
        filter.objects.extend(missing.everywhere);
        let cache = &mut workspace.loader.cache;
        if !widens && (filter.objects.len() == count || !cache.has_skipped_jobs) {
            return Ok(landscapes);
        }
        cache.restart(cache.with_inventories());
        if widens {
            directories = vec![String::new()];
            cache.selection.scope = None;
            cache.inventories.clear();
            cache.inline_files = None;
        }
    }
}

/// The profiles and parents that the selected objects refer to.
#[derive(Default)]
struct MissingProfiles {
    everywhere: BTreeSet<WantedObject>,
    /// Those that no job has made. A plain file of that name may be meant for other Shoots.
    in_output: BTreeSet<WantedObject>,
}

fn list_missing(
    landscapes: &[LandscapeManifests],
    paths: &SelectedPaths<'_>,
    read: &[InputFile],
    workspace: &Workspace<'_>,
) -> MissingProfiles {
    let loader = &workspace.loader;
    let sources = &*loader.sources;
    let candidates: HashSet<FileId> = paths.find_manifests(landscapes, sources).list_candidates();
    let manifests = landscapes.iter().flat_map(|landscape| landscape.new.iter().copied());
    let (mut selected, mut others): (Vec<_>, Vec<_>) =
        manifests.partition(|input| candidates.contains(&input.file));
    let mut output = others.clone();
    output.retain(|input| sources.get(input.file).rendered_from().is_some());
    for input in read {
        let path = sources.get(input.file).path();
        if !is_loaded(loader, path) {
            let list = if paths.has_file(path) { &mut selected } else { &mut others };
            list.push(*input);
        }
    }
    MissingProfiles {
        everywhere: list_missing_profiles(&selected, &others, sources),
        in_output: list_missing_profiles(&selected, &output, sources),
    }
}

/// Whether a named file is outside the `directories`, and is no input of a kustomization in them.
fn is_any_built_elsewhere(
    named: &BTreeSet<String>,
    directories: &[String],
    tree: &FileTree,
) -> bool {
    let mut outside: Vec<&String> = named.iter().collect();
    outside.retain(|path| !directories.iter().any(|directory| is_within(path, directory)));
    if outside.is_empty() {
        return false;
    }
    let inputs = list_inputs(directories, tree);
    outside.iter().any(|path| !inputs.contains(*path) && is_below_kustomization(path, tree))
}

fn is_below_kustomization(path: &str, tree: &FileTree) -> bool {
    list_parents(path).any(|directory| Kustomization::find(tree, directory).is_some())
}

/// Limits the search for sources to the `directories`, unless a deployer can lead out of them.
fn find_scope(directories: &[String], tree: &FileTree) -> Option<Vec<String>> {
    let may_deploy =
        |path: &String| is_manifest_name(path) && has_deployer_marker(&tree.read_lossy(path));
    let is_closed = directories != [""] && !list_inputs(directories, tree).iter().any(may_deploy);
    is_closed.then(|| directories.to_vec())
}

/// Lists the files in `directories`, and those that their kustomizations read.
fn list_inputs(directories: &[String], tree: &FileTree) -> BTreeSet<String> {
    let mut inputs = BTreeSet::new();
    for path in directories.iter().flat_map(|directory| tree.files_in(directory)) {
        if is_kustomization(path) {
            inputs.extend(Kustomization::scan(tree, path, &BTreeMap::new()).inputs);
        }
        inputs.insert(path.to_owned());
    }
    inputs
}

fn remove_nested(directories: &mut Vec<String>) {
    directories.sort_unstable();
    directories.dedup();
    let all = directories.clone();
    directories.retain(|inner| !all.iter().any(|outer| outer != inner && is_within(inner, outer)));
}
