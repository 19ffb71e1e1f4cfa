//! Finds the pools whose manifest only catches up with maintenance.

use cpcap_analysis::forecast::{Component, ForecastSubject, Forecaster};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::{Cluster, Maintenance};
use cpcap_gardener::nodes::PoolChange;
use cpcap_gardener::shoot::{ProfileAvailability, ProfileCatalog, default_shoot};

const VERSION_FIELDS: &[&str] =
    &["spec.kubernetes.version", "kubernetes.version", "machine.image.version"];

/// `profile` is that of the base revision, and the old Shoot must be a manifest.
pub(super) fn list_followed_pools<'m>(
    pools: &[PoolChange],
    shoots: Revisions<&'m DecodedObject<'m>>,
    (profile, catalog): &(&'m EffectiveProfile<'m>, ProfileCatalog<'m>),
    now: Time,
) -> Vec<String> {
    let updated = pools.iter().filter(|pool| {
        let mut causes = pool.action_causes();
        pool.updates_nodes() && causes.all(|cause| VERSION_FIELDS.contains(&cause.field.as_str()))
    });
    let mut names: Vec<String> = updated.map(|pool| pool.name.clone()).collect();
    if names.is_empty() {
        return names;
    }
    let defaulted = shoots.map(|item| {
        default_shoot(&Shoot::read(item.cursor()), ProfileAvailability::Offer(catalog)).shoot
    });
    let subjects =
        Revisions::from_fn(|side| ForecastSubject { item: shoots[side], shoot: &defaulted[side] });
    let maintenance = Maintenance::new(catalog.matcher);
    let forecaster = Forecaster::new(profile, &maintenance, catalog, (now, now));
    let windows = forecaster.forecast_windows(subjects.old);
    let Some(last) = windows.last() else {
        return Vec::new();
    };
    let written = subjects.new.cluster();
    let maintained = last.resulting_cluster();
    let original = subjects.old.cluster();
    names.retain(|name| {
        let find = |cluster: &Cluster<'_>| cluster.pools.iter().position(|pool| pool.name == name);
        let Some((old, new)) = find(&original).zip(find(&written)) else {
            return false;
        };
        // A forecast is shared between Shoots, so its pools have no names.
        let known = read_versions(&original, old).zip(read_versions(&maintained, old));
        let mut versions = read_versions(&written, new).zip(known);
        versions
            .all(|(written, (original, maintained))| written == original || written == maintained)
    });
    names
}

/// The Kubernetes version and the image of a pool.
fn read_versions<'a>(
    cluster: &Cluster<'a>,
    pool: usize,
) -> impl Iterator<Item = Option<(&'a str, &'a str)>> + use<'a> {
    let kubelet = Component::Kubelet(pool).find_version(cluster);
    let kubernetes = kubelet.or_else(|| Component::ControlPlane.find_version(cluster));
    [kubernetes, Component::Image(pool).find_version(cluster)].into_iter()
}
