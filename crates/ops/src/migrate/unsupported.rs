//! Finds the profiles that no option can migrate, because their provider has no flavors.

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{ObjectSpec, parse_files};
use cpcap_analysis::messages::describe_object;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::config::ProviderRules;

use super::MigrationInputs;

pub struct UnsupportedProfile {
    pub name: String,
    pub title: String,
    pub reason: String,
}

/// Lists the CloudProfiles to skip. There are none unless another profile remains.
pub fn list_unsupported_profiles(
    inputs: MigrationInputs<'_>,
    rules: &ProviderRules,
) -> Vec<UnsupportedProfile> {
    let files = parse_files(inputs.sources, inputs.inputs);
    let manifests = Manifests::new(&files, &[]);
    let mut unsupported = Vec::new();
    let mut has_others = false;
    for item in &manifests.input.items {
        let ObjectSpec::CloudProfile(profile) = &item.body else {
            continue;
        };
        match ProfileExtension::new(item, *profile.provider_type, rules) {
            Some(extension) if !extension.provider.lookup.is_by_flavor() => {
                unsupported.push(UnsupportedProfile {
                    name: (*item.object.meta.name).to_owned(),
                    title: describe_object(item),
                    reason: describe_missing_flavors(extension.provider.title),
                });
            }
            _ => has_others = true,
        }
    }
    if has_others { unsupported } else { Vec::new() }
}

pub(super) fn describe_missing_flavors(provider: &str) -> String {
    format!("the {provider} extension does not support capability flavors")
}
