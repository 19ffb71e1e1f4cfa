//! The versioned JSON format of `resolve`.

use cpcap_analysis::messages::artifacts;
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_base::finding::ErrorType;
use cpcap_base::model::lifecycle::CurrentClassification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::yaml::AnnotationStep;
use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::shoot::{DefaultSource, DefaultedField};
use cpcap_ops::resolve::{AdmissionResult, ResolvedShoot, ResolvedValue, ShootRejection};
use schemars::JsonSchema;
use serde::Serialize;

use crate::views::resolve::messages;

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap resolve --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ResolveReport<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The reference time for classifications, in RFC 3339 format.
    now: String,
    /// The Shoots.
    shoots: Vec<JsonShoot<'a>>,
    /// The answers that are left out, because they depend on an entry that Gardener rejects.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    pub unknown: &'a [UnknownAnswer],
}

/// A Shoot.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonShoot<'a> {
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// Its name.
    name: &'a str,
    /// The file.
    file: &'a str,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// Its profile.
    profile: JsonProfile<'a>,
    /// Whether the Shoot passes all offline checks. False if the result is unknown.
    admitted: bool,
    /// The admission result, which can also be `unknown`.
    #[schemars(with = "String", extend("enum" = AdmissionResult::CODES))]
    verdict: AdmissionResult,
    /// A human-readable reason for an `unknown` verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_known: Option<&'static str>,
    /// All admission errors.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    refusals: Vec<JsonRejection<'a>>,
    /// The Kubernetes version of the control plane.
    kubernetes: ResolvedValue<'a>,
    /// The worker pools.
    pools: Vec<JsonPool<'a>>,
    /// All values that the API server defaults.
    filled: Vec<JsonFilled>,
}

/// The profile of a Shoot.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonProfile<'a> {
    /// Its kind.
    #[schemars(extend("enum" = ["CloudProfile", "NamespacedCloudProfile"]))]
    kind: &'a str,
    /// Its namespace.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// Its name.
    name: &'a str,
}

/// A worker pool.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct JsonPool<'a> {
    /// Its name.
    name: &'a str,
    /// Whether the pool was validated and has no admission errors.
    admitted: bool,
    /// The admission result, which can also be `unknown`.
    #[schemars(with = "String", extend("enum" = AdmissionResult::CODES))]
    verdict: AdmissionResult,
    /// A human-readable reason for an `unknown` verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_known: Option<&'static str>,
    /// Its Kubernetes version: its own, or the control plane's.
    kubernetes: ResolvedValue<'a>,
    /// Its machine type.
    machine_type: &'a str,
    /// Its architecture.
    architecture: ResolvedValue<'a>,
    /// The name of its image.
    image: ResolvedValue<'a>,
    /// The version of its image.
    version: ResolvedValue<'a>,
    /// The version's classification. Omitted if the profile does not list the version.
    #[serde(skip_serializing_if = "Option::is_none")]
    classification: Option<&'a str>,
    /// The index of the flavor that is used in the Shoot's region. Omitted if there are no flavors
    /// or they are ambiguous.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor: Option<usize>,
    /// The name of that flavor.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor_name: Option<&'a str>,
    /// The preferred flavor, if it is not used because it has no provider image in the region.
    #[serde(skip_serializing_if = "Option::is_none")]
    preferred_flavor: Option<usize>,
    /// Equally preferred flavors. Machine creation fails, unless the provider's webhook rejects the Shoot.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    tied_flavors: &'a [usize],
    /// The provider image, such as an AMI.
    #[serde(skip_serializing_if = "Option::is_none")]
    artifact: Option<&'a str>,
    /// A human-readable reason why no provider image is found.
    #[serde(skip_serializing_if = "Option::is_none")]
    no_artifact: Option<String>,
}

/// A value that the API server defaults.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonFilled {
    /// The field path.
    field: String,
    /// The value, as text.
    value: String,
    /// The defaulting rule.
    #[schemars(with = "String", extend("enum" = DefaultSource::CODES))]
    rule: DefaultSource,
}

/// An admission error.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "JsonRefusal")]
struct JsonRejection<'a> {
    /// The affected worker pool.
    #[serde(skip_serializing_if = "Option::is_none")]
    pool: Option<&'a str>,
    /// The `cpcap lint` rule that reports the error.
    rule: &'a str,
    /// The field path.
    field: &'a FieldPath,
    /// The API server's error type, if any.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    error_type: Option<&'a str>,
    /// The error message.
    message: &'a str,
}

/// Builds the JSON output.
#[must_use]
pub fn json<'v>(shoots: &'v [ResolvedShoot<'_>], now: Time) -> ResolveReport<'v> {
    ResolveReport {
        schema_version: SCHEMA_VERSION,
        now: now.to_string(),
        shoots: shoots.iter().map(convert_shoot).collect(),
        unknown: &[],
    }
}

fn non_empty(text: &str) -> Option<&str> {
    Some(text).filter(|text| !text.is_empty())
}

fn convert_shoot<'v>(shoot: &'v ResolvedShoot<'_>) -> JsonShoot<'v> {
    let profile = &shoot.profile;
    JsonShoot {
        namespace: non_empty(shoot.namespace),
        name: shoot.name,
        file: shoot.place.file,
        document: shoot.place.document,
        profile: JsonProfile {
            kind: profile.kind.as_str(),
            namespace: non_empty(profile.namespace),
            name: profile.name,
        },
        admitted: shoot.admitted == AdmissionResult::Yes,
        verdict: shoot.admitted,
        not_known: messages::describe_unknown(shoot.admitted),
        refusals: shoot.refusals.iter().map(|error| convert_rejection(shoot, error)).collect(),
        kubernetes: shoot.kubernetes,
        pools: (0..shoot.pools.len()).map(|index| convert_pool(shoot, index)).collect(),
        filled: shoot.filled.iter().map(convert_default).collect(),
    }
}

fn convert_pool<'v>(shoot: &'v ResolvedShoot<'_>, index: usize) -> JsonPool<'v> {
    let pool = &shoot.pools[index];
    let fallback = shoot.pool_flavor(index).and_then(|flavor| flavor.fallback);
    let (flavor, tied_flavors) = pool.flavor.map_or((None, &[][..]), SelectionOutcome::parts);
    JsonPool {
        name: pool.name,
        admitted: pool.admitted == AdmissionResult::Yes,
        verdict: pool.admitted,
        not_known: messages::describe_unknown(pool.admitted),
        kubernetes: pool.kubernetes,
        machine_type: pool.machine_type,
        architecture: pool.architecture,
        image: pool.image,
        version: pool.version,
        classification: pool.classification.map(CurrentClassification::as_str),
        flavor: fallback.map(|fallback| fallback.used).or(flavor),
        flavor_name: shoot.pool_flavor(index).and_then(|flavor| flavor.name.as_deref()),
        preferred_flavor: fallback.and(flavor),
        tied_flavors,
        artifact: pool.artifact.as_ref().and_then(|lookup| lookup.as_deref().ok()),
        no_artifact: pool
            .artifact
            .as_ref()
            .and_then(|lookup| lookup.as_ref().err())
            .map(|missing| artifacts::describe_lookup_failure(&missing.why)),
    }
}

fn convert_default(default: &DefaultedField<'_>) -> JsonFilled {
    JsonFilled {
        field: format_full_path(default),
        value: messages::format_value(default.value),
        rule: default.rule,
    }
}

fn convert_rejection<'v>(
    shoot: &'v ResolvedShoot<'_>,
    error: &'v ShootRejection,
) -> JsonRejection<'v> {
    JsonRejection {
        pool: error.pool.and_then(|index| shoot.pools.get(index)).map(|pool| pool.name),
        rule: error.rule,
        field: &error.field,
        error_type: error.error_type.map(ErrorType::as_str),
        message: &error.message,
    }
}

/// Returns the full path of a defaulted field.
fn format_full_path(filled: &DefaultedField<'_>) -> String {
    let mut text = String::new();
    for step in &filled.path {
        match step {
            AnnotationStep::Key(name) if text.is_empty() => text.push_str(name),
            AnnotationStep::Key(name) => text.extend([".", name]),
            AnnotationStep::Item(index) => text.push_str(&format!("[{index}]")),
        }
    }
    text
}
