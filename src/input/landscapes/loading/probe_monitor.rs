//! Watches the renders of a probe, to end it at the first difference and to limit their number.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use serde_json::Value;

use crate::analysis::landscape::InputFile;
use crate::analysis::probes::markers::Markers;
use crate::base::model::object::{GROUP, ObjectKind};
use crate::input::landscapes::files::content::{parse_documents, string_at};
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
pub(crate) struct Trace {
    markers: Markers,
    /// The marked values, by the number of their marker.
    pub originals: Vec<Value>,
    seen: HashSet<usize>,
    pub max_renders: usize,
}

impl Trace {
    pub(crate) fn new() -> Self {
        let markers = Markers::new();
        Self { markers, originals: Vec::new(), seen: HashSet::new(), max_renders: 0 }
    }

    /// Returns a string with the next marker, or that marker in place of any other value.
    pub(crate) fn mark(&mut self, value: Value) -> Value {
        let marker = self.markers.format(self.originals.len());
        let marked = value.as_str().unwrap_or_default().to_owned() + &marker;
        self.originals.push(value);
        marked.into()
    }

    /// Puts the original values back, and adds the numbers of their markers to `found`.
    fn restore(&self, value: &mut Value, found: &mut Vec<usize>) {
        match value {
            Value::Array(items) => items.iter_mut().for_each(|item| self.restore(item, found)),
            Value::Object(entries) => {
                entries.values_mut().for_each(|item| self.restore(item, found));
            }
            Value::String(text) => {
                let (plain, markers) = self.markers.remove(text);
                found.extend(markers.iter().map(|(_, number)| number));
                let replaced = markers.first().filter(|_| plain.is_empty());
                let original = replaced.and_then(|(_, number)| self.originals.get(*number));
                *value = original.cloned().unwrap_or_else(|| plain.into());
            }
            _ => {}
        }
    }

    /// A marker counts only in an object that is otherwise unmodified. Elsewhere it may have taken
    /// another branch of a template, or escaped a patch that overrides the real value.
    fn observe(&mut self, output: &str, unmodified: &HashSet<Value>) {
        for mut object in parse_documents(output) {
            let mut found = Vec::new();
            self.restore(&mut object, &mut found);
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

    pub(crate) fn start_trace(&mut self, trace: Trace) {
        self.trace = Some(trace);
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
            let limit =
                self.trace.as_ref().map_or(MAX_RENDERS, |trace| trace.max_renders.min(MAX_RENDERS));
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
            if trace.seen.len() == trace.originals.len() {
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
