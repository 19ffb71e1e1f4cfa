//! Finds the versions to which maintenance has probably moved the Shoots that only a manifest
//! describes. The API server rejects the removal of such a version like that of any other in use.

use super::{EntryKey, EntryKind, UsageIndex};
use crate::Snapshot;
use crate::forecast::{Component, ForecastSubject, Forecaster};
use crate::landscape::DecodedObject;
use crate::merged::visit_merged;
use crate::resolution::effective_profile::EffectiveProfile;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Sources, Span};
use cpcap_gardener::apply::is_exported;
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::matching::Matcher;
use cpcap_gardener::shoot::{self, ProfileAvailability};
use std::collections::{HashMap, HashSet};

/// The version that a control plane or a worker pool runs once maintenance is done with it.
#[derive(Clone, Debug)]
pub struct MaintenanceTarget {
    /// The name of the pool, or `None` for the control plane.
    pub pool: Option<String>,
    /// Empty for Kubernetes.
    pub image: String,
    /// The version in the manifest.
    pub written: String,
    pub version: String,
}

impl MaintenanceTarget {
    pub(crate) fn key(&self) -> EntryKey<'_> {
        match self.pool {
            None => EntryKey::named(EntryKind::KubernetesVersion, &self.version),
            Some(_) => EntryKey::for_image_version(&self.image, &self.version),
        }
    }

    /// Locates the written version in a revision of the Shoot, unless that has another one.
    pub fn locate_in(&self, shoot: &Shoot<'_>) -> Option<Span> {
        let Some(pool) = &self.pool else {
            let version = shoot.kubernetes_version;
            return (*version == self.written).then_some(version.span);
        };
        let image = shoot.workers.iter().find(|worker| *worker.name == pool)?.image?;
        let is_same = *image.name == self.image && *image.version == Some(&self.written);
        is_same.then_some(image.version.span)
    }
}

/// Whether a Shoot keeps running, and its object does not show which versions it runs.
pub fn may_have_been_maintained(shoot: &DecodedObject<'_>, sources: &Sources) -> bool {
    shoot.is_shoot()
        && !shoot.is_stored_state(sources)
        && !shoot.is_create_only(sources)
        && !is_exported(shoot.cursor())
}

/// Returns the targets of each Shoot, under its profile in `snapshot`.
pub fn find_maintenance_targets<'a>(
    snapshot: &Snapshot<'a>,
    shoots: &[&'a DecodedObject<'a>],
    now: Time,
) -> Vec<Vec<MaintenanceTarget>> {
    visit_merged(
        [snapshot],
        shoots,
        |shoot| [snapshot.locate_profile(shoot).ok().map(|profile| profile.item)],
        |[profile], group| match profile {
            Some(profile) => forecast_targets(profile, group, now),
            None => vec![Vec::new(); group.len()],
        },
    )
}

fn forecast_targets(
    profile: &EffectiveProfile<'_>,
    shoots: &[&&DecodedObject<'_>],
    now: Time,
) -> Vec<Vec<MaintenanceTarget>> {
    let matcher = Matcher::new(&profile.profile);
    let maintenance = Maintenance::new(&matcher);
    let catalog = profile.admission_catalog(&matcher, now);
    let forecaster = Forecaster::new(profile, &maintenance, &catalog, (now, now));
    let mut all = Vec::new();
    for item in shoots {
        let written = Shoot::read(item.cursor());
        let shoot = &shoot::default_shoot(&written, ProfileAvailability::Offer(&catalog)).shoot;
        let mut targets = list_targets(&forecaster, ForecastSubject { item, shoot });
        // An omitted or partial version may stand for any, so its target adds nothing.
        targets.retain(|target| target.locate_in(&written).is_some());
        all.push(targets);
    }
    all
}

fn list_targets<'a>(
    forecaster: &Forecaster<'_, 'a>,
    subject: ForecastSubject<'_, 'a>,
) -> Vec<MaintenanceTarget> {
    let windows = forecaster.forecast_windows(subject);
    let Some(last) = windows.last() else { return Vec::new() };
    let before = subject.cluster();
    let after = last.resulting_cluster();
    let mut targets = Vec::new();
    // The API server does not protect the Kubernetes version of a pool.
    let components =
        Component::list(&before).filter(|component| !matches!(component, Component::Kubelet(_)));
    for component in components {
        if let Some((image, written)) = component.find_version(&before)
            && let Some((_, version)) = component.find_version(&after)
            && version != written
        {
            targets.push(MaintenanceTarget {
                pool: component.pool().map(|index| before.pools[index].name.to_owned()),
                image: image.to_owned(),
                written: written.to_owned(),
                version: version.to_owned(),
            });
        }
    }
    targets
}

impl<'a> UsageIndex<'a> {
    /// Marks the versions to which maintenance has probably moved a Shoot without a live object.
    pub fn mark_maintenance_targets(&mut self, snapshot: &Snapshot<'a>, now: Time) {
        let with_live_object: HashSet<_> = snapshot.other_forms().map(DecodedObject::key).collect();
        let mut shoots = snapshot.objects().to_vec();
        shoots.retain(|shoot| {
            may_have_been_maintained(shoot, snapshot.sources)
                && !with_live_object.contains(&shoot.key())
        });
        let targets = find_maintenance_targets(snapshot, &shoots, now);
        let targets: HashMap<_, _> =
            shoots.iter().map(|shoot| shoot.object_id()).zip(&targets).collect();
        for profile in &mut self.profiles {
            let of_users =
                profile.shoots.iter().filter_map(|user| targets.get(&user.item.object_id()));
            let keys: HashSet<_> =
                of_users.copied().flatten().map(MaintenanceTarget::key).collect();
            for entry in &mut profile.entries {
                entry.is_maintenance_target = keys.contains(&entry.key);
            }
        }
    }
}
