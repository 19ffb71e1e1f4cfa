//! Runs a command that reads manifests: loads the configuration and the input files, calls the
//! command, and reports the files that could not be read.

mod arguments;
mod catalogs;
mod copies;
mod examples;
mod loader;
mod named_files;
mod paths;
mod repository;
mod revisions;
mod sections;
mod stored;
mod unapplied;
mod unlisted;
mod unlisted_input;
mod unread;

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;

use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::probes::list_renderer_inputs;
use cpcap_base::config::Settings;
use cpcap_base::config::baseline::is_baseline;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::progress::Step;
use cpcap_base::source::{FileId, GapEffect, STDIN, Sources};
use cpcap_host::{CliError, CliResult, Exit, Io, memory};

use crate::flags::{ApplyModeArgs, InputArgs, ProviderArgs, list_default_profiles};
use crate::inputs::{UnreadablePath, filter_stored};
use crate::landscapes::{LandscapeManifests, object_identities};
use crate::profile_selection::ProfileSelection;
use crate::reader::InputReader;
use crate::settings::args::{GateArgs, SettingsArgs};
use crate::values::TimeArg;
use crate::{baseline, input_errors, settings};

pub use catalogs::list_catalog_types;
pub use loader::{Loader, RevisionManifests};
pub use revisions::ComparedPaths;
pub use sections::{for_each_landscape, require_one_landscape};
pub use unapplied::describe_failed_build;

/// What a command operates on. The stored objects of other kinds are only context.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandSubject {
    /// The files, and no stored object.
    Manifests,
    /// Includes the stored profiles if the files have none, or if `--profile` names one.
    Profiles,
    /// Includes the stored Shoots, unless the paths name particular Shoots.
    Shoots,
}

/// The files and settings that a command needs.
#[derive(Clone, Copy)]
pub struct InputRequest<'a> {
    pub options: &'a InputArgs,
    /// The positional paths. Defaults to the current directory.
    pub paths: &'a [PathBuf],
    /// The values of `--profile`: paths or profile names.
    pub profiles: &'a [PathBuf],
    /// Set by commands about Shoots, which only use `profiles` to resolve references.
    pub profiles_are_context: bool,
    pub with: &'a [PathBuf],
    pub old: &'a [PathBuf],
    pub apply: ApplyModeArgs,
    pub subject: CommandSubject,
    /// Whether stored Shoots affect the result.
    pub needs_shoots: bool,
    /// Whether the result depends on all Shoots and projects of the repository that use a profile.
    pub needs_users: bool,
    /// Whether to read a fragment, or a profile with the field names of GEP-33.
    pub reads_examples: bool,
    /// Whether the command reads standard input through arguments other than these.
    pub reads_stdin: bool,
    /// Whether every input file is validated as a manifest, even if kubectl wrote it.
    pub validates_files: bool,
    /// Whether to print how many Shoots were read, and from where.
    pub reports_coverage: bool,
    /// Whether to print that line even if there is no export.
    pub notes_missing_export: bool,
    /// Set by an explicit `--operation update`.
    pub objects_exist: bool,
    pub target_kubernetes: Option<u64>,
    pub gates: Option<&'a GateArgs>,
    pub provider: Option<&'a ProviderArgs>,
    pub now: Option<TimeArg>,
    /// Set by commands that report findings. Enables rule selection, suppressions and the baseline.
    pub rules: Option<&'a SettingsArgs>,
    /// The values of `--machine-catalog`, if the command reads catalogs.
    pub machine_catalogs: Option<&'a [PathBuf]>,
    /// Set by commands that only take hints from the configured catalogs, and so work without them.
    pub consults_catalogs: bool,
    pub skip_baseline: bool,
    /// Set if the output is text that can be printed once for each landscape.
    pub per_landscape: bool,
    /// Set if the command fails for several landscapes.
    pub needs_one_landscape: bool,
    /// The estimated bytes of memory that the command needs per byte of input.
    pub memory_factor: u64,
}

impl<'a> InputRequest<'a> {
    pub fn new(options: &'a InputArgs, paths: &'a [PathBuf]) -> Self {
        Self {
            options,
            paths,
            profiles: &[],
            profiles_are_context: false,
            with: &[],
            old: &[],
            apply: ApplyModeArgs::default(),
            subject: CommandSubject::Manifests,
            needs_shoots: true,
            needs_users: false,
            reads_examples: false,
            reads_stdin: false,
            validates_files: false,
            reports_coverage: false,
            notes_missing_export: false,
            objects_exist: false,
            target_kubernetes: None,
            gates: None,
            provider: None,
            now: None,
            rules: None,
            machine_catalogs: None,
            consults_catalogs: false,
            skip_baseline: false,
            per_landscape: false,
            needs_one_landscape: false,
            memory_factor: memory::REPORT_FACTOR,
        }
    }

    /// Adds the settings of a command that reports findings.
    pub fn with_rules(self, rules: &'a SettingsArgs) -> Self {
        Self {
            with: &rules.context.with,
            gates: Some(&rules.gates),
            provider: Some(&rules.provider),
            rules: Some(rules),
            machine_catalogs: Some(&rules.machine_catalog),
            ..self
        }
    }
}

/// The files and settings that were loaded for an [`InputRequest`].
#[derive(Clone)]
pub struct LoadedInputs<'a> {
    landscape: Option<String>,
    /// Gives access to the configuration file.
    pub reader: InputReader<'a>,
    pub sources: Sources,
    /// The files that the command operates on.
    pub primary: Vec<InputFile>,
    /// The files that are only used to resolve references.
    pub context: Vec<InputFile>,
    /// The currently deployed objects, from `--old` or the base revision.
    pub old: Vec<InputFile>,
    /// The primary file that was read from stdin, if any.
    pub stdin: Option<FileId>,
    /// The profiles that `--profile` selects by name.
    pub selection: ProfileSelection,
    /// The paths that could not be read. [`run`] reports them.
    pub failures: Vec<UnreadablePath>,
    /// The number of Shoots and their origin, if there are exports.
    coverage: Option<ShootCounts>,
    /// Whether the arguments name only some of the manifests in the working directory.
    pub is_partial: bool,
    /// Whether the arguments name a file with one profile, which several overlays may build.
    names_one_profile: bool,
    /// The manifests that a landscape which is not selected reads too, each with the name of one.
    pub other_landscapes: Arc<HashMap<FileId, String>>,
    /// Whether the landscape was loaded because it uses a file argument.
    is_from_named_files: bool,
    /// Whether a message has named the files that were not rendered.
    has_render_messages: bool,
    /// Whether the paths name particular Shoots, so that the other stored Shoots are only context.
    pub is_limited: bool,
    pub settings: Settings,
    /// Shared by all landscapes. `None` without machine catalogs.
    catalog_audit: Option<Arc<catalogs::CatalogAudit>>,
    /// The manifests below the paths that no landscape lists, if the command validates them.
    unlisted: Option<Box<Self>>,
}

impl LoadedInputs<'_> {
    /// The name of the landscape that the files belong to, if one is configured.
    pub fn landscape(&self) -> Option<&str> {
        self.landscape.as_deref()
    }

    /// Whether the primary profiles are what several builds make of the one that the user has named.
    pub fn has_variants_of_one_profile(&self) -> bool {
        let is_profile = |input: &&InputFile| {
            let objects = object_identities(self.sources.get(input.file).text());
            objects.iter().any(|(kind, ..)| *kind == ObjectKind::CloudProfile)
        };
        self.names_one_profile
            && self.primary.len() > 1
            && self.primary.iter().filter(is_profile).count() > 1
    }

    fn select_landscape(&mut self, name: Option<&str>) {
        self.landscape = name.map(str::to_owned);
        self.reader = self.reader.for_landscape(name);
        let deployment = self.sources.deployment_mut();
        deployment.is_one_landscape = name.is_some();
        deployment.landscapes = self.landscape.iter().cloned().collect();
    }

    /// Uses the apply mode of the landscape's sources, unless a flag or setting chose one.
    fn imply_apply_mode(&mut self, manifests: &LandscapeManifests) {
        self.sources.units = Arc::clone(&manifests.units);
        let deployment = self.sources.deployment_mut();
        if let Some(mode) = manifests.apply_mode
            && deployment.is_apply_mode_assumed
        {
            deployment.apply_mode = mode;
            deployment.is_apply_mode_assumed = false;
        }
    }

    /// Adds the manifests of a landscape. Those that are not `selected` are context.
    fn with_landscape(
        &self,
        manifests: &LandscapeManifests,
        selected: &HashSet<FileId>,
        request: &InputRequest<'_>,
    ) -> Self {
        let mut loaded = self.clone();
        loaded.select_landscape(manifests.name());
        loaded.imply_apply_mode(manifests);
        loaded.context = manifests.additional_context(&self.context, &self.sources);
        for input in &manifests.new {
            if selected.contains(&input.file) {
                loaded.primary.push(*input);
            } else {
                loaded.context.push(*input);
            }
        }
        if request.validates_files || request.needs_users {
            loaded.sources.gaps.clone_from(&manifests.gaps);
        }
        if request.needs_users {
            loaded.sources.gaps.retain(|gap| gap.effect != GapEffect::Note);
        }
        loaded
    }

    fn configure(&mut self, request: &InputRequest<'_>, io: &mut Io<'_>) -> CliResult<()> {
        let flags = request.gates.cloned().unwrap_or_default();
        let inputs = self.current_files();
        let provider = request.provider.cloned().unwrap_or_default();
        self.settings = Settings {
            gates: self.reader.configure_server(&flags, &inputs, &mut self.sources, io)?,
            provider_rules: settings::provider_rules(&provider, self.reader.config()),
            listed_profiles: self.settings.listed_profiles.clone(),
            call: request.options.call.with_paths(request.paths),
            ..Settings::at(TimeArg::or_now(request.now, io.now))
        };
        if let Some(coverage) = &mut self.coverage {
            *coverage = ShootCounts::new(&self.sources, coverage.shoots);
        }
        settings::fields::configure_fields(
            self.reader.config(),
            self.landscape.as_deref(),
            &self.old,
            &self.context,
            &mut self.sources,
        );
        self.configure_rules(request, io)
    }

    fn report_coverage(&self, request: &InputRequest<'_>, io: &mut Io<'_>) {
        let in_manifests = || {
            let count = request.notes_missing_export.then(|| self.count_shoots())?;
            Some(ShootCounts::new(&self.sources, count))
        };
        let Some(coverage) = self.coverage.clone().or_else(in_manifests) else {
            return;
        };
        let landscape = self.landscape().map(|name| format!("[{name}] "));
        let omits_shoots = self.is_limited
            && coverage.shoots > coverage.shoots_in_manifests
            && (request.validates_files || request.subject == CommandSubject::Shoots);
        let scope = if omits_shoots { "; the result is limited to the named paths" } else { "" };
        let landscape = landscape.unwrap_or_default();
        io.complain(&format!("{landscape}read {coverage}{scope}"));
    }

    fn count_shoots(&self) -> usize {
        let files = parse_files(&self.sources, &self.current_files());
        let items = Landscape::new(&files).items;
        items.iter().filter(|item| item.body.profile().is_none()).count()
    }

    /// Whether the context includes an export that contains a profile.
    pub fn has_stored_profile(&self) -> bool {
        let files = parse_files(&self.sources, &filter_stored(&self.context, &self.sources));
        Landscape::new(&files).items.iter().any(|item| item.body.profile().is_some())
    }

    pub fn has_stored_objects(&self) -> bool {
        self.sources.deployment().exports.iter().any(|export| export.shoots + export.profiles > 0)
    }

    /// Returns the primary and context files, in that order.
    pub fn current_files(&self) -> Vec<InputFile> {
        [&self.primary[..], &self.context[..]].concat()
    }

    /// Returns the primary, context and old files, in that order.
    pub fn all(&self) -> Vec<InputFile> {
        [&self.primary[..], &self.context[..], &self.old[..]].concat()
    }

    /// Applies rule selection and the baseline to the settings.
    fn configure_rules(&mut self, request: &InputRequest<'_>, io: &mut Io<'_>) -> CliResult<()> {
        let Some(rules) = request.rules else {
            return Ok(());
        };
        // A directory search also finds baselines, which are not manifests.
        self.primary.retain(|input| {
            Some(input.file) == self.stdin || !is_baseline(self.sources.get(input.file).text())
        });
        // The base revision of a file has the same path, but settings refer to the current one.
        let mut inputs = if request.old.is_empty() { self.current_files() } else { self.all() };
        inputs.extend(list_renderer_inputs(&self.sources));
        let config = self.reader.config();
        self.settings.choice =
            settings::build_rule_selection(rules, config, &inputs, &self.sources, &io.cwd);
        self.settings.level = settings::minimum_severity(rules, config);
        self.settings.silences = true;
        if !request.skip_baseline {
            let limit = request.options.max_file_size;
            self.settings.baseline =
                baseline::load_baseline(rules, config, &inputs, limit, &mut self.sources, io)?;
        }
        Ok(())
    }
}

/// Loads the inputs and runs `command` on them. An unreadable file does not stop the command, but
/// sets the exit code to 2.
pub fn run(
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
    mut command: impl FnMut(&LoadedInputs<'_>, &mut Io<'_>) -> CliResult,
) -> CliResult {
    let request = &InputRequest { needs_one_landscape: !request.per_landscape, ..*request };
    run_all(request, io, |landscapes, io| {
        require_sections(request, landscapes)?;
        for_each_landscape(landscapes, io, &mut command)
    })
}

/// Fails if there are several landscapes, and the output has no sections.
pub fn require_sections(
    request: &InputRequest<'_>,
    landscapes: &[LoadedInputs<'_>],
) -> CliResult<()> {
    if request.per_landscape {
        return Ok(());
    }
    require_one_landscape(
        landscapes.iter().map(LoadedInputs::landscape),
        "this command or output format",
    )
}

impl InputRequest<'_> {
    /// Whether no argument names a profile. The environment never limits what is validated.
    fn takes_default_profiles(&self) -> bool {
        self.rules.is_none()
            && self.profiles.is_empty()
            && (self.profiles_are_context || self.paths.is_empty())
    }

    /// Whether an argument asks for manifests from standard input.
    fn names_stdin(&self) -> bool {
        let arguments = [self.paths, self.with, self.old, self.profiles];
        self.reads_stdin || arguments.into_iter().flatten().any(|path| path.as_os_str() == "-")
    }
}

/// With `--stdin-filename` and no other input, a manifest is piped. A result for the current directory
/// would be taken for its result.
fn require_named_stdin(request: &InputRequest<'_>) -> CliResult<()> {
    let options = request.options;
    let paths =
        [request.paths, request.with, request.old, request.profiles, &options.stored.stored];
    let has_input = request.reads_stdin
        || paths.iter().any(|paths| !paths.is_empty())
        || options.stored.live
        || options.landscapes.render
        || options.landscapes.landscape.is_some();
    if options.stdin_filename == STDIN || has_input {
        return Ok(());
    }
    Err(CliError::usage(
        "--stdin-filename is set, but nothing reads standard input; pass `-` as the file",
    ))
}

/// Like [`run`], but passes all landscapes at once. There is at least one, and they share file IDs.
pub fn run_all(
    request: &InputRequest<'_>,
    io: &mut Io<'_>,
    command: impl FnOnce(&[LoadedInputs<'_>], &mut Io<'_>) -> CliResult,
) -> CliResult {
    require_named_stdin(request)?;
    let defaults =
        if request.takes_default_profiles() { list_default_profiles(io) } else { Vec::new() };
    let profiles = if defaults.is_empty() { request.profiles } else { &defaults };
    let request = &InputRequest { profiles, ..*request };
    let step = Step::start("reading files");
    let landscapes = Loader::new(request, io)?.load(io)?;
    drop(step);
    let result = command(&landscapes, io);
    if result.is_ok() && (request.reports_coverage || landscapes[0].catalog_audit.is_some()) {
        // If the flush fails, the final flush fails too and reports it.
        drop(io.stdout.flush());
        let catalogs = landscapes[0].review_catalogs();
        landscapes[0].print_catalog_warnings(&catalogs, io);
        if request.reports_coverage {
            landscapes.iter().for_each(|loaded| loaded.report_coverage(request, io));
            if let Some(line) = catalogs.coverage
                && request.rules.is_some()
            {
                io.complain(&line);
            }
        }
    }
    let inputs = &landscapes[0];
    unread::report_unread_input(&landscapes, request, io);
    if inputs.failures.is_empty() {
        return result;
    }
    // Report these last, so that long output does not scroll them out of view. If the flush fails,
    // the final flush fails too and reports it.
    drop(io.stdout.flush());
    input_errors::print_failures(&inputs.failures, io);
    match result {
        // If nothing could be read, a complaint about the input's contents would only distract.
        Err(CliError::Input(_) | CliError::Operation(_)) if inputs.primary.is_empty() => {
            Ok(Exit::Failure)
        }
        result => result.map(|_| Exit::Failure),
    }
}
