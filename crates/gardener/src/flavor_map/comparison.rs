//! Decides what an edit does to a pair of machine type and image version, from its answers before and
//! after. `migrate` verifies its result with this, and `check` reviews every edit with it.

use cpcap_base::revisions::Revisions;

use super::conflicts::SelectedImage;
use super::{Answer, FlavorMap};
use crate::matching::IndexedMachineType;
use crate::merge::DEFAULT_ARCHITECTURE;
use crate::provider::lookup::Artifact;

/// The worst effect sorts first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PairEffect {
    /// It ran, and no longer does.
    Loss,
    /// It runs another image, or with other networking.
    Change,
    /// It did not run, and Gardener admits it although it does not boot.
    Unfinished,
    /// It did not boot, and gets an image that does.
    Repaired,
    /// It did not boot, and Gardener no longer creates a machine for it.
    Rejected,
    /// It had no image, and now runs.
    Gain,
    /// It runs the same image.
    Neutral,
    /// It has no image in either revision.
    Unavailable,
}

/// An [`Answer`] without its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Viability {
    Runs,
    DoesNotBoot,
    Unavailable,
}

/// What the edit itself may prove about the old revision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EditTrust {
    /// Nothing. Otherwise a wrong label would justify the loss that it causes.
    #[default]
    None,
    /// Its capabilities are what the operator states about the hardware and the images.
    Capabilities,
}

/// Indices into the lists of a map's matcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MappedPair {
    pub machine: usize,
    pub version: usize,
}

/// What the nodes of a machine type get in one region.
#[derive(Clone, Debug)]
pub struct NodeImage<'t> {
    pub artifact: Artifact<'t>,
    pub is_accelerated: bool,
}

/// The effect of an edit on a pair in one region.
pub struct RegionalEffect<'t> {
    pub region: &'t str,
    pub effect: PairEffect,
    pub images: Revisions<Option<NodeImage<'t>>>,
}

/// Two revisions of a profile. Both maps must have the same regions.
#[derive(Clone, Copy)]
pub struct MapComparison<'c, 'm, 't> {
    pub maps: Revisions<&'c FlavorMap<'m, 't>>,
    pub trust: EditTrust,
}

impl PairEffect {
    fn classify(before: Viability, after: Viability, is_same_image: bool) -> Self {
        use Viability::{DoesNotBoot, Runs, Unavailable};
        match (before, after) {
            (Unavailable, Unavailable) => Self::Unavailable,
            (Unavailable, Runs) => Self::Gain,
            // An image that stays the same boots as it did. Only the evidence about it is new.
            (_, Runs) if is_same_image => Self::Neutral,
            (Runs, DoesNotBoot) if is_same_image => Self::Unfinished,
            (Runs, Runs) => Self::Change,
            (Runs, DoesNotBoot | Unavailable) => Self::Loss,
            (DoesNotBoot, Runs) => Self::Repaired,
            (DoesNotBoot, Unavailable) => Self::Rejected,
            (DoesNotBoot | Unavailable, DoesNotBoot) => Self::Unfinished,
        }
    }

    pub fn is_repair(self) -> bool {
        matches!(self, Self::Repaired | Self::Rejected)
    }
}

impl NodeImage<'_> {
    /// Whether both are the same provider image, whatever their networking.
    pub fn has_same_reference(&self, other: &NodeImage<'_>) -> bool {
        self.artifact.names().eq(other.artifact.names())
            && self.artifact.skip_marketplace_agreement == other.artifact.skip_marketplace_agreement
    }
}

impl PartialEq for NodeImage<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.has_same_reference(other) && self.is_accelerated == other.is_accelerated
    }
}

impl<'t> MapComparison<'_, '_, 't> {
    /// Returns the worst effect in any region.
    pub fn compare(self, pairs: Revisions<MappedPair>) -> PairEffect {
        let regional =
            self.compare_regions(pairs).into_iter().map(|regional| regional.effect).min();
        // Without provider images, only the answers are known.
        regional.unwrap_or_else(|| {
            let Revisions { old, new } = self.maps;
            PairEffect::classify(
                old.find_viability(pairs.old),
                new.find_viability(pairs.new),
                false,
            )
        })
    }

    /// Returns nothing unless the provider images of both revisions are known.
    pub fn compare_regions(self, pairs: Revisions<MappedPair>) -> Vec<RegionalEffect<'t>> {
        let Revisions { old, new } = self.maps;
        let answers = Revisions::new(old.find_viability(pairs.old), new.find_viability(pairs.new));
        let images =
            old.list_node_images(pairs.old).into_iter().zip(new.list_node_images(pairs.new));
        new.regions
            .iter()
            .zip(images)
            .map(|(&region, (before, after))| {
                let images = Revisions::new(before, after);
                let effect = self.compare_in_region(pairs.new, region, answers, &images);
                RegionalEffect { region, effect, images }
            })
            .collect()
    }

    /// `pair` belongs to the new revision, and `answers` hold for all regions.
    fn compare_in_region(
        self,
        pair: MappedPair,
        region: &str,
        answers: Revisions<Viability>,
        images: &Revisions<Option<NodeImage<'t>>>,
    ) -> PairEffect {
        let is_same_image = images.old.is_some() && images.old == images.new;
        let before = match &images.old {
            None => Viability::Unavailable,
            Some(image) if !is_same_image && self.is_refuted(pair, region, image) => {
                Viability::DoesNotBoot
            }
            Some(_) => answers.old,
        };
        let after = if images.new.is_some() { answers.new } else { Viability::Unavailable };
        PairEffect::classify(before, after, is_same_image)
    }

    /// Whether the new revision says that the machine type of `pair` cannot boot its `old` image.
    fn is_refuted(self, pair: MappedPair, region: &str, old: &NodeImage<'t>) -> bool {
        if self.trust != EditTrust::Capabilities {
            return false;
        }
        let map = self.maps.new;
        let Some(catalog) = map.catalog else {
            return false;
        };
        let entry = &map.matcher.versions()[pair.version];
        let candidates = catalog.candidates(*entry.image.name, *entry.version.version(), region);
        let candidates = candidates.unwrap_or_default();
        let artifacts = candidates.iter().map(|candidate| catalog.artifact(candidate));
        let mut same = artifacts.filter(|new| new.names().eq(old.artifact.names())).peekable();
        // Several flavors can share a provider image, which then supports the values of them all.
        same.peek().is_some() && same.all(|artifact| map.cannot_boot(pair, &artifact))
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Whether the machine type of `pair` conflicts with a provider image of its version.
    fn cannot_boot(&self, pair: MappedPair, artifact: &Artifact<'t>) -> bool {
        let machine = &self.matcher.machines()[pair.machine];
        let image = SelectedImage { version: pair.version, flavor: None, artifact: Some(artifact) };
        if self.find_image_conflict(machine, image).is_some() {
            return true;
        }
        let Some(index) = self.boot_index else {
            return false;
        };
        // What the operator states also counts if the name of the image says otherwise.
        let stated = index.images.list_stated_facts(&artifact.capabilities);
        index.find_conflict(machine, &stated).is_some()
    }

    fn find_viability(&self, pair: MappedPair) -> Viability {
        match self.answer_if_compatible(&self.matcher.machines()[pair.machine], pair.version) {
            Some(Answer::Doubtful(_)) => Viability::DoesNotBoot,
            Some(Answer::Runs) => Viability::Runs,
            // The answer covers only the regions that offer the machine type, and a tie in one of
            // them leaves the others working.
            Some(Answer::Ambiguous(_) | Answer::NoImage(_)) if self.catalog.is_some() => {
                Viability::Runs
            }
            _ => Viability::Unavailable,
        }
    }

    /// Returns the image of a pair in each region, or nothing if the provider images are not known.
    pub fn list_node_images(&self, pair: MappedPair) -> Vec<Option<NodeImage<'t>>> {
        let machine = &self.matcher.machines()[pair.machine];
        if self.catalog.is_some() && !self.is_admitted(machine, pair.version) {
            return vec![None; self.regions.len()];
        }
        let Some(cell) = self.cell(machine.class, pair.version) else {
            return Vec::new();
        };
        let images = cell.list_by_region().into_iter().map(|lookup| {
            let artifact = lookup.ok()?;
            Some(NodeImage { is_accelerated: self.accelerates(machine, &artifact), artifact })
        });
        images.collect()
    }

    /// Returns the provider image that a machine type of another revision would get.
    pub fn look_up_for(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
        region: &str,
    ) -> Option<Artifact<'t>> {
        let entry = &self.matcher.versions()[version];
        let architecture = machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE);
        let version = *entry.version.version();
        self.catalog?
            .for_machine_type(
                *entry.image.name,
                version,
                region,
                machine.machine_type,
                architecture,
            )
            .ok()
    }

    pub(super) fn accelerates(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        artifact: &Artifact<'t>,
    ) -> bool {
        self.catalog.is_some_and(|catalog| catalog.accelerates(machine.machine_type, artifact))
    }
}
