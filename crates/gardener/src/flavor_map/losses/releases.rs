//! Compares a new release with its predecessor. A release consists of all versions with the same number,
//! such as `2.1.0` and `2.1.0-gen2`.

use cpcap_base::hardware_words::{is_variant_suffix, split_words};
use cpcap_base::revisions::Side;

use super::images::{NewRelease, VersionHistory, is_general};
use super::machine::ComparedMachine;
use super::{Loss, LossKind};
use crate::flavor_map::MapCell;
use crate::flavor_map::conflicts::SelectedImage;
use crate::hardware::{BOOT_PROPERTIES, BootProperty, Property};

impl<'t> ComparedMachine<'_, '_, 't> {
    pub(super) fn find_missed_release(&self, release: &NewRelease<'t>) -> Option<Loss> {
        let mut unserved = self.regions.clone();
        for version in &release.versions {
            if version.has_kubelet(self.comparison.maps, Side::New, self.now) {
                unserved = self.exclude_served(Side::New, version, &unserved);
            }
        }
        let mut predecessors = release.predecessors.iter();
        predecessors.find_map(|predecessor| self.compare_release(release, predecessor, &unserved))
    }

    /// `unserved` are the regions in which no version of the release runs.
    fn compare_release(
        &self,
        release: &NewRelease<'t>,
        predecessor: &VersionHistory<'t>,
        unserved: &[&'t str],
    ) -> Option<Loss> {
        let maps = self.comparison.maps;
        if !predecessor.has_kubelet(maps, Side::Old, self.now) {
            return None;
        }
        let suffix = predecessor.suffix;
        let same_variant = release.versions.iter().find(|version| version.suffix == suffix);
        let lacks_variant = !suffix.is_empty() && same_variant.is_none();
        let missed = if lacks_variant && self.needs_variant(suffix, release) {
            self.regions.as_slice()
        } else if is_general(predecessor) {
            unserved
        } else {
            return None;
        };
        let regions = self.select_formerly_served(predecessor, missed);
        let entry = &maps.old.matcher.versions()[predecessor.indices.old?];
        let is_everywhere = missed.len() == self.regions.len();
        let names_variant =
            lacks_variant && is_everywhere && split_words(suffix).all(is_variant_suffix);
        let kind = LossKind::Release {
            predecessor: (*entry.version.version()).to_owned(),
            variant: names_variant.then(|| suffix.to_owned()),
        };
        let successor = same_variant.unwrap_or(&release.versions[0]);
        let mut loss = self.build_loss(kind, successor, &regions)?;
        if is_everywhere {
            loss.regions.clear();
        }
        loss.unmet_constraint = successor.find_unmet_constraint(maps.new, self.now);
        Some(loss)
    }

    /// Whether the machine type has only the value that a suffix names, and nothing shows that a version
    /// of the release has that value.
    fn needs_variant(&self, suffix: &str, release: &NewRelease<'t>) -> bool {
        let map = self.comparison.maps.new;
        let Some(index) = map.boot_index else {
            return false;
        };
        let provider = *map.matcher.profile().provider_type;
        for limit in &index.limits(self.entries.new).facts {
            let Some(row) = BOOT_PROPERTIES.iter().find(|row| row.property == limit.property)
            else {
                continue;
            };
            if !names_only_value(row, provider, suffix, &limit.supported) {
                continue;
            }
            let has_evidence = release.versions.iter().any(|version| {
                names_only_value(row, provider, version.suffix, &limit.supported)
                    || self.has_image_fact(version, &limit.property)
            });
            if !has_evidence {
                return true;
            }
        }
        false
    }

    /// Whether anything is known about a property of the image that the machine type now gets.
    fn has_image_fact(&self, version: &VersionHistory<'t>, property: &Property) -> bool {
        let map = self.comparison.maps.new;
        let machine = self.entries.new;
        let (Some(version), Some(architecture)) = (version.indices.new, machine.architecture)
        else {
            return false;
        };
        let artifact = map.cell(machine.class, version).and_then(MapCell::first_image);
        let image = SelectedImage { version, flavor: map.find_flavor(machine, version), artifact };
        map.list_image_facts(image, architecture)
            .is_some_and(|facts| facts.iter().any(|fact| fact.property == *property))
    }
}

/// Whether only one value of a property is `supported`, and a word of `suffix` names it.
fn names_only_value(
    row: &BootProperty,
    provider: &str,
    suffix: &str,
    supported: &[String],
) -> bool {
    let [only] = supported else {
        return false;
    };
    split_words(suffix).any(|word| row.read_keyword(provider, word) == Some(only.as_str()))
}
