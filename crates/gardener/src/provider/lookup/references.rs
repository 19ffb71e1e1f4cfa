//! Lists the image references of a `providerConfig` entry, in both formats.

use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::version::Version;
use cpcap_base::yaml::template;

use crate::capability::{ARCHITECTURE, Vocabulary, declared_values};
use crate::provider::config::{
    ArchitectureAt, ImageReference, ProviderFieldNames, ProviderFlavor, ProviderVersion,
    RegionMapping,
};

/// A non-empty image reference, and the machines that get it.
#[derive(Clone, Copy, Debug)]
pub struct ReferenceUse<'t> {
    pub field: &'static str,
    pub artifact: Spanned<&'t str>,
    /// Empty for a global image.
    pub region: &'t str,
    /// `None` unless there is exactly one.
    pub architecture: Option<&'t str>,
}

impl ReferenceUse<'_> {
    /// Whether the reference always stands for the same build, unlike a name or an alias.
    pub fn is_pinned(&self, fields: &ProviderFieldNames) -> bool {
        fields.of_one_architecture.contains(&self.field) && !self.is_alias()
    }

    /// Whether the reference is meant to stand for one build after another.
    pub fn is_alias(&self) -> bool {
        let reference = *self.artifact;
        let tail = reference.rsplit([':', '/']).next().unwrap_or_default();
        // A gallery image without a version stands for the latest one.
        let is_gallery_image = reference.starts_with('/') && {
            let path = reference.to_ascii_lowercase();
            path.contains("galleries/") && !path.contains("/versions/")
        };
        tail.eq_ignore_ascii_case("latest")
            || reference.contains("/family/")
            || is_gallery_image
            || template(reference).is_some()
    }

    /// Whether the ID exists in only one region: an AMI, or a custom image on Alibaba Cloud. Regions
    /// of OpenStack can share an image service.
    pub fn is_regional(&self) -> bool {
        !self.region.is_empty() && (self.field == "ami" || self.artifact.starts_with("m-"))
    }
}

pub fn list_references<'t>(
    fields: &ProviderFieldNames,
    vocabulary: &Vocabulary<'t>,
    version: &ProviderVersion<'t>,
) -> Vec<ReferenceUse<'t>> {
    let mut uses = Vec::with_capacity(version.regions.len());
    let mut add =
        |references: &[ImageReference<'t>],
         regions: &[RegionMapping<'t>],
         architecture_in: &dyn Fn(Option<&RegionMapping<'t>>) -> Option<&'t str>| {
            let global =
                references.iter().map(|reference| (Some(reference.field), reference.value, None));
            let regional =
                regions.iter().map(|region| (fields.in_region, region.reference, Some(region)));
            for (field, artifact, region) in global.chain(regional) {
                if let Some(field) = field
                    && !artifact.is_empty()
                {
                    uses.push(ReferenceUse {
                        field,
                        artifact,
                        region: region.map_or("", |region| *region.name),
                        architecture: architecture_in(region),
                    });
                }
            }
        };
    add(&version.references, &version.regions, &|region| match (fields.architecture, region) {
        (ArchitectureAt::Version, _) => Some(version.architecture()),
        (ArchitectureAt::Region, Some(region)) => Some(region.architecture()),
        (ArchitectureAt::Region, None) | (ArchitectureAt::Nowhere, _) => None,
    });
    for flavor in version.flavors.iter() {
        let only = find_only_architecture(vocabulary, flavor);
        add(&flavor.references, &flavor.regions, &|_| only);
    }
    uses
}

/// Whether two versions differ in more than a suffix. Variants of a release can share an image.
pub fn are_different_releases(first: &str, second: &str) -> bool {
    let parse =
        |text| Version::parse(text).map(|parsed| (parsed.major, parsed.minor, parsed.patch));
    first != second && matches!((parse(first), parse(second)), (Some(a), Some(b)) if a != b)
}

fn find_only_architecture<'t>(
    vocabulary: &Vocabulary<'t>,
    flavor: &ProviderFlavor<'t>,
) -> Option<&'t str> {
    let values = vocabulary
        .defaulted(&flavor.capabilities, ARCHITECTURE)
        .unwrap_or_else(|| declared_values(&flavor.capabilities, ARCHITECTURE));
    match values {
        [only] => Some(only.value),
        _ => None,
    }
}
