//! Finds out which repository and revision a source or git generator reads.

use crate::landscapes::deployers::argo::unknown::Unknown;
use crate::landscapes::deployers::interface::SourceContext;
use crate::landscapes::deployers::unit::SourceRevision;
use crate::repository::{normalize_url, split_path};

/// A `repoURL` and its revision.
#[derive(Clone, Copy)]
pub(super) struct GitLocation<'l> {
    pub url: &'l str,
    pub revision: &'l str,
}

impl GitLocation<'_> {
    /// Returns whether a git remote has the URL, or `None` if there is nothing to compare.
    pub(crate) fn is_own(self, context: &SourceContext<'_>) -> Option<bool> {
        let urls = context.origin.urls();
        let is_comparable = !urls.is_empty() && !self.url.is_empty() && !self.url.contains("{{");
        is_comparable.then(|| urls.contains(&normalize_url(self.url)))
    }

    /// Returns whether the checkout is named like the repository.
    pub(crate) fn names_checkout(self, context: &SourceContext<'_>) -> bool {
        let url = normalize_url(self.url);
        let directory = context.tree.root.file_name();
        directory.is_some_and(|name| name.eq_ignore_ascii_case(split_path(&url).1))
    }

    pub(crate) fn follows_change(self, context: &SourceContext<'_>) -> bool {
        let is_version = self.revision.trim_start_matches('v').parse::<f64>().is_ok()
            || self.revision.matches('.').count() > 1
            || self.revision.len() >= 7 && self.revision.bytes().all(|c| c.is_ascii_hexdigit());
        // Without a known target branch, every name counts as that.
        let is_target = context.origin.is_target_branch(self.revision)
            && !(is_version && context.origin.is_target_branch(""));
        matches!(self.revision, "" | "HEAD") || is_target
    }

    pub(crate) fn open(self, context: &SourceContext<'_>) -> Result<SourceRevision, Unknown> {
        if self.is_own(context) == Some(false) {
            return Err(Unknown::OtherRepository(normalize_url(self.url)));
        }
        if self.follows_change(context) {
            return Ok(SourceRevision::Current);
        }
        let tree = context.tree.open_revision(self.revision);
        tree.map(SourceRevision::Pinned)
            .ok_or_else(|| Unknown::MissingRevision(self.revision.to_owned()))
    }
}
