//! The values of settings, as the JSON Schema describes them.
#![allow(dead_code, reason = "only its schema is used")]

use schemars::JsonSchema;

use crate::config::risk::RISK_NAMES;

/// Stands for the risks that fail by default, in `fail-on`.
pub(super) const DEFAULT_RISKS: &str = "default";

/// A way of sending manifests to the API server.
#[derive(JsonSchema)]
#[schemars(rename = "ApplyMode", rename_all = "kebab-case")]
pub(super) enum ApplyModeSchema {
    Client,
    Server,
    ServerForce,
    Flux,
    Replace,
}

/// Field paths by kind, such as `spec.provider.workers[].example`.
#[derive(JsonSchema)]
#[schemars(rename = "ExtraFields", rename_all = "PascalCase", deny_unknown_fields)]
pub(super) struct ExtraFieldsSchema {
    /// Fields of CloudProfiles, including those in `providerConfig`.
    cloud_profile: Option<Texts>,
    /// Fields of NamespacedCloudProfiles, including those in `providerConfig`.
    namespaced_cloud_profile: Option<Texts>,
    /// Fields of Shoots, including those in the configurations of extensions.
    shoot: Option<Texts>,
}

/// The purpose of a Shoot.
#[derive(JsonSchema)]
#[schemars(rename = "ShootPurpose", extend("enum" = crate::model::shoot::SHOOT_PURPOSES))]
pub(super) struct PurposeSchema(String);

/// What the input may lack: profiles, Shoots, or the output of templates that cpcap cannot evaluate.
#[derive(JsonSchema)]
#[schemars(rename = "MissingHalf", rename_all = "kebab-case")]
pub(super) enum MissingHalfSchema {
    Profiles,
    Shoots,
    Templates,
}

/// All Shoots, none, or those whose name or `namespace/name` matches a glob.
#[derive(JsonSchema)]
#[schemars(rename = "ShootSelection", untagged)]
pub(super) enum ShootSelectionSchema {
    /// All Shoots, or none.
    All(bool),
    /// Globs for the name or `namespace/name`.
    Matching(Vec<String>),
}

/// A way in which a change harms an existing Shoot.
#[derive(JsonSchema)]
#[schemars(rename = "Risk", extend("enum" = RISK_NAMES))]
pub(super) struct RiskSchema(String);

/// A risk, or `default` for all that fail by default.
#[derive(JsonSchema)]
#[schemars(rename = "FailingRisk", extend("enum" = [&[DEFAULT_RISKS], RISK_NAMES].concat()))]
pub(super) struct FailingRiskSchema(String);

/// A string or a list of strings.
#[derive(JsonSchema)]
#[schemars(untagged)]
pub(super) enum Texts {
    One(String),
    Several(Vec<String>),
}

/// Rules, groups of rules, or `all`.
#[derive(JsonSchema)]
#[schemars(untagged)]
pub(super) enum Selectors {
    One(String),
    Several(Vec<String>),
}

/// A severity.
#[derive(JsonSchema)]
#[schemars(rename_all = "kebab-case")]
pub(super) enum Level {
    Error,
    Warning,
    Note,
}

/// A version such as "1.145". Quotes are optional.
#[derive(JsonSchema)]
#[schemars(untagged)]
pub(super) enum Version {
    Text(String),
    Number(f64),
}

/// A provider type, `own` or `off`. Some YAML parsers read an unquoted `off` as a boolean.
#[derive(JsonSchema)]
#[schemars(untagged)]
pub(super) enum Rules {
    Type(String),
    Off(bool),
}
