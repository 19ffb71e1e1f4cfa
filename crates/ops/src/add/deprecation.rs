//! Selects and deprecates the versions that a new or promoted one supersedes.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::{EntryKey, EntryKind, sibling_versions};
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_edit::ObjectEditor;

use crate::editing::find_version;
use crate::retire::deprecate_version;

#[derive(Clone, Default)]
pub(super) struct Deprecations {
    /// The versions to deprecate, each with the expiration date to set.
    pub versions: Vec<(String, Option<Time>)>,
}

impl Deprecations {
    /// Edits the versions, which are siblings of `entry`.
    pub(super) fn apply(
        &self,
        editor: &mut ObjectEditor<'_>,
        item: &DecodedObject<'_>,
        entry: EntryKey<'_>,
        now: Time,
    ) -> Option<()> {
        for (name, expiration) in &self.versions {
            deprecate_version(editor, item, EntryKey { name, ..entry }, *expiration, now)?;
        }
        Some(())
    }
}

/// Plans to deprecate the versions that `entry` supersedes. An earlier expiration date is kept.
pub(super) fn plan_deprecations(
    spec: &CloudProfile<'_>,
    entry: EntryKey<'_>,
    expiration: Option<Time>,
    now: Time,
) -> Deprecations {
    let mut versions = Vec::new();
    for name in superseded_versions(spec, entry, now) {
        let current =
            find_version(spec, EntryKey { name, ..entry }).and_then(ExpirableVersion::expiration);
        let date = expiration.filter(|date| current.is_none_or(|current| *date <= current));
        versions.push((name.to_owned(), date));
    }
    Deprecations { versions }
}

/// Returns the versions that a new one supersedes: the nearest lower active version, and any lower
/// patch version that is explicitly supported. A Kubernetes version only supersedes its own minor.
fn superseded_versions<'t>(
    spec: &CloudProfile<'t>,
    entry: EntryKey<'_>,
    now: Time,
) -> Vec<&'t str> {
    let Some(new) = Version::parse(entry.name) else {
        return Vec::new();
    };
    let mut lower = Vec::new();
    for listed in sibling_versions(spec, entry) {
        let Some(version) = Version::parse(*listed.version) else {
            continue;
        };
        let current = listed.classification_at(now);
        let same_minor = (version.major, version.minor) == (new.major, new.minor);
        if version < new
            && version.pre == new.pre
            && current.is_active()
            && current != Classification::Preview
            && (same_minor || entry.what == EntryKind::ImageVersion)
        {
            lower.push((
                version,
                *listed.version,
                same_minor && listed.classification.value == Some("supported"),
            ));
        }
    }
    let nearest = lower.iter().map(|(version, ..)| *version).max();
    lower
        .into_iter()
        .filter(|(version, _, conflicts)| *conflicts || Some(*version) == nearest)
        .map(|(_, name, _)| name)
        .collect()
}
