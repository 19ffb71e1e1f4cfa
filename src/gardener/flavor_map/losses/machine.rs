//! Compares what one class of machine types runs before and after an edit.

use super::images::{ImageHistory, VersionHistory, Withdrawal};
use super::{BootFailure, Loss, LossKind};
use crate::base::model::time::Time;
use crate::base::revisions::{Revisions, Side};
use crate::gardener::flavor_map::comparison::{MapComparison, MappedPair, PairEffect};
use crate::gardener::flavor_map::{FlavorMap, HardwareConflict};
use crate::gardener::hardware::ImageEvidence;
use crate::gardener::matching::IndexedMachineType;

pub(super) struct ComparedMachine<'c, 'm, 't> {
    pub comparison: MapComparison<'c, 'm, 't>,
    pub entries: Revisions<&'m IndexedMachineType<'m, 't>>,
    pub now: Time,
    /// The regions that offer it.
    pub regions: Vec<&'t str>,
    indices: Revisions<usize>,
    images: &'c [ImageHistory<'t>],
}

impl<'c, 'm, 't> ComparedMachine<'c, 'm, 't> {
    pub(super) fn new(
        comparison: MapComparison<'c, 'm, 't>,
        indices: Revisions<usize>,
        images: &'c [ImageHistory<'t>],
        now: Time,
    ) -> Self {
        let entries =
            Revisions::from_fn(|side| &comparison.maps[side].matcher.machines()[indices[side]]);
        let map = comparison.maps.new;
        let mut regions = map.regions.clone();
        regions.retain(|region| map.is_offered(entries.new.class, region));
        Self { comparison, entries, now, regions, indices, images }
    }

    pub(super) fn list_losses(&self, images: &[&ImageHistory<'t>]) -> Vec<Loss> {
        let mut losses = Vec::new();
        let mut may_lose_all = false;
        for image in images.iter().filter(|image| image.is_edited) {
            let edited =
                image.versions.iter().filter(|own| own.is_edited && own.indices.old.is_some());
            may_lose_all |= edited.clone().next().is_some() || !image.withdrawals.is_empty();
            let mut found: Vec<_> =
                edited.filter_map(|version| self.find_lost_pair(version)).collect();
            found.extend(
                image
                    .withdrawals
                    .iter()
                    .find_map(|withdrawal| self.find_lost_version(image, withdrawal)),
            );
            // Each version is reported once.
            let additional = self.find_unbootable_default(image).into_iter().chain(
                image.releases.iter().filter_map(|release| self.find_missed_release(release)),
            );
            for loss in additional {
                let is_known = |own: &Loss| {
                    own.failure.as_ref().is_some_and(|failure| failure.version == loss.version)
                };
                if !found.iter().any(is_known) {
                    found.push(loss);
                }
            }
            losses.append(&mut found);
        }
        if may_lose_all && !losses.iter().any(Loss::is_total) {
            let mut times = [Some(self.now), None].into_iter();
            let last =
                times.find_map(|time| self.comparison.find_last_admitted(self.indices, time));
            let versions = self.comparison.maps.old.matcher.versions();
            losses.extend(last.map(|last| Loss::new(LossKind::LastImage(None), &versions[last])));
        }
        losses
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
        match missing.filter(|_| self.find_failure(side, version).is_none()) {
            Some(missing) if missing.is_empty() => missing,
            Some(missing) => regions.iter().copied().filter(|own| missing.contains(own)).collect(),
            None => regions.to_vec(),
        }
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
        let found = self.comparison.maps[side]
            .find_boot_failure(self.entries[side], version.indices[side]?);
        found.or_else(|| (side == Side::New).then(|| self.find_hidden_failure(version))?)
    }

    /// Only `1.0.0-gen2` may show that `1.0.0` is generation 1. If the edit removes that variant, the
    /// same image still does not boot.
    fn find_hidden_failure(&self, version: &VersionHistory<'t>) -> Option<BootFailure> {
        let failure = self.find_failure(Side::Old, version)?;
        let HardwareConflict::Image(conflict) = &failure.conflict else {
            return None;
        };
        let pairs = self.find_pairs(version)?;
        let is_hidden = matches!(conflict.image.evidence, ImageEvidence::Variant(_))
            && self.comparison.compare(pairs) == PairEffect::Neutral
            && self
                .comparison
                .maps
                .new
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
        let has_kubelet = |side| version.has_kubelet(self.comparison.maps, side, self.now);
        if !Side::BOTH.into_iter().all(|side| version.is_current[side] && has_kubelet(side)) {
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

    fn find_lost_version(&self, image: &ImageHistory<'t>, withdrawal: &Withdrawal) -> Option<Loss> {
        let Withdrawal { date, time, .. } = *withdrawal;
        withdrawal.versions.iter().find_map(|position| {
            let version = &image.versions[*position];
            let count = image.versions.partition_point(|own| own.release >= version.release);
            let (later, earlier) = image.versions.split_at(count);
            let without_later = self.exclude_served_at(later, time, self.regions.clone());
            let without_later = self.select_formerly_served(version, &without_later);
            let without_version = self.exclude_served_at(earlier, time, without_later.clone());
            let without_image =
                self.images.iter().fold(without_version.clone(), |regions, other| {
                    self.exclude_served_at(&other.versions, time, regions)
                });
            let constraint = version.find_unmet_constraint(self.comparison.maps.new, time);
            // Ending a release or an image for all machine types is a decision, but an unmet constraint is not.
            let is_unintended = |versions: &[VersionHistory<'t>]| {
                constraint.is_some() || self.is_continued(versions, time)
            };
            let (kind, regions) = if !without_image.is_empty()
                && (date.is_none()
                    || self.images.iter().any(|other| is_unintended(&other.versions)))
            {
                (LossKind::LastImage(date), without_image)
            } else if !without_version.is_empty() && is_unintended(&image.versions) {
                (LossKind::LastVersion(date), without_version)
            } else if !without_later.is_empty() && is_unintended(later) {
                (LossKind::NewestVersion(date), without_later)
            } else {
                return None;
            };
            let mut loss = self.build_loss(kind, version, &regions)?;
            let is_last =
                matches!(loss.kind, LossKind::LastImage(None) | LossKind::LastVersion(None));
            if is_last && loss.regions.is_empty() && constraint.is_none() {
                loss.failure = self
                    .find_default(Side::New, image)
                    .and_then(|default| self.find_failure(Side::New, default));
            }
            loss.unmet_constraint = constraint;
            Some(loss)
        })
    }

    /// Whether some usable machine type is admitted on one of `versions` at `time`.
    fn is_continued(&self, versions: &[VersionHistory<'t>], time: Time) -> bool {
        let map = self.comparison.maps.new;
        let active =
            versions.iter().filter(|own| own.is_active(self.comparison.maps, Side::New, time));
        active.filter_map(|version| version.indices.new).any(|version| {
            map.matcher
                .machines()
                .iter()
                .any(|own| own.is_usable() && map.is_admitted(own, version))
        })
    }
}

impl<'t> FlavorMap<'_, 't> {
    /// Whether a project's own machine types are admitted on a version, and none that it inherits.
    pub(super) fn has_version_only_for_own_types(&self) -> bool {
        let usable = self.matcher.machines().iter().filter(|machine| machine.is_usable());
        let (inherited, own): (Vec<_>, Vec<_>) =
            usable.partition(|machine| machine.machine_type.is_inherited());
        (0..self.matcher.versions().len()).any(|version| {
            own.iter().any(|machine| self.is_admitted(machine, version))
                && !inherited.iter().any(|machine| self.is_admitted(machine, version))
        })
    }

    /// Returns `None` if Gardener creates no machine from the version in any region.
    pub(crate) fn list_regions_without_image(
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
