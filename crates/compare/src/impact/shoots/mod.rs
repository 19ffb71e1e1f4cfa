//! Computes the impacts of a changed Shoot, including their interaction with a profile change.

mod image_selection;
mod readable;
mod version_steps;
mod windows;

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::forecast::{Component, ForecastSubject, Forecaster};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::{Place, Span};
use cpcap_gardener::maintenance::Cluster;
use cpcap_gardener::shoot::{
    ProfileAvailability, ShootRequest, admit_shoot, default_shoot, minimum_node_count,
};
use image_selection::select_pool_image;
use readable::ReadableShootParts;
use windows::ShootWindows;

use crate::impact::users::AffectedPool;
use crate::impact::{
    ArtifactReplacement, ChangeValue, FlavorEffect, FlavorMove, Impact, ImpactCause, ImpactDetail,
    ImpactEntry, ImpactEntryKind, ImpactKind, ProfileRevision, RejectionScope,
};

/// One revision of a Shoot.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShootRevision<'s, 'a> {
    pub item: &'a DecodedObject<'a>,
    /// Its profile in that revision, if known.
    pub profile: Option<&'s ProfileRevision<'a>>,
}

impl<'s, 'a> ShootRevision<'s, 'a> {
    fn availability(self) -> ProfileAvailability<'s, 'a> {
        self.profile.map_or(ProfileAvailability::Absent { family: None }, |revision| {
            ProfileAvailability::Offer(&revision.offer)
        })
    }

    fn place(self, span: Span) -> Option<Place> {
        Some(Place { file: self.item.file, span })
    }
}

/// Compares two revisions of a Shoot after defaulting. Effects of a profile change on pools that
/// keep their machine type and image are reported with the profile instead. `forecasters` is
/// `None` unless both profiles are known.
pub(crate) fn shoot_changes<'a>(
    old: ShootRevision<'_, 'a>,
    new: ShootRevision<'_, 'a>,
    forecasters: Option<Revisions<&Forecaster<'_, 'a>>>,
) -> Vec<Impact<'a>> {
    let (Some(previous), Some(written)) = (old.item.shoot(), new.item.shoot()) else {
        return Vec::new();
    };
    let before = default_shoot(&previous, old.availability()).shoot;
    let request = ShootRequest {
        profile: new.availability(),
        old: Some((&previous, old.availability())),
        create: false,
    };
    let admitted = admit_shoot(&written, request);
    let after = &admitted.shoot;
    let rejected: BTreeSet<&str> = admitted
        .faults()
        .filter(|problem| problem.error.is_some())
        .filter_map(|problem| Some(*after.workers.get(problem.worker?)?.name))
        .collect();
    let subjects = Revisions::new((old.item, &before), (new.item, after))
        .map(|(item, shoot)| ForecastSubject { item, shoot });
    let mut comparison = ShootComparison {
        revisions: Revisions::new(old, new),
        manifests: Revisions::new(&previous, &written),
        shoots: Revisions::new(&before, after),
        clusters: Revisions::new(&before, after).map(Cluster::new),
        user: AffectedPool { region: *after.region, ..AffectedPool::whole(new.item) },
        switches_profile: format_reference(&before) != format_reference(after),
        windows: forecasters.map(|forecasters| ShootWindows::new(forecasters, subjects)),
        changes: Vec::new(),
    };
    let readable = ReadableShootParts::new(Revisions::new((old, &previous), (new, &written)));
    comparison.compare_cluster_fields();
    if readable.pools {
        comparison.compare_auto_update();
        comparison.compare_node_count();
    }
    if readable.kubernetes {
        comparison.compare_window(Revisions::both(Component::ControlPlane), Revisions::default());
    }
    comparison.compare_pools(&readable, &rejected);
    comparison.changes
}

fn non_empty(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.to_owned())
}

/// Formats the profile reference, for example `CloudProfile aws`.
fn format_reference(shoot: &Shoot<'_>) -> Option<String> {
    let reference = shoot.profile()?;
    let kind = if reference.kind.is_empty() { "CloudProfile" } else { *reference.kind };
    Some(format!("{kind} {}", *reference.name))
}

/// Maps pool names to indexes. Like the API server, keeps the first of any duplicates.
fn index_workers<'a>(shoot: &Shoot<'a>) -> BTreeMap<&'a str, usize> {
    let mut indexes = BTreeMap::new();
    for (index, worker) in shoot.workers.iter().enumerate() {
        indexes.entry(*worker.name).or_insert(index);
    }
    indexes
}

/// The location of a pool's field, or of its name if the field is omitted.
fn locate_field(worker: &Worker<'_>, list: ImpactEntryKind) -> Span {
    let image = worker
        .image
        .as_ref()
        .map(|image| if image.version.is_some() { image.version.span } else { image.name.span });
    match list {
        ImpactEntryKind::MachineType => worker.machine_type.span,
        ImpactEntryKind::ImageVersion => image.unwrap_or(worker.name.span),
        ImpactEntryKind::Architecture if worker.architecture.is_some() => worker.architecture.span,
        ImpactEntryKind::KubernetesVersion => {
            worker.kubernetes_version().map_or(worker.name.span, |version| version.span)
        }
        ImpactEntryKind::Zone if !worker.zones.is_empty() => worker.zones.span,
        ImpactEntryKind::VolumeType | ImpactEntryKind::Volume => {
            worker.volume.as_ref().map_or(worker.name.span, |volume| volume.at)
        }
        _ => worker.name.span,
    }
}

/// Formats a pool's image, for example `gardenlinux 1877.2.0`.
fn format_image(worker: &Worker<'_>) -> Option<String> {
    let image = worker.image.as_ref()?;
    Some(format!("{} {}", *image.name, image.version.unwrap_or_default()).trim_end().to_owned())
}

struct ShootComparison<'s, 'a> {
    revisions: Revisions<ShootRevision<'s, 'a>>,
    /// The Shoots as written, which supply the locations.
    manifests: Revisions<&'s Shoot<'a>>,
    /// The Shoots after defaulting. Their pools have the same indexes as in `manifests`.
    shoots: Revisions<&'s Shoot<'a>>,
    clusters: Revisions<Cluster<'a>>,
    /// The Shoot or pool that is being compared.
    user: AffectedPool<'a>,
    switches_profile: bool,
    windows: Option<ShootWindows<'s, 'a>>,
    changes: Vec<Impact<'a>>,
}

impl<'a> ShootComparison<'_, 'a> {
    fn add(
        &mut self,
        detail: ImpactDetail<'a>,
        causes: Vec<ImpactCause>,
        values: Revisions<Option<ChangeValue>>,
        places: Revisions<Option<Place>>,
    ) -> &mut Impact<'a> {
        let mut change = Impact::new(detail, causes);
        change.before = values.old;
        change.after = values.new;
        change.old = places.old;
        change.new = places.new;
        change.pools.push(self.user);
        let index = self.changes.len();
        self.changes.push(change);
        &mut self.changes[index]
    }

    fn compare_field(
        &mut self,
        list: ImpactEntryKind,
        texts: Revisions<Option<String>>,
        spans: Revisions<Span>,
    ) {
        let name = texts.new.as_ref().or(texts.old.as_ref());
        let name = name.cloned().unwrap_or_default();
        let values = texts.map(|text| text.map(ChangeValue::Text));
        self.compare_entry(ImpactEntry::new(list, name), values, spans);
    }

    fn compare_entry(
        &mut self,
        entry: ImpactEntry<'a>,
        values: Revisions<Option<ChangeValue>>,
        spans: Revisions<Span>,
    ) {
        if values.is_changed() {
            let places = Revisions::from_fn(|side| self.revisions[side].place(spans[side]));
            let causes = vec![ImpactCause::ChangedShoot];
            let step = version_steps::compare(entry.list, &values, self.revisions.new.profile);
            let change = self.add(ImpactDetail::Changed, causes, values, places);
            change.version_step = step.unwrap_or_default();
            change.entry = Some(entry);
        }
    }

    /// Compares the profile reference, Kubernetes version and region.
    fn compare_cluster_fields(&mut self) {
        let shoots = self.shoots;
        let manifests = self.manifests;
        self.compare_field(
            ImpactEntryKind::Profile,
            shoots.map(format_reference),
            manifests.map(|shoot| shoot.profile().map_or(shoot.at, |profile| profile.name.span)),
        );
        self.compare_field(
            ImpactEntryKind::KubernetesVersion,
            shoots.map(|shoot| non_empty(*shoot.kubernetes_version)),
            manifests.map(|shoot| shoot.kubernetes_version.span),
        );
        self.compare_field(
            ImpactEntryKind::Region,
            shoots.map(|shoot| non_empty(*shoot.region)),
            manifests.map(|shoot| shoot.region.span),
        );
    }

    /// Compares `maintenance.autoUpdate`.
    fn compare_auto_update(&mut self) {
        let values = self.clusters.as_ref().map(|cluster| {
            let kubernetes = cluster.auto_update.kubernetes;
            let images = cluster.auto_update.images && !cluster.pools.is_empty();
            (kubernetes || images).then_some(ChangeValue::AutoUpdate { kubernetes, images })
        });
        let locate = |shoot: &Shoot<'a>| shoot.auto_update.map_or(shoot.at, |auto| auto.at);
        let entry = ImpactEntry::new(ImpactEntryKind::AutoUpdate, "autoUpdate");
        self.compare_entry(entry, values, self.manifests.map(locate));
    }

    /// Compares the minimum node count, if the profile has a node limit.
    fn compare_node_count(&mut self) {
        let limits = self.revisions.map(|revision| *revision.profile?.spec().max_nodes_total);
        let counts = self.shoots.map(minimum_node_count);
        if !counts.is_changed() || limits == Revisions::both(None) {
            return;
        }
        let values = Revisions::from_fn(|side| {
            Some(ChangeValue::Text(match limits[side] {
                Some(limit) => format!("at least {} nodes of {limit}", counts[side]),
                None => format!("at least {} nodes", counts[side]),
            }))
        });
        let entry = ImpactEntry::new(ImpactEntryKind::Limit, "maxNodesTotal");
        let spans = self.manifests.map(|shoot| shoot.workers.span);
        self.compare_entry(entry, values, spans);
    }

    /// Matches the pools by name. `rejected` names those that the API server rejects.
    fn compare_pools(&mut self, readable: &ReadableShootParts<'a>, rejected: &BTreeSet<&str>) {
        let Revisions { old: old_pools, new: pools } = self.shoots.map(index_workers);
        for (name, &index) in &old_pools {
            if readable.pools && !pools.contains_key(name) {
                self.add_unpaired_pool(ImpactDetail::Removed, Side::Old, index);
            }
        }
        for (&name, &index) in &pools {
            let Some(&previous) = old_pools.get(name) else {
                if readable.pools {
                    self.add_unpaired_pool(ImpactDetail::Added, Side::New, index);
                }
                continue;
            };
            self.user.pool = name;
            let indexes = Revisions::new(previous, index);
            let [workers, written] = [self.shoots, self.manifests]
                .map(|shoots| Revisions::from_fn(|side| &shoots[side].workers[indexes[side]]));
            self.compare_pool_fields(workers, written);
            if readable.has_pool(name) {
                let places =
                    Revisions::from_fn(|side| self.revisions[side].place(written[side].name.span));
                let is_rejected = rejected.contains(name);
                self.compare_selection(workers, places, is_rejected);
                // A rejected pool is never maintained.
                if !is_rejected {
                    self.compare_window(indexes.map(Component::Image), places);
                }
            }
        }
    }

    /// Whether either revision of the profile sets a minimum for the pool's volume size.
    fn has_minimum_volume_size(&self, worker: &Worker<'a>) -> bool {
        let mut profiles = self.revisions.iter().filter_map(|revision| revision.profile);
        profiles.any(|profile| {
            let machine = profile.offer.machine(*worker.machine_type);
            let storage = machine.and_then(|index| profile.machine_type(index).storage.as_ref());
            let volume = worker.volume_type().and_then(|name| profile.offer.volume_type(*name));
            storage.is_some_and(|storage| storage.min_size.is_some())
                || volume.is_some_and(|volume| volume.min_size.is_some())
        })
    }

    fn compare_pool_fields(
        &mut self,
        workers: Revisions<&Worker<'a>>,
        written: Revisions<&Worker<'a>>,
    ) {
        let zones = workers.map(|worker| {
            let zones: Vec<_> = worker.zones.iter().map(|zone| zone.value).collect();
            non_empty(&zones.join(", "))
        });
        let is_sized = workers.iter().any(|worker| self.has_minimum_volume_size(worker));
        let sizes = if is_sized {
            workers.map(|worker| non_empty(*worker.volume.as_ref()?.size))
        } else {
            Revisions::default()
        };
        let machine_types = workers.map(|worker| non_empty(*worker.machine_type));
        let architectures = workers.map(|worker| worker.architecture.and_then(non_empty));
        // A pool inherits the control plane's version. If it does so in both revisions, only the
        // control plane's change is reported.
        let kubernetes = match workers.map(Worker::kubernetes_version) {
            Revisions { old: None, new: None } => Revisions::default(),
            versions => Revisions::from_fn(|side| {
                non_empty(*versions[side].unwrap_or(self.shoots[side].kubernetes_version))
            }),
        };
        let volume_types = workers.map(|worker| non_empty(*worker.volume_type()?));
        for (list, texts) in [
            (ImpactEntryKind::Zone, zones),
            (ImpactEntryKind::Volume, sizes),
            (ImpactEntryKind::MachineType, machine_types),
            (ImpactEntryKind::ImageVersion, workers.map(format_image)),
            (ImpactEntryKind::Architecture, architectures),
            (ImpactEntryKind::KubernetesVersion, kubernetes),
            (ImpactEntryKind::VolumeType, volume_types),
        ] {
            self.compare_field(list, texts, written.map(|worker| locate_field(worker, list)));
        }
    }

    /// Reports a pool that only the revision `side` has.
    fn add_unpaired_pool(&mut self, detail: ImpactDetail<'a>, side: Side, index: usize) {
        let worker = &self.shoots[side].workers[index];
        let mut values = Revisions::default();
        let mut places = Revisions::default();
        values[side] = Some(ChangeValue::Text(match format_image(worker) {
            Some(image) => format!("{} with {image}", *worker.machine_type),
            None => (*worker.machine_type).to_owned(),
        }));
        places[side] = self.revisions[side].place(self.manifests[side].workers[index].name.span);
        self.user.pool = *worker.name;
        let change = self.add(detail, vec![ImpactCause::ChangedShoot], values, places);
        change.entry = Some(ImpactEntry::new(ImpactEntryKind::WorkerPool, *worker.name));
    }

    /// Attributes an impact to the Shoot change, the profile change or both, depending on which
    /// would cause it alone.
    fn attribute(&self, by_shoot: bool, by_profile: bool) -> Vec<ImpactCause> {
        let mut causes = Vec::new();
        if by_shoot || self.switches_profile || !by_profile {
            causes.push(ImpactCause::ChangedShoot);
        }
        if by_profile && !self.switches_profile {
            causes.push(ImpactCause::ChangedProfile);
        }
        causes
    }

    /// Compares a pool's compatibility, flavor and provider image. `is_rejected` says that the API
    /// server rejects the new pool.
    fn compare_selection(
        &mut self,
        workers: Revisions<&Worker<'a>>,
        places: Revisions<Option<Place>>,
        is_rejected: bool,
    ) {
        let (Some(old), Some(new)) = (self.revisions.old.profile, self.revisions.new.profile)
        else {
            return;
        };
        // The image version may be among the entries that are not known.
        if new.usable.lacks_synchronized_entries() {
            return;
        }
        let select =
            |profile, side: Side| select_pool_image(profile, self.shoots[side], workers[side]);
        let was = select(old, Side::Old);
        let is = select(new, Side::New);
        // What the pool would get if only the Shoot, or only the profile, changed.
        let by_shoot = select(old, Side::New);
        let by_profile = select(new, Side::Old);
        let region = *self.shoots.new.region;
        let impossible = ImpactDetail::Impossible {
            refusal: is_rejected.then_some(RejectionScope::Change),
            gone: false,
        };
        let mut changes = Vec::new();
        match (was.is_compatible, is.is_compatible) {
            (false, false) => {}
            (false, true) if is_rejected => {}
            (true, true) if is_rejected => {
                changes.push((impossible, vec![ImpactCause::ChangedShoot], Revisions::default()));
            }
            (true, false) => {
                let causes = self.attribute(!by_shoot.is_compatible, !by_profile.is_compatible);
                changes.push((impossible, causes, Revisions::default()));
            }
            (false, true) => {
                let causes = self.attribute(by_shoot.is_compatible, by_profile.is_compatible);
                changes.push((ImpactDetail::Compatible, causes, Revisions::default()));
            }
            (true, true) => {
                if was.flavor != is.flavor {
                    let causes = self
                        .attribute(by_shoot.flavor != was.flavor, by_profile.flavor != was.flavor);
                    changes.push((
                        ImpactDetail::Flavor,
                        causes,
                        Revisions::new(was.flavor, is.flavor),
                    ));
                }
                if was.artifact != is.artifact {
                    let causes = self.attribute(
                        by_shoot.artifact != was.artifact,
                        by_profile.artifact != was.artifact,
                    );
                    let moves = vec![ArtifactReplacement {
                        image: 0,
                        region,
                        before: was.artifact,
                        after: is.artifact,
                    }];
                    let detail = match is.missing {
                        Some(missing) => ImpactDetail::NoArtifact(missing, moves),
                        None => ImpactDetail::Artifact(moves),
                    };
                    changes.push((detail, causes, Revisions::default()));
                }
            }
        }
        let machines = workers.map(|worker| (*worker.machine_type, format_image(worker)));
        let image = workers.new.image.map(|image| (*image.name, image.version.unwrap_or_default()));
        for (detail, causes, values) in changes {
            let is_impossible = matches!(detail, ImpactDetail::Impossible { .. });
            // This pool keeps its machine type and image, so the impact is reported with the
            // profile.
            if !machines.is_changed() && !is_impossible && causes == [ImpactCause::ChangedProfile] {
                continue;
            }
            let change = self.add(detail, causes, values, places);
            change.machine_types.push(*workers.new.machine_type);
            change.images.extend(image);
            if change.kind() == ImpactKind::Flavor {
                let names = Revisions::new(&was.flavor_name, &is.flavor_name).map(String::clone);
                change.flavor = Some(if names.is_changed() {
                    FlavorEffect::Moved(FlavorMove::Flavor(names))
                } else {
                    FlavorEffect::Relabeled(names)
                });
            }
            if !change.moves().is_empty() {
                change.regions.push(region);
            }
        }
    }
}
