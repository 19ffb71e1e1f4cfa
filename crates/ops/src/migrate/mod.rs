//! Migrates profiles from the legacy format to machine capabilities, and verifies that every worker
//! pool keeps its image.

mod capability_maps;
mod capability_options;
mod context_children;
mod differences;
mod documents;
mod failure;
mod family;
mod flavor_labels;
mod flavor_values;
mod image_options;
mod images;
mod list_items;
mod machine_values;
mod merge_versions;
mod pairs;
mod plan;
mod pools;
mod progress;
mod selection;
mod stages;
mod steps;
mod suggest;
mod types;
mod unsupported;
mod verification;

pub use documents::{FileRevision, MigrationInputs};
use std::collections::BTreeSet;

pub use capability_options::{CapabilityAssignment, CapabilitySpec};
pub use differences::{ArtifactDifference, DifferenceCause};
pub use failure::MigrationFailure;
pub use image_options::ImageAssignment;
pub use pairs::{PairGroup, PairSummary};
pub use plan::plan_migration;
pub use pools::{PoolChange, PoolImageResult, PoolVerification, VariantSwitch};
pub use progress::{CapabilityProgress, ProfileProgress, Remark, ValueReason, review_progress};
pub use suggest::{CapabilitySuggestion, SuggestionSelection, VersionMerge};
pub use types::{MigrationPlan, MigrationRequest, ProfileMigration};
pub use unsupported::list_unsupported_profiles;
pub use verification::{MigrationVerification, VerificationRequest, exceeds_apply_limit, prove};

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_analysis::messages;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::config::ProviderRules;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::provider::part::Webhook;

use capability_options::CapabilityOptions;
use family::MigrationRole;
use steps::ProfileMigrator;

/// The steps of a migration, in rollout order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MigrationStep {
    /// Adds `spec.machineCapabilities`.
    Vocabulary,
    MachineTypes,
    Images,
    /// Adds flavors to `providerConfig`.
    Provider,
    Finish,
}

impl MigrationStep {
    /// All steps in order.
    pub(crate) const ALL: [Self; 5] =
        [Self::Vocabulary, Self::MachineTypes, Self::Images, Self::Provider, Self::Finish];

    /// Its name on the command line and in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Vocabulary => "vocabulary",
            Self::MachineTypes => "machine-types",
            Self::Images => "images",
            Self::Provider => "provider",
            Self::Finish => "finish",
        }
    }
}

/// The steps to perform.
pub(crate) type MigrationSteps = BTreeSet<MigrationStep>;

/// The result of a migration.
#[derive(Debug)]
pub struct MigrationChanges {
    /// The edited file, or `None` if there is nothing to migrate.
    pub text: Option<String>,
    /// The capability definitions that were added.
    pub vocabulary: Vec<(String, Vec<String>)>,
    /// How many machine types get capabilities.
    pub machine_types: usize,
    /// How many versions in `spec.machineImages` get flavors.
    pub image_versions: usize,
    /// How many entries of `providerConfig` change their format.
    pub provider_entries: usize,
    /// Describes the content that was dropped.
    pub lost: Vec<String>,
    /// Describes the fields that are now redundant because they are defaulted.
    pub optional: Vec<String>,
}

/// An error message.
pub type MigrationErrorMessage = String;

/// Migrates a CloudProfile, or a NamespacedCloudProfile whose parent defines capabilities. `role`
/// must match the object's kind.
///
/// # Errors
/// Fails if the profile is unreadable, its provider has no flavors, or it cannot be edited safely.
fn migrate_profile(
    item: &DecodedObject<'_>,
    role: MigrationRole<'_>,
    rules: &ProviderRules,
    (steps, options): (&MigrationSteps, &CapabilityOptions),
) -> Result<MigrationChanges, MigrationFailure> {
    let title = messages::describe_object(item);
    let (profile_spec, parent) = match (&item.body, role) {
        (ObjectSpec::CloudProfile(spec), MigrationRole::Parent(_)) => (&**spec, None),
        (ObjectSpec::NamespacedCloudProfile(child), MigrationRole::Child(migrated)) => {
            (&child.spec, Some(migrated.parent))
        }
        _ => return Err(format!("cannot migrate {title}").into()),
    };
    // The CloudProfile defines the provider type and the capabilities.
    let root = parent.map_or(profile_spec, |parent| &parent.profile);
    let kind = *root.provider_type;
    let definitions = &root.machine_capabilities;
    if item.document.incomplete || !item.is_editable() {
        return Err(messages::describe_unreadable(item).into());
    }
    let extension = ProfileExtension::new(item, kind, rules);
    let known = extension.as_ref().or_else(|| parent?.provided.as_ref());
    let Some(provider) = known.map(|known| known.provider) else {
        return Err(format!(
            "unknown provider `{kind}`; if it uses the extension of a supported provider, \
             name that provider with --provider-rules"
        )
        .into());
    };
    if !provider.lookup.is_by_flavor() {
        let reason = unsupported::describe_missing_flavors(provider.title);
        return Err(format!("cannot migrate `providerConfig`: {reason}").into());
    }
    if extension
        .as_ref()
        .is_some_and(|extension| extension.undecodable(Webhook::Validator).is_some())
    {
        let config = format!("`providerConfig` of {title}");
        return Err(messages::describe_undecodable(&config, item.source).into());
    }
    if !definitions.is_empty()
        && !definitions.iter().any(|definition| *definition.name == ARCHITECTURE)
    {
        let owner = parent.map_or(title, |parent| messages::describe_object(parent.item));
        return Err(format!(
            "`machineCapabilities` of {owner} does not define `{ARCHITECTURE}`; add it first"
        )
        .into());
    }
    if let Some(capability) = options.capabilities.iter().find(|capability| {
        let reserved = provider.lookup.vocabulary;
        reserved.iter().any(|(name, _)| *name == capability.name)
    }) {
        return Err(format!(
            "the {} extension reserves the capability `{}`; omit it from --capability, as it \
             is added automatically when an image version needs it",
            provider.title, capability.name
        )
        .into());
    }
    let migrator = ProfileMigrator::new(
        item,
        profile_spec,
        definitions,
        (provider, extension.as_ref(), role),
        (steps, options),
    )
    .map_err(|failure| format!("{title}: {failure}"))?;
    migrator.run().ok_or_else(|| {
        format!(
            "cannot edit {title} without changing other values, probably because of a YAML \
             anchor; expand the anchor first"
        )
        .into()
    })
}
