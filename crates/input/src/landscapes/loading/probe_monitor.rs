//! Watches a load of edited files: records its jobs, skips needless ones, and limits their number.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cpcap_base::source::FileId;

use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::object_filter::ObjectFilter;
use crate::repository::FileTree;

/// The limit for the runs of a renderer in all probes of one check.
pub(crate) const MAX_RENDERS: usize = 200;
/// The limits for probes and jobs, which take time even if their output is cached.
const MAX_PROBES: usize = 2000;
const MAX_JOBS: usize = 50_000;

/// Why a probe has skipped its remaining jobs.
#[derive(Clone, Copy)]
pub(crate) enum EarlyEnd {
    Difference,
    Limit,
}

#[derive(Default)]
pub(crate) struct ProbeMonitor {
    pub filter: ObjectFilter,
    /// If set, only the jobs that read one of these real paths are run.
    pub focus: Option<HashSet<String>>,
    /// The HelmReleases that were followed.
    pub releases: Vec<FileId>,
    pub jobs: Vec<RenderJob>,
    /// The outputs of the unmodified sources, by chart or directory.
    targets: HashMap<String, TargetOutputs>,
    is_probing: bool,
    end: Option<EarlyEnd>,
    probes: usize,
    loaded_jobs: usize,
    renders: usize,
}

#[derive(Default)]
struct TargetOutputs {
    texts: Vec<Arc<str>>,
    /// Computed on first use.
    summaries: HashSet<Vec<String>>,
}

impl ProbeMonitor {
    /// Returns whether `job` is in the focus.
    pub(crate) fn record_job(&mut self, job: &RenderJob, tree: &FileTree) -> bool {
        self.jobs.push(job.duplicate());
        let mut paths = job.inputs.iter().map(|input| tree.real_path(&input.path));
        // The inputs of a job with a problem may be incomplete.
        job.problem.is_some()
            || self.focus.as_ref().is_none_or(|focus| paths.any(|path| focus.contains(path)))
    }

    /// Ends the recording of the unmodified outputs. Each later load stops at its first difference.
    pub(crate) fn start_probing(&mut self, filter: ObjectFilter) {
        self.filter = filter;
        self.is_probing = true;
    }

    pub(crate) fn admit_probe(&mut self) -> bool {
        self.probes += 1;
        self.probes <= MAX_PROBES && self.loaded_jobs <= MAX_JOBS
    }

    /// Returns whether a job should be loaded.
    pub(crate) fn admit_job(&mut self, is_cached: bool) -> bool {
        if self.is_probing && self.end.is_none() {
            self.loaded_jobs += 1;
            self.renders += usize::from(!is_cached);
            if !is_cached && self.renders > MAX_RENDERS {
                self.end = Some(EarlyEnd::Limit);
            }
        }
        self.end.is_none()
    }

    pub(crate) fn observe(&mut self, target: &str, output: &Arc<str>) {
        if !self.is_probing {
            let outputs = self.targets.entry(target.to_owned()).or_default();
            return outputs.texts.push(Arc::clone(output));
        }
        let Some(known) = self.targets.get_mut(target) else { return };
        // The substitution of variables can still remove a difference.
        if output.contains("${") || known.texts.contains(output) {
            return;
        }
        let summarize = |text: &Arc<str>| self.filter.summarize([&**text]);
        if known.summaries.is_empty() {
            known.summaries = known.texts.iter().map(summarize).collect();
        }
        if !known.summaries.contains(&summarize(output)) {
            self.end = Some(EarlyEnd::Difference);
        }
    }

    pub(crate) fn take_end(&mut self) -> Option<EarlyEnd> {
        self.end.take()
    }
}
