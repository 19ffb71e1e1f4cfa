//! Lists the edits that make existing worker pools invalid, for the `impossible` impacts of JSON and
//! `--deny-impact`. The forecasts say which pools those are.

use std::collections::HashMap;

use cpcap_analysis::forecast::Harm;
use cpcap_analysis::messages::rejections::describe_rejection;
use cpcap_base::grouping::group_by_key;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Place;
use cpcap_gardener::shoot::{RejectionCause, TypeName};

use super::causes::{ProfileComparison, selection_causes};
use super::merging::ChangeMerger;
use super::profile_entries::{find_rejected_entry, find_version};
use super::revision::{machine_key, version_key};
use super::risk::PoolRegression;
use super::{
    ChangeValue, Impact, ImpactCause, ImpactDetail, ImpactEntryKind, ImpactKind, ProfileRevision,
    RejectionScope,
};

/// Adds a change for each entry that makes pools invalid. `edits` supplies its values and locations.
pub(super) fn add_invalid_pools<'a>(
    comparison: ProfileComparison<'_, 'a>,
    regressions: &[PoolRegression<'a>],
    edits: &[Impact<'a>],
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
    let mut by_entry = HashMap::new();
    for edit in
        edits.iter().filter(|edit| matches!(edit.kind(), ImpactKind::Removed | ImpactKind::Changed))
    {
        by_entry.entry((edit.entry.clone(), edit.causes.first().copied())).or_insert(edit);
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
            change.before = edit.before.clone();
            change.after = edit.after.clone();
            (change.old, change.new) = (edit.old, edit.new.or(change.new));
        }
        change.pools.extend(group.iter().map(|(located, _)| located.affected));
        merger.add(change);
    }
}

/// Returns `None` for a rejection that the edit itself, or a missing provider image, stands for.
fn describe_invalid_pool<'a>(
    comparison: ProfileComparison<'_, 'a>,
    located: &PoolRegression<'a>,
    cause: &RejectionCause<'a>,
) -> Option<Impact<'a>> {
    use RejectionCause as Cause;

    let old = comparison.old;
    let new = comparison.new;
    let region = located.affected.region;
    let (entry, edit) = find_rejected_entry(cause, region)?;
    let removed = matches!(edit, ImpactCause::ChangedLists | ImpactCause::RemovedZone);
    let rejection = match (&located.regression.harm, cause) {
        (
            _,
            Cause::UnknownKubernetesVersion(_)
            | Cause::UnknownRestriction(_)
            | Cause::DisallowedValue(..)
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
    let mut change =
        Impact::new(ImpactDetail::Impossible { refusal: rejection, gone: removed }, vec![edit]);
    let text = |text: String| Some(ChangeValue::Text(text));
    if let Some(pool) = located.pool()
        && (entry.list == ImpactEntryKind::ImageVersion
            || matches!(cause, Cause::UnknownType(TypeName::Machine(_))))
    {
        change.machine_types.push(pool.machine_type);
        change.images.extend(pool.image.map(|image| (image.name, image.version)));
        change.old = find_version(old, &entry);
        change.new = find_version(new, &entry);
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
            change.new = new.offer.region(region).and_then(|region| new.place(region.name.span));
        }
        Cause::ReservedResources(name, resource) => {
            change.machine_types.push(name);
            let [before, after] =
                [old, new].map(|revision| find_capacity(revision, name, resource).unzip());
            change.before = before.0.and_then(text);
            change.old = before.1;
            change.after = after.0.and_then(text);
            change.new = after.1;
        }
        Cause::Incompatible(name, (image, version)) => {
            let machines = Revisions::new(old, new).map(|revision| {
                let index = revision.offer.machine(name)?;
                Some(machine_key(revision.machine_type(index)))
            });
            let versions = Revisions::new(old, new).map(|revision| {
                let index = revision.offer.version(image, version)?;
                Some(version_key(revision.image_version(index)))
            });
            change.causes = selection_causes(
                machines.is_changed(),
                versions.is_changed(),
                comparison.vocabulary,
            );
            change.entry = None;
            change.new = None;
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
    let capacity = if resource == "cpu" { &machine.cpu } else { &machine.memory };
    Some((format!("{resource} {}", capacity.value.as_ref()?), profile.place(capacity.span)?))
}
