//! Records the jobs of the newer revision, so that `lint` and `check` can probe their inputs.

use std::collections::HashMap;
use std::sync::Arc;

use super::{ManifestLoader, Revision};
use crate::base::config::file::HelmRelease;
use crate::base::source::FileId;
use crate::base::source::rendering::{DataFile, Rendering};
use crate::input::landscapes::rendering::render::{RenderJob, Renderer};
use crate::input::landscapes::rendering::render_input::RenderInput;
use crate::input::repository::{is_pattern, split_path};

impl ManifestLoader<'_> {
    /// Whether a job renders the files as the user has them, and not an older or edited form.
    pub(super) fn is_recorded(&self, revision: Revision<'_>, job: &RenderJob) -> bool {
        revision.is_head
            && !self.is_pinned(revision)
            && job.renderer != Renderer::Copy
            && self.cache.probe.is_none()
            && self.cache.preview.is_none()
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
            let rendering = Rendering { output, ..self.describe_rendering(job, inputs, true) };
            Arc::make_mut(&mut self.sources.renderings).push(Arc::new(rendering));
        }
    }

    /// Returns a rendering without its output. `inputs` must have been read.
    pub(super) fn describe_rendering(
        &mut self,
        job: &RenderJob,
        inputs: Arc<[FileId]>,
        has_started: bool,
    ) -> Rendering {
        let mut loaded = HashMap::new();
        let mut data = Vec::new();
        for input in &job.inputs {
            if let Some(Ok(read)) = self.cache.files.get(&(true, input.path.clone()))
                && read.fault.is_none()
                && loaded.insert(input.path.as_str(), read.file).is_none()
            {
                data.extend(self.describe_data_file(job, input, read.file));
            }
        }
        Rendering {
            target: job.target.clone(),
            is_helm: job.renderer == Renderer::Helm,
            inputs,
            data,
            output: Vec::new(),
            renderer: job.to_repeatable(
                self.head,
                &self.options,
                has_started,
                &loaded,
                &mut self.cache.other_inputs,
            ),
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
        let mut data = DataFile {
            file,
            defaults_of: None,
            charts: Vec::new(),
            is_shared: !self.cache.has_one_landscape,
        };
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
