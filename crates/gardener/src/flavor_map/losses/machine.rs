//! Compares what one class of machine types runs before and after an edit.

use cpcap_base::model::time::Time;
use cpcap_base::revisions::{Revisions, Side};

use super::images::{ImageHistory, VersionHistory, Withdrawal};
use super::{BootFailure, Loss, LossKind, LossScope};
use crate::flavor_map::comparison::{MapComparison, MappedPair, PairEffect};
use crate::flavor_map::{FlavorMap, HardwareConflict};
use crate::hardware::ImageEvidence;
use crate::matching::IndexedMachineType;

pub(super) struct ComparedMachine<'c, 'm, 't> {
    pub comparison: MapComparison<'c, 'm, 't>,
    pub entries: Revisions<&'m IndexedMachineType<'m, 't>>,
    pub now: Time,
    /// The regions that offer it.
    pub regions: Vec<&'t str>,
    indices: Revisions<usize>,
    images: &'c [ImageHistory<'t>],
    has_all_images: &'c dyn Fn(MappedPair) -> bool,
}

impl<'c, 'm, 't> ComparedMachine<'c, 'm, 't> {
    pub(super) fn new(
        comparison: MapComparison<'c, 'm, 't>,
        indices: Revisions<usize>,
        images: &'c [ImageHistory<'t>],
        LossScope { now, has_all_images, .. }: LossScope<'c>,
    ) -> Self {
        let entries =
            Revisions::from_fn(|side| &comparison.maps[side].matcher.machines()[indices[side]]);
        let map = comparison.maps.new;
        let mut regions = map.regions.clone();
        regions.retain(|region| map.is_offered(entries.new.class, region));
        Self { comparison, entries, now, regions, indices, images, has_all_images }
    }

    pub(super) fn list_losses(&self, images: &[&ImageHistory<'t>]) -> Vec<Loss> {
        let mut losses = Vec::new();
        let mut may_lose_all = false;
        for image in images.iter().filter(|image| image.is_edited) {
            may_lose_all |=
                image.edited_versions().next().is_some() || !image.withdrawals.is_empty();
            losses.append(&mut self.list_image_losses(image));
        }
        if may_lose_all && !losses.iter().any(Loss::is_total) {
            losses.extend(self.find_lost_admission());
        }
        losses
    }

    fn list_image_losses(&self, image: &ImageHistory<'t>) -> Vec<Loss> {
        let mut losses: Vec<Loss> =
            image.edited_versions().filter_map(|version| self.find_lost_pair(version)).collect();
        losses.extend(self.find_first_lost_version(image));
        let default = self.find_unbootable_default(image);
        let releases =
            image.releases.iter().filter_map(|release| self.find_missed_release(release));
        let admitted =
            image.edited_versions().filter_map(|version| self.find_unbootable_admission(version));
        for loss in default.into_iter().chain(releases).chain(admitted) {
            // Each version is reported once.
            let is_reported = losses
                .iter()
                .filter_map(|reported| reported.failure.as_ref())
                .any(|failure| failure.version == loss.version);
            if !is_reported {
                losses.push(loss);
            }
        }
        losses
    }

    /// Returns a loss if Gardener admitted some version for the machine type, and now admits none.
    fn find_lost_admission(&self) -> Option<Loss> {
        let last = self
            .comparison
            .find_last_admitted(self.indices, Some(self.now))
            .or_else(|| self.comparison.find_last_admitted(self.indices, None))?;
        let versions = self.comparison.maps.old.matcher.versions();
        Some(Loss::new(LossKind::LastImage(None), &versions[last]))
    }

    /// Returns those of `regions` in which a version does not run.
    pub(super) fn exclude_served(
        &self,
        side: Side,
        version: &VersionHistory<'t>,
        regions: &[&'t str],
    ) -> Vec<&'t str> {
        let map = self.comparison.maps[side];
        let missing = version.indices[side]
            .and_then(|index| map.list_regions_without_image(self.entries[side], index));
        let Some(missing) = missing else {
            return regions.to_vec();
        };
        if self.find_failure(side, version).is_some() {
            return regions.to_vec();
        }
        if missing.is_empty() {
            return missing;
        }
        regions.iter().copied().filter(|region| missing.contains(region)).collect()
    }

    /// Returns those of `regions` in which a version ran before the edit.
    pub(super) fn select_formerly_served(
        &self,
        version: &VersionHistory<'t>,
        regions: &[&'t str],
    ) -> Vec<&'t str> {
        if regions.is_empty() {
            return Vec::new();
        }
        let unserved = self.exclude_served(Side::Old, version, regions);
        regions.iter().copied().filter(|region| !unserved.contains(region)).collect()
    }

    /// Returns those of `regions` in which none of `versions` runs at `time` after the edit.
    fn exclude_served_at(
        &self,
        versions: &[VersionHistory<'t>],
        time: Time,
        mut regions: Vec<&'t str>,
    ) -> Vec<&'t str> {
        for version in versions {
            if regions.is_empty() {
                break;
            }
            if version.is_active(self.comparison.maps, Side::New, time) {
                regions = self.exclude_served(Side::New, version, &regions);
            }
        }
        regions
    }

    pub(super) fn find_failure(
        &self,
        side: Side,
        version: &VersionHistory<'t>,
    ) -> Option<BootFailure> {
        let map = self.comparison.maps[side];
        match map.find_boot_failure(self.entries[side], version.indices[side]?) {
            None if side == Side::New => self.find_hidden_failure(version),
            failure => failure,
        }
    }

    /// Only `1.0.0-gen2` may show that `1.0.0` is generation 1. If the edit removes that variant, the
    /// same image still does not boot.
    fn find_hidden_failure(&self, version: &VersionHistory<'t>) -> Option<BootFailure> {
        let failure = self.find_failure(Side::Old, version)?;
        let HardwareConflict::Image(conflict) = &failure.conflict else {
            return None;
        };
        let pairs = self.find_pairs(version)?;
        let map = self.comparison.maps.new;
        let is_hidden = matches!(conflict.image.evidence, ImageEvidence::Variant(_))
            && self.comparison.compare(pairs) == PairEffect::Neutral
            && map
                .find_declared_values(self.entries.new, pairs.new.version, &conflict.image.property)
                .is_none();
        is_hidden.then_some(failure)
    }

    fn find_pairs(&self, version: &VersionHistory<'t>) -> Option<Revisions<MappedPair>> {
        let versions = version.indices.transpose()?;
        Some(Revisions::from_fn(|side| MappedPair {
            machine: self.indices[side],
            version: versions[side],
        }))
    }

    /// Returns `None` if there are no `regions`.
    pub(super) fn build_loss(
        &self,
        kind: LossKind,
        version: &VersionHistory<'t>,
        regions: &[&'t str],
    ) -> Option<Loss> {
        let side = if version.indices.new.is_some() { Side::New } else { Side::Old };
        let mut loss =
            Loss::new(kind, &self.comparison.maps[side].matcher.versions()[version.indices[side]?]);
        if regions.len() < self.regions.len() {
            loss.regions.extend(regions.iter().map(|region| (*region).to_owned()));
        }
        (!regions.is_empty()).then_some(loss)
    }

    fn find_lost_pair(&self, version: &VersionHistory<'t>) -> Option<Loss> {
        let pairs = self.find_pairs(version)?;
        for side in Side::BOTH {
            if !version.is_current[side]
                || !version.has_kubelet(self.comparison.maps, side, self.now)
            {
                return None;
            }
        }
        if (self.has_all_images)(pairs.new) && self.find_failure(Side::New, version).is_none() {
            return None;
        }
        let unserved = self.exclude_served(Side::New, version, &self.regions);
        let mut regions = self.select_formerly_served(version, &unserved);
        if regions.is_empty() {
            return None;
        }
        // The edit may only reveal that the former image did not boot.
        for regional in self.comparison.compare_regions(pairs) {
            if matches!(regional.effect, PairEffect::Rejected | PairEffect::Unfinished) {
                regions.retain(|region| *region != regional.region);
            }
        }
        let mut loss = self.build_loss(LossKind::Pair, version, &regions)?;
        if unserved.len() == self.regions.len() {
            loss.regions.clear();
        }
        loss.failure = self.find_failure(Side::New, version);
        Some(loss)
    }

    fn find_unbootable_admission(&self, version: &VersionHistory<'t>) -> Option<Loss> {
        let old = self.comparison.maps.old;
        if !version.is_current.new || old.is_admitted(self.entries.old, version.indices.old?) {
            return None;
        }
        let failure = self.find_failure(Side::New, version)?;
        let loss = self.build_loss(LossKind::Admitted, version, &self.regions)?;
        Some(Loss { failure: Some(failure), ..loss })
    }

    /// Returns the loss that the earliest withdrawal causes, for its newest version.
    fn find_first_lost_version(&self, image: &ImageHistory<'t>) -> Option<Loss> {
        for withdrawal in &image.withdrawals {
            for &position in &withdrawal.versions {
                let version = &image.versions[position];
                if let Some(loss) = self.find_lost_version(image, version, withdrawal) {
                    return Some(loss);
                }
            }
        }
        None
    }

    fn find_lost_version(
        &self,
        image: &ImageHistory<'t>,
        version: &VersionHistory<'t>,
        withdrawal: &Withdrawal,
    ) -> Option<Loss> {
        let constraint = version.find_unmet_constraint(self.comparison.maps.new, withdrawal.time);
        let (kind, regions) =
            self.classify_withdrawal(image, version, withdrawal, constraint.is_some())?;
        let mut loss = self.build_loss(kind, version, &regions)?;
        let is_last = matches!(loss.kind, LossKind::LastImage(None) | LossKind::LastVersion(None));
        if is_last
            && loss.regions.is_empty()
            && constraint.is_none()
            && let Some(default) = self.find_default(Side::New, image)
        {
            loss.failure = self.find_failure(Side::New, default);
        }
        loss.unmet_constraint = constraint;
        Some(loss)
    }

    /// Returns the most important loss that the withdrawal of a version causes, with its regions.
    fn classify_withdrawal(
        &self,
        image: &ImageHistory<'t>,
        version: &VersionHistory<'t>,
        withdrawal: &Withdrawal,
        has_unmet_constraint: bool,
    ) -> Option<(LossKind, Vec<&'t str>)> {
        let Withdrawal { date, time, .. } = *withdrawal;
        let count = image.versions.partition_point(|other| other.release >= version.release);
        let (later, earlier) = image.versions.split_at(count);
        let without_later = self.exclude_served_at(later, time, self.regions.clone());
        let without_later = self.select_formerly_served(version, &without_later);
        let without_version = self.exclude_served_at(earlier, time, without_later.clone());
        let mut without_image = without_version.clone();
        for other in self.images {
            without_image = self.exclude_served_at(&other.versions, time, without_image);
        }
        // Ending a release or an image for all machine types is a decision, but an unmet constraint is not.
        let is_unintended = |versions: &[VersionHistory<'t>]| {
            has_unmet_constraint || self.is_continued(versions, time)
        };
        if !without_image.is_empty()
            && (date.is_none() || self.images.iter().any(|other| is_unintended(&other.versions)))
        {
            Some((LossKind::LastImage(date), without_image))
        } else if !without_version.is_empty() && is_unintended(&image.versions) {
            Some((LossKind::LastVersion(date), without_version))
        } else if !without_later.is_empty() && is_unintended(later) {
            Some((LossKind::NewestVersion(date), without_later))
        } else {
            None
        }
    }

    /// Whether some usable machine type is admitted on one of `versions` at `time`.
    fn is_continued(&self, versions: &[VersionHistory<'t>], time: Time) -> bool {
        let map = self.comparison.maps.new;
        let machines = map.matcher.machines();
        for version in versions {
            if version.is_active(self.comparison.maps, Side::New, time)
                && let Some(index) = version.indices.new
                && machines
                    .iter()
                    .any(|machine| machine.is_usable() && map.is_admitted(machine, index))
            {
                return true;
            }
        }
        false
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Whether a project's own machine types are admitted on a version, and none that it inherits.
    pub(super) fn has_version_only_for_own_types(&self) -> bool {
        let usable = self.matcher.machines().iter().filter(|machine| machine.is_usable());
        let (inherited, own): (Vec<_>, Vec<_>) = usable.partition(|machine| machine.is_inherited());
        (0..self.matcher.versions().len()).any(|version| {
            own.iter().any(|machine| self.is_admitted(machine, version))
                && !inherited.iter().any(|machine| self.is_admitted(machine, version))
        })
    }

    /// Returns `None` if Gardener creates no machine from the version in any region.
    pub fn list_regions_without_image(
        &self,
        machine: &IndexedMachineType<'_, 't>,
        version: usize,
    ) -> Option<Vec<&'t str>> {
        if !self.is_admitted(machine, version) {
            return None;
        }
        let Some(cell) = self.cell(machine.class, version) else {
            return Some(Vec::new());
        };
        let mut missing = Vec::new();
        let mut exists = false;
        for (regions, outcome) in cell.outcomes() {
            if outcome.may_exist() {
                exists = true;
            } else {
                missing.extend_from_slice(regions);
            }
        }
        exists.then_some(missing)
    }
}
