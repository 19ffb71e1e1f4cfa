//! The options and results of a migration.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::parents::as_namespaced;

use super::capability_options::{CapabilityAssignment, CapabilityOptions, CapabilitySpec};
use super::image_options::ImageAssignment;
use super::pools::{PoolVerification, VariantSwitch};
use super::stages::MigrationStage;
use super::suggest::{CapabilitySuggestion, SuggestionSelection};
use super::{MigrationChanges, MigrationFailure, MigrationStep, MigrationVerification};

/// The user's choices for a migration.
#[derive(Clone, Copy, Debug, Default)]
pub struct MigrationRequest<'r> {
    /// Additional capabilities to define.
    pub axes: &'r [CapabilitySpec],
    /// The capability values to assign to machine types.
    pub given: &'r [CapabilityAssignment],
    /// The suggestions to apply.
    pub suggested: SuggestionSelection<'r>,
    pub drop_legacy: bool,
    /// The last step to perform.
    pub stage: Option<MigrationStep>,
    /// Whether to migrate profiles that already have errors.
    pub force: bool,
    /// The only profile to migrate, apart from its children.
    pub profile: Option<&'r str>,
    /// The CloudProfiles to leave as they are, together with their children.
    pub skipped: &'r [String],
    /// The capability values to assign to flavors.
    pub images: &'r [ImageAssignment],
    /// Whether the command line names a catalog.
    pub has_catalog_option: bool,
    /// Whether harmless differences are only counted, because the output does not list them.
    pub omits_harmless: bool,
}

impl MigrationRequest<'_> {
    pub(super) fn selects(self, item: &DecodedObject<'_>) -> bool {
        let parent = as_namespaced(item).map(|child| *child.parent.name);
        let root = parent.unwrap_or(*item.object.meta.name);
        self.profile.is_none_or(|name| item.is_called(name) || parent == Some(name))
            && self.skipped.iter().all(|name| name != root)
    }

    /// Whether `--drop-legacy` is the only option that asks for an edit.
    pub(super) fn only_drops_legacy(self) -> bool {
        self.drop_legacy
            && self.axes.is_empty()
            && self.given.is_empty()
            && self.suggested == SuggestionSelection::Nothing
            && self.images.is_empty()
            && !self.has_catalog_option
    }

    pub(super) fn capability_options(self) -> CapabilityOptions {
        CapabilityOptions {
            capabilities: self.axes.to_vec(),
            assignments: self.given.to_vec(),
            explicit: self.given.len(),
            infers_values: true,
        }
    }
}

/// The result for all input files.
#[derive(Debug)]
pub struct MigrationPlan {
    /// The new contents of each input. A file is unchanged if any of its profiles cannot be
    /// migrated.
    pub texts: Vec<String>,
    /// The profiles that were migrated, CloudProfiles first.
    pub profiles: Vec<ProfileMigration>,
    /// The worker pool comparison, if there are Shoots and something changed.
    pub pools: Option<PoolVerification>,
    /// The inputs with profiles that cannot be migrated, and why.
    pub refused: Vec<(usize, MigrationFailure)>,
    /// How a forced migration harms the NamespacedCloudProfiles that are not migrated.
    pub harmed_children: Vec<String>,
    pub variant_switches: Vec<VariantSwitch>,
}

impl MigrationPlan {
    /// Whether all profiles and worker pools pass verification.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.profiles.iter().all(ProfileMigration::holds)
            && self.pools.as_ref().is_none_or(PoolVerification::holds)
    }
}

/// A profile that was migrated.
#[derive(Debug)]
pub struct ProfileMigration {
    /// The position of its input.
    pub input: usize,
    /// The position of the input with the parent of a NamespacedCloudProfile.
    pub parent_input: Option<usize>,
    /// The position of its document.
    pub document: usize,
    /// Its kind and name, formatted for messages.
    pub title: String,
    /// Its namespace; empty for a CloudProfile.
    pub namespace: String,
    pub name: String,
    pub migrated: MigrationChanges,
    /// The capabilities that could replace naming conventions in the profile.
    pub suggestions: Vec<CapabilitySuggestion>,
    /// The verification, unless there was nothing to migrate.
    pub proof: Option<MigrationVerification>,
    /// The stage, if one was requested.
    pub stage: Option<MigrationStage>,
}

impl ProfileMigration {
    /// Whether it passes verification. A stage only has to be valid as an update.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.proof.as_ref().is_none_or(|proof| {
            proof.holds_as_update() && (self.stage.is_some() || proof.create.is_empty())
        })
    }
}
