//! Validates one worker pool against the profile, in the API server's order.

use std::collections::HashMap;

use cpcap_base::finding::ErrorType::{Duplicate, Invalid, NotSupported};
use cpcap_base::model::path::Path;
use cpcap_base::model::quantity::Quantity;
use cpcap_base::model::shoot::{KubeletReservations, Shoot, Worker};

use crate::shoot::admission::{AdmissionContext, MAX_LISTED, validate_kubernetes_version};
use crate::shoot::error::{ShootErrorReason, ShootErrors};

/// The kubelet settings that admission checks a pool with.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PoolKubelet<'o> {
    /// The pool's own settings, or those of the nearest earlier pool, or the cluster's.
    pub settings: Option<&'o KubeletReservations>,
    /// An admission plugin completes the cluster-wide reservations, but not those of a pool.
    pub is_cluster_wide: bool,
}

impl<'o> PoolKubelet<'o> {
    /// Pairs each pool with its settings. Admission carries a pool's settings over to later pools
    /// that have none.
    pub(crate) fn for_pools<'a>(
        shoot: &'o Shoot<'a>,
    ) -> impl Iterator<Item = (&'o Worker<'a>, Self)> {
        let mut kubelet = Self { settings: shoot.kubelet.as_deref(), is_cluster_wide: true };
        shoot.workers.iter().map(move |worker| {
            if let Some(kubernetes) = &worker.kubernetes
                && let Some(settings) = &kubernetes.kubelet
            {
                kubelet = Self { settings: Some(settings), is_cluster_wide: false };
            }
            (worker, kubelet)
        })
    }
}

/// A pool under validation.
#[derive(Clone, Copy)]
pub(crate) struct PoolAdmission<'o, 'a> {
    pub shoot: &'o Shoot<'a>,
    pub worker: &'o Worker<'a>,
    pub old: Option<&'o Worker<'a>>,
    pub kubelet: PoolKubelet<'o>,
    pub context: AdmissionContext<'o, 'a>,
}

impl<'o, 'a> PoolAdmission<'o, 'a> {
    pub(crate) fn validate(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        self.validate_kubernetes_version(path, errors);
        self.validate_machine(path, errors);
        self.validate_volume(path, errors);
        self.validate_reservations(path, errors);
        self.validate_zones(path, errors);
    }

    fn validate_kubernetes_version(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let Some(version) = self.worker.kubernetes_version() else {
            return;
        };
        let control_plane = self.context.old.map(|old| *old.shoot.kubernetes_version);
        let old =
            self.old.and_then(Worker::kubernetes_version).map(|version| *version).or(control_plane);
        if old != Some(*version) {
            let path = path.field("kubernetes");
            validate_kubernetes_version(
                version,
                self.old.is_some(),
                self.context.catalog,
                &path.field("version"),
                errors,
            );
        }
    }

    /// Reports at most one error, like the API server.
    fn validate_volume(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let Some(volume) = &self.worker.volume else {
            return;
        };
        let Some(name) = self.worker.volume_type() else {
            return;
        };
        let catalog = self.context.catalog;
        let path = path.field("volume");
        let region = catalog.region(*self.shoot.region);
        let lacking =
            |name: &str| catalog.zones_without_volume_type(region, self.zone_names(), name);
        let entry = catalog.volume_type(*name);
        let unchanged = self.old.and_then(Worker::volume_type).is_some_and(|old| *old == *name);
        if !unchanged {
            let Some(entry) = entry else {
                let usable_types = catalog
                    .profile()
                    .volume_types
                    .iter()
                    .filter(|volume_type| *volume_type.usable != Some(false));
                let usable_types = usable_types
                    .map(|volume_type| *volume_type.name)
                    .filter(|name| lacking(name).is_empty());
                return errors.add(
                    NotSupported,
                    &path.field("type"),
                    name,
                    ShootErrorReason::UnknownVolumeType(usable_types.take(MAX_LISTED).collect()),
                );
            };
            let unusable = (*entry.usable == Some(false)).then_some(entry.usable.span);
            let zones = lacking(*name);
            if unusable.is_some() || !zones.is_empty() {
                return errors.add(
                    Invalid,
                    &path.field("type"),
                    name,
                    ShootErrorReason::UnfitVolumeType { unusable, zones },
                );
            }
        }
        let storage = catalog
            .find_machine(*self.worker.machine_type)
            .and_then(|machine| machine.machine_type.storage.as_ref())
            .filter(|storage| *storage.storage_type == *name);
        let by_machine = storage.and_then(|storage| {
            Some((storage.min_size.value.as_ref()?, storage.min_size.span, true))
        });
        let by_type = entry
            .and_then(|entry| Some((entry.min_size.value.as_ref()?, entry.min_size.span, false)));
        let least = [by_machine, by_type]
            .into_iter()
            .flatten()
            .find(|(least, ..)| Quantity::parse(*volume.size).is_ok_and(|size| size < **least));
        if let Some((least, at, by_machine_type)) = least {
            let reason =
                ShootErrorReason::VolumeTooSmall { least: least.to_string(), at, by_machine_type };
            errors.add(Invalid, &path.field("size"), volume.size, reason);
        }
    }

    fn validate_reservations(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let Some(kubernetes) = &self.worker.kubernetes else {
            return;
        };
        let Some(machine) = self.context.catalog.find_machine(*self.worker.machine_type) else {
            return;
        };
        let machine = machine.machine_type;
        let kubelet = self.kubelet.settings;
        let path = path.field("kubernetes");
        let path = path.field("kubelet");
        let resources = [
            ("cpu", "80m", kubelet.map(|kubelet| &kubelet.reserved_cpu), &machine.cpu),
            ("memory", "1Gi", kubelet.map(|kubelet| &kubelet.reserved_memory), &machine.memory),
        ];
        for (what, default, reserved, capacity) in resources {
            let value = match reserved.and_then(|amount| amount.value.clone()) {
                None if self.kubelet.is_cluster_wide => Quantity::parse(default).ok(),
                value => value,
            };
            let enough = match (&value, &capacity.value) {
                (Some(reserved), Some(capacity)) => reserved < capacity,
                (Some(reserved), None) => reserved.sign() < 0,
                (None, Some(capacity)) => capacity.sign() > 0,
                (None, None) => false,
            };
            if !enough {
                let machine =
                    capacity.value.as_ref().map_or_else(|| "0".to_owned(), Quantity::to_string);
                let span = reserved
                    .filter(|reserved| reserved.is_some())
                    .map_or(kubernetes.at, |reserved| reserved.span);
                let reason = ShootErrorReason::Reserved {
                    what,
                    reserved: value.map(|value| value.to_string()),
                    machine,
                    at: capacity.span,
                };
                errors.add_at(Invalid, &path, span, reason);
            }
        }
    }

    fn validate_zones(self, path: &Path<'_>, errors: &mut ShootErrors<'a>) {
        let same = |old: &Worker<'_>| old.zones.iter().map(|zone| zone.value).eq(self.zone_names());
        let same_region =
            self.context.old.is_some_and(|old| *old.shoot.region == *self.shoot.region);
        if same_region && self.old.is_some_and(same) {
            return;
        }
        let region = self.context.catalog.region(*self.shoot.region);
        let available: Vec<&'a str> = region
            .map(|region| region.zones.iter().map(|zone| *zone.name).collect())
            .unwrap_or_default();
        let list = path.field("zones");
        let mut seen = HashMap::new();
        for (index, zone) in self.worker.zones.iter().enumerate() {
            let path = list.index(index);
            if !available.contains(&zone.value) {
                let error = if available.is_empty() { Invalid } else { NotSupported };
                errors.add(
                    error,
                    &path,
                    *zone,
                    ShootErrorReason::UnknownZone {
                        known_region: region.is_some(),
                        zones: available.clone(),
                    },
                );
            }
            if let Some(first) = seen.get(zone.value) {
                errors.add(Duplicate, &path, *zone, ShootErrorReason::RepeatedZone(*first));
            } else {
                seen.insert(zone.value, zone.span);
            }
        }
    }

    pub(super) fn zone_names(self) -> impl Iterator<Item = &'a str> + use<'o, 'a> {
        self.worker.zones.iter().map(|zone| zone.value)
    }
}
