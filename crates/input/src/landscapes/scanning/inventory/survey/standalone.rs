//! Renders the charts that no deployer installs. A script may pass any file to them as values.

use std::cell::OnceCell;
use std::collections::HashSet;
use std::sync::Arc;

use cpcap_base::config::file::HelmRelease;

use super::releases::follow_releases;
use super::{Survey, UnrenderedSource};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::inventory::values_files;
use crate::landscapes::scanning::values_files::ValuesFile;
use crate::repository::{is_manifest_name, is_within, join_path};

/// Limits the files that are tried with one chart.
const MAX_TRIALS: usize = 200;

/// A file that can be values, and that no deployer reads.
struct LooseValues {
    file: ValuesFile,
    mentions: Mentions,
}

/// The charts of one revision that are no dependency, and the files to try with them.
struct Candidates {
    charts: Vec<Arc<Chart>>,
    /// The files that mention an API group.
    mentioning: Vec<LooseValues>,
    /// All files, which are parsed on first use.
    all: OnceCell<Vec<LooseValues>>,
}

/// Renders the releases of the deployers, and then the other charts.
pub(crate) fn survey_charts(surveys: &mut [Survey<'_>]) {
    follow_releases(surveys, true);
    let candidates: Vec<Candidates> = surveys.iter().map(Survey::list_candidates).collect();
    // A chart of deployer objects goes first, because it can install the others.
    let checkpoints: Vec<_> = surveys.iter().map(|survey| survey.findings.clone()).collect();
    let mut started = start_charts(surveys, &candidates, &|chart, files| {
        chart.mentions.has_deployer_group
            || files.iter().any(|file| file.mentions.has_deployer_group)
    });
    let is_installed =
        |chart: &String| surveys.iter().any(|survey| survey.findings.installed.contains(chart));
    if started.iter().any(is_installed) {
        let installed: HashSet<String> =
            started.iter().filter(|chart| is_installed(chart)).cloned().collect();
        for (survey, checkpoint) in surveys.iter_mut().zip(checkpoints) {
            survey.findings = checkpoint;
        }
        started = start_charts(surveys, &candidates, &|chart, _| {
            started.contains(&chart.directory) && !installed.contains(&chart.directory)
        });
    }
    start_charts(surveys, &candidates, &|chart, _| !started.contains(&chart.directory));
    mark_broken_deployer_charts(surveys);
}

/// A chart that renders deployer objects in one revision, and fails in the other, may deploy anything.
fn mark_broken_deployer_charts(surveys: &mut [Survey<'_>]) {
    let charts: HashSet<String> =
        surveys.iter().flat_map(|survey| survey.findings.deployer_charts.all.clone()).collect();
    for Survey { findings, inventory, .. } in surveys {
        let is_broken = |directory: &&String| {
            inventory.all_charts.get(*directory).is_some_and(|chart| {
                findings.unrendered.iter().any(|source| source.file == chart.file)
            }) && !findings.deployer_charts.all.contains(*directory)
        };
        findings.deployer_charts.undetermined.extend(charts.iter().filter(is_broken).cloned());
    }
}

/// Renders the selected charts that nothing installs so far, and returns them.
fn start_charts(
    surveys: &mut [Survey<'_>],
    candidates: &[Candidates],
    is_selected: &dyn Fn(&Chart, &[LooseValues]) -> bool,
) -> HashSet<String> {
    let mut started = HashSet::new();
    for (survey, candidates) in surveys.iter_mut().zip(candidates) {
        for chart in &candidates.charts {
            if !survey.findings.installed.contains(&chart.directory)
                && is_selected(chart, &candidates.mentioning)
            {
                survey.start_at(chart, candidates);
                started.insert(chart.directory.clone());
            }
        }
    }
    follow_releases(surveys, false);
    started
}

impl Survey<'_> {
    fn list_candidates(&self) -> Candidates {
        let all = &self.inventory.all_charts;
        let included: HashSet<&String> = all
            .values()
            .flat_map(|chart| chart.inputs.iter().filter(|path| **path != chart.file))
            .collect();
        let is_candidate = |chart: &&Arc<Chart>| {
            !included.contains(&chart.file)
                && !self.findings.installed.contains(&chart.directory)
                && (chart.mentions.has_deployer_group
                    || chart.inputs.iter().any(|path| (self.needs_survey)(path)))
        };
        Candidates {
            charts: all.values().filter(is_candidate).cloned().collect(),
            mentioning: self
                .read_values(self.inventory.mentioning_values.iter().map(String::as_str)),
            all: OnceCell::new(),
        }
    }

    fn read_values<'p>(&self, paths: impl Iterator<Item = &'p str>) -> Vec<LooseValues> {
        let tree = self.context.tree;
        let deployed: HashSet<&str> =
            self.definitions.iter().flat_map(|definition| values_files(tree, definition)).collect();
        let paths = paths.filter(|path| {
            let is_free = match self.inventory.find_chart(path) {
                Some(chart) => is_additional_file(path, chart),
                None => !self.inventory.fragments.contains(*path),
            };
            is_free && is_manifest_name(path) && !deployed.contains(path)
        });
        let read = |path: &str| {
            let text = tree.read_lossy(path);
            Some(LooseValues {
                file: ValuesFile::parse(path, &text)?,
                mentions: Mentions::read(&text),
            })
        };
        paths.filter_map(read).collect()
    }

    /// The files in another chart, and those that the configuration lists for one, belong to that.
    fn may_be_passed(&self, file: &ValuesFile, chart: &Chart) -> bool {
        let lists_file = |release: &&HelmRelease| {
            let mut patterns = release.values.iter().flat_map(|path| glob::Pattern::new(path));
            patterns.any(|pattern| pattern.matches(&file.path))
        };
        let mut owners = self.listed.iter().filter(lists_file).peekable();
        self.inventory.find_chart(&file.path).is_none_or(|owner| owner == chart.directory)
            && (owners.peek().is_none() || owners.any(|release| release.chart == chart.directory))
            && file.shares_key(chart)
    }

    /// Renders a chart with its defaults, and with each file that can reveal more.
    fn start_at(&mut self, chart: &Chart, candidates: &Candidates) {
        let tree = self.context.tree;
        let directory = &chart.directory;
        let mentions = chart.mentions;
        let mut files: Vec<&LooseValues> = candidates.mentioning.iter().collect();
        files.retain(|values| self.may_be_passed(&values.file, chart));
        let is_changed = chart.inputs.iter().any(|path| self.is_changed(path));
        if !is_changed && !mentions.has_group() && files.is_empty() {
            return;
        }
        // A landscape renders such a chart anyway.
        if self.listed.iter().any(|release| release.chart == *directory)
            && mentions.gardener.suggest_object()
            && !mentions.has_deployer_group
            && files.iter().all(|values| !values.mentions.has_deployer_group)
        {
            return self.findings.producers.add_chart(chart);
        }
        let defaults = self.render_chart(chart, chart.create_job(tree, Vec::new()));
        let mut is_producer = defaults.may_have_gardener_objects(mentions);
        let is_application_chart =
            defaults.has_applications() || defaults.withholds_applications(mentions);
        let may_be_enabled =
            is_changed || mentions.gardener.have_more_kinds(defaults.mentions.gardener);
        let may_be_producer = mentions.may_have_gardener_group && !is_producer;
        if is_application_chart || may_be_producer && (may_be_enabled || self.other.is_some()) {
            let all = candidates.all.get_or_init(|| self.read_values(self.files.iter().copied()));
            files.extend(all.iter().filter(|values| {
                let path = &values.file.path;
                !values.mentions.has_group()
                    && (is_application_chart || may_be_enabled || self.is_changed(path))
                    && self.may_be_passed(&values.file, chart)
            }));
        }
        // With Applications by default, the files outside the chart are tried only if they change.
        files.retain(|values| {
            !defaults.has_applications() || is_within(&values.file.path, directory)
        });
        let mut failure = defaults.failure.clone();
        let mut found = Vec::new();
        for LooseValues { file, mentions: file_mentions } in files.iter().take(MAX_TRIALS).copied()
        {
            if is_producer && !is_application_chart && !file_mentions.has_deployer_group {
                continue;
            }
            let mut output =
                self.render_chart(chart, chart.create_job(tree, vec![file.path.clone()]));
            is_producer |= output.has_gardener_objects;
            if output.failure.is_none() {
                failure = None;
            }
            output.definitions.retain(|other| {
                defaults.definitions.iter().all(|default| default.object != other.object)
            });
            found.append(&mut output.definitions);
        }
        let findings = &mut self.findings;
        if is_producer {
            findings.producers.add_chart(chart);
        }
        if is_application_chart && found.is_empty() {
            findings.deployer_charts.roots.insert(directory.clone());
        }
        if is_application_chart
            && (defaults.is_inconclusive() && found.is_empty() || files.len() > MAX_TRIALS)
        {
            findings.deployer_charts.undetermined.insert(directory.clone());
        }
        if let Some(reason) = failure
            && is_changed
            && mentions.may_lead_to_objects()
        {
            let inputs = chart.inputs.clone();
            findings.unrendered.push(UnrenderedSource { file: chart.file.clone(), inputs, reason });
        }
        if !defaults.definitions.is_empty() || !found.is_empty() {
            findings.deployer_charts.all.insert(directory.clone());
        }
        self.add_definitions(defaults.definitions);
        self.add_definitions(found);
    }
}

/// Whether a file in `chart` is neither part of every release, nor only for tests.
fn is_additional_file(path: &str, chart: &str) -> bool {
    let parts = ["Chart.yaml", "values.yaml", "values.schema.json", "templates", "crds", "ci"];
    !parts.iter().filter_map(|part| join_path(chart, part)).any(|part| is_within(path, &part))
}
