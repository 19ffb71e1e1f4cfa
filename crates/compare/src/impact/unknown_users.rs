//! Finds what the edits to a profile do to Shoots that are not in the input, and so have no forecast.

use cpcap_analysis::forecast::Component;
use cpcap_analysis::messages::QuoteStyle;
use cpcap_analysis::messages::maintenance::describe_missing_upgrade_path;
use cpcap_analysis::messages::rejections::format_version;
use cpcap_base::config::risk::RiskKind;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_gardener::maintenance::{AutoUpdate, Cluster, MaintainedPool, PoolImage};
use cpcap_gardener::matching::IndexedMachineType;
use cpcap_gardener::merge::DEFAULT_ARCHITECTURE;
use cpcap_gardener::shoot::ImageVersion;

use super::causes::ProfileComparison;
use super::profile_entries::version_entry;
use super::properties::PROVIDER_TYPE;
use super::{
    ChangeValue, FlavorEffect, Impact, ImpactDetail, ImpactEntryKind, ImpactKind, ProfileOutline,
    ProfileRevision, Risk, ShootRisk, UnseenHarm,
};

/// Finds the targets of the versions that expire earlier, for a Shoot without special requirements.
pub(super) fn add_forced_targets<'a>(
    ProfileComparison { new, now, .. }: ProfileComparison<'_, 'a>,
    changes: &mut [Impact<'a>],
) {
    let forecaster = new.forecaster(now);
    for change in changes {
        let (ImpactKind::Classification, Some(entry), Some(date)) =
            (change.kind(), &change.entry, change.earlier_expiration())
        else {
            continue;
        };
        let date = (date > Time::MIN).then_some(date);
        for (cluster, component) in list_typical_users(new, entry.of, &entry.name) {
            let target = forecaster.find_forced_target(cluster, component, date);
            let target = target.filter(|target| !change.forced_targets.contains(target));
            change.forced_targets.extend(target);
        }
    }
}

/// Finds the Kubernetes versions whose expiration now forces two minor upgrades in a row.
pub(super) fn add_consecutive_upgrades<'a>(
    ProfileComparison { old, new, now, .. }: ProfileComparison<'_, 'a>,
    changes: &mut [Impact<'a>],
) {
    let find_targets = |profile: &ProfileRevision<'a>, version: &str| {
        let date = profile.kubernetes.get(version)?.expiration()?;
        let (cluster, _) = list_typical_users(profile, "", version).pop()?;
        profile.forecaster(now).find_consecutive_upgrades(cluster, (date > now).then_some(date))
    };
    let mut causes: Vec<&mut Impact<'a>> = changes.iter_mut().collect();
    causes.retain(|change| {
        change.kind() == ImpactKind::Classification
            && change.list() == Some(ImpactEntryKind::KubernetesVersion)
            && change.earlier_expiration().is_some()
    });
    if causes.is_empty() {
        return;
    }
    for (&name, version) in &old.kubernetes {
        if version.classification_at(now) != Classification::Expired
            && let Some([first, second]) = find_targets(new, name)
            && find_targets(old, name).is_none()
            // Either version can be the one that the change gives an expiration date.
            && let Some(position) = [first, name].into_iter().find_map(|version| {
                let mut entries = causes.iter().map(|cause| cause.entry.as_ref());
                entries.position(|entry| entry.is_some_and(|entry| entry.name == version))
            })
        {
            causes[position].consecutive_upgrades = vec![name, first, second];
        }
    }
}

/// Returns a cluster that runs a version for each class of compatible machine types. `image` is
/// empty for Kubernetes.
fn list_typical_users<'a>(
    profile: &ProfileRevision<'a>,
    image: &str,
    version: &str,
) -> Vec<(Cluster<'a>, Component)> {
    let build_cluster = |kubernetes, pools| Cluster {
        kubernetes,
        auto_update: AutoUpdate { kubernetes: false, images: false },
        pools,
    };
    if image.is_empty() {
        let listed = profile.kubernetes.keys().filter(|name| **name == version);
        return listed
            .map(|name| (build_cluster(*name, Vec::new()), Component::ControlPlane))
            .collect();
    }
    let listed = profile.versions.iter().find(|(key, _)| **key == (image, version));
    let (Some((&(name, version), &index)), Some(kubernetes)) =
        (listed, profile.kubernetes.keys().next_back())
    else {
        return Vec::new();
    };
    let classes = profile.matcher.list_machine_classes();
    let users = classes.iter().filter(|class| profile.is_compatible(class.indices[0], index)).map(
        |class| {
            let pool = build_typical_pool(class.first, (name, version));
            (build_cluster(*kubernetes, vec![pool]), Component::Image(0))
        },
    );
    users.collect()
}

/// Returns a pool without special requirements.
pub(super) fn build_typical_pool<'a>(
    machine: &IndexedMachineType<'_, 'a>,
    (name, version): ImageVersion<'a>,
) -> MaintainedPool<'a> {
    MaintainedPool {
        name: "",
        machine_type: *machine.machine_type.name,
        architecture: machine.architecture.unwrap_or(DEFAULT_ARCHITECTURE),
        image: Some(PoolImage { name, version }),
        cri: "containerd",
        container_runtimes: Vec::new(),
        in_place: false,
        kubernetes: None,
        demand: Default::default(),
    }
}

/// Marks the changes to versions that had expired, and to types that were unusable.
pub(super) fn mark_retired_entries<'a>(old: &ProfileRevision<'a>, changes: &mut [Impact<'a>]) {
    let now = old.offer.now;
    let has_expired = |version: &ImageVersion<'a>| {
        let index = old.versions.get(version);
        index.is_some_and(|index| old.matcher.current(*index, now) == Classification::Expired)
    };
    for change in changes {
        change.spares_shoots |= match change.entry.as_ref().map(|entry| (entry.list, &*entry.name))
        {
            Some((ImpactEntryKind::KubernetesVersion, name)) => old
                .kubernetes
                .get(name)
                .is_some_and(|version| version.classification_at(now) == Classification::Expired),
            Some((ImpactEntryKind::MachineType, name)) => old
                .matcher
                .find_machine(name)
                .is_some_and(|index| !old.matcher.machines()[index].is_usable()),
            Some((ImpactEntryKind::VolumeType, name)) => {
                old.offer.volume_type(name).is_some_and(|volume| *volume.usable == Some(false))
            }
            _ => !change.images.is_empty() && change.images.iter().all(has_expired),
        };
    }
}

/// Returns the harm that a new date, or a lost upgrade path, does to any Shoot that runs the version.
pub(crate) fn find_expiration_risk<'a>(impact: &Impact<'a>) -> Option<ShootRisk<'a>> {
    let entry = impact.entry.as_ref()?;
    let version = || format_version((entry.of, &entry.name));
    let (risk, unseen, effect, problem) = match &impact.what {
        ImpactDetail::Classification => {
            let risk = Risk::after(RiskKind::ForcedUpgrade, impact.earlier_expiration()?);
            let time = match risk.date {
                None => " in the next maintenance window",
                Some(_) => "",
            };
            let target = match impact.forced_targets.as_slice() {
                [] => String::new(),
                targets => format!(" to {}", targets.join(" or ")),
            };
            let effect = format!("forced upgrade of {}{target}{time}", version());
            (risk, UnseenHarm::Possible, effect, "enough notice")
        }
        ImpactDetail::Stuck(_) => (
            Risk::after(RiskKind::NoUpgradePath, impact.upgrade_path_lost_at()?),
            UnseenHarm::Known,
            format!("no upgrade path for {}", version()),
            "an upgrade path",
        ),
        _ => return None,
    };
    let unseen = if impact.spares_shoots { UnseenHarm::Unlikely } else { unseen };
    Some(ShootRisk {
        date: risk.date,
        reason: impact
            .missing_upgrade_path()
            .map(|missing| describe_missing_upgrade_path(missing.fault, QuoteStyle::Plain)),
        short_reason: Some(format!("{} expires without {problem}", version())),
        place: impact.new,
        ..ShootRisk::for_entry(risk.kind, unseen, entry.clone(), effect)
    })
}

/// Returns the risks that a change has for any Shoot that uses one of its entries.
pub(crate) fn list_potential_risks<'a>(
    impact: &Impact<'a>,
    profile: &ProfileOutline,
) -> Vec<ShootRisk<'a>> {
    match impact.kind() {
        ImpactKind::Classification | ImpactKind::Stuck => {
            find_consecutive_risk(impact).into_iter().chain(find_expiration_risk(impact)).collect()
        }
        ImpactKind::Removed | ImpactKind::Changed => Vec::from_iter(find_withdrawal_risk(impact)),
        _ => list_replacement_risks(impact, profile),
    }
}

fn find_consecutive_risk<'a>(impact: &Impact<'a>) -> Option<ShootRisk<'a>> {
    let [from, first, second] = impact.consecutive_upgrades[..] else { return None };
    let effect = format!(
        "two forced minor upgrades in a row: Kubernetes {from} to {first} and then to {second}"
    );
    let entry = impact.entry.clone()?;
    Some(ShootRisk {
        reason: Some(format!("{first} expires before {from}, or within a day of it")),
        short_reason: Some(format!(
            "Kubernetes {from} would get two forced minor upgrades in a row"
        )),
        place: impact.new,
        ..ShootRisk::for_entry(RiskKind::ConsecutiveUpgrades, UnseenHarm::Known, entry, effect)
    })
}

fn find_withdrawal_risk<'a>(impact: &Impact<'a>) -> Option<ShootRisk<'a>> {
    use ImpactEntryKind as Kind;

    let entry = impact.entry.as_ref()?;
    let name = match entry.list {
        Kind::Zone | Kind::AccessRestriction => format!("{} of region {}", entry.name, entry.of),
        _ => entry.to_string(),
    };
    let (kind, effect) = match (impact.kind(), entry.list) {
        // Its versions stand for an image.
        (_, Kind::MachineImage) => return None,
        // A note says as much about a version that had expired.
        (_, Kind::KubernetesVersion | Kind::ImageVersion) if impact.spares_shoots => return None,
        (ImpactKind::Removed, list) => {
            (RiskKind::Unavailable, format!("{} {name} is removed, and may be in use", list.noun()))
        }
        (_, Kind::Setting) if name == PROVIDER_TYPE => {
            (RiskKind::UpdatesBlocked, "the provider type changes".to_owned())
        }
        (_, Kind::Limit) if lowers_limit(impact) => {
            (RiskKind::Unavailable, format!("`{name}` admits fewer nodes"))
        }
        _ => return None,
    };
    let unseen = if impact.spares_shoots { UnseenHarm::Unlikely } else { UnseenHarm::Possible };
    Some(ShootRisk {
        place: impact.new,
        ..ShootRisk::for_entry(kind, unseen, entry.clone(), effect)
    })
}

fn lowers_limit(impact: &Impact<'_>) -> bool {
    let read = |value: &Option<ChangeValue>| match value {
        Some(ChangeValue::Text(limit)) => limit.parse().unwrap_or(i64::MAX),
        _ => i64::MAX,
    };
    read(&impact.after) < read(&impact.before)
}

/// Returns a risk for each version on which pools would not keep their image.
fn list_replacement_risks<'a>(impact: &Impact<'a>, profile: &ProfileOutline) -> Vec<ShootRisk<'a>> {
    if impact.is_repair || impact.is_out_of_service || impact.spares_shoots {
        return Vec::new();
    }
    let networking = impact.flavor.as_ref().and_then(FlavorEffect::networking);
    let is_replaced = impact.moves().iter().any(|moved| moved.before.is_some());
    let is_moved = matches!(impact.flavor, Some(FlavorEffect::Moved(_)));
    let (kind, effect) = match (impact.kind(), networking) {
        (ImpactKind::NoArtifact, _) => (RiskKind::NoArtifact, "loses a provider image"),
        (ImpactKind::Incompatible, _) => (RiskKind::UpdatesBlocked, "loses a flavor"),
        (ImpactKind::Artifact, Some(true)) => {
            (RiskKind::ArtifactChanged, "gains accelerated networking")
        }
        (ImpactKind::Artifact, Some(false)) => {
            (RiskKind::ArtifactChanged, "loses accelerated networking")
        }
        (ImpactKind::Artifact, None) if is_replaced => {
            (RiskKind::ArtifactChanged, "gets a different image")
        }
        // Where the provider images are known, another flavor matters only through them.
        (ImpactKind::Flavor, _) if is_moved && !profile.are_images_known => {
            (RiskKind::FlavorChanged, "gets a different flavor")
        }
        _ => return Vec::new(),
    };
    let users = match impact.machine_types[..] {
        [only] => format!(" on {only}"),
        _ => String::new(),
    };
    let risks = impact.images.iter().map(|version| {
        let effect = format!("{} {effect}{users}", format_version(*version));
        ShootRisk {
            is_networking: networking.is_some(),
            place: impact.new,
            ..ShootRisk::for_entry(kind, UnseenHarm::Possible, version_entry(*version), effect)
        }
    });
    risks.collect()
}
