//! The types of `core.gardener.cloud/v1beta1`. `base::release` says which releases have a field.

/// The kinds and their types.
pub static ROOTS: &[(&str, &super::Type)] = &[
    ("CloudProfile", &CLOUD_PROFILE),
    ("CloudProfileList", &CLOUD_PROFILE_LIST),
    ("NamespacedCloudProfile", &NAMESPACED_CLOUD_PROFILE),
    ("NamespacedCloudProfileList", &NAMESPACED_CLOUD_PROFILE_LIST),
    ("Shoot", &SHOOT),
    ("ShootList", &SHOOT_LIST),
];

api_types! {
    V1_CROSS_VERSION_OBJECT_REFERENCE = "v1.CrossVersionObjectReference" {
        "kind": String, Never;
        "name": String, Never;
        "apiVersion": String, Empty;
    }

    V1_LABEL_SELECTOR_REQUIREMENT = "v1.LabelSelectorRequirement" {
        /// The key of a label.
        "key": String, Never;
        /// How the label is compared.
        "operator": String, Never, &["In", "NotIn", "Exists", "DoesNotExist"];
        /// The values for In and NotIn; none for Exists and DoesNotExist.
        "values": List(&String), Empty;
    }

    V1_LIST_META = "v1.ListMeta" {
        "selfLink": String, Empty;
        "resourceVersion": String, Empty;
        "continue": String, Empty;
        "remainingItemCount": Int64, Unset;
        "shardInfo": Object(&V1_SHARD_INFO), Unset;
    }

    V1_MANAGED_FIELDS_ENTRY = "v1.ManagedFieldsEntry" {
        "manager": String, Empty;
        "operation": String, Empty;
        "apiVersion": String, Empty;
        "time": Time, Unset;
        "fieldsType": String, Empty;
        "fieldsV1": Raw, Unset;
        "subresource": String, Empty;
    }

    V1_OBJECT_META = "v1.ObjectMeta" {
        /// The name of the object. Shoots refer to profiles by it.
        "name": String, Empty;
        "generateName": String, Empty;
        /// The project namespace. CloudProfiles are cluster-scoped.
        "namespace": String, Empty;
        "selfLink": String, Empty;
        /// Set by the API server.
        "uid": String, Empty;
        /// Set by the API server.
        "resourceVersion": String, Empty;
        /// Set by the API server.
        "generation": Int64, Empty;
        /// Set by the API server.
        "creationTimestamp": Time, Empty;
        "deletionTimestamp": Time, Unset;
        "deletionGracePeriodSeconds": Int64, Unset;
        "labels": Map(&String), Empty;
        "annotations": Map(&String), Empty;
        "ownerReferences": List(&Object(&V1_OWNER_REFERENCE)), Empty;
        "finalizers": List(&String), Empty;
        /// Set by the API server.
        "managedFields": List(&Object(&V1_MANAGED_FIELDS_ENTRY)), Empty;
    }

    V1_OBJECT_REFERENCE = "v1.ObjectReference" {
        "kind": String, Empty;
        "namespace": String, Empty;
        "name": String, Empty;
        "uid": String, Empty;
        "apiVersion": String, Empty;
        "resourceVersion": String, Empty;
        "fieldPath": String, Empty;
    }

    V1_OWNER_REFERENCE = "v1.OwnerReference" {
        "apiVersion": String, Never;
        "kind": String, Never;
        "name": String, Never;
        "uid": String, Never;
        "controller": Bool, Unset;
        "blockOwnerDeletion": Bool, Unset;
    }

    V1_SHARD_INFO = "v1.ShardInfo" {
        "selector": String, Never;
    }

    V1_TAINT = "v1.Taint" {
        "key": String, Never;
        "value": String, Empty;
        "effect": String, Never, &["NoSchedule", "PreferNoSchedule", "NoExecute"];
        "timeAdded": Time, Unset;
    }

    API_SERVER_LOGGING = "v1beta1.APIServerLogging" {
        "verbosity": Int32, Unset;
        "httpAccessVerbosity": Int32, Unset;
    }

    API_SERVER_REQUESTS = "v1beta1.APIServerRequests" {
        "maxNonMutatingInflight": Int32, Unset;
        "maxMutatingInflight": Int32, Unset;
    }

    ACCESS_RESTRICTION = "v1beta1.AccessRestriction" {
        /// The name of an access restriction that the region supports.
        "name": String, Never;
    }

    ACCESS_RESTRICTION_WITH_OPTIONS = "v1beta1.AccessRestrictionWithOptions" {
        "name": String, Never;
        "options": Map(&String), Empty;
    }

    ADDONS = "v1beta1.Addons" {
        "kubernetesDashboard": Object(&KUBERNETES_DASHBOARD), Unset;
        "nginxIngress": Object(&NGINX_INGRESS), Unset;
    }

    ADMISSION_PLUGIN = "v1beta1.AdmissionPlugin" {
        "name": String, Never;
        "config": Raw, Unset;
        "disabled": Bool, Unset;
        "kubeconfigSecretName": String, Unset;
    }

    ALERTING = "v1beta1.Alerting" {
        "emailReceivers": List(&String), Empty;
    }

    AUDIT_CONFIG = "v1beta1.AuditConfig" {
        "auditPolicy": Object(&AUDIT_POLICY), Unset;
    }

    AUDIT_POLICY = "v1beta1.AuditPolicy" {
        "configMapRef": Object(&V1_OBJECT_REFERENCE), Unset;
    }

    AUTHORIZER_KUBECONFIG_REFERENCE = "v1beta1.AuthorizerKubeconfigReference" {
        "authorizerName": String, Never;
        "secretName": String, Never;
    }

    AVAILABILITY_ZONE = "v1beta1.AvailabilityZone" {
        /// The name of the zone.
        "name": String, Never;
        /// Machine types that are not available in the zone.
        "unavailableMachineTypes": List(&String), Empty;
        /// Volume types that are not available in the zone.
        "unavailableVolumeTypes": List(&String), Empty;
    }

    BACKUP = "v1beta1.Backup" {
        "provider": String, Never;
        "providerConfig": Raw, Unset;
        "region": String, Unset;
        "credentialsRef": Object(&V1_OBJECT_REFERENCE), Unset;
        /// The name of the backup bucket.
        "bucketName": String, Unset;
    }

    BASTION = "v1beta1.Bastion" {
        /// The machine image for bastion hosts.
        "machineImage": Object(&BASTION_MACHINE_IMAGE), Unset;
        /// The machine type for bastion hosts.
        "machineType": Object(&BASTION_MACHINE_TYPE), Unset;
    }

    BASTION_MACHINE_IMAGE = "v1beta1.BastionMachineImage" {
        /// The name of an image in `spec.machineImages`.
        "name": String, Never;
        /// A supported version of the image. If omitted, Gardener selects one.
        "version": String, Unset;
    }

    BASTION_MACHINE_TYPE = "v1beta1.BastionMachineType" {
        /// The name of a machine type in `spec.machineTypes`.
        "name": String, Never;
    }

    CA_ROTATION = "v1beta1.CARotation" {
        "phase": String, Never;
        "lastCompletionTime": Time, Unset;
        "lastInitiationTime": Time, Unset;
        "lastInitiationFinishedTime": Time, Unset;
        "lastCompletionTriggeredTime": Time, Unset;
        "pendingWorkersRollouts": List(&Object(&PENDING_WORKERS_ROLLOUT)), Empty;
    }

    CRI = "v1beta1.CRI" {
        /// The container runtime interface. Must be containerd.
        "name": String, Never, &["containerd"];
        /// Additional container runtimes that the image supports, such as gvisor.
        "containerRuntimes": List(&Object(&CONTAINER_RUNTIME)), Empty;
    }

    CAPABILITY_DEFINITION = "v1beta1.CapabilityDefinition" {
        /// The name of the capability.
        "name": String, Never;
        /// All values of the capability, in order of preference.
        "values": List(&String), Never;
    }

    CLOUD_PROFILE = "v1beta1.CloudProfile" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_OBJECT_META), Never;
        "spec": Object(&CLOUD_PROFILE_SPEC), Never;
        "status": Object(&CLOUD_PROFILE_STATUS), Never;
    }

    CLOUD_PROFILE_CONTROL_PLANE = "v1beta1.CloudProfileControlPlane" {
        /// Whether Shoots may pin their control plane to specific zones.
        "allowZonePinning": Bool, Empty;
    }

    CLOUD_PROFILE_LIST = "v1beta1.CloudProfileList" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_LIST_META), Never;
        "items": List(&Object(&CLOUD_PROFILE)), Never;
    }

    CLOUD_PROFILE_MACHINE_CONTROLLER_MANAGER_SETTINGS = "v1beta1.CloudProfileMachineControllerManagerSettings" {
        /// The timeout for creating a machine.
        "machineCreationTimeout": Duration, Unset;
    }

    CLOUD_PROFILE_REFERENCE = "v1beta1.CloudProfileReference" {
        /// CloudProfile, or NamespacedCloudProfile for a profile in the Shoot's namespace.
        "kind": String, Never, &["CloudProfile", "NamespacedCloudProfile"];
        /// The name of the profile.
        "name": String, Never;
    }

    CLOUD_PROFILE_SPEC = "v1beta1.CloudProfileSpec" {
        /// Certificates (PEM) that nodes trust.
        "caBundle": String, Unset;
        /// The Kubernetes versions available to Shoots.
        "kubernetes": Object(&KUBERNETES_SETTINGS), Never;
        /// The available machine images and their versions. `providerConfig` maps them to provider
        /// images.
        "machineImages": List(&Object(&MACHINE_IMAGE)), Never;
        /// The machine types available to worker pools.
        "machineTypes": List(&Object(&MACHINE_TYPE)), Never;
        /// Provider-specific configuration, including the provider image for each version and
        /// flavor. Decoded by the provider extension.
        "providerConfig": Raw, Unset;
        /// The regions available to Shoots.
        "regions": List(&Object(&REGION)), Never;
        /// Selects the seeds that may host Shoot control planes.
        "seedSelector": Object(&SEED_SELECTOR), Unset;
        /// The provider type, such as aws.
        "type": String, Never;
        /// The volume types available to worker pools.
        "volumeTypes": List(&Object(&VOLUME_TYPE)), Empty;
        /// The machine type and image for bastion hosts.
        "bastion": Object(&BASTION), Unset;
        /// Limits for each Shoot that uses this profile.
        "limits": Object(&LIMITS), Unset;
        /// Defines the capabilities that match images to machine types, in order of priority. Must
        /// include `architecture`. If omitted, the legacy architecture fields apply.
        "machineCapabilities": List(&Object(&CAPABILITY_DEFINITION)), Empty;
        /// Control plane settings.
        "controlPlane": Object(&CLOUD_PROFILE_CONTROL_PLANE), Unset;
    }

    CLOUD_PROFILE_STATUS = "v1beta1.CloudProfileStatus" {
        "kubernetes": Object(&KUBERNETES_STATUS), Unset;
        "machineImages": List(&Object(&MACHINE_IMAGE_STATUS)), Empty;
    }

    CLUSTER_AUTOSCALER = "v1beta1.ClusterAutoscaler" {
        "scaleDownDelayAfterAdd": Duration, Unset;
        "scaleDownDelayAfterDelete": Duration, Unset;
        "scaleDownDelayAfterFailure": Duration, Unset;
        "scaleDownUnneededTime": Duration, Unset;
        "scaleDownUtilizationThreshold": Float64, Unset;
        "scanInterval": Duration, Unset;
        "expander": String, Unset;
        "maxNodeProvisionTime": Duration, Unset;
        "maxGracefulTerminationSeconds": Int32, Unset;
        "ignoreTaints": List(&String), Empty;
        "newPodScaleUpDelay": Duration, Unset;
        "maxEmptyBulkDelete": Int32, Unset;
        "ignoreDaemonsetsUtilization": Bool, Unset;
        "verbosity": Int32, Unset;
        "startupTaints": List(&String), Empty;
        "statusTaints": List(&String), Empty;
        "maxScaleDownParallelism": Int32, Unset;
        "maxDrainParallelism": Int32, Unset;
        "initialNodeGroupBackoffDuration": Duration, Unset;
        "maxNodeGroupBackoffDuration": Duration, Unset;
        "nodeGroupBackoffResetTimeout": Duration, Unset;
        "emitPerNodeGroupMetrics": Bool, Unset;
        "maxBinpackingTime": Duration, Unset;
        "autoscaling": Object(&CONTROL_PLANE_AUTOSCALING), Unset;
        /// The percentage of unready nodes above which the autoscaler stops. Default: 45.
        "maxTotalUnreadyPercentage": Float64, Unset;
        /// The number of unready nodes that is always tolerated. Default: 3.
        "okTotalUnreadyCount": Int32, Unset;
    }

    CLUSTER_AUTOSCALER_OPTIONS = "v1beta1.ClusterAutoscalerOptions" {
        "scaleDownUtilizationThreshold": Float64, Unset;
        "scaleDownGpuUtilizationThreshold": Float64, Unset;
        "scaleDownUnneededTime": Duration, Unset;
        "scaleDownUnreadyTime": Duration, Unset;
        "maxNodeProvisionTime": Duration, Unset;
    }

    CONDITION = "v1beta1.Condition" {
        "type": String, Never;
        "status": String, Never;
        "lastTransitionTime": Time, Never;
        "lastUpdateTime": Time, Never;
        "reason": String, Never;
        "message": String, Never;
        "codes": List(&String), Empty;
    }

    CONTAINER_RUNTIME = "v1beta1.ContainerRuntime" {
        /// The type of the container runtime, such as gvisor.
        "type": String, Never;
        /// Configuration of the container runtime.
        "providerConfig": Raw, Unset;
    }

    CONTROL_PLANE = "v1beta1.ControlPlane" {
        "highAvailability": Object(&HIGH_AVAILABILITY), Unset;
        "zones": List(&String), Empty;
    }

    CONTROL_PLANE_AUTOSCALING = "v1beta1.ControlPlaneAutoscaling" {
        "minAllowed": Map(&Quantity), Never;
    }

    CORE_DNS = "v1beta1.CoreDNS" {
        "autoscaling": Object(&CORE_DNS_AUTOSCALING), Unset;
        "rewriting": Object(&CORE_DNS_REWRITING), Unset;
    }

    CORE_DNS_AUTOSCALING = "v1beta1.CoreDNSAutoscaling" {
        "mode": String, Never;
    }

    CORE_DNS_REWRITING = "v1beta1.CoreDNSRewriting" {
        "commonSuffixes": List(&String), Empty;
    }

    DNS = "v1beta1.DNS" {
        "domain": String, Unset;
        "providers": List(&Object(&DNS_PROVIDER)), Empty;
    }

    DNS_EXPOSURE = "v1beta1.DNSExposure" {
    }

    DNS_INCLUDE_EXCLUDE = "v1beta1.DNSIncludeExclude" {
        "include": List(&String), Empty;
        "exclude": List(&String), Empty;
    }

    DNS_PROVIDER = "v1beta1.DNSProvider" {
        "domains": Object(&DNS_INCLUDE_EXCLUDE), Unset;
        "primary": Bool, Unset;
        "secretName": String, Unset;
        "type": String, Unset;
        "zones": Object(&DNS_INCLUDE_EXCLUDE), Unset;
        "credentialsRef": Object(&V1_CROSS_VERSION_OBJECT_REFERENCE), Unset;
    }

    DATA_VOLUME = "v1beta1.DataVolume" {
        "name": String, Never;
        "type": String, Unset;
        "size": String, Never;
        "encrypted": Bool, Unset;
    }

    ETCD = "v1beta1.ETCD" {
        "main": Object(&ETCD_CONFIG), Unset;
        "events": Object(&ETCD_CONFIG), Unset;
    }

    ETCD_CONFIG = "v1beta1.ETCDConfig" {
        "autoscaling": Object(&CONTROL_PLANE_AUTOSCALING), Unset;
    }

    ETCD_ENCRYPTION_KEY_ROTATION = "v1beta1.ETCDEncryptionKeyRotation" {
        "phase": String, Never;
        "lastCompletionTime": Time, Unset;
        "lastInitiationTime": Time, Unset;
        "lastInitiationFinishedTime": Time, Unset;
        "lastCompletionTriggeredTime": Time, Unset;
        "autoCompleteAfterPrepared": Bool, Unset;
    }

    ENCRYPTION_AT_REST = "v1beta1.EncryptionAtRest" {
        "resources": List(&String), Empty;
        "provider": Object(&ENCRYPTION_PROVIDER_STATUS), Never;
    }

    ENCRYPTION_CONFIG = "v1beta1.EncryptionConfig" {
        "resources": List(&String), Empty;
        "provider": Object(&ENCRYPTION_PROVIDER), Never;
    }

    ENCRYPTION_PROVIDER = "v1beta1.EncryptionProvider" {
        "type": String, Unset;
    }

    ENCRYPTION_PROVIDER_STATUS = "v1beta1.EncryptionProviderStatus" {
        "type": String, Never;
    }

    EXPIRABLE_VERSION = "v1beta1.ExpirableVersion" {
        /// The version, as a string in major.minor.patch format.
        "version": String, Never;
        /// The time after which the version is expired (RFC 3339). Cannot be combined with
        /// `lifecycle`.
        "expirationDate": Time, Unset;
        /// The support level: preview, supported, deprecated or expired. Cannot be combined with
        /// `lifecycle`.
        "classification": String, Unset, &["preview", "supported", "deprecated", "expired"];
        /// The version's classification stages, in order of their start times. Replaces
        /// `classification` and `expirationDate`, and requires the VersionClassificationLifecycle
        /// feature gate.
        "lifecycle": List(&Object(&LIFECYCLE_STAGE)), Empty;
    }

    EXPIRABLE_VERSION_STATUS = "v1beta1.ExpirableVersionStatus" {
        "version": String, Never;
        "classification": String, Never;
    }

    EXPOSURE = "v1beta1.Exposure" {
        "extension": Object(&EXTENSION_EXPOSURE), Unset;
        "dns": Object(&DNS_EXPOSURE), Unset;
    }

    EXTENSION = "v1beta1.Extension" {
        "type": String, Never;
        "providerConfig": Raw, Unset;
        "disabled": Bool, Unset;
        /// Whether and how far maintenance updates the extension's components.
        "autoUpdate": Object(&EXTENSION_AUTO_UPDATE), Unset;
        /// Settings for single components of the extension's ExtensionProfile.
        "components": List(&Object(&EXTENSION_COMPONENT)), Empty;
    }

    EXTENSION_AUTO_UPDATE = "v1beta1.ExtensionAutoUpdate" {
        /// Updates components during maintenance.
        "enabled": Bool, Unset;
        /// The largest step that an automatic update may take.
        "updateStrategy": String, Unset, &["patch", "minor", "major"];
    }

    EXTENSION_COMPONENT = "v1beta1.ExtensionComponent" {
        /// A component of the ExtensionProfile.
        "name": String, Never;
        /// A version, version prefix or range that the ExtensionProfile offers.
        "version": String, Unset;
        /// Overrides the extension's `autoUpdate`.
        "autoUpdate": Object(&EXTENSION_AUTO_UPDATE), Unset;
        /// The largest step that an update may take.
        "updateStrategy": String, Unset, &["patch", "minor", "major"];
    }

    EXTENSION_EXPOSURE = "v1beta1.ExtensionExposure" {
        "type": String, Unset;
        "providerConfig": Raw, Unset;
    }

    FAILURE_TOLERANCE = "v1beta1.FailureTolerance" {
        "type": String, Never;
    }

    GARDENER = "v1beta1.Gardener" {
        "id": String, Never;
        "name": String, Never;
        "version": String, Never;
    }

    HIBERNATION = "v1beta1.Hibernation" {
        "enabled": Bool, Unset;
        "schedules": List(&Object(&HIBERNATION_SCHEDULE)), Empty;
    }

    HIBERNATION_SCHEDULE = "v1beta1.HibernationSchedule" {
        "start": String, Unset;
        "end": String, Unset;
        "location": String, Unset;
    }

    HIGH_AVAILABILITY = "v1beta1.HighAvailability" {
        "failureTolerance": Object(&FAILURE_TOLERANCE), Never;
    }

    HORIZONTAL_POD_AUTOSCALER_CONFIG = "v1beta1.HorizontalPodAutoscalerConfig" {
        "cpuInitializationPeriod": Duration, Unset;
        "downscaleStabilization": Duration, Unset;
        "initialReadinessDelay": Duration, Unset;
        "syncPeriod": Duration, Unset;
        "tolerance": Float64, Unset;
    }

    IN_PLACE_UPDATES = "v1beta1.InPlaceUpdates" {
        /// Whether nodes can be updated to this version in place.
        "supported": Bool, Never;
        /// The minimum image version that can be updated in place to this one.
        "minVersionForUpdate": String, Unset;
    }

    IN_PLACE_UPDATES_STATUS = "v1beta1.InPlaceUpdatesStatus" {
        "pendingWorkerUpdates": Object(&PENDING_WORKER_UPDATES), Unset;
        "workerPoolToHashMap": Map(&String), Empty;
    }

    KUBE_API_SERVER_CONFIG = "v1beta1.KubeAPIServerConfig" {
        "featureGates": Map(&Bool), Empty;
        "admissionPlugins": List(&Object(&ADMISSION_PLUGIN)), Empty;
        "apiAudiences": List(&String), Empty;
        "auditConfig": Object(&AUDIT_CONFIG), Unset;
        "runtimeConfig": Map(&Bool), Empty;
        "serviceAccountConfig": Object(&SERVICE_ACCOUNT_CONFIG), Unset;
        "watchCacheSizes": Object(&WATCH_CACHE_SIZES), Unset;
        "requests": Object(&API_SERVER_REQUESTS), Unset;
        "enableAnonymousAuthentication": Bool, Unset;
        "eventTTL": Duration, Unset;
        "logging": Object(&API_SERVER_LOGGING), Unset;
        "defaultNotReadyTolerationSeconds": Int64, Unset;
        "defaultUnreachableTolerationSeconds": Int64, Unset;
        "encryptionConfig": Object(&ENCRYPTION_CONFIG), Unset;
        "structuredAuthentication": Object(&STRUCTURED_AUTHENTICATION), Unset;
        "structuredAuthorization": Object(&STRUCTURED_AUTHORIZATION), Unset;
        "autoscaling": Object(&CONTROL_PLANE_AUTOSCALING), Unset;
        "tlsMinVersion": String, Unset;
    }

    KUBE_CONTROLLER_MANAGER_CONFIG = "v1beta1.KubeControllerManagerConfig" {
        "featureGates": Map(&Bool), Empty;
        "horizontalPodAutoscaler": Object(&HORIZONTAL_POD_AUTOSCALER_CONFIG), Unset;
        "nodeCIDRMaskSize": Int32, Unset;
        "podEvictionTimeout": Duration, Unset;
        "nodeMonitorGracePeriod": Duration, Unset;
        "nodeCIDRMaskSizeIPv6": Int32, Unset;
    }

    KUBE_PROXY_CONFIG = "v1beta1.KubeProxyConfig" {
        "featureGates": Map(&Bool), Empty;
        "mode": String, Unset;
        "enabled": Bool, Unset;
    }

    KUBE_SCHEDULER_CONFIG = "v1beta1.KubeSchedulerConfig" {
        "featureGates": Map(&Bool), Empty;
        "kubeMaxPDVols": String, Unset;
        "profile": String, Unset;
    }

    KUBELET_CONFIG = "v1beta1.KubeletConfig" {
        "featureGates": Map(&Bool), Empty;
        "cpuCFSQuota": Bool, Unset;
        "cpuManagerPolicy": String, Unset;
        "evictionHard": Object(&KUBELET_CONFIG_EVICTION), Unset;
        "evictionMaxPodGracePeriod": Int32, Unset;
        "evictionMinimumReclaim": Object(&KUBELET_CONFIG_EVICTION_MINIMUM_RECLAIM), Unset;
        "evictionPressureTransitionPeriod": Duration, Unset;
        "evictionSoft": Object(&KUBELET_CONFIG_EVICTION), Unset;
        "evictionSoftGracePeriod": Object(&KUBELET_CONFIG_EVICTION_SOFT_GRACE_PERIOD), Unset;
        "maxPods": Int32, Unset;
        "podPidsLimit": Int64, Unset;
        "failSwapOn": Bool, Unset;
        "kubeReserved": Object(&KUBELET_CONFIG_RESERVED), Unset;
        "imageGCHighThresholdPercent": Int32, Unset;
        "imageGCLowThresholdPercent": Int32, Unset;
        "serializeImagePulls": Bool, Unset;
        "registryPullQPS": Int32, Unset;
        "registryBurst": Int32, Unset;
        "seccompDefault": Bool, Unset;
        "containerLogMaxSize": Quantity, Unset;
        "containerLogMaxFiles": Int32, Unset;
        "protectKernelDefaults": Bool, Unset;
        "streamingConnectionIdleTimeout": Duration, Unset;
        "memorySwap": Object(&MEMORY_SWAP_CONFIGURATION), Unset;
        "maxParallelImagePulls": Int32, Unset;
        "imageMinimumGCAge": Duration, Unset;
        "imageMaximumGCAge": Duration, Unset;
        "singleProcessOOMKill": Bool, Unset;
        "imagePullCredentialsVerificationPolicy": String, Unset;
        "preloadedImagesVerificationAllowlist": List(&String), Empty;
    }

    KUBELET_CONFIG_EVICTION = "v1beta1.KubeletConfigEviction" {
        "memoryAvailable": String, Unset;
        "imageFSAvailable": String, Unset;
        "imageFSInodesFree": String, Unset;
        "nodeFSAvailable": String, Unset;
        "nodeFSInodesFree": String, Unset;
    }

    KUBELET_CONFIG_EVICTION_MINIMUM_RECLAIM = "v1beta1.KubeletConfigEvictionMinimumReclaim" {
        "memoryAvailable": Quantity, Unset;
        "imageFSAvailable": Quantity, Unset;
        "imageFSInodesFree": Quantity, Unset;
        "nodeFSAvailable": Quantity, Unset;
        "nodeFSInodesFree": Quantity, Unset;
    }

    KUBELET_CONFIG_EVICTION_SOFT_GRACE_PERIOD = "v1beta1.KubeletConfigEvictionSoftGracePeriod" {
        "memoryAvailable": Duration, Unset;
        "imageFSAvailable": Duration, Unset;
        "imageFSInodesFree": Duration, Unset;
        "nodeFSAvailable": Duration, Unset;
        "nodeFSInodesFree": Duration, Unset;
    }

    KUBELET_CONFIG_RESERVED = "v1beta1.KubeletConfigReserved" {
        "cpu": Quantity, Unset;
        "memory": Quantity, Unset;
        "ephemeralStorage": Quantity, Unset;
        "pid": Quantity, Unset;
    }

    KUBERNETES = "v1beta1.Kubernetes" {
        "clusterAutoscaler": Object(&CLUSTER_AUTOSCALER), Unset;
        "kubeAPIServer": Object(&KUBE_API_SERVER_CONFIG), Unset;
        "kubeControllerManager": Object(&KUBE_CONTROLLER_MANAGER_CONFIG), Unset;
        "kubeScheduler": Object(&KUBE_SCHEDULER_CONFIG), Unset;
        "kubeProxy": Object(&KUBE_PROXY_CONFIG), Unset;
        "kubelet": Object(&KUBELET_CONFIG), Unset;
        /// The Kubernetes version, as a string. A prefix such as "1.33" resolves to the highest
        /// patch version.
        "version": String, Empty;
        "verticalPodAutoscaler": Object(&VERTICAL_POD_AUTOSCALER), Unset;
        "etcd": Object(&ETCD), Unset;
    }

    KUBERNETES_DASHBOARD = "v1beta1.KubernetesDashboard" {
        "enabled": Bool, Never;
        "authenticationMode": String, Unset;
    }

    KUBERNETES_SETTINGS = "v1beta1.KubernetesSettings" {
        /// The Kubernetes versions. The highest must not expire.
        "versions": List(&Object(&EXPIRABLE_VERSION)), Empty;
    }

    KUBERNETES_STATUS = "v1beta1.KubernetesStatus" {
        "versions": List(&Object(&EXPIRABLE_VERSION_STATUS)), Empty;
    }

    LAST_ERROR = "v1beta1.LastError" {
        "description": String, Never;
        "taskID": String, Unset;
        "codes": List(&String), Empty;
        "lastUpdateTime": Time, Unset;
    }

    LAST_MAINTENANCE = "v1beta1.LastMaintenance" {
        "description": String, Never;
        "triggeredTime": Time, Never;
        "state": String, Never;
        "failureReason": String, Unset;
        "lastUpdateTime": Time, Unset;
    }

    LAST_OPERATION = "v1beta1.LastOperation" {
        "description": String, Never;
        "lastUpdateTime": Time, Never;
        "progress": Int32, Never;
        "state": String, Never;
        "type": String, Never;
    }

    LIFECYCLE_STAGE = "v1beta1.LifecycleStage" {
        /// The classification in this stage.
        "classification": String, Never, &["preview", "supported", "deprecated", "expired"];
        /// The start of the stage (RFC 3339). Optional only for the first stage.
        "startTime": Time, Unset;
    }

    LIMITS = "v1beta1.Limits" {
        /// The maximum number of nodes in a Shoot, across all worker pools.
        "maxNodesTotal": Int32, Unset;
    }

    LIVE_MIGRATION = "v1beta1.LiveMigration" {
        "conditions": List(&Object(&CONDITION)), Empty;
    }

    LOAD_BALANCER_PROXY_PROTOCOL = "v1beta1.LoadBalancerProxyProtocol" {
        "allowed": Bool, Never;
    }

    LOAD_BALANCER_SERVICES = "v1beta1.LoadBalancerServices" {
        /// Annotations for the Services.
        "annotations": Map(&String), Empty;
        /// How external traffic is routed. Default: `Cluster`.
        "externalTrafficPolicy": String, Unset;
        /// Whether the PROXY protocol is allowed.
        "proxyProtocol": Object(&LOAD_BALANCER_PROXY_PROTOCOL), Unset;
        /// The `loadBalancerClass` of the Services.
        "class": String, Unset;
    }

    MACHINE = "v1beta1.Machine" {
        /// A machine type of the profile.
        "type": String, Never;
        /// A machine image from the profile. Defaults to the first compatible one.
        "image": Object(&SHOOT_MACHINE_IMAGE), Unset;
        "architecture": String, Unset, &["amd64", "arm64"];
    }

    MACHINE_CONTROLLER_MANAGER_SETTINGS = "v1beta1.MachineControllerManagerSettings" {
        "machineDrainTimeout": Duration, Unset;
        "machineHealthTimeout": Duration, Unset;
        "machineCreationTimeout": Duration, Unset;
        "maxEvictRetries": Int32, Unset;
        "nodeConditions": List(&String), Empty;
        "inPlaceUpdateTimeout": Duration, Unset;
        "disableHealthTimeout": Bool, Unset;
        "machinePreserveTimeout": Duration, Unset;
        "autoPreserveFailedMachineMax": Int32, Unset;
    }

    MACHINE_IMAGE = "v1beta1.MachineImage" {
        /// The name of the image.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
        /// The scope of automatic updates during maintenance: patch, minor or major (the default).
        "updateStrategy": String, Unset, &["patch", "minor", "major"];
    }

    MACHINE_IMAGE_STATUS = "v1beta1.MachineImageStatus" {
        "name": String, Never;
        "versions": List(&Object(&EXPIRABLE_VERSION_STATUS)), Empty;
    }

    MACHINE_IMAGE_VERSION = "v1beta1.MachineImageVersion" {
        /// The version, as a string.
        "version": String, Never;
        /// The time after which the version is expired (RFC 3339). Cannot be combined with
        /// `lifecycle`.
        "expirationDate": Time, Unset;
        /// The support level: preview, supported, deprecated or expired. Cannot be combined with
        /// `lifecycle`.
        "classification": String, Unset, &["preview", "supported", "deprecated", "expired"];
        /// The version's classification stages, in order of their start times. Replaces
        /// `classification` and `expirationDate`, and requires the VersionClassificationLifecycle
        /// feature gate.
        "lifecycle": List(&Object(&LIFECYCLE_STAGE)), Empty;
        /// The container runtime interfaces of the image; containerd by default.
        "cri": List(&Object(&CRI)), Empty;
        /// The supported architectures in the legacy format. Defaults to amd64. With
        /// `machineCapabilities`, use `capabilityFlavors` instead.
        "architectures": List(&String), Empty, &["amd64", "arm64"];
        /// The supported kubelet versions, such as `< 1.30`.
        "kubeletVersionConstraint": String, Unset;
        /// Support for in-place node updates.
        "inPlaceUpdates": Object(&IN_PLACE_UPDATES), Unset;
        "capabilityFlavors": List(&Map(&List(&String))), Empty;
    }

    MACHINE_TYPE = "v1beta1.MachineType" {
        /// The number of CPUs, a quantity.
        "cpu": Quantity, Never;
        /// The number of GPUs, a quantity.
        "gpu": Quantity, Never;
        /// The memory, a quantity such as 8Gi.
        "memory": Quantity, Never;
        /// The name of the machine type at the provider.
        "name": String, Never;
        /// The storage that the machine type comes with.
        "storage": Object(&MACHINE_TYPE_STORAGE), Unset;
        /// Whether Shoots may use the machine type; true by default.
        "usable": Bool, Unset;
        /// The architecture in the legacy format. Defaults to amd64. With `machineCapabilities`,
        /// use `capabilities` instead.
        "architecture": String, Unset, &["amd64", "arm64"];
        "capabilities": Map(&List(&String)), Empty;
        /// Settings for machines of this type.
        "machineControllerManager": Object(&CLOUD_PROFILE_MACHINE_CONTROLLER_MANAGER_SETTINGS), Unset;
    }

    MACHINE_TYPE_STORAGE = "v1beta1.MachineTypeStorage" {
        /// The storage class.
        "class": String, Never;
        /// The storage size. Cannot be combined with `minSize`.
        "size": Quantity, Unset;
        /// The storage type.
        "type": String, Never;
        /// The minimum storage size. Cannot be combined with `size`.
        "minSize": Quantity, Unset;
    }

    MAINTENANCE = "v1beta1.Maintenance" {
        "autoUpdate": Object(&MAINTENANCE_AUTO_UPDATE), Unset;
        "timeWindow": Object(&MAINTENANCE_TIME_WINDOW), Unset;
        "confineSpecUpdateRollout": Bool, Unset;
        "autoRotation": Object(&MAINTENANCE_AUTO_ROTATION), Unset;
    }

    MAINTENANCE_AUTO_ROTATION = "v1beta1.MaintenanceAutoRotation" {
        "credentials": Object(&MAINTENANCE_CREDENTIALS_AUTO_ROTATION), Unset;
    }

    MAINTENANCE_AUTO_UPDATE = "v1beta1.MaintenanceAutoUpdate" {
        /// Whether maintenance updates the Kubernetes version automatically.
        "kubernetesVersion": Bool, Never;
        /// Whether maintenance updates machine image versions automatically.
        "machineImageVersion": Bool, Unset;
    }

    MAINTENANCE_CREDENTIALS_AUTO_ROTATION = "v1beta1.MaintenanceCredentialsAutoRotation" {
        "observability": Object(&MAINTENANCE_ROTATION_CONFIG), Unset;
        "sshKeypair": Object(&MAINTENANCE_ROTATION_CONFIG), Unset;
        "etcdEncryptionKey": Object(&MAINTENANCE_ROTATION_CONFIG), Unset;
    }

    MAINTENANCE_ROTATION_CONFIG = "v1beta1.MaintenanceRotationConfig" {
        "rotationPeriod": Duration, Unset;
    }

    MAINTENANCE_TIME_WINDOW = "v1beta1.MaintenanceTimeWindow" {
        "begin": String, Never;
        "end": String, Never;
    }

    MANUAL_WORKER_POOL_ROLLOUT = "v1beta1.ManualWorkerPoolRollout" {
        "pendingWorkersRollouts": List(&Object(&PENDING_WORKERS_ROLLOUT)), Empty;
    }

    MEMORY_SWAP_CONFIGURATION = "v1beta1.MemorySwapConfiguration" {
        "swapBehavior": String, Unset;
    }

    MONITORING = "v1beta1.Monitoring" {
        "alerting": Object(&ALERTING), Unset;
    }

    NAMED_RESOURCE_REFERENCE = "v1beta1.NamedResourceReference" {
        "name": String, Never;
        "resourceRef": Object(&V1_CROSS_VERSION_OBJECT_REFERENCE), Never;
    }

    NAMESPACED_CLOUD_PROFILE = "v1beta1.NamespacedCloudProfile" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_OBJECT_META), Never;
        "spec": Object(&NAMESPACED_CLOUD_PROFILE_SPEC), Never;
        "status": Object(&NAMESPACED_CLOUD_PROFILE_STATUS), Never;
    }

    NAMESPACED_CLOUD_PROFILE_LIST = "v1beta1.NamespacedCloudProfileList" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_LIST_META), Never;
        "items": List(&Object(&NAMESPACED_CLOUD_PROFILE)), Never;
    }

    NAMESPACED_CLOUD_PROFILE_SPEC = "v1beta1.NamespacedCloudProfileSpec" {
        /// Additional certificates (PEM) that nodes trust. Appended to the parent's bundle.
        "caBundle": String, Unset;
        /// Overrides the expiration dates of the parent's Kubernetes versions.
        "kubernetes": Object(&KUBERNETES_SETTINGS), Unset;
        /// Adds images and versions, or overrides the expiration dates of the parent's versions.
        "machineImages": List(&Object(&MACHINE_IMAGE)), Empty;
        /// Additional machine types.
        "machineTypes": List(&Object(&MACHINE_TYPE)), Empty;
        /// Additional volume types.
        "volumeTypes": List(&Object(&VOLUME_TYPE)), Empty;
        /// The CloudProfile to extend. Immutable.
        "parent": Object(&CLOUD_PROFILE_REFERENCE), Never;
        /// Provider-specific configuration for the added entries.
        "providerConfig": Raw, Unset;
        /// Overrides the parent's limits.
        "limits": Object(&LIMITS), Unset;
    }

    NAMESPACED_CLOUD_PROFILE_STATUS = "v1beta1.NamespacedCloudProfileStatus" {
        "cloudProfileSpec": Object(&CLOUD_PROFILE_SPEC), Never;
        "observedGeneration": Int64, Empty;
    }

    NETWORKING = "v1beta1.Networking" {
        "type": String, Unset;
        "providerConfig": Raw, Unset;
        "pods": String, Unset;
        "nodes": String, Unset;
        "services": String, Unset;
        "ipFamilies": List(&String), Empty;
    }

    NETWORKING_STATUS = "v1beta1.NetworkingStatus" {
        "pods": List(&String), Empty;
        "nodes": List(&String), Empty;
        "services": List(&String), Empty;
        "egressCIDRs": List(&String), Empty;
    }

    NGINX_INGRESS = "v1beta1.NginxIngress" {
        "enabled": Bool, Never;
        "loadBalancerSourceRanges": List(&String), Empty;
        "config": Map(&String), Empty;
        "externalTrafficPolicy": String, Unset;
    }

    NODE_LOCAL_DNS = "v1beta1.NodeLocalDNS" {
        "enabled": Bool, Never;
        "forceTCPToClusterDNS": Bool, Unset;
        "forceTCPToUpstreamDNS": Bool, Unset;
        "disableForwardToUpstreamDNS": Bool, Unset;
    }

    OBSERVABILITY_ROTATION = "v1beta1.ObservabilityRotation" {
        "lastInitiationTime": Time, Unset;
        "lastCompletionTime": Time, Unset;
    }

    PENDING_WORKER_UPDATES = "v1beta1.PendingWorkerUpdates" {
        "autoInPlaceUpdate": List(&String), Empty;
        "manualInPlaceUpdate": List(&String), Empty;
    }

    PENDING_WORKERS_ROLLOUT = "v1beta1.PendingWorkersRollout" {
        "name": String, Never;
        "lastInitiationTime": Time, Unset;
    }

    PROVIDER = "v1beta1.Provider" {
        /// The provider type. Must match the profile.
        "type": String, Never;
        "controlPlaneConfig": Raw, Unset;
        "infrastructureConfig": Raw, Unset;
        /// The worker pools.
        "workers": List(&Object(&WORKER)), Empty;
        "workersSettings": Object(&WORKERS_SETTINGS), Unset;
    }

    REGION = "v1beta1.Region" {
        /// The name of the region at the provider.
        "name": String, Never;
        /// The zones of the region.
        "zones": List(&Object(&AVAILABILITY_ZONE)), Empty;
        /// Labels of the region.
        "labels": Map(&String), Empty;
        /// Access restrictions that Shoots in the region may request.
        "accessRestrictions": List(&Object(&ACCESS_RESTRICTION)), Empty;
    }

    RESOURCE_WATCH_CACHE_SIZE = "v1beta1.ResourceWatchCacheSize" {
        "apiGroup": String, Unset;
        "resource": String, Never;
        "size": Int32, Never;
    }

    SSH_ACCESS = "v1beta1.SSHAccess" {
        "enabled": Bool, Never;
    }

    SEED_SELECTOR = "v1beta1.SeedSelector" {
        /// Labels that a seed must have.
        "matchLabels": Map(&String), Empty;
        /// Label requirements that a seed must meet.
        "matchExpressions": List(&Object(&V1_LABEL_SELECTOR_REQUIREMENT)), Empty;
        /// The allowed seed provider types. `*` allows any.
        "providerTypes": List(&String), Empty;
    }

    SERVICE_ACCOUNT_CONFIG = "v1beta1.ServiceAccountConfig" {
        "issuer": String, Unset;
        "extendTokenExpiration": Bool, Unset;
        "maxTokenExpiration": Duration, Unset;
        "acceptedIssuers": List(&String), Empty;
    }

    SERVICE_ACCOUNT_KEY_ROTATION = "v1beta1.ServiceAccountKeyRotation" {
        "phase": String, Never;
        "lastCompletionTime": Time, Unset;
        "lastInitiationTime": Time, Unset;
        "lastInitiationFinishedTime": Time, Unset;
        "lastCompletionTriggeredTime": Time, Unset;
        "pendingWorkersRollouts": List(&Object(&PENDING_WORKERS_ROLLOUT)), Empty;
    }

    SHOOT = "v1beta1.Shoot" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_OBJECT_META), Never;
        "spec": Object(&SHOOT_SPEC), Never;
        "status": Object(&SHOOT_STATUS), Never;
    }

    SHOOT_ADVERTISED_ADDRESS = "v1beta1.ShootAdvertisedAddress" {
        "name": String, Never;
        "url": String, Never;
        "application": String, Unset;
    }

    SHOOT_CREDENTIALS = "v1beta1.ShootCredentials" {
        "rotation": Object(&SHOOT_CREDENTIALS_ROTATION), Unset;
        "encryptionAtRest": Object(&ENCRYPTION_AT_REST), Unset;
    }

    SHOOT_CREDENTIALS_ROTATION = "v1beta1.ShootCredentialsRotation" {
        "certificateAuthorities": Object(&CA_ROTATION), Unset;
        "sshKeypair": Object(&SHOOT_SSH_KEYPAIR_ROTATION), Unset;
        "observability": Object(&OBSERVABILITY_ROTATION), Unset;
        "serviceAccountKey": Object(&SERVICE_ACCOUNT_KEY_ROTATION), Unset;
        "etcdEncryptionKey": Object(&ETCD_ENCRYPTION_KEY_ROTATION), Unset;
    }

    SHOOT_LIST = "v1beta1.ShootList" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metadata": Object(&V1_LIST_META), Never;
        "items": List(&Object(&SHOOT)), Never;
    }

    SHOOT_MACHINE_IMAGE = "v1beta1.ShootMachineImage" {
        /// The name of an image of the profile.
        "name": String, Never;
        "providerConfig": Raw, Unset;
        /// The version, as a string. A missing version or a prefix resolves to the highest
        /// compatible one.
        "version": String, Unset;
    }

    SHOOT_SSH_KEYPAIR_ROTATION = "v1beta1.ShootSSHKeypairRotation" {
        "lastInitiationTime": Time, Unset;
        "lastCompletionTime": Time, Unset;
    }

    SHOOT_SPEC = "v1beta1.ShootSpec" {
        "addons": Object(&ADDONS), Unset;
        /// The name of a CloudProfile. Deprecated: use `cloudProfile`.
        "cloudProfileName": String, Unset;
        "dns": Object(&DNS), Unset;
        "extensions": List(&Object(&EXTENSION)), Empty;
        "hibernation": Object(&HIBERNATION), Unset;
        /// The Kubernetes version and settings of its components.
        "kubernetes": Object(&KUBERNETES), Never;
        "networking": Object(&NETWORKING), Unset;
        /// The maintenance window and automatic update settings.
        "maintenance": Object(&MAINTENANCE), Unset;
        "monitoring": Object(&MONITORING), Unset;
        /// The provider and the worker pools.
        "provider": Object(&PROVIDER), Never;
        "purpose": String, Unset;
        /// A region of the profile.
        "region": String, Never;
        "secretBindingName": String, Unset;
        "seedName": String, Unset;
        "seedSelector": Object(&SEED_SELECTOR), Unset;
        "resources": List(&Object(&NAMED_RESOURCE_REFERENCE)), Empty;
        "tolerations": List(&Object(&TOLERATION)), Empty;
        "exposureClassName": String, Unset;
        "systemComponents": Object(&SYSTEM_COMPONENTS), Unset;
        "controlPlane": Object(&CONTROL_PLANE), Unset;
        "schedulerName": String, Unset;
        /// The profile of the Shoot: a CloudProfile, or a NamespacedCloudProfile of the same
        /// namespace.
        "cloudProfile": Object(&CLOUD_PROFILE_REFERENCE), Unset;
        "credentialsBindingName": String, Unset;
        /// The access restrictions that the Shoot requests. The region must support them.
        "accessRestrictions": List(&Object(&ACCESS_RESTRICTION_WITH_OPTIONS)), Empty;
    }

    SHOOT_STATUS = "v1beta1.ShootStatus" {
        "conditions": List(&Object(&CONDITION)), Empty;
        "constraints": List(&Object(&CONDITION)), Empty;
        "gardener": Object(&GARDENER), Never;
        "hibernated": Bool, Never;
        "lastOperation": Object(&LAST_OPERATION), Unset;
        "lastErrors": List(&Object(&LAST_ERROR)), Empty;
        "observedGeneration": Int64, Empty;
        "retryCycleStartTime": Time, Unset;
        "seedName": String, Unset;
        "technicalID": String, Never;
        "uid": String, Never;
        "clusterIdentity": String, Unset;
        "advertisedAddresses": List(&Object(&SHOOT_ADVERTISED_ADDRESS)), Empty;
        "migrationStartTime": Time, Unset;
        "credentials": Object(&SHOOT_CREDENTIALS), Unset;
        "lastHibernationTriggerTime": Time, Unset;
        "lastMaintenance": Object(&LAST_MAINTENANCE), Unset;
        "networking": Object(&NETWORKING_STATUS), Unset;
        "inPlaceUpdates": Object(&IN_PLACE_UPDATES_STATUS), Unset;
        "manualWorkerPoolRollout": Object(&MANUAL_WORKER_POOL_ROLLOUT), Unset;
        "liveMigration": Object(&LIVE_MIGRATION), Unset;
    }

    STRUCTURED_AUTHENTICATION = "v1beta1.StructuredAuthentication" {
        "configMapName": String, Never;
    }

    STRUCTURED_AUTHORIZATION = "v1beta1.StructuredAuthorization" {
        "configMapName": String, Never;
        "kubeconfigs": List(&Object(&AUTHORIZER_KUBECONFIG_REFERENCE)), Never;
    }

    SYSTEM_COMPONENTS = "v1beta1.SystemComponents" {
        "coreDNS": Object(&CORE_DNS), Unset;
        "nodeLocalDNS": Object(&NODE_LOCAL_DNS), Unset;
    }

    TOLERATION = "v1beta1.Toleration" {
        "key": String, Never;
        "value": String, Unset;
    }

    VERTICAL_POD_AUTOSCALER = "v1beta1.VerticalPodAutoscaler" {
        "enabled": Bool, Never;
        "evictAfterOOMThreshold": Duration, Unset;
        "evictionRateBurst": Int32, Unset;
        "evictionRateLimit": Float64, Unset;
        "evictionTolerance": Float64, Unset;
        "recommendationMarginFraction": Float64, Unset;
        "updaterInterval": Duration, Unset;
        "recommenderInterval": Duration, Unset;
        "targetCPUPercentile": Float64, Unset;
        "recommendationLowerBoundCPUPercentile": Float64, Unset;
        "recommendationUpperBoundCPUPercentile": Float64, Unset;
        "targetMemoryPercentile": Float64, Unset;
        "recommendationLowerBoundMemoryPercentile": Float64, Unset;
        "recommendationUpperBoundMemoryPercentile": Float64, Unset;
        "cpuHistogramDecayHalfLife": Duration, Unset;
        "memoryHistogramDecayHalfLife": Duration, Unset;
        "memoryAggregationInterval": Duration, Unset;
        "memoryAggregationIntervalCount": Int64, Unset;
        "featureGates": Map(&Bool), Empty;
        "maxAllowed": Map(&Quantity), Empty;
        "recommenderUpdateWorkerCount": Int64, Unset;
    }

    VOLUME = "v1beta1.Volume" {
        "name": String, Unset;
        /// A volume type of the profile.
        "type": String, Unset;
        /// The size, a quantity such as 50Gi.
        "size": String, Never;
        "encrypted": Bool, Unset;
    }

    VOLUME_TYPE = "v1beta1.VolumeType" {
        /// The class of the volume type, such as premium.
        "class": String, Never;
        /// The name of the volume type at the provider.
        "name": String, Never;
        /// Whether Shoots may use the volume type; true by default.
        "usable": Bool, Unset;
        /// The minimum volume size, such as 20Gi.
        "minSize": Quantity, Unset;
    }

    WATCH_CACHE_SIZES = "v1beta1.WatchCacheSizes" {
        "default": Int32, Unset;
        "resources": List(&Object(&RESOURCE_WATCH_CACHE_SIZE)), Empty;
    }

    WORKER = "v1beta1.Worker" {
        "annotations": Map(&String), Empty;
        "caBundle": String, Unset;
        /// The container runtime interface.
        "cri": Object(&CRI), Unset;
        /// The Kubernetes version and kubelet of the pool.
        "kubernetes": Object(&WORKER_KUBERNETES), Unset;
        "labels": Map(&String), Empty;
        /// The name of the worker pool.
        "name": String, Never;
        /// The machine type and the image.
        "machine": Object(&MACHINE), Never;
        /// The maximum number of machines.
        "maximum": Int32, Never;
        /// The minimum number of machines.
        "minimum": Int32, Never;
        /// The number or percentage of extra machines allowed during an update.
        "maxSurge": IntOrString, Unset;
        /// The number or percentage of machines that may be unavailable during an update.
        "maxUnavailable": IntOrString, Unset;
        "providerConfig": Raw, Unset;
        "taints": List(&Object(&V1_TAINT)), Empty;
        /// The volume of each machine.
        "volume": Object(&VOLUME), Unset;
        "dataVolumes": List(&Object(&DATA_VOLUME)), Empty;
        "kubeletDataVolumeName": String, Unset;
        /// The zones of the machines.
        "zones": List(&String), Empty;
        "systemComponents": Object(&WORKER_SYSTEM_COMPONENTS), Unset;
        "machineControllerManager": Object(&MACHINE_CONTROLLER_MANAGER_SETTINGS), Unset;
        "sysctls": Map(&String), Empty;
        "clusterAutoscaler": Object(&CLUSTER_AUTOSCALER_OPTIONS), Unset;
        "priority": Int32, Unset;
        /// Whether machines are replaced or updated in place.
        "updateStrategy": String, Unset, &["AutoRollingUpdate", "AutoInPlaceUpdate", "ManualInPlaceUpdate"];
        "controlPlane": Object(&WORKER_CONTROL_PLANE), Unset;
    }

    WORKER_CONTROL_PLANE = "v1beta1.WorkerControlPlane" {
        "backup": Object(&BACKUP), Unset;
        "exposure": Object(&EXPOSURE), Unset;
        /// Settings for the load balancers of a self-hosted Shoot's control plane.
        "loadBalancerServices": Object(&LOAD_BALANCER_SERVICES), Unset;
    }

    WORKER_KUBERNETES = "v1beta1.WorkerKubernetes" {
        "kubelet": Object(&KUBELET_CONFIG), Unset;
        /// The pool's Kubernetes version. Defaults to the control plane version.
        "version": String, Unset;
    }

    WORKER_SYSTEM_COMPONENTS = "v1beta1.WorkerSystemComponents" {
        "allow": Bool, Never;
    }

    WORKERS_SETTINGS = "v1beta1.WorkersSettings" {
        "sshAccess": Object(&SSH_ACCESS), Unset;
        /// Kernel parameters for all pools. A pool's own `sysctls` replaces them as a whole.
        "sysctls": Map(&String), Empty;
    }
}
