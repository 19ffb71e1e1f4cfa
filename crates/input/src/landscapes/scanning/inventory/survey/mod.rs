//! Renders charts and kustomizations to find out which of them make Gardener objects.
//!
//! A source is rendered if one of its inputs changed, or if it mentions an API group of Gardener or
//! of a deployer. Both revisions advance together, so that each knows which jobs the other has too.

mod builds;
mod releases;
mod standalone;

use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use cpcap_analysis::neighbors::references::find_referenced_kind;
use cpcap_base::config::file::HelmRelease;

use super::SourceInventory;
use crate::landscapes::deployers::{Definition, SourceContext, parse_with_implied_objects};
use crate::landscapes::files::content::{
    contains_gardener_objects, is_documentation, string_at, top_level_value,
};
use crate::landscapes::files::mentions::Mentions;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::scanning::charts::Chart;
use crate::landscapes::scanning::summary::WrittenObject;
use crate::repository::{FileTree, is_within, join_path, split_path};

pub(super) use builds::survey_kustomizations;
pub(super) use releases::list_values;
pub(super) use standalone::survey_charts;

/// Limits the renders whose output has deployer objects. A chart can install itself.
const MAX_EXPANSIONS: usize = 200;
/// Limits the definitions that those renders yield.
const MAX_DEFINITIONS: usize = 10_000;

/// The sources that make Gardener objects. One that does in either revision is loaded in both.
#[derive(Clone, Default)]
pub(super) struct Producers {
    /// The charts that do with some values.
    pub charts: BTreeSet<String>,
    /// Those among them that have the objects in their own files, so that any release may.
    pub whole_charts: BTreeSet<String>,
    /// The charts of the other releases, each with the name and with the file of the definition.
    releases: HashSet<(String, String)>,
    /// The files of kustomizations.
    pub builds: BTreeSet<String>,
}

impl Producers {
    pub(super) fn extend(&mut self, other: &Self) {
        self.charts.extend(other.charts.iter().cloned());
        self.whole_charts.extend(other.whole_charts.iter().cloned());
        self.releases.extend(other.releases.iter().cloned());
        self.builds.extend(other.builds.iter().cloned());
    }

    /// A generated definition keeps only its name or only its file.
    pub(super) fn has_release(&self, definition: &Definition) -> bool {
        let mut charts = definition.targets.iter().filter(|chart| self.charts.contains(*chart));
        charts.any(|chart| {
            let has = |key: &String| self.releases.contains(&(chart.clone(), key.clone()));
            has(&definition.name) || has(&definition.file)
        })
    }

    fn add_chart(&mut self, chart: &Chart) {
        self.charts.insert(chart.directory.clone());
        self.whole_charts.insert(chart.directory.clone());
    }

    fn add_release(&mut self, chart: &Chart, definition: &Definition) {
        self.charts.insert(chart.directory.clone());
        let keys = [&definition.name, &definition.file];
        self.releases.extend(keys.map(|key| (chart.directory.clone(), key.clone())));
    }
}

/// The charts that render the objects of deployers.
#[derive(Clone, Default)]
pub(crate) struct DeployerCharts {
    pub all: BTreeSet<String>,
    /// The charts of Applications that nothing installs, and that have no values but their defaults.
    pub roots: BTreeSet<String>,
    /// The charts whose Applications are not known, and so may deploy anything.
    pub undetermined: BTreeSet<String>,
}

/// A changed source that mentions an API group, and that could not be rendered.
#[derive(Clone)]
pub(crate) struct UnrenderedSource {
    /// The file of the chart or kustomization.
    pub file: String,
    pub inputs: Vec<String>,
    pub reason: String,
}

#[derive(Clone, Default)]
pub(super) struct Findings {
    pub producers: Producers,
    /// The deployer objects in the output, before they are resolved.
    pub definitions: Vec<Definition>,
    pub deployer_charts: DeployerCharts,
    /// The objects in the output that others can refer to, each with the file of its chart.
    pub neighbors: Vec<WrittenObject>,
    pub unrendered: Vec<UnrenderedSource>,
    /// The charts that a definition outside them installs.
    installed: HashSet<String>,
    /// The fingerprints of the jobs that were considered.
    jobs: HashSet<String>,
    /// Those of the jobs whose definitions were taken.
    expanded: HashSet<String>,
}

/// The survey of one revision.
pub(super) struct Survey<'s> {
    pub inventory: &'s SourceInventory,
    pub context: SourceContext<'s>,
    /// The files that are not excluded.
    pub files: &'s [&'s str],
    /// The resolved definitions that are known when the survey starts.
    pub definitions: &'s [Definition],
    /// The revision that this one is compared with.
    pub other: Option<&'s FileTree>,
    /// The `helm` sources of the configuration.
    pub listed: &'s [HelmRelease],
    pub needs_survey: &'s dyn Fn(&str) -> bool,
    pub findings: Findings,
    /// The resolved definitions from the output that have yet to be followed.
    pub pending: Vec<Definition>,
}

/// What a chart renders with some values. It is empty if the job fails.
#[derive(Default)]
struct ChartOutput {
    failure: Option<String>,
    /// Whether a dependency was left out.
    is_partial: bool,
    has_gardener_objects: bool,
    definitions: Vec<Definition>,
    mentions: Mentions,
}

impl ChartOutput {
    /// `source` describes the chart and its values.
    fn may_have_gardener_objects(&self, source: Mentions) -> bool {
        self.has_gardener_objects || source.gardener.exceed(self.mentions.gardener)
    }

    fn has_applications(&self) -> bool {
        self.definitions.iter().any(|definition| definition.kind.deployer().has_destinations())
    }

    /// Whether other values may yield Applications.
    fn withholds_applications(&self, source: Mentions) -> bool {
        source.applications.exceed(self.mentions.applications)
    }

    fn is_inconclusive(&self) -> bool {
        self.failure.is_some() || self.is_partial && self.definitions.is_empty()
    }
}

impl Survey<'_> {
    /// Without another revision, nothing has changed.
    fn is_changed(&self, path: &str) -> bool {
        self.other.is_some_and(|other| !other.is_unchanged(self.context.tree, path))
            && !is_documentation(path)
    }

    fn is_exhausted(&self) -> bool {
        self.findings.expanded.len() >= MAX_EXPANSIONS
            || self.findings.definitions.len() >= MAX_DEFINITIONS
    }

    /// Returns the output, or why there is none.
    fn render(&self, job: &mut RenderJob) -> Result<Arc<str>, String> {
        let renderer = self.context.renderer.ok_or("this command runs no renderer")?;
        renderer.run(job, self.context.tree).map_err(|error| error.to_string())
    }

    fn render_chart(&mut self, chart: &Chart, mut job: RenderJob) -> ChartOutput {
        let tree = self.context.tree;
        let is_partial = job.omit_missing_dependencies(tree);
        let text = match self.render(&mut job) {
            Ok(text) => text,
            Err(reason) => return ChartOutput { failure: Some(reason), ..ChartOutput::default() },
        };
        let mut source_files = job.values_files.clone();
        let is_shared =
            |path: &&String| path.ends_with(".tpl") || split_path(path).1 == "values.yaml";
        source_files.extend(chart.inputs.iter().filter(is_shared).cloned());
        let mut definitions = Vec::new();
        for document in text.split("\n---\n") {
            let template = top_level_value(document, "# Source")
                .and_then(|source| join_path(&chart.directory, source.split_once('/')?.1))
                .filter(|file| is_within(file, &chart.directory) && tree.contains(file));
            for object in parse_with_implied_objects(document) {
                let file = template.as_ref().unwrap_or(&chart.file);
                if let Some(definition) = Definition::from_object(file, &object) {
                    let source_files = source_files.clone();
                    definitions.push(Definition {
                        is_from_chart: true,
                        source_files,
                        ..definition
                    });
                } else if let Some(kind) = find_referenced_kind(string_at(&object, "/kind")) {
                    let name = string_at(&object, "/metadata/name").to_owned();
                    let file = chart.file.clone();
                    self.findings.neighbors.push(WrittenObject { kind, name, file });
                }
            }
        }
        ChartOutput {
            failure: None,
            is_partial,
            has_gardener_objects: contains_gardener_objects(&text),
            definitions,
            mentions: Mentions::read(&text),
        }
    }

    fn add_definitions(&mut self, definitions: Vec<Definition>) {
        for mut definition in definitions {
            self.findings.definitions.push(definition.clone());
            definition.resolve(&self.context);
            self.pending.push(definition);
        }
    }
}
