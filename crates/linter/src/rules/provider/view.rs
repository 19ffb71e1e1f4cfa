//! The input of provider rules.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use cpcap_analysis::resolution::parents::ParentProfile;
use cpcap_base::config::Settings;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::source::Span;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::flavor_map::{FlavorMap, MapEvidence};
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::provider::config::{ProviderImage, ProviderVersion};
use cpcap_gardener::provider::fault::WebhookError;
use cpcap_gardener::provider::lookup::Catalog;
use cpcap_gardener::provider::part::{ProviderConfigSection, Undecodable};

/// A CloudProfile or NamespacedCloudProfile and its `providerConfig`.
#[derive(Debug)]
pub struct ProviderConfigView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The provider and the decoded `providerConfig`.
    pub provided: &'a ProfileExtension<'a>,
    /// Why the validating webhook cannot decode `providerConfig`, if it cannot.
    pub undecodable: Option<Undecodable>,
    /// The errors that the validating webhook reports, or would report.
    pub faults: &'a [WebhookError<'a>],
    /// The spec after the mutating webhook. A NamespacedCloudProfile is converted to its parent's
    /// format.
    pub core: &'a CloudProfile<'a>,
    /// The spec as written.
    pub written: &'a CloudProfile<'a>,
    /// The profile after the mutating webhook, if that changed it.
    pub mutated: Option<&'a CloudProfile<'a>>,
    /// The capability definitions, which a NamespacedCloudProfile inherits.
    pub vocabulary: &'a Vocabulary<'a>,
    /// The effective provider images, merged with the parent's for a NamespacedCloudProfile.
    pub artifacts: &'a ProfileImageReferences<'a>,
    /// The effective profile, merged with the parent for a NamespacedCloudProfile.
    pub whole: &'a CloudProfile<'a>,
    /// The matcher of the same profile.
    pub matcher: &'a Matcher<'a, 'a>,
    /// The parent of a NamespacedCloudProfile.
    pub parent: Option<&'a ParentProfile<'a>>,
    /// The settings of the run.
    pub settings: &'a Settings,
}

impl<'a> ProviderConfigView<'a> {
    /// The provider's display name.
    pub(crate) fn title(&self) -> &'static str {
        self.provided.provider.title
    }

    /// The object's own `providerConfig`.
    pub(super) fn config(&self) -> Option<&'a ProviderConfigSection<'a>> {
        self.provided.part.as_ref()
    }

    /// The `providerConfig` of a CloudProfile, unless it is of another kind.
    pub(super) fn cloud_profile_config(&self) -> Option<Cursor<'a>> {
        let section = self.config()?;
        (self.parent.is_none() && !section.is_foreign()).then_some(section.cursor)
    }

    /// The images in the object's own `providerConfig`.
    pub(super) fn images(&self) -> &'a [ProviderImage<'a>] {
        self.config().map_or(&[], |section| &section.config.images)
    }

    /// The version entries of these images, each with its (image, version) indices.
    pub(super) fn entries(
        &self,
    ) -> impl Iterator<Item = ((usize, usize), &'a ProviderImage<'a>, &'a ProviderVersion<'a>)> + use<'a>
    {
        let section = self.config().into_iter();
        section.flat_map(|section| section.config.entries())
    }

    /// Whether the object's own `providerConfig` lists the image.
    pub(super) fn maps_image(&self, name: &str) -> bool {
        self.images().iter().any(|image| *image.name == name)
    }

    /// The regions of the effective profile.
    pub(super) fn region_names(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.whole.regions.iter().map(|region| *region.name)
    }

    /// The span of a region's name in the effective profile.
    pub(super) fn find_region(&self, name: &str) -> Option<Span> {
        Some(self.whole.regions.iter().find(|region| *region.name == name)?.name.span)
    }

    /// The regions in which provider images are looked up: one unnamed region if images are global.
    pub(super) fn lookup_regions(&self, catalog: &Catalog<'_, '_>) -> Vec<&'a str> {
        if catalog.is_regional() { self.region_names().collect() } else { vec![""] }
    }

    /// Maps the effective profile in the [`Self::lookup_regions`].
    pub(super) fn flavor_map<'c>(&self, catalog: &'c Catalog<'c, 'a>) -> FlavorMap<'c, 'a> {
        FlavorMap::new(
            self.matcher,
            MapEvidence::for_selection(Some(catalog)),
            self.lookup_regions(catalog),
        )
    }

    /// The spans of the flavors in `spec.machineImages`. Those that the mutating webhook has copied
    /// point into `providerConfig`.
    pub(super) fn flavor_spans(&self) -> BTreeSet<Span> {
        let versions = self.core.machine_images.iter().flat_map(|image| image.versions.iter());
        let flavors = versions.flat_map(|version| version.capability_flavors.iter());
        flavors.map(|flavor| flavor.at).collect()
    }
}
