//! The Shoot webhooks of provider and network extensions, and of add-ons. Each is one [`Extension`]:
//! how it decodes its configurations, and a hook that runs its checks in the webhook's order.

mod addons;
mod alicloud;
mod aws;
mod azure;
mod calico;
mod cilium;
mod decoding;
mod existing_network;
mod gcp;
mod ironcore;
mod metal;
mod openstack;
mod shared;
mod stackit;

use super::context::ValidationContext;
use super::field::ShootField;
use super::violation::ValidationPhase;
use crate::field_support::DecodedSection;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::schema::Type;
use cpcap_base::model::schema::extensions::find_kind;
use decoding::{ConfigDecoder, MovedField};

pub(super) use addons::run_addons;
pub use decoding::ConfigSection;

static EXTENSIONS: &[&Extension] = &[
    &alicloud::EXTENSION,
    &aws::EXTENSION,
    &azure::EXTENSION,
    &calico::EXTENSION,
    &cilium::EXTENSION,
    &gcp::EXTENSION,
    &ironcore::EXTENSION,
    &ironcore::METAL_EXTENSION,
    &metal::EXTENSION,
    &openstack::EXTENSION,
    &stackit::EXTENSION,
];

/// What an extension's webhooks do with a Shoot.
pub struct Extension {
    /// The value of `spec.provider.type`, `spec.networking.type` or `spec.extensions[].type`.
    pub name: &'static str,
    pub api_version: &'static str,
    decoders: &'static [ConfigDecoder],
    moved_fields: &'static [MovedField],
    /// Runs the checks. Returns whether the webhook stops before it looks up machine images.
    validate: fn(&ValidationContext<'_, '_>, &'static Extension) -> bool,
    validates_workerless: bool,
    /// Whether an add-on's webhook also checks the update that disables it.
    validates_disabling: bool,
    /// Whether the mutator fills in `spec.networking.type`.
    pub(super) defaults_network_type: bool,
    /// The field of a NetworkConfig that the mutator may replace before it is decoded.
    replaced_network_field: fn(ShootField<'_>) -> Option<&'static str>,
}

impl Extension {
    const DEFAULTS: Self = Self {
        name: "",
        api_version: "",
        decoders: &[],
        moved_fields: &[],
        validate: |_, _| false,
        validates_workerless: false,
        validates_disabling: false,
        defaults_network_type: false,
        replaced_network_field: |_| None,
    };

    /// The provider and network extensions.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        EXTENSIONS.iter().copied()
    }

    pub fn find_provider(name: &str) -> Option<&'static Self> {
        Self::all().find(|extension| extension.name == name && !extension.is_network())
    }

    /// The provider extension whose webhooks run.
    pub(super) fn for_provider(context: &ValidationContext<'_, '_>) -> Option<&'static Self> {
        context.request.provider.and_then(Self::find_provider)
    }

    pub fn find_network(name: &str) -> Option<&'static Self> {
        Self::all().find(|extension| extension.name == name && extension.is_network())
    }

    pub fn is_network(&self) -> bool {
        self.decoder(ConfigSection::Network).is_some()
    }

    /// The configurations that the extension decodes.
    pub fn sections(&self) -> impl Iterator<Item = ConfigSection> {
        self.decoders.iter().map(|decoder| decoder.section)
    }

    pub fn schema(&self, section: ConfigSection) -> Option<&'static Type> {
        let is_decoded = self.sections().any(|decoded| decoded.kind() == section.kind());
        if is_decoded { find_kind(self.name, section.kind()) } else { None }
    }

    /// Describes the configuration at `path`.
    pub(crate) fn decoded_section(
        &self,
        section: ConfigSection,
        path: FieldPath,
    ) -> Option<DecodedSection> {
        Some(DecodedSection { path, schema: self.schema(section)?, extension: Some(self.name) })
    }

    /// Whether an unknown field in a configuration is an error rather than a warning.
    pub fn rejects_unknown_fields(&self, section: ConfigSection) -> bool {
        self.decoder(section).is_some_and(|decoder| decoder.unknown_field.is_rejection())
    }

    /// Whether a configuration has no header, and may have any field, in any case.
    pub fn reads_plain_json(&self, section: ConfigSection) -> bool {
        self.decoder(section).is_some_and(|decoder| decoder.is_plain_json)
    }

    fn decoder(&self, section: ConfigSection) -> Option<&'static ConfigDecoder> {
        self.decoders.iter().find(|decoder| decoder.section == section)
    }

    fn run(&'static self, context: &ValidationContext<'_, '_>) -> bool {
        let collector = context.collector;
        collector.begin(ValidationPhase::ProviderValidation);
        collector.isolate(|| {
            (self.validates_workerless || !context.new.is_workerless())
                && (self.validate)(context, self)
        })
    }
}

/// Returns whether the provider's webhook stops before it looks up machine images.
pub(super) fn run_webhooks(context: &ValidationContext<'_, '_>) -> bool {
    let stopped_early =
        Extension::for_provider(context).is_some_and(|provider| provider.run(context));
    // Without provider rules, no extension is assumed to be installed.
    let plugin = context.new.networking.get("type");
    if context.request.provider.is_some()
        && !plugin.is_unknown()
        && let Some(network) = Extension::find_network(plugin.text())
    {
        network.run(context);
    }
    run_addons(context);
    stopped_early
}

/// A provider-specific section of `spec.provider`.
#[derive(Clone, Copy, Debug)]
pub struct ShootConfigType {
    pub field: &'static str,
    pub kind: &'static str,
    pub schema: &'static Type,
}

/// The infrastructure and control plane configuration types of a provider, if they are known.
#[must_use]
pub fn shoot_config_types(provider: &str) -> Option<[ShootConfigType; 2]> {
    let extension = Extension::find_provider(provider)?;
    let describe = |section: ConfigSection| {
        Some(ShootConfigType {
            field: section.field(),
            kind: section.kind(),
            schema: extension.schema(section)?,
        })
    };
    Some([describe(ConfigSection::Infrastructure)?, describe(ConfigSection::ControlPlane)?])
}
