//! Finds the direction and the classification of a Shoot's new version.

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;

use crate::impact::{ChangeValue, ImpactEntryKind, ProfileRevision, VersionStep};

/// Returns `None` unless `values` are two Kubernetes versions, or two images with their versions.
pub(super) fn compare(
    list: ImpactEntryKind,
    values: &Revisions<Option<ChangeValue>>,
    profile: Option<&ProfileRevision<'_>>,
) -> Option<VersionStep> {
    let names = values.as_ref().map(|value| match (list, value) {
        (ImpactEntryKind::KubernetesVersion, Some(ChangeValue::Text(text))) => {
            Some(("", text.as_str()))
        }
        (ImpactEntryKind::ImageVersion, Some(ChangeValue::Text(text))) => text.split_once(' '),
        _ => None,
    });
    let (image, version) = names.new?;
    let classification = profile.and_then(|profile| {
        let entry = if list == ImpactEntryKind::KubernetesVersion {
            *profile.kubernetes.get(version)?
        } else {
            &profile.image_version(*profile.versions.get(&(image, version))?).expirable
        };
        Classification::parse(entry.classification_at(profile.offer.now).as_str())
    });
    Some(VersionStep {
        is_downgrade: names.old.is_some_and(|old| old.0 == image && is_older(version, old.1)),
        classification: classification.filter(|known| *known != Classification::Supported),
    })
}

/// A partial version may resolve to `previous`, and a suffix only names a variant.
fn is_older(version: &str, previous: &str) -> bool {
    let [new, old] =
        [version, previous].map(|text| text.split('-').next().and_then(Version::parse));
    !previous.starts_with(&format!("{version}.")) && new.is_some() && new < old
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lower_number_is_older() {
        assert!(is_older("1877.8.0", "1877.10.0"));
        assert!(is_older("1.32", "1.33.5"));
        assert!(!is_older("1.33", "1.33.5"));
        assert!(!is_older("2.0.0-gen2", "2.0.0"));
        assert!(!is_older("${VERSION}", "2.0.0"));
    }
}
