//! Describes a regression of a forecast, and names the profile entries that it involves.

use super::rejections::{find_rejected_entry, find_version, version_entry};
use super::risk::PoolRegression;
use super::{ChangeValue, ImpactEntry, ProfileRevision, ShootRisk};
use crate::analysis::forecast::{Harm, VersionMove};
use crate::analysis::messages::QuoteStyle;
use crate::analysis::messages::artifacts::{
    describe_consequence, describe_lookup_failure, format_fields,
};
use crate::analysis::messages::maintenance::describe_missing_upgrade_path;
use crate::analysis::messages::rejections::{describe_rejection, format_version};
use crate::gardener::shoot::RejectionCause;

pub(super) fn describe_regression<'a>(
    located: &PoolRegression<'a>,
    profile: &ProfileRevision<'a>,
) -> ShootRisk<'a> {
    let (effect, reason) = describe_harm(located);
    let mut entries = list_entries(located);
    entries.dedup();
    ShootRisk {
        kind: located.regression.harm.kind(),
        date: located.regression.date,
        effect,
        reason,
        place: entries
            .first()
            .and_then(|entry| find_version(profile, entry)),
        entries,
        pools: vec![located.affected],
    }
}

/// Returns what happens, and why.
fn describe_harm(located: &PoolRegression<'_>) -> (String, Option<String>) {
    let no_path = |fault| Some(describe_missing_upgrade_path(fault, QuoteStyle::Plain));
    match &located.regression.harm {
        Harm::Blocked(cause) => (
            format!("every update is rejected: {}", describe_rejection(cause)),
            None,
        ),
        Harm::Unavailable(cause) => (
            format!(
                "{}, so it cannot be used for new Shoots or pools",
                describe_rejection(cause)
            ),
            None,
        ),
        Harm::NoArtifact(update, missing) => (
            format!("{} has no provider image", describe_target(*update)),
            Some(format!(
                "{}; {}",
                describe_lookup_failure(&missing.why),
                describe_consequence(missing.webhook)
            )),
        ),
        Harm::WrongArchitecture(update, fields, other) => {
            let own = located.pool().map_or("", |pool| pool.architecture);
            (
                format!("{} may not boot on {own}", describe_target(*update)),
                Some(format!(
                    "`{}` appears to be built for {other}",
                    format_fields(fields)
                )),
            )
        }
        Harm::WindowRejected(updates, rejections) => {
            let update = updates
                .first()
                .map(|update| describe_update(*update))
                .unwrap_or_default();
            let cause = rejections
                .first()
                .map(|rejection| describe_rejection(&rejection.cause));
            (
                format!(
                    "maintenance will fail to update {update}: {}",
                    cause.unwrap_or_default()
                ),
                Some(
                    "the API server rejects the updated Shoot, so the window changes no version"
                        .to_owned(),
                ),
            )
        }
        Harm::ImagesBlocked(cause) => (
            format!(
                "maintenance will fail to update any image of the Shoot: {}",
                describe_rejection(cause)
            ),
            None,
        ),
        Harm::UpdateFails(update, fault) => (
            format!(
                "maintenance will fail for Shoots that use {}",
                format_version(update.from)
            ),
            no_path(*fault),
        ),
        Harm::NoUpgradePath(update, fault) => (
            format!("no upgrade path for {}", format_version(update.from)),
            no_path(*fault),
        ),
        Harm::ConsecutiveUpgrades(first, target) => (
            format!(
                "two forced minor upgrades in a row: {} and then to {target}",
                describe_update(*first)
            ),
            first
                .to
                .map(|version| format!("{version} has expired by then, or does within a day")),
        ),
        Harm::ForcedUpgrade(update) => {
            let time = if located.regression.date.is_none() {
                " in the next maintenance window"
            } else {
                ""
            };
            (
                format!("forced upgrade of {}{time}", describe_update(*update)),
                None,
            )
        }
        Harm::VariantChanged(update) => (
            format!(
                "maintenance will update {}, a variant for other hardware",
                describe_update(*update)
            ),
            Some("Gardener treats the suffix as a pre-release of an ordinary version".to_owned()),
        ),
        Harm::FlavorChanged(version, flavors) => {
            let [old, new] = flavors
                .each_ref()
                .map(|flavors| ChangeValue::from_flavors(flavors));
            (
                format!(
                    "flavor changed for {}: {old} → {new}",
                    format_version(*version)
                ),
                None,
            )
        }
        Harm::ArtifactChanged(version, old, new) => {
            let new = new
                .as_deref()
                .map_or_else(|| "none".to_owned(), format_fields);
            (
                format!("provider image changed for {}", format_version(*version)),
                Some(format!(
                    "{} → {new} in {}",
                    format_fields(old),
                    located.affected.region
                )),
            )
        }
    }
}

/// Returns `Kubernetes 1.33.7 to 1.34.4`.
fn describe_update(update: VersionMove<'_>) -> String {
    let from = format_version(update.from);
    update
        .to
        .map_or_else(|| from.clone(), |to| format!("{from} to {to}"))
}

/// Returns the subject of a sentence about the version that a pool ends up with.
fn describe_target(update: VersionMove<'_>) -> String {
    match update.to {
        Some(_) => format!("maintenance will update {}, which", describe_update(update)),
        None => format_version(update.from),
    }
}

/// Lists the entries whose edit can cause the regression, most likely first.
fn list_entries<'a>(located: &PoolRegression<'a>) -> Vec<ImpactEntry<'a>> {
    let rejected = |cause: &RejectionCause<'a>| {
        find_rejected_entry(cause, located.affected.region).map(|(entry, _)| entry)
    };
    let versions = |update: &VersionMove<'a>, is_about_target: bool| {
        let target = update.to.map(|to| (update.from.0, to));
        let mut versions = [
            Some(update.from),
            target,
            update.component.find_version(&located.cluster),
        ];
        if is_about_target {
            versions.swap(0, 1);
        }
        versions.into_iter().flatten().map(version_entry)
    };
    match &located.regression.harm {
        Harm::Blocked(cause) | Harm::Unavailable(cause) | Harm::ImagesBlocked(cause) => {
            rejected(cause).into_iter().collect()
        }
        Harm::NoArtifact(update, _)
        | Harm::WrongArchitecture(update, ..)
        | Harm::ConsecutiveUpgrades(update, _)
        | Harm::VariantChanged(update) => versions(update, true).collect(),
        Harm::UpdateFails(update, _)
        | Harm::NoUpgradePath(update, _)
        | Harm::ForcedUpgrade(update) => versions(update, false).collect(),
        Harm::WindowRejected(updates, rejections) => {
            let causes = rejections.iter().map(|rejection| &rejection.cause);
            // A missing provider image is the fault, whichever other update it holds up.
            let (faults, obstacles): (Vec<_>, Vec<_>) =
                causes.partition(|cause| matches!(cause, RejectionCause::NoArtifact(..)));
            (faults.into_iter().filter_map(rejected))
                .chain(updates.iter().flat_map(|update| versions(update, false)))
                .chain(obstacles.into_iter().filter_map(rejected))
                .collect()
        }
        Harm::FlavorChanged(version, _) | Harm::ArtifactChanged(version, ..) => {
            vec![version_entry(*version)]
        }
    }
}
