//! Decides whether a new entry in a list of `providerConfig` is harmless, whichever Shoots exist.

use cpcap_base::model::name::{
    annotation_key_faults, label_value_faults, qualified_name_faults, subdomain_faults,
};
use serde_json::Value;

/// The extension looks for these names if no load balancer class has the purpose.
const PURPOSE_NAMES: [&str; 3] = ["default", "private", "vpn"];
/// The policies that OpenStack has. The webhook accepts any name.
const SERVER_GROUP_POLICIES: [&str; 4] =
    ["affinity", "anti-affinity", "soft-affinity", "soft-anti-affinity"];

/// `collection` is the name of the list.
pub fn is_harmless_addition(collection: &str, entry: &Value) -> bool {
    match collection {
        "storageClasses" | "additional" => entry
            .as_object()
            .into_iter()
            .flatten()
            .all(|(name, value)| value.is_null() || is_harmless_storage_field(name, value)),
        "loadBalancerClasses" => !has_purpose(entry),
        "serverGroupPolicies" => SERVER_GROUP_POLICIES.iter().any(|policy| entry == policy),
        "keystoneURL" => is_http_url(entry),
        "keystoneURLs" => is_http_url(&entry["url"]),
        _ => true,
    }
}

/// The webhook only requires a Keystone URL not to be empty.
fn is_http_url(value: &Value) -> bool {
    let address = value.as_str().and_then(|url| url.split_once("://"));
    address.is_some_and(|(scheme, rest)| {
        matches!(scheme, "http" | "https")
            && rest.starts_with(|first: char| first.is_ascii_alphanumeric() || first == '[')
            && !rest.contains(char::is_whitespace)
    })
}

/// Whether a load balancer class is used without being requested, wherever it is in its list.
pub(super) fn has_purpose(class: &Value) -> bool {
    !class["purpose"].is_null() || PURPOSE_NAMES.iter().any(|name| class["name"] == *name)
}

/// Every Shoot gets a StorageClass with this field, and only its own API server validates that.
fn is_harmless_storage_field(name: &str, value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default();
    let mut entries = value.as_object().into_iter().flatten();
    match name {
        "name" => subdomain_faults(text).is_empty(),
        "default" => *value == false,
        "provisioner" => qualified_name_faults(&text.to_ascii_lowercase()).is_empty(),
        "reclaimPolicy" => matches!(text, "Delete" | "Retain"),
        "volumeBindingMode" => matches!(text, "Immediate" | "WaitForFirstConsumer"),
        "parameters" => entries.all(|(key, _)| !key.is_empty()),
        "labels" => entries.all(|(key, value)| {
            qualified_name_faults(key).is_empty()
                && value.as_str().is_some_and(|value| label_value_faults(value).is_empty())
        }),
        "annotations" => entries.all(|(key, _)| {
            annotation_key_faults(key).is_empty() && !key.ends_with("/is-default-class")
        }),
        // The webhook validates the regions, and ironcore's `type` is a parameter.
        "regions" | "type" => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::is_harmless_addition;

    #[test]
    fn a_value_that_the_cloud_cannot_use_is_not_harmless() {
        for (collection, entry, is_harmless) in [
            ("serverGroupPolicies", json!("soft-anti-affinity"), true),
            ("serverGroupPolicies", json!("Anti Afinity"), false),
            ("keystoneURL", json!("https://keystone.example:5000/v3"), true),
            ("keystoneURL", json!("keystone.example"), false),
            ("keystoneURLs", json!({"region": "a", "url": "https://keystone.example"}), true),
            ("keystoneURLs", json!({"region": "a", "url": "https://not a url"}), false),
        ] {
            assert_eq!(is_harmless_addition(collection, &entry), is_harmless, "{entry}");
        }
    }
}
