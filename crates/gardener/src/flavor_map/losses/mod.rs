//! Finds everything that an edit takes from the machine types of a profile: for each class of machine
//! types, in each region, now and after each date. Nothing else decides what a loss is.
//!
//! A version that expires or is removed is no loss while the machine type runs a later one. Neither is
//! the end of a release or an image for all machine types. A version that no offered Kubernetes version
//! can use does not run. That is never taken for its intended end, because Gardener still selects it.

mod defaults;
mod images;
mod machine;
mod releases;

use std::cell::LazyCell;

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;

use self::images::ImageHistory;
use self::machine::ComparedMachine;
use super::comparison::{MapComparison, MappedPair, PairEffect, RegionalEffect};
use super::{FlavorMap, HardwareConflict};
use crate::matching::{IndexedImageVersion, MachineClass};

/// Something that usable machine types lose.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Loss {
    pub kind: LossKind,
    pub image: String,
    pub version: String,
    /// Empty for all regions that offer the machine types.
    pub regions: Vec<String>,
    /// Set if Gardener still admits a version, but it does not boot.
    pub failure: Option<BootFailure>,
    /// The version's kubelet constraint, if the cause is that no offered Kubernetes version meets it.
    pub unmet_constraint: Option<String>,
}

/// Most important first. The loss begins after its date, or else at once.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LossKind {
    /// No version of any image is left.
    LastImage(Option<Time>),
    /// No version of this image is left.
    LastVersion(Option<Time>),
    /// Only earlier versions are left, while other machine types keep this release or a later one.
    NewestVersion(Option<Time>),
    /// The version stays, but no longer runs.
    Pair,
    /// The version becomes the default, and does not boot.
    Default { is_new_machine_type: bool },
    /// The version stays, and Gardener begins to admit it although it does not boot.
    Admitted,
    /// No version of a new release runs, although its predecessor does.
    Release {
        predecessor: String,
        /// The suffix of the predecessor, if the new release lacks that variant.
        variant: Option<String>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BootFailure {
    pub version: String,
    pub conflict: HardwareConflict,
    /// Whether the flavor states what the image needs, so that the machine type claims too much.
    pub is_declared: bool,
}

/// Limits the comparison to what can differ.
#[derive(Clone, Copy)]
pub struct LossScope<'s> {
    pub now: Time,
    /// Whether the Kubernetes versions may differ.
    pub edits_kubernetes: bool,
    /// Whether an existing machine type may get another provider image for a version.
    pub is_edited: &'s dyn Fn((&str, &str)) -> bool,
    /// Whether a project changes an image. For the other images, its parent answers for the machine
    /// types that it inherits.
    pub is_own_image: &'s dyn Fn(&str) -> bool,
    /// Whether a pair of the new revision has a provider image in every region.
    pub has_all_images: &'s dyn Fn(MappedPair) -> bool,
}

impl Loss {
    fn new(kind: LossKind, entry: &IndexedImageVersion<'_, '_>) -> Self {
        Self {
            kind,
            image: (*entry.image.name).to_owned(),
            version: (*entry.version.version()).to_owned(),
            regions: Vec::new(),
            failure: None,
            unmet_constraint: None,
        }
    }

    /// Whether a version ends without a successor, but something else is left for now.
    pub fn is_partial_withdrawal(&self) -> bool {
        matches!(
            self.kind,
            LossKind::LastImage(_) | LossKind::LastVersion(_) | LossKind::NewestVersion(_)
        ) && !self.is_total()
    }

    /// Whether nothing is left for the machine types, at once and everywhere.
    pub fn is_total(&self) -> bool {
        self.kind == LossKind::LastImage(None) && self.regions.is_empty()
    }
}

impl<'m, 't> MapComparison<'_, 'm, 't> {
    /// Returns each loss with its machine types.
    pub fn list_losses(self, scope: LossScope<'_>) -> Vec<(Loss, Vec<&'t str>)> {
        let images = ImageHistory::list(self.maps, scope);
        let own_images = self.select_own_images(&images, scope);
        let all_images: Vec<_> = images.iter().collect();
        let includes_inherited = own_images.iter().any(|image| image.is_edited);
        let previous = self.pair_machine_types();
        let classes = self.classify_machines(&previous, includes_inherited);
        let mut losses = Vec::new();
        for class in &classes {
            let index = class.indices[0];
            let is_own = self.is_own_machine_type(index, previous[index]);
            let relevant = if is_own { &all_images } else { &own_images };
            let found = match previous[index] {
                Some(before) => {
                    ComparedMachine::new(self, Revisions::new(before, index), &images, scope)
                        .list_losses(relevant)
                }
                None => self.maps.new.list_unbootable_defaults(class.first, scope.now),
            };
            losses.extend(found.into_iter().map(|loss| (loss, class)));
        }
        let groups = group_by_key(losses).into_iter();
        groups
            .map(|(loss, classes)| (loss, classes.iter().flat_map(|class| class.names()).collect()))
            .collect()
    }

    /// Returns the images for which a project also answers for the machine types that it inherits.
    fn select_own_images<'i>(
        self,
        images: &'i [ImageHistory<'t>],
        scope: LossScope<'_>,
    ) -> Vec<&'i ImageHistory<'t>> {
        // The parent cannot see that an image continues for the machine types of a project.
        let continues_alone = LazyCell::new(|| self.maps.new.has_version_only_for_own_types());
        let mut own_images = Vec::new();
        for image in images {
            if (scope.is_own_image)(image.name) || !image.withdrawals.is_empty() && *continues_alone
            {
                own_images.push(image);
            }
        }
        own_images
    }

    /// Whether either revision defines a machine type itself. `previous` is its old index.
    fn is_own_machine_type(self, index: usize, previous: Option<usize>) -> bool {
        let Revisions { old, new } = self.maps;
        !new.matcher.machines()[index].is_inherited()
            || previous.is_some_and(|before| !old.matcher.machines()[before].is_inherited())
    }

    /// Groups the usable machine types that have the same losses. `previous` has their old indices.
    fn classify_machines(
        self,
        previous: &[Option<usize>],
        includes_inherited: bool,
    ) -> Vec<MachineClass<'m, 't>> {
        let Revisions { old, new } = self.maps;
        let machines = new.matcher.machines();
        let selected = (0..machines.len()).filter(|&index| {
            (includes_inherited || self.is_own_machine_type(index, previous[index]))
                && machines[index].is_usable()
                && machines[index].nth == 1
        });
        new.matcher.classify_machine_types(selected, |index| {
            let before = previous[index].map(|before| &old.matcher.machines()[before]);
            let before = before.map(|machine| (machine.class, old.hardware_group(machine)));
            let is_own = self.is_own_machine_type(index, previous[index]);
            (new.hardware_group(&machines[index]), before, is_own)
        })
    }

    /// Compares two given versions, such as a release and the version that it was copied from. Returns
    /// `None` if the machine type loses nothing, and no regions if the provider images are not known.
    pub fn find_lost_regions(self, pairs: Revisions<MappedPair>) -> Option<Vec<&'t str>> {
        let regional = self.compare_regions(pairs);
        if regional.is_empty() {
            return (self.compare(pairs) == PairEffect::Loss).then(Vec::new);
        }
        let map = self.maps.new;
        let class = map.matcher.machines()[pairs.new.machine].class;
        let mut lost = Vec::new();
        for RegionalEffect { region, effect, .. } in regional {
            if effect == PairEffect::Loss && map.is_offered(class, region) {
                lost.push(region);
            }
        }
        if lost.is_empty() { None } else { Some(lost) }
    }

    /// Returns the old index of each machine type, if it was usable.
    fn pair_machine_types(self) -> Vec<Option<usize>> {
        let Revisions { old, new } = self.maps.map(|map| map.matcher);
        let pairs = new.machines().iter().enumerate().map(|(index, machine)| {
            let previous = old.find_machine_near(index, *machine.machine_type.name)?;
            old.machines()[previous].is_usable().then_some(previous)
        });
        pairs.collect()
    }

    /// Returns a version that Gardener admitted for a machine type, if it now admits none. This uses no
    /// facts about hardware, so it also shows when one of those is wrong. Without a time, expired
    /// versions count, and kubelet constraints do not.
    pub fn find_last_admitted(
        self,
        machine: Revisions<usize>,
        time: Option<Time>,
    ) -> Option<usize> {
        if self.maps.new.find_admitted_version(machine.new, time).is_some() {
            return None;
        }
        self.maps.old.find_admitted_version(machine.old, time)
    }
}

impl FlavorMap<'_, '_> {
    /// Returns the first version from which Gardener creates a machine of this type in some region.
    fn find_admitted_version(&self, machine: usize, time: Option<Time>) -> Option<usize> {
        let machine = &self.matcher.machines()[machine];
        (0..self.matcher.versions().len()).find(|&version| {
            let is_offered = time.is_none_or(|time| {
                self.matcher.current(version, time).is_active() && self.has_kubelet(version, time)
            });
            is_offered && self.list_regions_without_image(machine, version).is_some()
        })
    }
}
