//! Runs `kustomize build` and `helm template` on untrusted input.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use cpcap_analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
use cpcap_base::config::file::HelmRelease;
use cpcap_base::model::object::{API_VERSION, GROUP, ObjectKind};
use cpcap_base::secrets::{SecretInputs, is_secret_variable, mentions_secrets};
use cpcap_base::threads::lock;
use cpcap_base::yaml;
use cpcap_host::Io;
use cpcap_host::process::{ProcessError, ProcessLimits};
use serde_json::{Value, json};

use crate::landscapes::error::RenderError;
use crate::landscapes::files::ciphertext::{EncryptedValues, has_ciphertext};
use crate::landscapes::files::content::{
    has_gardener_name, parse_documents, refers_to_gardener_kind,
};
use crate::landscapes::files::limits::find_exceeded_limit;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::archives::{ARCHIVE_EXTENSION, ChartFile, is_archive, unpack};
use crate::landscapes::rendering::chart_roles::ChartRole;
use crate::landscapes::rendering::comparisons::{define_guard, guard_comparisons};
use crate::landscapes::rendering::dependency_build::{
    BuildCache, BuiltDependencies, DependencyBuild, Files,
};
use crate::landscapes::rendering::encrypted_release::EncryptedRelease;
use crate::landscapes::rendering::helm::{ChartFiles, may_read_file, supported_kube_version};
use crate::landscapes::rendering::helmignore::IGNORE_FILE;
use crate::landscapes::rendering::kustomize::{Kustomization, is_remote_reference};
use crate::landscapes::rendering::object_templates::{
    blank_other_templates, list_object_templates,
};
use crate::landscapes::rendering::render_input::RenderInput;
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::landscapes::rendering::resolve_path;
use crate::landscapes::rendering::sandbox::{Sandbox, SandboxOptions};
use crate::landscapes::rendering::secrets::{SecretWords, read_secret_files};
use crate::landscapes::rendering::unpacked_dependencies::plan_verification;
use crate::landscapes::rendering::values_schema::{SchemaSupport, inspect_schemas};
use crate::repository::{
    FileTree, SkipReason, is_manifest_name, is_within, join_path, list_parents, split_path,
};

/// Starts the names of the temporary files with values.
const INLINE_VALUES: &str = ".cpcap-values-";

/// The time limit of a renderer, in seconds.
const DEFAULT_TIMEOUT: u32 = 120;
const SKIP_SCHEMA: &str = "--skip-schema-validation";
const VALUES_FLAG: &str = "--values=./";

#[derive(Clone, Debug)]
pub(crate) struct RenderOptions {
    pub allow_remote: bool,
    /// Whether discovery reads the files of a kustomization that only lists them, without a build.
    pub reads_plain_lists: bool,
    pub limits: ProcessLimits,
    /// The value of `PATH`.
    pub search_path: Option<String>,
    /// The charts and kustomizations that have timed out, each with its program. Clones share them.
    pub timed_out: Arc<Mutex<HashMap<String, &'static str>>>,
    builds: Arc<BuildCache>,
}

impl RenderOptions {
    /// `timeout` is in seconds. Remote bases are not allowed.
    pub(crate) fn new(timeout: Option<u32>, max_output: u64, io: &Io<'_>) -> Self {
        Self {
            allow_remote: false,
            reads_plain_lists: false,
            limits: ProcessLimits {
                timeout: Duration::from_secs(timeout.unwrap_or(DEFAULT_TIMEOUT).into()),
                max_output,
            },
            search_path: (io.env)("PATH"),
            timed_out: Arc::default(),
            builds: Arc::default(),
        }
    }

    /// Whether a job fails for something that this machine lacks, and not for a mistake in its input.
    pub(crate) fn is_unusable(&self, error: &RenderError) -> bool {
        let program = match error {
            RenderError::Renderer(program, ProcessError::Failed(_)) => program,
            RenderError::Renderer(..)
            | RenderError::MissingDependency(_)
            | RenderError::Remote(_)
            | RenderError::GeneratedPlugin(_) => return true,
            _ => return false,
        };
        Sandbox::enter(self.for_sandbox(), |sandbox| Ok(!sandbox.can_start(program)))
            .unwrap_or_default()
    }

    fn for_sandbox(&self) -> SandboxOptions<'_> {
        SandboxOptions {
            allow_remote: self.allow_remote,
            limits: self.limits,
            search_path: self.search_path.as_deref(),
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Renderer {
    #[default]
    Kustomize,
    Helm,
    /// Passes one file through, so that its objects can be modified and traced back to it.
    Copy,
}

/// Identifies a Helm release within a landscape, whichever source leads to it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ReleaseId {
    pub entry_file: String,
    pub flags: Vec<String>,
}

/// One invocation of a renderer.
#[derive(Debug, Default)]
pub(crate) struct RenderJob {
    pub renderer: Renderer,
    /// The kustomization directory or the chart.
    pub target: String,
    /// The file that represents the job in reports.
    pub entry_file: String,
    pub inputs: Vec<RenderInput>,
    /// The inputs that are passed to Helm as values.
    pub values_files: Vec<String>,
    /// The files that define the job, or supply its generated files.
    pub definitions: Vec<String>,
    /// Files that replace or add to the inputs.
    pub generated: BTreeMap<String, String>,
    /// The namespace in which Helm installs objects that have none.
    pub namespace: Option<String>,
    /// Kustomizations without `resources`, which are applied to the output in turn.
    pub post_renderers: Vec<Value>,
    /// The values that the deployer has read from Secrets.
    pub secret_values: SecretInputs,
    /// The files with the data of the Secrets that can reach other objects.
    pub secret_files: BTreeSet<String>,
    /// Whether a replacement or a variable of Kustomize may copy the data of a Secret.
    pub may_copy_secrets: bool,
    /// Why the job cannot run.
    pub problem: Option<RenderError>,
    /// Whether Helm installs the chart, so that its templates can see the cluster and the release.
    pub is_installed: bool,
    /// The input that keeps Helm from validating the values, although the deployment does.
    pub unsafe_schema: Option<String>,
    /// The encrypted inputs that only fill generated Secrets. The renderer gets empty files.
    pub locked_secrets: BTreeSet<String>,
    /// The builds that package the local dependencies of the chart, the innermost first.
    pub builds: Vec<DependencyBuild>,
    /// Whether the deployer adds those dependencies itself, and does not run Helm's build.
    pub skips_build: bool,
    /// The destinations of the inputs that are no part of the chart.
    ignored: BTreeSet<String>,
    missing_dependency: Option<String>,
    flags: Vec<String>,
}

/// Drops unrelated remote resources from the kustomizations of a job.
fn without_remote_bases(tree: &FileTree, job: &RenderJob) -> BTreeMap<String, String> {
    let mut generated = job.generated.clone();
    for input in &job.inputs {
        if !KUSTOMIZATION_FILE_NAMES.contains(&split_path(&input.path).1) {
            continue;
        }
        let text =
            generated.entry(input.path.clone()).or_insert_with(|| tree.read_lossy(&input.path));
        if let Some(mut kustomization) = parse_documents(text).pop()
            && let Some(Value::Array(resources)) = kustomization.get_mut("resources")
        {
            resources.retain(|resource| {
                let reference = resource.as_str().unwrap_or_default();
                !is_remote_reference(reference) || has_gardener_name(reference)
            });
            *text = kustomization.to_string();
        }
    }
    generated
}

impl RenderJob {
    fn new(renderer: Renderer, target: &str) -> Self {
        Self {
            renderer,
            target: target.to_owned(),
            entry_file: target.to_owned(),
            ..Self::default()
        }
    }

    /// Builds the kustomization in `target`, which may be one of the `generated` files.
    pub(crate) fn kustomize(
        tree: &FileTree,
        target: &str,
        generated: BTreeMap<String, String>,
        options: &RenderOptions,
    ) -> Self {
        let mut job = Self::new(Renderer::Kustomize, target);
        job.entry_file = Kustomization::entry_file(tree, target);
        if !tree.contains(&job.entry_file) && !generated.contains_key(&job.entry_file) {
            job.problem = Some(RenderError::for_missing_path(tree, &job.entry_file));
            return job;
        }
        let kustomization = Kustomization::scan(tree, &job.entry_file, &generated);
        if kustomization.may_lift_restrictions() {
            job.flags.push("--load-restrictor=LoadRestrictionsNone".to_owned());
        }
        let inputs = kustomization.inputs.iter().filter(|path| tree.contains(path));
        job.inputs = inputs.map(|path| RenderInput::in_place(path)).collect();
        let is_locked = |path: &&String| tree.read(path) == Err(SkipReason::Filtered);
        job.may_copy_secrets = kustomization.may_copy_secrets;
        for path in kustomization.copied_secret_inputs() {
            job.secret_values.add_data(&tree.read_lossy(path));
            job.secret_files.insert(path.clone());
        }
        job.locked_secrets = kustomization.secret_inputs().filter(is_locked).cloned().collect();
        // A deployer can read values from a Secret.
        let has_deployer = |input: &RenderInput| {
            Mentions::read_groups(&tree.read_lossy(&input.path)).has_deployer_group
        };
        if !job.locked_secrets.is_empty() && job.inputs.iter().any(has_deployer) {
            job.locked_secrets.clear();
        }
        job.problem = kustomization.problems.into_iter().find(|problem| {
            !(options.allow_remote
                && matches!(problem, RenderError::Remote(_) | RenderError::GeneratedPlugin(_)))
        });
        job.generated = generated;
        job
    }

    /// Like `kustomize`, but a build that is only needed for its deployer objects skips remote bases.
    pub(crate) fn kustomize_offline(
        tree: &FileTree,
        target: &str,
        generated: BTreeMap<String, String>,
        options: &RenderOptions,
    ) -> Self {
        let job = Self::kustomize(tree, target, generated, options);
        // The patches in a deployer's object name Gardener kinds too, but do not apply to this build.
        let is_gardener = |text: String| {
            refers_to_gardener_kind(&text) && !Mentions::read_groups(&text).has_deployer_group
        };
        let has_objects = || {
            let inputs = job.inputs.iter().map(|input| tree.read_lossy(&input.path));
            inputs.chain(job.generated.values().cloned()).any(is_gardener)
        };
        if matches!(job.problem, Some(RenderError::Remote(_))) && !has_objects() {
            Self::kustomize(tree, target, without_remote_bases(tree, &job), options)
        } else {
            job
        }
    }

    /// Reads a manifest whose objects are put into `namespace` unless they have one.
    pub(crate) fn copy(file: &str, namespace: &str) -> Self {
        Self {
            inputs: vec![RenderInput::in_place(file)],
            namespace: Some(namespace.to_owned()),
            ..Self::new(Renderer::Copy, file)
        }
    }

    /// Renders `release`, whose paths are relative to `directory`.
    pub(crate) fn helm(tree: &FileTree, directory: &str, release: &HelmRelease) -> Self {
        let mut job = Self::new(Renderer::Helm, "");
        if let Err(problem) = job.add_release(tree, directory, release) {
            job.problem.get_or_insert(problem);
        }
        job
    }

    /// Renders a chart that consists of `files` and is not in the repository.
    pub(crate) fn generated_chart(mut files: BTreeMap<String, String>) -> Self {
        let metadata = json!({"apiVersion": "v2", "name": "cpcap", "version": "1.0.0"});
        files.insert(CHART_FILE.to_owned(), metadata.to_string());
        Self { generated: files, ..Self::new(Renderer::Helm, "") }
    }

    /// Makes a chart that lacks the archive of a dependency render what it has. Returns whether it does.
    pub(crate) fn omit_missing_dependencies(&mut self, tree: &FileTree) -> bool {
        if self.missing_dependency.is_some()
            && let Some(file) = join_path(&self.target, CHART_FILE)
            && let Some(Value::Object(mut metadata)) =
                parse_documents(&tree.read_lossy(&file)).pop()
        {
            metadata.remove("dependencies");
            self.generated.insert(file, Value::from(metadata).to_string());
        }
        self.missing_dependency.is_some()
    }

    fn add_release(
        &mut self,
        tree: &FileTree,
        directory: &str,
        release: &HelmRelease,
    ) -> Result<(), RenderError> {
        self.target = resolve_path(directory, &release.chart)?;
        let mut files = ChartFiles::collect(tree, &self.target);
        self.inputs = files.inputs;
        self.builds = files.builds;
        self.problem = files.problem;
        self.ignored = files.ignored;
        self.missing_dependency = files.missing_dependencies.pop();
        self.entry_file = if tree.contains(&self.target) {
            self.target.clone()
        } else {
            resolve_path(&self.target, CHART_FILE)?
        };
        self.namespace.clone_from(&release.namespace);
        // The chart is installed in a garden cluster.
        let mut api_versions = vec![API_VERSION.to_owned()];
        api_versions.extend(ObjectKind::ALL.map(|kind| format!("{API_VERSION}/{}", kind.as_str())));
        api_versions.extend_from_slice(&release.api_versions);
        self.flags = vec![
            format!("--name-template={}", release.release.as_deref().unwrap_or("release-name")),
            format!("--namespace={}", release.namespace.as_deref().unwrap_or("default")),
            "--skip-tests".to_owned(),
            // A values schema can refer to URLs and to files outside the chart.
            SKIP_SCHEMA.to_owned(),
            format!("--api-versions={}", api_versions.join(",")),
        ];
        self.flags
            .extend(release.kube_version.iter().map(|version| format!("--kube-version={version}")));
        for values in &release.values {
            let path = resolve_path(directory, values)?;
            // Helm parses the flag as CSV, so a comma would start a second path.
            if path.contains([',', '"', '\n']) {
                return Err(RenderError::UnsupportedFileName(path));
            }
            if !tree.contains(&path) {
                return Err(RenderError::Missing(path));
            }
            self.flags.push(format!("{VALUES_FLAG}{path}"));
            let input = RenderInput::in_place(&path);
            if !self.inputs.contains(&input) {
                self.inputs.push(input);
            }
            self.ignored.remove(&path);
            self.values_files.push(path.clone());
            self.entry_file = path;
        }
        Ok(())
    }

    /// Adds Helm values that take precedence over the earlier ones.
    pub(crate) fn add_values(&mut self, text: String) {
        let path = format!("{INLINE_VALUES}{}.yaml", self.generated.len());
        self.flags.push(format!("{VALUES_FLAG}{path}"));
        self.generated.insert(path, text);
    }

    pub(crate) fn set_string(&mut self, path: &str, value: &str) {
        self.flags.push(format!("--set-string={path}={value}"));
    }

    /// `path` must have no `,` or `=`, which would make Helm read another file.
    pub(crate) fn set_file(&mut self, path: &str, contents: String) {
        let file = format!(".cpcap-value-{}", self.generated.len());
        self.flags.push(format!("--set-file={path}=./{file}"));
        self.generated.insert(file, contents);
    }

    pub(crate) fn set_value(&mut self, path: &str, value: &str) {
        self.flags.push(format!("--set={path}={value}"));
    }

    /// Lets Helm enforce the values schemas, if none of them can make it open a URL or another file.
    pub(crate) fn validate_values(&mut self, tree: &FileTree) {
        match inspect_schemas(tree, &self.inputs, &self.target) {
            SchemaSupport::NoSchema => {}
            SchemaSupport::Enforceable => self.flags.retain(|flag| flag != SKIP_SCHEMA),
            SchemaSupport::Unsafe(path) => self.unsafe_schema = Some(path.to_owned()),
        }
    }

    /// Makes Helm accept values that the schemas of the chart reject.
    pub(crate) fn skip_validation(&mut self) {
        if self.validates_values() {
            self.flags.push(SKIP_SCHEMA.to_owned());
        }
    }

    fn validates_values(&self) -> bool {
        self.flags.iter().all(|flag| flag != SKIP_SCHEMA)
    }

    /// Returns the texts of the values that the job passes to Helm from outside the chart.
    pub(crate) fn list_values(&self, tree: &FileTree) -> Vec<String> {
        let files = self.values_files.iter().filter(|path| !is_within(path, &self.target));
        let generated = self.generated.iter().filter(|(path, _)| path.starts_with(".cpcap-value"));
        let assignments = self.flags.iter().filter(|flag| flag.starts_with("--set"));
        let texts = generated.map(|(_, text)| text).chain(assignments).cloned();
        files.map(|path| tree.read_lossy(path)).chain(texts).collect()
    }

    /// Copies a job that has no problem.
    pub(crate) fn duplicate(&self) -> Self {
        Self {
            target: self.target.clone(),
            entry_file: self.entry_file.clone(),
            inputs: self.inputs.clone(),
            values_files: self.values_files.clone(),
            definitions: self.definitions.clone(),
            generated: self.generated.clone(),
            namespace: self.namespace.clone(),
            post_renderers: self.post_renderers.clone(),
            problem: None,
            unsafe_schema: self.unsafe_schema.clone(),
            locked_secrets: self.locked_secrets.clone(),
            secret_values: self.secret_values.clone(),
            secret_files: self.secret_files.clone(),
            builds: self.builds.clone(),
            ignored: self.ignored.clone(),
            missing_dependency: self.missing_dependency.clone(),
            flags: self.flags.clone(),
            ..*self
        }
    }

    /// Returns the same release with the chart in `directory` in place of the input `archive`.
    pub(crate) fn with_archive_source(
        &self,
        tree: &FileTree,
        archive: &str,
        directory: &str,
    ) -> Self {
        let mut job = self.duplicate();
        job.inputs.retain(|input| input.path != archive);
        for replaced in self.inputs.iter().filter(|input| input.path == archive) {
            let root = replaced.destination.trim_end_matches(ARCHIVE_EXTENSION);
            let source = RenderInput { path: directory.to_owned(), destination: root.to_owned() };
            if replaced.destination == self.target {
                root.clone_into(&mut job.target);
            } else {
                job.builds
                    .insert(0, DependencyBuild::for_chart(source.clone(), split_path(root).0));
            }
            let files = ChartFiles::collect_at(tree, source);
            job.inputs.extend(files.inputs);
            job.ignored.extend(files.ignored);
            job.builds.splice(0..0, files.builds);
            job.problem = files.problem;
        }
        job
    }

    /// Returns the same release, without its post-renderers, with `files` in place of the chart's.
    /// All of its inputs are in `generated`.
    pub(crate) fn with_chart_files(&self, tree: &FileTree, files: &[ChartFile]) -> Self {
        // The rules of a chart do not apply inside the archives that `files` has unpacked.
        let files = files.iter().filter(|file| {
            !self.ignored.contains(&file.path) && split_path(&file.path).1 != IGNORE_FILE
        });
        let chart = files.map(|file| (file.path.clone(), file.text.clone()));
        let values = self.inputs.iter().filter(|input| self.values_files.contains(&input.path));
        let values = values.map(|input| (input.destination.clone(), tree.read_lossy(&input.path)));
        let mut job = Self::new(Renderer::Helm, self.target.trim_end_matches(ARCHIVE_EXTENSION));
        job.generated = chart.chain(values).chain(self.generated.clone()).collect();
        job.flags.clone_from(&self.flags);
        job.skip_validation();
        job
    }

    pub(crate) fn release_id(&self) -> Option<ReleaseId> {
        (self.renderer == Renderer::Helm)
            .then(|| ReleaseId { entry_file: self.entry_file.clone(), flags: self.flags.clone() })
    }

    /// Identifies the job by everything but the contents of its inputs.
    pub(crate) fn fingerprint(&self) -> String {
        let Self { target, inputs, generated, post_renderers, flags, .. } = self;
        format!("{:?}", (target, inputs, generated, post_renderers, flags))
    }

    /// Returns the rendered manifests.
    pub(crate) fn run(
        &mut self,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Result<String, RenderError> {
        self.problem.take().map_or(Ok(()), Err)?;
        if self.renderer == Renderer::Copy {
            return Ok(tree.read_lossy(&self.target));
        }
        let values = self.read_encrypted_values(tree);
        let output = if values.is_empty() {
            self.run_renderers(tree, options)
        } else {
            self.run_with_stand_ins(&values, tree, options)
        };
        output.map_err(|error| self.explain_error(error, tree))
    }

    fn run_with_stand_ins(
        &self,
        values: &EncryptedValues,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Result<String, RenderError> {
        let run_helm = |files: BTreeMap<String, String>, validates: bool| {
            let mut job = self.duplicate();
            job.generated.extend(files);
            if !validates {
                job.skip_validation();
            }
            job.run_renderers(tree, options)
        };
        let compares_marker = |files, output: &str| {
            let mut job = self.duplicate();
            job.generated.extend(files);
            job.compares_marker(output, tree, options)
        };
        let has_schema = self.validates_values();
        EncryptedRelease {
            values,
            has_schema,
            run_helm: &run_helm,
            compares_marker: &compares_marker,
        }
        .render()
    }

    /// Whether a template that may render a Gardener object compares a value that has the marker.
    /// `output` is what the chart renders with other stand-ins.
    fn compares_marker(
        &self,
        output: &str,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Result<bool, RenderError> {
        let mut job = self.with_chart_files(tree, &self.list_files(tree));
        let kept = list_object_templates(output).unwrap_or_default();
        blank_other_templates(&job.target, &mut job.generated, &kept, output);
        let mut has_objects = false;
        for (path, text) in &mut job.generated {
            if self.classify(path) == ChartRole::Template {
                has_objects |= text.contains(GROUP) || kept.contains(split_path(path).1);
                *text = guard_comparisons(text);
            }
        }
        if !has_objects {
            return Ok(false);
        }
        job.generated.insert(resolve_path(&job.target, "templates/_cpcap.tpl")?, define_guard());
        match job.run_renderers(tree, options) {
            Err(RenderError::Renderer(_, ProcessError::Failed(_))) => Ok(true),
            output => output.map(|_| false),
        }
    }

    /// Runs the renderer and the post-renderers. An error may quote secrets.
    fn run_renderers(
        &mut self,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Result<String, RenderError> {
        let mut output = self.invoke(tree, options);
        // The cluster meets the chart's `kubeVersion`, even if the default of this Helm does not.
        if let Err(RenderError::Renderer(_, ProcessError::Failed(message))) = &output
            && message.contains("chart requires kubeVersion")
            && !self.flags.iter().any(|flag| flag.starts_with("--kube-version="))
            && let Some(version) = supported_kube_version(tree, &self.target)
        {
            self.flags.push(format!("--kube-version={version}"));
            output = self.invoke(tree, options);
        }
        for transforms in &self.post_renderers {
            let Ok(text) = output else { break };
            let mut kustomization = transforms.clone();
            kustomization["resources"] = json!(["rendered.yaml"]);
            let files =
                [("kustomization.yaml", kustomization.to_string()), ("rendered.yaml", text)];
            let generated =
                files.map(|(name, text)| (format!(".cpcap-post-renderer/{name}"), text));
            output = Self::kustomize(tree, ".cpcap-post-renderer", generated.into(), options)
                .run(tree, options);
        }
        match output {
            Err(RenderError::Renderer(program, ProcessError::Failed(message)))
                if self.renderer == Renderer::Kustomize && has_ciphertext(&message) =>
            {
                let error = RenderError::Renderer(program, ProcessError::Failed(message));
                Err(RenderError::WithCiphertext(Box::new(error)))
            }
            output => output,
        }
    }

    /// Replaces the names of temporary files in an error, and masks its secrets.
    fn explain_error(&self, error: RenderError, tree: &FileTree) -> RenderError {
        match (error, self.missing_dependency.clone()) {
            (RenderError::WithCiphertext(error), _) => match self.explain_error(*error, tree) {
                error @ RenderError::Renderer(..) => RenderError::WithCiphertext(Box::new(error)),
                error => error,
            },
            (RenderError::Renderer(_, ProcessError::Failed(message)), Some(dependency))
                if message.contains("missing in charts/") =>
            {
                RenderError::MissingDependency(dependency)
            }
            (RenderError::Renderer(program, ProcessError::Failed(mut message)), _) => {
                for path in self.generated.keys().filter(|path| path.starts_with(INLINE_VALUES)) {
                    message = message.replace(&format!("./{path}"), "the deployer's values");
                }
                RenderError::Renderer(
                    program,
                    ProcessError::Failed(self.secret_words(tree).mask(&message)),
                )
            }
            (RenderError::InvalidDependency { source, message }, _) => {
                let message = self.secret_words(tree).mask(&message);
                RenderError::InvalidDependency { source, message }
            }
            (error, _) => error,
        }
    }

    /// Collects the values of a release that have ciphertext. Kustomize only passes it on.
    fn read_encrypted_values(&self, tree: &FileTree) -> EncryptedValues {
        let mut values = EncryptedValues::default();
        if self.renderer != Renderer::Helm {
            return values;
        }
        for input in self.inputs.iter().filter(|input| !self.is_packaged(input)) {
            let is_values = self.is_values(&input.destination);
            if self.generated.contains_key(&input.destination)
                || !is_values && !self.is_chart_data(input)
            {
                continue;
            }
            let text = tree.read_lossy(&input.path);
            if has_ciphertext(&text) && (is_values || self.may_read(tree, input)) {
                values.add_file(&input.destination, &text);
            }
        }
        for (path, text) in &self.generated {
            if self.is_values(path) && has_ciphertext(text) {
                values.add_file(path, text);
            }
        }
        values
    }

    /// Whether Helm parses the file that it gets at `destination` as values.
    fn is_values(&self, destination: &str) -> bool {
        let is_flag = |flag: &String| flag.strip_prefix(VALUES_FLAG) == Some(destination);
        let (directory, name) = split_path(destination);
        let is_chart =
            directory == self.target || split_path(split_path(directory).0).1 == "charts";
        self.flags.iter().any(is_flag) || name == "values.yaml" && is_chart
    }

    /// Fails for YAML that exceeds a limit. `input` is `None` for a generated file.
    fn enforce_limits(
        &self,
        tree: &FileTree,
        destination: &str,
        input: Option<&RenderInput>,
        text: &str,
    ) -> Result<(), RenderError> {
        let is_helm = self.renderer == Renderer::Helm;
        let is_values = is_helm && self.is_values(destination);
        let is_chart_data = is_helm && input.is_some_and(|input| self.is_chart_data(input));
        if is_helm && !is_values && !is_chart_data {
            return Ok(());
        }
        let has_inline_texts = !is_helm
            && (KUSTOMIZATION_FILE_NAMES.contains(&split_path(destination).1)
                || text.contains("builtin"));
        let Some(limit) = find_exceeded_limit(text, has_inline_texts) else { return Ok(()) };
        let name = match input {
            Some(input) if is_values || self.may_read(tree, input) => input.path.as_str(),
            Some(_) => return Ok(()),
            None if is_helm => "the deployer's values",
            None => "the kustomization or the deployer's patches",
        };
        Err(RenderError::ExceededLimit(name.to_owned(), limit))
    }

    fn invoke(&self, tree: &FileTree, options: &RenderOptions) -> Result<String, RenderError> {
        // A job without files from the repository has no target of its own.
        let key = if self.inputs.is_empty() { self.fingerprint() } else { self.target.clone() };
        if let Some(program) = lock(&options.timed_out).get(&key) {
            return Err(RenderError::Renderer(
                program,
                ProcessError::TimedOut(options.limits.timeout),
            ));
        }
        let output = self.build_dependencies(tree, options).and_then(|built| {
            Sandbox::enter(options.for_sandbox(), |sandbox| {
                self.export(tree, &built.files, sandbox)?;
                self.invoke_in(sandbox)
            })
        });
        if let Err(RenderError::Renderer(program, ProcessError::TimedOut(_))) = &output {
            lock(&options.timed_out).insert(key, program);
        }
        output
    }

    fn invoke_in(&self, sandbox: &Sandbox<'_>) -> Result<String, RenderError> {
        let invoke = |program: &'static str, subcommand: &str| {
            let mut command = sandbox.command(program, &[subcommand], &self.target);
            sandbox.run(program, command.args(&self.flags))
        };
        if self.renderer == Renderer::Helm {
            return invoke("helm", "template");
        }
        match invoke("kustomize", "build") {
            Err(missing) if missing.is_not_installed() => invoke("kubectl", "kustomize")
                .map_err(|error| if error.is_not_installed() { missing } else { error }),
            output => output,
        }
    }

    /// Returns why Helm rejects the dependency files of a chart, by the destination of its build.
    pub(crate) fn list_build_rejections(
        &self,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> BTreeMap<String, String> {
        let mut rejections = self.build_dependencies(tree, options).unwrap_or_default().rejections;
        for message in rejections.values_mut() {
            *message = self.secret_words(tree).mask(message);
        }
        rejections
    }

    /// Returns why Helm's build refuses the dependencies that are unpacked in `charts/`. The render
    /// takes them as they are.
    pub(crate) fn find_unpacked_rejection(
        &self,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Option<String> {
        let (build, files) = plan_verification(tree, &self.target)?;
        let built =
            BuiltDependencies::build(&[build], files, options.for_sandbox(), &options.builds);
        let message = match built {
            Ok(mut built) => built.rejections.pop_first()?.1,
            Err(RenderError::InvalidDependency { message, .. }) => message,
            Err(error) => error.to_string(),
        };
        Some(self.secret_words(tree).mask(&message))
    }

    /// Lets Helm package the local dependencies of the chart, unless it has already done so.
    fn build_dependencies(
        &self,
        tree: &FileTree,
        options: &RenderOptions,
    ) -> Result<BuiltDependencies, RenderError> {
        let mut files = Files::new();
        for input in self.inputs.iter().filter(|input| self.is_packaged(input)) {
            if let Some(bytes) = self.read_input(tree, input)? {
                files.insert(input.destination.clone(), bytes);
            }
        }
        BuiltDependencies::build(&self.builds, files, options.for_sandbox(), &options.builds)
    }

    fn is_packaged(&self, input: &RenderInput) -> bool {
        self.builds.iter().any(|build| build.packages(&input.destination))
    }

    /// Returns whether the job may handle secrets. A packaged chart is assumed to.
    pub(crate) fn may_hold_secrets(&self, tree: &FileTree) -> bool {
        let is_rendered = |input: &&RenderInput| {
            self.renderer != Renderer::Helm
                || matches!(
                    self.classify(&input.destination),
                    ChartRole::Data | ChartRole::Template
                )
        };
        self.reads_secret_files(tree)
            || self.generated.values().any(|text| mentions_secrets(text))
            || self.inputs.iter().filter(is_rendered).any(|input| {
                input.path.ends_with(".tgz") || mentions_secrets(&tree.read_lossy(&input.path))
            })
    }

    /// Whether the job gets the data of a Secret, or a file that git decrypts.
    pub(crate) fn reads_secret_files(&self, tree: &FileTree) -> bool {
        !self.secret_files.is_empty() || self.list_paths().any(|path| tree.is_secret(path))
    }

    fn list_paths(&self) -> impl Iterator<Item = &String> {
        self.inputs.iter().map(|input| &input.path).chain(&self.definitions)
    }

    /// Returns the role of the file that Helm gets at `destination`.
    fn classify(&self, destination: &str) -> ChartRole {
        let is_values = |flag: &String| flag.strip_prefix(VALUES_FLAG) == Some(destination);
        if self.flags.iter().any(is_values) {
            ChartRole::Data
        } else {
            ChartRole::classify(&self.target, destination)
        }
    }

    /// Whether a template may read an input as data, with `.Files`.
    pub(crate) fn is_chart_data(&self, input: &RenderInput) -> bool {
        is_manifest_name(&input.path)
            && !self.ignored.contains(&input.destination)
            && self.classify(&input.destination) == ChartRole::Data
            && !split_path(&input.path).1.starts_with("values.")
    }

    /// Whether the renderer gets the file at `path` as it is, and in no other way.
    pub(crate) fn passes_on(&self, path: &str) -> bool {
        let is_passed = |input: &RenderInput| {
            input.path == path && !self.generated.contains_key(&input.destination)
        };
        self.inputs.iter().any(is_passed) && self.definitions.iter().all(|other| other != path)
    }

    /// Returns the secrets that the renderer may pass on under another key.
    pub(crate) fn list_secret_inputs(&self, tree: &FileTree) -> SecretInputs {
        let mut secrets = read_secret_files(tree, self.list_paths());
        secrets.extend(&self.secret_values);
        let is_helm = self.renderer == Renderer::Helm;
        if !is_helm && !self.may_copy_secrets {
            return secrets;
        }
        for text in self.generated.values() {
            secrets.add_file(text);
        }
        for RenderInput { path, destination } in &self.inputs {
            if is_manifest_name(path) && (!is_helm || self.classify(destination) == ChartRole::Data)
            {
                secrets.add_file(&tree.read_lossy(path));
            }
        }
        for (name, value) in self.list_assignments().filter_map(|flag| flag.split_once('=')) {
            if is_secret_variable(name, value) {
                secrets.add_data(value);
            }
        }
        secrets
    }

    fn list_assignments(&self) -> impl Iterator<Item = &str> {
        let flags = self.flags.iter();
        flags.filter_map(|flag| flag.strip_prefix("--set=").or(flag.strip_prefix("--set-string=")))
    }

    /// Returns the generated files and the inputs, with the files in archives.
    fn list_files(&self, tree: &FileTree) -> Vec<ChartFile> {
        let generated = self.generated.clone().into_iter();
        let mut files: Vec<_> = generated.map(|(path, text)| ChartFile { path, text }).collect();
        for RenderInput { path, destination } in &self.inputs {
            if is_archive(path)
                && let Some(members) = unpack(tree, path, destination)
            {
                files.extend(members);
            } else {
                files.push(ChartFile { path: destination.clone(), text: tree.read_lossy(path) });
            }
        }
        files
    }

    /// Collects what an error must not quote: each value that an excerpt would hide, and every
    /// value that may feed a Secret.
    fn secret_words(&self, tree: &FileTree) -> SecretWords {
        let mut words = SecretWords::default();
        let has_secrets = self.may_hold_secrets(tree);
        let is_helm = self.renderer == Renderer::Helm;
        for ChartFile { path, text } in self.list_files(tree) {
            let is_manifest = || {
                !is_helm && is_manifest_name(&path) && (has_kind(&text) || path == self.entry_file)
            };
            let role = if is_helm { self.classify(&path) } else { ChartRole::Data };
            match role {
                ChartRole::Data if has_secrets && (!is_manifest() || mentions_secrets(&text)) => {
                    words.add_file(&text);
                }
                ChartRole::Data => words.add_hidden_values(&text),
                ChartRole::Template => words.add_template(&text),
                ChartRole::Schema => words.allow_schema(&text),
                ChartRole::Description => {}
            }
        }
        for value in read_secret_files(tree, self.list_paths()).to_vec() {
            words.add_values(&value);
        }
        for assignment in self.list_assignments() {
            if has_secrets {
                words.add_file(assignment);
            } else {
                words.add_hidden_values(&assignment.replacen('=', ": ", 1));
            }
        }
        for RenderInput { path, .. } in &self.inputs {
            let names = list_parents(path).chain([path.as_str(), split_path(path).1]);
            names.for_each(|name| words.allow(name));
        }
        words
    }

    fn may_read(&self, tree: &FileTree, input: &RenderInput) -> bool {
        let name = input.destination.strip_prefix(&self.target).unwrap_or_default();
        self.renderer != Renderer::Helm
            || name.is_empty()
            || self.values_files.contains(&input.path)
            || may_read_file(tree, &self.inputs, name)
    }

    /// Returns `None` if the renderer does not need the input.
    fn read_input(
        &self,
        tree: &FileTree,
        input: &RenderInput,
    ) -> Result<Option<Vec<u8>>, RenderError> {
        let RenderInput { path, destination } = input;
        if self.ignored.contains(destination) {
            return Ok(None);
        }
        if !tree.contains(path) {
            let bytes = tree.read_ignored(path);
            return bytes.map(Some).ok_or_else(|| RenderError::OutsideRepository(path.clone()));
        }
        match tree.read_normalized(path) {
            Ok(bytes) => {
                let text = String::from_utf8_lossy(&bytes);
                self.enforce_limits(tree, destination, Some(input), &text)?;
                Ok(Some(bytes))
            }
            Err(_) if self.locked_secrets.contains(path) => Ok(Some(Vec::new())),
            Err(SkipReason::Filtered | SkipReason::TooLarge(_)) if !self.may_read(tree, input) => {
                Ok(None)
            }
            Err(reason) => Err(RenderError::Unavailable(path.clone(), reason)),
        }
    }

    fn export(
        &self,
        tree: &FileTree,
        archives: &Files,
        sandbox: &Sandbox<'_>,
    ) -> Result<(), RenderError> {
        for input in self.inputs.iter().filter(|input| !self.is_packaged(input)) {
            if let Some(bytes) = self.read_input(tree, input)? {
                sandbox.write(&input.destination, &bytes)?;
            }
        }
        archives.iter().try_for_each(|(path, bytes)| sandbox.write(path, bytes))?;
        for (path, text) in &self.generated {
            self.enforce_limits(tree, path, None, text)?;
            sandbox.write(path, text.as_bytes())?;
        }
        Ok(())
    }
}

/// Returns whether a text has a Kubernetes object, even one with a syntax error.
fn has_kind(text: &str) -> bool {
    yaml::read(text).iter().any(|document| {
        let tree = &document.tree;
        tree.root().is_some_and(|root| tree.get(root, "kind").is_some())
    })
}
