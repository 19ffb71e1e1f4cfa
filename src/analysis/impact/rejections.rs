//! Expresses the regressions of forecasts as changes, which is how JSON and the library list them.

use std::collections::{BTreeMap, HashSet};

use super::causes::{ProfileComparison, selection_causes};
use super::merging::ChangeMerger;
use super::properties::{PROVIDER_TYPE, ZONE_PINNING};
use super::revision::{machine_key, version_key};
use super::risk::PoolRegression;
use super::{
    AffectedPool, Change, ChangeValue, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind,
    ImpactKind, ProfileRevision, RejectionScope,
};
use crate::analysis::forecast::{Component, Harm, VersionMove};
use crate::analysis::messages::group_by_key;
use crate::analysis::messages::rejections::describe_rejection;
use crate::base::source::Place;
use crate::gardener::provider::lookup::MissingArtifact;
use crate::gardener::shoot::{ImageVersion, RejectionCause, TypeName};

/// The image is empty for Kubernetes.
pub(super) fn version_entry((image, version): ImageVersion<'_>) -> ImpactEntry<'_> {
    let list = match image {
        "" => ImpactEntryKind::KubernetesVersion,
        _ => ImpactEntryKind::ImageVersion,
    };
    ImpactEntry::nested(list, image, version)
}

/// Locates a Kubernetes or image version in a profile.
pub(super) fn find_version(
    profile: &ProfileRevision<'_>,
    entry: &ImpactEntry<'_>,
) -> Option<Place> {
    let catalog = &profile.offer;
    profile.place(match entry.list {
        ImpactEntryKind::KubernetesVersion => catalog.kubernetes(&entry.name)?.version.span,
        ImpactEntryKind::ImageVersion => {
            let index = catalog.version(entry.of, &entry.name)?;
            profile.image_version(index).version().span
        }
        _ => return None,
    })
}

/// Returns the profile entry that a rejection refers to, and the kind of edit that causes it.
pub(super) fn find_rejected_entry<'a>(
    cause: &RejectionCause<'a>,
    region: &'a str,
) -> Option<(ImpactEntry<'a>, ImpactCause)> {
    use {ImpactCause as Edit, ImpactEntryKind as Kind, RejectionCause as Cause};

    let type_entry = |name| match name {
        TypeName::Machine(name) => ImpactEntry::new(Kind::MachineType, name),
        TypeName::Volume(name) => ImpactEntry::new(Kind::VolumeType, name),
    };
    let in_region = |kind, name: &'a str| ImpactEntry::nested(kind, region, name);
    Some(match *cause {
        Cause::UnknownKubernetesVersion(version) => {
            (version_entry(("", version)), Edit::ChangedLists)
        }
        Cause::UnknownImage(image) => (version_entry(image), Edit::ChangedLists),
        Cause::UnknownType(name) => (type_entry(name), Edit::ChangedLists),
        Cause::UnknownRegion(name) => (ImpactEntry::new(Kind::Region, name), Edit::ChangedLists),
        Cause::UnknownZone(zone) => (in_region(Kind::Zone, zone), Edit::RemovedZone),
        Cause::UnknownRestriction(name) => {
            (in_region(Kind::AccessRestriction, name), Edit::ChangedLists)
        }
        Cause::InactiveVersion(version) => (version_entry(version), Edit::ChangedDates),
        Cause::UnusableType(name) => (type_entry(name), Edit::NotUsable),
        Cause::UnavailableInZone(_, zone) => (in_region(Kind::Zone, zone), Edit::UnavailableInZone),
        Cause::VolumeTooSmall(name) => (type_entry(name), Edit::MinimumVolumeSize),
        Cause::ReservedResources(name, _) => {
            (type_entry(TypeName::Machine(name)), Edit::ReservedResources)
        }
        Cause::Incompatible(_, image) => (version_entry(image), Edit::ChangedFlavors),
        Cause::KubeletConstraint(image, _) => (version_entry(image), Edit::KubeletConstraint),
        Cause::UnsupportedRuntime(image, _) | Cause::UnsupportedInPlaceUpdate(image) => {
            (version_entry(image), Edit::ChangedConditions)
        }
        Cause::NoArtifact(image, _) => (version_entry(image), Edit::ChangedProviderPart),
        Cause::ZonePinning => (
            ImpactEntry::new(Kind::Setting, ZONE_PINNING),
            Edit::ChangedEntry,
        ),
        Cause::ProviderType => (
            ImpactEntry::new(Kind::Setting, PROVIDER_TYPE),
            Edit::ChangedEntry,
        ),
        Cause::NodeLimit | Cause::ShootState(_) | Cause::Operation { .. } | Cause::Invalid(..) => {
            return None;
        }
    })
}

/// Adds a change for each entry that makes pools invalid. `edits` supplies its values and locations.
pub(super) fn add_invalid_pools<'a>(
    comparison: ProfileComparison<'_, 'a>,
    regressions: &[PoolRegression<'a>],
    edits: &[Change<'a>],
    merger: &mut ChangeMerger<'a>,
) {
    let rejected = regressions.iter().filter_map(|located| {
        let (Harm::Blocked(cause) | Harm::Unavailable(cause)) = &located.regression.harm else {
            return None;
        };
        // The changes of an edited Shoot include the pools whose machine and image no longer fit.
        let is_about_image = matches!(
            cause,
            RejectionCause::UnknownImage(_)
                | RejectionCause::UnknownType(TypeName::Machine(_))
                | RejectionCause::Incompatible(..)
        );
        if located.is_edited && is_about_image {
            return None;
        }
        let machine = located.pool().map(|pool| (pool.machine_type, pool.image));
        let key = (
            located.regression.harm.kind(),
            describe_rejection(cause),
            located.affected.region,
            machine,
        );
        Some((key, (located, cause)))
    });
    let mut by_entry = BTreeMap::new();
    for edit in edits
        .iter()
        .filter(|edit| matches!(edit.kind(), ImpactKind::Removed | ImpactKind::Changed))
    {
        by_entry
            .entry((edit.entry.clone(), edit.causes.first().copied()))
            .or_insert(edit);
    }
    for (_, group) in group_by_key(rejected) {
        let (located, cause) = group[0];
        let Some(mut change) = describe_invalid_pool(comparison, located, cause) else {
            continue;
        };
        let kind = if change.is_removed() {
            Some(ImpactCause::ChangedLists)
        } else {
            change.causes.first().copied()
        };
        if let Some(edit) = by_entry.get(&(change.entry.clone(), kind)) {
            (change.before, change.after) = (edit.before.clone(), edit.after.clone());
            (change.old, change.new) = (edit.old, edit.new.or(change.new));
        }
        change
            .pools
            .extend(group.iter().map(|(located, _)| located.affected));
        merger.add(change);
    }
}

/// Returns `None` for a rejection that the edit itself, or a missing provider image, stands for.
fn describe_invalid_pool<'a>(
    comparison: ProfileComparison<'_, 'a>,
    located: &PoolRegression<'a>,
    cause: &RejectionCause<'a>,
) -> Option<Change<'a>> {
    use RejectionCause as Cause;

    let (old, new, region) = (comparison.old, comparison.new, located.affected.region);
    let (entry, edit) = find_rejected_entry(cause, region)?;
    let removed = matches!(edit, ImpactCause::ChangedLists | ImpactCause::RemovedZone);
    let rejection = match (&located.regression.harm, cause) {
        (
            _,
            Cause::UnknownKubernetesVersion(_)
            | Cause::UnknownRestriction(_)
            | Cause::ZonePinning
            | Cause::NoArtifact(..),
        ) => return None,
        // The API server rejects the removal of an image version in use, so it blocks nothing later.
        (_, Cause::UnknownImage(_)) => None,
        (Harm::Unavailable(_), _) => Some(RejectionScope::NewPools),
        // Without capabilities, only a provider's webhook needs the machine type of an existing pool.
        (_, Cause::UnknownType(_)) if new.matcher.vocabulary().is_empty() => {
            Some(RejectionScope::Webhook)
        }
        _ => Some(RejectionScope::EveryUpdate),
    };
    let mut change = Change::new(
        ImpactDetail::Impossible {
            refusal: rejection,
            gone: removed,
        },
        vec![edit],
    );
    let text = |text: String| Some(ChangeValue::Text(text));
    if let Some(pool) = located.pool()
        && (entry.list == ImpactEntryKind::ImageVersion
            || matches!(cause, Cause::UnknownType(TypeName::Machine(_))))
    {
        change.machine_types.push(pool.machine_type);
        change
            .images
            .extend(pool.image.map(|image| (image.name, image.version)));
        (change.old, change.new) = (find_version(old, &entry), find_version(new, &entry));
    }
    if matches!(entry.list, ImpactEntryKind::Region | ImpactEntryKind::Zone) {
        change.regions.push(region);
    }
    change.entry = Some(entry);
    match *cause {
        Cause::UnknownType(TypeName::Machine(name)) if old.offer.machine(name).is_none() => {
            change.causes = vec![ImpactCause::FirstMigration];
            change.new = new.place(new.spec().machine_capabilities.span);
        }
        Cause::UnknownType(TypeName::Machine(_)) => {}
        Cause::UnknownType(name)
        | Cause::UnusableType(name)
        | Cause::UnavailableInZone(name, _)
        | Cause::VolumeTooSmall(name) => match name {
            TypeName::Machine(name) => change.machine_types.push(name),
            TypeName::Volume(name) => change.volume_types.push(name),
        },
        Cause::UnknownRegion(_) => change.new = new.place(new.spec().regions.span),
        Cause::UnknownZone(_) => {
            change.new = new
                .offer
                .region(region)
                .and_then(|region| new.place(region.name.span));
        }
        Cause::ReservedResources(name, resource) => {
            change.machine_types.push(name);
            let [before, after] =
                [old, new].map(|revision| find_capacity(revision, name, resource).unzip());
            (change.before, change.old) = (before.0.and_then(text), before.1);
            (change.after, change.new) = (after.0.and_then(text), after.1);
        }
        Cause::Incompatible(name, (image, version)) => {
            let machines = [old, new].map(|revision| {
                let index = revision.offer.machine(name)?;
                Some(machine_key(revision.machine_type(index)))
            });
            let versions = [old, new].map(|revision| {
                let index = revision.offer.version(image, version)?;
                Some(version_key(revision.image_version(index)))
            });
            change.causes = selection_causes(
                machines[0] != machines[1],
                versions[0] != versions[1],
                comparison.vocabulary,
            );
            (change.entry, change.new) = (None, None);
        }
        Cause::UnsupportedRuntime(_, runtime) => change.before = text(format!("runs {runtime}")),
        Cause::UnsupportedInPlaceUpdate(_) => {
            change.before = text("supports in-place updates".to_owned());
        }
        _ => {}
    }
    Some(change)
}

/// Returns, for example, `cpu 2` and its location.
fn find_capacity(
    profile: &ProfileRevision<'_>,
    name: &str,
    resource: &str,
) -> Option<(String, Place)> {
    let machine = profile.machine_type(profile.offer.machine(name)?);
    let capacity = if resource == "cpu" {
        &machine.cpu
    } else {
        &machine.memory
    };
    Some((
        format!("{resource} {}", capacity.value.as_ref()?),
        profile.place(capacity.span)?,
    ))
}

/// Adds the updates that fail because their window is rejected, and the later updates to a missing
/// provider image. Returns the pools whose next update fails.
pub(super) fn add_failing_updates<'a>(
    comparison: ProfileComparison<'_, 'a>,
    regressions: &[PoolRegression<'a>],
    merger: &mut ChangeMerger<'a>,
) -> HashSet<(Place, &'a str)> {
    let (mut failing, mut updates) = (HashSet::new(), Vec::new());
    for located in regressions.iter().filter(|located| !located.is_edited) {
        let is_next = |update: &VersionMove<'a>| {
            located.regression.date.is_none()
                && update.component.find_version(&located.cluster) == Some(update.from)
        };
        let mut add = |update: VersionMove<'a>,
                       missing: Option<MissingArtifact>,
                       conflict: Option<ImageVersion<'a>>| {
            let pool = update
                .component
                .pool()
                .and_then(|index| located.cluster.pools.get(index));
            let affected = AffectedPool {
                pool: pool.map_or("", |pool| pool.name),
                ..located.affected
            };
            let machine_type = pool.map(|pool| pool.machine_type);
            let target = update.to.filter(|_| missing.is_some());
            updates.push((
                (update.from, target, machine_type, conflict, affected.region),
                (affected, missing),
            ));
            (affected.at, affected.pool)
        };
        match &located.regression.harm {
            Harm::NoArtifact(update, missing) if update.to.is_some() && !is_next(update) => {
                add(*update, Some(missing.clone()), None);
            }
            Harm::WindowRejected(moves, rejections) => {
                let conflict = rejections
                    .iter()
                    .find_map(|rejection| match rejection.cause {
                        RejectionCause::KubeletConstraint(image, _) => Some(image),
                        _ => None,
                    });
                let follows_control_plane = |update: &VersionMove<'a>| {
                    matches!(update.component, Component::Kubelet(_))
                        && update.from.1 == located.cluster.kubernetes
                };
                for update in moves
                    .iter()
                    .filter(|update| is_next(update) && !follows_control_plane(update))
                {
                    failing.insert(add(*update, None, conflict));
                }
            }
            _ => {}
        }
    }
    for (((image, from), target, machine_type, conflict, region), pools) in group_by_key(updates) {
        let causes = match (conflict, image) {
            (Some(_), _) => vec![ImpactCause::KubeletConstraint],
            (None, "") => comparison.kubernetes_causes(&[from]),
            (None, _) => comparison.maintenance_causes(
                image,
                machine_type,
                &[(image, from), (image, target.unwrap_or(from))],
            ),
        };
        let mut change = Change::new(ImpactDetail::Maintenance(pools[0].1.clone()), causes);
        change.entry = Some(version_entry((image, from)));
        change.after = Some(ChangeValue::Fails);
        // Only the risk can tell why the window is rejected.
        change.is_superseded = target.is_none();
        change.images.extend(conflict.filter(|_| image.is_empty()));
        if let Some(target) = target {
            change.after = Some(ChangeValue::Target(target.to_owned()));
            change.new = find_version(comparison.new, &version_entry((image, target)));
            change.regions.push(region);
        }
        change
            .pools
            .extend(pools.iter().map(|(affected, _)| affected));
        merger.add(change);
    }
    failing
}

/// Adds the pools that maintenance first updates to a version without an upgrade path.
pub(super) fn add_later_dead_ends<'a>(
    regressions: &[PoolRegression<'a>],
    changes: &mut [Change<'a>],
) {
    let arrivals = regressions
        .iter()
        .filter_map(|located| match located.regression.harm {
            Harm::NoUpgradePath(update, _)
                if update.component.find_version(&located.cluster) != Some(update.from) =>
            {
                Some((version_entry(update.from), located))
            }
            _ => None,
        });
    let arrivals: BTreeMap<_, _> = group_by_key(arrivals).into_iter().collect();
    for change in changes.iter_mut().filter(|change| change.after.is_some()) {
        let (Some(dead_end), Some(entry)) = (change.missing_upgrade_path(), &change.entry) else {
            continue;
        };
        let is_affected = |located: &&&PoolRegression<'a>| {
            located
                .pool()
                .filter(|_| entry.list == ImpactEntryKind::ImageVersion)
                .is_none_or(|pool| {
                    change.machine_types.contains(&pool.machine_type)
                        && (pool.in_place || !dead_end.in_place)
                })
        };
        let affected_pools = arrivals
            .get(entry)
            .into_iter()
            .flatten()
            .filter(is_affected);
        let pools: Vec<_> = affected_pools.map(|located| located.affected).collect();
        change.pools.extend(pools);
    }
}
