//! Warns about the changes to a profile whose Shoots are not in the input, and so have no forecast.

use super::causes::ProfileComparison;
use super::{Impact, ImpactDetail, ImpactEntryKind, ImpactKind, ProfileRevision, Risk, ShootRisk};
use crate::analysis::forecast::Component;
use crate::analysis::messages::QuoteStyle;
use crate::analysis::messages::maintenance::describe_missing_upgrade_path;
use crate::analysis::messages::rejections::format_version;
use crate::base::config::risk::RiskKind;
use crate::base::model::time::Time;
use crate::gardener::maintenance::{AutoUpdate, Cluster, MaintainedPool, PoolImage};
use crate::gardener::matching::IndexedMachineType;
use crate::gardener::merge::DEFAULT_ARCHITECTURE;
use crate::gardener::shoot::ImageVersion;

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

/// Returns the harm that a change would do to any Shoot that uses its entry.
pub(crate) fn find_potential_risk<'a>(impact: &Impact<'a>) -> Option<ShootRisk<'a>> {
    let entry = impact.entry.as_ref()?;
    let version = || format_version((entry.of, &entry.name));
    let (risk, effect) = match &impact.what {
        ImpactDetail::Removed if entry.list == ImpactEntryKind::MachineType => (
            Risk::after(RiskKind::Unavailable, Time::MIN),
            format!("machine type {entry} can no longer be used"),
        ),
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
            (risk, format!("forced upgrade of {}{target}{time}", version()))
        }
        ImpactDetail::Stuck(_) => (
            Risk::after(RiskKind::NoUpgradePath, impact.upgrade_path_lost_at()?),
            format!("no upgrade path for {}", version()),
        ),
        _ => return None,
    };
    Some(ShootRisk {
        is_networking: false,
        short_reason: None,
        kind: risk.kind,
        date: risk.date,
        effect,
        reason: impact
            .missing_upgrade_path()
            .map(|missing| describe_missing_upgrade_path(missing.fault, QuoteStyle::Plain)),
        entries: vec![entry.clone()],
        place: impact.new,
        pools: Vec::new(),
        release: None,
    })
}
