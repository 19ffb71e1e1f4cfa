//! Finds worker pools that the old profile admits and the new one rejects, either as new pools or
//! on every Shoot update. Admission runs once per group of equivalent pools. Incompatible images
//! are reported by `pools`.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::causes::ProfileComparison;
use crate::analysis::impact::merging::ChangeMerger;
use crate::analysis::impact::properties::{constraint_text, usable_text};
use crate::analysis::impact::users::AffectedPool;
use crate::analysis::impact::{
    Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ProfileRevision,
    RejectionScope,
};
use crate::base::ordering::CollectOrdered as _;
use crate::base::source::{Place, Span};
use crate::gardener::shoot::{
    ImageCause, MachineTypeCause, PoolAdmissionKey, ShootErrorReason, StandalonePool,
};

/// The cause of a rejection, its entry, and the machine type, volume type or resource within it.
type PoolRejectionKey<'a> = (ImpactCause, ImpactEntry<'a>, &'a str);

/// The new rejections of each group of equivalent worker pools.
pub(super) struct RejectedPools<'c, 'a> {
    choice: ProfileComparison<'c, 'a>,
    by_key: BTreeMap<PoolAdmissionKey<'a>, Vec<Change<'a>>>,
}

impl<'c, 'a> RejectedPools<'c, 'a> {
    pub fn new(choice: ProfileComparison<'c, 'a>) -> Self {
        Self {
            choice,
            by_key: BTreeMap::new(),
        }
    }

    /// Adds a worker pool as it is stored before the change.
    pub fn add(
        &mut self,
        key: PoolAdmissionKey<'a>,
        pool: StandalonePool<'_, 'a>,
        user: AffectedPool<'a>,
    ) {
        let choice = self.choice;
        for impact in self
            .by_key
            .entry(key)
            .or_insert_with(|| new_rejections(choice, pool, user.region))
        {
            impact.pools.push(user);
        }
    }

    pub fn done(self, united: &mut ChangeMerger<'a>) {
        self.by_key
            .into_values()
            .flatten()
            .filter(|impact| !impact.pools.is_empty())
            .for_each(|impact| united.add(impact));
    }
}

fn new_rejections<'a>(
    choice: ProfileComparison<'_, 'a>,
    pool: StandalonePool<'_, 'a>,
    region: &'a str,
) -> Vec<Change<'a>> {
    let checker = PoolAdmissionChecker {
        choice,
        pool,
        region,
    };
    let every: BTreeMap<PoolRejectionKey<'a>, Change<'a>> = checker
        .rejections(choice.new, true)
        .into_iter()
        .collect_ordered();
    let mut all: BTreeMap<PoolRejectionKey<'a>, Change<'a>> = checker
        .rejections(choice.new, false)
        .into_iter()
        .collect_ordered();
    // Most pools are still admitted, so the old revision need not be checked.
    if every.is_empty() && all.is_empty() {
        return Vec::new();
    }
    let known: BTreeSet<PoolRejectionKey<'a>> = [false, true]
        .into_iter()
        .flat_map(|unchanged| checker.rejections(choice.old, unchanged))
        .map(|(key, _)| key)
        .collect_ordered();
    for (key, impact) in &mut all {
        if every.contains_key(key) {
            set_rejection_scope(impact, RejectionScope::EveryUpdate);
        } else {
            set_rejection_scope(impact, RejectionScope::NewPools);
        }
    }
    for (key, mut impact) in every {
        set_rejection_scope(&mut impact, RejectionScope::EveryUpdate);
        all.entry(key).or_insert(impact);
    }
    // If the old profile lacked the region, new pools in its zones were already rejected.
    let had_region = checker.choice.old.offer.region(region).is_some();
    all.into_iter()
        .filter(|(key, impact)| {
            let stays_refused = !had_region
                && key.1.list == ImpactEntryKind::Zone
                && impact.refusal() == Some(RejectionScope::NewPools);
            !stays_refused && !known.contains(key)
        })
        .map(|(_, impact)| impact)
        .collect()
}

fn set_rejection_scope(impact: &mut Change<'_>, by: RejectionScope) {
    if let ImpactDetail::Impossible { refusal, .. } = &mut impact.what {
        *refusal = Some(by);
    }
}

struct PoolAdmissionChecker<'c, 's, 'a> {
    choice: ProfileComparison<'c, 'a>,
    pool: StandalonePool<'s, 'a>,
    region: &'a str,
}

impl<'a> PoolAdmissionChecker<'_, '_, 'a> {
    /// The rejections of the pool under one revision, as an `unchanged` or as a new pool.
    fn rejections(
        &self,
        side: &ProfileRevision<'a>,
        unchanged: bool,
    ) -> Vec<(PoolRejectionKey<'a>, Change<'a>)> {
        let mut rejections = Vec::new();
        // A pool without zones still depends on its region.
        if !unchanged && !self.region.is_empty() && side.offer.region(self.region).is_none() {
            rejections.push(self.gone_region(side));
        }
        for fault in self.pool.faults(&side.offer, unchanged) {
            self.fault(side, &fault.reason, fault.value, &mut rejections);
        }
        for (key, impact) in &mut rejections {
            impact.entry = Some(key.1.clone());
        }
        rejections
    }

    fn gone_region(&self, side: &ProfileRevision<'a>) -> (PoolRejectionKey<'a>, Change<'a>) {
        let old = self.choice.old;
        let at = old
            .offer
            .region(self.region)
            .and_then(|region| old.place(region.name.span));
        let places = (at, side.place(side.usable.profile.regions.span));
        let mut impact = removal_impact(ImpactCause::ChangedLists, places);
        impact.regions.push(self.region);
        (
            (
                ImpactCause::ChangedLists,
                ImpactEntry::new(ImpactEntryKind::Region, self.region),
                "",
            ),
            impact,
        )
    }

    fn fault(
        &self,
        side: &ProfileRevision<'a>,
        reason: &ShootErrorReason<'a>,
        value: &'a str,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let machine_type = *self.pool.worker.machine_type;
        match reason {
            ShootErrorReason::UnfitMachineType(causes) => {
                for cause in causes {
                    match cause {
                        MachineTypeCause::Unusable(at) => {
                            let mut impact = self.unusable(self.machine_type_at(), side.place(*at));
                            impact.machine_types.push(machine_type);
                            rejections.push((
                                (
                                    ImpactCause::NotUsable,
                                    ImpactEntry::new(ImpactEntryKind::MachineType, machine_type),
                                    "",
                                ),
                                impact,
                            ));
                        }
                        MachineTypeCause::Zones(zones) => {
                            self.zones(side, zones, machine_type, rejections, |impact| {
                                impact.machine_types.push(machine_type);
                            });
                        }
                        MachineTypeCause::Architecture { .. } => {}
                    }
                }
            }
            ShootErrorReason::UnfitVolumeType { unusable, zones } => {
                if let Some(at) = unusable {
                    let mut impact = self.unusable(self.volume_type_at(value), side.place(*at));
                    impact.volume_types.push(value);
                    rejections.push((
                        (
                            ImpactCause::NotUsable,
                            ImpactEntry::new(ImpactEntryKind::VolumeType, value),
                            "",
                        ),
                        impact,
                    ));
                }
                self.zones(side, zones, value, rejections, |impact| {
                    impact.volume_types.push(value);
                });
            }
            ShootErrorReason::UnknownVolumeType(_) => {
                let mut impact = removal_impact(
                    ImpactCause::ChangedLists,
                    (self.volume_type_at(value), None),
                );
                impact.volume_types.push(value);
                rejections.push((
                    (
                        ImpactCause::ChangedLists,
                        ImpactEntry::new(ImpactEntryKind::VolumeType, value),
                        "",
                    ),
                    impact,
                ));
            }
            ShootErrorReason::VolumeTooSmall {
                least,
                at,
                by_machine_type,
            } => {
                rejections.push(self.too_small(side, least, *at, *by_machine_type));
            }
            ShootErrorReason::Reserved {
                what, machine, at, ..
            } => {
                self.report_reservation(side, what, machine, *at, rejections);
            }
            ShootErrorReason::UnknownZone {
                known_region: true, ..
            } => {
                self.report_removed_zone(side, value, rejections);
            }
            ShootErrorReason::KubeletConstraint { .. } => {
                self.report_kubelet_constraint(side, rejections);
            }
            ShootErrorReason::UnsupportedCri { .. }
            | ShootErrorReason::UnsupportedRuntime { .. } => {
                self.conditions(side, format!("runs {value}"), rejections);
            }
            ShootErrorReason::UnfitImage { causes, .. }
                if causes
                    .iter()
                    .any(|cause| matches!(cause, ImageCause::InPlace)) =>
            {
                self.conditions(side, "supports in-place updates".to_owned(), rejections);
            }
            _ => {}
        }
    }

    fn report_reservation(
        &self,
        side: &ProfileRevision<'a>,
        what: &'a str,
        machine: &dyn std::fmt::Display,
        at: Span,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let machine_type = *self.pool.worker.machine_type;
        let before = self
            .choice
            .old
            .offer
            .machine(machine_type)
            .map(|at| self.choice.old.offer.machine_at(at).machine_type);
        let had = before.map(|machine| {
            if what == "cpu" {
                &machine.cpu
            } else {
                &machine.memory
            }
        });
        let had_text = had
            .and_then(|quantity| quantity.value.as_ref())
            .map(|value| format!("{what} {value}"));
        let places = (
            had.and_then(|quantity| self.choice.old.place(quantity.span)),
            side.place(at),
        );
        let mut impact = rejection_impact(
            ImpactCause::ReservedResources,
            (had_text, Some(format!("{what} {machine}"))),
            places,
        );
        impact.machine_types.push(machine_type);
        rejections.push((
            (
                ImpactCause::ReservedResources,
                ImpactEntry::new(ImpactEntryKind::MachineType, machine_type),
                what,
            ),
            impact,
        ));
    }

    fn report_removed_zone(
        &self,
        side: &ProfileRevision<'a>,
        value: &'a str,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let region = |side: &ProfileRevision<'a>| side.offer.region(self.region);
        let zone = region(self.choice.old)
            .and_then(|region| region.zones.iter().find(|zone| *zone.name == value));
        let old = zone.and_then(|zone| self.choice.old.place(zone.name.span));
        let new = region(side).and_then(|region| side.place(region.name.span));
        let mut impact = removal_impact(ImpactCause::RemovedZone, (old, new));
        impact.regions.push(self.region);
        rejections.push((
            (
                ImpactCause::RemovedZone,
                ImpactEntry::nested(ImpactEntryKind::Zone, self.region, value),
                "",
            ),
            impact,
        ));
    }

    fn report_kubelet_constraint(
        &self,
        side: &ProfileRevision<'a>,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let text = |side: &ProfileRevision<'a>| {
            self.version(side)
                .map(|version| constraint_text(*version.kubelet_version_constraint))
        };
        let at = |side: &ProfileRevision<'a>| {
            let version = self.version(side)?;
            let constraint = version.kubelet_version_constraint;
            side.place(if constraint.is_some() {
                constraint.span
            } else {
                version.version().span
            })
        };
        let texts = (text(self.choice.old), text(side));
        self.image(
            rejection_impact(
                ImpactCause::KubeletConstraint,
                texts,
                (at(self.choice.old), at(side)),
            ),
            rejections,
        );
    }

    fn unusable(&self, old: Option<Place>, new: Option<Place>) -> Change<'a> {
        let [was, is] = [true, false].map(|usable| Some(usable_text(usable).to_owned()));
        rejection_impact(ImpactCause::NotUsable, (was, is), (old, new))
    }

    fn zones(
        &self,
        side: &ProfileRevision<'a>,
        zones: &[(&'a str, Span)],
        type_name: &'a str,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
        name: impl Fn(&mut Change<'a>),
    ) {
        let old = self.choice.old;
        for (zone, at) in zones {
            let known = old
                .offer
                .region(self.region)
                .and_then(|region| region.zones.iter().find(|entry| *entry.name == *zone));
            let places = (
                known.and_then(|zone| old.place(zone.name.span)),
                side.place(*at),
            );
            let mut impact = rejection_impact(
                ImpactCause::UnavailableInZone,
                (Some("available".to_owned()), Some("unavailable".to_owned())),
                places,
            );
            impact.regions.push(self.region);
            name(&mut impact);
            rejections.push((
                (
                    ImpactCause::UnavailableInZone,
                    ImpactEntry::nested(ImpactEntryKind::Zone, self.region, *zone),
                    type_name,
                ),
                impact,
            ));
        }
    }

    fn too_small(
        &self,
        side: &ProfileRevision<'a>,
        least: &str,
        at: Span,
        by_machine_type: bool,
    ) -> (PoolRejectionKey<'a>, Change<'a>) {
        let (old, machine_type) = (self.choice.old, *self.pool.worker.machine_type);
        let volume_type = self.pool.worker.volume_type().map_or("", |name| *name);
        let before = if by_machine_type {
            let machine = old
                .offer
                .machine(machine_type)
                .map(|at| old.offer.machine_at(at).machine_type);
            machine
                .and_then(|machine| machine.storage.as_ref())
                .map(|storage| &storage.min_size)
        } else {
            old.offer
                .volume_type(volume_type)
                .map(|volume| &volume.min_size)
        };
        let set = before.and_then(|size| Some((size.value.as_ref()?, size.span)));
        let was = set.map_or_else(
            || "no minSize".to_owned(),
            |(value, _)| format!("minSize {value}"),
        );
        let name_at = if by_machine_type {
            self.machine_type_at()
        } else {
            self.volume_type_at(volume_type)
        };
        let places = (set.map_or(name_at, |(_, at)| old.place(at)), side.place(at));
        let mut impact = rejection_impact(
            ImpactCause::MinimumVolumeSize,
            (Some(was), Some(format!("minSize {least}"))),
            places,
        );
        let entry = if by_machine_type {
            impact.machine_types.push(machine_type);
            ImpactEntry::new(ImpactEntryKind::MachineType, machine_type)
        } else {
            impact.volume_types.push(volume_type);
            ImpactEntry::new(ImpactEntryKind::VolumeType, volume_type)
        };
        ((ImpactCause::MinimumVolumeSize, entry, ""), impact)
    }

    /// Reports a feature that the image version no longer supports.
    fn conditions(
        &self,
        side: &ProfileRevision<'a>,
        what: String,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let at = |side: &ProfileRevision<'a>| {
            self.version(side)
                .and_then(|version| side.place(version.version().span))
        };
        self.image(
            rejection_impact(
                ImpactCause::ChangedConditions,
                (Some(what), None),
                (at(self.choice.old), at(side)),
            ),
            rejections,
        );
    }

    fn image(
        &self,
        mut impact: Change<'a>,
        rejections: &mut Vec<(PoolRejectionKey<'a>, Change<'a>)>,
    ) {
        let Some(image) = self.pool.worker.image else {
            return;
        };
        let (name, version) = (*image.name, image.version.unwrap_or_default());
        let cause = impact
            .causes
            .first()
            .copied()
            .unwrap_or(ImpactCause::ChangedConditions);
        impact.machine_types.push(*self.pool.worker.machine_type);
        impact.images.push((name, version));
        rejections.push((
            (
                cause,
                ImpactEntry::nested(ImpactEntryKind::ImageVersion, name, version),
                "",
            ),
            impact,
        ));
    }

    fn version(
        &self,
        side: &ProfileRevision<'a>,
    ) -> Option<&'a crate::base::model::cloudprofile::MachineImageVersion<'a>> {
        let image = self.pool.worker.image?;
        let at = side
            .offer
            .version(*image.name, image.version.unwrap_or_default())?;
        Some(side.offer.version_at(at).version)
    }

    fn machine_type_at(&self) -> Option<Place> {
        let old = self.choice.old;
        let at = old.offer.machine(*self.pool.worker.machine_type)?;
        old.place(old.offer.machine_at(at).machine_type.name.span)
    }

    fn volume_type_at(&self, name: &str) -> Option<Place> {
        let old = self.choice.old;
        old.place(old.offer.volume_type(name)?.name.span)
    }
}

/// An impact for pools that use a removed entry.
fn removal_impact<'a>(cause: ImpactCause, places: (Option<Place>, Option<Place>)) -> Change<'a> {
    let mut impact = rejection_impact(cause, (None, None), places);
    impact.what = ImpactDetail::Impossible {
        refusal: None,
        gone: true,
    };
    impact
}

fn rejection_impact<'a>(
    cause: ImpactCause,
    (was, is): (Option<String>, Option<String>),
    (old, new): (Option<Place>, Option<Place>),
) -> Change<'a> {
    let what = ImpactDetail::Impossible {
        refusal: None,
        gone: false,
    };
    let mut impact = Change::new(what, vec![cause]);
    (impact.before, impact.after) = (was.map(ChangeValue::Text), is.map(ChangeValue::Text));
    (impact.old, impact.new) = (old, new);
    impact
}
