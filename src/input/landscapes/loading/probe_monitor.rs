//! Watches the renders of a probe, to end it at the first difference and to limit their number.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use crate::analysis::landscape::InputFile;
use crate::input::landscapes::scanning::object_filter::ObjectFilter;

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
    /// The HelmReleases that were followed, which are not among the manifests of a landscape.
    pub releases: Vec<InputFile>,
    /// The outputs of the unmodified sources, by chart or directory.
    targets: HashMap<String, TargetOutputs>,
    is_probing: bool,
    end: Option<EarlyEnd>,
    probes: usize,
    jobs: usize,
    renders: usize,
}

#[derive(Default)]
struct TargetOutputs {
    texts: Vec<Arc<str>>,
    /// Computed on first use.
    summaries: HashSet<Vec<String>>,
}

impl ProbeMonitor {
    pub(crate) fn new(filter: ObjectFilter) -> Self {
        Self { filter, ..Self::default() }
    }

    /// Ends the recording of the unmodified outputs.
    pub(crate) fn start_probing(&mut self) {
        self.is_probing = true;
    }

    pub(crate) fn admit_probe(&mut self) -> bool {
        self.probes += 1;
        self.probes <= MAX_PROBES && self.jobs <= MAX_JOBS
    }

    /// Returns whether a job should be loaded.
    pub(crate) fn admit_job(&mut self, is_cached: bool) -> bool {
        if self.is_probing && self.end.is_none() {
            self.jobs += 1;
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
