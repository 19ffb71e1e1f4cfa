//! Records the jobs of a preview, and skips those that its edits cannot affect.

use std::collections::HashSet;
use std::sync::Arc;

use crate::input::landscapes::rendering::render::RenderJob;
use crate::input::repository::FileTree;

pub(crate) struct PreviewMonitor {
    pub unedited: Arc<FileTree>,
    /// If set, only the jobs that read one of these real paths are run.
    pub focus: Option<Arc<HashSet<String>>>,
    pub jobs: Vec<RecordedJob>,
}

pub(crate) struct RecordedJob {
    /// The kustomization directory or the chart.
    pub target: String,
    pub inputs: Vec<String>,
    /// In order of increasing precedence.
    pub values_files: Vec<String>,
}

impl PreviewMonitor {
    /// Returns whether `job` has to run.
    pub(crate) fn admit_job(&mut self, job: &RenderJob) -> bool {
        let inputs: Vec<String> = job.inputs.iter().map(|input| input.path.clone()).collect();
        let is_affected = self.focus.as_ref().is_none_or(|focus| {
            inputs.iter().any(|path| focus.contains(self.unedited.real_path(path)))
        });
        self.jobs.push(RecordedJob {
            target: job.target.clone(),
            inputs,
            values_files: job.values_files.clone(),
        });
        // The inputs of a job with a problem may be incomplete.
        is_affected || job.problem.is_some()
    }
}
