//! Finds out whether a file that no source lists has values for a chart, by rendering it with them.

use std::cell::Cell;
use std::sync::Arc;

use serde_json::{Map, Value};

use crate::landscapes::deployers::DeployerKind;
use crate::landscapes::files::content::{
    contains_gardener_objects, has_gardener_values, parse_documents,
};
use crate::landscapes::files::value_lines::change_value;
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::values_files::{ValuesFile, is_named, shares_inner_key};
use crate::repository::FileTree;

/// Limits the renders of one search. After that, a shared key is enough.
const MAX_RENDERS: usize = 200;

/// A release that has been rendered.
pub(crate) struct SampleRelease {
    pub job: RenderJob,
    pub output: Arc<str>,
}

/// How a change to a file relates to the objects of a chart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ValuesEffect {
    Unrelated,
    /// It could change them as a values file, but little suggests that it does.
    Possible,
    Likely,
}

/// Tries files with charts.
pub(crate) struct ValuesTrials<'t> {
    tree: &'t FileTree,
    renderer: Option<RenderQueries<'t>>,
    renders: Cell<usize>,
}

impl<'t> ValuesTrials<'t> {
    pub(crate) fn new(tree: &'t FileTree, renderer: Option<RenderQueries<'t>>) -> Self {
        Self { tree, renderer, renders: Cell::new(0) }
    }

    /// Tries a changed `file` with a chart. `other` is its other revision, if it has one.
    pub(crate) fn assess_change(
        &self,
        file: &ValuesFile,
        other: Option<&ValuesFile>,
        chart: &Chart,
        samples: &[SampleRelease],
    ) -> ValuesEffect {
        if !self.is_read_by(file, chart, samples) {
            return ValuesEffect::Unrelated;
        }
        let belongs = file.belongs_to(chart) || other.is_some_and(|other| other.belongs_to(chart));
        let effect = if belongs { ValuesEffect::Likely } else { ValuesEffect::Possible };
        let Some(other) = other else {
            return effect;
        };
        let edits = file.select_edits(other, chart);
        let edits_known_key = edits.iter().any(|(key, value)| is_named(chart, key, value));
        match self.render_equally(file, other, chart, samples) {
            Some(false) => effect,
            // Another unlisted file may enable what was edited.
            Some(true) if belongs && edits_known_key => ValuesEffect::Possible,
            None if belongs || self.are_read_by(edits, chart, samples) => effect,
            Some(true) | None => ValuesEffect::Unrelated,
        }
    }

    /// Returns whether two files yield the same objects, both alone and on top of each sample.
    /// Returns `None` if no render has any.
    fn render_equally(
        &self,
        file: &ValuesFile,
        other: &ValuesFile,
        chart: &Chart,
        samples: &[SampleRelease],
    ) -> Option<bool> {
        let defaults = chart.create_job(self.tree, Vec::new());
        let mut has_objects = false;
        for job in samples.iter().map(|sample| &sample.job).chain([&defaults]) {
            if !self.can_render() {
                return None;
            }
            let render = |file: &ValuesFile| {
                self.render(job, Some(&Value::Object(file.select_entries(chart))))
            };
            let objects = render(file);
            if objects != render(other) {
                return Some(false);
            }
            has_objects |= objects.is_some_and(|objects| !objects.is_empty());
        }
        has_objects.then_some(true)
    }

    fn can_render(&self) -> bool {
        self.renderer.is_some() && self.renders.get() < MAX_RENDERS
    }

    /// Returns the Gardener and deployer objects of a job with additional values, unless it fails.
    fn render(&self, job: &RenderJob, values: Option<&Value>) -> Option<Vec<Value>> {
        if job.problem.is_some() {
            return None;
        }
        let renderer = self.renderer?;
        let mut job = job.duplicate();
        job.skip_validation();
        if let Some(values) = values {
            self.renders.set(self.renders.get() + 1);
            job.add_values(values.to_string());
        }
        renderer.run(&mut job, self.tree).as_deref().ok().map(list_objects)
    }

    /// Returns whether the keys of `file` affect the Gardener or deployer objects of `chart`, in
    /// one of the `samples` or else with its defaults. If there are none, a shared key decides.
    pub(crate) fn is_read_by(
        &self,
        file: &ValuesFile,
        chart: &Chart,
        samples: &[SampleRelease],
    ) -> bool {
        self.are_read_by(file.select_entries(chart), chart, samples)
    }

    fn are_read_by(
        &self,
        entries: Map<String, Value>,
        chart: &Chart,
        samples: &[SampleRelease],
    ) -> bool {
        let shares_key = entries.iter().any(|(key, value)| is_named(chart, key, value));
        let has_inner_key = shares_inner_key(chart, &entries);
        let values = Value::Object(entries);
        let is_likely = shares_key || has_gardener_values(&values.to_string());
        if !is_likely && !has_inner_key {
            return false;
        }
        if !self.can_render() {
            return shares_key;
        }
        let defaults = chart.create_job(self.tree, Vec::new());
        let mut releases: Vec<_> =
            samples.iter().map(|sample| (&sample.job, list_objects(&sample.output))).collect();
        if releases.is_empty() && defaults.problem.is_none() {
            releases.push((&defaults, self.render(&defaults, None).unwrap_or_default()));
        }
        if shares_key && releases.iter().all(|(_, objects)| objects.is_empty()) {
            return true;
        }
        releases.iter().any(|(job, before)| {
            let after = self.render(job, Some(&values));
            if after.as_ref().is_some_and(|after| after.len() > before.len()) {
                return true;
            }
            // The file may repeat the values that the release has anyway.
            let differs = |after: Option<Vec<Value>>| after.as_ref() != Some(before);
            is_likely
                && !before.is_empty()
                && (differs(after) || differs(self.render(job, Some(&change_value(&values)))))
        })
    }
}

fn list_objects(output: &str) -> Vec<Value> {
    let mut objects = parse_documents(output);
    objects.retain(|object| {
        DeployerKind::from_object(object).is_some()
            || contains_gardener_objects(&object.to_string())
    });
    objects
}
