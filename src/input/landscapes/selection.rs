//! Maps the paths on the command line to landscapes, for commands that read one revision.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use crate::base::coverage::Unlisted;
use crate::base::source::{FileId, Sources};
use crate::host::paths::identify_path;
use crate::host::{CliError, CliResult, Io};
use crate::input::landscapes::loading::loader::SKIPPED;
use crate::input::landscapes::loading::manifests::LandscapeManifests;
use crate::input::landscapes::overlay_root::open_enclosing_tree;
use crate::input::landscapes::workspace::{Workspace, open_work_tree};
use crate::input::reader::InputReader;
use crate::input::repository::is_within;

pub(crate) struct LandscapeSelection {
    pub sources: Sources,
    pub landscapes: Vec<LandscapeManifests>,
    /// The manifests that the paths refer to. The others only resolve references.
    pub selected: HashSet<FileId>,
    /// The paths that are not part of a landscape.
    pub other_paths: Vec<PathBuf>,
    pub unlisted: Vec<UnlistedFile>,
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

/// Loads the landscapes that `paths` belong to. Returns `None` if the paths should be read as plain
/// files: without `--landscape` or `--render`, only directories select whole landscapes.
///
/// Without configured landscapes, the sources in the absolute directories of `context` are rendered too.
pub(crate) fn select_landscapes(
    reader: &InputReader<'_>,
    paths: &[PathBuf],
    context: &[PathBuf],
    mut sources: Sources,
    io: &mut Io<'_>,
) -> CliResult<Option<LandscapeSelection>> {
    let is_explicit = reader.renders_any_path();
    let cwd = io.cwd.clone();
    if !reader.renders() || !is_explicit && !paths.iter().all(|path| cwd.join(path).is_dir()) {
        return Ok(None);
    }
    let config = if reader.landscapes().is_empty() { None } else { reader.config() };
    let mut absolute: Vec<PathBuf> = paths.iter().map(|path| identify_path(&cwd, path)).collect();
    let first_directory = absolute.first().filter(|path| path.is_dir()).or(context.first());
    let max_file_size = reader.options().max_file_size;
    let tree = match (config, first_directory) {
        (Some(config), _) => open_work_tree(&config.dir, max_file_size)?,
        (None, Some(directory)) => open_enclosing_tree(directory, &cwd, max_file_size)?,
        (None, None) => open_work_tree(&cwd, max_file_size)?,
    };
    if paths.is_empty() {
        absolute.push(if reader.options().landscapes.landscape.is_some() {
            tree.root.clone()
        } else {
            cwd.clone()
        });
    }
    let mut directories: Vec<String> = absolute
        .iter()
        .chain(context)
        .filter(|path| path.is_dir())
        .filter_map(|path| tree.relative_path(path))
        .collect();
    if !context.is_empty() {
        remove_nested(&mut directories);
    }
    if directories.is_empty() {
        if !is_explicit {
            return Ok(None);
        }
        directories.extend(tree.relative_path(&cwd));
    }
    let mut landscapes =
        Workspace::new(None, &tree, &cwd, reader, &mut sources, io).load_rendered(&directories)?;
    let mut selected = HashSet::new();
    let mut other_paths = Vec::new();
    let mut has_empty_release = false;
    // Beside an empty release, manifests that no landscape lists are read as plain files.
    let has_gaps = landscapes.iter().any(|landscape| !landscape.gaps.is_empty());
    for (index, path) in absolute.iter().enumerate() {
        let find_files = |path: &Path| -> Vec<FileId> {
            landscapes.iter().flat_map(|landscape| landscape.files_in(path, &sources)).collect()
        };
        let mut files = find_files(path);
        // The path may be a link within the repository, whose target the sources name.
        if files.is_empty()
            && let Ok(target) = path.canonicalize()
        {
            files = find_files(&target);
        }
        narrow_to_subchart(&mut files, path, &sources);
        if files.is_empty() && !has_gaps && renders_nothing(path, &sources) {
            has_empty_release = true;
        } else if files.is_empty() {
            other_paths.extend(paths.get(index).cloned());
        }
        selected.extend(files);
    }
    if selected.is_empty() && !is_explicit && !has_empty_release {
        return Ok(None);
    }
    let mut unlisted = Vec::new();
    let gaps = landscapes.iter().flat_map(|landscape| &landscape.gaps);
    for gap in gaps.filter(|gap| !gap.is_repeated) {
        let message = format!("{}; {}", gap.message, gap.help);
        if gap.code == SKIPPED {
            return Err(CliError::input(message));
        }
        let Some(kind) = gap.code.unlisted else {
            reader.warn_once(&message, io);
            continue;
        };
        let source = sources.get(gap.file);
        unlisted.push(UnlistedFile {
            kind,
            name: source.name().to_owned(),
            path: source.path().to_owned(),
            message,
            is_selected: absolute.iter().any(|path| Path::new(source.path()).starts_with(path)),
        });
    }
    if !selected.is_empty() {
        landscapes
            .retain(|landscape| landscape.new.iter().any(|input| selected.contains(&input.file)));
    }
    Ok(Some(LandscapeSelection { sources, landscapes, selected, other_paths, unlisted }))
}

fn remove_nested(directories: &mut Vec<String>) {
    directories.sort_unstable();
    directories.dedup();
    let all = directories.clone();
    directories.retain(|inner| !all.iter().any(|outer| outer != inner && is_within(inner, outer)));
}

/// A chart is rendered as a whole. If `path` is one of its subcharts, drops the manifests of the others.
pub(super) fn narrow_to_subchart(files: &mut Vec<FileId>, path: &Path, sources: &Sources) {
    let is_own = |file: &FileId| {
        let origin = sources.find_helm_origin(sources.get(*file))?;
        let (subchart, _) = origin.strip_prefix("/charts/")?.split_once('/')?;
        Some(path.ends_with(Path::new("charts").join(subchart)))
    };
    let is_subchart =
        path.ancestors().nth(2).is_some_and(|chart| chart.join("Chart.yaml").exists());
    if is_subchart && files.iter().any(|file| is_own(file) == Some(true)) {
        files.retain(|file| is_own(file) != Some(false));
    }
}

/// Whether a release without objects has an input in `path`. Its templates are no plain files.
pub(super) fn renders_nothing(path: &Path, sources: &Sources) -> bool {
    let empty = sources
        .renderings
        .iter()
        .filter(|rendering| rendering.is_helm && rendering.output.is_empty());
    empty
        .flat_map(|rendering| rendering.inputs.iter())
        .any(|file| Path::new(sources.get(*file).path()).starts_with(path))
}
