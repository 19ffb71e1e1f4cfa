//! Turns the arguments, `--profile` and `--with` into the manifests of each landscape.
//!
//! Directories and the flags for rendering select whole configured landscapes. Other paths are read as
//! they are, and then replaced with what they become in the repository.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::source::Sources;
use cpcap_host::paths::identify_path;
use cpcap_host::{CliResult, Io};

use super::loader::contains_cwd;
use super::named_files::add_own_landscapes;
use super::unapplied::find_patch;
use super::unread::mark_chart_templates;
use super::{LoadedInputs, Loader};
use crate::inputs::search_directories;
use crate::landscapes::{
    LandscapeManifests, LandscapeQuery, LandscapeSelection, PathRole, object_identities,
    select_landscapes,
};
use crate::patches::find_kustomization;
use crate::profile_selection::{ProfileSelection, split_paths_and_names};

impl<'a> Loader<'a> {
    /// Returns at least one landscape.
    pub(super) fn read_paths(&self, io: &mut Io<'_>) -> CliResult<Vec<LoadedInputs<'a>>> {
        let request = &self.request;
        let only_exports = self.paths.is_empty() && !request.paths.is_empty();
        if !only_exports && let Some(landscapes) = self.read_landscapes(io)? {
            return Ok(landscapes);
        }
        let mut paths = self.paths.clone();
        let mut with = self.with.clone();
        let mut selection = ProfileSelection::new(request.profiles, request.profiles_are_context);
        selection.add_paths(&mut paths, &mut with, &self.reader, io)?;
        let is_default = paths.is_empty() && !only_exports;
        paths.extend(is_default.then(|| PathBuf::from(".")));
        let mut loaded = self.read_files((&paths, &with), selection, Sources::default(), io);
        loaded.is_partial = !paths.iter().chain(&with).any(|path| contains_cwd(path, io));
        if self.reader.config().is_none() {
            mark_chart_templates(&mut loaded);
        }
        // Stored objects are enough, so the current directory needs no manifests.
        if is_default && !self.reader.exports().is_empty() {
            loaded.failures.retain(|failure| failure.path != ".");
        }
        let mut rendered = self.consult_repository(&mut loaded, (&paths, &with), io)?;
        if rendered.is_none() && !loaded.has_render_messages {
            let role = if io.are_directories(&paths) {
                PathRole::UnlistedDirectories
            } else {
                PathRole::Arguments
            };
            rendered = add_own_landscapes(&mut loaded, role, request, io)?;
        }
        let landscapes = rendered.unwrap_or_else(|| vec![loaded]);
        let inputs: Vec<InputFile> = landscapes.iter().flat_map(LoadedInputs::all).collect();
        landscapes[0].selection.require_rendered(&inputs, &landscapes[0].sources)?;
        Ok(landscapes)
    }

    /// Renders the whole configured landscapes that the request refers to, if any.
    pub fn read_landscapes(&self, io: &mut Io<'_>) -> CliResult<Option<Vec<LoadedInputs<'a>>>> {
        let (files, names) = split_paths_and_names(self.request.profiles, &io.cwd);
        let mut paths = self.paths.clone();
        let mut with = self.with.clone();
        let selection = if self.request.profiles_are_context {
            with.extend(files);
            ProfileSelection::default()
        } else {
            paths.extend(files);
            ProfileSelection::by_name(names)
        };
        let flags = &self.request.options.landscapes;
        let is_whole = flags.is_requested() || paths.iter().all(|path| io.cwd.join(path).is_dir());
        let Some(config) = self.reader.config().filter(|_| is_whole) else { return Ok(None) };
        if self.reader.landscapes().is_empty() {
            return Ok(None);
        }
        let mut absolute: Vec<PathBuf> =
            paths.iter().map(|path| identify_path(&io.cwd, path)).collect();
        if paths.is_empty() {
            let root = self.reader.find_repository(&io.cwd).unwrap_or_else(|| config.dir.clone());
            absolute.push(if flags.landscape.is_some() { root } else { io.cwd.clone() });
        }
        let needs_users = self.request.needs_users;
        let query = LandscapeQuery { paths: &absolute, needs_users, ..LandscapeQuery::default() };
        let rendered = select_landscapes(&self.reader, query, Sources::default(), io)?;
        let Some(mut rendered) = rendered else { return Ok(None) };
        paths.retain(|path| rendered.other_paths.contains(&identify_path(&io.cwd, path)));
        let sources = std::mem::take(&mut rendered.sources);
        let shared = self.read_files((&paths, &with), selection, sources, io);
        rendered.sources = shared.sources.clone();
        Ok(Some(self.add_landscapes(shared, rendered, io)))
    }

    /// Replaces the files of the overlays in `paths` with their output, if that defines each object once.
    pub(super) fn build_context(
        &self,
        paths: &[PathBuf],
        context: &mut Vec<InputFile>,
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) {
        if paths.is_empty() || find_patch(context, sources, &|_| true).is_none() {
            return;
        }
        let overlays: Vec<PathBuf> =
            paths.iter().filter_map(|path| self.find_overlays(path, io)).collect();
        let reader = self.reader.without_landscapes().discovering();
        let query = LandscapeQuery { paths: &overlays, ..LandscapeQuery::default() };
        // If this fails, the patches are reported wherever the result depends on them.
        if !overlays.is_empty()
            && let Ok(Some(rendered)) = select_landscapes(&reader, query, sources.clone(), io)
            && let Some(landscape) = find_unambiguous(&rendered)
        {
            let others = landscape.additional_context(context, &rendered.sources);
            *context = [landscape.new.clone(), others].concat();
            sources.add_files_of(&rendered.sources);
        }
    }

    /// Returns the absolute directory that has to be built for a path, if it has a kustomization.
    pub(super) fn find_overlays(&self, path: &Path, io: &Io<'_>) -> Option<PathBuf> {
        let absolute = identify_path(&io.cwd, path);
        if absolute.is_dir() {
            let reader = &self.reader;
            let is_wanted = |_: &Path, file: &Path| is_kustomization_file(file);
            let paths = [path.to_owned()];
            let found =
                search_directories(&paths, is_wanted, reader.options(), reader.exclude(), &io.cwd);
            return (!found.is_empty()).then_some(absolute);
        }
        let kustomization = if is_kustomization_file(&absolute) {
            absolute
        } else {
            identify_path(absolute.parent()?, find_kustomization(&absolute)?)
        };
        kustomization.parent().map(Path::to_owned)
    }
}

/// Returns the only landscape, if it defines each object once.
fn find_unambiguous(rendered: &LandscapeSelection) -> Option<&LandscapeManifests> {
    let [landscape] = &rendered.landscapes[..] else { return None };
    let mut seen = HashSet::new();
    let texts = landscape.new.iter().map(|input| rendered.sources.get(input.file).text());
    texts.flat_map(object_identities).all(|identity| seen.insert(identity)).then_some(landscape)
}

fn is_kustomization_file(path: &Path) -> bool {
    KUSTOMIZATION_FILE_NAMES.iter().any(|name| path.ends_with(name))
}
