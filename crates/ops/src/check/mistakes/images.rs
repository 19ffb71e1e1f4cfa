//! Compares the provider images that a change adds with those of the other landscapes.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::messages::{self, image_version, pluralize, quoted};
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::config::ProviderRules;
use cpcap_base::finding::Finding;
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::template;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::provider::lookup::references::{
    ReferenceUse, are_different_releases, list_references,
};
use cpcap_linter::rules::FindingBuilder;
use cpcap_linter::rules::change::landscape_mismatch;

use super::build_warning;
use super::landscapes::{LandscapeProfile, ProfileManifest};

/// What a reference is selected by. The flavors of one architecture share a slot.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct ImageSlot<'a> {
    image: &'a str,
    version: &'a str,
    region: &'a str,
    architecture: Option<&'a str>,
    field: &'static str,
}

#[derive(Clone, Copy)]
struct MappedImage<'a> {
    slot: ImageSlot<'a>,
    usage: ReferenceUse<'a>,
    /// The indices of the image and the version in `providerConfig`.
    position: (usize, usize),
    is_pinned: bool,
    /// Whether the base lacks it.
    is_new: bool,
}

struct ImageIndex<'a> {
    profile: LandscapeProfile<'a>,
    images: Vec<MappedImage<'a>>,
    by_slot: HashMap<ImageSlot<'a>, Vec<MappedImage<'a>>>,
    by_reference: HashMap<&'a str, Vec<MappedImage<'a>>>,
}

/// Another landscape, and the regions in which it usually has the same provider images.
struct OtherLandscape<'a> {
    index: ImageIndex<'a>,
    shared_regions: HashSet<&'a str>,
}

/// An entry of another landscape that contradicts a new one.
struct Mismatch<'a> {
    added: MappedImage<'a>,
    other: MappedImage<'a>,
    profile: LandscapeProfile<'a>,
}

/// Returns one warning for each version whose new references another landscape contradicts.
pub(super) fn compare_images<'a>(
    profile: &LandscapeProfile<'a>,
    others: &[LandscapeProfile<'a>],
) -> Vec<Finding> {
    let edited = ImageIndex::new(*profile);
    if !edited.images.iter().any(|image| image.is_new) {
        return Vec::new();
    }
    let others = others.iter().map(|other| {
        let index = ImageIndex::new(*other);
        OtherLandscape { shared_regions: edited.find_shared_regions(&index), index }
    });
    let others: Vec<_> = others.collect();
    let added = edited.images.iter().filter(|image| image.is_new);
    let mismatches = added.filter_map(|image| {
        let mismatch = find_mismatch(*image, &edited, &others)?;
        Some(((image.slot.image, image.slot.version), mismatch))
    });
    let warn = |(_, mismatches): (_, Vec<Mismatch<'_>>)| {
        let first = mismatches.first()?;
        let report = first.report(mismatches.len());
        build_warning(&landscape_mismatch::RULE, profile.new.item, report)
    };
    group_by_key(mismatches).into_iter().filter_map(warn).collect()
}

/// What a landscape has deployed outranks what the change adds. Otherwise, the majority is right.
fn find_mismatch<'a>(
    added: MappedImage<'a>,
    index: &ImageIndex<'a>,
    others: &[OtherLandscape<'a>],
) -> Option<Mismatch<'a>> {
    let mut agreeing = 1;
    let mut mismatches = Vec::new();
    for other in others {
        match other.index.find(&added) {
            Some(same) if !same.is_new => return None,
            Some(_) => agreeing += 1,
            None => mismatches.extend(other.find_contradiction(added, index)),
        }
    }
    let deployed = mismatches.iter().position(|mismatch| !mismatch.other.is_new);
    let position = deployed.or_else(|| (mismatches.len() >= agreeing).then_some(0))?;
    Some(mismatches.swap_remove(position))
}

impl<'a> ImageIndex<'a> {
    fn new(profile: LandscapeProfile<'a>) -> Self {
        let rules = &profile.settings.provider_rules;
        let old = profile.old.iter().flat_map(|old| list_images(*old, rules));
        let old: HashSet<_> = old.map(|old| (old.slot, *old.usage.artifact)).collect();
        let mut images = list_images(profile.new, rules);
        let mut by_slot: HashMap<_, Vec<_>> = HashMap::new();
        let mut by_reference: HashMap<_, Vec<_>> = HashMap::new();
        for image in &mut images {
            let reference = *image.usage.artifact;
            image.is_new = !old.contains(&(image.slot, reference));
            by_slot.entry(image.slot).or_default().push(*image);
            by_reference.entry(reference).or_default().push(*image);
        }
        Self { profile, images, by_slot, by_reference }
    }

    /// The entry with the same reference in the same slot.
    fn find(&self, image: &MappedImage<'a>) -> Option<&MappedImage<'a>> {
        self.by_slot
            .get(&image.slot)?
            .iter()
            .find(|entry| *entry.usage.artifact == *image.usage.artifact)
    }

    /// Landscapes in different accounts have different IDs for every version, which is no mistake.
    fn find_shared_regions(&self, other: &Self) -> HashSet<&'a str> {
        let mut balance: HashMap<&str, isize> = HashMap::new();
        for image in &self.images {
            let change = match other.find(image) {
                Some(_) => 1,
                None if image.is_new || !other.by_slot.contains_key(&image.slot) => 0,
                None => -1,
            };
            *balance.entry(image.slot.region).or_default() += change;
        }
        let regions = self.images.iter().map(|image| image.slot.region);
        regions.filter(|region| balance.get(region).is_some_and(|sum| *sum > 0)).collect()
    }
}

impl<'a> OtherLandscape<'a> {
    fn find_contradiction(
        &self,
        added: MappedImage<'a>,
        index: &ImageIndex<'a>,
    ) -> Option<Mismatch<'a>> {
        let slot = added.slot;
        let theirs = &self.index;
        let contradicts = |other: &&MappedImage<'a>| {
            let architectures = other.slot.architecture.zip(slot.architecture);
            architectures.is_some_and(|(first, second)| first != second)
                || added.usage.is_regional() && other.slot.region != slot.region
                || other.slot.image == slot.image
                    && are_different_releases(other.slot.version, slot.version)
        };
        // `lint` compares the entries that this landscape has too.
        let is_foreign = |other: &&MappedImage<'a>| index.find(other).is_none();
        let same_reference =
            if added.is_pinned { theirs.by_reference.get(*added.usage.artifact) } else { None };
        let same_slot = if self.shared_regions.contains(slot.region) {
            theirs.by_slot.get(&slot)
        } else {
            None
        };
        let mut candidates = same_reference
            .into_iter()
            .flatten()
            .filter(contradicts)
            .chain(same_slot.into_iter().flatten());
        Some(Mismatch { added, other: *candidates.find(is_foreign)?, profile: theirs.profile })
    }
}

fn list_images<'a>(manifest: ProfileManifest<'a>, rules: &ProviderRules) -> Vec<MappedImage<'a>> {
    let extension = ProfileExtension::new(manifest.item, *manifest.spec.provider_type, rules);
    let Some(section) = extension.and_then(|extension| extension.part) else {
        return Vec::new();
    };
    let fields = &section.provider.fields;
    let vocabulary = Vocabulary::new(&manifest.spec.machine_capabilities);
    let mut images = Vec::new();
    for (position, image, entry) in section.config.entries() {
        let uses = list_references(fields, &vocabulary, entry)
            .into_iter()
            .filter(|usage| template(*usage.artifact).is_none());
        images.extend(uses.map(|usage| MappedImage {
            slot: ImageSlot {
                image: *image.name,
                version: *entry.version,
                region: usage.region,
                architecture: usage.architecture,
                field: usage.field,
            },
            usage,
            position,
            is_pinned: usage.is_pinned(fields),
            is_new: true,
        }));
    }
    images
}

impl Mismatch<'_> {
    /// `count` is the number of mismatches in the version.
    fn report(&self, count: usize) -> FindingBuilder {
        let added = self.added.slot;
        let other = self.other.slot;
        let artifact = self.added.usage.artifact;
        let landscape = quoted(self.profile.landscape);
        let name = |slot: ImageSlot<'_>| quoted(&image_version(slot.image, slot.version));
        let problem = match added.architecture.zip(other.architecture) {
            _ if added == other => format!(
                "differs from {} in landscape {landscape}, although other provider images are the \
                 same in both. New nodes boot a different build than there",
                quoted(*self.other.usage.artifact)
            ),
            Some((here, there)) if here != there => format!(
                "is for {} here, but for {} in landscape {landscape}. New nodes with the wrong \
                 architecture do not boot",
                quoted(here),
                quoted(there)
            ),
            _ if are_different_releases(added.version, other.version) => format!(
                "belongs to {} in landscape {landscape}. New nodes boot the wrong operating system \
                 version in one of the landscapes",
                name(other)
            ),
            _ => format!(
                "is in region {} here, but in {} in landscape {landscape}. Creating a machine \
                 fails in the wrong region",
                quoted(added.region),
                quoted(other.region)
            ),
        };
        let mut message =
            format!("provider image {} of {} {problem}", quoted(*artifact), name(added));
        if count > 1 {
            let others = pluralize(count - 1, "other reference");
            message = format!("{message} (and {others} of this version)");
        }
        let (image, version) = self.added.position;
        let path = FieldPath::from("spec.providerConfig.machineImages").index(image);
        let place = self.profile.new.place(self.other.usage.artifact.span);
        FindingBuilder::new(artifact.span, path.field("versions").index(version), message)
            .summary(messages::describe_doubtful_image(*artifact, "another entry has it too"))
            .value(*artifact)
            .also_in(place, format!("the entry in landscape {landscape}"))
            .help("compare the image references of the version in both landscapes")
    }
}
