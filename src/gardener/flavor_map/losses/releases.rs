//! Compares a new release with its predecessor. A release consists of all versions with the same number,
//! such as `2.1.0` and `2.1.0-gen2`.

use super::images::{NewRelease, is_general};
use super::machine::ComparedMachine;
use super::{Loss, LossKind};
use crate::base::hardware_words::{is_variant_suffix, split_words};
use crate::base::revisions::Side;
use crate::gardener::flavor_map::MapCell;
use crate::gardener::flavor_map::conflicts::SelectedImage;
use crate::gardener::hardware::BOOT_PROPERTIES;

impl<'t> ComparedMachine<'_, '_, 't> {
    pub(super) fn find_missed_release(&self, release: &NewRelease<'t>) -> Option<Loss> {
        let maps = self.comparison.maps;
        let versions = release
            .versions
            .iter()
            .filter(|version| version.has_kubelet(maps, Side::New, self.now));
        let unserved = versions.fold(self.regions.clone(), |regions, version| {
            self.exclude_served(Side::New, version, &regions)
        });
        release.predecessors.iter().find_map(|predecessor| {
            if !predecessor.has_kubelet(maps, Side::Old, self.now) {
                return None;
            }
            let lacks_variant = !predecessor.suffix.is_empty()
                && release.versions.iter().all(|own| own.suffix != predecessor.suffix);
            let missed = if lacks_variant && self.needs_variant(predecessor.suffix, release) {
                &self.regions
            } else if is_general(predecessor) {
                &unserved
            } else {
                return None;
            };
            let regions = self.select_formerly_served(predecessor, missed);
            let entry = &self.comparison.maps.old.matcher.versions()[predecessor.indices.old?];
            let is_everywhere = missed.len() == self.regions.len();
            let kind = LossKind::Release {
                predecessor: (*entry.version.version()).to_owned(),
                variant: (lacks_variant
                    && is_everywhere
                    && split_words(predecessor.suffix).all(is_variant_suffix))
                .then(|| predecessor.suffix.to_owned()),
            };
            let successor = release
                .versions
                .iter()
                .find(|own| own.suffix == predecessor.suffix)
                .unwrap_or(&release.versions[0]);
            let mut loss = self.build_loss(kind, successor, &regions)?;
            if is_everywhere {
                loss.regions.clear();
            }
            loss.unmet_constraint = successor.find_unmet_constraint(maps.new, self.now);
            Some(loss)
        })
    }

    /// Whether the machine type has only the value that a suffix names, and nothing shows that a version
    /// of the release has that value.
    fn needs_variant(&self, suffix: &str, release: &NewRelease<'t>) -> bool {
        let map = self.comparison.maps.new;
        let machine = self.entries.new;
        let provider = *map.matcher.profile().provider_type;
        let mut limits = map.boot_index.into_iter().flat_map(|index| &index.limits(machine).facts);
        limits.any(|limit| {
            let row = BOOT_PROPERTIES.iter().find(|row| row.property == limit.property);
            let is_named = |suffix: &str| {
                let mut values =
                    split_words(suffix).filter_map(|word| row?.read_keyword(provider, word));
                values.any(|value| limit.supported == [value])
            };
            let is_known = |version: usize| {
                let artifact = map.cell(machine.class, version).and_then(MapCell::first_image);
                let image =
                    SelectedImage { version, flavor: map.find_flavor(machine, version), artifact };
                let facts = machine.architecture.and_then(|own| map.list_image_facts(image, own));
                facts.is_some_and(|facts| facts.iter().any(|fact| fact.property == limit.property))
            };
            is_named(suffix)
                && !release
                    .versions
                    .iter()
                    .any(|own| is_named(own.suffix) || own.indices.new.is_some_and(is_known))
        })
    }
}
