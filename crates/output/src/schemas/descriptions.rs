//! Descriptions for editors. Those of single fields are in `base::model::schema`.

use cpcap_base::model::schema::Type;

pub(crate) fn describe_kind(kind: &str) -> &'static str {
    match kind {
        "CloudProfile" => {
            "The versions, machine images, machine types and regions that one infrastructure \
             provider offers to Shoots. Cluster-scoped."
        }
        "NamespacedCloudProfile" => "Extends a parent CloudProfile for one project.",
        "Shoot" => {
            "A Kubernetes cluster managed by Gardener. Its worker pools use machine types and \
         images from a profile."
        }
        _ => "",
    }
}

pub(crate) fn describe_field(api_type: &Type, field: &str) -> Option<&'static str> {
    let description = api_type.documentation(field).map(|field| field.description);
    description.filter(|text| !text.is_empty()).or_else(|| describe_common_field(field))
}

/// Describes the fields that mean the same in every type.
fn describe_common_field(field: &str) -> Option<&'static str> {
    Some(match field {
        "apiVersion" => "The API group and version of this object.",
        "kind" => "The kind of this object.",
        "metadata" => "Name, labels and annotations.",
        "spec" => "The desired state.",
        "status" => "The observed state. Set by the API server and controllers.",
        "capabilities" => {
            "The supported values of each capability. An omitted capability supports all \
             values in `machineCapabilities`."
        }
        "capabilityFlavors" => {
            "The variants of this version, one per provider image. Gardener selects one that \
             is compatible with the machine type."
        }
        "architecture" => "The CPU architecture: amd64 (the default) or arm64.",
        "providerConfig" => "Configuration for the provider extension.",
        "region" => "The name of a region.",
        "regions" => "The image ID in each region.",
        _ => return None,
    })
}

/// Returns the allowed values of an enumerated field.
pub(crate) fn allowed_values(api_type: &Type, field: &str) -> Option<&'static [&'static str]> {
    api_type.documentation(field)?.values
}
