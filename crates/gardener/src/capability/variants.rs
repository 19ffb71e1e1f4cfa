//! Compares the hardware variants that version suffixes name, such as `-baremetal`.

use std::collections::BTreeSet;

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::version::Version;

use super::traits;

/// The words that name a variant in one profile.
pub struct VariantKeywords {
    /// The capability values that can be such a word, in lower case.
    defined: BTreeSet<String>,
}

impl VariantKeywords {
    pub fn new(profile: &CloudProfile<'_>) -> Self {
        let defined = profile
            .machine_capabilities
            .iter()
            .flat_map(|definition| definition.values.iter())
            .map(|value| value.value.to_ascii_lowercase())
            .filter(|value| value.len() > 1 && value.bytes().any(|byte| byte.is_ascii_alphabetic()))
            .collect();
        Self { defined }
    }

    /// Returns the features that the suffix of `other` names, and that `version` has neither in its
    /// suffix nor among the `values` of its flavor.
    pub fn list_missing_features(
        &self,
        version: &str,
        values: &[&str],
        other: &str,
    ) -> BTreeSet<String> {
        let mut missing = traits::list_features(suffix(other), &self.defined);
        for text in values.iter().copied().chain([suffix(version)]) {
            for feature in traits::list_features(text, &self.defined) {
                missing.remove(&feature);
            }
        }
        missing
    }
}

fn suffix(version: &str) -> &str {
    Version::parse(version).map_or("", |version| version.pre)
}
