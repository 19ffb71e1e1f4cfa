//! Traces the flavors and architectures of an override back to the fields of its manifest. The provider
//! extension and the API server derive either from the other, or from `providerConfig`.

use cpcap_base::model::cloudprofile::{CloudProfile, MachineImage, MachineImageVersion};
use cpcap_base::source::Span;
use cpcap_gardener::apply::field_at;

use super::view::NamespacedView;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SourceField {
    Architectures,
    CapabilityFlavors,
    /// The entry for the version in `providerConfig`.
    ProviderConfig,
}

impl SourceField {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Architectures => "architectures",
            Self::CapabilityFlavors => "capabilityFlavors",
            Self::ProviderConfig => "providerConfig",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct ValueSource {
    pub field: SourceField,
    pub span: Span,
}

/// What the manifest has to lose so that each field is empty. Neither list is empty.
pub(super) struct OverrideOrigins {
    pub architectures: Vec<ValueSource>,
    pub flavors: Vec<ValueSource>,
}

impl OverrideOrigins {
    pub(super) fn find(
        own: &NamespacedView<'_>,
        image: &MachineImage<'_>,
        version: &MachineImageVersion<'_>,
    ) -> Self {
        let written = find_entry(&own.child.spec, version).unwrap_or(version);
        let source = |field, span| ValueSource { field, span };
        let architectures = source(SourceField::Architectures, written.architectures.span);
        let mut flavors = Vec::new();
        if !written.capability_flavors.is_empty() {
            flavors.push(source(SourceField::CapabilityFlavors, written.capability_flavors.span));
        }
        // The webhook has run on the prepared profile, but the API server's conversion has not.
        let has_flavors = find_entry(&own.prepared.profile, version)
            .is_some_and(|prepared| !prepared.capability_flavors.is_empty());
        if has_flavors && own.rewriting.is_some() {
            let mapping = find_mapping(own, *image.name, *version.version());
            flavors.extend(mapping.map(|span| source(SourceField::ProviderConfig, span)));
        }
        if flavors.is_empty() {
            flavors.push(architectures);
        }
        let has_architectures = !written.architectures.is_empty();
        Self {
            architectures: if has_architectures { vec![architectures] } else { flavors.clone() },
            flavors,
        }
    }
}

/// Finds the entry that was read from the same place as `version`.
fn find_entry<'p, 't>(
    profile: &'p CloudProfile<'t>,
    version: &MachineImageVersion<'_>,
) -> Option<&'p MachineImageVersion<'t>> {
    let mut versions = profile.machine_images.iter().flat_map(|image| image.versions.iter());
    versions.find(|entry| entry.version().span == version.version().span)
}

fn find_mapping(own: &NamespacedView<'_>, image: &str, version: &str) -> Option<Span> {
    let images =
        field_at(own.item.cursor(), "spec.providerConfig.machineImages").list(|entry| entry);
    let images = images.value.into_iter().filter(|entry| *entry.field("name").string() == image);
    let mut versions = images.flat_map(|entry| {
        entry.field("versions").list(|entry| entry.field("version").string()).value
    });
    versions.find(|mapped| **mapped == version).map(|mapped| mapped.span)
}
