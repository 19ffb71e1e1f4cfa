//! Finds out why a request for a version has no result, and what to use instead.

use std::cmp::Reverse;

use crate::base::model::lifecycle::Classification;
use crate::base::model::time::Time;
use crate::base::model::version::Version;
use crate::base::sort::StableSort as _;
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

/// Sorts the indices of an image's versions by how well they replace the `requested` version or prefix.
/// Previews come last. Otherwise, more leading numbers in common are better, and then an upgrade.
pub(crate) fn sort_nearest_first(
    matcher: &Matcher<'_, '_>,
    versions: &mut Vec<usize>,
    requested: &str,
    now: Time,
) {
    let list_numbers = |text: &str| {
        Version::parse(text).map_or([u64::MAX; 3], |own| [own.major, own.minor, own.patch])
    };
    let requested = list_numbers(requested);
    matcher.sort_newest_first(versions);
    let mut ranked: Vec<(usize, usize)> = versions.drain(..).enumerate().collect();
    let count = ranked.len();
    ranked.stable_sort_by_key(|&(age, index)| {
        let own = list_numbers(*matcher.versions()[index].version.version());
        let shared = own.iter().zip(&requested).take_while(|(own, other)| own == other).count();
        let is_preview = matcher.current(index, now) == Classification::Preview;
        let is_downgrade = own < requested;
        (is_preview, Reverse(shared), is_downgrade, if is_downgrade { age } else { count - age })
    });
    versions.extend(ranked.into_iter().map(|(_, index)| index));
}
