//! Models how provider extensions decode, mutate and validate `providerConfig` and look up images
//! (`docs/gardener/providers/README.md`). Each provider has its own module, and the remaining
//! modules contain shared logic. All functions are pure and return typed errors.

pub mod added_entries;
pub mod azure;
mod candidate;
pub mod checks;
pub mod child;
pub mod config;
pub mod fault;
pub mod listing;
pub mod lookup;
pub mod machine_names;
pub mod mapping;
pub mod merge;
pub(crate) mod node_rules;
pub mod part;
pub mod pattern;
pub mod setting_lists;
pub(crate) mod settings;
pub mod shoots;
pub mod subnets;

mod alicloud;
mod aws;
mod derive;
mod entries;
mod equinixmetal;
mod gcp;
mod hcloud;
pub(crate) mod header;
mod ionos;
mod ironcore;
mod ironcore_metal;
mod kubevirt;
mod legacy_only;
mod local;
pub mod metal;
pub(super) mod openstack;
mod regional;
mod stackit;
mod value_formats;
mod vsphere;
mod worker_status;

use std::fmt;

use serde_json::{Map, Value as Json};

use self::lookup::syntax::ReferenceSyntax;
use self::machine_names::Scheme;
use self::node_rules::NodeRules;
use self::setting_lists::SettingList;
use self::subnets::NetworkLayout;
use crate::capability::{ARCHITECTURE, Vocabulary};
use checks::{ProviderChecks, ValidatingComponent};
use child::NamespacedProfileConfig;
use config::{ProviderFieldNames, ProviderImages, ProviderVersion};
use cpcap_base::finding::ErrorType;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::Path;
use cpcap_base::model::schema::{Type, extensions as schema};
use cpcap_base::release::GardenerRelease;
use fault::{MissingProviderField, WebhookError, WebhookErrorKind, WebhookErrors};
use lookup::{Artifact, ArtifactLookup, LookupStrategy};
use mapping::ImageMapping;
use merge::VersionMergeStrategy;
use part::{ProviderConfigSection, Undecodable, Webhook};
use settings::ProviderSettings;

/// Post-processes the JSON of a version.
pub(crate) type FinishVersion = fn(&ProviderVersion<'_>, &mut Map<String, Json>);
/// Post-processes the JSON of a merged `providerConfig`, given the merged and the child's config.
pub(crate) type FinishMerge =
    fn(&mut Map<String, Json>, &ProviderImages<'_>, &ProviderConfigSection<'_>);

/// Determines whether a machine type gets accelerated networking with a resolved image.
pub(crate) type Accelerates =
    for<'t> fn(&CloudProfile<'t>, &ProviderImages<'t>, &MachineType<'t>, &Artifact<'t>) -> bool;

/// Describes how a provider extension's webhooks and controllers handle profiles.
pub struct Provider {
    /// The value of `spec.type`.
    pub name: &'static str,
    pub title: &'static str,
    /// The `apiVersion` of its `providerConfig`.
    pub api_version: &'static str,
    /// The `providerConfig` schema, or `None` if it is not decoded strictly.
    pub config: Option<&'static Type>,
    pub others: &'static [(&'static str, &'static Type)],
    /// Whether the validator accepts a `providerConfig` without `apiVersion` and `kind`.
    pub tolerates_missing_header: bool,
    /// The provider's image field names.
    pub fields: ProviderFieldNames,
    /// A hook that runs after decoding, with access to the whole `providerConfig`.
    pub adjust: Option<for<'t> fn(&mut ProviderImages<'t>, Cursor<'t>)>,
    /// How `providerConfig` is decoded and which component runs `validate`.
    pub checks: ProviderChecks,
    /// CloudProfile validation, performed by the component specified in `checks`.
    pub validate: for<'t> fn(&ImageMapping<'_, 't>, &mut WebhookErrors<'t>),
    /// NamespacedCloudProfile validation, or `None` if there is no such webhook.
    pub validate_child:
        Option<for<'t> fn(&NamespacedProfileConfig<'_, 't>, &mut WebhookErrors<'t>)>,
    /// The conversion that both webhooks first apply to a child's `providerConfig`. The flag is
    /// true if the parent defines capabilities.
    pub convert: Option<fn(&mut ProviderImages<'_>, bool)>,
    /// How a child's images are merged into the parent's.
    pub merge: VersionMergeStrategy,
    /// Adds decoding defaults when a merged version entry is rendered.
    pub finish_version: Option<FinishVersion>,
    /// Merges additional fields during rendering.
    pub finish: Option<FinishMerge>,
    /// Derives a version's flavors from its entries, or `None` if there is no mutating webhook.
    pub derive: Option<derive::DeriveFlavors>,
    /// Validates a Shoot against its profile, if the webhook checks more than the image lookup.
    pub shoots: Option<shoots::ShootWebhook>,
    /// The accelerated networking check, if the provider has that feature.
    pub accelerates: Option<Accelerates>,
    /// Describes the `providerConfig` settings other than images.
    pub settings: ProviderSettings,
    /// How the controllers look up images.
    pub lookup: ArtifactLookup,
    /// Returns the syntax of an image reference, given the name of its field.
    pub(crate) reference_syntax: fn(&str) -> ReferenceSyntax,
    /// How the names of machine types state their hardware, if the cloud documents that.
    pub(crate) naming: Option<Scheme>,
    /// The lists in a profile's `providerConfig` besides its images. Edits to others are shown for review.
    pub(crate) lists: &'static [SettingList],
    /// Where an `InfrastructureConfig` has its subnets, if cpcap compares them.
    pub(crate) network: Option<NetworkLayout>,
    pub(crate) nodes: NodeRules,
}

impl fmt::Debug for Provider {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Provider").field(&self.name).finish()
    }
}

impl Provider {
    /// A provider with no validation, NamespacedCloudProfile support or image lookup. Each provider
    /// overrides what it implements.
    const BASE: Self = Self {
        name: "",
        title: "",
        api_version: "",
        config: None,
        others: &[],
        tolerates_missing_header: false,
        fields: ProviderFieldNames::for_global_images(&[]),
        adjust: None,
        checks: ProviderChecks::WEBHOOK,
        validate: |_, _| {},
        validate_child: None,
        convert: None,
        merge: VersionMergeStrategy::Never,
        finish_version: None,
        finish: None,
        derive: None,
        shoots: None,
        accelerates: None,
        settings: ProviderSettings::NONE,
        lookup: ArtifactLookup::plain(LookupStrategy::Elsewhere),
        reference_syntax: |_| ReferenceSyntax::Opaque,
        naming: None,
        lists: &[],
        network: None,
        nodes: NodeRules::UNKNOWN,
    };

    /// Applies the mutating webhook. Legacy profiles are unchanged.
    ///
    /// # Errors
    /// Fails if `providerConfig` cannot be decoded, which rejects the request.
    pub fn mutate<'t>(
        &self,
        core: &mut CloudProfile<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Result<(), Undecodable> {
        if let (Some(derive), Some(decoded)) = (self.derive, section)
            && !core.machine_capabilities.is_empty()
        {
            require_decodable(section, Webhook::Mutator)?;
            derive::overwrite_flavors(core, &decoded.config, derive);
        }
        Ok(())
    }

    /// Like [`Self::mutate`], for a `providerConfig` that is known to decode.
    pub fn mutate_decoded<'t>(&self, core: &mut CloudProfile<'t>, config: &ProviderImages<'t>) {
        if let Some(derive) = self.derive
            && !core.machine_capabilities.is_empty()
        {
            derive::overwrite_flavors(core, config, derive);
        }
    }

    /// Runs the validating webhook on a defaulted and canonicalised CloudProfile.
    ///
    /// # Errors
    /// Fails without further validation if `providerConfig` cannot be decoded.
    pub fn validate<'t>(
        &self,
        core: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Result<Vec<WebhookError<'t>>, Undecodable> {
        require_decodable(section, Webhook::Validator)?;
        Ok(self.faults(core, vocabulary, section))
    }

    /// Returns the validation errors, ignoring any decoding failure.
    pub(crate) fn faults<'t>(
        &self,
        core: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Vec<WebhookError<'t>> {
        self.faults_in(GardenerRelease::default(), core, vocabulary, section)
    }

    /// Like [`Self::faults`], for the extension that is built on `release`.
    pub fn faults_in<'t>(
        &self,
        release: GardenerRelease,
        core: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Vec<WebhookError<'t>> {
        let mut errors = WebhookErrors::for_release(release);
        if section.is_none() && self.checks.needs_config {
            errors.add_missing(&PROVIDER_CONFIG, core.at, MissingProviderField::Config);
            return errors.into_found();
        }
        let empty = child::no_config(core.at);
        let config = section.map_or(&empty, |section| &*section.config);
        let mapping =
            ImageMapping::new(core, vocabulary, config, section.map(|section| section.cursor));
        (self.validate)(&mapping, &mut errors);
        errors.into_found()
    }

    /// Runs the additional update checks on the old and new `providerConfig`. An undecodable old
    /// config is treated as absent.
    ///
    /// # Errors
    /// Fails without further validation if `providerConfig` cannot be decoded.
    pub fn validate_update<'t>(
        &self,
        old: Option<&ProviderConfigSection<'t>>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Result<Vec<WebhookError<'t>>, Undecodable> {
        require_decodable(section, Webhook::Validator)?;
        Ok(self.update_faults(old, section))
    }

    /// Returns the update validation errors, ignoring any decoding failure.
    #[must_use]
    pub fn update_faults<'t>(
        &self,
        old: Option<&ProviderConfigSection<'t>>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Vec<WebhookError<'t>> {
        let mut errors = WebhookErrors::default();
        let old = old.filter(|old| old.undecodable(Webhook::Validator).is_none());
        if let (Some(validate), Some(old), Some(section)) = (self.checks.update, old, section) {
            validate(old.cursor, section.cursor, &mut errors);
        }
        errors.into_found()
    }

    /// Returns the field error type that the API server reports, or `None` if no webhook reports a
    /// field error.
    #[must_use]
    pub fn error_type(&self, kind: &WebhookErrorKind<'_>) -> Option<ErrorType> {
        (self.checks.judge == ValidatingComponent::Webhook).then(|| kind.error())
    }

    /// Applies the mutating webhook to a NamespacedCloudProfile, given the parent's capability
    /// definitions.
    ///
    /// # Errors
    /// Fails if `providerConfig` cannot be decoded, which rejects the request.
    pub fn mutate_child<'t>(
        &self,
        core: &mut CloudProfile<'t>,
        vocabulary: &Vocabulary<'_>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Result<(), Undecodable> {
        if let (Some(derive), Some(decoded)) = (self.derive, section) {
            require_decodable(section, Webhook::Mutator)?;
            if !vocabulary.is_empty() {
                derive::overwrite_flavors(core, &decoded.config, derive);
            }
        }
        Ok(())
    }

    /// Runs the validating webhook on a NamespacedCloudProfile in its parent's format.
    ///
    /// # Errors
    /// Fails without further validation if `providerConfig` cannot be decoded.
    pub fn validate_child<'t>(
        &self,
        core: &CloudProfile<'t>,
        parent: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Result<Vec<WebhookError<'t>>, Undecodable> {
        if self.validate_child.is_some() {
            require_decodable(section, Webhook::Validator)?;
        }
        Ok(self.child_faults(core, parent, vocabulary, section))
    }

    /// Returns the validation errors, ignoring any decoding failure.
    #[must_use]
    pub fn child_faults<'t>(
        &self,
        core: &CloudProfile<'t>,
        parent: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: Option<&ProviderConfigSection<'t>>,
    ) -> Vec<WebhookError<'t>> {
        let Some(validate) = self.validate_child else {
            return Vec::new();
        };
        let mut config = section.map_or_else(
            || child::no_config(core.at),
            |section| ProviderImages::clone(&section.config),
        );
        if let Some(convert) = self.convert {
            convert(&mut config, !vocabulary.is_empty());
        }
        let mut errors = WebhookErrors::default();
        let mapping =
            ImageMapping::new(core, vocabulary, &config, section.map(|section| section.cursor));
        validate(&NamespacedProfileConfig::new(mapping, parent), &mut errors);
        errors.into_found()
    }

    /// Returns the errors that the webhook would report for a CloudProfile but misses in a
    /// NamespacedCloudProfile.
    #[must_use]
    pub fn unchecked_in_child<'t>(
        &self,
        core: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
        section: &ProviderConfigSection<'t>,
    ) -> Vec<WebhookError<'t>> {
        let mut errors = WebhookErrors::default();
        if let Some(check) = self.checks.unchecked_in_child {
            let mapping =
                ImageMapping::new(core, vocabulary, &section.config, Some(section.cursor));
            check(&mapping, &mut errors);
        }
        errors.into_found()
    }

    /// Whether the extension handles NamespacedCloudProfiles.
    #[must_use]
    pub fn sees_children(&self) -> bool {
        self.merge != VersionMergeStrategy::Never
    }

    /// Merges a child's `providerConfig` into its parent's, marking the parent's spans as external.
    #[must_use]
    pub fn merged<'t>(
        &self,
        parent: &ProviderImages<'t>,
        child: &ProviderImages<'t>,
        vocabulary: &Vocabulary<'_>,
    ) -> ProviderImages<'t> {
        let mut child = child.clone();
        if let Some(convert) = self.convert {
            convert(&mut child, !vocabulary.is_empty());
        }
        merge::merge_images(self.merge, parent, &child)
    }
}

/// Fails if there is a `providerConfig` and the webhook cannot decode it.
fn require_decodable(
    section: Option<&ProviderConfigSection<'_>>,
    webhook: Webhook,
) -> Result<(), Undecodable> {
    section.and_then(|section| section.undecodable(webhook)).map_or(Ok(()), Err)
}

pub static ALL: &[&Provider] = &[
    &alicloud::PROVIDER,
    &aws::PROVIDER,
    &azure::PROVIDER,
    &equinixmetal::PROVIDER,
    &gcp::PROVIDER,
    &hcloud::PROVIDER,
    &ionos::PROVIDER,
    &ironcore::PROVIDER,
    &ironcore_metal::PROVIDER,
    &kubevirt::PROVIDER,
    &local::PROVIDER,
    &metal::PROVIDER,
    &openstack::PROVIDER,
    &stackit::PROVIDER,
    &vsphere::PROVIDER,
];

/// Looks up a provider by name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Provider> {
    ALL.iter().copied().find(|provider| provider.name == name)
}

static SPEC: Path<'static> = Path::new("spec");
static PROVIDER_CONFIG: Path<'static> = SPEC.field("providerConfig");
static IMAGES: Path<'static> = PROVIDER_CONFIG.field("machineImages");
/// The path `spec.machineImages`.
static CORE_IMAGES: Path<'static> = SPEC.field("machineImages");

/// Whether a capability replaces a legacy field, so that a migration adds it automatically.
pub fn is_built_in(capability: &str) -> bool {
    capability == ARCHITECTURE || capability == azure::NETWORKING
}
