//! What depends on the Gardener release. `docs/gardener/releases.md` is generated from [`CHANGES`].

use super::ReleaseEffect::{
    self, AddsField, Introduces, NotSimulated, RemovesField, SupportsKubernetes,
};
use super::{GardenerRelease, ReleaseChange, ShootFeatureGate};
#[allow(clippy::enum_glob_use, reason = "the table lists every variant")]
use Behavior::*;

/// A behaviour that older Gardener releases lack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behavior {
    InPlaceGate,
    CapabilitiesGate,
    MutableOverrideExpiration,
    LowerableNamespacedLimit,
    PoolMaximumAboveLimit,
    ExactShortImageVersion,
    NoInPlaceImageDowngrade,
    Kubernetes135Restrictions,
    LifecycleGate,
    PairwiseSupportedConflicts,
    ExpiredClassification,
    UsableAtExpirationDate,
    LimitBelowPoolMaximum,
    RaiseLimitsWithoutVerb,
    DnsSecretNameRestriction,
    NginxIngressGate,
    MachineTypeOverride,
    CapabilitiesByDefault,
    RemovableArchitectureCapability,
    ReservedCapabilityPrefix,
    ImageConfigUpdate,
    OverlappingLifecycles,
    InferredArchitecture,
    UnmanagedImageVersions,
    RenewalOperations,
    NginxIngressOffByDefault,
    MutableDomainsGate,
    UnmanagedUpdateStrategy,
    WholeResourceAmounts,
    ControlPlaneSystemComponents,
    IndexedOwnerReferences,
    Kubernetes132Cleanup,
    RelaxedVolumeTypeNames,
    NoIpv6MaskDefault,
    SelfHostedPrimaryProvider,
    StricterProviderNetworks,
    NginxIngressGateLocked,
    LifecycleOverrides,
    StaticOverrideValidation,
    UnavailableVersionsInUse,
    SelfHostedMinimum,
    NoInternalSecretCredentials,
    ClientFeatureGates,
    PreservedMachinesWarning,
    AddableSeedSelector,
    MutableExposureClass,
    MutableEncryptionProvider,
    ShortEventTtl,
    CappedEventTtl,
    RejectedSeedNameUpdate,
    UncappedEventTtl,
    UnreadyShareDefault,
    AvailableControlPlanePool,
    ControlPlaneInPlaceBudget,
    MovableBackup,
    LifetimeOfNewShoots,
    SeveralSupportedPatches,
}

/// The newest release whose source was compared with cpcap.
pub(super) const KNOWN_MINOR: u64 = 156;

/// The newest release whose responses were recorded.
pub(super) const RECORDED_MINOR: u64 = 155;

/// The release of the changes that Gardener has merged since. They are not all of its changes.
const UNRELEASED: u64 = KNOWN_MINOR + 1;

/// The kinds that `core.gardener.cloud/v1beta1` has gained since 1.150. Their fields are not validated.
pub(crate) const NEWER_KINDS: &[&str] = &["ExtensionProfile"];

/// The feature gates that affect only Shoots. Those for profiles are `config::GATES`.
pub const SHOOT_FEATURE_GATES: &[ShootFeatureGate] = &[
    ShootFeatureGate {
        locked_by: Some(NginxIngressGateLocked),
        ..gate("DisableNginxIngressInShoot", Some(NginxIngressOffByDefault))
    },
    gate("LiveControlPlaneMigration", None),
    gate("MutableShootDomains", None),
    gate("StrictAuditPolicyValidation", None),
];

const SHOOT: &[&str] = &["Shoot"];
const CLOUD_PROFILE: &[&str] = &["CloudProfile"];
const PROFILES: &[&str] = &["CloudProfile", "NamespacedCloudProfile"];

/// The differences between releases, oldest first. A change of unknown date has the earliest
/// possible release if it accepts more, and the latest if it rejects more.
#[rustfmt::skip]
pub const CHANGES: &[ReleaseChange] = &[
    row(113, Introduces(InPlaceGate,
        "Adds the `InPlaceNodeUpdates` feature gate.")),
    row(117, Introduces(CapabilitiesGate,
        "Adds the `CloudProfileCapabilities` feature gate.")),
    row(134, SupportsKubernetes(30, 34)),
    backported(135, &[GardenerRelease::new(134, 2), GardenerRelease::new(133, 3)], Introduces(MutableOverrideExpiration,
        "A NamespacedCloudProfile may change the `expirationDate` of an image version override.")),
    row(135, AddsField(SHOOT, "spec.dns.providers[].credentialsRef")),
    row(135, AddsField(SHOOT, "spec.kubernetes.verticalPodAutoscaler.recommenderUpdateWorkerCount")),
    row(135, AddsField(SHOOT, "spec.maintenance.autoRotation")),
    row(135, NotSimulated(
        "Merged lists keep the parent's order. Before, the default image was unpredictable.")),
    row(136, SupportsKubernetes(30, 35)),
    row(136, Introduces(LowerableNamespacedLimit,
        "A NamespacedCloudProfile may lower its `maxNodesTotal`.")),
    row(136, Introduces(PoolMaximumAboveLimit,
        "A pool's `maximum` may exceed `maxNodesTotal`.")),
    row(136, Introduces(ExactShortImageVersion,
        "An image version such as `2.1` is no longer a prefix if the profile lists it.")),
    row(136, Introduces(NoInPlaceImageDowngrade,
        "The image of a pool with in-place updates cannot be downgraded.")),
    row(136, Introduces(Kubernetes135Restrictions,
        "Kubernetes 1.35 forbids `addons` and three other deprecated fields.")),
    row(136, Introduces(AddableSeedSelector,
        "`seedSelector` may be added to a scheduled Shoot.")),
    row(136, Introduces(ShortEventTtl,
        "A new or changed `eventTTL` may be at most 24 hours, instead of 7 days.")),
    row(136, AddsField(SHOOT, "spec.kubernetes.kubeAPIServer.encryptionConfig.provider")),
    row(136, AddsField(SHOOT, "spec.provider.workers[].controlPlane.exposure")),
    row(136, AddsField(SHOOT, "status.credentials.encryptionAtRest.provider")),
    row(137, Introduces(LifecycleGate,
        "Adds the `VersionClassificationLifecycle` feature gate.")),
    row(137, Introduces(PairwiseSupportedConflicts,
        "Each conflict between `supported` versions is an error, even with an expired one.")),
    row(137, Introduces(ExpiredClassification,
        "`classification: expired` is Forbidden instead of NotSupported.")),
    row(137, Introduces(UsableAtExpirationDate,
        "A Shoot may still use a version at the exact second of its `expirationDate`.")),
    backported(137, &[GardenerRelease::new(136, 4)], Introduces(LimitBelowPoolMaximum,
        "`maxNodesTotal` may be set below the `maximum` of an existing pool.")),
    row(137, AddsField(PROFILES, "spec.kubernetes.versions[].lifecycle")),
    row(137, AddsField(PROFILES, "spec.machineImages[].versions[].lifecycle")),
    row(137, AddsField(PROFILES, "spec.machineTypes[].machineControllerManager")),
    row(137, AddsField(CLOUD_PROFILE, "status")),
    row(138, AddsField(SHOOT, "spec.kubernetes.kubeControllerManager.nodeCIDRMaskSizeIPv6")),
    row(138, AddsField(SHOOT, "status.advertisedAddresses[].application")),
    row(138, NotSimulated(
        "The rules for the pools of self-hosted Shoots change.")),
    row(139, Introduces(RaiseLimitsWithoutVerb,
        "Exceeding the parent's limit no longer requires the verb `raise-spec-limits`.")),
    row(139, Introduces(DnsSecretNameRestriction,
        "Kubernetes 1.35 forbids `dns.providers[].secretName`.")),
    row(139, Introduces(MutableExposureClass,
        "`exposureClassName` may change.")),
    row(139, RemovesField(SHOOT, "status.encryptedResources", None)),
    row(141, SupportsKubernetes(31, 35)),
    row(141, AddsField(SHOOT, "spec.kubernetes.clusterAutoscaler.emitPerNodeGroupMetrics")),
    row(141, RemovesField(SHOOT, "spec.kubernetes.kubelet.systemReserved", Some(31))),
    row(141, RemovesField(SHOOT, "spec.provider.workers[].kubernetes.kubelet.systemReserved", Some(31))),
    row(141, RemovesField(SHOOT, "spec.kubernetes.kubeAPIServer.oidcConfig.clientAuthentication", Some(31))),
    row(141, NotSimulated(
        "`systemReserved` no longer counts towards the capacity of the machine type.")),
    row(142, SupportsKubernetes(32, 35)),
    row(142, Introduces(NginxIngressGate,
        "Adds the `DisableNginxIngressInShoot` feature gate.")),
    row(142, AddsField(SHOOT, "spec.kubernetes.clusterAutoscaler.maxBinpackingTime")),
    row(142, AddsField(SHOOT, "status.liveMigration")),
    row(142, RemovesField(SHOOT, "spec.kubernetes.kubeAPIServer.oidcConfig", Some(32))),
    row(142, NotSimulated(
        "The rules for the pools of self-hosted Shoots change.")),
    row(143, Introduces(CappedEventTtl,
        "An update lowers a longer `eventTTL` to 24 hours.")),
    row(143, AddsField(SHOOT, "spec.kubernetes.kubelet.singleProcessOOMKill")),
    row(143, AddsField(SHOOT, "spec.provider.workers[].kubernetes.kubelet.singleProcessOOMKill")),
    row(144, Introduces(MutableEncryptionProvider,
        "The encryption provider of an existing Shoot may change.")),
    row(144, Introduces(RejectedSeedNameUpdate,
        "An update with another `seedName` is rejected. Before, the API server ignored that field.")),
    row(145, SupportsKubernetes(32, 36)),
    row(145, Introduces(MachineTypeOverride,
        "A NamespacedCloudProfile may replace a machine type of its parent.")),
    row(146, Introduces(CapabilitiesByDefault,
        "`CloudProfileCapabilities` is on by default.")),
    row(146, Introduces(RemovableArchitectureCapability,
        "Capabilities may be removed if NamespacedCloudProfiles use only `architecture`.")),
    row(147, Introduces(ReservedCapabilityPrefix,
        "Capability names must not start with `gardener-`.")),
    row(147, Introduces(UncappedEventTtl,
        "An update with an `eventTTL` of more than 24 hours is rejected.")),
    row(147, AddsField(SHOOT, "spec.kubernetes.clusterAutoscaler.autoscaling")),
    row(147, AddsField(SHOOT, "spec.provider.workers[].machineControllerManager.machinePreserveTimeout")),
    row(147, AddsField(SHOOT, "spec.provider.workers[].machineControllerManager.autoPreserveFailedMachineMax")),
    backported(148, &[GardenerRelease::new(147, 1), GardenerRelease::new(146, 5)], Introduces(ImageConfigUpdate,
        "A change to only the `providerConfig` of a pool's image is no longer discarded.")),
    row(148, NotSimulated(
        "The rules for the pools of self-hosted Shoots change.")),
    row(149, Introduces(OverlappingLifecycles,
        "The `supported` stages of two versions that both use `lifecycle` may overlap.")),
    row(149, Introduces(InferredArchitecture,
        "A pool's architecture defaults to that of its machine type instead of `amd64`.")),
    row(149, AddsField(SHOOT, "spec.kubernetes.kubeAPIServer.tlsMinVersion")),
    row(149, AddsField(SHOOT, "spec.kubernetes.kubelet.imagePullCredentialsVerificationPolicy")),
    row(149, AddsField(SHOOT, "spec.provider.workers[].kubernetes.kubelet.imagePullCredentialsVerificationPolicy")),
    row(149, AddsField(SHOOT, "spec.kubernetes.kubelet.preloadedImagesVerificationAllowlist")),
    row(149, AddsField(SHOOT, "spec.provider.workers[].kubernetes.kubelet.preloadedImagesVerificationAllowlist")),
    row(150, AddsField(CLOUD_PROFILE, "spec.controlPlane")),
    row(150, AddsField(SHOOT, "spec.controlPlane.zones")),
    row(150, AddsField(SHOOT, "status.inPlaceUpdates.workerPoolToHashMap")),
    row(150, Introduces(UnmanagedImageVersions,
        "The images of a self-hosted Shoot without a binding need no version, and are neither looked up nor maintained.")),
    row(150, Introduces(RenewalOperations,
        "Adds the operations `renew-garden-access-secrets` and `renew-workload-identity-tokens`.")),
    row(152, SupportsKubernetes(32, 37)),
    stricter(153, Introduces(UnmanagedUpdateStrategy,
        "The pools of a self-hosted Shoot without a binding default to `AutoInPlaceUpdate`, allow nothing else, and get no default image.")),
    stricter(153, Introduces(WholeResourceAmounts,
        "`minAllowed` and `maxAllowed` must be whole millicores and bytes.")),
    stricter(153, Introduces(ControlPlaneSystemComponents,
        "The control plane pool must allow system components.")),
    stricter(153, Introduces(IndexedOwnerReferences,
        "An error in an owner reference has its index, and an empty field is Required instead of Invalid.")),
    row(153, NotSimulated(
        "A Shoot cannot move to the Seed that it hosts. Maintenance retries more failed Shoots.")),
    stricter(154, SupportsKubernetes(33, 37)),
    stricter(154, RemovesField(SHOOT, "spec.kubernetes.clusterAutoscaler.maxEmptyBulkDelete", None)),
    stricter(154, RemovesField(SHOOT, "spec.kubernetes.kubeControllerManager.podEvictionTimeout", None)),
    row(154, AddsField(SHOOT, "spec.provider.workers[].controlPlane.loadBalancerServices")),
    stricter(154, Introduces(Kubernetes132Cleanup,
        "`cloudProfileName` is deprecated in every Kubernetes version, and `structuredAuthorization` ignores its feature gate.")),
    row(154, Introduces(RelaxedVolumeTypeNames,
        "A volume type name may start or end with `-`, `_` or `.`.")),
    stricter(154, Introduces(NoIpv6MaskDefault,
        "IPv6 node masks get no default, and cannot be added to a Shoot that already has IPv6.")),
    stricter(154, Introduces(NginxIngressOffByDefault,
        "`DisableNginxIngressInShoot` is on by default.")),
    row(154, Introduces(SelfHostedPrimaryProvider,
        "A self-hosted Shoot with a binding may have a primary DNS provider on a default domain.")),
    stricter(154, Introduces(StricterProviderNetworks,
        "The extensions built on this release require a range in each alicloud zone, and check OpenStack's `subnetID` and IPv6 `podCIDR`.")),
    row(155, AddsField(SHOOT, "spec.provider.workersSettings.sysctls")),
    row(155, AddsField(SHOOT, "status.lastMaintenance.lastUpdateTime")),
    stricter(155, Introduces(NginxIngressGateLocked,
        "`DisableNginxIngressInShoot` cannot be turned off.")),
    row(155, Introduces(LifecycleOverrides,
        "A NamespacedCloudProfile may replace a version's `lifecycle`, or end it with an `expirationDate`.")),
    stricter(155, Introduces(StaticOverrideValidation,
        "The classifications and lifecycles of a NamespacedCloudProfile's images are validated before the merge.")),
    stricter(155, Introduces(UnavailableVersionsInUse,
        "Neither a NamespacedCloudProfile nor a switch of profiles may make a Shoot's version unavailable.")),
    stricter(155, Introduces(SelfHostedMinimum,
        "The pool minimums of a self-hosted Shoot must add up to at least 2.")),
    stricter(155, Introduces(NoInternalSecretCredentials,
        "DNS and backup credentials cannot be an InternalSecret.")),
    row(155, Introduces(ClientFeatureGates,
        "The feature gates of the Kubernetes client library, such as `AtomicFIFO`, are known.")),
    stricter(155, Introduces(PreservedMachinesWarning,
        "Warns if `autoPreserveFailedMachineMax` is below the number of zones.")),
    row(156, AddsField(SHOOT, "spec.extensions[].autoUpdate")),
    row(156, AddsField(SHOOT, "spec.extensions[].components")),
    row(156, AddsField(SHOOT, "spec.kubernetes.clusterAutoscaler.maxTotalUnreadyPercentage")),
    row(156, AddsField(SHOOT, "spec.kubernetes.clusterAutoscaler.okTotalUnreadyCount")),
    row(156, AddsField(SHOOT, "spec.provider.workers[].controlPlane.backup.bucketName")),
    stricter(156, Introduces(UnreadyShareDefault,
        "A `clusterAutoscaler` section gets `maxTotalUnreadyPercentage: 45`, which limits each pool's `autoPreserveFailedMachineMax`.")),
    row(156, Introduces(AvailableControlPlanePool,
        "The control plane pool of a self-hosted Shoot may have three nodes.")),
    stricter(156, Introduces(ControlPlaneInPlaceBudget,
        "A control plane pool with `AutoInPlaceUpdate` needs `maxSurge: 0` and `maxUnavailable: 1`.")),
    row(156, Introduces(MovableBackup,
        "The backup of a self-hosted Shoot may move to another bucket, with a confirmation.")),
    stricter(156, Introduces(LifetimeOfNewShoots,
        "The expiration annotation of a new Shoot must be within the `clusterLifetimeDays` of its Quotas.")),
    row(UNRELEASED, Introduces(MutableDomainsGate,
        "Adds the `MutableShootDomains` feature gate.")),
    on_request(UNRELEASED, Introduces(SeveralSupportedPatches,
        "Several patch versions of one minor version may be `supported`.")),
];

const fn gate(name: &'static str, enabled_by: Option<Behavior>) -> ShootFeatureGate {
    ShootFeatureGate { name, enabled_by, locked_by: None }
}

/// A row after 1.150 that rejects more.
const fn stricter(minor: u64, effect: ReleaseEffect) -> ReleaseChange {
    on_request(minor, effect)
}

/// A row that applies only if the user selects a release, because no garden can be assumed to have it.
const fn on_request(minor: u64, effect: ReleaseEffect) -> ReleaseChange {
    ReleaseChange { is_assumed: false, ..row(minor, effect) }
}

const fn row(minor: u64, effect: ReleaseEffect) -> ReleaseChange {
    backported(minor, &[], effect)
}

const fn backported(
    minor: u64,
    backports: &'static [GardenerRelease],
    effect: ReleaseEffect,
) -> ReleaseChange {
    ReleaseChange { release: GardenerRelease::new(minor, 0), backports, effect, is_assumed: true }
}
