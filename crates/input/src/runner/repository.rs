//! Consults the repository if the files of the command line do not answer a command on their own.
//!
//! The repository is the git work tree, or else the directory of settings that list landscapes.
//! Without either, or with `--no-config`, it supplies no profiles and no users.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::{KUSTOMIZATION_FILE_NAMES, is_kustomization};
use cpcap_analysis::probes::probe_inputs;
use cpcap_base::coverage::UNLISTED_MANIFEST;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_host::paths::{find_checkout_root, identify_path};
use cpcap_host::{CliError, CliResult, Io};

use super::arguments::may_have_objects;
use super::unapplied::find_patch;
use super::{LoadedInputs, Loader};
use crate::flags::InputArgs;
use crate::inputs::{UnreadableKind, has_manifest_extension};
use crate::landscapes::{
    LandscapeManifests, LandscapeQuery, LandscapeSelection, RenderOptions, SourceError,
    describe_compared_base, has_hidden_input, is_below, kinds_in, list_missing_profiles,
    object_identities, parse_documents, select_landscapes,
};
use crate::reader::InputReader;
use crate::repository::FileTree;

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

    /// Whether no file is a patch, a template or a values file.
    fn has_only_manifests(&self, sources: &Sources) -> bool {
        self.files.iter().all(|input| has_whole_objects(sources.get(input.file)))
    }

    fn cover(&self, root: &Path) -> bool {
        self.directories.iter().any(|directory| root.starts_with(directory))
    }
}

/// What the command line names, and the repository around it.
struct Arguments {
    selected: ExpandedPaths,
    context: ExpandedPaths,
    /// The root of the repository, if a selected path is in it.
    root: Option<PathBuf>,
    /// Whether the command needs every user in that repository.
    needs_users: bool,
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
        if plain.failures.iter().any(|failure| failure.kind == UnreadableKind::OutOfMemory) {
            return Ok(None);
        }
        let arguments = self.expand_arguments(plain, (paths, with), io);
        if !self.needs_repository(plain, &arguments) {
            return Ok(None);
        }
        let is_configured = !self.reader.landscapes().is_empty();
        let rendering = if is_configured { self.reader.clone() } else { self.reader.discovering() };
        let selection = match load_selection(&rendering, plain, &arguments, io) {
            Ok(Some(selection)) => selection,
            Ok(None) => return Ok(None),
            Err(error) => {
                return self.report_load_error(error, plain, &arguments, io).map(|()| None);
            }
        };
        if !self.replaces_files(&selection, plain, &arguments) {
            return Ok(None);
        }
        let mut shared = plain.clone();
        shared.is_partial &= !arguments.needs_users;
        shared.names_one_profile = names_one_profile(&arguments.selected, &plain.sources);
        if self.reader.options().landscapes.is_requested() || has_rendered_manifests(&selection) {
            shared.reader = rendering;
        }
        shared.failures.retain(|failure| {
            let path = identify_path(&io.cwd, &failure.path);
            !arguments.selected.directories.contains(&path) || selection.other_paths.contains(&path)
        });
        Ok(Some(self.add_landscapes(shared, selection, io)))
    }

    /// Also builds the overlays among the context that belong to no repository, or to another one.
    fn expand_arguments(
        &self,
        plain: &mut LoadedInputs<'a>,
        (paths, with): (&[PathBuf], &[PathBuf]),
        io: &mut Io<'_>,
    ) -> Arguments {
        let reader = &self.reader;
        let root = reader.find_repository(&io.cwd);
        let home = root.clone().unwrap_or_else(|| reader.find_start(&io.cwd));
        let selected = ExpandedPaths::new(paths, &plain.primary, plain, &io.cwd);
        let is_at_home = selected.list(&plain.sources).iter().any(|path| path.starts_with(&home));
        let with = [&reader.configured_context_paths(&io.cwd)[..], with].concat();
        let mut context = ExpandedPaths::new(&with, &plain.context, plain, &io.cwd);
        if reader.landscapes().is_empty() {
            let is_near = |path: &Path| {
                (is_at_home || reader.options().landscapes.is_requested())
                    && path.starts_with(&home)
                    && find_checkout_root(path) == find_checkout_root(&home)
            };
            let mut distant = with;
            distant.retain(|path| !is_near(&identify_path(&io.cwd, path)));
            self.build_context(&distant, &mut plain.context, &mut plain.sources, io);
            context.retain(&plain.sources, &is_near);
        }
        let root = root.filter(|_| is_at_home);
        let needs_users = self.request.needs_users && root.is_some();
        Arguments { selected, context, root, needs_users }
    }

    /// Whether the files that were read may not answer the command on their own.
    fn needs_repository(&self, plain: &LoadedInputs<'_>, arguments: &Arguments) -> bool {
        let Arguments { selected, context, root, needs_users } = arguments;
        if !self.reader.landscapes().is_empty() {
            return *needs_users;
        }
        let root = root.as_deref();
        self.reader.options().landscapes.is_requested()
            || root.is_some_and(|root| *needs_users && !selected.cover(root))
            || self.has_sources(plain, arguments)
            || root.is_some_and(|root| {
                !selected.cover(root) && !context.cover(root) && self.lacks_profile(plain)
            })
    }

    /// Returns the error, unless the files that were read can still have their own findings.
    fn report_load_error(
        &self,
        error: CliError,
        plain: &mut LoadedInputs<'_>,
        arguments: &Arguments,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let reader = &self.reader;
        if !reader.landscapes().is_empty() {
            if arguments.selected.has_only_manifests(&plain.sources) {
                return Err(error);
            }
            // The partial load goes on, to name the values file or template among the arguments.
            reader.report_unrendered(&error.to_string());
            return Ok(());
        }
        if reader.options().landscapes.is_requested() {
            return Err(error);
        }
        if !self.request.needs_users && lacks_renderer(&error, reader.options(), io) {
            reader.report_missing_renderer(&error.to_string(), io);
            if reader.options().skip_unrelated {
                skip_bases(plain, io);
            }
        } else {
            reader.report_unrendered(&error.to_string());
        }
        plain.has_render_messages = true;
        Ok(())
    }

    /// Whether the landscapes say more than the files as they are written, and can stand for them.
    fn replaces_files(
        &self,
        selection: &LandscapeSelection,
        plain: &LoadedInputs<'_>,
        Arguments { selected, context, needs_users, .. }: &Arguments,
    ) -> bool {
        let has_objects = |file: &FileId| may_have_objects(selection.sources.get(*file).text());
        if !self.reader.landscapes().is_empty() && !selection.selected.iter().any(has_objects) {
            return false;
        }
        if self.reader.options().landscapes.is_requested() {
            return true;
        }
        let changed = find_changed_manifest(&selected.files, selection);
        if let Some(file) = changed
            && find_patch(&plain.old, &plain.sources, &|_| true).is_none()
            && plain.old.iter().any(|old| plain.sources.get(old.file).search_root().is_none())
        {
            self.reader.report_unrendered(&describe_compared_base(file));
            return false;
        }
        *needs_users
            || changed.is_some()
            || !selected.directories.is_empty()
            || !selected.has_only_manifests(&plain.sources)
            || !context.list(&plain.sources).is_empty()
            || self.lacks_profile(plain)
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

    /// Whether the paths have more than plain manifests, or may be inputs of a source elsewhere.
    fn has_sources(&self, plain: &LoadedInputs<'_>, arguments: &Arguments) -> bool {
        let Arguments { selected, context, root, needs_users } = arguments;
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
            || root.is_some() && selected_files.any(is_no_manifest)
        {
            return true;
        }
        selected.directories.iter().chain(&context.directories).any(|directory| {
            let mut read: Vec<&Source> =
                plain.primary.iter().chain(&plain.context).map(get).collect();
            read.retain(|source| Path::new(source.path()).starts_with(directory));
            // The search has reported a directory that cannot be listed.
            FileTree::from_directory(directory, options.max_file_size)
                .is_ok_and(|tree| has_hidden_input(&tree, &read, *needs_users, &self.reader))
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

fn load_selection(
    reader: &InputReader<'_>,
    plain: &LoadedInputs<'_>,
    arguments: &Arguments,
    io: &mut Io<'_>,
) -> CliResult<Option<LandscapeSelection>> {
    let mut read = plain.current_files();
    read.retain(|input| Some(input.file) != plain.stdin);
    let failed = plain.failures.iter().map(|failure| identify_path(&io.cwd, &failure.path));
    let old = plain.old.iter().map(|input| plain.sources.get(input.file).path().into());
    let query = LandscapeQuery {
        paths: &arguments.selected.list(&plain.sources),
        context: &arguments.context.list(&plain.sources),
        ignored: &failed.filter(|path| !path.is_dir()).chain(old).collect::<Vec<_>>(),
        read: &read,
        needs_profiles: arguments.root.is_some(),
        needs_users: arguments.needs_users,
    };
    select_landscapes(reader, query, plain.sources.clone(), io)
}

/// Whether loading has failed for something that this machine lacks.
fn lacks_renderer(error: &CliError, flags: &InputArgs, io: &Io<'_>) -> bool {
    let CliError::Operation(cause) = error else { return false };
    let Some(SourceError { error, causes: None, .. }) = cause.downcast_ref() else { return false };
    RenderOptions::new(flags.landscapes.render_timeout, flags.max_file_size, io).is_unusable(error)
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

pub(super) fn has_whole_objects(source: &Source) -> bool {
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
