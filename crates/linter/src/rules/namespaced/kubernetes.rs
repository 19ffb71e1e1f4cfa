//! Admission checks for the Kubernetes versions of a NamespacedCloudProfile.

use std::collections::{BTreeMap, HashSet};

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::cursor::TimestampField;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_gardener::merge::{find_replaced_expiration, is_complete_override};

use super::view::MergeResults;

/// A Kubernetes version that the API server rejects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KubernetesOverrideError {
    /// Its position in the list.
    pub index: usize,
    pub kind: KubernetesOverrideErrorKind,
}

/// Why a Kubernetes version is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KubernetesOverrideErrorKind {
    /// The parent does not have it.
    Unknown,
    /// It has no expiration date.
    NoExpirationDate,
    /// It is expired, and its date differs from the one in effect.
    Expired {
        /// The date of the merged status.
        status: Spanned<TimestampField>,
    },
}

/// Returns all errors. The API server reports only the first.
pub(super) fn validate_versions(
    family: &MergeResults<'_>,
    now: Time,
) -> impl Iterator<Item = KubernetesOverrideError> {
    let known: HashSet<&str> =
        family.parent.profile.kubernetes_versions.iter().map(|version| *version.version).collect();
    let release = family.parent.item.release();
    let status: Option<BTreeMap<&str, _>> = family.old.as_ref().map(|old| {
        old.merged
            .profile
            .kubernetes_versions
            .iter()
            .map(|version| (*version.version, version))
            .collect()
    });
    family.new.uniform.kubernetes_versions.iter().enumerate().filter_map(move |(index, version)| {
        let kind = if !known.contains(*version.version) {
            KubernetesOverrideErrorKind::Unknown
        } else if !is_complete_override(version, release) {
            KubernetesOverrideErrorKind::NoExpirationDate
        } else {
            let stored = status.as_ref()?.get(*version.version)?;
            let status = find_replaced_expiration(stored, version, release)?;
            let expired = version.classification_at(now) == Classification::Expired;
            expired.then_some(KubernetesOverrideErrorKind::Expired { status })?
        };
        Some(KubernetesOverrideError { index, kind })
    })
}
