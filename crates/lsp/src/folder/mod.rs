//! A workspace folder: its files on disk, overlaid with the open buffers.

mod landscapes;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Settings;
use cpcap_base::model::time::Time;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_base::yaml::decode_text;
use cpcap_host::Io;
use cpcap_host::paths::normalize_path;
use cpcap_input::inputs::{self, absolute_name};
use cpcap_input::patches::find_kustomization;
use cpcap_input::runner::{InputRequest, LoadedInputs, Loader};
use cpcap_input::settings;
use cpcap_input::settings::LoadedConfig;
use cpcap_linter::lint::LintOutcome;
use cpcap_ops::lint::fix::{FixJob, fix};
use cpcap_ops::migrate::{MigrationInputs, MigrationRequest, plan_migration};

use crate::args::LspArgs;
use crate::catalog_files::CatalogStamp;
use crate::environment::ServerEnvironment;
use crate::features::{DocumentAnalysis, PositionEncoding, analyze_document};
use crate::rendering::RenderedFolder;

/// The files with which a document is analysed.
#[derive(Clone, Copy)]
pub(super) enum AnalysisScope {
    File,
    /// All files as they are written, which is what navigation and edits need.
    Folder,
    /// The files of its landscape, with the rendered profiles in place of their sources.
    Landscape,
}

/// The files and settings of one workspace folder.
pub(super) struct LoadedFolder {
    pub root: PathBuf,
    /// Whether all files are loaded, rather than only the open ones.
    pub is_workspace: bool,
    pub sources: Sources,
    /// The folder's files.
    inputs: Vec<InputFile>,
    /// The files that exist on disk, and so remain after they are closed.
    on_disk: BTreeSet<FileId>,
    /// The context files from `with`.
    context_inputs: Vec<InputFile>,
    /// The IDs of removed files. Reusing them keeps memory bounded in long sessions.
    unused: Vec<FileId>,
    /// The context paths outside the folder.
    pub external_paths: BTreeSet<PathBuf>,
    pub catalogs: Vec<CatalogStamp>,
    pub config: Option<LoadedConfig>,
    /// Whether the configuration file is invalid and ignored.
    pub is_config_invalid: bool,
    pub settings: Settings,
    /// Whether it is a workspace folder whose settings list something to render.
    pub renders: bool,
    pub rendered: Rc<RenderedFolder>,
    /// The profiles of each landscape in `rendered`.
    rendered_profiles: Vec<Vec<InputFile>>,
}

impl LoadedFolder {
    /// Loads a folder's configuration and, if `searched`, its files. Also returns warnings for the
    /// user. An invalid configuration file is ignored.
    pub(crate) fn read(
        root: &Path,
        searched: bool,
        environment: ServerEnvironment<'_>,
    ) -> (Self, String) {
        let mut warnings = Vec::new();
        let mut io = Io {
            stdin: &mut std::io::empty(),
            stdout: &mut std::io::sink(),
            stderr: &mut warnings,
            env: environment.env,
            cwd: root.to_owned(),
            now: (environment.clock)(),
            stdout_terminal: false,
            stderr_terminal: false,
            width: None,
        };
        let mut without_config = environment.args.input.clone();
        without_config.file.no_config = true;
        without_config.file.config = None;
        let paths: &[PathBuf] = if searched { &[".".into()] } else { &[] };
        let request = |options| InputRequest {
            validates_files: true,
            ..InputRequest::new(options, paths).with_rules(&environment.args.settings)
        };
        let mut is_config_invalid = false;
        let loader = Loader::new(&request(&environment.args.input), &mut io).or_else(|error| {
            is_config_invalid = true;
            error.report(&mut io);
            io.complain("ignoring the configuration file until it is fixed");
            Loader::new(&request(&without_config), &mut io)
        });
        let mut folder = Self {
            root: root.to_owned(),
            is_workspace: searched,
            sources: Sources::default(),
            inputs: Vec::new(),
            on_disk: BTreeSet::new(),
            context_inputs: Vec::new(),
            unused: Vec::new(),
            external_paths: BTreeSet::new(),
            catalogs: Vec::new(),
            config: None,
            is_config_invalid,
            settings: Settings::at(io.now),
            renders: false,
            rendered: Rc::default(),
            rendered_profiles: Vec::new(),
        };
        if let Ok(loader) = loader {
            folder.catalogs =
                loader.catalogs.iter().map(|file| CatalogStamp::read(&file.path)).collect();
            folder.adopt(loader.load_folder(&mut io), environment.args, &mut io);
        }
        // The loader leaves these unset if the feature gates are invalid.
        let flags = &environment.args.settings;
        let config = folder.config.as_ref();
        folder.settings.provider_rules = settings::provider_rules(&flags.provider, config);
        folder.settings.level = settings::minimum_severity(flags, config);
        folder.settings.silences = true;
        folder.settings.preview = environment.args.preview.enabled();
        folder.update_rule_selection(environment);
        (folder, String::from_utf8_lossy(&warnings).into_owned())
    }

    fn adopt(&mut self, loaded: LoadedInputs<'_>, args: &LspArgs, io: &mut Io<'_>) {
        // A folder without manifests is not an error.
        for failure in loaded.failures.iter().filter(|failure| failure.path != ".") {
            io.complain(&failure.to_string());
        }
        self.external_paths = loaded
            .reader
            .configured_context_paths(&io.cwd)
            .into_iter()
            .chain(args.settings.context.with.iter().cloned())
            .chain(loaded.reader.exports().paths().iter().cloned())
            .map(|path| normalize_path(&io.cwd.join(path)))
            .filter(|path| !path.starts_with(&self.root))
            .collect();
        self.config = loaded.reader.config().cloned();
        self.renders = self.is_workspace && loaded.reader.lists_rendered_sources();
        self.settings = loaded.settings;
        self.sources = loaded.sources;
        self.inputs = loaded.primary;
        self.context_inputs = loaded.context;
        // Embedded manifests have no URI of their own, so they only resolve references.
        let is_embedded = |input: &mut InputFile| self.sources.get(input.file).embedding.is_some();
        self.context_inputs.extend(self.inputs.extract_if(.., is_embedded));
        self.on_disk = self.inputs.iter().map(|input| input.file).collect();
        self.mark_patches();
    }

    /// Recomputes the rule selection after files were added or removed.
    fn update_rule_selection(&mut self, environment: ServerEnvironment<'_>) {
        let flags = &environment.args.settings;
        let config = self.config.as_ref();
        let inputs = self.inputs().concat();
        self.settings.choice =
            settings::build_rule_selection(flags, config, &inputs, &self.sources, &self.root);
    }

    /// The folder's files and the context files.
    pub(crate) fn inputs(&self) -> [&[InputFile]; 2] {
        [&self.inputs, &self.context_inputs]
    }

    /// The depth of the root, used to pick the innermost folder for a file.
    pub(crate) fn depth(&self) -> usize {
        self.root.components().count()
    }

    /// Looks up a loaded file, including context files.
    pub(crate) fn find_file(&self, path: &Path) -> Option<FileId> {
        let name = absolute_name(path);
        let mut inputs = self.inputs.iter().chain(&self.context_inputs);
        inputs.find(|input| self.sources.get(input.file).path() == name).map(|input| input.file)
    }

    /// Whether a file existed on disk when the folder was loaded.
    pub(crate) fn is_saved(&self, file: FileId) -> bool {
        self.on_disk.contains(&file) || self.context_inputs.iter().any(|input| input.file == file)
    }

    /// Whether manifests were extracted from other files. Only a reload updates them.
    pub(crate) fn has_embedded_manifests(&self) -> bool {
        self.sources.iter().any(|(_, source)| source.embedding.is_some())
    }

    /// Whether the loaded contents match the file on disk.
    pub(crate) fn matches_disk(
        &self,
        file: FileId,
        path: &Path,
        environment: ServerEnvironment<'_>,
    ) -> bool {
        let mut inputs = self.inputs.iter().chain(&self.context_inputs);
        let is_whole = inputs.any(|input| input.file == file && input.fault.is_none());
        let saved = inputs::read_path(path, environment.args.input.max_file_size).map(decode_text);
        is_whole && matches!(saved, Ok(Ok(text)) if text == self.sources.get(file).text())
    }

    /// Looks up a file, adding it as an empty one if needed.
    pub(crate) fn find_or_add_file(
        &mut self,
        path: &Path,
        environment: ServerEnvironment<'_>,
    ) -> FileId {
        if let Some(file) = self.find_file(path) {
            return file;
        }
        let absolute = absolute_name(path);
        let name = absolute_name(&settings::relative_path(&self.root, path));
        let root = absolute_name(&self.root);
        let source = Source::new(name, "").at(absolute).found(true).below(Some(root));
        let file = self.add_source(source.patch_of(find_kustomization(path)));
        self.inputs.push(InputFile { file, fault: None });
        self.update_rule_selection(environment);
        file
    }

    fn add_source(&mut self, source: Source) -> FileId {
        match self.unused.pop() {
            Some(file) => {
                self.sources.reuse(file, source);
                file
            }
            None => self.sources.add(source),
        }
    }

    fn remove_source(&mut self, file: FileId) {
        self.sources.reuse(file, Source::new("", ""));
        self.unused.push(file);
    }

    /// Replaces a file's contents with those of a buffer.
    pub(crate) fn set_contents(&mut self, file: FileId, text: &str) {
        self.sources.replace(file, text);
        let inputs = self.inputs.iter_mut().chain(&mut self.context_inputs);
        for input in inputs.filter(|input| input.file == file) {
            input.fault = None;
        }
        if self.is_kustomization(file) {
            self.mark_patches();
        }
    }

    /// Reloads a closed file from disk, or drops it if it was loaded only because it was open.
    pub(crate) fn restore(
        &mut self,
        file: FileId,
        path: &Path,
        environment: ServerEnvironment<'_>,
    ) {
        let is_context = self.context_inputs.iter().any(|input| input.file == file);
        let bytes = inputs::read_path(path, environment.args.input.max_file_size);
        match bytes.map(decode_text) {
            Ok(Ok(text)) if is_context || self.on_disk.contains(&file) => {
                self.set_contents(file, &text);
            }
            _ => {
                self.inputs.retain(|input| input.file != file);
                self.context_inputs.retain(|input| input.file != file);
                self.on_disk.remove(&file);
                self.remove_source(file);
                self.update_rule_selection(environment);
            }
        }
    }

    /// The number of files, bytes, file IDs and saved files, for leak tests.
    #[cfg(test)]
    pub(crate) fn measure_sizes(&self) -> [usize; 4] {
        let texts = self.inputs.len() + self.context_inputs.len();
        let bytes = self.sources.iter().map(|(_, source)| source.text().len());
        let places = self.sources.len();
        [texts, bytes.sum(), places, self.on_disk.len()]
    }

    /// Lints all files.
    pub(crate) fn lint_all_files(&self, now: Time) -> LintOutcome {
        self.lint_files(&Vec::from_iter(self.files()), now)
    }

    /// The folder's files.
    pub(crate) fn files(&self) -> impl Iterator<Item = FileId> + '_ {
        self.inputs.iter().map(|input| input.file)
    }

    /// A file with all safe fixes applied, or `None` if there are none.
    pub(crate) fn fixed(&self, file: FileId, outcome: LintOutcome, now: Time) -> Option<String> {
        let (primary, context) = self.split_around(file);
        let files = [file].into();
        let job = FixJob {
            judged: &primary,
            context: &context,
            old: &[],
            files: &files,
            settings: &self.settings_at(now),
            with_unsafe: false,
        };
        let fixed = fix(&self.sources, outcome, job);
        (fixed.count() > 0).then(|| fixed.sources.get(file).text().to_owned())
    }

    /// A file as `cpcap migrate --write` would write it, or `None` if migration or verification
    /// fails.
    pub(crate) fn migrated(&self, file: FileId, now: Time) -> Option<String> {
        let (inputs, context) = self.split_around(file);
        let migration_inputs =
            MigrationInputs { sources: &self.sources, inputs: &inputs, context: &context };
        let plan =
            plan_migration(migration_inputs, MigrationRequest::default(), &self.settings_at(now))
                .ok()?;
        if !plan.refused.is_empty() || !plan.holds() {
            return None;
        }
        let text = plan.texts.into_iter().next()?;
        (text != self.sources.get(file).text()).then_some(text)
    }

    /// Analyses one file.
    pub(crate) fn with_analysis<T>(
        &self,
        file: FileId,
        scope: AnalysisScope,
        encoding: PositionEncoding,
        now: Time,
        consume: impl FnOnce(&DocumentAnalysis<'_>) -> T,
    ) -> Option<T> {
        let single_file = [InputFile { file, fault: None }];
        let split;
        let inputs: [&[InputFile]; 2] = match scope {
            AnalysisScope::File => [&single_file, &[]],
            AnalysisScope::Landscape if !self.list_landscapes(file).is_empty() => {
                split = self.split_around(file);
                [&split.0, &split.1]
            }
            AnalysisScope::Folder | AnalysisScope::Landscape => self.inputs(),
        };
        let settings = self.settings_at(now);
        analyze_document(&self.sources, inputs, file, encoding, &settings, consume)
    }

    fn settings_at(&self, now: Time) -> Settings {
        Settings { now, ..self.settings.clone() }
    }
}
