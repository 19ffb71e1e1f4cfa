//! The one loader of all commands. Only the way in which they find their manifests differs.

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use cpcap_analysis::embedded::synchronized::add_synchronized_entries;
use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::probes::probe_inputs;
use cpcap_base::config::Settings;
use cpcap_base::model::time::Time;
use cpcap_base::source::STDIN;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_host::paths::{identify_path, matches_patterns, normalize_path};
use cpcap_host::{CliError, CliResult, Io, memory};

use super::arguments::{review_named_files, skip_templates};
use super::stored::{DryRunClient, NamedPaths, load_stored_objects};
use super::unapplied::{describe_context_patches, describe_unapplied_patches};
use super::unlisted_input::separate_unlisted;
use super::{InputRequest, LoadedInputs, require_one_landscape};
use crate::baseline::configured_path;
use crate::inputs::{STANDARD_INPUT, UnreadablePath};
use crate::landscapes::{
    JobFilter, LandscapeManifests, LandscapePart, load_parts, move_gaps_to_mistakes,
    open_listed_tree,
};
use crate::profile_selection::ProfileSelection;
use crate::reader::InputReader;
use crate::repository::FileTree;
use crate::runner::catalogs::{CatalogFile, list_catalogs, load_catalogs};
use crate::runner::examples::convert_examples;
use crate::settings;

/// The manifests of two revisions, as `check` and `diff` find them.
#[derive(Clone, Default)]
pub struct RevisionManifests {
    pub sources: Sources,
    pub landscapes: Vec<LandscapeManifests>,
    /// The files of the `with` setting that are part of the revisions.
    pub context: LandscapeManifests,
    /// The other paths of the `with` setting.
    pub context_paths: Vec<PathBuf>,
    /// The files of those paths and of `--with`, if they have been read, and the unreadable ones.
    pub read_context: Option<(Vec<InputFile>, Vec<UnreadablePath>)>,
    /// Whether a context file is dropped if the revisions have a file with its path.
    pub are_complete: bool,
}

/// Loads the manifests, context, stored objects and settings of each landscape.
#[derive(Clone)]
pub struct Loader<'a> {
    pub(super) request: InputRequest<'a>,
    pub reader: InputReader<'a>,
    /// The positional paths and the paths of `--with`, without the exports among them.
    pub(super) paths: Vec<PathBuf>,
    pub(super) with: Vec<PathBuf>,
    pub catalogs: Vec<CatalogFile>,
}

impl<'a> Loader<'a> {
    /// Reads the configuration file.
    pub fn new(request: &InputRequest<'a>, io: &mut Io<'_>) -> CliResult<Self> {
        let mut reader = InputReader::new(request.options, request.with, io)?;
        if let Some(config) = reader.config()
            && request.rules.is_some_and(|rules| rules.baseline.is_none())
        {
            config.confine_baseline(&io.cwd)?;
        }
        let mut paths = request.paths.to_vec();
        let mut with = request.with.to_vec();

        let exports = reader.exports_mut();
        exports.take_exports(&mut with, 0, &io.cwd);
        exports.take_exports(&mut paths, request.options.max_file_size, &io.cwd);
        let names_stdin = request.names_stdin();
        if request.options.stdin_filename != STDIN && !names_stdin && !exports.reads_stdin() {
            io.complain(
                "warning: --stdin-filename has no effect, because nothing reads standard input; \
                 pass `-` as the file",
            );
        }
        if exports.reads_stdin() && names_stdin {
            return Err(CliError::usage("standard input cannot be both an export and a manifest"));
        }
        let catalogs = list_catalogs(request.machine_catalogs.unwrap_or_default(), &reader, io);
        reader.exports_mut().skip_in_searches(catalogs.iter().map(|file| file.path.clone()));
        Ok(Self { request: *request, reader, paths, with, catalogs })
    }

    /// Loads the files that the request names, or the landscapes that they belong to.
    pub(super) fn load(&self, io: &mut Io<'_>) -> CliResult<Vec<LoadedInputs<'a>>> {
        let mut landscapes = self.read_paths(io)?;
        if let [only] = &mut landscapes[..] {
            self.render_old(only, self.request.old, io)?;
        }
        if let Some(message) = describe_unapplied_patches(&landscapes, &self.request, io) {
            self.reader.report_unrendered(&message);
        }
        if self.request.options.skip_unrelated {
            skip_templates(&mut landscapes, io);
        }
        self.complete(landscapes, io)
    }

    /// Returns a loader that reads the input again, as with `--render`. There is none if this one
    /// renders already, or if a pipe has been consumed.
    pub fn discovering(&self, io: &Io<'_>) -> Option<Self> {
        let request = &self.request;
        let arguments = [request.paths, request.with, request.old, request.profiles];
        let has_pipe = request.names_stdin()
            || arguments.into_iter().flatten().any(|path| is_pipe(&io.cwd.join(path)));
        if self.reader.renders() || has_pipe {
            return None;
        }
        Some(Self { reader: self.reader.discovering(), ..self.clone() })
    }

    /// Loads a folder for the language server, which reports each error and carries on.
    pub fn load_folder(&self, io: &mut Io<'_>) -> LoadedInputs<'a> {
        let paths = (&self.paths[..], &self.with[..]);
        let mut loaded =
            self.read_files(paths, ProfileSelection::default(), Sources::default(), io);
        // A folder has one release, so the settings of a landscape apply only if it is unambiguous.
        loaded.select_landscape(match self.reader.landscapes() {
            [only] => Some(only.name.as_str()),
            _ => self.request.options.landscapes.landscape.as_deref(),
        });
        let folder = std::slice::from_mut(&mut loaded);
        let named = NamedPaths::Everything;
        let stored = load_stored_objects(&self.reader, folder, &self.request, named, io);
        let catalogs = load_catalogs(&self.catalogs, folder, &self.request, io);
        for result in [stored, catalogs, loaded.configure(&self.request, io)] {
            result.unwrap_or_else(|error| error.report(io));
        }
        loaded.audit_folder(io).unwrap_or_else(|error| error.report(io));
        loaded
    }

    /// Renders the listed sources for the language server. Only the rendered manifests are primary.
    pub fn load_listed(
        &self,
        is_wanted: &dyn Fn(&str) -> bool,
        io: &mut Io<'_>,
    ) -> CliResult<Vec<(LoadedInputs<'a>, LandscapePart)>> {
        let Some(tree) = open_listed_tree(&self.reader)? else { return Ok(Vec::new()) };
        let mut sources = Sources::default();
        let filter = JobFilter { admits_all: true, ..JobFilter::default() };
        let parts = load_parts(&self.reader, &tree, &filter, is_wanted, &mut sources, io);
        if parts.is_empty() {
            return Ok(Vec::new());
        }
        probe_inputs(&mut sources);
        let rendered = sources
            .iter()
            .filter(|(_, source)| source.rendered_from().is_some_and(|inputs| !inputs.is_empty()));
        let selected = rendered.map(|(file, _)| file).collect();
        let shared = self.read_files((&[], &self.with), ProfileSelection::default(), sources, io);
        let landscapes = parts
            .iter()
            .map(|part| shared.with_landscape(&part.manifests, &selected, &self.request));
        Ok(self.complete(landscapes.collect(), io)?.into_iter().zip(parts).collect())
    }

    /// Whether all landscapes read an absolute path: the settings, the baseline, context or an export.
    pub fn is_shared_input(&self, path: &Path, io: &Io<'_>) -> bool {
        let config = self.reader.config();
        let mut shared =
            [self.reader.configured_context_paths(&io.cwd), self.with.clone()].concat();
        shared.extend_from_slice(self.reader.exports().paths());
        shared.extend(config.map(|config| PathBuf::from(config.name())));
        shared.extend(self.request.rules.and_then(|rules| configured_path(rules, config, &io.cwd)));
        shared.iter().any(|shared| path.starts_with(identify_path(&io.cwd, shared)))
    }

    /// Loads two revisions. The newer one is primary.
    pub fn load_revisions(
        &self,
        mut revisions: RevisionManifests,
        io: &mut Io<'_>,
    ) -> CliResult<Vec<LoadedInputs<'a>>> {
        let mut sources = revisions.sources;
        if self.request.rules.is_some() {
            probe_inputs(&mut sources);
            move_gaps_to_mistakes(&mut revisions.landscapes, &sources);
        }
        let with = revisions.context;
        let paths = [revisions.context_paths, self.with.clone()].concat();
        // The landscapes of compared paths have rendered their context already.
        let is_rendered = revisions.read_context.is_some() && !self.reader.landscapes().is_empty();
        let (mut named, failures) = revisions
            .read_context
            .unwrap_or_else(|| self.reader.read_context(&paths, &mut sources, io));
        if !is_rendered {
            self.build_context(&paths, &mut named, &mut sources, io);
        }
        // Context that the change edits is compared like a manifest.
        let [in_old, in_new] = [&with.old, &with.new].map(|inputs| file_ids(inputs));
        let (mut context, changed_new): (Vec<_>, Vec<_>) =
            with.new.iter().partition(|input| in_old.contains(&input.file));
        let mut changed_old = with.old;
        changed_old.retain(|input| !in_new.contains(&input.file));
        context.extend(named);
        let shared = self.without_files(sources, failures);
        let landscapes = revisions.landscapes.iter().map(|manifests| {
            let additional = |inputs: &[InputFile]| {
                if revisions.are_complete {
                    manifests.additional_context(inputs, &shared.sources)
                } else {
                    inputs.to_vec()
                }
            };
            let mut loaded = LoadedInputs {
                primary: [manifests.new.clone(), additional(&changed_new)].concat(),
                old: [manifests.old.clone(), additional(&changed_old)].concat(),
                context: additional(&context),
                ..shared.clone()
            };
            loaded.select_landscape(manifests.name());
            loaded.imply_apply_mode(manifests);
            loaded.sources.gaps.clone_from(&manifests.gaps);
            let files = loaded.all();
            settings::mark_create_only(self.reader.config(), &files, &mut loaded.sources);
            loaded
        });
        let mut landscapes = self.complete(landscapes.collect(), io)?;
        if let Some(message) = describe_context_patches(&landscapes, &self.request, io) {
            self.reader.report_missing_renderer(&message, io);
            self.add_unrendered(&mut landscapes);
        }
        Ok(landscapes)
    }

    /// Returns a client for the cluster that `--live` reads.
    pub fn create_dry_run_client(&self, io: &Io<'_>) -> DryRunClient {
        DryRunClient::new(&self.request.options.stored, io)
    }

    /// Fails if the largest manifest of a work tree cannot be read into memory.
    pub fn ensure_memory_for(&self, tree: &FileTree) -> CliResult<()> {
        let sizes =
            tree.manifests_in("").into_iter().map(|path| tree.root.join(path)).filter_map(|path| {
                let size = path.metadata().ok()?.len();
                let is_read = size <= self.request.options.max_file_size
                    && !self.reader.exports().paths().contains(&path)
                    && !matches_patterns(self.reader.exclude(), &path);
                is_read.then_some(size)
            });
        memory::ensure_available(sizes.max().unwrap_or_default(), memory::LINT_FACTOR)
            .map_err(CliError::operation)
    }

    /// Adds the stored objects and the settings.
    fn complete(
        &self,
        mut landscapes: Vec<LoadedInputs<'a>>,
        io: &mut Io<'_>,
    ) -> CliResult<Vec<LoadedInputs<'a>>> {
        let request = &self.request;
        self.add_unrendered(&mut landscapes);
        for loaded in &landscapes {
            let sizes = file_ids(&loaded.all())
                .into_iter()
                .map(|file| loaded.sources.get(file).text().len() as u64);
            memory::ensure_available(sizes.sum(), request.memory_factor)
                .map_err(CliError::operation)?;
        }
        if request.reads_examples {
            for loaded in &mut landscapes {
                convert_examples(loaded, io);
            }
        }
        if let Some(loaded) = landscapes.first() {
            review_named_files(loaded, request, io)?;
        }
        let named = self.classify_paths(io);
        load_stored_objects(&self.reader, &mut landscapes, request, named, io)?;
        for loaded in &mut landscapes {
            let current = [&loaded.primary[..], &loaded.context].concat();
            add_synchronized_entries(&loaded.old, &current, &mut loaded.sources);
        }
        warn_about_paused_images(&landscapes, io);
        let stored_advice = if request.validates_files {
            "select its landscape with --landscape"
        } else {
            "this command needs its manifest"
        };
        // A profile name only has to exist in one of the landscapes.
        let mut error = None;
        landscapes.retain_mut(|loaded| {
            error = loaded
                .selection
                .narrow(&mut loaded.primary, &mut loaded.context, &loaded.sources, stored_advice)
                .err();
            error.is_none()
        });
        if let Some(error) = error
            && landscapes.is_empty()
        {
            return Err(error);
        }
        if !request.old.is_empty() {
            require_one_landscape(landscapes.iter().map(LoadedInputs::landscape), "--old")?;
        }
        landscapes.extend(separate_unlisted(&landscapes, &self.reader));
        for loaded in &mut landscapes {
            loaded.configure(request, io)?;
        }
        load_catalogs(&self.catalogs, &mut landscapes, request, io)?;
        Ok(landscapes)
    }

    fn add_unrendered(&self, landscapes: &mut [LoadedInputs<'a>]) {
        let unrendered = self.reader.take_unrendered();
        for loaded in landscapes {
            loaded.failures.extend_from_slice(&unrendered);
        }
    }

    fn classify_paths(&self, io: &Io<'_>) -> NamedPaths {
        let paths = || self.paths.iter();
        let names_export = self.paths.len() < self.request.paths.len();
        if self.paths.is_empty() || names_export || paths().any(|path| contains_cwd(path, io)) {
            NamedPaths::Everything
        } else if paths().any(|path| io.cwd.join(path).is_dir()) {
            NamedPaths::Directories
        } else {
            NamedPaths::Files
        }
    }

    /// Reads plain files into `sources`.
    pub(super) fn read_files(
        &self,
        (paths, with): (&[PathBuf], &[PathBuf]),
        selection: ProfileSelection,
        mut sources: Sources,
        io: &mut Io<'_>,
    ) -> LoadedInputs<'a> {
        let (primary, context, mut failures) =
            self.reader.read_with_context(paths, with, &mut sources, io);
        let stdin = stdin_file(paths, &primary, &failures);
        let (old, old_failures) = self.reader.read_old(self.request.old, &mut sources, io);
        failures.extend(old_failures);
        LoadedInputs {
            primary,
            context,
            old,
            stdin,
            selection,
            ..self.without_files(sources, failures)
        }
    }

    pub(super) fn without_files(
        &self,
        mut sources: Sources,
        failures: Vec<UnreadablePath>,
    ) -> LoadedInputs<'a> {
        let configured = self.reader.config().and_then(|config| config.file.apply_mode);
        let mode = self.request.apply.apply_mode.or(configured.map(|mode| mode.value));
        let deployment = sources.deployment_mut();
        deployment.apply_mode = mode.unwrap_or_default();
        deployment.is_apply_mode_assumed = mode.is_none();
        deployment.objects_exist = self.request.objects_exist;
        deployment.target_kubernetes = self.request.target_kubernetes;
        LoadedInputs {
            landscape: None,
            reader: self.reader.clone(),
            sources,
            primary: Vec::new(),
            context: Vec::new(),
            old: Vec::new(),
            stdin: None,
            selection: ProfileSelection::default(),
            failures,
            coverage: None,
            catalog_audit: None,
            unlisted: None,
            is_partial: false,
            names_one_profile: false,
            other_landscapes: Arc::default(),
            is_from_named_files: false,
            has_render_messages: false,
            is_limited: false,
            settings: Settings::at(Time::MIN),
        }
    }
}

pub(super) fn contains_cwd(path: &Path, io: &Io<'_>) -> bool {
    normalize_path(&io.cwd).starts_with(identify_path(&io.cwd, path))
}

/// Whether a path can be read only once.
fn is_pipe(path: &Path) -> bool {
    path.metadata().is_ok_and(|data| !data.is_file() && !data.is_dir())
}

fn file_ids(inputs: &[InputFile]) -> HashSet<FileId> {
    inputs.iter().map(|input| input.file).collect()
}

/// Returns the file that was read from stdin, which is always the first input.
fn stdin_file(
    paths: &[PathBuf],
    primary: &[InputFile],
    failures: &[UnreadablePath],
) -> Option<FileId> {
    let reads_stdin = paths.iter().any(|path| path.as_os_str() == "-");
    let failed = failures.iter().any(|failure| failure.path == STANDARD_INPUT);
    primary
        .first()
        .filter(|input| reads_stdin && !failed && input.fault.is_none())
        .map(|input| input.file)
}

/// A comparison says this in its report, and only if the change depends on the images.
fn warn_about_paused_images(landscapes: &[LoadedInputs<'_>], io: &mut Io<'_>) {
    let mut names = BTreeSet::new();
    for loaded in landscapes.iter().filter(|loaded| loaded.old.is_empty()) {
        let inputs = loaded.primary.iter().chain(&loaded.context);
        let sources = inputs.map(|input| loaded.sources.get(input.file));
        let assumed = sources.filter(|source| source.pause.is_some_and(|pause| !pause.is_stored));
        names.extend(assumed.map(Source::name));
    }
    for name in names {
        io.complain(&format!(
            "warning: {name} has `machineImagesPaused`, so its images may not be the live ones; \
             --stored or --live shows those"
        ));
    }
}
