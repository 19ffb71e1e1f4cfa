//! The versioned JSON format of `verbs`.

use schemars::JsonSchema;
use serde::Serialize;

use super::RequiredVerbs;

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap verbs --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct VerbsReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The NamespacedCloudProfiles, in input order.
    objects: Vec<JsonObject<'a>>,
}

/// A NamespacedCloudProfile.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonObject<'a> {
    /// The file path.
    file: &'a str,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// `metadata.namespace`, if set.
    #[serde(skip_serializing_if = "str::is_empty")]
    namespace: &'a str,
    /// `metadata.name`, if set.
    #[serde(skip_serializing_if = "str::is_empty")]
    name: &'a str,
    /// Whether applying the manifest creates or updates the object.
    #[schemars(extend("enum" = ["create", "update"]))]
    operation: &'a str,
    /// The required custom verbs on `namespacedcloudprofiles.core.gardener.cloud`.
    verbs: Vec<JsonVerb>,
}

/// A custom verb.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonVerb {
    /// The field that requires the verb.
    field: String,
    /// The verb.
    verb: &'static str,
}

/// Builds the JSON output.
#[must_use]
pub fn json<'a>(requirements: &'a [RequiredVerbs<'_>]) -> VerbsReport<'a> {
    let objects = requirements.iter().map(|required| JsonObject {
        file: required.file,
        document: required.item.document.index,
        namespace: *required.item.object.meta.namespace,
        name: *required.item.object.meta.name,
        operation: if required.update { "update" } else { "create" },
        verbs: required
            .verbs
            .iter()
            .map(|verb| JsonVerb { field: format!("spec.{}", verb.field), verb: verb.name })
            .collect(),
    });
    VerbsReport { schema_version: SCHEMA_VERSION, objects: objects.collect() }
}
