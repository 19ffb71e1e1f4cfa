//! Finds the image versions that other pools are updated to, but that a machine type cannot run.

use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;

use crate::maintenance::{MaintainedPool, Maintenance, Strategy};

impl<'t> Maintenance<'_, '_, 't> {
    /// Whether automatic updates prefer an image version, now or from a later date on.
    pub fn is_released(&self, index: usize, now: Time) -> bool {
        let current = self.matcher.current(index, now);
        if current == Classification::Preview {
            let transitions = self.matcher.versions()[index].version.expirable.transitions();
            return transitions
                .into_iter()
                .any(|(date, stage)| date >= now && stage == Classification::Supported);
        }
        current != Classification::Deprecated && current != Classification::Expired
    }

    /// Whether an image version has a flavor, or an architecture, for the pool's machine type.
    pub fn has_flavor_for(&self, index: usize, pool: &MaintainedPool<'t>) -> bool {
        let version = &self.matcher.versions()[index];
        version.architectures.contains(&pool.architecture)
            && self.machine(pool.machine_type).is_some_and(|machine| {
                self.matcher.vocabulary().is_empty()
                    || self.matcher.answer_for(machine, version, pool.demand).compatible
            })
    }

    /// Returns the newest release that the update strategy allows, if the pool can run its current
    /// version but not that one. Versions that differ only in their suffix are one release.
    pub fn find_missed_release(&self, pool: &MaintainedPool<'t>, now: Time) -> Option<&'t str> {
        let in_use = pool.image?;
        let images = &self.matcher.profile().machine_images;
        let image = images.iter().position(|image| *image.name == in_use.name)?;
        let versions = || self.matcher.range_of(image);
        let index = versions().find(|index| self.version_text(*index) == in_use.version)?;
        let current = self.numbers[index]?;
        if !self.has_flavor_for(index, pool) {
            return None;
        }
        let strategy = Strategy::of(*images[image].update_strategy);
        let release = |number: Version<'_>| (number.major, number.minor, number.patch);
        let is_in_reach = |number: &Version<'_>| match strategy {
            Strategy::Patch => number.major == current.major && number.minor == current.minor,
            Strategy::Minor => number.major == current.major,
            Strategy::Major => true,
        };
        let newer = versions().filter_map(|index| {
            let number = self.numbers[index].filter(is_in_reach)?;
            (release(number) > release(current) && self.is_released(index, now))
                .then(|| (release(number), self.has_flavor_for(index, pool), number, index))
        });
        let (_, has_flavor, _, newest) = newer.max()?;
        (!has_flavor).then(|| self.version_text(newest))
    }
}
