//! The files that Flux sees, which are those that source-controller puts into an artifact.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};

use ignore::gitignore::{Gitignore, GitignoreBuilder};
use serde_json::Value;

use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::strings_in;
use crate::landscapes::rendering::render::{RenderJob, Renderer};
use crate::landscapes::rendering::requirements::CHART_FILE;
use crate::repository::{FileTree, is_within, join_path, list_parents, split_path};

const IGNORE_FILE: &str = ".sourceignore";
pub(super) const LINK: &str = "Flux leaves symbolic links out of its artifact";

/// The manifests and directories that are left out unless a repository has rules of its own.
const IGNORED_BY_DEFAULT: [&str; 12] = [
    ".circleci",
    ".drone.yml",
    ".flux.yaml",
    ".github",
    ".gitlab-ci.yml",
    ".goreleaser.yml",
    ".sops.yaml",
    ".travis.yml",
    "appveyor.yml",
    "cloudbuild.yaml",
    "codeship-services.yml",
    "codeship-steps.yml",
];

pub(super) struct Artifact<'t> {
    /// The repository with the included files, and with those that are left out.
    pub tree: Cow<'t, FileTree>,
    /// The paths in the repository of the included files.
    included: BTreeMap<String, String>,
    sparse_directories: Vec<String>,
    rules: Vec<Gitignore>,
    /// The rules of each directory's `.sourceignore`, read on first use.
    file_rules: RefCell<HashMap<String, Vec<Gitignore>>>,
}

impl<'t> Artifact<'t> {
    /// `spec` is that of the source object.
    pub(crate) fn new(tree: &'t FileTree, spec: &Value) -> Self {
        Self {
            tree: Cow::Borrowed(tree),
            included: BTreeMap::new(),
            sparse_directories: strings_in(&spec["sparseCheckout"])
                .into_iter()
                .filter_map(artifact_path)
                .collect(),
            rules: parse_rules(spec["ignore"].as_str().unwrap_or_default()),
            file_rules: RefCell::default(),
        }
    }

    /// Copies `from` of another artifact of the same tree to `to`.
    pub(crate) fn include(&mut self, other: &Self, from: &str, to: &str) {
        for file in other.files_in(from) {
            if let Some(path) = join_path(to, file[from.len()..].trim_start_matches('/')) {
                self.tree.to_mut().add_copy(file, &path);
                self.included.insert(path, file.to_owned());
            }
        }
    }

    /// Returns where a file of the artifact is in the repository.
    pub(crate) fn origin<'p>(&'p self, path: &'p str) -> &'p str {
        self.included.get(path).map_or(path, String::as_str)
    }

    pub(crate) fn files_in(&self, directory: &str) -> Vec<&str> {
        let mut files = self.tree.files_in(directory);
        files.retain(|file| self.find_omission(file).is_none());
        files
    }

    pub(crate) fn contains(&self, path: &str) -> bool {
        self.tree.contains(path) && self.find_omission(path).is_none()
    }

    /// Returns why a file of the repository is not in the artifact.
    pub(crate) fn find_omission(&self, path: &str) -> Option<&'static str> {
        if !self.included.contains_key(path) {
            let sparse = &self.sparse_directories;
            if self.tree.real_path(path) != path {
                return Some(LINK);
            } else if !sparse.is_empty() && !sparse.iter().any(|kept| is_within(path, kept)) {
                return Some("it is outside the `sparseCheckout` of the Flux source");
            }
        }
        // Unlike in git, the last rule wins even below an ignored directory.
        let mut omission = None;
        let mut has_rules = false;
        let mut apply = |rules: &[Gitignore], relative: &str, reason| {
            for rule in rules {
                has_rules = true;
                let result = rule.matched_path_or_any_parents(relative, false);
                if !result.is_none() {
                    omission = result.is_ignore().then_some(reason);
                }
            }
        };
        let mut file_rules = self.file_rules.borrow_mut();
        for directory in list_parents(path) {
            let rules = file_rules.entry(directory.to_owned()).or_insert_with(|| {
                let file = join_path(directory, IGNORE_FILE).unwrap_or_default();
                parse_rules(&self.tree.read_lossy(&file))
            });
            let relative = path[directory.len()..].trim_start_matches('/');
            apply(rules, relative, "`.sourceignore` excludes it");
        }
        apply(&self.rules, path, "`ignore` of the Flux source excludes it");
        let is_default = |part: &str| IGNORED_BY_DEFAULT.contains(&part);
        if has_rules {
            omission
        } else {
            path.split('/').any(is_default).then_some("Flux ignores it by default")
        }
    }

    /// Makes a job for [`Self::tree`] read from the repository what the artifact has, and no more.
    pub(crate) fn restrict(&self, job: &mut RenderJob) {
        // Any Secret that Flux deploys can supply the variables or values of another unit.
        job.locked_secrets.clear();
        let mut problem = None;
        job.inputs.retain(|input| {
            let path = &input.path;
            let Some(reason) = self.find_omission(path) else { return true };
            if !self.tree.contains(path) {
                return true;
            }
            // A chart consists of whichever of its files are there.
            let is_required = job.renderer == Renderer::Kustomize
                || job.values_files.contains(path)
                || split_path(path) == (&job.target, CHART_FILE)
                || *path == job.target;
            if job.generated.contains_key(path) || !is_required {
                return false;
            }
            problem = Some(RenderError::NotDeployed(path.clone(), reason));
            true
        });
        job.problem = job.problem.take().or(problem);
        let inputs = job.inputs.iter_mut().map(|input| &mut input.path);
        for path in inputs.chain(&mut job.values_files).chain([&mut job.entry_file]) {
            *path = self.origin(path).to_owned();
        }
    }
}

/// Normalizes a path in a Flux object, which starts at the root of the artifact.
pub(super) fn artifact_path(path: &str) -> Option<String> {
    join_path("", path.trim_start_matches('/'))
}

fn parse_rules(text: &str) -> Vec<Gitignore> {
    let rules = text.lines().filter_map(|line| {
        let mut builder = GitignoreBuilder::new(".");
        builder.add_line(None, line).ok()?.build().ok()
    });
    rules.filter(|rule| !rule.is_empty()).collect()
}
