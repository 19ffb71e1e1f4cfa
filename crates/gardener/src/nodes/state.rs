//! The worker pools of a defaulted Shoot, and their sizes per zone.

use std::collections::HashMap;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::{Shoot, UpdateStrategy, Worker};
use cpcap_base::model::version::Version;
use cpcap_base::source::{FileId, Place};

use super::change::NodeEffect;
use super::range::{NodeRange, RolloutBudget};
use crate::apply::field_at;
use crate::provider;
use crate::provider::node_rules::InPlaceSupport;

/// A worker pool after defaulting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PoolState<'a> {
    pub name: &'a str,
    pub machine_type: &'a str,
    /// Empty if it is omitted and the profile is unknown, as is the version.
    pub image_name: &'a str,
    pub image_version: &'a str,
    /// The pool's own Kubernetes version, or else that of the control plane.
    pub kubernetes: &'a str,
    /// The strategy in effect, which is rolling if the provider ignores the written one.
    pub strategy: UpdateStrategy,
    /// Whether it is unknown if the provider updates nodes in place.
    pub may_ignore_strategy: bool,
    pub max_surge: RolloutBudget,
    pub max_unavailable: RolloutBudget,
    pub size: NodeRange,
    /// The size of each zone. An undivided pool has one zone with an empty name.
    pub zones: Vec<(&'a str, NodeRange)>,
}

impl<'a> PoolState<'a> {
    /// Reads the pools of a defaulted Shoot, in order.
    pub fn read_all(shoot: &Shoot<'a>) -> Vec<Self> {
        shoot.workers.iter().map(|worker| Self::read(shoot, worker)).collect()
    }

    fn read(shoot: &Shoot<'a>, worker: &Worker<'a>) -> Self {
        let size = NodeRange::read(worker);
        let count = worker.zones.len() as u64;
        let zones = worker.zones.iter().zip(0..);
        let mut zones: Vec<_> =
            zones.map(|(zone, index)| (**zone, size.share(index, count))).collect();
        if zones.is_empty() {
            zones.push(("", size));
        }
        let own_version = worker.kubernetes_version();
        // A provider that cpcap does not know is taken to follow Gardener's contract for extensions.
        let support = provider::find(*shoot.provider.provider_type)
            .map_or(InPlaceSupport::Supported, |provider| provider.nodes.in_place);
        let strategy = if support == InPlaceSupport::Ignored { None } else { worker.strategy() };
        Self {
            name: *worker.name,
            machine_type: *worker.machine_type,
            image_name: worker.image.map_or("", |image| *image.name),
            image_version: worker.image.and_then(|image| *image.version).unwrap_or(""),
            kubernetes: *own_version.unwrap_or(shoot.kubernetes_version),
            strategy: strategy.unwrap_or(UpdateStrategy::AutoRolling),
            may_ignore_strategy: support == InPlaceSupport::Unknown,
            max_surge: RolloutBudget::read(*worker.max_surge, 1),
            max_unavailable: RolloutBudget::read(*worker.max_unavailable, 0),
            size,
            zones,
        }
    }

    pub fn is_in_place(&self) -> bool {
        self.strategy != UpdateStrategy::AutoRolling
    }

    pub(super) fn kubernetes_minor(&self) -> Option<u64> {
        Version::parse(self.kubernetes).map(|version| version.minor)
    }
}

/// One revision of a Shoot.
#[derive(Debug)]
pub struct ShootState<'a> {
    pub file: FileId,
    /// Supplies the fields that [`PoolState`] does not have, and all locations.
    pub object: Cursor<'a>,
    /// In the order of `spec.provider.workers`.
    pub pools: Vec<PoolState<'a>>,
    /// `None` if the profile is not in the input, so that versions may be incomplete.
    pub profile: Option<ProfileNodeSettings<'a>>,
    /// What maintenance does to each pool that it updates, if the Shoot requests a run.
    pub maintained_pools: Vec<(&'a str, NodeEffect)>,
}

impl<'a> ShootState<'a> {
    /// The field at a dotted path below `spec`.
    pub(super) fn spec(&self, path: &str) -> Cursor<'a> {
        field_at(self.object.field("spec"), path)
    }

    pub(super) fn workers(&self) -> Vec<Cursor<'a>> {
        self.spec("provider.workers").list(|worker| worker).value
    }

    /// The location of a scalar's value, or else of the nearest key.
    pub(super) fn place(&self, cursor: Cursor<'_>) -> Place {
        let scalar = cursor.optional_string();
        Place { file: self.file, span: scalar.value.map_or(cursor.at(), |_| scalar.span) }
    }

    /// Without a profile nothing is defaulted, but a pool still keeps an image that it omits.
    pub fn keep_omitted_images(&mut self, stored: &Self) {
        let stored: HashMap<_, _> = stored.pools.iter().map(|pool| (pool.name, pool)).collect();
        for pool in self.pools.iter_mut().filter(|pool| pool.image_version.is_empty()) {
            if let Some(old) = stored.get(pool.name)
                && ["", old.image_name].contains(&pool.image_name)
            {
                pool.image_name = old.image_name;
                pool.image_version = old.image_version;
            }
        }
    }

    pub fn is_hibernated(&self) -> bool {
        is_hibernated(self.object)
    }

    pub(super) fn annotation(&self, key: &str) -> Cursor<'a> {
        field_at(self.object, "metadata.annotations").field(key)
    }
}

/// The parts of a profile that reach the nodes of existing Shoots, with the file of each.
#[derive(Clone, Copy, Debug)]
pub struct ProfileNodeSettings<'a> {
    /// The `spec` of the CloudProfile, which may be the parent.
    pub cloud_profile: (FileId, Cursor<'a>),
    /// The `spec` of the NamespacedCloudProfile.
    pub child: Option<(FileId, Cursor<'a>)>,
}

impl<'a> ProfileNodeSettings<'a> {
    /// The `count` field for a region.
    pub(super) fn fault_domains(&self, region: &str) -> (FileId, Cursor<'a>) {
        let (file, spec) = self.cloud_profile;
        let list = field_at(spec, FAULT_DOMAINS);
        let entry = list
            .list(|entry| entry)
            .value
            .into_iter()
            .find(|entry| *entry.field("region").string() == region);
        (file, entry.unwrap_or(list).field("count"))
    }

    /// The `caBundle` of the CloudProfile and of the child. Nodes get both.
    pub(super) fn ca_bundles(&self) -> [(FileId, Cursor<'a>); 2] {
        let (file, spec) = self.cloud_profile;
        let child = self.child.map(|(file, spec)| (file, spec.field("caBundle")));
        [(file, spec.field("caBundle")), child.unwrap_or((file, spec.field("")))]
    }

    /// Whether a Shoot can be affected even though none of its versions changes.
    pub fn differs_from(&self, other: &Self) -> bool {
        let [domains, other_domains] =
            [self, other].map(|profile| field_at(profile.cloud_profile.1, FAULT_DOMAINS));
        let mut bundles = self.ca_bundles().into_iter().zip(other.ca_bundles());
        !domains.same_as(other_domains)
            || bundles.any(|((_, bundle), (_, other))| !bundle.same_as(other))
    }
}

pub(super) const FAULT_DOMAINS: &str = "providerConfig.countFaultDomains";

pub fn is_hibernated(shoot: Cursor<'_>) -> bool {
    *field_at(shoot, "spec.hibernation.enabled").boolean() == Some(true)
}

/// A pool with the manifest sections that configure it.
#[derive(Clone, Copy)]
pub(super) struct PoolView<'s, 'a> {
    pub shoot: &'s ShootState<'a>,
    pub state: &'s PoolState<'a>,
    pub worker: Cursor<'a>,
}

impl<'a> PoolView<'_, 'a> {
    pub(crate) fn has_own_kubelet(&self) -> bool {
        field_at(self.worker, "kubernetes.kubelet").is_set()
    }

    /// The effective kubelet settings. The pool's section replaces the cluster's as a whole.
    pub(crate) fn kubelet(&self) -> Cursor<'a> {
        if self.has_own_kubelet() {
            field_at(self.worker, "kubernetes.kubelet")
        } else {
            self.shoot.spec("kubernetes.kubelet")
        }
    }
}
