//! Follows worker pools through a year of maintenance, to find harm that occurs after the next window.

use std::collections::{BTreeMap, HashMap, HashSet};

use crate::analysis::impact::causes::ProfileComparison;
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::revision::missing_artifact;
use crate::analysis::impact::users::AffectedPool;
use crate::analysis::impact::{
    Change, ChangeValue, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
};
use crate::base::model::cloudprofile::ExpirableVersion;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{Cluster, SimulatedWindow};
use crate::gardener::provider::lookup::MissingArtifact;

const HORIZON_SECONDS: i64 = 365 * 86_400;

/// `groups` holds equivalent pools, keyed by a cluster with only that pool, or none for control planes.
pub(super) fn compare_later_windows<'a>(
    comparison: ProfileComparison<'_, 'a>,
    groups: &BTreeMap<Cluster<'a>, Vec<AffectedPool<'a>>>,
    profile_impacts: &mut [Change<'a>],
    pool_impacts: &mut ChangeMerger<'a>,
) {
    let ProfileComparison { old, new, now, .. } = comparison;
    let until = Time::from_unix(now.unix().saturating_add(HORIZON_SECONDS));
    let images = new
        .matcher
        .versions()
        .iter()
        .map(|entry| &entry.version.expirable);
    let mut transitions = images
        .chain(new.kubernetes.values().copied())
        .flat_map(ExpirableVersion::transitions);
    if profile_impacts.is_empty() || !transitions.any(|(date, _)| date <= until) {
        return;
    }
    let mut dead_ends: Vec<_> = profile_impacts
        .iter_mut()
        .filter(|impact| impact.stuck().is_some() && impact.after.is_some())
        .collect();
    for (cluster, pools) in groups {
        let windows = new.maintenance.settle_over(cluster, now, until);
        if windows.len() < 2 {
            continue;
        }
        for dead_end in &mut dead_ends {
            if reaches_dead_end(cluster, &windows, dead_end) {
                dead_end.pools.extend(pools);
            }
        }
        let mut old_windows = None;
        let mut by_region: HashMap<&str, Vec<AffectedPool<'a>>> = HashMap::new();
        for pool in pools {
            by_region.entry(pool.region).or_default().push(*pool);
        }
        let mut seen = HashSet::new();
        for region in pools
            .iter()
            .map(|pool| pool.region)
            .filter(|region| seen.insert(*region))
        {
            // The next window is compared separately.
            let Some(update) = first_update_without_image(new, &windows, region)
                .filter(|update| update.window > 0)
            else {
                continue;
            };
            let old_windows =
                old_windows.get_or_insert_with(|| old.maintenance.settle_over(cluster, now, until));
            if first_update_without_image(old, old_windows, region)
                .is_none_or(|known| update.at < known.at)
            {
                let mut impact = update.into_impact(comparison);
                impact.regions.push(region);
                impact.pools.extend(&by_region[region]);
                pool_impacts.add(impact);
            }
        }
    }
}

/// Whether maintenance first updates `cluster` to the version of `dead_end`, and then fails there.
fn reaches_dead_end(
    cluster: &Cluster<'_>,
    windows: &[SimulatedWindow<'_>],
    dead_end: &Change<'_>,
) -> bool {
    let Some(entry) = &dead_end.entry else {
        return false;
    };
    let is_image = dead_end.list() == Some(ImpactEntryKind::ImageVersion);
    let runs_version = |cluster: &Cluster<'_>| match cluster.pools.first() {
        None => !is_image && cluster.kubernetes == &*entry.name,
        Some(pool) if is_image => {
            pool.image
                .is_some_and(|image| (image.name, image.version) == (entry.of, &*entry.name))
                && dead_end.machine_types.contains(&pool.machine_type)
                && dead_end
                    .stuck()
                    .is_some_and(|stuck| pool.in_place || !stuck.in_place)
        }
        Some(pool) => pool.kubernetes == Some(&*entry.name),
    };
    !runs_version(cluster)
        && windows
            .iter()
            .any(|window| window.plan.fails() && runs_version(&window.cluster))
}

/// A maintenance update to an image version that has no provider image in the pool's region.
struct UpdateWithoutImage<'a> {
    window: usize,
    at: Time,
    machine_type: &'a str,
    image: &'a str,
    from: &'a str,
    to: &'a str,
    missing: MissingArtifact,
}

impl<'a> UpdateWithoutImage<'a> {
    fn into_impact(self, comparison: ProfileComparison<'_, 'a>) -> Change<'a> {
        let versions = [(self.image, self.from), (self.image, self.to)];
        let causes = comparison.maintenance_causes(self.image, Some(self.machine_type), &versions);
        let mut impact = Change::new(ImpactDetail::Maintenance(Some(self.missing)), causes);
        impact.entry = Some(ImpactEntry::nested(
            ImpactEntryKind::ImageVersion,
            self.image,
            self.from,
        ));
        impact.after = Some(ChangeValue::Target(self.to.to_owned()));
        let new = comparison.new;
        impact.new = new
            .versions
            .get(&versions[1])
            .and_then(|index| new.place(new.matcher.versions()[*index].version.version().span));
        impact
    }
}

fn first_update_without_image<'a>(
    profile: &ProfileRevision<'a>,
    windows: &[SimulatedWindow<'a>],
    region: &'a str,
) -> Option<UpdateWithoutImage<'a>> {
    windows.iter().enumerate().find_map(|(index, window)| {
        let pool = window.cluster.pools.first()?;
        let image = pool.image?;
        let to = window
            .cluster
            .after(&window.plan)
            .pools
            .first()?
            .image?
            .version;
        Some(UpdateWithoutImage {
            missing: missing_artifact(profile, pool, (to != image.version).then_some(to), region)?,
            window: index,
            at: window.at,
            machine_type: pool.machine_type,
            image: image.name,
            from: image.version,
            to,
        })
    })
}
