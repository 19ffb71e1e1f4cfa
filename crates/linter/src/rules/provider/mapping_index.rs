//! Indexes `providerConfig` and `spec.machineImages` by name, so that messages can explain how they
//! differ. The validation itself is in `gardener::provider`.

use std::cell::{Cell, OnceCell};
use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::{Capabilities, Flavor as CoreFlavor, MachineImageVersion};
use cpcap_base::model::path::{FieldPath, PathStep, element};
use cpcap_base::model::shape::{ActualValue, ShapeKind, ShapeProblem};
use cpcap_base::model::version::Version as ParsedVersion;
use cpcap_base::source::Span;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::provider::config::{ProviderFlavor, ProviderImage, ProviderVersion};
use cpcap_gardener::provider::fault::ImageVersionName;
use cpcap_gardener::provider::mapping::{
    ImageMapping, MappedImage, VersionsByName, index_versions,
};

use crate::rules::capability::misspelled_definition::Misspellings;
use crate::rules::{ProviderConfigView, messages};

use super::names;

/// Maximum number of flavors searched for the closest match.
const MAX_FLAVORS: usize = 100;
/// Maximum number of names listed.
const NAMED: usize = 5;
/// Maximum number of findings per profile that show the closest match.
const MAX_EXPLAINED: usize = 200;

/// The versions of a `providerConfig` image, keyed by parsed version.
type Spellings<'a> = BTreeMap<ParsedVersion<'a>, &'a ProviderVersion<'a>>;

pub(super) struct MappingIndex<'a> {
    images: &'a [ProviderImage<'a>],
    vocabulary: &'a Vocabulary<'a>,
    mapping: Option<ImageMapping<'a, 'a>>,
    core: VersionsByName<'a, 'a>,
    parent: VersionsByName<'a, 'a>,
    /// The `providerConfig` images with undecodable parts, whose entries may only appear to be
    /// missing.
    unreadable: BTreeSet<&'a str>,
    /// Whether an entire image may be undecodable.
    has_undecodable_image: bool,
    /// The versions in `spec.machineImages` with undecodable flavors.
    undecodable_flavors: BTreeSet<(&'a str, &'a str)>,
    /// Whether the capability definitions have undecodable parts.
    has_undecodable_vocabulary: bool,
    /// The flavors that the mutating webhook copied into `spec.machineImages`.
    copied: BTreeSet<Span>,
    /// Built on first use, keyed by image.
    spellings: OnceCell<BTreeMap<Span, Spellings<'a>>>,
    /// The number of findings that have shown a closest match.
    explained: Cell<usize>,
    pub misspellings: Misspellings<'a>,
}

impl<'a> MappingIndex<'a> {
    pub(super) fn new(view: &ProviderConfigView<'a>) -> Self {
        let section = view.config();
        let is_mutated = view.provided.provider.derive.is_some() && !view.vocabulary.is_empty();
        let problem_paths = || view.item.shape.iter().map(|problem| &problem.field);
        let parent = view.parent.map(|parent| index_versions(&parent.profile));
        let mut index = Self {
            images: view.images(),
            misspellings: Misspellings::new(view.core),
            vocabulary: view.vocabulary,
            mapping: section.map(|section| {
                ImageMapping::new(view.core, view.vocabulary, &section.config, None)
            }),
            core: index_versions(view.core),
            parent: parent.unwrap_or_default(),
            unreadable: BTreeSet::new(),
            has_undecodable_image: false,
            undecodable_flavors: problem_paths()
                .filter_map(|path| find_flavor_owner(view, path))
                .collect(),
            has_undecodable_vocabulary: problem_paths()
                .any(|path| path.after(["spec", "machineCapabilities"]).is_some()),
            copied: if is_mutated { view.flavor_spans() } else { BTreeSet::new() },
            spellings: OnceCell::new(),
            explained: Cell::new(0),
        };
        // A scalar of the wrong type is still readable.
        let hides_content = |problem: &&ShapeProblem| match &problem.kind {
            ShapeKind::WrongType { found: ActualValue::List | ActualValue::Map, .. }
            | ShapeKind::UnknownField { .. } => true,
            _ => problem.field == "spec.providerConfig",
        };
        let problems = section.map_or(&[][..], |section| &section.problems);
        for problem in problems.iter().filter(hides_content) {
            let image = names::enclosing_entries(view, &problem.field).image;
            if let Some(image) = image.filter(|image| !image.name.is_empty()) {
                index.unreadable.insert(*image.name);
            } else if let Some(steps) = problem.field.after(["spec", "providerConfig"]) {
                // The problem affects `providerConfig` itself, `machineImages`, or a possibly
                // misspelled top-level key.
                let names = steps.iter().filter_map(PathStep::name);
                index.has_undecodable_image |=
                    names.clone().count() < 2 || names.take(1).eq(["machineImages"]);
            }
        }
        index
    }

    /// Whether the image was fully decoded, so that a missing entry really is missing.
    pub(super) fn is_decoded(&self, key: ImageVersionName<'_>) -> bool {
        !(self.unreadable.contains(key.image)
            || self.has_undecodable_image && self.image(key).is_none())
    }

    /// Whether the image, its flavors in `spec.machineImages` and the capability definitions were
    /// fully decoded.
    pub(super) fn are_flavors_decoded(&self, key: ImageVersionName<'_>) -> bool {
        self.is_decoded(key)
            && !self.has_undecodable_vocabulary
            && !self.undecodable_flavors.contains(&key.key())
    }

    /// Whether the webhook copied this flavor into `spec.machineImages`, where core validation
    /// already reports its errors.
    pub(super) fn is_copied(&self, flavor: Option<&ProviderFlavor<'_>>) -> bool {
        flavor.is_some_and(|flavor| self.copied.contains(&flavor.at))
    }

    /// Takes one unit from the budget for closest matches, and returns whether any was left.
    pub(super) fn spend_explanation(&self) -> bool {
        self.explained.set(self.explained.get() + 1);
        self.explained.get() <= MAX_EXPLAINED
    }

    /// Returns the first `providerConfig` version that parses to the same version.
    pub(super) fn equivalent_version(
        &self,
        image: &ProviderImage<'_>,
        version: &str,
    ) -> Option<&'a ProviderVersion<'a>> {
        let spellings = self.spellings.get_or_init(|| {
            self.images.iter().map(|image| (image.at, index_spellings(image))).collect()
        });
        spellings.get(&image.at)?.get(&ParsedVersion::parse(version)?).copied()
    }

    /// The effective mapping of an image.
    fn mapped(&self, key: ImageVersionName<'_>) -> Option<MappedImage<'_, 'a>> {
        self.mapping.as_ref()?.image(key.image)
    }

    /// The effective `providerConfig` entry of an image. The last duplicate wins.
    pub(super) fn image(&self, key: ImageVersionName<'_>) -> Option<&ProviderImage<'a>> {
        Some(self.mapped(key)?.image)
    }

    /// The entries of a version in the effective image.
    pub(super) fn entries(&self, key: ImageVersionName<'_>) -> Vec<&ProviderVersion<'a>> {
        self.mapped(key).map_or_else(Vec::new, |mapped| mapped.entries(key.version).collect())
    }

    /// The version in `spec.machineImages`.
    pub(super) fn core(&self, key: ImageVersionName<'_>) -> Option<&'a MachineImageVersion<'a>> {
        self.core.get(&key.key()).copied()
    }

    /// The version of the parent.
    pub(super) fn parent(&self, key: ImageVersionName<'_>) -> Option<&'a MachineImageVersion<'a>> {
        self.parent.get(&key.key()).copied()
    }

    /// Returns the most similar `providerConfig` flavor, and a description of the difference.
    pub(super) fn find_closest_mapped(
        &self,
        key: ImageVersionName<'_>,
        flavor: &Capabilities<'a>,
    ) -> Option<(&ProviderFlavor<'a>, String)> {
        let mapping = self.mapping.as_ref()?;
        let row = mapping.layout.row(flavor);
        let flavors = self.entries(key).into_iter().flat_map(|entry| entry.flavors.iter());
        let distance =
            |other: &&ProviderFlavor<'a>| mapping.layout.differing(&row, &mapping.row(other)).len();
        let nearest = flavors.take(MAX_FLAVORS).min_by_key(distance)?;
        Some((nearest, self.describe_difference(flavor, &nearest.capabilities)))
    }

    /// Returns the most similar flavor in `spec.machineImages`, and a description of the
    /// difference.
    pub(super) fn find_closest_listed(
        &self,
        key: ImageVersionName<'_>,
        flavor: &Capabilities<'a>,
    ) -> Option<(&'a CoreFlavor<'a>, String)> {
        let layout = &self.mapping.as_ref()?.layout;
        let row = layout.row(flavor);
        let nearest =
            self.core(key)?.capability_flavors.iter().take(MAX_FLAVORS).min_by_key(|other| {
                layout.differing(&row, &layout.row(&other.capabilities)).len()
            })?;
        Some((nearest, self.describe_difference(flavor, &nearest.capabilities)))
    }

    /// Describes how `other` differs from `wanted`. Empty if they are equal.
    fn describe_difference(&self, wanted: &Capabilities<'a>, other: &Capabilities<'a>) -> String {
        let Some(mapping) = &self.mapping else {
            return String::new();
        };
        let layout = &mapping.layout;
        let values = |map: &Capabilities<'a>, name: &str| {
            let values = self.vocabulary.defaulted(map, name).unwrap_or_default();
            if values.is_empty() {
                "none".to_owned()
            } else {
                messages::quoted_short_list(values.iter().map(|value| value.value), NAMED)
            }
        };
        let differing = layout.differing(&layout.row(wanted), &layout.row(other));
        let describe = |capability: &usize| {
            let name = layout.name(*capability);
            format!(
                "for {} it has {} instead of {}",
                messages::quoted(name),
                values(other, name),
                values(wanted, name)
            )
        };
        let mut shown: Vec<String> = differing.iter().take(NAMED).map(describe).collect();
        if differing.len() > NAMED {
            shown.push("and so on".to_owned());
        }
        shown.join(", ")
    }
}

fn index_spellings<'a>(image: &'a ProviderImage<'a>) -> Spellings<'a> {
    let mut spellings = BTreeMap::new();
    for version in image.versions.iter() {
        let written = *version.version;
        let written = written.trim_prefix('v');
        if let Some(parsed) = ParsedVersion::parse(written) {
            spellings.entry(parsed).or_insert(version);
        }
    }
    spellings
}

/// Returns the image and version if the path points into its flavors.
fn find_flavor_owner<'a>(
    view: &ProviderConfigView<'a>,
    path: &FieldPath,
) -> Option<(&'a str, &'a str)> {
    let (image, steps) = element(path.after(["spec"])?, "machineImages")?;
    let (version, steps) = element(steps, "versions")?;
    let image = view.written.machine_images.get(image)?;
    (steps.first()?.name()? == "capabilityFlavors")
        .then_some((*image.name, *image.versions.get(version)?.version()))
}
