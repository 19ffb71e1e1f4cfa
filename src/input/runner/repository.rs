//! Consults the repository if the files of the command line do not answer a command on their own.
//!
//! The repository is the git work tree, or else the directory of settings that list landscapes.
//! Without either, or with `--no-config`, it supplies no profiles and no users.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use super::arguments::may_have_objects;
use super::unapplied::find_patch;
use super::{LoadedInputs, Loader};
use crate::analysis::landscape::InputFile;
use crate::analysis::landscape::kustomize::{KUSTOMIZATION_FILE_NAMES, is_kustomization};
use crate::analysis::probes::probe_inputs;
use crate::base::coverage::UNLISTED_MANIFEST;
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Source, Sources};
use crate::host::paths::{find_checkout_root, identify_path};
use crate::host::{CliError, CliResult, Io};
use crate::input::inputs::has_manifest_extension;
use crate::input::landscapes::{
    LandscapeManifests, LandscapeQuery, LandscapeSelection, RenderOptions, SourceError,
    describe_compared_base, has_hidden_input, is_below, kinds_in, list_missing_profiles,
    object_identities, parse_documents, select_landscapes,
};
use crate::input::repository::FileTree;

/// The absolute paths of the arguments, or of the context, with globs expanded.
#[derive(Default)]
struct ExpandedPaths {
    directories: Vec<PathBuf>,
    /// The files that are in none of the directories.
    files: Vec<InputFile>,
}

impl ExpandedPaths {
    fn new(paths: &[PathBuf], read: &[InputFile], loaded: &LoadedInputs<'_>, cwd: &Path) -> Self {
        let absolute = paths.iter().map(|path| identify_path(cwd, path));
        let directories: Vec<PathBuf> = absolute.filter(|path| path.is_dir()).collect();
        let mut files = read.to_vec();
        files.retain(|input| {
            let source = loaded.sources.get(input.file);
            let path = Path::new(source.path());
            Some(input.file) != loaded.stdin
                && source.embedding.is_none()
                && !directories.iter().any(|directory| path.starts_with(directory))
        });
        Self { directories, files }
    }

    fn list(&self, sources: &Sources) -> Vec<PathBuf> {
        let files = self.files.iter().map(|input| PathBuf::from(sources.get(input.file).path()));
        self.directories.iter().cloned().chain(files).collect()
    }

    fn retain(&mut self, sources: &Sources, is_kept: &dyn Fn(&Path) -> bool) {
        self.directories.retain(|directory| is_kept(directory));
        self.files.retain(|input| is_kept(Path::new(sources.get(input.file).path())));
    }

    fn cover(&self, root: &Path) -> bool {
        self.directories.iter().any(|directory| root.starts_with(directory))
    }
}

impl<'a> Loader<'a> {
    /// Returns the landscapes that `plain` belongs to, or `None` if its files are read as they are.
    /// It has been read from `paths` and `with`.
    pub(super) fn consult_repository(
        &self,
        plain: &mut LoadedInputs<'a>,
        (paths, with): (&[PathBuf], &[PathBuf]),
        io: &mut Io<'_>,
    ) -> CliResult<Option<Vec<LoadedInputs<'a>>>> {
        let reader = &self.reader;
        let is_configured = !reader.landscapes().is_empty();
        let is_explicit = reader.options().landscapes.is_requested();
        let root = reader.find_repository(&io.cwd);
        let home = root.clone().unwrap_or_else(|| reader.find_start(&io.cwd));
        let selected = ExpandedPaths::new(paths, &plain.primary, plain, &io.cwd);
        let selected_paths = selected.list(&plain.sources);
        let is_at_home = selected_paths.iter().any(|path| path.starts_with(&home));
        let with = [&reader.configured_context_paths(&io.cwd)[..], with].concat();
        let mut context = ExpandedPaths::new(&with, &plain.context, plain, &io.cwd);
        if !is_configured {
            let is_near = |path: &Path| {
                (is_at_home || is_explicit)
                    && path.starts_with(&home)
                    && find_checkout_root(path) == find_checkout_root(&home)
            };
            let mut distant = with;
            distant.retain(|path| !is_near(&identify_path(&io.cwd, path)));
            self.build_context(&distant, &mut plain.context, &mut plain.sources, io);
            context.retain(&plain.sources, &is_near);
        }
        // Input that does not fit in memory is one failure for all its files, and must stay unread.
        let is_refused = |directory: &PathBuf| {
            let mut failed = plain.failures.iter().map(|failure| io.cwd.join(&failure.path));
            let mut read = plain.primary.iter().chain(&plain.context);
            !plain.failures.is_empty()
                && !failed.any(|path| identify_path(&io.cwd, path).starts_with(directory))
                && !read.any(|input| {
                    Path::new(plain.sources.get(input.file).path()).starts_with(directory)
                })
        };
        if selected.directories.iter().chain(&context.directories).any(is_refused) {
            return Ok(None);
        }
        let root = root.filter(|_| is_at_home);
        let needs_users = self.request.needs_users && root.is_some();
        let is_needed = if is_configured {
            needs_users
        } else {
            is_explicit
                || root.as_deref().is_some_and(|root| needs_users && !selected.cover(root))
                || self.has_sources(plain, [&selected, &context], root.is_some())
                || root.as_deref().is_some_and(|root| {
                    !selected.cover(root) && !context.cover(root) && self.lacks_profile(plain)
                })
        };
        if !is_needed {
            return Ok(None);
        }
        let mut read = plain.current_files();
        read.retain(|input| Some(input.file) != plain.stdin);
        let failed = plain.failures.iter().map(|failure| identify_path(&io.cwd, &failure.path));
        let old = plain.old.iter().map(|input| plain.sources.get(input.file).path().into());
        let query = LandscapeQuery {
            paths: &selected_paths,
            context: &context.list(&plain.sources),
            ignored: &failed.filter(|path| !path.is_dir()).chain(old).collect::<Vec<_>>(),
            read: &read,
            needs_profiles: root.is_some(),
            needs_users,
        };
        let are_manifests =
            selected.files.iter().all(|input| has_whole_objects(plain.sources.get(input.file)));
        let rendering = if is_configured { reader.clone() } else { reader.discovering() };
        let selection = match select_landscapes(&rendering, query, plain.sources.clone(), io) {
            Ok(selection) => selection,
            // The files still have their own findings.
            Err(error) if !is_explicit && !is_configured => {
                if !self.request.needs_users && self.lacks_renderer(&error, io) {
                    reader.report_missing_renderer(&error.to_string(), io);
                    if reader.options().skip_unrelated {
                        skip_bases(plain, io);
                    }
                } else {
                    reader.report_unrendered(&error.to_string());
                }
                plain.has_render_messages = true;
                None
            }
            // The partial load names the values file or template that was not rendered.
            Err(_) if is_configured && !are_manifests => None,
            Err(error) => return Err(error),
        };
        let Some(selection) = selection else { return Ok(None) };
        let has_objects = |file: &FileId| may_have_objects(selection.sources.get(*file).text());
        if is_configured && !selection.selected.iter().any(has_objects) {
            return Ok(None);
        }
        let changed = find_changed_manifest(&selected.files, &selection);
        if let Some(file) = changed
            && find_patch(&plain.old, &plain.sources, &|_| true).is_none()
            && plain.old.iter().any(|old| plain.sources.get(old.file).search_root().is_none())
            && !is_explicit
        {
            reader.report_unrendered(&describe_compared_base(file));
            return Ok(None);
        }
        let is_as_written = selected.directories.is_empty() && are_manifests && changed.is_none();
        if is_as_written
            && !is_explicit
            && !needs_users
            && context.list(&plain.sources).is_empty()
            && !self.lacks_profile(plain)
        {
            return Ok(None);
        }
        let mut shared = plain.clone();
        shared.is_partial &= !needs_users;
        shared.names_one_profile = names_one_profile(&selected, &plain.sources);
        if is_explicit || has_rendered_manifests(&selection) {
            shared.reader = rendering;
        }
        shared.failures.retain(|failure| {
            let path = identify_path(&io.cwd, &failure.path);
            !selected.directories.contains(&path) || selection.other_paths.contains(&path)
        });
        Ok(Some(self.add_landscapes(shared, selection, io)))
    }

    /// Returns an input for each landscape. `shared` has the files that were read as they are.
    pub(super) fn add_landscapes(
        &self,
        mut shared: LoadedInputs<'a>,
        mut selection: LandscapeSelection,
        io: &mut Io<'_>,
    ) -> Vec<LoadedInputs<'a>> {
        shared.sources = selection.sources;
        if self.request.rules.is_some() {
            probe_inputs(&mut shared.sources);
        }
        shared.primary.retain(|input| !selection.replaced.contains(&input.file));
        shared.context.retain(|input| !selection.replaced.contains(&input.file));
        shared.other_landscapes = selection.other_landscapes.into();
        if self.request.needs_users {
            let supplied = list_supplied_gaps(&selection.landscapes, &shared);
            for landscape in &mut selection.landscapes {
                landscape
                    .gaps
                    .retain(|gap| !supplied.contains(shared.sources.get(gap.file).path()));
            }
            selection.unlisted.retain(|file| !supplied.contains(&file.path));
        }
        self.read_unlisted(selection.unlisted, &mut shared, io);
        let landscapes = selection.landscapes.iter();
        landscapes
            .map(|manifests| shared.with_landscape(manifests, &selection.selected, &self.request))
            .collect()
    }

    /// Whether loading has failed for something that this machine lacks.
    fn lacks_renderer(&self, error: &CliError, io: &Io<'_>) -> bool {
        let CliError::Operation(cause) = error else { return false };
        let Some(SourceError { error, causes: None, .. }) = cause.downcast_ref() else {
            return false;
        };
        let options = self.reader.options();
        let timeout = options.landscapes.render_timeout;
        RenderOptions::new(timeout, options.max_file_size, io).is_unusable(error)
    }

    /// Whether the paths have more than plain manifests, or may be inputs of a source elsewhere.
    fn has_sources(
        &self,
        plain: &LoadedInputs<'_>,
        [selected, context]: [&ExpandedPaths; 2],
        has_repository: bool,
    ) -> bool {
        let options = self.reader.options();
        let get = |input: &InputFile| plain.sources.get(input.file);
        let is_input = |source: &Source| {
            source.is_patch_of().is_some()
                || is_kustomization(source.path())
                || !options.file.no_config && is_below(source.path(), &KUSTOMIZATION_FILE_NAMES)
        };
        let is_no_manifest = |source: &Source| {
            !has_manifest_extension(Path::new(source.path())) || !may_have_objects(source.text())
        };
        let mut selected_files = selected.files.iter().map(get);
        if selected.files.iter().chain(&context.files).map(get).any(is_input)
            || has_repository && selected_files.any(is_no_manifest)
        {
            return true;
        }
        selected.directories.iter().chain(&context.directories).any(|directory| {
            let mut read: Vec<&Source> =
                plain.primary.iter().chain(&plain.context).map(get).collect();
            read.retain(|source| Path::new(source.path()).starts_with(directory));
            // The search has reported a directory that cannot be listed.
            FileTree::from_directory(directory, options.max_file_size)
                .is_ok_and(|tree| has_hidden_input(&tree, &read, &self.reader))
        })
    }

    /// Whether a selected object refers to a profile that the answer needs, and that was not read.
    fn lacks_profile(&self, plain: &LoadedInputs<'_>) -> bool {
        let mut kinds = vec![ObjectKind::NamespacedCloudProfile.as_str()];
        kinds.extend(self.request.needs_shoots.then(|| ObjectKind::Shoot.as_str()));
        // The searches in the text only save parsing a CloudProfile.
        let has_reference = |input: &InputFile| {
            let text = plain.sources.get(input.file).text();
            kinds.iter().any(|kind| text.contains(kind))
                && kinds_in(text).any(|kind| kinds.contains(&kind))
        };
        plain.primary.iter().any(has_reference)
            && !list_missing_profiles(&plain.primary, &plain.context, &plain.sources).is_empty()
    }
}

/// Returns the paths of the unlisted manifests and separate checkouts that the command line supplies.
fn list_supplied_gaps(
    landscapes: &[LandscapeManifests],
    shared: &LoadedInputs<'_>,
) -> HashSet<String> {
    let sources = &shared.sources;
    let read = shared.current_files();
    let files: HashSet<&Path> =
        read.iter().map(|input| Path::new(sources.get(input.file).path())).collect();
    let mut supplied = HashSet::new();
    for gap in landscapes.iter().flat_map(|landscape| &landscape.gaps) {
        let name = sources.get(gap.file).path();
        let path = Path::new(name);
        if gap.code == UNLISTED_MANIFEST && files.contains(path)
            || path.is_dir()
                && read
                    .iter()
                    .any(|input| Path::new(sources.get(input.file).path()).starts_with(path))
        {
            supplied.insert(name.to_owned());
        }
    }
    supplied
}

/// Removes the manifests that an overlay may complete from the files of a git hook.
fn skip_bases(plain: &mut LoadedInputs<'_>, io: &mut Io<'_>) {
    let sources = &plain.sources;
    let is_base = |input: &mut InputFile| {
        let source = sources.get(input.file);
        is_below(source.path(), &KUSTOMIZATION_FILE_NAMES)
            && source.search_root().is_none()
            && has_whole_objects(source)
    };
    for input in plain.primary.extract_if(.., is_base) {
        io.complain(&format!("skipped {}, which was not built", sources.get(input.file).name()));
    }
}

fn names_one_profile(selected: &ExpandedPaths, sources: &Sources) -> bool {
    let ([], [file]) = (&selected.directories[..], &selected.files[..]) else { return false };
    let objects = object_identities(sources.get(file.file).text());
    objects.iter().filter(|(kind, ..)| *kind != ObjectKind::Shoot).count() == 1
}

fn has_whole_objects(source: &Source) -> bool {
    source.is_patch_of().is_none()
        && !is_kustomization(source.path())
        && !object_identities(source.text()).is_empty()
}

/// Returns a manifest among the `named` files, if a build has changed the objects that they become.
fn find_changed_manifest<'s>(
    named: &[InputFile],
    selection: &'s LandscapeSelection,
) -> Option<&'s Source> {
    let sources = &selection.sources;
    let mut bases = named.to_vec();
    bases.retain(|input| {
        !selection.selected.contains(&input.file)
            && selection.replaced.contains(&input.file)
            && has_whole_objects(sources.get(input.file))
    });
    let first = sources.get(bases.first()?.file);
    let list_objects = |source: &Source| {
        parse_documents(source.text()).into_iter().map(|object| object.to_string())
    };
    let written: HashSet<String> =
        bases.iter().flat_map(|input| list_objects(sources.get(input.file))).collect();
    let output = selection.selected.iter().map(|file| sources.get(*file));
    let mut output =
        output.filter(|source| source.rendered_from().is_some()).flat_map(list_objects);
    output.any(|object| !written.contains(&object)).then_some(first)
}

fn has_rendered_manifests(selection: &LandscapeSelection) -> bool {
    let manifests = selection.landscapes.iter().flat_map(|landscape| &landscape.new);
    let mut manifests = manifests.map(|input| selection.sources.get(input.file));
    manifests.any(|source| source.rendered_from().is_some() && source.embedding.is_none())
}
