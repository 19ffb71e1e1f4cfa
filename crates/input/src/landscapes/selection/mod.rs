//! Loads the landscapes of one revision, and selects the manifests that the arguments refer to.
//!
//! The arguments decide what a command reports or edits. The question decides what is loaded: what
//! the selected files become, with their profiles, and for some commands all users of a profile.

mod discovery;
pub(super) mod feeding;
mod hidden_input;
pub(super) mod kustomizations;
pub(super) mod references;
mod selected;

use std::collections::{BTreeSet, HashMap, HashSet};
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::coverage::Unlisted;
use cpcap_base::source::{FileId, GapEffect, Source, Sources};
use cpcap_host::{CliError, CliResult, Io};

use crate::landscapes::loading::loader::{ManifestLoader, SKIPPED};
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::loading::path_selection::PathSelection;
use crate::landscapes::overlay_root::open_enclosing_tree;
use crate::landscapes::workspace::{Workspace, open_work_tree};
use crate::reader::InputReader;
use crate::repository::FileTree;

pub use hidden_input::has_hidden_input;
pub(super) use selected::renders_nothing;
use selected::{SelectedPaths, find_real_path};

/// What a command asks of the repository. All paths are absolute.
#[derive(Clone, Copy, Default)]
pub(crate) struct LandscapeQuery<'a> {
    /// The files and directories to select.
    pub paths: &'a [PathBuf],
    /// The files and directories that only supply objects.
    pub context: &'a [PathBuf],
    /// The files that are no part of any landscape.
    pub ignored: &'a [PathBuf],
    /// The files that the command has read already. They keep their IDs.
    pub read: &'a [InputFile],
    /// Whether to search the whole repository for a profile that the paths lack.
    pub needs_profiles: bool,
    /// Whether to load every Shoot and project, and to name the inputs that may hide one.
    pub needs_users: bool,
}

pub(crate) struct LandscapeSelection {
    pub sources: Sources,
    pub landscapes: Vec<LandscapeManifests>,
    /// The manifests that the paths refer to. The others only resolve references.
    pub selected: HashSet<FileId>,
    /// The files that had been read, and for which the landscapes now stand.
    pub replaced: HashSet<FileId>,
    /// The paths that are not part of a landscape.
    pub other_paths: Vec<PathBuf>,
    pub unlisted: Vec<UnlistedFile>,
    /// The manifests that a landscape which is not selected reads too, each with the name of one.
    pub other_landscapes: HashMap<FileId, String>,
}

/// A file with Gardener objects, or part of a source of them, that belongs to no landscape.
pub(crate) struct UnlistedFile {
    pub kind: Unlisted,
    pub name: String,
    /// The absolute path.
    pub path: String,
    /// Says how to list it.
    pub message: String,
    /// Whether it is in one of the paths.
    pub is_selected: bool,
}

/// Loads the landscapes that the paths belong to. Returns `None` if they belong to none, unless a
/// flag asks for rendering.
pub(crate) fn select_landscapes(
    reader: &InputReader<'_>,
    query: LandscapeQuery<'_>,
    mut sources: Sources,
    io: &mut Io<'_>,
) -> CliResult<Option<LandscapeSelection>> {
    let is_explicit = reader.options().landscapes.is_requested();
    let is_configured = !reader.landscapes().is_empty();
    let cwd = io.cwd.clone();
    let tree = open_tree(reader, query.paths, &cwd)?;
    let paths = SelectedPaths::new(query.paths, &tree);
    let mut workspace = Workspace::new(None, &tree, &cwd, reader, &mut sources, io);
    workspace.ignore_files(query.ignored.iter(), &cwd);
    workspace.adopt_files(query.read);
    if !is_explicit && !paths.may_be_deployed(query.read, &mut workspace) {
        return Ok(None);
    }
    if query.needs_users {
        workspace.loader.cache.selection = PathSelection {
            paths: Some(BTreeSet::from_iter(paths.files.iter().cloned())),
            scope: None,
            needs_users: true,
            // A listed source need not be in the directory that has its values.
            required: (!is_configured || paths.directories.is_empty())
                .then(|| paths.directories.clone()),
        };
    }
    let mut landscapes = if is_configured || query.needs_users {
        workspace.load_rendered(&[String::new()])?
    } else {
        discovery::load_for_paths(
            &mut workspace,
            &paths,
            query,
            is_explicit && query.context.is_empty(),
        )?
    };
    let mut others = std::mem::take(&mut workspace.unselected_manifests);
    let loader = &workspace.loader;
    for landscape in &mut landscapes {
        paths.drop_links(landscape, &tree, loader.sources);
    }
    let found = paths.find_manifests(&landscapes, loader.sources);
    // What discovery finds is context even for a file that it has not loaded.
    if found.is_empty() && !is_explicit && (is_configured || landscapes.len() > 1) {
        return Ok(None);
    }
    let mut replaced = HashSet::new();
    for input in query.read {
        let source = loader.sources.get(input.file);
        let path = find_file_path(source);
        if found.used_paths.contains(path)
            || !paths.has_file(path) && is_loaded(loader, path)
            || is_explicit && source.search_root().is_some() && paths.has_directory_of(path)
        {
            replaced.insert(input.file);
        }
    }
    if !is_configured && !query.needs_users && !is_explicit {
        for landscape in &mut landscapes {
            landscape.gaps.retain(|gap| paths.contains(loader.sources.get(gap.file).path()));
        }
    }
    let unlisted = report_gaps(&landscapes, &paths, &sources, reader, io)?;
    let selected = found.select(&paths, &sources);
    if !selected.is_empty() {
        others.extend(landscapes.extract_if(.., |landscape| {
            !landscape.new.iter().any(|input| selected.contains(&input.file))
        }));
    }
    let other_landscapes = find_shared_files(&landscapes, &others, &tree, &sources);
    Ok(Some(LandscapeSelection {
        sources,
        landscapes,
        selected,
        replaced,
        other_paths: found.other_paths,
        unlisted,
        other_landscapes,
    }))
}

/// Returns the plain manifests that one of the `others` reads too, also through a link, with its name.
fn find_shared_files(
    landscapes: &[LandscapeManifests],
    others: &[LandscapeManifests],
    tree: &FileTree,
    sources: &Sources,
) -> HashMap<FileId, String> {
    let mut readers = HashMap::new();
    for landscape in others {
        let paths = landscape.new.iter().filter_map(|input| find_real_path(*input, tree, sources));
        readers.extend(paths.map(|path| (path, landscape.name().unwrap_or_default())));
    }
    let mut shared = HashMap::new();
    if readers.is_empty() {
        return shared;
    }
    for input in landscapes.iter().flat_map(|landscape| &landscape.new) {
        let reader = find_real_path(*input, tree, sources).and_then(|path| readers.get(&path));
        shared.extend(reader.map(|name| (input.file, (*name).to_owned())));
    }
    shared
}

fn open_tree(reader: &InputReader<'_>, paths: &[PathBuf], cwd: &Path) -> CliResult<FileTree> {
    let max_file_size = reader.options().max_file_size;
    let start = reader.find_start(cwd);
    match paths.first() {
        Some(path) if path.is_dir() && reader.landscapes().is_empty() => {
            open_enclosing_tree(path, &start, max_file_size)
        }
        _ => open_work_tree(&start, max_file_size),
    }
}

/// Returns the path of a file, or of the file that an embedded manifest is in.
fn find_file_path(source: &Source) -> &str {
    match source.path().split_once('#') {
        Some((wrapper, _)) if source.embedding.is_some() => wrapper,
        _ => source.path(),
    }
}

/// Whether a file is a manifest of some landscape, or an input of a renderer or deployer.
fn is_loaded(loader: &ManifestLoader<'_>, absolute: &str) -> bool {
    let cache = &loader.cache;
    loader.head.relative_path(Path::new(absolute)).is_some_and(|path| {
        cache.loaded_paths.contains(&path)
            || cache.rendered_paths.contains(&path)
            || cache.deployer_paths.contains(&path)
    })
}

/// Warns about what was not read, and returns the files that only lack a landscape.
fn report_gaps(
    landscapes: &[LandscapeManifests],
    paths: &SelectedPaths<'_>,
    sources: &Sources,
    reader: &InputReader<'_>,
    io: &mut Io<'_>,
) -> CliResult<Vec<UnlistedFile>> {
    let mut unlisted = Vec::new();
    let gaps = landscapes.iter().flat_map(|landscape| &landscape.gaps);
    for gap in gaps.filter(|gap| !gap.is_repeated) {
        let source = sources.get(gap.file);
        let message = match gap.help.as_str() {
            "" => format!("{}: {}", source.name(), gap.message),
            help => format!("{}; {help}", gap.message),
        };
        let is_selected = paths.contains(source.path());
        // Otherwise, the search for plain files has reported those that the command needs.
        let is_needed =
            !reader.discovers_on_demand() && (is_selected || gap.effect == GapEffect::Blocking);
        if gap.code == SKIPPED && is_needed {
            return Err(CliError::input(message));
        }
        match gap.code.unlisted {
            Some(kind) => unlisted.push(UnlistedFile {
                kind,
                name: source.name().to_owned(),
                path: source.path().to_owned(),
                message,
                is_selected,
            }),
            None => reader.warn_once(&message, io),
        }
    }
    Ok(unlisted)
}
