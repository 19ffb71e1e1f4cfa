//! The class of every field in a Shoot's `spec`.
//!
//! The bounds are not Gardener's limits. They enclose the defaults and ordinary tuning, so that a
//! wrong unit or a missing digit is shown for review.

use super::FieldClass::{self, Examined, Harmless, HarmlessIf, Review};
use super::conditions::Condition::{
    AtLeast, Becomes, Between, Extended, Kept, Lasts, NotDisabled, NotLowered, QuantityBetween,
    RaisedTo, Stays, WithholdsAtMost,
};

/// A class, and the paths of its fields within a section.
type Row = (FieldClass, &'static [&'static str]);

pub(super) const SECTIONS: &[(&str, &[Row])] = &[
    ("spec", SPEC),
    ("spec.kubernetes", OTHER_COMPONENTS),
    ("spec.kubernetes.clusterAutoscaler", CLUSTER_AUTOSCALER),
    ("spec.kubernetes.clusterAutoscaler", SCALING),
    ("spec.kubernetes.kubeAPIServer", API_SERVER),
    ("spec.kubernetes.kubeControllerManager", CONTROLLER_MANAGER),
    ("spec.kubernetes.kubelet", KUBELET),
    ("spec.kubernetes.verticalPodAutoscaler", VERTICAL_AUTOSCALER),
    ("spec.provider.workers", POOL),
    ("spec.provider.workers.clusterAutoscaler", POOL_AUTOSCALER),
    ("spec.provider.workers.clusterAutoscaler", SCALING),
    ("spec.provider.workers.kubernetes.kubelet", KUBELET),
    ("spec.provider.workers.machineControllerManager", MACHINE_CONTROLLER),
    ("spec.provider.workers.sysctls", SYSCTLS),
    ("spec.provider.workersSettings.sysctls", SYSCTLS),
];

/// The lists whose order has no effect.
pub(super) const UNORDERED_LISTS: [&str; 4] = [
    "spec.accessRestrictions",
    "spec.extensions",
    "spec.kubernetes.kubeAPIServer.admissionPlugins",
    "spec.resources",
];

/// The lists in which only a new or edited entry needs review.
pub(super) const REDUCIBLE_LISTS: [&str; 1] = ["spec.tolerations"];

/// The fields whose new value Gardener compares with another object, and what that has to allow.
pub(super) const PREREQUISITES: &[(&str, &str)] = &[
    ("spec.accessRestrictions", "the Shoot's Seed must support it"),
    (
        "spec.controlPlane.highAvailability",
        "for the type `zone`, the Shoot's Seed needs three zones",
    ),
    ("spec.seedSelector", "it must match the Shoot's current Seed"),
    ("spec.tolerations", "the Project or the API server's settings must allow it"),
];

/// The extensions that add a service, and restrict nothing, when they are enabled.
pub(super) const ADDITIVE_EXTENSIONS: [&str; 5] = [
    "registry-cache",
    "shoot-cert-service",
    "shoot-dns-service",
    "shoot-networking-problemdetector",
    "shoot-oidc-service",
];

#[rustfmt::skip]
const SPEC: &[Row] = &[
    (Examined, &[
        "cloudProfile.kind", "cloudProfile.name", "cloudProfileName", "controlPlane.zones",
        "hibernation.schedules.end", "hibernation.schedules.location",
        "hibernation.schedules.start", "kubernetes.version",
        "maintenance.autoUpdate.kubernetesVersion", "maintenance.autoUpdate.machineImageVersion",
        "provider.type", "purpose", "region", "systemComponents.nodeLocalDNS.enabled",
    ]),
    (Harmless, &[
        "addons.kubernetesDashboard.authenticationMode",
        "maintenance.autoRotation.credentials.etcdEncryptionKey.rotationPeriod",
        "maintenance.autoRotation.credentials.observability.rotationPeriod",
        "maintenance.autoRotation.credentials.sshKeypair.rotationPeriod",
        "maintenance.timeWindow.begin", "maintenance.timeWindow.end",
        "systemComponents.coreDNS.autoscaling.mode",
        "systemComponents.nodeLocalDNS.forceTCPToClusterDNS",
    ]),
    (HarmlessIf(Extended), &[
        "accessRestrictions.options", "resources.name",
        "resources.resourceRef.apiVersion", "resources.resourceRef.kind",
        "resources.resourceRef.name",
    ]),
    (HarmlessIf(Kept), &["monitoring.alerting.emailReceivers"]),
    (HarmlessIf(Stays("false")), &[
        "addons.kubernetesDashboard.enabled", "addons.nginxIngress.enabled",
        "systemComponents.nodeLocalDNS.disableForwardToUpstreamDNS",
    ]),
    (HarmlessIf(Becomes("true")), &["provider.workersSettings.sshAccess.enabled"]),
    (Review, &[
        "addons.nginxIngress", "controlPlane.highAvailability", "credentialsBindingName", "dns",
        "exposureClassName", "extensions", "networking", "provider.controlPlaneConfig",
        "provider.infrastructureConfig", "provider.workersSettings.sshAccess",
        "provider.workersSettings.sysctls", "schedulerName", "secretBindingName", "seedName",
        "seedSelector", "systemComponents.coreDNS.rewriting",
        "systemComponents.nodeLocalDNS.forceTCPToUpstreamDNS",
    ]),
    // These have `PREREQUISITES`.
    (Review, &["accessRestrictions.name", "tolerations"]),
    // `harmless_edits` decides on these together with the operations.
    (Review, &["hibernation.enabled", "maintenance.confineSpecUpdateRollout"]),
];

#[rustfmt::skip]
const POOL: &[Row] = &[
    (Examined, &[
        "cri.name", "dataVolumes.encrypted", "dataVolumes.name", "dataVolumes.size",
        "dataVolumes.type", "kubernetes.version", "machine.architecture", "machine.image.name",
        "machine.image.version", "machine.type", "maxSurge", "maxUnavailable", "maximum", "minimum",
        "name", "providerConfig.dataVolumes", "providerConfig.volume", "systemComponents.allow",
        "taints.effect", "taints.key", "taints.value", "updateStrategy", "volume.encrypted",
        "volume.size", "volume.type", "zones",
    ]),
    (Harmless, &[
        "annotations", "priority", "providerConfig.nodeTemplate.virtualCapacity",
        "taints.timeAdded", "volume.name",
    ]),
    // Pods may select a label that is removed.
    (HarmlessIf(Kept), &["labels"]),
    (HarmlessIf(Extended), &["caBundle", "cri.containerRuntimes.type"]),
    (Review, &[
        "controlPlane", "cri.containerRuntimes.providerConfig", "kubeletDataVolumeName",
        "machine.image.providerConfig", "providerConfig", "sysctls",
    ]),
];

#[rustfmt::skip]
const MACHINE_CONTROLLER: &[Row] = &[
    (HarmlessIf(Lasts("10m", "24h")), &[
        "inPlaceUpdateTimeout", "machineCreationTimeout", "machineDrainTimeout",
    ]),
    (HarmlessIf(Lasts("5m", "2h")), &["machineHealthTimeout"]),
    (HarmlessIf(AtLeast(10.0)), &["maxEvictRetries"]),
    (Harmless, &["machinePreserveTimeout"]),
    (Review, &["autoPreserveFailedMachineMax", "disableHealthTimeout", "nodeConditions"]),
];

#[rustfmt::skip]
const SYSCTLS: &[Row] = &[
    (HarmlessIf(RaisedTo(65_530.0)), &[
        "fs.aio-max-nr", "fs.inotify.max_user_watches", "vm.max_map_count",
    ]),
    (HarmlessIf(RaisedTo(212_992.0)), &[
        "fs.file-max", "net.core.rmem_max", "net.core.wmem_max", "net.netfilter.nf_conntrack_max",
    ]),
    (HarmlessIf(RaisedTo(1024.0)), &[
        "fs.inotify.max_user_instances", "net.core.netdev_max_backlog", "net.core.somaxconn",
        "net.ipv4.tcp_max_syn_backlog",
    ]),
    (HarmlessIf(AtLeast(30.0)), &["net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_time"]),
];

#[rustfmt::skip]
const KUBELET: &[Row] = &[
    (Examined, &["cpuManagerPolicy", "kubeReserved.cpu", "kubeReserved.memory"]),
    (Harmless, &[
        "evictionMaxPodGracePeriod", "evictionPressureTransitionPeriod",
        "evictionSoftGracePeriod.imageFSAvailable", "evictionSoftGracePeriod.imageFSInodesFree",
        "evictionSoftGracePeriod.memoryAvailable", "evictionSoftGracePeriod.nodeFSAvailable",
        "evictionSoftGracePeriod.nodeFSInodesFree", "imageGCLowThresholdPercent",
        "imageMaximumGCAge", "imageMinimumGCAge", "maxParallelImagePulls", "serializeImagePulls",
        "streamingConnectionIdleTimeout",
    ]),
    (HarmlessIf(NotLowered(110.0)), &["maxPods"]),
    (HarmlessIf(AtLeast(1024.0)), &["podPidsLimit"]),
    (HarmlessIf(AtLeast(5.0)), &["registryBurst", "registryPullQPS"]),
    (HarmlessIf(Between(2.0, 20.0)), &["containerLogMaxFiles"]),
    (HarmlessIf(Between(30.0, 90.0)), &["imageGCHighThresholdPercent"]),
    (HarmlessIf(QuantityBetween("1Mi", "500Mi")), &["containerLogMaxSize"]),
    (HarmlessIf(QuantityBetween("0", "20k")), &["kubeReserved.pid"]),
    (HarmlessIf(WithholdsAtMost("1Gi")), &[
        "evictionHard.memoryAvailable", "evictionMinimumReclaim.memoryAvailable",
        "evictionSoft.memoryAvailable",
    ]),
    (HarmlessIf(WithholdsAtMost("5Gi")), &[
        "evictionHard.imageFSAvailable", "evictionHard.nodeFSAvailable",
        "evictionMinimumReclaim.imageFSAvailable", "evictionMinimumReclaim.nodeFSAvailable",
        "evictionSoft.imageFSAvailable", "evictionSoft.nodeFSAvailable",
        "kubeReserved.ephemeralStorage",
    ]),
    (HarmlessIf(WithholdsAtMost("100k")), &[
        "evictionHard.imageFSInodesFree", "evictionHard.nodeFSInodesFree",
        "evictionMinimumReclaim.imageFSInodesFree", "evictionMinimumReclaim.nodeFSInodesFree",
        "evictionSoft.imageFSInodesFree", "evictionSoft.nodeFSInodesFree",
    ]),
    (HarmlessIf(Stays("true")), &["cpuCFSQuota", "failSwapOn", "protectKernelDefaults"]),
    (HarmlessIf(Stays("false")), &["seccompDefault"]),
    (Review, &[
        "featureGates", "imagePullCredentialsVerificationPolicy", "memorySwap",
        "preloadedImagesVerificationAllowlist", "singleProcessOOMKill",
    ]),
];

#[rustfmt::skip]
const SCALING: &[Row] = &[
    (HarmlessIf(Lasts("10m", "2h")), &["maxNodeProvisionTime"]),
    (HarmlessIf(Lasts("1m", "168h")), &["scaleDownUnneededTime"]),
    (HarmlessIf(Between(0.0, 0.8)), &["scaleDownUtilizationThreshold"]),
];

#[rustfmt::skip]
const POOL_AUTOSCALER: &[Row] = &[
    (HarmlessIf(Lasts("1m", "168h")), &["scaleDownUnreadyTime"]),
    (HarmlessIf(Between(0.0, 0.8)), &["scaleDownGpuUtilizationThreshold"]),
];

#[rustfmt::skip]
const CLUSTER_AUTOSCALER: &[Row] = &[
    (Harmless, &[
        "autoscaling.minAllowed", "emitPerNodeGroupMetrics", "expander",
        "ignoreDaemonsetsUtilization", "maxEmptyBulkDelete", "maxScaleDownParallelism",
        "maxTotalUnreadyPercentage", "nodeGroupBackoffResetTimeout", "okTotalUnreadyCount",
        "scaleDownDelayAfterAdd", "scaleDownDelayAfterDelete", "scaleDownDelayAfterFailure",
        "verbosity",
    ]),
    (HarmlessIf(Lasts("0s", "5m")), &["newPodScaleUpDelay"]),
    (HarmlessIf(Lasts("1s", "10m")), &["maxBinpackingTime", "scanInterval"]),
    (HarmlessIf(Lasts("10s", "1h")), &[
        "initialNodeGroupBackoffDuration", "maxNodeGroupBackoffDuration",
    ]),
    (HarmlessIf(AtLeast(300.0)), &["maxGracefulTerminationSeconds"]),
    (HarmlessIf(Between(1.0, 5.0)), &["maxDrainParallelism"]),
    (HarmlessIf(Extended), &["ignoreTaints", "startupTaints", "statusTaints"]),
];

#[rustfmt::skip]
const API_SERVER: &[Row] = &[
    (Harmless, &[
        "autoscaling.minAllowed", "eventTTL", "logging.httpAccessVerbosity", "logging.verbosity",
        "serviceAccountConfig.maxTokenExpiration", "watchCacheSizes.resources.apiGroup",
        "watchCacheSizes.resources.resource",
    ]),
    (HarmlessIf(AtLeast(1.0)), &["watchCacheSizes.default", "watchCacheSizes.resources.size"]),
    (HarmlessIf(AtLeast(200.0)), &["requests.maxMutatingInflight"]),
    (HarmlessIf(AtLeast(400.0)), &["requests.maxNonMutatingInflight"]),
    (HarmlessIf(Between(30.0, 3600.0)), &[
        "defaultNotReadyTolerationSeconds", "defaultUnreachableTolerationSeconds",
    ]),
    (HarmlessIf(Extended), &[
        "auditConfig.auditPolicy.configMapRef.name", "encryptionConfig.resources",
    ]),
    (HarmlessIf(Stays("false")), &["enableAnonymousAuthentication"]),
    (HarmlessIf(Becomes("true")), &["serviceAccountConfig.extendTokenExpiration"]),
    (Review, &[
        "admissionPlugins", "apiAudiences", "auditConfig", "encryptionConfig.provider",
        "featureGates", "runtimeConfig", "serviceAccountConfig.acceptedIssuers",
        "serviceAccountConfig.issuer", "structuredAuthentication", "structuredAuthorization",
        "tlsMinVersion",
    ]),
];

#[rustfmt::skip]
const CONTROLLER_MANAGER: &[Row] = &[
    (Harmless, &["horizontalPodAutoscaler.downscaleStabilization"]),
    (HarmlessIf(Lasts("1s", "10m")), &[
        "horizontalPodAutoscaler.cpuInitializationPeriod",
        "horizontalPodAutoscaler.initialReadinessDelay", "horizontalPodAutoscaler.syncPeriod",
    ]),
    (HarmlessIf(Between(0.01, 0.5)), &["horizontalPodAutoscaler.tolerance"]),
    (HarmlessIf(Lasts("40s", "10m")), &["nodeMonitorGracePeriod", "podEvictionTimeout"]),
    (Review, &["featureGates", "nodeCIDRMaskSize", "nodeCIDRMaskSizeIPv6"]),
];

#[rustfmt::skip]
const VERTICAL_AUTOSCALER: &[Row] = &[
    (HarmlessIf(NotDisabled), &["enabled"]),
    (Harmless, &[
        "cpuHistogramDecayHalfLife", "evictAfterOOMThreshold", "evictionRateBurst",
        "evictionRateLimit", "memoryAggregationInterval", "memoryAggregationIntervalCount",
        "memoryHistogramDecayHalfLife", "recommendationLowerBoundCPUPercentile",
        "recommendationLowerBoundMemoryPercentile", "recommenderInterval",
        "recommenderUpdateWorkerCount", "updaterInterval",
    ]),
    (HarmlessIf(Between(0.0, 0.5)), &["evictionTolerance", "recommendationMarginFraction"]),
    (HarmlessIf(Between(0.5, 1.0)), &[
        "recommendationUpperBoundCPUPercentile", "recommendationUpperBoundMemoryPercentile",
        "targetCPUPercentile", "targetMemoryPercentile",
    ]),
    (Review, &["featureGates", "maxAllowed"]),
];

#[rustfmt::skip]
const OTHER_COMPONENTS: &[Row] = &[
    (Harmless, &[
        "etcd.events.autoscaling.minAllowed", "etcd.main.autoscaling.minAllowed",
        "kubeScheduler.profile",
    ]),
    (HarmlessIf(Stays("true")), &["kubeProxy.enabled"]),
    (HarmlessIf(Stays("IPTables")), &["kubeProxy.mode"]),
    (Review, &[
        "kubeProxy.featureGates", "kubeScheduler.featureGates", "kubeScheduler.kubeMaxPDVols",
    ]),
];
