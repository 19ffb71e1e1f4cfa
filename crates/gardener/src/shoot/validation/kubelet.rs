//! Cluster-wide and per-pool kubelet settings.

use super::context::ValidationContext;
use super::features::validate_feature_gates;
use super::field::ShootField;
use super::formats::{EVICTION_THRESHOLD, IMAGE_PATTERN};
use super::table::FieldRequirement::{self, Amount, Format, Number, OneOf, Period};
use super::table::ValueBounds::{Above, AtLeast, Between};
use super::table::{CheckRow, check_rows, check_section, row};
use super::version::VersionGuard;
use super::violation::ViolationKind::Conflict;

pub(super) const DEFAULT_IMAGE_GC_LOW: i64 = 40;
pub(super) const DEFAULT_IMAGE_GC_HIGH: i64 = 50;
const ALLOWLIST_POLICY: &str = "NeverVerifyAllowlistedImages";

const KUBELET: &[CheckRow] = &[
    row(&["cpuManagerPolicy"], OneOf(&["none", "static"])),
    row(
        &["maxPods", "evictionMaxPodGracePeriod", "registryPullQPS", "registryBurst"],
        Number(AtLeast("0")),
    ),
    row(&["containerLogMaxSize", "kubeReserved.*"], Amount(AtLeast("0"))),
    row(&["podPidsLimit"], Number(AtLeast("100"))).reported_as("podPIDsLimit"),
    row(&["containerLogMaxFiles"], Number(AtLeast("2"))),
    row(&["evictionPressureTransitionPeriod"], Period(AtLeast("0s"))),
    row(&["imageMinimumGCAge", "imageMaximumGCAge"], Period(Above("-1s"))),
    row(
        &["imageGCHighThresholdPercent", "imageGCLowThresholdPercent"],
        Number(Between("0", "100")),
    ),
    row(&["streamingConnectionIdleTimeout"], Period(Between("30s", "4h"))),
    row(&["memorySwap.swapBehavior"], OneOf(&["NoSwap", "LimitedSwap"])),
    row(&["maxParallelImagePulls"], Number(AtLeast("1"))),
    row(
        &["imagePullCredentialsVerificationPolicy"],
        OneOf(&["NeverVerify", "NeverVerifyPreloadedImages", ALLOWLIST_POLICY, "AlwaysVerify"]),
    ),
];

const EVICTION: &[(&str, [CheckRow; 4])] = &[
    ("evictionHard", signal_rows(Format(EVICTION_THRESHOLD))),
    ("evictionSoft", signal_rows(Format(EVICTION_THRESHOLD))),
    ("evictionMinimumReclaim", signal_rows(Amount(AtLeast("0")))),
    ("evictionSoftGracePeriod", signal_rows(Period(AtLeast("0s")))),
];

/// The server never checks the fifth signal, `nodeFSInodesFree`.
const fn signal_rows(requirement: FieldRequirement) -> [CheckRow; 4] {
    [
        row(&["memoryAvailable"], requirement),
        row(&["imageFSAvailable"], requirement).reported_as("imagefsAvailable"),
        row(&["imageFSInodesFree"], requirement).reported_as("imagefsInodesFree"),
        row(&["nodeFSAvailable"], requirement).reported_as("nodefsAvailable"),
    ]
}

pub(super) fn validate_cluster_kubelet(context: &ValidationContext<'_, '_>) {
    if !context.new.is_workerless() {
        validate_kubelet(context.new.kubernetes.get("kubelet"), context.new.version, true);
    }
}

pub(super) fn validate_pool_kubelets(context: &ValidationContext<'_, '_>) {
    for (pool, defaulted) in context.new.pools().filter(|(_, pool)| pool.kubernetes.is_some()) {
        let version = context.new.pool_version(pool, defaulted);
        let kubelet = pool.get("kubernetes.kubelet");
        if kubelet.is_set() {
            validate_kubelet(kubelet, version, false);
        } else {
            // The server checks the inherited settings again, against the pool's version.
            let inherited = context.new.kubernetes.get("kubelet");
            let version = VersionGuard { target: None, ..version };
            context.collector.report_under(inherited, kubelet, || {
                validate_kubelet(inherited, version, true);
            });
        }
    }
}

fn validate_kubelet(kubelet: ShootField<'_>, version: VersionGuard, is_cluster_wide: bool) {
    if !kubelet.is_set() {
        return;
    }
    check_rows(kubelet, KUBELET);
    for (section, rows) in EVICTION {
        check_section(kubelet.get(section), rows);
    }
    validate_feature_gates(kubelet, version);
    kubelet.collector.isolate(|| validate_image_gc(kubelet, is_cluster_wide));
    kubelet.collector.isolate(|| validate_swap(kubelet));
    kubelet.collector.isolate(|| validate_image_pulls(kubelet, version));
}

/// The thresholds have defaults only in the cluster-wide settings.
fn validate_image_gc(kubelet: ShootField<'_>, is_cluster_wide: bool) {
    let low = kubelet.get("imageGCLowThresholdPercent");
    let high = kubelet.get("imageGCHighThresholdPercent");
    if let Some(low_value) = low.integer().or(is_cluster_wide.then_some(DEFAULT_IMAGE_GC_LOW))
        && let Some(high_value) =
            high.integer().or(is_cluster_wide.then_some(DEFAULT_IMAGE_GC_HIGH))
        && low_value >= high_value
    {
        if low.is_set() {
            low.forbidden(Conflict, format!("must be less than {} ({high_value})", high.label()));
        } else {
            high.forbidden(Conflict, format!("must be greater than {} ({low_value})", low.label()))
                .reported_as(low);
        }
    }
}

fn validate_swap(kubelet: ShootField<'_>) {
    let Some(swap) = kubelet.find("memorySwap") else {
        return;
    };
    if !kubelet.get("failSwapOn").is_false() {
        swap.forbidden(Conflict, "requires `failSwapOn: false`");
    } else if swap.has("swapBehavior") && !kubelet.get("featureGates.NodeSwap").is_true() {
        swap.forbidden(Conflict, "requires an explicit `featureGates.NodeSwap: true`");
    }
}

fn validate_image_pulls(kubelet: ShootField<'_>, version: VersionGuard) {
    let parallel = kubelet.get("maxParallelImagePulls");
    if parallel.integer() > Some(1) && kubelet.get("serializeImagePulls").is_true() {
        parallel.forbidden(Conflict, "must be 1 when `serializeImagePulls` is true");
    }
    let policy = kubelet.get("imagePullCredentialsVerificationPolicy");
    if policy.is_set() {
        version.require_at_least(35, policy);
        if kubelet.get("featureGates.KubeletEnsureSecretPulledImages").is_false() {
            policy.forbidden(Conflict, "requires the feature gate KubeletEnsureSecretPulledImages");
        }
    }
    let allowlist = kubelet.get("preloadedImagesVerificationAllowlist");
    if policy.text() == ALLOWLIST_POLICY {
        for pattern in allowlist.items() {
            IMAGE_PATTERN.check(pattern);
        }
    } else if allowlist.is_set() {
        allowlist.forbidden(Conflict, format!("requires the policy `{ALLOWLIST_POLICY}`"));
    }
}
