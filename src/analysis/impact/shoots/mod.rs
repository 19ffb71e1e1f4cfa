//! Computes the impacts of a changed Shoot, including their interaction with a profile change.

mod image_selection;
mod readable;
mod windows;

use std::collections::{BTreeMap, BTreeSet};

use image_selection::select_pool_image;
use readable::ReadableShootParts;

use crate::analysis::impact::users::AffectedPool;
use crate::analysis::impact::{
    ArtifactReplacement, Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry,
    ImpactEntryKind, ProfileRevision, RejectionScope,
};
use crate::analysis::landscape::DecodedObject;
use crate::base::config::Gates;
use crate::base::model::shoot::{Shoot, Worker};
use crate::base::model::time::Time;
use crate::base::source::{Place, Span};
use crate::gardener::maintenance::{Cluster, MaintainedPool};
use crate::gardener::shoot::{
    ProfileAvailability, ShootRequest, admit_shoot, default_shoot, minimum_node_count,
};

/// One revision of a Shoot.
#[derive(Clone, Copy, Debug)]
pub struct ShootRevision<'s, 'a> {
    pub item: &'a DecodedObject<'a>,
    /// Its profile in that revision, if known.
    pub profile: Option<&'s ProfileRevision<'a>>,
}

impl<'s, 'a> ShootRevision<'s, 'a> {
    fn known(self) -> ProfileAvailability<'s, 'a> {
        self.profile
            .map_or(ProfileAvailability::Absent { family: None }, |side| {
                ProfileAvailability::Offer(&side.offer)
            })
    }

    fn place(self, span: Span) -> Option<Place> {
        Some(Place {
            file: self.item.file,
            span,
        })
    }
}

/// Compares two revisions of a Shoot after defaulting. Effects of a profile change on pools that
/// keep their machine type and image are reported with the profile instead.
pub(crate) fn shoot_changes<'a>(
    old: ShootRevision<'_, 'a>,
    new: ShootRevision<'_, 'a>,
    now: Time,
) -> Vec<Change<'a>> {
    let (Some(written_before), Some(written)) = (old.item.shoot(), new.item.shoot()) else {
        return Vec::new();
    };
    let (written_before, written) = (&written_before, &written);
    let before = default_shoot(written_before, old.known()).shoot;
    let request = ShootRequest {
        profile: new.known(),
        old: Some((written_before, old.known())),
        create: false,
        gates: Gates::default(),
    };
    let admitted = admit_shoot(written, request);
    let rejected: BTreeSet<usize> = admitted
        .faults()
        .filter(|fault| fault.error.is_some())
        .filter_map(|fault| fault.worker)
        .collect();
    let after = admitted.shoot;
    // Pools are identified by name from here on.
    let rejected: BTreeSet<&str> = after
        .workers
        .iter()
        .enumerate()
        .filter(|(at, _)| rejected.contains(at))
        .map(|(_, worker)| *worker.name)
        .collect();
    let moved = format_reference(&before) != format_reference(&after);
    let user = AffectedPool {
        region: *after.region,
        ..AffectedPool::whole(new.item)
    };
    let mut comparison = ShootComparison {
        old,
        new,
        user,
        moved,
        now,
        found: Vec::new(),
    };

    comparison.compare_cluster_fields((&before, &after), (written_before, written));
    let known = ReadableShootParts::new([(old, written_before), (new, written)]);
    if known.pools {
        comparison.auto_update((&before, &after), (written_before, written));
        comparison.compare_node_count(
            (&before, &after),
            (written_before.workers.span, written.workers.span),
        );
    }

    let (pools_before, pools) = (workers_by_name(&before), workers_by_name(&after));
    let (workers_before, workers) = (workers_by_name(written_before), workers_by_name(written));
    let clusters = (Cluster::new(&before), Cluster::new(&after));
    let windows = (pools_by_name(&clusters.0), pools_by_name(&clusters.1));
    if known.kubernetes {
        comparison.control_plane(&clusters);
    }
    for (name, worker) in &pools_before {
        if known.pools && !pools.contains_key(name) {
            comparison.report_added_or_removed(
                ImpactDetail::Removed,
                worker,
                workers_before.get(name).copied(),
            );
        }
    }
    for (name, worker) in &pools {
        let Some(worker_before) = pools_before.get(name) else {
            if known.pools {
                comparison.report_added_or_removed(
                    ImpactDetail::Added,
                    worker,
                    workers.get(name).copied(),
                );
            }
            continue;
        };
        comparison.user.pool = name;
        let spans = (
            workers_before.get(name).copied(),
            workers.get(name).copied(),
        );
        comparison.compare_pool_fields((&before, worker_before), (&after, worker), spans);
        if !known.pool(name) {
            continue;
        }
        let places = (
            comparison.place(old, spans.0),
            comparison.place(new, spans.1),
        );
        let is_rejected = rejected.contains(name);
        comparison.compare_selection(
            (&before, worker_before),
            (&after, worker),
            places,
            is_rejected,
        );
        // A rejected pool is never maintained.
        if !is_rejected {
            comparison.window(
                &clusters,
                (windows.0.get(name).copied(), windows.1.get(name).copied()),
                places,
            );
        }
    }
    comparison.found
}

fn non_empty(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.to_owned())
}

/// Formats the profile reference, for example `CloudProfile aws`.
fn format_reference(shoot: &Shoot<'_>) -> Option<String> {
    let reference = shoot.profile()?;
    let kind = if reference.kind.is_empty() {
        "CloudProfile"
    } else {
        *reference.kind
    };
    Some(format!("{kind} {}", *reference.name))
}

/// Indexes worker pools by name. Like the API server, keeps the first of any duplicates.
fn workers_by_name<'s, 'a>(shoot: &'s Shoot<'a>) -> BTreeMap<&'a str, &'s Worker<'a>> {
    let mut pools = BTreeMap::new();
    for worker in shoot.workers.iter() {
        pools.entry(*worker.name).or_insert(worker);
    }
    pools
}

/// Indexes the maintenance view of the worker pools by name.
fn pools_by_name<'s, 'a>(cluster: &'s Cluster<'a>) -> BTreeMap<&'a str, &'s MaintainedPool<'a>> {
    let mut pools = BTreeMap::new();
    for pool in &cluster.pools {
        pools.entry(pool.name).or_insert(pool);
    }
    pools
}

/// The location of a pool's field, or of its name if the field is omitted.
fn span_of(worker: Option<&Worker<'_>>, list: ImpactEntryKind) -> Span {
    let Some(worker) = worker else {
        return Span::default();
    };
    let image = worker.image.as_ref().map(|image| {
        if image.version.is_some() {
            image.version.span
        } else {
            image.name.span
        }
    });
    match list {
        ImpactEntryKind::MachineType => worker.machine_type.span,
        ImpactEntryKind::ImageVersion => image.unwrap_or(worker.name.span),
        ImpactEntryKind::Architecture if worker.architecture.is_some() => worker.architecture.span,
        ImpactEntryKind::KubernetesVersion => worker
            .kubernetes_version()
            .map_or(worker.name.span, |version| version.span),
        ImpactEntryKind::Zone if !worker.zones.is_empty() => worker.zones.span,
        ImpactEntryKind::VolumeType | ImpactEntryKind::Volume => worker
            .volume
            .as_ref()
            .map_or(worker.name.span, |volume| volume.at),
        _ => worker.name.span,
    }
}

/// Formats a pool's image, for example `gardenlinux 1877.2.0`.
fn format_image(worker: &Worker<'_>) -> Option<String> {
    let image = worker.image.as_ref()?;
    Some(
        format!("{} {}", *image.name, image.version.unwrap_or_default())
            .trim_end()
            .to_owned(),
    )
}

struct ShootComparison<'s, 'a> {
    old: ShootRevision<'s, 'a>,
    new: ShootRevision<'s, 'a>,
    user: AffectedPool<'a>,
    moved: bool,
    now: Time,
    found: Vec<Change<'a>>,
}

impl<'a> ShootComparison<'_, 'a> {
    fn add(
        &mut self,
        what: ImpactDetail<'a>,
        causes: Vec<ImpactCause>,
        (was, is): (Option<ChangeValue>, Option<ChangeValue>),
    ) -> &mut Change<'a> {
        let mut impact = Change::new(what, causes);
        (impact.before, impact.after) = (was, is);
        impact.pools.push(self.user);
        self.found.push(impact);
        let last = self.found.len() - 1;
        &mut self.found[last]
    }

    /// Reports a changed field of the Shoot.
    fn report_field(
        &mut self,
        list: ImpactEntryKind,
        (was, is): (Option<String>, Option<String>),
        at: (Span, Span),
    ) {
        let name = is.clone().or_else(|| was.clone()).unwrap_or_default();
        let values = (was.map(ChangeValue::Text), is.map(ChangeValue::Text));
        self.report_entry(ImpactEntry::new(list, name), values, at);
    }

    fn report_entry(
        &mut self,
        entry: ImpactEntry<'a>,
        (was, is): (Option<ChangeValue>, Option<ChangeValue>),
        at: (Span, Span),
    ) {
        if was == is {
            return;
        }
        let places = (self.old.place(at.0), self.new.place(at.1));
        let impact = self.add(
            ImpactDetail::Changed,
            vec![ImpactCause::ChangedShoot],
            (was, is),
        );
        impact.entry = Some(entry);
        (impact.old, impact.new) = places;
    }

    fn place(&self, side: ShootRevision<'_, 'a>, worker: Option<&Worker<'a>>) -> Option<Place> {
        side.place(worker?.name.span)
    }

    /// Compares the profile reference, Kubernetes version and region.
    fn compare_cluster_fields(
        &mut self,
        (before, after): (&Shoot<'a>, &Shoot<'a>),
        (written_before, written): (&Shoot<'a>, &Shoot<'a>),
    ) {
        let reference = |shoot: &Shoot<'_>| {
            shoot
                .profile()
                .map_or(shoot.at, |reference| reference.name.span)
        };
        let at = (reference(written_before), reference(written));
        self.report_field(
            ImpactEntryKind::Profile,
            (format_reference(before), format_reference(after)),
            at,
        );
        let at = (
            written_before.kubernetes_version.span,
            written.kubernetes_version.span,
        );
        self.report_field(
            ImpactEntryKind::KubernetesVersion,
            (
                non_empty(*before.kubernetes_version),
                non_empty(*after.kubernetes_version),
            ),
            at,
        );
        self.report_field(
            ImpactEntryKind::Region,
            (non_empty(*before.region), non_empty(*after.region)),
            (written_before.region.span, written.region.span),
        );
    }

    /// Compares `maintenance.autoUpdate`.
    fn auto_update(
        &mut self,
        (before, after): (&Shoot<'a>, &Shoot<'a>),
        written: (&Shoot<'a>, &Shoot<'a>),
    ) {
        let describe = |shoot: &Shoot<'a>| {
            let auto = Cluster::new(shoot).auto_update;
            let images = auto.images && !shoot.workers.is_empty();
            let kubernetes = auto.kubernetes;
            (kubernetes || images).then_some(ChangeValue::AutoUpdate { kubernetes, images })
        };
        let at = |shoot: &Shoot<'a>| shoot.auto_update.map_or(shoot.at, |auto| auto.at);
        self.report_entry(
            ImpactEntry::new(ImpactEntryKind::AutoUpdate, "autoUpdate"),
            (describe(before), describe(after)),
            (at(written.0), at(written.1)),
        );
    }

    /// Compares the minimum node count, if the profile has a node limit.
    fn compare_node_count(&mut self, (before, after): (&Shoot<'a>, &Shoot<'a>), at: (Span, Span)) {
        let limit = |side: ShootRevision<'_, 'a>| {
            side.profile
                .and_then(|side| *side.usable.profile.max_nodes_total)
        };
        let (limits, sums) = (
            (limit(self.old), limit(self.new)),
            (minimum_node_count(before), minimum_node_count(after)),
        );
        if sums.0 == sums.1 || limits.0.is_none() && limits.1.is_none() {
            return;
        }
        let describe = |sum: i64, limit: Option<i64>| {
            Some(ChangeValue::Text(limit.map_or_else(
                || format!("at least {sum} nodes"),
                |most| format!("at least {sum} nodes of {most}"),
            )))
        };
        self.report_entry(
            ImpactEntry::new(ImpactEntryKind::Limit, "maxNodesTotal"),
            (describe(sums.0, limits.0), describe(sums.1, limits.1)),
            at,
        );
    }

    fn compare_pool_fields(
        &mut self,
        (shoot_before, before): (&Shoot<'a>, &Worker<'a>),
        (shoot, after): (&Shoot<'a>, &Worker<'a>),
        at: (Option<&Worker<'a>>, Option<&Worker<'a>>),
    ) {
        let own = |worker: &Worker<'a>| worker.kubernetes_version().map(|version| *version);
        // A pool inherits the control plane's version. If it does so in both revisions, only the
        // control plane's change is reported.
        let kubernetes = |shoot: &Shoot<'a>, worker: &Worker<'a>| match (own(before), own(after)) {
            (None, None) => None,
            _ => non_empty(own(worker).unwrap_or(*shoot.kubernetes_version)),
        };
        let volume = |worker: &Worker<'a>| worker.volume_type().and_then(|name| non_empty(*name));
        // The volume size matters only if the profile sets a minimum.
        let sized = [self.old, self.new].iter().any(|side| {
            let catalog = side.profile.map(|side| &side.offer);
            let storage = |worker: &Worker<'a>| {
                let machine = catalog.and_then(|catalog| {
                    Some(
                        catalog
                            .machine_at(catalog.machine(*worker.machine_type)?)
                            .machine_type,
                    )
                });
                machine
                    .and_then(|machine| machine.storage.as_ref())
                    .is_some_and(|storage| storage.min_size.is_some())
            };
            let by_type = |worker: &Worker<'a>| {
                let volume_type = worker
                    .volume_type()
                    .and_then(|name| catalog?.volume_type(*name));
                volume_type.is_some_and(|volume| volume.min_size.is_some())
            };
            [before, after]
                .iter()
                .any(|worker| storage(worker) || by_type(worker))
        });
        let size = |worker: &Worker<'a>| {
            worker
                .volume
                .as_ref()
                .filter(|_| sized)
                .and_then(|volume| non_empty(*volume.size))
        };
        let zones = |worker: &Worker<'a>| {
            non_empty(
                &worker
                    .zones
                    .iter()
                    .map(|zone| zone.value)
                    .collect::<Vec<_>>()
                    .join(", "),
            )
        };
        let fields = [
            (ImpactEntryKind::Zone, zones(before), zones(after)),
            (ImpactEntryKind::Volume, size(before), size(after)),
            (
                ImpactEntryKind::MachineType,
                non_empty(*before.machine_type),
                non_empty(*after.machine_type),
            ),
            (
                ImpactEntryKind::ImageVersion,
                format_image(before),
                format_image(after),
            ),
            (
                ImpactEntryKind::Architecture,
                before.architecture.and_then(non_empty),
                after.architecture.and_then(non_empty),
            ),
            (
                ImpactEntryKind::KubernetesVersion,
                kubernetes(shoot_before, before),
                kubernetes(shoot, after),
            ),
            (ImpactEntryKind::VolumeType, volume(before), volume(after)),
        ];
        for (list, was, is) in fields {
            self.report_field(list, (was, is), (span_of(at.0, list), span_of(at.1, list)));
        }
    }

    fn report_added_or_removed(
        &mut self,
        what: ImpactDetail<'a>,
        worker: &Worker<'a>,
        written: Option<&Worker<'a>>,
    ) {
        let gets = format_image(worker).map_or_else(
            || (*worker.machine_type).to_owned(),
            |image| format!("{} with {image}", *worker.machine_type),
        );
        let span = span_of(written, ImpactEntryKind::WorkerPool);
        let went = matches!(what, ImpactDetail::Removed);
        let (old, new) = if went {
            (self.old.place(span), None)
        } else {
            (None, self.new.place(span))
        };
        self.user.pool = *worker.name;
        let impact = self.add(
            what,
            vec![ImpactCause::ChangedShoot],
            if went {
                (Some(ChangeValue::Text(gets)), None)
            } else {
                (None, Some(ChangeValue::Text(gets)))
            },
        );
        impact.entry = Some(ImpactEntry::new(ImpactEntryKind::WorkerPool, *worker.name));
        (impact.old, impact.new) = (old, new);
        self.user.pool = "";
    }

    /// Attributes an impact to the Shoot change, the profile change or both, depending on which
    /// would cause it alone.
    fn attribution(&self, shoot: bool, profile: bool) -> Vec<ImpactCause> {
        let mut causes = Vec::new();
        if shoot || self.moved || !profile {
            causes.push(ImpactCause::ChangedShoot);
        }
        if profile && !self.moved {
            causes.push(ImpactCause::ChangedProfile);
        }
        causes
    }

    /// Compares a pool's compatibility, flavor and provider image. `rejected` says that the API
    /// server rejects the new pool.
    fn compare_selection(
        &mut self,
        (shoot_before, before): (&Shoot<'a>, &Worker<'a>),
        (shoot, after): (&Shoot<'a>, &Worker<'a>),
        (old, new): (Option<Place>, Option<Place>),
        rejected: bool,
    ) {
        if self.old.profile.is_none() || self.new.profile.is_none() {
            return;
        }
        let (was, is) = (
            select_pool_image(self.old.profile, shoot_before, before),
            select_pool_image(self.new.profile, shoot, after),
        );
        let (own, others) = (
            select_pool_image(self.old.profile, shoot, after),
            select_pool_image(self.new.profile, shoot_before, before),
        );
        let mut changes = Vec::new();
        let impossible = ImpactDetail::Impossible {
            refusal: rejected.then_some(RejectionScope::Change),
            gone: false,
        };
        match (was.fits, is.fits) {
            (false, false) => {}
            (false, true) if rejected => {}
            (true, true) if rejected => {
                changes.push((impossible, vec![ImpactCause::ChangedShoot], (None, None)));
            }
            (true, false) => {
                changes.push((
                    impossible,
                    self.attribution(!own.fits, !others.fits),
                    (None, None),
                ));
            }
            (false, true) => changes.push((
                ImpactDetail::Compatible,
                self.attribution(own.fits, others.fits),
                (None, None),
            )),
            (true, true) => {
                if was.flavor != is.flavor {
                    let attribution =
                        self.attribution(own.flavor != was.flavor, others.flavor != was.flavor);
                    changes.push((ImpactDetail::Flavor, attribution, (was.flavor, is.flavor)));
                }
                if was.artifact != is.artifact {
                    let attribution = self.attribution(
                        own.artifact != was.artifact,
                        others.artifact != was.artifact,
                    );
                    let moves = vec![ArtifactReplacement {
                        image: 0,
                        region: *shoot.region,
                        before: was.artifact,
                        after: is.artifact,
                    }];
                    let what = match is.missing {
                        Some(missing) => ImpactDetail::NoArtifact(missing, moves),
                        None => ImpactDetail::Artifact(moves),
                    };
                    changes.push((what, attribution, (None, None)));
                }
            }
        }
        let runs = |worker: &Worker<'a>| (*worker.machine_type, format_image(worker));
        let alike = runs(before) == runs(after);
        for (what, attribution, texts) in changes {
            let is_impossible = matches!(what, ImpactDetail::Impossible { .. });
            // This pool keeps its machine type and image, so the impact is reported with the
            // profile.
            if alike && !is_impossible && attribution == [ImpactCause::ChangedProfile] {
                continue;
            }
            let impact = self.add(what, attribution, texts);
            impact.machine_types.push(*after.machine_type);
            impact.images.extend(
                after
                    .image
                    .as_ref()
                    .map(|image| (*image.name, image.version.unwrap_or_default())),
            );
            if !impact.moves().is_empty() {
                impact.regions.push(*shoot.region);
            }
            (impact.old, impact.new) = (old, new);
        }
    }
}
