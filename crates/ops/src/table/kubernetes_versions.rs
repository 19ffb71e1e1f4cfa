//! Lists the Kubernetes versions of a profile.

use std::cmp::Reverse;

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use schemars::JsonSchema;
use serde::Serialize;

/// A Kubernetes version. It applies to all regions.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct KubernetesVersionDetails<'t> {
    /// The version.
    pub version: &'t str,
    /// Its current classification.
    pub classification: &'t str,
    /// Its expiration date.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub expires: Option<Time>,
}

/// Returns the versions, newest first.
pub(super) fn list_kubernetes_versions<'t>(
    profile: &CloudProfile<'t>,
    now: Time,
) -> Vec<KubernetesVersionDetails<'t>> {
    let mut versions: Vec<_> = profile
        .kubernetes_versions
        .iter()
        .map(|version| KubernetesVersionDetails {
            version: *version.version,
            classification: version.classification_at(now).as_str(),
            expires: version.expiration(),
        })
        .collect();
    versions.stable_sort_by_key(|details| Reverse(Version::parse(details.version)));
    versions
}
