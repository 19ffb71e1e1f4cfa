//! Classification and stage helpers shared by several rules.

use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::path::Path;

use crate::rules::{ProfileView, walk};

/// The classifications allowed in manifests, in lifecycle order.
pub(super) const WRITABLE: [&str; 4] = ["preview", "supported", "deprecated", "expired"];

/// Whether a classification is allowed in manifests.
pub(super) fn is_writable(word: &str) -> bool {
    WRITABLE.contains(&word)
}

/// Visits the versions whose lifecycle is validated. Without the feature gate, the API server skips
/// those that have a `lifecycle`.
pub(super) fn visit_validated<'a>(
    view: &ProfileView<'a>,
    mut visit: impl FnMut(&Path<'_>, walk::VersionOwner<'a>, &'a ExpirableVersion<'a>),
) {
    let gate = view.settings.gates.lifecycle;
    walk::expirable_versions(view, |path, owner, version| {
        if gate || version.stages().is_empty() {
            visit(path, owner, version);
        }
    });
}
