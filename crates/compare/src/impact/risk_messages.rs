//! Describes a regression of a forecast, and names the profile entries that it involves.

use cpcap_analysis::forecast::{
    Component, FlavorChange, FlavorValues, Harm, ImageArchitecture, ValueChange, VersionMove,
};
use cpcap_analysis::messages::QuoteStyle;
use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::artifacts::{
    describe_consequence, describe_lookup_failure, format_fields,
};
use cpcap_analysis::messages::maintenance::explain_missing_upgrade_path;
use cpcap_analysis::messages::rejections::{describe_rejection, format_version};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::maintenance::{
    CandidateExclusion, ExcludedTargets, ImageFilter, MaintainedPool, PoolImage, just_after,
};
use cpcap_gardener::node_setup::describe_networking_change;
use cpcap_gardener::shoot::{ImageVersion, RejectionCause};

use super::profile_entries::{find_rejected_entry, find_version, version_entry};
use super::releases::ReleaseImpact;
use super::risk::PoolRegression;
use super::{ImpactEntry, ProfileRevision, ShootRisk, UnseenHarm};

pub(super) fn describe_regression<'a>(
    located: &PoolRegression<'a>,
    profiles: Revisions<&ProfileRevision<'a>>,
) -> ShootRisk<'a> {
    let profile = profiles.new;
    let mut entries = list_entries(located);
    entries.dedup();
    let mut risk = ShootRisk {
        kind: located.regression.harm.kind(),
        date: located.regression.date,
        effect: describe_effect(located, profiles),
        reason: describe_reason(located, profile).map(|reason| add_machine_type(reason, located)),
        short_reason: summarize_reason(located, profiles),
        place: entries.first().and_then(|entry| find_version(profile, entry)),
        entries,
        pools: vec![located.affected],
        unseen: UnseenHarm::Known,
        release: None,
        is_networking: matches!(located.regression.harm, Harm::NetworkingChanged(..)),
    };
    if let Some(release) = find_release_impact(located, profile) {
        risk.attribute_to(release);
    }
    risk
}

/// The pools of one risk can get different images, so a replacement says whose it is.
fn add_machine_type(reason: String, located: &PoolRegression<'_>) -> String {
    match (&located.regression.harm, located.pool()) {
        (Harm::ArtifactChanged(..) | Harm::ArtifactSwapped(..), Some(pool)) => {
            format!("{reason}, for {}", pool.machine_type)
        }
        _ => reason,
    }
}

/// Traces a regression to the flavors of the version that the pool is, or should be, updated to.
fn find_release_impact<'a>(
    located: &PoolRegression<'a>,
    profile: &ProfileRevision<'a>,
) -> Option<ReleaseImpact<'a>> {
    let machine_type = located.pool()?.machine_type;
    match &located.regression.harm {
        Harm::WorseFlavor(update, _, change) => {
            let target = (update.from.0, update.to?);
            Some(ReleaseImpact::for_flavor_change(change, target, machine_type, profile))
        }
        Harm::UpdateFails(update, _) | Harm::NoUpgradePath(update, _) => {
            let excluded = find_excluded_targets(located, *update, profile)?;
            let first = excluded.versions.first()?;
            let lacks_flavor = matches!(
                first.exclusion,
                CandidateExclusion::By(ImageFilter::Architecture(_) | ImageFilter::Capabilities)
            );
            let target = (update.from.0, first.version);
            (lacks_flavor && first.unmet.is_empty())
                .then(|| ReleaseImpact::for_missing_flavor(target, machine_type, profile))
        }
        _ => None,
    }
}

fn describe_effect<'a>(
    located: &PoolRegression<'a>,
    profiles: Revisions<&ProfileRevision<'a>>,
) -> String {
    match &located.regression.harm {
        Harm::Blocked(cause) => format!("every update is rejected: {}", describe_rejection(cause)),
        Harm::Unavailable(cause @ RejectionCause::DisallowedValue(..)) => format!(
            "{}, so existing Shoots keep it, but cannot be created again",
            describe_rejection(cause)
        ),
        Harm::Unavailable(cause) => {
            format!("{}, so it cannot be used for new Shoots or pools", describe_rejection(cause))
        }
        Harm::NoArtifact(update, _) => {
            format!("{} has no provider image", describe_target(*update))
        }
        Harm::WrongArchitecture(update, ..) => {
            let architecture = located.pool().map_or("", |pool| pool.architecture);
            format!("{} may not boot on {architecture}", describe_target(*update))
        }
        Harm::WindowRejected(updates, rejections) => {
            let update = updates.first().copied().map(describe_update);
            let cause = rejections.first().map(|rejection| describe_rejection(&rejection.cause));
            let [update, cause] = [update, cause].map(Option::unwrap_or_default);
            format!("maintenance will fail to update {update}: {cause}")
        }
        Harm::ImagesBlocked(cause) => format!(
            "maintenance will fail to update the Shoot's images: {}",
            describe_rejection(cause)
        ),
        Harm::UpdateFails(update, _) => {
            format!("maintenance will fail for Shoots that use {}", format_version(update.from))
        }
        Harm::NoUpgradePath(update, _) => {
            format!("no upgrade path for {}", format_version(update.from))
        }
        Harm::ConsecutiveUpgrades(first, target) => format!(
            "two forced minor upgrades in a row: {} and then to {target}",
            describe_update(*first)
        ),
        Harm::ForcedUpgrade(update) => {
            let time = match located.regression.date {
                None => " in the next maintenance window",
                Some(_) => "",
            };
            let has_no_target =
                update.to.is_none() && !profiles.new.usable.lacks_synchronized_entries();
            let target = if has_no_target { ", which has no target" } else { "" };
            format!("forced upgrade of {}{time}{target}", describe_update(*update))
        }
        Harm::Unbootable(update, _) => {
            format!("maintenance will update {}, which does not boot", describe_update(*update))
        }
        Harm::VariantChanged(update) => format!(
            "maintenance will update {}, a variant for other hardware",
            describe_update(*update)
        ),
        Harm::WorseFlavor(update, _, change) => {
            format!("{} changes the flavor ({})", describe_target(*update), change.transition)
        }
        Harm::FlavorChanged(version, flavors) => {
            format!(
                "flavor changed for {}: {}",
                format_version(*version),
                describe_flavor_change(flavors, profiles)
            )
        }
        Harm::NetworkingChanged(version, is_enabled) => format!(
            "new nodes of {} {}",
            format_version(*version),
            describe_networking_change(*is_enabled, "")
        ),
        Harm::ArtifactChanged(version, ..) => {
            format!("provider image changed for {}", format_version(*version))
        }
        Harm::ArtifactSwapped(update, _) => {
            format!("{} has a swapped provider image", describe_target(*update))
        }
    }
}

fn describe_flavor_change<'a>(
    flavors: &Revisions<Vec<FlavorValues<'a>>>,
    profiles: Revisions<&ProfileRevision<'a>>,
) -> String {
    // Both names come from one revision, unless the change redefines the old flavor's values.
    let name = |flavor: &FlavorValues<'a>| {
        let layout = profiles.new.matcher.layout();
        let is_defined = flavor.iter().all(|(name, values)| {
            layout.position(name).is_some_and(|index| {
                values.iter().all(|value| layout.defined_values(index).contains(value))
            })
        });
        let profile = if is_defined { profiles.new } else { profiles.old };
        profile.matcher.name_values(flavor)
    };
    let Revisions { old, new } = flavors.as_ref().map(|tied| match &tied[..] {
        [] => "none".to_owned(),
        [flavor] => name(flavor),
        [first, ..] => format!("{} (ambiguous)", name(first)),
    });
    format!("{old} → {new}")
}

fn summarize_reason<'a>(
    located: &PoolRegression<'a>,
    profiles: Revisions<&ProfileRevision<'a>>,
) -> Option<String> {
    let profile = profiles.new;
    match &located.regression.harm {
        Harm::Blocked(cause) | Harm::Unavailable(cause) => Some(describe_rejection(cause)),
        Harm::WrongArchitecture(_, fields, ImageArchitecture::Shared(other)) => {
            let references: Vec<_> = fields.iter().map(|(_, value)| *value).collect();
            Some(format!("`{}` is mapped for {other} too", references.join(" ")))
        }
        Harm::FlavorChanged(_, flavors) => describe_reason(located, profile)
            .or_else(|| Some(describe_flavor_change(flavors, profiles))),
        Harm::WrongArchitecture(..)
        | Harm::NetworkingChanged(..)
        | Harm::ArtifactChanged(..)
        | Harm::ArtifactSwapped(..) => describe_reason(located, profile),
        _ => None,
    }
}

/// Returns why it happens, unless the effect says that already.
fn describe_reason<'a>(
    located: &PoolRegression<'a>,
    profile: &ProfileRevision<'a>,
) -> Option<String> {
    let describe_replacement = |old: &[(&str, &str)], new: Option<&[(&str, &str)]>| {
        let (old, new) = match (old, new) {
            ([(field, old)], Some([(same, new)])) if field == same => {
                ((*old).to_owned(), (*new).to_owned())
            }
            _ => (format_fields(old), new.map_or_else(|| "none".to_owned(), format_fields)),
        };
        format!("{old} → {new} in {}", located.affected.region)
    };
    Some(match &located.regression.harm {
        Harm::NoArtifact(_, missing) => format!(
            "{}; {}",
            describe_lookup_failure(&missing.why),
            describe_consequence(missing.webhook)
        ),
        Harm::WrongArchitecture(_, fields, ImageArchitecture::Shared(other)) => format!(
            "`{}` is mapped for {other} too; if that is the wrong mapping, the {other} pools are \
             affected instead",
            format_fields(fields)
        ),
        Harm::WrongArchitecture(_, fields, ImageArchitecture::Known(other)) => {
            format!("`{}` appears to be built for {other}", format_fields(fields))
        }
        Harm::WindowRejected(..) => {
            "the API server rejects the updated Shoot, so the window changes no version".to_owned()
        }
        Harm::UpdateFails(update, problem) | Harm::NoUpgradePath(update, problem) => {
            let excluded = find_excluded_targets(located, *update, profile);
            explain_missing_upgrade_path(*problem, excluded.as_ref(), QuoteStyle::Plain)
        }
        Harm::ConsecutiveUpgrades(first, _) => {
            format!("{} has expired by then, or does within a day", first.to?)
        }
        Harm::Unbootable(_, conflict) => describe_conflict(conflict),
        Harm::VariantChanged(_) => {
            "Gardener treats the suffix as a pre-release of an ordinary version".to_owned()
        }
        Harm::WorseFlavor(update, _, change) => {
            describe_regional_gap(located, (update.from.0, update.to?), profile)
                .or_else(|| explain_downgrade(change))?
        }
        Harm::FlavorChanged(version, _) => describe_regional_gap(located, *version, profile)?,
        Harm::NetworkingChanged(_, is_enabled) => format!(
            "{} {}",
            located.pool()?.machine_type,
            describe_networking_change(*is_enabled, "s")
        ),
        Harm::ArtifactChanged(_, old, new) => describe_replacement(old, new.as_deref()),
        Harm::ArtifactSwapped(_, Revisions { old, new }) => describe_replacement(old, Some(new)),
        Harm::Blocked(_)
        | Harm::Unavailable(_)
        | Harm::ImagesBlocked(_)
        | Harm::ForcedUpgrade(_) => return None,
    })
}

/// Names the value that makes a flavor less preferred, which its name may lack.
fn explain_downgrade(change: &FlavorChange) -> Option<String> {
    let is_downgrade = |value: &&ValueChange| value.risk == Some(RiskKind::FlavorDowngraded);
    let ValueChange { capability, value, .. } = change.values.iter().find(is_downgrade)?;
    let Revisions { old, new } = value.as_ref().map(Option::as_deref).transpose()?;
    (!change.flavor.is_empty()).then(|| format!("for {capability}, {old} is preferred to {new}"))
}

/// Names the preferred flavor of a version, if the pool's region has no provider image for it.
fn describe_regional_gap<'a>(
    located: &PoolRegression<'a>,
    version: ImageVersion<'a>,
    profile: &ProfileRevision<'a>,
) -> Option<String> {
    let region = located.affected.region;
    let forecaster = profile.forecaster(profile.offer.now);
    let flavor = forecaster.find_missing_flavor(located.pool()?, version, region)?;
    Some(format!(
        "flavor {} has no provider image in {region}",
        profile.matcher.name_values(&flavor)
    ))
}

fn find_excluded_targets<'a>(
    located: &PoolRegression<'a>,
    update: VersionMove<'a>,
    profile: &ProfileRevision<'a>,
) -> Option<ExcludedTargets<'a>> {
    let time = located.regression.date.map_or(profile.offer.now, just_after);
    let maintenance = &profile.maintenance;
    let (name, version) = update.from;
    let Component::Image(_) = update.component else {
        return maintenance.find_excluded_kubernetes(version, time);
    };
    // Earlier windows may have updated the pool to the version that has no upgrade path.
    let pool =
        MaintainedPool { image: Some(PoolImage { name, version }), ..located.pool()?.clone() };
    maintenance.find_excluded_images(pool, located.cluster.kubernetes, time)
}

/// Returns `Kubernetes 1.33.7 to 1.34.4`.
fn describe_update(update: VersionMove<'_>) -> String {
    let from = format_version(update.from);
    update.to.map_or_else(|| from.clone(), |to| format!("{from} to {to}"))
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
        let mut versions =
            [Some(update.from), target, update.component.find_version(&located.cluster)];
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
        | Harm::ArtifactSwapped(update, _)
        | Harm::ConsecutiveUpgrades(update, _)
        | Harm::WorseFlavor(update, ..)
        | Harm::Unbootable(update, _)
        | Harm::VariantChanged(update) => versions(update, true).collect(),
        Harm::UpdateFails(update, _)
        | Harm::NoUpgradePath(update, _)
        | Harm::ForcedUpgrade(update) => versions(update, false).collect(),
        Harm::WindowRejected(updates, rejections) => {
            let causes = rejections.iter().map(|rejection| &rejection.cause);
            // A missing provider image is the fault, whichever other update it holds up.
            let (problems, obstacles): (Vec<_>, Vec<_>) =
                causes.partition(|cause| matches!(cause, RejectionCause::NoArtifact(..)));
            problems
                .into_iter()
                .filter_map(rejected)
                .chain(updates.iter().flat_map(|update| versions(update, false)))
                .chain(obstacles.into_iter().filter_map(rejected))
                .collect()
        }
        Harm::FlavorChanged(version, _)
        | Harm::NetworkingChanged(version, _)
        | Harm::ArtifactChanged(version, ..) => {
            vec![version_entry(*version)]
        }
    }
}
