//! The JSON Schema of the configuration file. A test keeps its keys in sync with the parser.
#![allow(dead_code, reason = "only its schema is used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;

use crate::config::risk::RISK_NAMES;

/// The cpcap configuration file, `.cpcap.yaml`. Flags take precedence over it.
#[derive(Debug, JsonSchema)]
#[schemars(rename_all = "kebab-case", deny_unknown_fields)]
pub struct Schema {
    /// Rules or groups to enable, or `all`.
    select: Option<Selectors>,
    /// Rules or groups to disable. If a rule is also selected, the more specific selector wins.
    ignore: Option<Selectors>,
    /// Severity overrides for rules or groups.
    severity: Option<BTreeMap<String, Level>>,
    /// Minimum severity that fails the run.
    deny: Option<Level>,
    /// Minimum severity to show. Failing findings and explicitly selected rules are always shown.
    level: Option<Level>,
    /// The Gardener release to validate against, such as "1.145".
    gardener_version: Option<Version>,
    /// Feature gates of the API server that differ from the defaults of that version.
    feature_gates: Option<BTreeMap<String, bool>>,
    /// Fields that your Gardener or its extensions have, but cpcap does not know.
    extra_fields: Option<ExtraFieldsSchema>,
    /// Lists of machine types from the cloud, against which profiles are verified.
    machine_catalog: Option<Texts>,
    /// For capabilities that cpcap does not recognize, what each value is called in those lists.
    catalog_capabilities: Option<BTreeMap<String, BTreeMap<String, String>>>,
    /// Provider validation for `providerConfig`: `own` (the profile's type), `off`, or a provider
    /// type.
    provider_rules: Option<Rules>,
    /// Manifests that are only used to resolve references. Paths are relative to this file.
    with: Option<Texts>,
    /// Exports of the garden cluster (`kubectl get -o yaml`), relative to this file. They may be
    /// git-ignored.
    stored: Option<Texts>,
    /// Paths to skip when searching directories, in `.gitignore` syntax, relative to this file.
    exclude: Option<Texts>,
    /// A file of accepted findings, relative to this file; written by `cpcap lint
    /// --write-baseline`.
    baseline: Option<String>,
    /// Rule settings for specific paths. Later entries take precedence.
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
    Flux,
    Replace,
}

/// A Gardener installation.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Landscape", rename_all = "kebab-case", deny_unknown_fields)]
struct LandscapeSchema {
    /// The name that `--landscape` selects.
    name: String,
    /// Where the manifests come from. Paths are relative to this file, and may be globs.
    sources: Vec<SourceSchema>,
    /// Exports of this landscape's garden cluster, in addition to the top-level `stored`.
    stored: Option<Texts>,
    /// Values for `${NAME}`, `${NAME:=default}` and other placeholders.
    variables: Option<serde_json::Map<String, serde_json::Value>>,
    /// Overrides the top-level `gardener-version`.
    gardener_version: Option<Version>,
    /// Applied after the top-level `feature-gates`.
    feature_gates: Option<BTreeMap<String, bool>>,
    /// Added to the top-level `extra-fields`.
    extra_fields: Option<ExtraFieldsSchema>,
}

/// Field paths by kind, such as `spec.provider.workers[].example`.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "ExtraFields", rename_all = "PascalCase", deny_unknown_fields)]
struct ExtraFieldsSchema {
    /// Fields of CloudProfiles, including those in `providerConfig`.
    cloud_profile: Option<Texts>,
    /// Fields of NamespacedCloudProfiles, including those in `providerConfig`.
    namespaced_cloud_profile: Option<Texts>,
    /// Fields of Shoots, including those in the configurations of extensions.
    shoot: Option<Texts>,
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
        /// Values files. Later files take precedence. One may be a glob, for one release per match.
        values: Option<Texts>,
        /// The release name. Default: `release-name`.
        release: Option<String>,
        /// The release namespace. Default: `default`.
        namespace: Option<String>,
        /// The Kubernetes version that the chart sees, such as "1.33.0".
        #[schemars(rename = "kube-version")]
        kube_version: Option<Version>,
        /// API versions that the chart sees in addition to those of Kubernetes and Gardener.
        #[schemars(rename = "api-versions")]
        api_versions: Option<Texts>,
    },
    /// A directory that Flux synchronizes, or a file of Flux Kustomizations and HelmReleases.
    Flux(String),
    /// Argo CD Applications and ApplicationSets.
    ArgoCd(ApplicationsSchema),
}

/// A directory or file with Argo CD Applications and ApplicationSets.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Applications", untagged, deny_unknown_fields)]
enum ApplicationsSchema {
    Path(String),
    Selected {
        /// The directory or file.
        path: String,
        /// Selects the Applications with this `destination.name` or `destination.server`.
        destination: Option<String>,
    },
}

/// Decides which risks to existing Shoots fail `cpcap check`.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Policy", rename_all = "kebab-case", deny_unknown_fields)]
struct PolicySchema {
    /// The risks that fail the check. Default: all but `unbootable`, and those that need `protect`
    /// or `deny-node-replacement`. To add to those, list `default`.
    fail_on: Option<Vec<FailingRiskSchema>>,
    /// A newly forced upgrade fails if it is due within this number of days. Default: 14.
    forced_upgrade_days: Option<u16>,
    /// Whether every node replacement fails as the risk `nodesReplaced`, and every removal of a pool
    /// as `poolRemoved`. Default: false.
    deny_node_replacement: Option<ShootSelectionSchema>,
    /// The Shoots in which removals, hibernation and hazards need approval. Default: none.
    protect: Option<ProtectedShootsSchema>,
    /// Intended risks.
    accept: Option<Vec<AcceptedRiskSchema>>,
    /// Passes a change although these objects are not in the input, and lists what was not checked.
    allow_missing: Option<Vec<MissingHalfSchema>>,
    /// Files whose Shoots are created anew and never updated, in `.gitignore` syntax.
    create_only: Option<Texts>,
    /// Landscapes in the order in which a version becomes supported, such as `[dev, canary, live]`.
    /// Skipping one is the risk `stageSkipped`.
    promotion_order: Option<Vec<String>>,
}

/// Selects the Shoots that match either list.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "ProtectedShoots", deny_unknown_fields)]
struct ProtectedShootsSchema {
    /// Values of `spec.purpose`, in either revision or in the stored Shoot.
    purposes: Option<Vec<PurposeSchema>>,
    /// Globs for the name or `namespace/name`.
    shoots: Option<Vec<String>>,
    /// Whether `accessOpened` and `audienceChanged` are risks for these Shoots. The default is false.
    exposure: Option<bool>,
}

/// The purpose of a Shoot.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "ShootPurpose", extend("enum" = crate::model::shoot::SHOOT_PURPOSES))]
struct PurposeSchema(String);

/// What the input may lack: profiles, Shoots, or the output of templates that cpcap cannot evaluate.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "MissingHalf", rename_all = "kebab-case")]
enum MissingHalfSchema {
    Profiles,
    Shoots,
    Templates,
}

/// All Shoots, none, or those whose name or `namespace/name` matches a glob.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "ShootSelection", untagged)]
enum ShootSelectionSchema {
    /// All Shoots, or none.
    All(bool),
    /// Globs for the name or `namespace/name`.
    Matching(Vec<String>),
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
    /// Restricts the entry to Shoots whose name or `namespace/name` matches a glob.
    shoots: Option<Vec<String>>,
    /// Restricts the entry to profile entries whose Shoots are not in the input. Each item is a glob
    /// for a path such as `aws/kubernetes/1.34.3`.
    entries: Option<Vec<String>>,
    /// The last day on which the entry applies.
    until: Option<String>,
}

/// A way in which a change harms an existing Shoot.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Risk", extend("enum" = RISK_NAMES))]
struct RiskSchema(String);

/// A risk, or `default` for all that fail by default.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "FailingRisk", extend("enum" = [&[super::policy::DEFAULT_RISKS], RISK_NAMES].concat()))]
struct FailingRiskSchema(String);

/// Rule settings for specific paths.
#[derive(Debug, JsonSchema)]
#[schemars(rename = "Override", rename_all = "kebab-case", deny_unknown_fields)]
struct OverrideSchema {
    /// The files: patterns as in `.gitignore`, relative to this file.
    paths: Texts,
    /// Rules or groups to enable, or `all`.
    select: Option<Selectors>,
    /// Rules or groups to disable.
    ignore: Option<Selectors>,
    /// Severity overrides for rules or groups.
    severity: Option<BTreeMap<String, Level>>,
}

/// A string or a list of strings.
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

/// A severity.
#[derive(Debug, JsonSchema)]
#[schemars(rename_all = "kebab-case")]
enum Level {
    Error,
    Warning,
    Note,
}

/// A version such as "1.145". Quotes are optional.
#[derive(Debug, JsonSchema)]
#[schemars(untagged)]
enum Version {
    Text(String),
    Number(f64),
}

/// A provider type, `own` or `off`. Some YAML parsers read an unquoted `off` as a boolean.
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
    use crate::config::file::read::{KEYS, OVERRIDE_KEYS};

    #[test]
    fn the_schema_has_the_keys_of_the_reader() {
        let schema = schemars::schema_for!(Schema);
        let keys = |value: &serde_json::Value| {
            value["properties"].as_object().unwrap().keys().cloned().collect::<BTreeSet<_>>()
        };
        assert_eq!(
            keys(schema.as_value()),
            KEYS.iter().map(|key| (*key).to_owned()).collect::<BTreeSet<_>>()
        );
        assert_eq!(
            keys(&schema.as_value()["$defs"]["Override"]),
            OVERRIDE_KEYS.map(str::to_owned).into()
        );
    }
}
