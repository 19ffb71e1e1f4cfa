//! Computes the impacts of a changed Shoot, including their interaction with a profile change.

mod gets;
mod known;
mod windows;

use std::collections::{BTreeMap, BTreeSet};

use gets::gets;
use known::KnownParts;

use crate::analysis::impact::users::PoolUse;
use crate::analysis::impact::{Cause, Entry, Impact, List, Moved, Refusal, Side, What};
use crate::analysis::landscape::Item;
use crate::base::config::Gates;
use crate::base::model::shoot::{Shoot, Worker};
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::base::source::{Place, Span};
use crate::gardener::maintenance::{Cluster, Pool};
use crate::gardener::shoot::{Known, Request, judge, least_nodes, stored};

/// One revision of a Shoot.
#[derive(Clone, Copy, Debug)]
pub struct OfShoot<'s, 'a> {
    pub item: &'a Item<'a>,
    /// Its profile in that revision, if known.
    pub profile: Option<&'s Side<'a>>,
}

impl<'s, 'a> OfShoot<'s, 'a> {
    fn known(self) -> Known<'s, 'a> {
        self.profile.map_or(Known::Absent { family: None }, |side| {
            Known::Offer(&side.offer)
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
#[must_use]
pub fn compare<'a>(old: OfShoot<'_, 'a>, new: OfShoot<'_, 'a>, now: Time) -> Vec<Impact<'a>> {
    let (Some(written_before), Some(written)) = (old.item.shoot(), new.item.shoot()) else {
        return Vec::new();
    };
    let (written_before, written) = (&written_before, &written);
    let before = stored(written_before, old.known()).shoot;
    let request = Request {
        profile: new.known(),
        old: Some((written_before, old.known())),
        create: false,
        gates: Gates::default(),
    };
    let judged = judge(written, request);
    let refused: BTreeSet<usize> = judged
        .faults()
        .filter(|fault| fault.error.is_some())
        .filter_map(|fault| fault.worker)
        .collect_ordered();
    let after = judged.shoot;
    // Pools are identified by name from here on.
    let refused: BTreeSet<&str> = after
        .workers
        .iter()
        .enumerate()
        .filter(|(at, _)| refused.contains(at))
        .map(|(_, worker)| *worker.name)
        .collect_ordered();
    let moved = profile(&before) != profile(&after);
    let user = PoolUse {
        region: *after.region,
        ..PoolUse::whole(new.item)
    };
    let mut comparison = Pen {
        old,
        new,
        user,
        moved,
        now,
        found: Vec::new(),
    };

    comparison.compare_cluster_fields((&before, &after), (written_before, written));
    let known = KnownParts::new([(old, written_before), (new, written)]);
    if known.pools {
        comparison.auto_update((&before, &after), (written_before, written));
        comparison.nodes(
            (&before, &after),
            (written_before.workers.span, written.workers.span),
        );
    }

    let (pools_before, pools) = (by_name(&before), by_name(&after));
    let (workers_before, workers) = (by_name(written_before), by_name(written));
    let clusters = (Cluster::new(&before), Cluster::new(&after));
    let windows = (pools_of(&clusters.0), pools_of(&clusters.1));
    if known.kubernetes {
        comparison.control_plane(&clusters);
    }
    for (name, worker) in &pools_before {
        if known.pools && !pools.contains_key(name) {
            comparison.came_or_went(What::Removed, worker, workers_before.get(name).copied());
        }
    }
    for (name, worker) in &pools {
        let Some(worker_before) = pools_before.get(name) else {
            if known.pools {
                comparison.came_or_went(What::Added, worker, workers.get(name).copied());
            }
            continue;
        };
        comparison.user.pool = name;
        let spans = (
            workers_before.get(name).copied(),
            workers.get(name).copied(),
        );
        comparison.fields((&before, worker_before), (&after, worker), spans);
        if !known.pool(name) {
            continue;
        }
        let places = (
            comparison.place(old, spans.0),
            comparison.place(new, spans.1),
        );
        let is_refused = refused.contains(name);
        comparison.gets(
            (&before, worker_before),
            (&after, worker),
            places,
            is_refused,
        );
        // A rejected pool is never maintained.
        if !is_refused {
            comparison.window(
                &clusters,
                (windows.0.get(name).copied(), windows.1.get(name).copied()),
                places,
            );
        }
    }
    comparison.found
}

fn text(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.to_owned())
}

/// Formats the profile reference, for example `CloudProfile aws`.
fn profile(shoot: &Shoot<'_>) -> Option<String> {
    let reference = shoot.profile()?;
    let kind = if reference.kind.is_empty() {
        "CloudProfile"
    } else {
        *reference.kind
    };
    Some(format!("{kind} {}", *reference.name))
}

/// Indexes worker pools by name. Like the API server, keeps the first of any duplicates.
fn by_name<'s, 'a>(shoot: &'s Shoot<'a>) -> BTreeMap<&'a str, &'s Worker<'a>> {
    let mut pools = BTreeMap::new();
    for worker in shoot.workers.iter() {
        pools.entry(*worker.name).or_insert(worker);
    }
    pools
}

/// Indexes the maintenance view of the worker pools by name.
fn pools_of<'s, 'a>(cluster: &'s Cluster<'a>) -> BTreeMap<&'a str, &'s Pool<'a>> {
    let mut pools = BTreeMap::new();
    for pool in &cluster.pools {
        pools.entry(pool.name).or_insert(pool);
    }
    pools
}

/// The location of a pool's field, or of its name if the field is omitted.
fn span_of(worker: Option<&Worker<'_>>, list: List) -> Span {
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
        List::MachineType => worker.machine_type.span,
        List::ImageVersion => image.unwrap_or(worker.name.span),
        List::Architecture if worker.architecture.is_some() => worker.architecture.span,
        List::KubernetesVersion => worker
            .kubernetes_version()
            .map_or(worker.name.span, |version| version.span),
        List::Zone if !worker.zones.is_empty() => worker.zones.span,
        List::VolumeType | List::Volume => worker
            .volume
            .as_ref()
            .map_or(worker.name.span, |volume| volume.at),
        _ => worker.name.span,
    }
}

/// Formats a pool's image, for example `gardenlinux 1877.2.0`.
fn image(worker: &Worker<'_>) -> Option<String> {
    let image = worker.image.as_ref()?;
    Some(
        format!("{} {}", *image.name, image.version.unwrap_or_default())
            .trim_end()
            .to_owned(),
    )
}

struct Pen<'s, 'a> {
    old: OfShoot<'s, 'a>,
    new: OfShoot<'s, 'a>,
    user: PoolUse<'a>,
    moved: bool,
    now: Time,
    found: Vec<Impact<'a>>,
}

impl<'a> Pen<'_, 'a> {
    fn add(
        &mut self,
        what: What<'a>,
        causes: Vec<Cause>,
        (was, is): (Option<String>, Option<String>),
    ) -> &mut Impact<'a> {
        let mut impact = Impact::new(what, causes);
        (impact.before, impact.after) = (was, is);
        impact.pools.push(self.user);
        self.found.push(impact);
        let last = self.found.len() - 1;
        &mut self.found[last]
    }

    /// Reports a changed field of the Shoot.
    fn says(&mut self, list: List, (was, is): (Option<String>, Option<String>), at: (Span, Span)) {
        let name = is.clone().or_else(|| was.clone()).unwrap_or_default();
        self.says_of(Entry::new(list, name), (was, is), at);
    }

    fn says_of(
        &mut self,
        entry: Entry<'a>,
        (was, is): (Option<String>, Option<String>),
        at: (Span, Span),
    ) {
        if was == is {
            return;
        }
        let places = (self.old.place(at.0), self.new.place(at.1));
        let impact = self.add(What::Changed, vec![Cause::ChangedShoot], (was, is));
        impact.entry = Some(entry);
        (impact.old, impact.new) = places;
    }

    fn place(&self, side: OfShoot<'_, 'a>, worker: Option<&Worker<'a>>) -> Option<Place> {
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
        self.says(List::Profile, (profile(before), profile(after)), at);
        let at = (
            written_before.kubernetes_version.span,
            written.kubernetes_version.span,
        );
        self.says(
            List::KubernetesVersion,
            (
                text(*before.kubernetes_version),
                text(*after.kubernetes_version),
            ),
            at,
        );
        self.says(
            List::Region,
            (text(*before.region), text(*after.region)),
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
            let moves = [
                (auto.kubernetes, "Kubernetes version"),
                (images, "machine images"),
            ];
            let moves: Vec<&str> = moves
                .into_iter()
                .filter(|(on, _)| *on)
                .map(|(_, what)| what)
                .collect();
            text(&moves.join(" and "))
        };
        let at = |shoot: &Shoot<'a>| shoot.auto_update.map_or(shoot.at, |auto| auto.at);
        self.says_of(
            Entry::new(List::AutoUpdate, "autoUpdate"),
            (describe(before), describe(after)),
            (at(written.0), at(written.1)),
        );
    }

    /// Compares the minimum node count, if the profile has a node limit.
    fn nodes(&mut self, (before, after): (&Shoot<'a>, &Shoot<'a>), at: (Span, Span)) {
        let limit = |side: OfShoot<'_, 'a>| {
            side.profile
                .and_then(|side| *side.usable.profile.max_nodes_total)
        };
        let (limits, sums) = (
            (limit(self.old), limit(self.new)),
            (least_nodes(before), least_nodes(after)),
        );
        if sums.0 == sums.1 || limits.0.is_none() && limits.1.is_none() {
            return;
        }
        let describe = |sum: i64, limit: Option<i64>| {
            Some(limit.map_or_else(
                || format!("at least {sum} nodes"),
                |most| format!("at least {sum} nodes of {most}"),
            ))
        };
        self.says_of(
            Entry::new(List::Limit, "maxNodesTotal"),
            (describe(sums.0, limits.0), describe(sums.1, limits.1)),
            at,
        );
    }

    fn fields(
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
            _ => text(own(worker).unwrap_or(*shoot.kubernetes_version)),
        };
        let volume = |worker: &Worker<'a>| worker.volume_type().and_then(|name| text(*name));
        // The volume size matters only if the profile sets a minimum.
        let sized = [self.old, self.new].iter().any(|side| {
            let offer = side.profile.map(|side| &side.offer);
            let storage = |worker: &Worker<'a>| {
                let machine = offer.and_then(|offer| {
                    Some(
                        offer
                            .machine_at(offer.machine(*worker.machine_type)?)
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
                    .and_then(|name| offer?.volume_type(*name));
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
                .and_then(|volume| text(*volume.size))
        };
        let zones = |worker: &Worker<'a>| {
            text(
                &worker
                    .zones
                    .iter()
                    .map(|zone| zone.value)
                    .collect::<Vec<_>>()
                    .join(", "),
            )
        };
        let fields = [
            (List::Zone, zones(before), zones(after)),
            (List::Volume, size(before), size(after)),
            (
                List::MachineType,
                text(*before.machine_type),
                text(*after.machine_type),
            ),
            (List::ImageVersion, image(before), image(after)),
            (
                List::Architecture,
                before.architecture.and_then(text),
                after.architecture.and_then(text),
            ),
            (
                List::KubernetesVersion,
                kubernetes(shoot_before, before),
                kubernetes(shoot, after),
            ),
            (List::VolumeType, volume(before), volume(after)),
        ];
        for (list, was, is) in fields {
            self.says(list, (was, is), (span_of(at.0, list), span_of(at.1, list)));
        }
    }

    fn came_or_went(&mut self, what: What<'a>, worker: &Worker<'a>, written: Option<&Worker<'a>>) {
        let gets = image(worker).map_or_else(
            || (*worker.machine_type).to_owned(),
            |image| format!("{} with {image}", *worker.machine_type),
        );
        let span = span_of(written, List::WorkerPool);
        let went = matches!(what, What::Removed);
        let (old, new) = if went {
            (self.old.place(span), None)
        } else {
            (None, self.new.place(span))
        };
        self.user.pool = *worker.name;
        let impact = self.add(
            what,
            vec![Cause::ChangedShoot],
            if went {
                (Some(gets), None)
            } else {
                (None, Some(gets))
            },
        );
        impact.entry = Some(Entry::new(List::WorkerPool, *worker.name));
        (impact.old, impact.new) = (old, new);
        self.user.pool = "";
    }

    /// Attributes an impact to the Shoot change, the profile change or both, depending on which
    /// would cause it alone.
    fn attribution(&self, shoot: bool, profile: bool) -> Vec<Cause> {
        let mut causes = Vec::new();
        if shoot || self.moved || !profile {
            causes.push(Cause::ChangedShoot);
        }
        if profile && !self.moved {
            causes.push(Cause::ChangedProfile);
        }
        causes
    }

    /// Compares a pool's compatibility, flavor and provider image. `refused` says that the API
    /// server rejects the new pool.
    fn gets(
        &mut self,
        (shoot_before, before): (&Shoot<'a>, &Worker<'a>),
        (shoot, after): (&Shoot<'a>, &Worker<'a>),
        (old, new): (Option<Place>, Option<Place>),
        refused: bool,
    ) {
        if self.old.profile.is_none() || self.new.profile.is_none() {
            return;
        }
        let (was, is) = (
            gets(self.old.profile, shoot_before, before),
            gets(self.new.profile, shoot, after),
        );
        let (own, others) = (
            gets(self.old.profile, shoot, after),
            gets(self.new.profile, shoot_before, before),
        );
        let mut changes = Vec::new();
        let impossible = What::Impossible {
            refusal: refused.then_some(Refusal::Change),
            gone: false,
        };
        match (was.fits, is.fits) {
            (false, false) => {}
            (false, true) if refused => {}
            (true, true) if refused => {
                changes.push((impossible, vec![Cause::ChangedShoot], (None, None)));
            }
            (true, false) => {
                changes.push((
                    impossible,
                    self.attribution(!own.fits, !others.fits),
                    (None, None),
                ));
            }
            (false, true) => changes.push((
                What::Compatible,
                self.attribution(own.fits, others.fits),
                (None, None),
            )),
            (true, true) => {
                if was.flavor != is.flavor {
                    let attribution =
                        self.attribution(own.flavor != was.flavor, others.flavor != was.flavor);
                    changes.push((What::Flavor, attribution, (was.flavor, is.flavor)));
                }
                if was.artifact != is.artifact {
                    let attribution = self.attribution(
                        own.artifact != was.artifact,
                        others.artifact != was.artifact,
                    );
                    let moves = vec![Moved {
                        image: 0,
                        region: *shoot.region,
                        before: was.artifact,
                        after: is.artifact,
                    }];
                    let what = match is.missing {
                        Some(missing) => What::NoArtifact(missing, moves),
                        None => What::Artifact(moves),
                    };
                    changes.push((what, attribution, (None, None)));
                }
            }
        }
        let runs = |worker: &Worker<'a>| (*worker.machine_type, image(worker));
        let alike = runs(before) == runs(after);
        for (what, attribution, texts) in changes {
            let is_impossible = matches!(what, What::Impossible { .. });
            // This pool keeps its machine type and image, so the impact is reported with the
            // profile.
            if alike && !is_impossible && attribution == [Cause::ChangedProfile] {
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
