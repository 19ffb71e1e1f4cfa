//! Finds repositories and resolves revisions with the `git` program.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::OnceLock;
use std::time::Duration;
use std::{fmt, io};

use cpcap_host::CliError;
use cpcap_host::process::{ProcessError, ProcessLimits, capture_output};

use crate::repository::batch::{BatchProcesses, FileAttributes};
use crate::repository::settings::{self, GitSettings};
use crate::repository::walk::{SkippedFiles, UnsafeIgnoreFile, walk_directory};

const REMOTE_HEAD: &str = "refs/remotes/origin/HEAD";
const LIMITS: ProcessLimits =
    ProcessLimits { timeout: Duration::from_secs(600), max_output: 1 << 30 };

#[derive(Debug)]
pub enum GitError {
    NotARepository,
    UnknownRevision(String),
    NoMergeBase(String, String),
    NoDefaultBranch,
    UnsafeIgnoreFile(UnsafeIgnoreFile),
    Process(ProcessError),
}

impl fmt::Display for GitError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotARepository => f.write_str("the working directory is not in a git repository"),
            Self::UnknownRevision(name) if name == "HEAD" => f.write_str(
                "this branch has no commit to compare with; run `git commit` first, or validate the files with `cpcap lint`",
            ),
            Self::UnknownRevision(name) => {
                write!(f, "unknown revision `{name}`; in CI, fetch it first")
            }
            Self::NoMergeBase(base, head) => write!(
                f,
                "`{base}` and `{head}` have no merge base; in a shallow clone, run `git fetch --unshallow`"
            ),
            Self::NoDefaultBranch => f.write_str(
                "cannot determine the default branch; specify the base revision with --base",
            ),
            Self::UnsafeIgnoreFile(error) => error.fmt(f),
            Self::Process(error) => write!(f, "`git` {error}"),
        }
    }
}

impl std::error::Error for GitError {}

impl From<GitError> for CliError {
    fn from(error: GitError) -> Self {
        Self::operation(error)
    }
}

/// A resolved revision.
#[derive(Clone, Debug)]
pub struct Commit {
    /// The name shown in reports.
    pub label: String,
    /// The name by which it, or the branch that it is the merge base with, was selected.
    pub name: String,
    pub id: String,
}

/// A git repository, or a submodule of one. Its clones share their processes and what was read.
#[derive(Clone)]
pub struct Repository {
    pub root: PathBuf,
    is_submodule: bool,
    shared: Arc<SharedState>,
}

#[derive(Default)]
struct SharedState {
    processes: BatchProcesses,
    settings: OnceLock<GitSettings>,
    unsafe_file: OnceLock<Option<UnsafeIgnoreFile>>,
    /// The branch that `origin/HEAD` points to, as `origin/NAME`.
    remote_head: OnceLock<Option<String>>,
}

impl Repository {
    pub(super) fn at(root: &Path) -> Self {
        Self { root: root.to_owned(), is_submodule: false, shared: Arc::default() }
    }

    /// Finds the repository that contains `directory`.
    pub fn discover(directory: &Path) -> Result<Self, GitError> {
        let (depth, remote_head) = Self::at(directory).read_position()?;
        let repository = Self::at(directory.ancestors().nth(depth).unwrap_or(directory));
        repository.shared.remote_head.get_or_init(|| remote_head);
        Ok(repository)
    }

    /// Returns how many directories lead up to the root, and the branch of `origin/HEAD`.
    fn read_position(&self) -> Result<(usize, Option<String>), GitError> {
        // With `--revs-only`, a missing reference is no error.
        let args = ["rev-parse", "--show-cdup", "--revs-only", "--symbolic-full-name", REMOTE_HEAD];
        let mut depth = 0;
        let mut remote_head = None;
        for line in self.text(&args)?.lines() {
            if !line.starts_with("refs/") {
                depth = line.matches("..").count();
            } else if line != REMOTE_HEAD {
                remote_head = Some(line.trim_start_matches("refs/remotes/").to_owned());
            }
        }
        Ok((depth, remote_head))
    }

    /// Returns the submodule at `path` if it is checked out.
    pub(super) fn submodule(&self, path: &str) -> Option<Self> {
        let root = self.root.join(path);
        (!root.is_symlink() && root.join(".git").exists())
            .then(|| Self { is_submodule: true, ..Self::at(&root) })
    }

    /// Returns the contents of a blob, or `None` if it is larger than `limit`.
    pub(super) fn read_blob(&self, id: &str, limit: u64) -> io::Result<Option<Vec<u8>>> {
        self.shared.processes.read_blob(&|args| self.command(args), id, limit)
    }

    /// Returns the attributes of each of `paths`, in the same order.
    pub(super) fn read_attributes(&self, paths: &[&str]) -> io::Result<Vec<FileAttributes>> {
        self.shared.processes.read_attributes(&|args| self.command(args), paths)
    }

    pub(super) fn settings(&self) -> &GitSettings {
        self.shared.settings.get_or_init(|| {
            let listing = self.text(&["config", "--null", "--get-regexp", settings::KEYS]);
            GitSettings::parse(&listing.unwrap_or_default())
        })
    }

    /// git reads the ignore and attribute files of the work tree, and would wait forever for a pipe.
    pub(super) fn reject_unsafe_files(&self) -> Result<(), GitError> {
        let search = || walk_directory(&self.root, SkippedFiles::Ignored, |_| true).err();
        match self.shared.unsafe_file.get_or_init(search) {
            Some(file) => Err(GitError::UnsafeIgnoreFile(file.clone())),
            None => Ok(()),
        }
    }

    pub fn has_work_tree(&self) -> Result<bool, GitError> {
        Ok(self.text(&["rev-parse", "--is-inside-work-tree"])? == "true")
    }

    /// Unlike git, prefers the remote branch `origin/main` to a tag or local branch of that name,
    /// which a contributor could have pushed.
    pub fn resolve(&self, name: &str) -> Result<Commit, GitError> {
        match name.contains('/').then(|| self.resolve_in("refs/remotes/", name)) {
            Some(Ok(commit)) => Ok(commit),
            _ => self.resolve_in("", name),
        }
    }

    pub(super) fn resolve_in(&self, namespace: &str, name: &str) -> Result<Commit, GitError> {
        let commit = format!("{namespace}{name}^{{commit}}");
        let id = match self.shared.processes.find_object(&|args| self.command(args), &commit) {
            Ok(id) => id,
            // Only a process of its own says what is wrong.
            Err(_) => {
                self.query(&["rev-parse", "--verify", "--quiet", "--end-of-options", &commit])?
            }
        };
        Ok(Commit {
            label: name.to_owned(),
            name: name.to_owned(),
            id: id.ok_or_else(|| GitError::UnknownRevision(name.to_owned()))?,
        })
    }

    pub fn merge_base(&self, base: &Commit, head: &Commit) -> Result<Commit, GitError> {
        let id = if base.id == head.id {
            Some(base.id.clone())
        } else {
            self.query(&["merge-base", &base.id, &head.id])?
        };
        let id = id.ok_or_else(|| GitError::NoMergeBase(base.label.clone(), head.label.clone()))?;
        Ok(Commit { label: id.chars().take(12).collect(), name: base.name.clone(), id })
    }

    /// Resolves a branch on `origin`, or else the local branch of that name.
    pub(crate) fn branch(&self, name: &str) -> Result<Commit, GitError> {
        self.resolve_in("refs/remotes/", &format!("origin/{name}"))
            .or_else(|error| self.resolve_in("refs/heads/", name).or(Err(error)))
    }

    /// Returns the branch that a revision names, without its remote.
    pub(super) fn find_branch_name(&self, revision: &str) -> Option<String> {
        let args = [
            "rev-parse",
            "--verify",
            "--quiet",
            "--symbolic-full-name",
            "--end-of-options",
            revision,
        ];
        let name = self.query(&args).ok()??;
        let remote = || Some(name.strip_prefix("refs/remotes/")?.split_once('/')?.1);
        name.strip_prefix("refs/heads/").or_else(remote).map(str::to_owned)
    }

    /// Counts the commits that `to` has and `from` lacks.
    pub(super) fn count_commits(&self, from: &Commit, to: &Commit) -> Result<usize, GitError> {
        let count = self.text(&["rev-list", "--count", &format!("{}..{}", from.id, to.id)])?;
        Ok(count.parse().unwrap_or_default())
    }

    /// `origin/HEAD` may be missing, or point to a branch that was renamed.
    pub(crate) fn default_branch(&self) -> Result<Commit, GitError> {
        if let Some(name) = self.shared.remote_head.get_or_init(|| self.read_position().ok()?.1)
            && let Ok(commit) = self.resolve(name)
        {
            return Ok(commit);
        }
        self.branch("main").or_else(|_| self.branch("master")).or(Err(GitError::NoDefaultBranch))
    }

    /// Makes a partial clone fetch the missing files of a commit in one request. If that fails, git
    /// still fetches each file when it is read.
    pub(super) fn prefetch(&self, commit: &str) {
        if !self.settings().is_partial_clone {
            return;
        }
        let objects = self.text(&["rev-list", "--objects", "--missing=print", "--no-walk", commit]);
        let objects = objects.unwrap_or_default();
        let missing = objects.lines().filter_map(|line| line.strip_prefix('?'));
        let ids: String = missing.flat_map(|id| [id, "\n"]).collect();
        if !ids.is_empty() {
            // git fetches all objects before it writes the pack, which is not needed.
            let mut command = self.command(&["pack-objects", "--quiet", "--window=0", "--stdout"]);
            let limits = ProcessLimits { max_output: 0, ..LIMITS };
            drop(capture_output(&mut command, ids.into_bytes(), limits));
        }
    }

    pub(super) fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new("git");
        command
            .args(["-c", "core.fsmonitor="])
            .args(args)
            .current_dir(&self.root)
            .env("LC_ALL", "C");
        if self.is_submodule {
            // In a git hook, these variables refer to the superproject.
            for name in ["GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE"] {
                command.env_remove(name);
            }
        }
        command
    }

    pub(super) fn text(&self, args: &[&str]) -> Result<String, GitError> {
        match capture_output(&mut self.command(args), Vec::new(), LIMITS) {
            Ok(output) => Ok(String::from_utf8_lossy(&output).trim_end().to_owned()),
            Err(ProcessError::Failed(message)) if message.contains("not a git repository") => {
                Err(GitError::NotARepository)
            }
            Err(error) => Err(GitError::Process(error)),
        }
    }

    /// Runs a command that fails silently if it has no result.
    fn query(&self, args: &[&str]) -> Result<Option<String>, GitError> {
        match self.text(args) {
            Err(GitError::Process(ProcessError::Failed(message))) if message.is_empty() => Ok(None),
            result => result.map(Some),
        }
    }

    /// Reads a blob through the smudge filter that a checkout at `path` would apply.
    pub(super) fn read_filtered(
        &self,
        id: &str,
        path: &str,
        max_output: u64,
    ) -> Result<Vec<u8>, ProcessError> {
        let mut command = self.command(&["cat-file", "--filters", &format!("--path={path}"), id]);
        capture_output(&mut command, Vec::new(), ProcessLimits { max_output, ..LIMITS })
    }
}

/// Lists branches and tags. Returns nothing outside a repository.
pub fn ref_names(directory: &Path) -> Vec<String> {
    let args =
        ["for-each-ref", "--format=%(refname:short)", "refs/heads", "refs/remotes", "refs/tags"];
    let names = Repository::at(directory).text(&args).unwrap_or_default();
    names.lines().map(str::to_owned).collect()
}

/// Lists the tracked files, also those of submodules, relative to `directory`. With `is_nested`, it
/// is a checkout inside the one that a git hook runs for.
pub(super) fn list_tracked_files(directory: &Path, is_nested: bool) -> Vec<String> {
    let repository = Repository { is_submodule: is_nested, ..Repository::at(directory) };
    let paths = repository.text(&["ls-files", "--recurse-submodules", "-z"]).unwrap_or_default();
    paths.split_terminator('\0').map(str::to_owned).collect()
}
