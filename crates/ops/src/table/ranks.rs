//! Orders the versions of an image, so that consecutive ones can be shown as a range.

use cpcap_base::model::version::Version;
use cpcap_gardener::matching::Matcher;

/// Returns each version's sort position within its image, or `None` if the image has an invalid
/// version.
pub(super) fn rank_versions(matcher: &Matcher<'_, '_>) -> Vec<Option<usize>> {
    let mut ranks = Vec::new();
    let images = matcher.versions().chunk_by(|left, right| left.image_index == right.image_index);
    for versions in images {
        let start = ranks.len();
        ranks.resize(start + versions.len(), None);
        let parsed: Option<Vec<_>> = versions
            .iter()
            .zip(start..)
            .map(|(listed, index)| Some((Version::parse(*listed.version.version())?, index)))
            .collect();
        let mut parsed = parsed.unwrap_or_default();
        parsed.sort();
        for (rank, (_, index)) in parsed.into_iter().enumerate() {
            ranks[index] = Some(rank);
        }
    }
    ranks
}

/// Returns the lowest and highest member, if the members are consecutive versions.
pub(super) fn find_range(members: &[usize], ranks: &[Option<usize>]) -> Option<(usize, usize)> {
    let rank = |member: usize| ranks[members[member]];
    let lowest = (0..members.len()).min_by_key(|member| rank(*member))?;
    let highest = (0..members.len()).max_by_key(|member| rank(*member))?;
    let span = rank(highest)?.checked_sub(rank(lowest)?)?;
    (members.len() > 1 && span + 1 == members.len()).then_some((lowest, highest))
}
