//! Reports where the deployment runs a check of Helm that the render of a chart does not.
//!
//! Flux does not run Helm's build. For a HelmRelease, a rejected `Chart.yaml` or lock file
//! therefore counts only if the change edits the dependencies or the lock file, and an archive that
//! the build ignores or deletes does not count. A rejected dependency that is unpacked in `charts/`
//! affects neither a HelmRelease, nor an Application whose chart has all its dependencies in git.

use cpcap_base::coverage::{DEPENDENCY_BUILD, GapCode, SKIPPED_SCHEMA, UNVERIFIED_LOCK};

use crate::landscapes::files::content::is_documentation;
use crate::landscapes::loading::loader::ManifestLoader;
use crate::landscapes::rendering::dependency_build::DependencyBuild;
use crate::landscapes::rendering::helm::ChartFiles;
use crate::landscapes::rendering::render::RenderJob;
use crate::landscapes::rendering::requirements::{CHART_FILE, DEPENDENCY_FILES, Requirements};
use crate::repository::{FileTree, join_path, split_path};

const UPDATE_HELP: &str = "run `helm dependency update`, and commit the lock file";

/// A reason why the deployment may not get the dependencies that were rendered.
struct BuildProblem {
    code: GapCode,
    /// The predicate of a sentence about `Chart.yaml`.
    problem: String,
    help: &'static str,
}

impl ManifestLoader<'_> {
    /// Notes the charts of a changed release that the deployment may not build as cpcap did.
    pub(super) fn note_build_problems(&mut self, job: &RenderJob) {
        let Some(base) = self.base else { return };
        if !self.has_changed_input(job)
            || !self.cache.built_charts.insert((job.target.clone(), job.skips_build))
        {
            return;
        }
        let rejections = job.list_build_rejections(self.head, &self.options);
        let sources = job.builds.iter().flat_map(|build| &build.sources);
        for destination in sources.map(|source| &source.destination).chain([&job.target]) {
            let Some(file) = locate_input(job, destination, CHART_FILE) else { continue };
            let charts = join_path(destination, "charts").unwrap_or_default();
            let build = job.builds.iter().find(|build| build.destination == charts);
            let chart = split_path(file).0;
            let problem = self
                .find_lock_problem(base, job, chart, build, rejections.get(&charts))
                .or_else(|| find_outdated_archive(build?))
                .or_else(|| if job.skips_build { None } else { find_lost_archives(build?) })
                .or_else(|| {
                    if *destination != job.target {
                        return None;
                    }
                    self.find_new_nested_build(base, job, chart)
                        .or_else(|| self.find_new_unpacked_rejection(base, job))
                });
            if let Some(BuildProblem { code, problem, help }) = problem
                && !self.cache.unchecked.contains_key(file)
            {
                self.note_unreached(file, 1, code, &problem, help);
            }
        }
    }

    /// `rejection` is what Helm says about the chart's `build`.
    fn find_lock_problem(
        &self,
        base: &FileTree,
        job: &RenderJob,
        chart: &str,
        build: Option<&DependencyBuild>,
        rejection: Option<&String>,
    ) -> Option<BuildProblem> {
        let requirements = Requirements::read(self.head, chart).ok()?;
        let lock = &requirements.lock;
        let has_other_dependencies = requirements.are_edited(base, self.head);
        let is_edited = has_other_dependencies || self.is_changed(lock);
        if let Some(message) = rejection {
            return (is_edited || !job.skips_build).then(|| BuildProblem {
                code: DEPENDENCY_BUILD,
                problem: format!("is rejected by `helm dependency build`: {message}"),
                help: UPDATE_HELP,
            });
        }
        let is_locked = base.contains(lock) && self.head.contains(lock);
        if !is_locked || !is_edited || build.is_some_and(DependencyBuild::verifies_lock) {
            return None;
        }
        if !self.is_changed(lock) {
            return Some(BuildProblem {
                code: DEPENDENCY_BUILD,
                problem: "has other dependencies, but the same lock file".to_owned(),
                help: UPDATE_HELP,
            });
        }
        let needs_build = build.is_some() || ChartFiles::collect(self.head, chart).needs_download;
        needs_build.then(|| BuildProblem {
            code: UNVERIFIED_LOCK,
            problem: "has a changed lock file that was not checked, because Helm verifies it only \
                      in a build of all dependencies"
                .to_owned(),
            help: "confirm by hand that `helm dependency build` accepts it",
        })
    }

    /// Helm's build is not recursive. If the base needed several builds, the deployment runs them.
    fn find_new_nested_build(
        &self,
        base: &FileTree,
        job: &RenderJob,
        chart: &str,
    ) -> Option<BuildProblem> {
        let is_nested = |tree| ChartFiles::collect(tree, chart).needs_nested_build();
        (!job.builds.is_empty() && is_nested(self.head) && !is_nested(base)).then(|| BuildProblem {
            code: DEPENDENCY_BUILD,
            problem: "has a nested dependency, which `helm dependency build` leaves out".to_owned(),
            help: "make sure that the deployment builds the nested dependencies first",
        })
    }

    /// If Helm's build refuses the base too, the deployment does not run it.
    fn find_new_unpacked_rejection(
        &self,
        base: &FileTree,
        job: &RenderJob,
    ) -> Option<BuildProblem> {
        let paths = job.inputs.iter().map(|input| &input.path);
        let mut definitions = paths.filter(|path| DEPENDENCY_FILES.contains(&split_path(path).1));
        if job.skips_build || !definitions.any(|path| self.is_changed(path)) {
            return None;
        }
        // Argo CD builds only a chart that lacks a dependency.
        if !job.is_installed
            && job.builds.is_empty()
            && !ChartFiles::collect(self.head, &job.target).needs_download
        {
            return None;
        }
        let message = job.find_unpacked_rejection(self.head, &self.options)?;
        job.find_unpacked_rejection(base, &self.options).is_none().then(|| BuildProblem {
            code: DEPENDENCY_BUILD,
            problem: format!("is rejected by `helm dependency build`: {message}"),
            help: "make `dependencies` and the lock file match the version of each subchart",
        })
    }

    fn has_changed_input(&self, job: &RenderJob) -> bool {
        let mut paths = job.inputs.iter().map(|input| &input.path).chain(&job.definitions);
        paths.any(|path| !is_documentation(path) && self.has_changed_data(path))
    }

    /// Notes a changed release whose values Helm was not allowed to validate.
    pub(super) fn note_skipped_schema(&mut self, job: &RenderJob) {
        let Some(file) = &job.unsafe_schema else { return };
        if self.has_changed_input(job) && self.cache.skipped_schemas.insert(file.clone()) {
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

/// Returns the path in the repository of the file that the renderer gets as `name` in `directory`.
fn locate_input<'j>(job: &'j RenderJob, directory: &str, name: &str) -> Option<&'j str> {
    let destination = join_path(directory, name)?;
    job.inputs.iter().find(|input| input.destination == destination).map(|input| &*input.path)
}

/// A deployment that finds an archive of the right name may not build anything.
fn find_outdated_archive(build: &DependencyBuild) -> Option<BuildProblem> {
    build.outdated_archives.first().map(|archive| BuildProblem {
        code: DEPENDENCY_BUILD,
        problem: format!("requires another version than charts/{archive}, which git tracks"),
        help: "run `helm dependency update`, and commit the new archive",
    })
}

/// Finds the archives that were rendered, but that Helm does not see after its build.
fn find_lost_archives(build: &DependencyBuild) -> Option<BuildProblem> {
    if build.ignores_archives {
        return Some(BuildProblem {
            code: DEPENDENCY_BUILD,
            problem: "has dependencies whose archives its .helmignore matches".to_owned(),
            help: "remove the rule that matches `charts/*.tgz`",
        });
    }
    build.undeclared_archives.first().map(|archive| BuildProblem {
        code: DEPENDENCY_BUILD,
        problem: format!(
            "does not declare charts/{archive}, so `helm dependency build` deletes it"
        ),
        help: "list the chart under `dependencies`, or unpack it in `charts/`",
    })
}
