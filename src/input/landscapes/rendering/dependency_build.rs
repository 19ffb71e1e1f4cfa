//! Lets Helm build the local dependencies of a chart, and compares the result with what cpcap renders.

use serde_json::Value;

use super::helm::{CHART_FILE, LOCAL_SCHEME, read_metadata};
use super::helmignore::{HelmIgnore, IGNORE_FILE};
use super::queries::RenderQueries;
use super::render::{BUILD_COMMAND, RenderJob};
use crate::base::yaml;
use crate::input::landscapes::error::RenderError;
use crate::input::landscapes::files::content::{
    contains_gardener_objects, list_at, parse_documents, string_at,
};
use crate::input::landscapes::files::mentions::Mentions;
use crate::input::repository::{FileTree, is_within, join_path, split_path};

const LOCK_FILE: &str = "Chart.lock";
/// The files from which Helm learns where to fetch a dependency.
const DEPENDENCY_FILES: [&str; 4] =
    [CHART_FILE, LOCK_FILE, "requirements.yaml", "requirements.lock"];
/// The keys that decide what a build reads and writes.
const LOCATING_KEYS: [&str; 4] = ["dependencies", "repository", "name", "version"];
const INCOMPLETE_HELP: &str = "make sure that the deployment builds nested dependencies first, and \
                               that .helmignore does not match `charts/*.tgz`";

/// A reason why Helm may not install what cpcap renders.
#[derive(Clone)]
pub(crate) struct BuildProblem {
    pub kind: BuildProblemKind,
    /// The predicate of a sentence about `Chart.yaml`.
    pub problem: String,
    pub help: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BuildProblemKind {
    BuildFails,
    OtherObjects,
}

/// Returns whether the Gardener and deployer objects in two outputs are the same, in any order.
pub(crate) fn have_same_objects(first: &str, second: &str) -> bool {
    let list = |output: &str| {
        let mut objects: Vec<String> =
            parse_documents(output).iter().map(Value::to_string).collect();
        objects.retain(|object| {
            contains_gardener_objects(object) || Mentions::read_groups(object).has_group()
        });
        objects.sort_unstable();
        objects
    };
    list(first) == list(second)
}

/// `output` is what cpcap has rendered for `job`. `previous` is the base, if `tree` is the head.
pub(crate) fn find_build_problem(
    job: &RenderJob,
    output: &str,
    tree: &FileTree,
    previous: Option<&FileTree>,
    renderer: RenderQueries<'_>,
) -> Option<BuildProblem> {
    if !can_build(job, tree) {
        return predict_problem(&job.target, tree, previous);
    }
    let answer = renderer.run(&mut job.with_dependency_build(tree), tree);
    match &*answer {
        Ok(built) if have_same_objects(built, output) => None,
        Err(error @ RenderError::Renderer(BUILD_COMMAND, _)) => Some(describe_failure(error)),
        _ => Some(BuildProblem {
            kind: BuildProblemKind::OtherObjects,
            problem: "does not render the checked objects after `helm dependency build`".to_owned(),
            help: INCOMPLETE_HELP,
        }),
    }
}

/// Builds the dependencies of `chart`, which is itself a dependency of the chart of `job`. Helm's
/// build is not recursive, so the deployment has to run it for each one.
pub(crate) fn find_nested_build_problem(
    job: &RenderJob,
    chart: &str,
    tree: &FileTree,
    renderer: RenderQueries<'_>,
) -> Option<BuildProblem> {
    let mut nested = job.with_dependency_build(tree);
    chart.clone_into(&mut nested.target);
    if !can_build(&nested, tree) {
        return None;
    }
    match &*renderer.run(&mut nested, tree) {
        Err(error @ RenderError::Renderer(BUILD_COMMAND, _)) => Some(describe_failure(error)),
        // The chart need not render on its own.
        _ => None,
    }
}

fn describe_failure(error: &RenderError) -> BuildProblem {
    BuildProblem {
        kind: BuildProblemKind::BuildFails,
        problem: format!("has dependencies that cannot be built: {error}"),
        help: "run `helm dependency update`, and commit Chart.lock",
    }
}

/// Returns the directory of the chart whose dependencies are declared or locked in `file`.
pub(crate) fn find_declaring_chart(file: &str) -> Option<&str> {
    let (chart, name) = split_path(file);
    DEPENDENCY_FILES.contains(&name).then_some(chart)
}

/// Returns the directories of the `file://` dependencies of a chart.
pub(crate) fn list_local_dependencies(tree: &FileTree, chart: &str) -> Vec<String> {
    let files = [CHART_FILE, "requirements.yaml"].map(|name| join_path(chart, name));
    let entries = files.iter().flatten().flat_map(|file| list_dependencies(tree, file));
    entries.filter_map(|entry| locate_dependency(chart, &entry)).collect()
}

/// Returns whether the chart needs a build, which reads nothing but the inputs of the job.
fn can_build(job: &RenderJob, tree: &FileTree) -> bool {
    let chart = &job.target;
    let files = DEPENDENCY_FILES.iter().filter_map(|name| join_path(chart, name));
    let files: Vec<String> = files.filter(|file| tree.contains(file)).collect();
    let is_local = |entry: &Value| {
        let file = locate_dependency(chart, entry).and_then(|path| join_path(&path, CHART_FILE));
        file.is_some_and(|file| {
            job.inputs.iter().any(|input| input.path == file) && is_unambiguous(tree, &file)
        })
    };
    let entries: Vec<Value> = files.iter().flat_map(|file| list_dependencies(tree, file)).collect();
    !entries.is_empty()
        && !is_built(tree, chart)
        && !job
            .generated
            .keys()
            .any(|path| DEPENDENCY_FILES.contains(&split_path(path).1) && is_within(path, chart))
        && files.iter().all(|file| is_unambiguous(tree, file))
        && entries.iter().all(is_local)
}

/// Returns the directory of a `file://` dependency, if it is in the repository.
fn locate_dependency(chart: &str, entry: &Value) -> Option<String> {
    let path = string_at(entry, "/repository").strip_prefix(LOCAL_SCHEME)?;
    join_path(chart, path).filter(|_| !path.contains(['\\', ':']))
}

/// Returns whether Helm reads a file as cpcap does, and makes no path from its names. Helm ignores
/// the case of keys.
fn is_unambiguous(tree: &FileTree, file: &str) -> bool {
    let is_plain = |value: &Value| {
        value.as_object().into_iter().flatten().all(|(key, value)| match key.as_str() {
            "name" | "version" => !value.as_str().unwrap_or_default().contains(['/', '\\']),
            "dependencies" | "repository" => true,
            key => {
                key.is_ascii() && !LOCATING_KEYS.iter().any(|known| known.eq_ignore_ascii_case(key))
            }
        })
    };
    let text = tree.read_lossy(file);
    let metadata = read_metadata(tree, file);
    matches!(&yaml::read(&text)[..], [document] if document.problems.is_empty())
        && is_plain(&metadata)
        && list_at(&metadata, "/dependencies").iter().all(is_plain)
}

/// Returns whether git tracks dependencies in `charts/`.
fn is_built(tree: &FileTree, chart: &str) -> bool {
    let files = tree.files_in(&join_path(chart, "charts").unwrap_or_default());
    files.iter().any(|file| !tree.is_untracked(file) && !split_path(file).1.starts_with('.'))
}

fn list_dependencies(tree: &FileTree, file: &str) -> Vec<Value> {
    list_at(&read_metadata(tree, file), "/dependencies").to_vec()
}

/// Finds the evident problems of a chart that Helm is not asked to build.
fn predict_problem(
    chart: &str,
    tree: &FileTree,
    previous: Option<&FileTree>,
) -> Option<BuildProblem> {
    let file = join_path(chart, CHART_FILE)?;
    let lock = join_path(chart, LOCK_FILE)?;
    let dependencies = list_dependencies(tree, &file);
    if previous.is_some_and(|base| {
        base.contains(&lock)
            && base.is_unchanged(tree, &lock)
            && list_dependencies(base, &file) != dependencies
    }) {
        return Some(BuildProblem {
            kind: BuildProblemKind::BuildFails,
            problem: "has other dependencies, but the same lock file, which `helm dependency build` rejects".to_owned(),
            help: "run `helm dependency update`, and commit Chart.lock",
        });
    }
    let rules = HelmIgnore::parse(&tree.read_lossy(&join_path(chart, IGNORE_FILE)?));
    let hides_archives = rules.is_ok_and(|rules| rules.ignores("charts/a.tgz"));
    let needs_nested_build =
        |path: &str| !is_built(tree, path) && !list_local_dependencies(tree, path).is_empty();
    let local = list_local_dependencies(tree, chart);
    let is_incomplete = local.iter().any(|path| hides_archives || needs_nested_build(path));
    (is_incomplete && !is_built(tree, chart)).then(|| BuildProblem {
        kind: BuildProblemKind::OtherObjects,
        problem: "has a `file://` dependency that `helm dependency build` leaves out".to_owned(),
        help: INCOMPLETE_HELP,
    })
}
