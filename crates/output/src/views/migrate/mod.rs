//! Renders the result of `cpcap migrate`.

mod pools;
mod profile;
mod remaining;
mod report;
mod sections;
mod suggestions;

use cpcap_ops::migrate::{
    ArtifactDifference, MigrationFailure, MigrationPlan, MigrationStep, MigrationVerification,
    ProfileMigration,
};
use schemars::JsonSchema;
use serde::Serialize;

pub(crate) use pools::{PoolsReport, pool_lines, unjudged_line};
pub use report::{MigrationReport, ReportOptions};
pub use sections::ShownSections;
pub(crate) use suggestions::SuggestionReport;

/// The version of the JSON format.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The maximum length of lists in text output.
const MAX_LISTED: usize = 10;
/// The maximum number of examples in a line.
const MAX_NAMES: usize = 3;

/// Counts the omitted entries of a list.
fn describe_omitted(total: usize) -> Option<String> {
    let omitted = total.saturating_sub(MAX_LISTED);
    (omitted > 0).then(|| format!("  and {omitted} more (see --format json)"))
}

/// The output of `cpcap migrate --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MigrateReport<'a> {
    /// The version of this format.
    pub schema_version: u32,
    /// The profiles: CloudProfiles in the order of the files, then NamespacedCloudProfiles.
    pub profiles: Vec<Profile<'a>>,
    /// The worker pool comparison. Omitted if there are no Shoots or nothing changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pools: Option<PoolsReport<'a>>,
    /// The profiles that cannot be migrated.
    pub refused: Vec<RefusedReport<'a>>,
}

/// A profile that cannot be migrated.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RefusedReport<'a> {
    /// Its file.
    pub file: &'a str,
    /// The reason.
    pub reason: String,
}

/// The migration of one profile.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Profile<'a> {
    /// Its file.
    pub file: &'a str,
    /// The position of its document in the file, from 0.
    pub document: usize,
    /// The namespace of a NamespacedCloudProfile.
    #[serde(skip_serializing_if = "str::is_empty")]
    #[schemars(with = "Option<String>")]
    pub namespace: &'a str,
    /// Its name.
    pub name: &'a str,
    /// The stage, if one was requested.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<StageReport>,
    /// Whether the profile changes.
    pub changed: bool,
    /// The capability definitions that are added.
    pub vocabulary: Vec<Capability<'a>>,
    /// How many machine types get capabilities.
    pub machine_types: usize,
    /// How many versions in `spec.machineImages` get flavors.
    pub image_versions: usize,
    /// How many entries of `providerConfig` change their format.
    pub provider_entries: usize,
    /// The content that is dropped.
    pub lost: &'a [String],
    /// The fields that are redundant because the API server or the provider's webhook defaults
    /// them.
    pub optional: &'a [String],
    /// The capabilities that could replace naming conventions in the profile.
    pub suggestions: Vec<SuggestionReport<'a>>,
    /// The verification. Omitted if nothing changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<ProofReport<'a>>,
}

/// A migration stage, which is a valid update of the previous one.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct StageReport {
    /// Its step: `vocabulary`, `machine-types`, `images`, `provider` or `finish`.
    pub step: &'static str,
    /// The later steps that must be included for it to pass verification.
    pub brought_forward: Vec<&'static str>,
}

/// A capability and its values, the preferred one first.
#[derive(Debug, Serialize, JsonSchema)]
pub struct Capability<'a> {
    /// Its name.
    pub name: &'a str,
    /// Its values.
    pub values: &'a [String],
}

/// The result of verifying a migration.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ProofReport<'a> {
    /// Whether verification passed.
    pub holds: bool,
    /// How many combinations of machine type, image version and region were compared.
    pub compared: usize,
    /// How many of them had an image reference.
    pub with_artifact: usize,
    /// The combinations whose image changes.
    pub differences: Vec<DifferenceReport<'a>>,
    /// The errors of the result as an update of the original.
    pub update_errors: &'a [String],
    /// The errors of the result as a new object.
    pub create_errors: &'a [String],
    /// Design advice about the capability definitions.
    pub advice: &'a [String],
    /// The bytes of the object before.
    pub size_before: u64,
    /// The bytes of the object afterwards.
    pub size_after: u64,
}

/// A combination whose image changes.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct DifferenceReport<'a> {
    /// The machine type.
    pub machine_type: &'a str,
    /// The image.
    pub image: &'a str,
    /// The version of the image.
    pub version: &'a str,
    /// The region. Omitted for global images.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<&'a str>,
    /// The previous image reference, or null.
    pub before: Option<&'a str>,
    /// The new image reference, or null.
    pub after: Option<&'a str>,
    /// An explanation of the change.
    pub cause: &'static str,
}

impl<'a> Profile<'a> {
    /// Builds the report for one profile.
    pub(crate) fn new(file: &'a str, migration: &'a ProfileMigration) -> Self {
        let capability = |(name, values): &'a (String, Vec<String>)| Capability { name, values };
        let changes = &migration.migrated;
        Self {
            file,
            document: migration.document,
            namespace: &migration.namespace,
            name: &migration.name,
            stage: migration.stage.as_ref().map(|stage| StageReport {
                step: stage.step.name(),
                brought_forward: stage
                    .brought_forward
                    .iter()
                    .copied()
                    .map(MigrationStep::name)
                    .collect(),
            }),
            changed: changes.text.is_some(),
            vocabulary: changes.vocabulary.iter().map(capability).collect(),
            machine_types: changes.machine_types,
            image_versions: changes.image_versions,
            provider_entries: changes.provider_entries,
            lost: &changes.lost,
            optional: &changes.optional,
            suggestions: migration.suggestions.iter().map(SuggestionReport::new).collect(),
            proof: migration.proof.as_ref().map(|proof| ProofReport::new(migration, proof)),
        }
    }
}

impl<'a> ProofReport<'a> {
    fn new(migration: &ProfileMigration, proof: &'a MigrationVerification) -> Self {
        let difference = |difference: &'a ArtifactDifference| DifferenceReport {
            machine_type: &difference.machine_type,
            image: &difference.image,
            version: &difference.version,
            region: Some(difference.region.as_str()).filter(|region| !region.is_empty()),
            before: difference.before.as_deref(),
            after: difference.after.as_deref(),
            cause: difference.cause.words(),
        };
        Self {
            holds: migration.holds(),
            compared: proof.compared,
            with_artifact: proof.with_artifact,
            differences: proof.differences.iter().map(difference).collect(),
            update_errors: &proof.update,
            create_errors: &proof.create,
            advice: &proof.advice,
            size_before: proof.size.0,
            size_after: proof.size.1,
        }
    }
}

/// Builds the JSON report.
pub fn json<'a>(plan: &'a MigrationPlan, name: impl Fn(usize) -> &'a str) -> MigrateReport<'a> {
    let profile = |migration: &'a ProfileMigration| Profile::new(name(migration.input), migration);
    let rejected = |(input, rejection): &(usize, MigrationFailure)| RefusedReport {
        file: name(*input),
        reason: rejection.to_string(),
    };
    MigrateReport {
        schema_version: SCHEMA_VERSION,
        profiles: plan.profiles.iter().map(profile).collect(),
        pools: plan.pools.as_ref().map(PoolsReport::new),
        refused: plan.refused.iter().map(rejected).collect(),
    }
}
