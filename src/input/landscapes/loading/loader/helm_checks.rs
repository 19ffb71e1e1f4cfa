//! Reports where the deployment runs a check of Helm that the render of a chart does not.

use crate::base::coverage::{DEPENDENCY_BUILD, SKIPPED_SCHEMA};
use crate::input::landscapes::files::content::is_documentation;
use crate::input::landscapes::loading::loader::{ManifestLoader, Revision};
use crate::input::landscapes::rendering::dependency_build::{
    find_build_problem, find_declaring_chart, find_nested_build_problem,
};
use crate::input::landscapes::rendering::helm::CHART_FILE;
use crate::input::landscapes::rendering::render::RenderJob;
use crate::input::repository::join_path;

impl ManifestLoader<'_> {
    /// Verifies the dependency build of a changed chart with its first release. The head is loaded
    /// first, and the base is built only to see whether it has the same problem.
    pub(super) fn verify_build(&mut self, revision: Revision<'_>, job: &RenderJob, output: &str) {
        let Revision { tree, is_head } = revision;
        let key = (is_head, job.target.clone());
        let problems = &self.cache.build_problems;
        let is_needed = if is_head {
            let mut paths = job.inputs.iter().map(|input| &input.path);
            paths.any(|path| !job.values_files.contains(path) && self.is_changed(path))
        } else {
            problems.get(&(true, job.target.clone())).is_some_and(Option::is_some)
        };
        if is_needed
            && !problems.contains_key(&key)
            && let Some(renderer) = self.renderer()
        {
            let previous = self.base.filter(|_| is_head);
            let problem = find_build_problem(job, output, tree, previous, renderer);
            self.cache.build_problems.insert(key, problem);
        }
        if is_head {
            self.verify_nested_builds(job);
        }
    }

    /// Verifies the builds of the dependencies whose own dependencies change.
    fn verify_nested_builds(&mut self, job: &RenderJob) {
        for input in &job.inputs {
            if let Some(chart) = find_declaring_chart(&input.path)
                && input.path != input.destination
                && self.is_changed(&input.path)
                && !self.cache.build_problems.contains_key(&(true, chart.to_owned()))
                && let Some(renderer) = self.renderer()
                && let Some(problem) = find_nested_build_problem(job, chart, self.head, renderer)
            {
                self.cache.build_problems.insert((true, chart.to_owned()), Some(problem));
            }
        }
    }

    /// Notes the charts for which Helm may no longer install what cpcap renders.
    pub(crate) fn report_build_problems(&mut self) {
        let problems = self.cache.build_problems.clone();
        for ((is_head, chart), problem) in &problems {
            let known = problems.get(&(false, chart.clone())).and_then(Option::as_ref);
            if let Some(found) = problem.as_ref().filter(|_| *is_head)
                && known.is_none_or(|known| known.kind != found.kind)
                && let Some(file) = join_path(chart, CHART_FILE)
                && !self.cache.unchecked.contains_key(&file)
            {
                self.note_unreached(&file, 1, DEPENDENCY_BUILD, &found.problem, found.help);
            }
        }
    }

    /// Notes a changed release whose values Helm was not allowed to validate.
    pub(super) fn note_skipped_schema(&mut self, job: &RenderJob) {
        let Some(file) = &job.unsafe_schema else { return };
        let mut paths = job.inputs.iter().map(|input| &input.path).chain(&job.definitions);
        if paths.any(|path| !is_documentation(path) && self.has_changed_data(path))
            && self.cache.skipped_schemas.insert(file.clone())
        {
            let message = format!(
                "the values were not validated, because a schema in {} may make Helm open a URL or \
                 another file",
                self.display_name(file)
            );
            let help =
                "run `helm template` yourself, or make the schema refer only to its own parts";
            self.add_note(file, SKIPPED_SCHEMA, message, help);
        }
    }
}
