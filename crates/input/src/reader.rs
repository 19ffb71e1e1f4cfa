//! Reads input files, applying the `with` and `exclude` settings of the configuration file.

use std::cell::RefCell;
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Gates;
use cpcap_base::config::file::{Configuration, LandscapeConfig, ManifestSource};
use cpcap_base::source::Sources;
use cpcap_host::paths::{find_checkout_root, identify_path, normalize_path};
use cpcap_host::{CliResult, Io};
use ignore::gitignore::Gitignore;

use crate::exports::ExportPlan;
use crate::flags::InputArgs;
use crate::inputs::{self, UnreadablePath};
use crate::settings::args::GateArgs;
use crate::settings::server::configure_server;
use crate::settings::{self, LoadedConfig};

/// Reads input files according to the flags and the configuration file.
#[derive(Clone)]
pub struct InputReader<'a> {
    options: &'a InputArgs,
    config: Option<LoadedConfig>,
    /// The landscapes that the command line names, which count if none are configured.
    declared: Vec<LandscapeConfig>,
    exclude: Gitignore,
    exports: ExportPlan,
    /// The warnings printed so far. Shared, so that landscapes do not repeat them.
    warned: Rc<RefCell<HashSet<String>>>,
    /// Names the sources that the result depends on, and that were not rendered.
    unrendered: Rc<RefCell<Vec<String>>>,
    /// Whether the input is more than plain manifests, so that it is read as with `--render`.
    is_discovering: bool,
}

impl<'a> InputReader<'a> {
    /// Loads the configuration file, if there is one. `with` has the values of `--with`.
    pub fn new(options: &'a InputArgs, with: &[PathBuf], io: &mut Io<'_>) -> CliResult<Self> {
        let mut config = settings::load_config(&options.file, io)?;
        if let Some(config) = &mut config {
            config.confine_inputs(options, with, io)?;
        }
        let exclude = settings::exclude_patterns(config.as_ref());
        Ok(Self {
            options,
            exports: ExportPlan::new(&options.stored, config.as_ref(), &io.cwd),
            config,
            declared: Vec::new(),
            exclude,
            warned: Rc::default(),
            unrendered: Rc::default(),
            is_discovering: false,
        })
    }

    pub fn options(&self) -> &'a InputArgs {
        self.options
    }

    pub fn landscapes(&self) -> &[LandscapeConfig] {
        match self.config().map(|config| &config.file.landscapes) {
            Some(configured) if !configured.is_empty() => configured,
            _ => &self.declared,
        }
    }

    pub(crate) fn declare_landscapes(&mut self, names: Vec<String>) {
        let declare = |name| LandscapeConfig { name, ..LandscapeConfig::default() };
        self.declared = names.into_iter().map(declare).collect();
    }

    /// Whether a flag, the input or the configuration file asks for rendering.
    pub fn renders(&self) -> bool {
        self.renders_any_path() || !self.landscapes().is_empty()
    }

    /// Whether files select whole landscapes too, and not only directories.
    pub fn renders_any_path(&self) -> bool {
        self.finds_sources() || self.options.landscapes.landscape.is_some()
    }

    /// Whether it renders the sources that it finds, if no landscapes are configured.
    pub(crate) fn finds_sources(&self) -> bool {
        self.options.landscapes.render || self.is_discovering
    }

    /// Whether it finds the sources although no flag asks for that, and so renders only what it must.
    pub(crate) fn discovers_on_demand(&self) -> bool {
        self.is_discovering && !self.options.landscapes.is_requested()
    }

    /// Returns a reader that acts as with `--render`.
    pub(crate) fn discovering(&self) -> Self {
        Self { is_discovering: true, ..self.clone() }
    }

    /// Returns the directory of the settings if they apply to `cwd`, and otherwise `cwd`.
    pub(crate) fn find_start(&self, cwd: &Path) -> PathBuf {
        let directory = self.config().map(|config| normalize_path(&config.dir));
        let applies = |path: &PathBuf| !self.landscapes().is_empty() || cwd.starts_with(path);
        directory.filter(applies).unwrap_or_else(|| cwd.to_owned())
    }

    /// Returns the root of the git work tree, or else the directory of settings that list landscapes.
    pub(crate) fn find_repository(&self, cwd: &Path) -> Option<PathBuf> {
        if self.options.file.no_config {
            return None;
        }
        let start = self.find_start(cwd);
        match find_checkout_root(&start) {
            Some(root) => Some(root.to_owned()),
            None => (!self.landscapes().is_empty()).then_some(start),
        }
    }

    /// Whether a landscape has a chart, a kustomization or a deployer.
    pub fn lists_rendered_sources(&self) -> bool {
        let mut sources = self.landscapes().iter().flat_map(|landscape| &landscape.sources);
        sources.any(|source| !matches!(source, ManifestSource::Path(_)))
    }

    /// Returns a reader that uses the Gardener version and feature gates of a landscape.
    pub fn for_landscape(&self, name: Option<&str>) -> Self {
        let mut reader = self.clone();
        let landscape =
            self.landscapes().iter().find(|landscape| name == Some(landscape.name.as_str()));
        if let (Some(config), Some(landscape)) = (&mut reader.config, landscape) {
            config.file.gardener_release =
                landscape.gardener_release.or(config.file.gardener_release);
            config.file.feature_gates.extend_from_slice(&landscape.feature_gates);
        }
        reader
    }

    /// Returns a reader that finds the sources itself, as `--render` does without settings.
    pub(crate) fn without_landscapes(&self) -> Self {
        let mut reader = self.clone();
        if let Some(config) = &mut reader.config {
            config.file.landscapes.clear();
        }
        reader
    }

    /// Returns a reader with other flags.
    pub(crate) fn with_options(&self, options: &'a InputArgs) -> Self {
        Self { options, ..self.clone() }
    }

    /// Returns a reader that uses another revision of the configuration file.
    pub fn with_config(&self, file: &Configuration) -> Self {
        let mut reader = self.clone();
        if let Some(config) = &mut reader.config {
            config.file = file.clone();
        }
        reader
    }

    pub fn config(&self) -> Option<&LoadedConfig> {
        self.config.as_ref()
    }

    pub fn exports(&self) -> &ExportPlan {
        &self.exports
    }

    pub fn exports_mut(&mut self) -> &mut ExportPlan {
        &mut self.exports
    }

    /// Returns the patterns that directory searches skip.
    pub fn exclude(&self) -> &Gitignore {
        &self.exclude
    }

    /// Returns the `with` paths of the configuration file, relative to `cwd`, except for exports.
    pub fn configured_context_paths(&self, cwd: &Path) -> Vec<PathBuf> {
        let Some(config) = self.config() else {
            return Vec::new();
        };
        let exports = self.exports.paths();
        let paths = config.file.with.iter().map(|path| config.resolve_path(path, cwd));
        paths.filter(|path| !exports.contains(&identify_path(cwd, path))).collect()
    }

    /// Reads primary input files.
    pub fn read(
        &self,
        paths: &[PathBuf],
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) -> (Vec<InputFile>, Vec<UnreadablePath>) {
        let skipped = (&self.exclude, self.exports.paths());
        inputs::collect_inputs(paths, self.options, skipped, sources, io)
    }

    /// Reads the old revision. A manifest in it may also be given as the stored state.
    pub(crate) fn read_old(
        &self,
        paths: &[PathBuf],
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) -> (Vec<InputFile>, Vec<UnreadablePath>) {
        if paths.is_empty() {
            return (Vec::new(), Vec::new());
        }
        let exports = self.exports.list_paths(&io.cwd);
        let skipped = (&self.exclude, exports.as_slice());
        inputs::collect_inputs(paths, self.options, skipped, sources, io)
    }

    /// Reads context files, to which `exclude` does not apply.
    pub(crate) fn read_context(
        &self,
        paths: &[PathBuf],
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) -> (Vec<InputFile>, Vec<UnreadablePath>) {
        let skipped = (&Gitignore::empty(), self.exports.paths());
        let (inputs, mut failures) =
            inputs::collect_inputs(paths, self.options, skipped, sources, io);
        // Point to the configuration file, since the path is not on the command line.
        if let Some(config) = self.config() {
            for setting in &config.file.with {
                let path = config.resolve_path(setting, &io.cwd).display().to_string();
                for failure in failures.iter_mut().filter(|failure| failure.path == path) {
                    let location = config.format_location(setting.span);
                    failure.reason += &format!("; listed under `with` at {location}");
                }
            }
        }
        (inputs, failures)
    }

    /// Reads the primary files and the context files. A file that is in both sets is primary.
    pub(crate) fn read_with_context(
        &self,
        primary: &[PathBuf],
        with: &[PathBuf],
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) -> (Vec<InputFile>, Vec<InputFile>, Vec<UnreadablePath>) {
        let (primary, mut failures) = self.read(primary, sources, io);
        let mut context_paths = self.configured_context_paths(&io.cwd);
        context_paths.extend(with.iter().cloned());
        let (mut context, context_failures) = self.read_context(&context_paths, sources, io);
        failures.extend(context_failures);
        let cwd = &io.cwd;
        let canonical = |input: &InputFile| {
            let path = cwd.join(sources.get(input.file).name());
            path.canonicalize().unwrap_or(path)
        };
        if !context.is_empty() {
            let files: HashSet<PathBuf> = primary.iter().map(canonical).collect();
            context.retain(|input| !files.contains(&canonical(input)));
        }
        (primary, context, failures)
    }

    /// Calls [`configure_server`], and prints each warning once.
    pub fn configure_server(
        &self,
        flags: &GateArgs,
        inputs: &[InputFile],
        sources: &mut Sources,
        io: &mut Io<'_>,
    ) -> CliResult<Gates> {
        let (gates, warnings) = configure_server(flags, self.config(), inputs, sources)?;
        for warning in warnings {
            self.warn_once(&warning, io);
        }
        Ok(gates)
    }

    /// Records that a source which the result depends on was not rendered. That fails the command.
    pub fn report_unrendered(&self, message: &str) {
        let mut messages = self.unrendered.borrow_mut();
        if !messages.iter().any(|known| known == message) {
            messages.push(message.to_owned());
        }
    }

    /// The same for a source that this machine cannot render. A git hook may run without renderers.
    pub(crate) fn report_missing_renderer(&self, message: &str, io: &mut Io<'_>) {
        if self.options.skip_unrelated {
            self.warn_once(message, io);
        } else {
            self.report_unrendered(message);
        }
    }

    /// Removes and returns what [`Self::report_unrendered`] has recorded.
    pub(crate) fn take_unrendered(&self) -> Vec<UnreadablePath> {
        self.unrendered.take().into_iter().map(UnreadablePath::unrendered).collect()
    }

    pub(crate) fn warn_once(&self, warning: &str, io: &mut Io<'_>) {
        if self.warned.borrow_mut().insert(warning.to_owned()) {
            io.complain(&format!("warning: {warning}"));
        }
    }
}
