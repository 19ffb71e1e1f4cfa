//! Tells whether a URL and a revision name this repository and the branch that a change is for.

use std::sync::OnceLock;

use crate::repository::git::{Commit, Repository};

/// What git knows about the repository of a tree. git only runs when a question is asked.
pub struct Origin {
    pub(super) repository: Repository,
    /// The name by which the revision was selected.
    revision: Option<String>,
    urls: OnceLock<Vec<String>>,
    target_branch: OnceLock<Option<String>>,
    tags: OnceLock<Vec<String>>,
}

impl Origin {
    pub(super) fn new(repository: &Repository, revision: Option<&str>) -> Self {
        Self {
            repository: repository.clone(),
            revision: revision.map(str::to_owned),
            urls: OnceLock::new(),
            target_branch: OnceLock::new(),
            tags: OnceLock::new(),
        }
    }

    /// Returns the remotes on a server, in the form of [`normalize_url`]. Without any, a URL cannot
    /// be told from that of this repository.
    pub(crate) fn urls(&self) -> &[String] {
        self.urls.get_or_init(|| {
            let urls = self.repository.settings().remote_urls.iter().map(String::as_str);
            let is_on_server =
                |url: &&str| url.find(':').is_some_and(|end| end > 1) && !url.starts_with("file:");
            urls.filter(is_on_server).map(normalize_url).collect()
        })
    }

    /// Returns whether a change will be merged into `branch`. If the base is not named by a branch,
    /// that is the default branch, and if there is none, any.
    pub(crate) fn is_target_branch(&self, branch: &str) -> bool {
        let target = self.target_branch.get_or_init(|| {
            let repository = &self.repository;
            let named = self.revision.as_ref().filter(|name| *name != "HEAD");
            named
                .and_then(|name| repository.find_branch_name(name))
                .or_else(|| repository.find_branch_name(&repository.default_branch().ok()?.name))
        });
        let branch = branch.trim_prefix("refs/heads/");
        target.as_ref().is_none_or(|target| target == branch)
    }

    pub(crate) fn tags(&self) -> &[String] {
        self.tags.get_or_init(|| {
            let args = ["for-each-ref", "--format=%(refname:lstrip=2)", "refs/tags"];
            let names = self.repository.text(&args).unwrap_or_default();
            names.lines().map(str::to_owned).collect()
        })
    }

    /// Resolves a branch, a tag, a full reference name or a commit ID, but no other expression.
    pub(super) fn resolve(&self, name: &str) -> Option<Commit> {
        let is_plain = |character: char| character.is_alphanumeric() || "/._+-".contains(character);
        if !name.chars().all(is_plain) || name.contains("..") {
            return None;
        }
        let repository = &self.repository;
        let is_exact = name.starts_with("refs/") || name.bytes().all(|c| c.is_ascii_hexdigit());
        repository
            .branch(name.trim_prefix("refs/heads/"))
            .or_else(|_| repository.resolve_in(if is_exact { "" } else { "refs/tags/" }, name))
            .ok()
    }
}

/// Returns `host/owner/name`, which is equal for the HTTPS and SSH addresses of a repository.
pub(crate) fn normalize_url(url: &str) -> String {
    let url = url.trim().to_lowercase();
    let (authority, path) = match url.split_once("://") {
        Some((_, rest)) => rest.split_once('/').unwrap_or((rest, "")),
        None => url.split_once([':', '/']).unwrap_or((&url, "")),
    };
    let host = authority.rsplit('@').next().unwrap_or_default();
    let host = host.split(':').next().unwrap_or_default();
    let path = path.trim_matches('/');
    let path = path.trim_suffix(".git");
    // Azure DevOps and Bitbucket Server have different paths for each protocol.
    let path = path.trim_start_matches("v3/").trim_start_matches("scm/");
    format!("{}/{}", host.trim_start_matches("ssh."), path.replace("/_git/", "/"))
}

#[cfg(test)]
mod tests {
    use super::normalize_url;

    #[test]
    fn the_protocol_does_not_matter_but_the_owner_does() {
        for url in [
            "https://git.example/acme/garden",
            "https://user:token@Git.Example/Acme/garden.git/",
            "ssh://git@ssh.git.example:443/acme/garden.git",
            "git@git.example:acme/garden.git",
            "git@ssh.git.example:v3/acme/garden",
            "https://git.example/acme/_git/garden",
        ] {
            assert_eq!(normalize_url(url), "git.example/acme/garden", "{url}");
        }
        let fork = normalize_url("git@git.example:other/garden.git");
        assert_eq!(fork, "git.example/other/garden");
    }
}
