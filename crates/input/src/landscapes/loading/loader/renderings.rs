//! Records the jobs of the newer revision, so that `lint` and `check` can probe their inputs.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_base::config::file::HelmRelease;
use cpcap_base::source::FileId;
use cpcap_base::source::rendering::{DataExtent, DataFile, Rendering};

use super::{ManifestLoader, Revision};
use crate::landscapes::loading::loader::repetition::RepeatableJob;
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::landscapes::rendering::render_input::RenderInput;
use crate::repository::{is_manifest_name, is_pattern, split_path};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum JobResult {
    Rendered,
    Failed,
    /// The renderer was not started.
    Refused,
}

impl ManifestLoader<'_> {
    /// Whether a revision has the files as the user has them, and not an older or edited form.
    pub(crate) fn is_original(&self, revision: Revision<'_>) -> bool {
        revision.is_head && !self.is_pinned(revision) && self.cache.probe.is_none()
    }

    pub(super) fn is_recorded(&self, revision: Revision<'_>, job: &RenderJob) -> bool {
        job.renderer != Renderer::Copy && self.is_original(revision)
    }

    /// Records a job, unless another landscape has the same one.
    pub(super) fn record_rendering(
        &mut self,
        job: &RenderJob,
        inputs: Arc<[FileId]>,
        output: Vec<FileId>,
    ) {
        if !self
            .sources
            .renderings
            .iter()
            .any(|known| known.output == output && known.inputs == inputs)
        {
            let rendering =
                Rendering { output, ..self.describe_rendering(job, inputs, JobResult::Rendered) };
            Arc::make_mut(&mut self.sources.renderings).push(Arc::new(rendering));
        }
    }

    /// Returns a rendering without its output. `inputs` must have been read.
    pub(super) fn describe_rendering(
        &mut self,
        job: &RenderJob,
        inputs: Arc<[FileId]>,
        result: JobResult,
    ) -> Rendering {
        let mut paths = BTreeMap::new();
        let mut data = Vec::new();
        let mut texts = inputs.iter().map(|file| self.sources.get(*file).text());
        let reads_files = LazyCell::new(|| {
            job.renderer == Renderer::Helm && texts.any(|text| text.contains(".Files"))
        });
        for input in &job.inputs {
            let Some(file) = self.find_loaded(&input.path) else { continue };
            let described = self.describe_data_file(job, input, file).or_else(|| {
                let is_data = job.is_chart_data(input)
                    && !self.is_values_of_others(job, &input.path)
                    && *reads_files
                    && !self.sources.get(file).text().contains("{{");
                is_data.then(|| self.describe_file(file, DataExtent::ChartData))
            });
            if let Some(described) = described
                && paths.insert(file, input.path.clone()).is_none()
            {
                data.push(described);
            }
            // A probe can also edit a template.
            let is_template = input.path.split('/').any(|part| part == "templates")
                || self.sources.get(file).text().contains("{{");
            if job.renderer == Renderer::Helm && is_template {
                paths.entry(file).or_insert_with(|| input.path.clone());
            }
        }
        for (path, file) in self.list_deployer_files(job) {
            let selectors =
                self.cache.trail.as_ref().map(|recorder| Arc::clone(&recorder.selectors));
            let selectors = selectors.unwrap_or_default();
            if let Some(known) = data.iter_mut().find(|known| known.file == file) {
                known.selectors = selectors;
                continue;
            }
            let outline = self.outline(InputFile { file, fault: None });
            let is_definition = job.definitions.contains(&path) && !is_kustomization(&path);
            let is_values = job.renderer == Renderer::Helm
                && is_definition
                && outline.iter().all(|document| document.identity().is_none());
            let text = self.sources.get(file).text();
            if is_definition || selectors.iter().any(|selector| text.contains(&selector.kind)) {
                let extent = if is_values { DataExtent::Supplied } else { DataExtent::Parts };
                data.push(DataFile { selectors, ..self.describe_file(file, extent) });
                paths.insert(file, path);
            }
        }
        let recorder = self.cache.trail.as_ref();
        let origin = recorder
            .and_then(|recorder| Some((Arc::clone(&recorder.trail), recorder.job.clone()?)));
        let repeatable = RepeatableJob {
            loader: Arc::clone(self.snapshot()),
            job: (result != JobResult::Refused).then(|| job.duplicate()),
            origin,
            paths,
        };
        Rendering {
            target: job.target.clone(),
            is_helm: job.renderer == Renderer::Helm,
            inputs,
            data,
            output: Vec::new(),
            renderer: Box::new(repeatable),
        }
    }

    pub(crate) fn find_loaded(&self, path: &str) -> Option<FileId> {
        let read = self.cache.files.get(&(true, path.to_owned()))?.as_ref().ok()?;
        read.fault.is_none().then_some(read.file)
    }

    /// Lists the YAML files from which a deployer has made a job, with their paths.
    fn list_deployer_files(&self, job: &RenderJob) -> Vec<(String, FileId)> {
        let upstream = self.cache.trail.iter().flat_map(|recorder| &recorder.upstream);
        let upstream = upstream.map(|file| Path::new(self.sources.get(*file).path()));
        let mut paths = job.definitions.clone();
        paths.extend(upstream.filter_map(|path| self.head.relative_path(path)));
        // What a chart makes of its templates is not in them.
        let is_template = |path: &str, file| {
            path.split('/').any(|part| part == "templates")
                && self.sources.get(file).text().contains("{{")
        };
        let loaded = paths.into_iter().filter_map(|path| Some((self.find_loaded(&path)?, path)));
        let files =
            loaded.filter(|(file, path)| is_manifest_name(path) && !is_template(path, *file));
        files.map(|(file, path)| (path, file)).collect()
    }

    fn describe_file(&self, file: FileId, extent: DataExtent) -> DataFile {
        let is_shared = !self.cache.has_one_landscape;
        DataFile {
            file,
            extent,
            is_shared,
            selectors: Arc::default(),
            defaults_of: None,
            charts: Vec::new(),
        }
    }

    /// Lists the `helm` sources that get a file as values.
    pub(super) fn list_configured_users(&self, file: &str) -> impl Iterator<Item = &HelmRelease> {
        let is_file = move |path: &String| {
            path == file
                || is_pattern(path)
                    && glob::Pattern::new(path).is_ok_and(|pattern| pattern.matches(file))
        };
        let releases = self.cache.configured_releases.iter();
        releases.filter(move |release| release.values.iter().any(is_file))
    }

    /// Returns `None` for a file of a chart that Helm does not read as values.
    fn describe_data_file(
        &self,
        job: &RenderJob,
        input: &RenderInput,
        file: FileId,
    ) -> Option<DataFile> {
        let mut data = self.describe_file(file, DataExtent::Input);
        if job.renderer != Renderer::Helm {
            return Some(data);
        }
        let (directory, name) = split_path(&input.destination);
        let (parent, chart) = split_path(directory);
        if name == "values.yaml" && directory == job.target {
            data.defaults_of = Some(String::new());
        } else if job.values_files.contains(&input.path) {
            let releases = self.list_configured_users(&input.path);
            data.charts = releases.map(|release| release.chart.clone()).collect();
            data.is_shared &= data.charts.len() != 1;
            data.charts.retain(|chart| !is_pattern(chart));
            data.charts.dedup();
        } else if name == "values.yaml" && split_path(parent).1 == "charts" {
            data.defaults_of = Some(chart.to_owned());
        } else {
            return None;
        }
        Some(data)
    }
}
