//! Renders the charts that define Argo CD Applications, to find out what those deploy.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use serde_json::Value;

use crate::base::config::file::HelmRelease;
use crate::input::landscapes::deployers::{Definition, SourceContext};
use crate::input::landscapes::files::content::{kinds_in, parse_documents, top_level_value};
use crate::input::landscapes::rendering::helm::{CHART_FILE, ChartFiles};
use crate::input::landscapes::rendering::render::RenderJob;
use crate::input::repository::{
    FileTree, is_manifest_name, is_within, join_path, list_parents, split_path,
};

/// Limits the renders that follow from one starting point. A chart can install itself.
const MAX_RENDERS: usize = 200;
/// Limits the definitions that those renders yield.
const MAX_DEFINITIONS: usize = 10_000;

/// The files of each chart of Applications, by directory.
type ChartInputs = BTreeMap<String, Vec<String>>;

#[derive(Default)]
pub(crate) struct ApplicationCharts {
    /// The charts that nothing installs, and that have no values but their defaults.
    pub roots: BTreeSet<String>,
    /// The charts whose Applications are not known, and so may deploy anything.
    pub undetermined: BTreeSet<String>,
}

impl ApplicationCharts {
    /// Replaces the `definitions` in the templates of such charts with those that Helm renders.
    pub(crate) fn render(
        directories: &BTreeSet<String>,
        files: &[&str],
        definitions: &mut Vec<Definition>,
        context: &SourceContext<'_>,
    ) -> Self {
        let charts = find_charts(directories, context.tree);
        if charts.is_empty() {
            return Self::default();
        }
        definitions.retain(|definition| {
            !definition.kind.deployer().has_destinations()
                || !charts.keys().any(|chart| is_template(&definition.file, chart))
        });
        let mut installed = Expansion::new(&charts, context);
        installed.follow(definitions.clone());
        let mut standalone = Vec::new();
        for chart in charts.keys() {
            let file = join_path(chart, CHART_FILE).unwrap_or_default();
            let is_dependency =
                charts.iter().any(|(other, inputs)| other != chart && inputs.contains(&file));
            if !is_dependency && !installed.targets.contains(chart) {
                let mut expansion = Expansion::new(&charts, context);
                // The files of another chart are not values for this one.
                let is_candidate = |file: &&str| {
                    is_within(file, chart)
                        || !list_parents(file)
                            .any(|parent| directories.contains(parent) && !is_within(chart, parent))
                };
                expansion
                    .start_at(chart, &Vec::from_iter(files.iter().copied().filter(is_candidate)));
                standalone.push((chart, expansion));
            }
        }
        let nested: HashSet<String> =
            standalone.iter().flat_map(|(_, found)| found.targets.clone()).collect();
        definitions.append(&mut installed.definitions);
        let mut result = installed.result;
        for (chart, mut expansion) in standalone {
            if !nested.contains(chart) {
                definitions.append(&mut expansion.definitions);
                result.roots.append(&mut expansion.result.roots);
                result.undetermined.append(&mut expansion.result.undetermined);
            }
        }
        result
    }
}

fn is_template(file: &str, chart: &str) -> bool {
    join_path(chart, "templates").is_some_and(|templates| is_within(file, &templates))
}

fn find_charts(directories: &BTreeSet<String>, tree: &FileTree) -> ChartInputs {
    let mut charts = ChartInputs::new();
    for directory in directories {
        let files = ChartFiles::collect(tree, directory);
        if may_define_application(&files, tree) {
            charts.insert(
                directory.clone(),
                files.inputs.into_iter().map(|input| input.path).collect(),
            );
        }
    }
    charts
}

/// A `repoURL` alone counts only if the kinds are unknown, as in a packaged dependency.
fn may_define_application(chart: &ChartFiles, tree: &FileTree) -> bool {
    let mut has_url = false;
    let mut may_have_kind = chart.missing_dependency.is_some();
    for file in chart.inputs.iter().map(|input| &input.path) {
        may_have_kind |= file.ends_with(".tgz");
        if split_path(file).1 != "values.yaml" && !file.split('/').any(|part| part == "templates") {
            continue;
        }
        let text = tree.read_lossy(file);
        let has_kind = text.contains("Application")
            && kinds_in(&text).any(|kind| kind.starts_with("Application"));
        if has_kind && text.contains("argoproj.io/") {
            return true;
        }
        has_url |= text.contains("repoURL:");
        may_have_kind |= has_kind
            || text
                .lines()
                .filter_map(|line| top_level_value(line, "kind"))
                .any(|kind| kind.contains("{{"));
    }
    has_url && may_have_kind
}

/// What follows from some definitions, or from one chart.
struct Expansion<'e> {
    charts: &'e ChartInputs,
    context: &'e SourceContext<'e>,
    seen_jobs: HashSet<String>,
    definitions: Vec<Definition>,
    /// The charts that a definition outside them installs.
    targets: BTreeSet<String>,
    result: ApplicationCharts,
}

impl<'e> Expansion<'e> {
    fn new(charts: &'e ChartInputs, context: &'e SourceContext<'e>) -> Self {
        Self {
            charts,
            context,
            seen_jobs: HashSet::new(),
            definitions: Vec::new(),
            targets: BTreeSet::new(),
            result: ApplicationCharts::default(),
        }
    }

    fn follow(&mut self, mut pending: Vec<Definition>) {
        let charts = self.charts;
        while let Some(definition) = pending.pop() {
            let mut parent = definition.clone();
            parent.resolve(self.context);
            for chart in parent.targets.iter().filter(|target| charts.contains_key(*target)) {
                if !is_within(&parent.file, chart) {
                    self.targets.insert(chart.clone());
                }
                let jobs = parent.kind.deployer().list_chart_jobs(&definition, chart, self.context);
                let rendered: Option<Vec<_>> =
                    jobs.and_then(|jobs| jobs.into_iter().map(|job| self.run(job)).collect());
                let Some(rendered) = rendered else {
                    self.result.undetermined.insert(chart.clone());
                    continue;
                };
                for mut child in rendered.into_iter().flatten() {
                    child.source_files.push(parent.file.clone());
                    self.definitions.push(child.clone());
                    pending.push(child);
                }
            }
        }
    }

    /// Renders a chart that nothing installs, with its defaults and with each of `files` that sets
    /// one of its values. Files outside the chart count only if the defaults yield no Application.
    fn start_at(&mut self, chart: &str, files: &[&str]) {
        let tree = self.context.tree;
        let job = |values: Vec<String>| {
            let release = HelmRelease { chart: chart.to_owned(), values, ..HelmRelease::default() };
            RenderJob::helm(tree, "", &release)
        };
        let defaults = self.run(job(Vec::new()));
        let is_rendered = defaults.is_some();
        let mut found = defaults.unwrap_or_default();
        let default_count = found.len();
        let code: String = self.charts[chart].iter().map(|file| tree.read_lossy(file)).collect();
        let tests = join_path(chart, "ci").unwrap_or_default();
        for file in files.iter().filter(|file| default_count == 0 || is_within(file, chart)) {
            if is_manifest_name(file)
                && split_path(file) != (chart, "values.yaml")
                && !is_within(file, &tests)
                && sets_value(&tree.read_lossy(file), &code)
            {
                let mut others = self.run(job(vec![(*file).to_owned()])).unwrap_or_default();
                others.retain(|other| {
                    found[..default_count].iter().all(|own| own.settings != other.settings)
                });
                found.append(&mut others);
            }
        }
        if found.len() == default_count {
            self.result.roots.insert(chart.to_owned());
        }
        if !is_rendered && found.is_empty() || self.is_exhausted() {
            self.result.undetermined.insert(chart.to_owned());
        }
        self.definitions.extend_from_slice(&found);
        self.follow(found);
    }

    fn is_exhausted(&self) -> bool {
        self.seen_jobs.len() >= MAX_RENDERS || self.definitions.len() >= MAX_DEFINITIONS
    }

    /// Returns the definitions that a job adds, or `None` if they are not known.
    fn run(&mut self, mut job: RenderJob) -> Option<Vec<Definition>> {
        let tree = self.context.tree;
        let helm = self.context.helm.filter(|_| !self.is_exhausted())?;
        if job.problem.is_none() && !self.seen_jobs.insert(job.fingerprint()) {
            return Some(Vec::new());
        }
        let is_partial = job.omit_missing_dependencies(tree);
        let answer = helm.run(&mut job, tree);
        let definitions = read_definitions(answer.as_deref().ok()?, &job, tree);
        (!is_partial || !definitions.is_empty()).then_some(definitions)
    }
}

fn sets_value(text: &str, chart_code: &str) -> bool {
    top_level_value(text, "apiVersion").is_none()
        && parse_documents(text)
            .iter()
            .filter_map(Value::as_object)
            .flatten()
            .any(|(key, value)| is_read(&format!(".Values.{key}"), value, chart_code))
}

/// Whether the code reads the value at `path`, and not only other entries of the same map.
fn is_read(path: &str, value: &Value, chart_code: &str) -> bool {
    let is_read_whole =
        |rest: &str| !rest.starts_with(|next: char| next.is_alphanumeric() || "._".contains(next));
    chart_code.contains(path)
        && (chart_code.split(path).skip(1).any(is_read_whole)
            || value
                .as_object()
                .into_iter()
                .flatten()
                .any(|(key, value)| is_read(&format!("{path}.{key}"), value, chart_code)))
}

/// Attributes each definition to the template that Helm names for it.
fn read_definitions(output: &str, job: &RenderJob, tree: &FileTree) -> Vec<Definition> {
    let mut source_files = job.values_files.clone();
    for input in &job.inputs {
        if split_path(&input.path).1 == "values.yaml" || input.path.ends_with(".tpl") {
            source_files.push(input.path.clone());
        }
    }
    let mut definitions = Vec::new();
    for document in output.split("\n---\n") {
        let file = top_level_value(document, "# Source")
            .and_then(|source| join_path(&job.target, source.split_once('/')?.1))
            .filter(|file| is_within(file, &job.target) && tree.contains(file))
            .or_else(|| join_path(&job.target, CHART_FILE))
            .unwrap_or_default();
        for object in parse_documents(document) {
            if let Some(definition) = Definition::from_object(&file, &object)
                && definition.kind.deployer().has_destinations()
            {
                let source_files = source_files.clone();
                definitions.push(Definition { is_from_chart: true, source_files, ..definition });
            }
        }
    }
    definitions
}
