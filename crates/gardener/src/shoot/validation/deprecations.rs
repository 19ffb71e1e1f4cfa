//! Fields that a Kubernetes version forbids. One table yields the errors, the server's warnings
//! for earlier versions, and the upgrade blockers.

use cpcap_base::model::version::Version;
use cpcap_base::release::Behavior;

use super::context::{ShootSections, ValidationContext};
use super::field::ShootField;
use super::operations::{OPERATION, TWO_PHASE_ETCD_ROTATION};
use super::violation::Remedy;
use super::violation::ViolationKind::{Deprecated, UpgradeBlocker};

/// A kubelet may be this many minor versions older than the control plane.
const MAX_SKEW: u64 = 3;

struct RemovedField {
    path: &'static str,
    /// The first Kubernetes minor version that forbids the field.
    minor: u64,
    /// The behaviour that introduced the restriction, unless all known releases have it.
    since: Option<Behavior>,
    /// Whether the version check applies to a field that is set.
    applies: fn(&ShootSections<'_>) -> bool,
    help: &'static str,
    remedy: Option<Remedy>,
}

fn is_filled(shoot: &ShootSections<'_>, name: &'static str) -> bool {
    shoot.spec.find_present(name).is_some_and(|field| !field.is_empty())
}

/// Relative to `spec`.
const IN_SPEC: &[RemovedField] = &[
    RemovedField {
        path: "cloudProfileName",
        minor: 34,
        since: None,
        // The error itself is reported with the profile reference. In an export, the server
        // filled the field in and removes it during the upgrade.
        applies: |shoot| {
            !shoot.version.at_least(34)
                && is_filled(shoot, "cloudProfileName")
                && (shoot.root.get("status").is_empty() && !shoot.metadata.has("uid")
                    || !shoot.spec.has("cloudProfile"))
        },
        help: "use `cloudProfile`",
        remedy: Some(Remedy::UseProfileReference),
    },
    RemovedField {
        path: "secretBindingName",
        minor: 34,
        since: None,
        applies: |shoot| {
            !shoot.is_workerless()
                && shoot.control_plane_pool().is_none()
                && is_filled(shoot, "secretBindingName")
        },
        help: "create a CredentialsBinding for the same Secret, and use `credentialsBindingName`",
        remedy: None,
    },
    RemovedField {
        path: "addons",
        minor: 35,
        since: Some(Behavior::Kubernetes135Restrictions),
        applies: |shoot| !shoot.is_workerless(),
        help: "remove it, and deploy any addon that you still need yourself",
        remedy: Some(Remedy::Remove),
    },
];

/// Relative to `spec.kubernetes`.
const IN_KUBERNETES: &[RemovedField] = &[
    RemovedField {
        path: "kubeControllerManager.podEvictionTimeout",
        minor: 33,
        since: None,
        applies: |shoot| !shoot.is_workerless(),
        help: "it has no effect; use the default toleration seconds of `kubeAPIServer`",
        remedy: Some(Remedy::RemoveUnused),
    },
    RemovedField {
        path: "clusterAutoscaler.maxEmptyBulkDelete",
        minor: 33,
        since: None,
        applies: |shoot| !shoot.is_workerless(),
        help: "use `maxScaleDownParallelism`",
        remedy: Some(Remedy::RenameKey("maxScaleDownParallelism")),
    },
    RemovedField {
        path: "kubeScheduler.kubeMaxPDVols",
        minor: 35,
        since: Some(Behavior::Kubernetes135Restrictions),
        applies: |shoot| !shoot.is_workerless(),
        help: "remove it",
        remedy: Some(Remedy::Remove),
    },
    RemovedField {
        path: "kubeAPIServer.watchCacheSizes.default",
        minor: 35,
        since: Some(Behavior::Kubernetes135Restrictions),
        applies: |_| true,
        help: "remove it",
        remedy: Some(Remedy::Remove),
    },
    RemovedField {
        path: "kubeAPIServer.enableAnonymousAuthentication",
        minor: 35,
        since: Some(Behavior::Kubernetes135Restrictions),
        applies: |_| true,
        help: "remove the field, and configure anonymous access with `structuredAuthentication`",
        remedy: Some(Remedy::Remove),
    },
];

/// Relative to an item of `spec.dns.providers`.
const IN_DNS_PROVIDER: &[RemovedField] = &[RemovedField {
    path: "secretName",
    minor: 35,
    since: Some(Behavior::DnsSecretNameRestriction),
    applies: |_| true,
    help: "use `credentialsRef`",
    remedy: Some(Remedy::UseCredentialsReference),
}];

fn for_each_removed_field(
    context: &ValidationContext<'_, '_>,
    check: &dyn Fn(ShootField<'_>, &RemovedField),
) {
    let shoot = &context.new;
    let release = context.request.deployment.release;
    // A release that supports the target of an upgrade also has its restrictions.
    let has_target = context.request.deployment.target_kubernetes.is_some();
    let visit = |section: ShootField<'_>, table: &[RemovedField]| {
        for removed in table.iter().filter(|removed| {
            removed.since.is_none_or(|behavior| release.has(behavior))
                || has_target && shoot.version.will_reach(removed.minor)
        }) {
            section
                .collector
                .isolate(|| section.find_present(removed.path).map(|field| check(field, removed)));
        }
    };
    visit(shoot.spec, IN_SPEC);
    if shoot.kubernetes.read().has_others(&["version"]) {
        visit(shoot.kubernetes, IN_KUBERNETES);
    }
    for provider in shoot.spec.get("dns.providers").items() {
        visit(provider, IN_DNS_PROVIDER);
    }
}

pub(super) fn validate_removed_fields(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    for_each_removed_field(context, &|field, removed| {
        if (removed.applies)(shoot) {
            shoot
                .version
                .restrict_from(removed.minor, field, "is forbidden")
                .at_key(field)
                .help(removed.help)
                .remedy(removed.remedy.clone());
        }
    });
}

pub(super) fn warn_about_deprecations(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let has_target = context.request.deployment.target_kubernetes.is_some();
    for_each_removed_field(context, &|field, removed| {
        let is_blocker = has_target && shoot.version.will_reach(removed.minor);
        let is_exempt = removed.path == "cloudProfileName"
            && (!shoot.version.at_least(33)
                && !context.has_behavior(Behavior::Kubernetes132Cleanup)
                || shoot.defaulted.cloud_profile_name.is_none_or(str::is_empty));
        if !is_blocker && !is_exempt {
            let predicate = format!(
                "is deprecated, and is forbidden in Kubernetes 1.{} and later",
                removed.minor
            );
            field
                .flag(Deprecated, predicate)
                .at_key(field)
                .help(removed.help)
                .remedy(removed.remedy.clone());
        }
    });
    let operation = shoot.annotations.key(OPERATION);
    if TWO_PHASE_ETCD_ROTATION.contains(&operation.text()) {
        operation
            .flag(Deprecated, "requests an operation that is forbidden from Kubernetes 1.34")
            .help("use `rotate-etcd-encryption-key`")
            .reported_as(shoot.annotations.subscript_path(OPERATION));
    }
    if shoot.uses_ipvs()
        && (shoot.version.at_least(35) || context.old.as_ref().is_some_and(|old| !old.uses_ipvs()))
    {
        shoot
            .kubernetes
            .get("kubeProxy.mode")
            .flag(Deprecated, "is `IPVS`, which is deprecated")
            .help("use `NFTables` or `IPTables`");
    }
}

/// Reports the worker pools that cannot run under, or follow, the upgraded control plane.
pub(super) fn check_pool_readiness(context: &ValidationContext<'_, '_>) {
    let shoot = &context.new;
    let Some(target) = shoot.version.target.filter(|target| shoot.version.will_reach(*target))
    else {
        return;
    };
    let is_explicit = context.request.deployment.target_kubernetes.is_some();
    for (pool, defaulted) in shoot.pools() {
        if defaulted.kubernetes_version().is_some() {
            let oldest = target.saturating_sub(MAX_SKEW);
            if shoot.pool_version(pool, defaulted).before(oldest) {
                pool.get("kubernetes.version").flag(
                    UpgradeBlocker,
                    format!("must be at least 1.{oldest} under a 1.{target} control plane"),
                );
            }
        } else if let Some((profile, image)) =
            context.profile.filter(|profile| profile.has_constraints()).zip(defaulted.image)
            && let Some(index) = profile.version(*image.name, image.version.unwrap_or_default())
            && let Some(Some(constraint)) = profile.constraint(index)
            && Version::parse(*shoot.defaulted.kubernetes_version)
                .is_some_and(|current| constraint.check(&current))
            && list_patch_versions(context, target).next().is_some()
            && !list_patch_versions(context, target).any(|version| constraint.check(&version))
        {
            pool.get("machine.image")
                .flag(UpgradeBlocker, format!("does not support Kubernetes 1.{target}"))
                .help("use an image version whose `kubeletVersionConstraint` allows it");
        }
    }
    // An upgrade cannot skip a minor version.
    if is_explicit
        && context.profile.is_some()
        && let Some(current) = shoot.version.minor
        && let Some(missing) = (current + 1..=target)
            .find(|minor| list_patch_versions(context, *minor).next().is_none())
    {
        shoot.kubernetes.get("version").flag(
            UpgradeBlocker,
            format!("cannot reach 1.{target}: the profile has no 1.{missing} version"),
        );
    }
}

fn list_patch_versions<'p>(
    context: &ValidationContext<'_, 'p>,
    minor: u64,
) -> impl Iterator<Item = Version<'p>> + use<'p> {
    let versions =
        context.profile.map_or(&[][..], |catalog| &catalog.profile().kubernetes_versions.value[..]);
    versions
        .iter()
        .filter_map(|entry| Version::parse(*entry.version))
        .filter(move |version| (version.major, version.minor) == (1, minor))
}
