//! Compares each released version with its predecessor by machine type. That answers for the Shoots
//! that are not in the input.

use cpcap_analysis::forecast::{Component, Forecaster};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::{AutoUpdate, Cluster, MaintainedPool, PoolImage};
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::compatibility::MachineTypeGroup;
use super::releases::{ReleaseEffectKind, ReleaseImpact, find_left_behind};
use super::repairs::list_repaired;
use super::unknown_users::build_typical_pool;
use super::{Impact, ProfileRevision};

pub(super) fn compare_releases<'a>(
    comparison: ProfileComparison<'_, 'a>,
    machines: &[MachineTypeGroup<'a>],
    changes: &[Impact<'a>],
) -> Vec<ReleaseImpact<'a>> {
    let profiles = Revisions::new(comparison.old, comparison.new);
    let forecasters = profiles.map(|profile| profile.forecaster(comparison.now));
    let releases = ReleaseComparison { profiles, forecasters };
    let mut impacts = releases.find_early_kubernetes();
    let has_own_types = machines.iter().any(|group| group.own);
    for (&version, &index) in &profiles.new.versions {
        // The parent answers for the pairs that a child only inherits.
        let is_own = !profiles.new.image_version(index).is_inherited();
        if !is_own && !has_own_types
            || !comparison.edits.affects_image(version.0)
            || !is_released(profiles.new, version)
            || is_released(profiles.old, version) && !comparison.edits.is_edited(version)
        {
            continue;
        }
        for group in machines.iter().filter(|group| is_own || group.own) {
            for mut impact in releases.compare_version(version, group.new) {
                // A machine type that could not boot a version loses nothing with it.
                let repaired = list_repaired(changes, impact.effect.image_version());
                impact.machine_types =
                    group.names.iter().copied().filter(|name| !repaired.contains(name)).collect();
                if !impact.machine_types.is_empty() {
                    impacts.push(impact);
                }
            }
        }
    }
    impacts
}

pub(super) fn is_released<'a>(profile: &ProfileRevision<'a>, version: ImageVersion<'a>) -> bool {
    let index = profile.versions.get(&version);
    index.is_some_and(|index| profile.maintenance.is_released(*index, profile.offer.now))
}

struct ReleaseComparison<'c, 'a> {
    profiles: Revisions<&'c ProfileRevision<'a>>,
    forecasters: Revisions<Forecaster<'c, 'a>>,
}

impl<'a> ReleaseComparison<'_, 'a> {
    fn find_early_kubernetes(&self) -> Vec<ReleaseImpact<'a>> {
        let Revisions { old, new } = self.profiles;
        let has_unavailable = new.kubernetes.values().any(|version| {
            !version.is_inherited()
                && version.classification_at(new.offer.now) == Classification::Unavailable
        });
        if !has_unavailable {
            return Vec::new();
        }
        old.kubernetes.keys().filter_map(|version| self.find_early_update(version, None)).collect()
    }

    /// Checks the automatic update of the image of `pool`, or else of Kubernetes.
    fn find_early_update(
        &self,
        kubernetes: &'a str,
        pool: Option<&MaintainedPool<'a>>,
    ) -> Option<ReleaseImpact<'a>> {
        let component = pool.map_or(Component::ControlPlane, |_| Component::Image(0));
        let targets = self.forecasters.as_ref().map(|forecaster| {
            let auto_update = AutoUpdate { kubernetes: true, images: true };
            let cluster = Cluster { kubernetes, auto_update, pools: Vec::from_iter(pool.cloned()) };
            forecaster.find_unavailable_target(cluster, component)
        });
        if !targets.is_changed() {
            return None;
        }
        let target = targets.new?;
        Some(ReleaseImpact::new(ReleaseEffectKind::Unavailable, target, self.profiles.new))
    }

    fn compare_version(&self, version: ImageVersion<'a>, machine: usize) -> Vec<ReleaseImpact<'a>> {
        let profile = self.profiles.new;
        let mut pool = build_typical_pool(&profile.matcher.machines()[machine], version);
        let Some(predecessor) = self.find_predecessor(version, &pool) else {
            return Vec::new();
        };
        pool.image = Some(PoolImage { name: version.0, version: predecessor });
        let versions = Revisions::new((version.0, predecessor), version);
        let Revisions { old, new } = self
            .forecasters
            .as_ref()
            .map(|forecaster| forecaster.compare_version_flavors(&pool, versions));
        let was_released = is_released(self.profiles.old, version);
        let known = if was_released { old } else { None };
        // A migration only labels the images that the machine types got before.
        let is_labelled = was_released
            && self.profiles.old.spec().machine_capabilities.len()
                < profile.spec().machine_capabilities.len();
        let flavor = new
            .filter(|change| {
                !is_labelled && known.is_none_or(|known| !change.is_covered_by(&known))
            })
            .map(|change| {
                ReleaseImpact::new(ReleaseEffectKind::for_flavor(&change), version, profile)
            });
        let kubernetes = profile.kubernetes.keys().next_back();
        let early = kubernetes.and_then(|version| self.find_early_update(version, Some(&pool)));
        [flavor, find_left_behind(self.profiles, &pool), early].into_iter().flatten().collect()
    }

    /// Returns the highest earlier version that the pool can run. There is none if maintenance
    /// prefers a higher version of the same minor to `version`.
    fn find_predecessor(
        &self,
        (image, version): ImageVersion<'a>,
        pool: &MaintainedPool<'a>,
    ) -> Option<&'a str> {
        let Revisions { old, new } = self.profiles;
        let target = Version::parse(version)?;
        let mut predecessor = None;
        let versions = new.versions.range((image, "")..).take_while(|(key, _)| key.0 == image);
        for (&key, &index) in versions {
            let Some(number) = Version::parse(key.1) else { continue };
            if !new.maintenance.has_flavor_for(index, pool) {
                continue;
            }
            let is_same_minor = number.major == target.major && number.minor == target.minor;
            if number > target && is_same_minor && is_released(new, key) {
                return None;
            }
            let was_usable = old.versions.get(&key).is_some_and(|index| {
                let state = old.matcher.current(*index, old.offer.now);
                state.is_active() && state != Classification::Preview
            });
            if number < target && was_usable {
                predecessor = predecessor.max(Some((number, key.1)));
            }
        }
        predecessor.map(|(_, version)| version)
    }
}
