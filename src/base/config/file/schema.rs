//! The JSON Schema of the configuration file, for editors. Its keys are those that the reader
//! knows, as a test says.
#![allow(dead_code, reason = "only its schema is used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;

/// The configuration file of cpcap, `.cpcap.yaml`: found upwards from the working directory. Flags
/// win over it.
#[derive(Debug, JsonSchema)]
#[schemars(rename_all = "kebab-case", deny_unknown_fields)]
pub struct Schema {
    /// Only these rules or groups, or `all`.
    select: Option<Selectors>,
    /// Not these rules or groups. The more exact of `select` and `ignore` wins.
    ignore: Option<Selectors>,
    /// Other severities for rules or groups.
    severity: Option<BTreeMap<String, Level>>,
    /// From which severity on a finding fails the run.
    deny: Option<Level>,
    /// From which severity on findings are shown; those that fail the run and those of selected
    /// rules always are.
    level: Option<Level>,
    /// The Gardener release to validate against, such as "1.145".
    gardener_version: Option<Version>,
    /// Feature gates of the API server that differ from the defaults of that version.
    feature_gates: Option<BTreeMap<String, bool>>,
    /// By whose rules `providerConfig`s are judged: `own` (those of the profile's type), `off`, or a
    /// type.
    provider_rules: Option<Rules>,
    /// Files and directories that are read but not judged, relative to this file.
    with: Option<Texts>,
    /// Files that a search of directories leaves out: patterns as in `.gitignore`, relative to this
    /// file.
    exclude: Option<Texts>,
    /// A file of accepted findings, relative to this file; written by `cpcap lint
    /// --write-baseline`.
    baseline: Option<String>,
    /// Other choices for some files; later ones win.
    overrides: Option<Vec<OverrideSchema>>,
    /// The Gardener installations in this repository. References resolve within one landscape.
    landscapes: Option<Vec<LandscapeSchema>>,
    /// The policy of `cpcap check`.
    check: Option<PolicySchema>,
    /// How manifests are sent to the API server. Default: `client`.
    apply_mode: Option<ApplyModeSchema>,
}

/// A way of sending manifests to the API server.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "ApplyMode", rename_all = "kebab-case")]
enum ApplyModeSchema {
    Client,
    Server,
    ServerForce,
    Replace,
}

/// A Gardener installation.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Landscape", rename_all = "kebab-case", deny_unknown_fields)]
struct LandscapeSchema {
    /// The name that `--landscape` selects.
    name: String,
    /// Where the manifests come from. Paths are relative to this file.
    sources: Vec<SourceSchema>,
    /// Values for `${NAME}` and `${NAME:=default}`.
    variables: Option<serde_json::Map<String, serde_json::Value>>,
    /// Overrides the top-level `gardener-version`.
    gardener_version: Option<Version>,
    /// Applied after the top-level `feature-gates`.
    feature_gates: Option<BTreeMap<String, bool>>,
}

/// A source of manifests.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Source", rename_all = "kebab-case", deny_unknown_fields)]
enum SourceSchema {
    /// A plain manifest, or a directory of them.
    Path(String),
    /// A directory to build with Kustomize.
    Kustomize(String),
    /// A chart to render with Helm.
    Helm {
        /// The chart directory or archive.
        chart: String,
        /// Values files. Later files take precedence.
        values: Option<Texts>,
        /// The release name. Default: `release-name`.
        release: Option<String>,
        /// The release namespace. Default: `default`.
        namespace: Option<String>,
    },
}

/// Decides which risks to existing Shoots fail `cpcap check`.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Policy", rename_all = "kebab-case", deny_unknown_fields)]
struct PolicySchema {
    /// The risks that fail the check. Default: all.
    fail_on: Option<Vec<RiskSchema>>,
    /// A newly forced upgrade fails if it is due within this number of days. Default: 14.
    forced_upgrade_days: Option<u16>,
    /// Intended risks.
    accept: Option<Vec<AcceptedRiskSchema>>,
}

/// A risk that is intended.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "AcceptedRisk", deny_unknown_fields)]
struct AcceptedRiskSchema {
    /// The risk to accept.
    risk: RiskSchema,
    /// The justification, which the report quotes.
    reason: String,
    /// Restricts the entry to one landscape.
    landscape: Option<String>,
    /// Restricts the entry to Shoots whose `namespace/name` matches a glob.
    shoots: Option<Vec<String>>,
    /// The last day on which the entry applies.
    until: Option<String>,
}

/// A way in which a change harms an existing Shoot.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Risk", extend("enum" = super::RISK_NAMES))]
struct RiskSchema(String);

/// Choices for some files.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Override", rename_all = "kebab-case", deny_unknown_fields)]
struct OverrideSchema {
    /// The files: patterns as in `.gitignore`, relative to this file.
    paths: Texts,
    /// Only these rules or groups, or `all`.
    select: Option<Selectors>,
    /// Not these rules or groups.
    ignore: Option<Selectors>,
    /// Other severities for rules or groups.
    severity: Option<BTreeMap<String, Level>>,
}

/// One text or several.
#[derive(Debug, JsonSchema)]
#[schemars(untagged)]
enum Texts {
    One(String),
    Several(Vec<String>),
}

/// Rules, groups of rules, or `all`.
#[derive(Debug, JsonSchema)]
#[schemars(untagged)]
enum Selectors {
    One(String),
    Several(Vec<String>),
}

/// How bad something is.
#[derive(Debug, JsonSchema)]
#[schemars(rename_all = "kebab-case")]
enum Level {
    Error,
    Warning,
    Note,
}

/// A version such as "1.145"; without quotes it is a number, which is read as it is written.
#[derive(Debug, JsonSchema)]
#[schemars(untagged)]
enum Version {
    Text(String),
    Number(f64),
}

/// A word; `off` without quotes is a boolean to some readers of YAML.
#[derive(Debug, JsonSchema)]
#[schemars(untagged)]
enum Rules {
    Type(String),
    Off(bool),
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::Schema;
    use crate::base::config::file::read::{EXTRA_KEYS, KEYS, OVERRIDE_KEYS};

    #[test]
    fn the_schema_has_the_keys_of_the_reader() {
        let schema = schemars::schema_for!(Schema);
        let keys = |value: &serde_json::Value| {
            value["properties"]
                .as_object()
                .unwrap()
                .keys()
                .cloned()
                .collect::<BTreeSet<_>>()
        };
        assert_eq!(
            keys(schema.as_value()),
            KEYS.iter()
                .chain(EXTRA_KEYS)
                .map(|key| (*key).to_owned())
                .collect::<BTreeSet<_>>()
        );
        assert_eq!(
            keys(&schema.as_value()["$defs"]["Override"]),
            OVERRIDE_KEYS.map(str::to_owned).into()
        );
    }
}
