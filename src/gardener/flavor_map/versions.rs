//! Finds out why a request for a version has no result.

use crate::base::model::version::Version;
use crate::gardener::matching::{Matcher, VersionPrefix};

/// Why a pool that gives no exact version gets no default from an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoDefaultVersion {
    /// No version has the requested prefix, so the hardware plays no part.
    Absent,
    Incompatible,
    /// The compatible versions must be requested explicitly.
    OnlyPreviews,
}

impl NoDefaultVersion {
    /// Explains a `DefaultFault::NoCandidate`. `prefix` is empty if the pool gives no version.
    pub(crate) fn new(
        matcher: &Matcher<'_, '_>,
        image: &str,
        prefix: &str,
        previews: usize,
    ) -> Self {
        let parsed = VersionPrefix::parse(prefix.strip_prefix('v').unwrap_or(prefix));
        let versions = matcher.versions().iter().filter(|version| *version.image.name == image);
        let mut numbers = versions.filter_map(|version| Version::parse(*version.version.version()));
        if previews > 0 {
            Self::OnlyPreviews
        } else if prefix.is_empty() || numbers.any(|own| parsed.is_none_or(|it| it.matches(&own))) {
            Self::Incompatible
        } else {
            Self::Absent
        }
    }
}
