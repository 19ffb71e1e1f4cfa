//! Watches the renders of a probe, to end it at the first difference and to limit their number.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::base::model::object::{GROUP, ObjectKind};
use crate::input::landscapes::files::content::{parse_documents, string_at};
use crate::input::landscapes::files::markers::Markers;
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
    trace: Option<Trace>,
    end: Option<EarlyEnd>,
    probes: usize,
    jobs: usize,
    renders: usize,
}

/// A probe that ends when all of its markers have been seen.
struct Trace {
    markers: Markers,
    seen: HashSet<usize>,
    max_renders: usize,
}

impl Trace {
    /// A marker counts only in an object that is otherwise unmodified. Elsewhere it may have taken
    /// another branch of a template, or escaped a patch that overrides the real value.
    fn observe(&mut self, output: &str, unmodified: &HashSet<Value>) {
        for mut object in parse_documents(output) {
            let mut found = Vec::new();
            self.markers.restore(&mut object, &mut found);
            if string_at(&object, "/apiVersion").starts_with(GROUP)
                && ObjectKind::from_name(string_at(&object, "/kind")).is_some()
                && unmodified.contains(&object)
            {
                self.seen.extend(found);
            }
        }
    }
}

#[derive(Default)]
struct TargetOutputs {
    texts: Vec<Arc<str>>,
    /// Computed on first use.
    summaries: HashSet<Vec<String>>,
    /// Parsed on first use.
    objects: Option<HashSet<Value>>,
}

impl ProbeMonitor {
    pub(crate) fn new(filter: ObjectFilter) -> Self {
        Self { filter, ..Self::default() }
    }

    /// Ends the recording of the unmodified outputs.
    pub(crate) fn start_probing(&mut self) {
        self.is_probing = true;
    }

    pub(crate) fn start_trace(&mut self, markers: Markers, max_renders: usize) {
        let max_renders = max_renders.min(MAX_RENDERS);
        self.trace = Some(Trace { markers, seen: HashSet::new(), max_renders });
    }

    /// Returns the numbers of the markers that reached a Gardener object. The trace precedes all
    /// other probes, and does not use up their renders.
    pub(crate) fn finish_trace(&mut self) -> HashSet<usize> {
        self.renders = 0;
        self.trace.take().map(|trace| trace.seen).unwrap_or_default()
    }

    pub(crate) fn is_tracing(&self) -> bool {
        self.trace.is_some()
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
            let limit = self.trace.as_ref().map_or(MAX_RENDERS, |trace| trace.max_renders);
            if !is_cached && self.renders > limit {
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
        if let Some(trace) = &mut self.trace {
            if let Some(known) =
                self.targets.get_mut(target).filter(|known| !known.texts.contains(output))
            {
                let parse = || known.texts.iter().flat_map(|text| parse_documents(text)).collect();
                trace.observe(output, known.objects.get_or_insert_with(parse));
            }
            if trace.seen.len() == trace.markers.count() {
                self.end = Some(EarlyEnd::Difference);
            }
            return;
        }
        let Some(known) = self.targets.get_mut(target) else { return };
        // The substitution of variables can still remove a difference.
        if output.contains("${") {
            return;
        }
        if known.texts.contains(output) {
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
