//! Runs render jobs, and reuses the output of equal ones.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::model::object::GROUP;
use cpcap_base::secrets::{SecretInputs, mentions_secrets};
use cpcap_base::source::FileId;
use cpcap_base::source::rendering::Rendering;
use cpcap_base::yaml::has_sops_metadata;
use cpcap_host::cutoff::is_cut_off;
use cpcap_host::process::ProcessError;

use crate::landscapes::error::{RenderError, SourceFailure};
use crate::landscapes::files::content::{contains_gardener_objects, is_documentation};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::loading::loader::renderings::JobResult;
use crate::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::landscapes::rendering::rendered::{
    object_label, split_documents, with_default_namespace,
};
use crate::landscapes::scanning::values_trials::SampleRelease;
use crate::repository::{is_manifest_name, join_path, split_path};

/// Limits the releases of one chart that a file is tried with.
const MAX_SAMPLES: usize = 4;

impl ManifestLoader<'_> {
    pub(crate) fn render_kustomization(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
    ) -> Vec<InputFile> {
        let job = RenderJob::kustomize(revision.tree, directory, BTreeMap::new(), &self.options);
        self.render(revision, job)
    }

    /// Runs a renderer, or records why it failed. Each object becomes a source of its own, so that
    /// both revisions share the objects that did not change.
    pub(crate) fn render(&mut self, revision: Revision<'_>, mut job: RenderJob) -> Vec<InputFile> {
        if let Some(focus) = &mut self.cache.focus {
            let Some(admitted) = focus.admit_job(job) else { return Vec::new() };
            job = admitted;
        } else if let Some(recorder) = &mut self.cache.trail {
            recorder.start_job(&job);
        }
        let Revision { tree, is_head } = revision;
        let mut paths: Vec<String> = job.inputs.iter().map(|input| input.path.clone()).collect();
        if self.cache.filter.is_some() {
            paths.retain(|path| !self.is_values_of_others(&job, path));
        }
        let is_pinned = self.is_pinned(revision);
        if !is_pinned {
            for path in &paths {
                for path in [path.as_str(), tree.real_path(path)] {
                    self.cache.rendered_paths.insert(path.to_owned());
                    self.cache.consumers.insert(path.to_owned(), job.target.clone());
                }
            }
        }
        if job.renderer == Renderer::Helm {
            let defaults = join_path(&job.target, "values.yaml");
            let values = job.values_files.iter().cloned().chain(defaults);
            self.cache.values_paths.extend(values);
        }
        if self.cache.probe.as_mut().is_some_and(|probe| !probe.record_job(&job, tree)) {
            return Vec::new();
        }
        if is_cut_off()
            || self.cache.filter.as_ref().is_some_and(|filter| !filter.admits(&job, &paths, tree))
        {
            self.cache.has_skipped_jobs = true;
            return Vec::new();
        }
        // Archives that git ignores are in neither revision, and so count as unchanged.
        let is_changed = !is_pinned && paths.iter().any(|path| self.is_changed(path));
        if self.cache.skips_unchanged_jobs && !is_changed {
            return Vec::new();
        }
        let key = self.cache.answers.identify(&job, tree);
        let is_repeated = self.cache.repeats_jobs && !self.cache.base_jobs.contains(&key);
        let cached =
            self.cache.answers.recall(key).filter(|_| job.problem.is_none() && !is_repeated);
        if self.cache.probe.as_mut().is_some_and(|probe| !probe.admit_job(cached.is_some())) {
            return Vec::new();
        }
        let fingerprint = job.fingerprint();
        let output = match cached.map_or_else(|| job.run(tree, &self.options).map(Arc::from), Ok) {
            Ok(output) => output,
            Err(mut error) => {
                self.name_values_file(&mut error, &job);
                let is_changed =
                    is_changed || job.definitions.iter().any(|path| self.has_changed_data(path));
                // Such a source hides no Shoot, so its failure matters only if the change edits it.
                if (self.base.is_none() || !is_changed)
                    && !error.is_defect()
                    && self.is_only_supplier(revision, &job.target)
                {
                    return Vec::new();
                }
                let rendering = self.describe_failed_job(revision, &job, &error);
                paths.append(&mut job.definitions);
                paths.retain(|path| self.is_changed(path) && !is_documentation(path));
                self.cache.failures.push(SourceFailure {
                    changed_inputs: paths,
                    rendering,
                    fingerprint,
                    is_head,
                    is_changed,
                    file: job.entry_file,
                    error,
                });
                return Vec::new();
            }
        };
        self.cache.base_jobs.extend((!is_head).then_some(key));
        self.cache.answers.remember(key, &output);
        if let Some(recorder) = &mut self.cache.trail {
            recorder.finish_job(&output);
        }
        if job.renderer == Renderer::Helm
            && !is_pinned
            && Mentions::read_groups(&output).has_group()
        {
            let samples = self.cache.samples.entry((is_head, job.target.clone())).or_default();
            if samples.len() < MAX_SAMPLES {
                samples.push(SampleRelease { job: job.duplicate(), output: Arc::clone(&output) });
            }
        }
        if let Some(probe) = self.cache.probe.as_mut() {
            if is_head {
                probe.observe(&job.target, &output);
            }
        } else if self.base.is_some()
            && !is_pinned
            && (output.contains(GROUP) || self.inventory(revision, "").is_needed(&job.target))
        {
            for path in paths.iter().flat_map(|path| [path, tree.real_path(path)]) {
                *self.cache.object_inputs.entry(path.to_owned()).or_default() |= is_head;
            }
            if is_head && job.renderer == Renderer::Helm {
                self.note_build_problems(&job);
            }
        }
        if is_head && !is_pinned && self.cache.probe.is_none() {
            self.note_locked_secrets(&job);
            if job.unsafe_schema.is_some() && Mentions::read_groups(&output).has_group() {
                self.note_skipped_schema(&job);
            }
        }
        self.add_output(revision, &job, &output)
    }

    /// Whether a chart contains a file only because other releases keep their values beside it.
    pub(super) fn is_values_of_others(&self, job: &RenderJob, path: &str) -> bool {
        job.renderer == Renderer::Helm
            && split_path(path).1 != "values.yaml"
            && job.values_files.iter().all(|own| own != path)
            && self.list_configured_users(path).next().is_some()
    }

    /// Makes a source of each document in the output of a job.
    fn add_output(
        &mut self,
        revision: Revision<'_>,
        job: &RenderJob,
        output: &str,
    ) -> Vec<InputFile> {
        let files = self.read_origins(revision, job);
        let mut secrets = job.list_secret_inputs(revision.tree);
        for value in &self.cache.deployer_secrets {
            if job.generated.values().any(|text| text.contains(value)) {
                secrets.add_data(value);
            }
        }
        let is_confidential = job.reads_secret_files(revision.tree);
        let landscape = Some(&self.cache.landscape).filter(|name| !name.is_empty());
        let suffix = landscape.map(|name| format!("@{name}")).unwrap_or_default();
        let is_helm = job.renderer == Renderer::Helm;
        let name_suffix = if is_helm { &suffix } else { "" };
        // Clusters share a build, but each traces its values to its own deployer objects.
        let path_suffix = if is_helm || !job.definitions.is_empty() { &suffix } else { "" };
        let target = self.display_name_in(revision.tree, &job.target);
        let mut manifests = Vec::new();
        for mut text in split_documents(output) {
            if let Some(namespace) = &job.namespace {
                text = with_default_namespace(&text, namespace);
            }
            let object = object_label(&text);
            let name = format!("{path_suffix}#{}", object.replace('/', "_"));
            let path = join_path(&job.target, &name).unwrap_or_default();
            let mut source = self
                .empty_source(format!("{target}{name_suffix}#{object}"), &path)
                .in_revision(revision.label())
                .with_text(text);
            source.is_confidential = is_confidential;
            // Several units can substitute their own variables into one build.
            let has_variables = !is_helm && source.text().contains("${");
            let definition = if has_variables { job.definitions.first() } else { None };
            let manifest = self.add_generated_from(source.rendered(Arc::clone(&files)), definition);
            self.record_secrets(manifest.file, &secrets);
            manifests.push(manifest);
        }
        self.mark_helm_features(revision, job, output, &manifests);
        if self.is_recorded(revision, job) {
            self.record_rendering(
                job,
                files,
                manifests.iter().map(|manifest| manifest.file).collect(),
            );
        }
        manifests
    }

    /// Records which secrets have arrived in an object. A report cannot do without its name.
    pub(crate) fn record_secrets(&mut self, file: FileId, secrets: &SecretInputs) {
        let text = self.sources.get(file).text();
        let mut arrived = secrets.find_in(text);
        if !arrived.is_empty() {
            let label = object_label(text);
            arrived.retain(|value| !label.contains(value));
            if Mentions::read_groups(text).has_deployer_group {
                self.cache.deployer_secrets.extend(arrived.iter().cloned());
            }
        }
        self.sources.add_known_secrets(file, arrived);
    }

    /// Returns the inputs of a job, if a mistake in one of them can explain its `error`.
    fn describe_failed_job(
        &mut self,
        revision: Revision<'_>,
        job: &RenderJob,
        error: &RenderError,
    ) -> Option<Rendering> {
        let result = match error {
            RenderError::Renderer(_, ProcessError::Failed(_)) => JobResult::Failed,
            RenderError::InvalidYaml(_)
            | RenderError::ExceededLimit(..)
            | RenderError::InvalidDependency { .. }
            | RenderError::Missing(_) => JobResult::Refused,
            _ => return None,
        };
        if !self.is_recorded(revision, job) {
            return None;
        }
        let inputs = self.read_origins(revision, job);
        Some(self.describe_rendering(job, inputs, result))
    }

    /// Helm names only the chart, which many releases may share.
    fn name_values_file(&self, error: &mut RenderError, job: &RenderJob) {
        if let RenderError::Renderer(_, ProcessError::Failed(message)) = error
            && let Some(values) = job.values_files.last()
            && !message.is_empty()
            && !message.contains(values)
        {
            *message += &format!(" (with {})", self.display_name(values));
        }
    }

    /// Reads the files that rendered values can be traced to, starting with the job's entry file.
    fn read_origins(&mut self, revision: Revision<'_>, job: &RenderJob) -> Arc<[FileId]> {
        let mut inputs: Vec<String> = job.inputs.iter().map(|input| input.path.clone()).collect();
        inputs.retain(|path| is_manifest_name(path) || path.ends_with(".tpl"));
        let entry = Some(&job.entry_file).filter(|path| revision.tree.contains(path));
        let mut seen = HashSet::new();
        let has_secrets = job.may_hold_secrets(revision.tree);
        // A later file overrides an earlier one, and a deployer's values override the chart's.
        let mut groups = [job.definitions.as_slice(), &inputs];
        if job.renderer == Renderer::Helm {
            groups.reverse();
        }
        let paths = entry.into_iter().chain(groups.into_iter().flatten());
        let mut files = Vec::new();
        for path in paths.filter(|path| seen.insert(*path)) {
            let revision =
                if job.definitions.contains(path) { self.unpin(revision) } else { revision };
            let Ok(InputFile { file, .. }) = self.read(revision, path, false) else {
                continue;
            };
            let text = self.sources.get(file).text();
            // What SOPS has left in clear text is public.
            let is_secret = job.secret_files.contains(path) && !has_sops_metadata(text);
            if (has_secrets || job.definitions.contains(path) && mentions_secrets(text))
                && (job.renderer == Renderer::Helm || !contains_gardener_objects(text))
            {
                self.sources.mark_as_feeding_secrets(file);
            }
            if is_secret {
                self.sources.mark_confidential(file);
                self.sources.add_known_secrets(file, job.secret_values.to_vec());
            }
            files.push(file);
        }
        files.into()
    }
}
