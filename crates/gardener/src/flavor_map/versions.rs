//! Finds out why a request for a version has no result.

use cpcap_base::model::version::Version;

use crate::matching::{Matcher, VersionPrefix};

/// Why a pool that gives no exact version gets no default from an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoDefaultVersion {
    /// No version has the requested prefix, so the hardware plays no part.
    Absent,
    Incompatible,
    /// The compatible versions must be requested explicitly.
    OnlyPreviews,
}

impl NoDefaultVersion {
    /// Explains a `DefaultFault::NoCandidate`. `prefix` is empty if the pool gives no version.
    pub fn new(matcher: &Matcher<'_, '_>, image: &str, prefix: &str, previews: usize) -> Self {
        if previews > 0 {
            Self::OnlyPreviews
        } else if prefix.is_empty() || has_version_with_prefix(matcher, image, prefix) {
            Self::Incompatible
        } else {
            Self::Absent
        }
    }
}

/// An invalid prefix matches every valid version.
fn has_version_with_prefix(matcher: &Matcher<'_, '_>, image: &str, prefix: &str) -> bool {
    let prefix = VersionPrefix::parse(prefix.trim_prefix('v'));
    matcher
        .versions()
        .iter()
        .filter(|version| *version.image.name == image)
        .filter_map(|version| Version::parse(*version.version.version()))
        .any(|number| prefix.is_none_or(|prefix| prefix.matches(&number)))
}
