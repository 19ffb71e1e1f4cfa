//! Renders the charts that deployers install, and follows the deployer objects in their output.

use std::sync::Arc;

use super::{Survey, UnrenderedSource};
use crate::landscapes::deployers::Definition;
use crate::landscapes::files::content::has_gardener_values;
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::values_files;
use crate::repository::{FileTree, is_within};

/// One render of a chart that a definition asks for.
struct Release {
    definition: Arc<Definition>,
    chart: Arc<Chart>,
    job: RenderJob,
    fingerprint: String,
    /// Of the chart and the values.
    mentions: Mentions,
    /// Whether the job only stands in for those of the deployer, which are not known.
    is_substitute: bool,
}

/// Renders the releases of the pending definitions, or also of the written ones, and those that
/// follow from them.
pub(super) fn follow_releases(surveys: &mut [Survey<'_>], mut includes_written: bool) {
    while includes_written || surveys.iter().any(|survey| !survey.pending.is_empty()) {
        let mut batches = Vec::new();
        for survey in &mut *surveys {
            let written = if includes_written { survey.definitions } else { &[] };
            let pending = std::mem::take(&mut survey.pending);
            let mut releases = Vec::new();
            for definition in written.iter().chain(&pending) {
                survey.list_releases(definition, &mut releases);
            }
            survey.findings.jobs.extend(releases.iter().map(|release| release.fingerprint.clone()));
            batches.push(releases);
        }
        for (index, releases) in batches.into_iter().enumerate() {
            for release in releases {
                let is_new =
                    surveys.iter().any(|other| !other.findings.jobs.contains(&release.fingerprint));
                surveys[index].examine(release, is_new);
            }
        }
        includes_written = false;
    }
}

/// Returns the texts of the values that a definition has in itself, and in files outside `chart`.
pub(crate) fn list_values(tree: &FileTree, definition: &Definition, chart: &Chart) -> Vec<String> {
    let mut overrides = definition.overrides.clone();
    if let Some(entries) = overrides.as_object_mut() {
        entries.remove("valuesFrom");
    }
    let mut files = values_files(tree, definition);
    files.retain(|file| !is_within(file, &chart.directory));
    files.into_iter().map(|file| tree.read_lossy(file)).chain([overrides.to_string()]).collect()
}

fn read_mentions(chart: &Chart, values: &[String]) -> Mentions {
    let mut mentions: Mentions = values.iter().map(|text| Mentions::read(text)).sum();
    if chart.is_incomplete && values.iter().any(|text| has_gardener_values(text)) {
        mentions.assume_gardener_object();
    }
    mentions + chart.mentions
}

impl Survey<'_> {
    /// Adds the releases of a definition, unless all of them can be skipped.
    fn list_releases(&mut self, definition: &Definition, releases: &mut Vec<Release>) {
        let tree = self.context.tree;
        let inventory = self.inventory;
        for chart in definition.targets.iter().filter_map(|path| inventory.all_charts.get(path)) {
            let written = read_mentions(chart, &list_values(tree, definition, chart));
            if definition.is_fragment() {
                // The values of a patch show only in a build.
                if written.gardener.suggest_object() && !chart.mentions.gardener.suggest_object() {
                    self.findings.producers.add_release(chart, definition);
                }
                continue;
            }
            if !is_within(&definition.file, &chart.directory) {
                self.findings.installed.insert(chart.directory.clone());
            }
            let files = definition.source_files.iter().chain([&definition.file]);
            let mut files = files.chain(&chart.inputs).map(String::as_str);
            if !(written.has_group()
                || !definition.value_objects.is_empty()
                || files.any(|file| self.is_changed(file))
                || values_files(tree, definition).iter().any(|file| self.is_changed(file)))
            {
                continue;
            }
            let jobs = inventory.list_chart_jobs(definition, chart, &self.context);
            let is_substitute = jobs.is_none();
            let jobs = jobs.unwrap_or_else(|| vec![create_substitute(tree, definition, chart)]);
            let definition = Arc::new(definition.clone());
            for job in jobs {
                let mentions = if is_substitute {
                    written
                } else {
                    read_mentions(chart, &job.list_values(tree))
                };
                releases.push(Release {
                    definition: Arc::clone(&definition),
                    chart: Arc::clone(chart),
                    fingerprint: job.fingerprint(),
                    job,
                    mentions,
                    is_substitute,
                });
            }
        }
    }

    /// `is_new` is whether the other revision lacks the job.
    fn examine(&mut self, release: Release, is_new: bool) {
        let Release { definition, chart, job, fingerprint, mentions, is_substitute } = release;
        let directory = &chart.directory;
        let mut inputs: Vec<String> = job.inputs.iter().map(|input| input.path.clone()).collect();
        let is_changed = is_new || inputs.iter().any(|path| self.is_changed(path));
        let findings = &self.findings;
        // The landscapes render such a release anyway.
        let is_known =
            findings.producers.whole_charts.contains(directory) && !mentions.has_deployer_group;
        if is_known || !is_changed && !mentions.has_group() {
            return;
        }
        if self.is_exhausted() && findings.deployer_charts.all.contains(directory) {
            self.findings.deployer_charts.undetermined.insert(directory.clone());
            return;
        }
        let mut output = self.render_chart(&chart, job);
        let findings = &mut self.findings;
        if output.may_have_gardener_objects(mentions) {
            findings.producers.add_release(&chart, &definition);
            if chart.mentions.gardener.suggest_object() {
                findings.producers.add_chart(&chart);
            }
        }
        // Only Argo CD's jobs are final. Flux may still patch a release, or substitute variables.
        let is_final = definition.kind.deployer().has_destinations() && !is_substitute;
        if output.withholds_applications(mentions) && (!is_final || output.is_inconclusive())
            || is_substitute && output.has_applications()
        {
            findings.deployer_charts.undetermined.insert(directory.clone());
        }
        if let Some(reason) = output.failure.take()
            && is_changed
            && mentions.may_lead_to_objects()
        {
            if is_new {
                inputs.extend(definition.source_files.iter().chain([&definition.file]).cloned());
                inputs.extend(self.inventory.value_object_files(&definition).cloned());
            }
            findings.unrendered.push(UnrenderedSource { file: chart.file.clone(), inputs, reason });
        }
        if !is_substitute && !output.definitions.is_empty() && findings.expanded.insert(fingerprint)
        {
            findings.deployer_charts.all.insert(directory.clone());
            for child in &mut output.definitions {
                child.source_files.push(definition.file.clone());
            }
            self.add_definitions(output.definitions);
        }
    }
}

/// Renders a chart with the values files of a definition, unless those are alternatives.
fn create_substitute(tree: &FileTree, definition: &Definition, chart: &Chart) -> RenderJob {
    let files = definition.values_files.iter().filter(|file| tree.contains(file));
    chart.create_job(tree, files.cloned().collect())
}
