//! Finds the pools that get an older image because their manifest is behind maintenance.

use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::version::Version;
use cpcap_gardener::apply::{LAST_APPLIED, field_at};
use cpcap_gardener::nodes::{PoolState, ShootState};
use serde_json::Value;

use crate::plan::ImageRollback;

/// `stored` must come from an export. A version that is lower than in `old_manifest` is intended.
pub(super) fn find_image_rollbacks(
    old_manifest: Option<&DecodedObject<'_>>,
    stored: &ShootState<'_>,
    applied: &ShootState<'_>,
) -> Vec<ImageRollback> {
    let written = old_manifest.map(|item| PoolState::read_all(&Shoot::read(item.cursor())));
    let written = written.unwrap_or_default();
    let written = index_pools(&written);
    let running = index_pools(&stored.pools);
    let rollbacks = applied.pools.iter().filter_map(|pool| {
        let running = running.get(pool.name)?;
        let is_lowered = written.get(pool.name).is_some_and(|old| is_older(pool, old));
        (is_older(pool, running) && !is_lowered && !was_applied(stored, running)).then(|| {
            ImageRollback {
                pool: pool.name.to_owned(),
                image: pool.image_name.to_owned(),
                running: running.image_version.to_owned(),
                written: pool.image_version.to_owned(),
            }
        })
    });
    rollbacks.collect()
}

fn index_pools<'p, 'a>(pools: &'p [PoolState<'a>]) -> HashMap<&'a str, &'p PoolState<'a>> {
    pools.iter().map(|pool| (pool.name, pool)).collect()
}

fn is_older(pool: &PoolState<'_>, other: &PoolState<'_>) -> bool {
    let versions = Version::parse(pool.image_version).zip(Version::parse(other.image_version));
    pool.image_name == other.image_name
        && versions.is_some_and(|(version, other_version)| version < other_version)
}

/// Whether an earlier manifest set the running version. The export then predates a deliberate
/// downgrade.
fn was_applied(stored: &ShootState<'_>, pool: &PoolState<'_>) -> bool {
    let annotation = field_at(stored.object, "metadata.annotations").field(LAST_APPLIED);
    let manifest: Value = serde_json::from_str(*annotation.string()).unwrap_or_default();
    let mut workers = manifest["spec"]["provider"]["workers"].as_array().into_iter().flatten();
    workers.any(|worker| {
        worker["name"] == pool.name && worker["machine"]["image"]["version"] == pool.image_version
    })
}
