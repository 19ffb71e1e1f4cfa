//! Decides whether a new entry in a list of `providerConfig` is harmless, whichever Shoots exist.

use serde_json::Value;

use crate::base::model::name::{
    annotation_key_faults, label_value_faults, qualified_name_faults, subdomain_faults,
};

/// The extension looks for these names if no load balancer class has the purpose.
const PURPOSE_NAMES: [&str; 3] = ["default", "private", "vpn"];

/// `collection` is the name of the list.
pub(crate) fn is_harmless_addition(collection: &str, entry: &Value) -> bool {
    match collection {
        "storageClasses" | "additional" => entry
            .as_object()
            .into_iter()
            .flatten()
            .all(|(name, value)| value.is_null() || is_harmless_storage_field(name, value)),
        "loadBalancerClasses" => !has_purpose(entry),
        _ => true,
    }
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
