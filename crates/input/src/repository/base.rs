//! Finds the revision that a branch is compared with.

use cpcap_host::Io;

use crate::repository::git::{Commit, GitError, Repository};

/// The commit at which `HEAD` diverged from the branch that it will be merged into.
pub struct BaseRevision {
    pub commit: Commit,
    pub newer_commits: Option<NewerCommits>,
    /// The name of the target branch, if the clone lacks it, so that its newer commits are unknown.
    pub missing_target: Option<String>,
}

/// The commits of the target branch that `HEAD` lacks.
pub struct NewerCommits {
    pub tip: Commit,
    pub count: usize,
}

/// Uses `base`, the target of the pull request, or the default branch.
pub fn find_base(
    repository: &Repository,
    base: Option<&str>,
    io: &Io<'_>,
) -> Result<BaseRevision, GitError> {
    let head = repository.resolve("HEAD")?;
    let variable = |names: &[&str]| {
        names.iter().find_map(|name| (io.env)(name).filter(|value| !value.is_empty()))
    };
    // Only set in GitLab's merged results pipelines, where `HEAD` includes the target.
    let merged_target = variable(&["CI_MERGE_REQUEST_TARGET_BRANCH_SHA"]);
    let commit = merged_target.clone().or_else(|| variable(&["CI_MERGE_REQUEST_DIFF_BASE_SHA"]));
    let branch_name =
        variable(&["GITHUB_BASE_REF", "CI_MERGE_REQUEST_TARGET_BRANCH_NAME", "CI_DEFAULT_BRANCH"])
            .or_else(|| find_queue_target(&variable(&["GITHUB_REF"])?));
    let target = match (base, &commit, &branch_name) {
        (Some(revision), ..) => resolve_argument(repository, revision)?,
        (None, Some(revision), _) => repository.resolve(revision)?,
        (None, None, Some(branch)) => repository.branch(branch)?,
        (None, None, None) => repository.default_branch()?,
    };
    let merge_base = repository.merge_base(&target, &head)?;
    // GitLab's variable names the merge base itself, so only the branch shows newer commits.
    let branch = branch_name.as_ref().and_then(|name| repository.branch(name).ok());
    let is_target_missing = branch.is_none() && base.is_none() && merged_target.is_none();
    let missing_target = if is_target_missing { branch_name } else { None };
    let tip = match &branch {
        Some(branch) if base.is_none() && commit.is_some() => branch.clone(),
        _ => target.clone(),
    };
    // Deployers follow a branch, which a commit ID does not name.
    let name = match branch {
        Some(branch) if branch.name == tip.name => branch.name,
        Some(branch) if repository.find_branch_name(&tip.name).is_none() => branch.name,
        _ => tip.name.clone(),
    };
    let count = if tip.id == merge_base.id { 0 } else { repository.count_commits(&head, &tip)? };
    let commit =
        if merge_base.id == target.id && target.label != target.id { target } else { merge_base };
    Ok(BaseRevision {
        commit: Commit { name, ..commit },
        newer_commits: (count > 0).then_some(NewerCommits { tip, count }),
        missing_target,
    })
}

/// Prefers a local branch to a tag of the same name, but not to a remote branch.
fn resolve_argument(repository: &Repository, revision: &str) -> Result<Commit, GitError> {
    if let Ok(branch) = repository.resolve_in("refs/heads/", revision)
        && repository.resolve_in("refs/remotes/", revision).is_err()
    {
        return Ok(branch);
    }
    repository.resolve(revision)
}

/// Returns the branch that a branch of GitHub's merge queue is merged into.
fn find_queue_target(reference: &str) -> Option<String> {
    let (target, _) = reference.strip_prefix("refs/heads/gh-readonly-queue/")?.rsplit_once('/')?;
    Some(target.to_owned())
}
