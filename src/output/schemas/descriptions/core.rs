//! Field descriptions for profiles and Shoots.

use super::TypeDescriptions;

const CLASSIFICATION: &str = "The support level: preview, supported, deprecated or expired. Cannot be combined with \
 `lifecycle`.";
const EXPIRATION: &str = "The time after which the version is expired (RFC 3339). Cannot be combined with \
     `lifecycle`.";
const LIFECYCLE: &str = "The version's classification stages, in order of their start times. Replaces `classification` \
 and `expirationDate`, and requires the VersionClassificationLifecycle feature gate.";
const CAPABILITIES: &str = "The supported values of each capability. An omitted capability supports all values in \
 `machineCapabilities`.";

pub(super) static FIELDS: &[TypeDescriptions] = &[
    (
        "*",
        &[
            ("apiVersion", "The API group and version of this object."),
            ("kind", "The kind of this object."),
            ("metadata", "Name, labels and annotations."),
            ("spec", "The desired state."),
            ("status", "The observed state. Set by the API server and controllers."),
            ("capabilities", CAPABILITIES),
            (
                "capabilityFlavors",
                "The variants of this version, one per provider image. Gardener selects one \
                 that is compatible with the machine type.",
            ),
            ("architecture", "The CPU architecture: amd64 (the default) or arm64."),
            ("providerConfig", "Configuration for the provider extension."),
            ("region", "The name of a region."),
            ("regions", "The image ID in each region."),
        ],
    ),
    (
        "v1.ObjectMeta",
        &[
            ("name", "The name of the object. Shoots refer to profiles by it."),
            ("namespace", "The project namespace. CloudProfiles are cluster-scoped."),
            ("managedFields", "Set by the API server."),
            ("resourceVersion", "Set by the API server."),
            ("uid", "Set by the API server."),
            ("creationTimestamp", "Set by the API server."),
            ("generation", "Set by the API server."),
        ],
    ),
    (
        "v1.LabelSelectorRequirement",
        &[
            ("key", "The key of a label."),
            ("operator", "How the label is compared."),
            ("values", "The values for In and NotIn; none for Exists and DoesNotExist."),
        ],
    ),
    (
        "v1beta1.AccessRestriction",
        &[("name", "The name of an access restriction that the region supports.")],
    ),
    (
        "v1beta1.AvailabilityZone",
        &[
            ("name", "The name of the zone."),
            ("unavailableMachineTypes", "Machine types that are not available in the zone."),
            ("unavailableVolumeTypes", "Volume types that are not available in the zone."),
        ],
    ),
    (
        "v1beta1.Bastion",
        &[
            ("machineImage", "The machine image for bastion hosts."),
            ("machineType", "The machine type for bastion hosts."),
        ],
    ),
    (
        "v1beta1.BastionMachineImage",
        &[
            ("name", "The name of an image in `spec.machineImages`."),
            ("version", "A supported version of the image. If omitted, Gardener selects one."),
        ],
    ),
    (
        "v1beta1.BastionMachineType",
        &[("name", "The name of a machine type in `spec.machineTypes`.")],
    ),
    (
        "v1beta1.CRI",
        &[
            ("name", "The container runtime interface. Must be containerd."),
            (
                "containerRuntimes",
                "Additional container runtimes that the image supports, such as gvisor.",
            ),
        ],
    ),
    (
        "v1beta1.CapabilityDefinition",
        &[
            ("name", "The name of the capability."),
            ("values", "All values of the capability, in order of preference."),
        ],
    ),
    (
        "v1beta1.CloudProfileControlPlane",
        &[("allowZonePinning", "Whether Shoots may pin their control plane to specific zones.")],
    ),
    (
        "v1beta1.CloudProfileMachineControllerManagerSettings",
        &[("machineCreationTimeout", "The timeout for creating a machine.")],
    ),
    (
        "v1beta1.CloudProfileReference",
        &[
            (
                "kind",
                "CloudProfile, or NamespacedCloudProfile for a profile in the Shoot's \
                 namespace.",
            ),
            ("name", "The name of the profile."),
        ],
    ),
    (
        "v1beta1.CloudProfileSpec",
        &[
            ("caBundle", "Certificates (PEM) that nodes trust."),
            ("kubernetes", "The Kubernetes versions available to Shoots."),
            (
                "machineImages",
                "The available machine images and their versions. `providerConfig` maps them to \
                 provider images.",
            ),
            ("machineTypes", "The machine types available to worker pools."),
            (
                "providerConfig",
                "Provider-specific configuration, including the provider image for each version \
                 and flavor. Decoded by the provider extension.",
            ),
            ("regions", "The regions available to Shoots."),
            ("seedSelector", "Selects the seeds that may host Shoot control planes."),
            ("type", "The provider type, such as aws."),
            ("volumeTypes", "The volume types available to worker pools."),
            ("bastion", "The machine type and image for bastion hosts."),
            ("limits", "Limits for each Shoot that uses this profile."),
            (
                "machineCapabilities",
                "Defines the capabilities that match images to machine types, in order of \
                 priority. Must include `architecture`. If omitted, the legacy architecture \
                 fields apply.",
            ),
            ("controlPlane", "Control plane settings."),
        ],
    ),
    (
        "v1beta1.ContainerRuntime",
        &[
            ("type", "The type of the container runtime, such as gvisor."),
            ("providerConfig", "Configuration of the container runtime."),
        ],
    ),
    (
        "v1beta1.ExpirableVersion",
        &[
            ("version", "The version, as a string in major.minor.patch format."),
            ("classification", CLASSIFICATION),
            ("expirationDate", EXPIRATION),
            ("lifecycle", LIFECYCLE),
        ],
    ),
    (
        "v1beta1.InPlaceUpdates",
        &[
            ("supported", "Whether nodes can be updated to this version in place."),
            (
                "minVersionForUpdate",
                "The minimum image version that can be updated in place to this one.",
            ),
        ],
    ),
    (
        "v1beta1.KubernetesSettings",
        &[("versions", "The Kubernetes versions. The highest must not expire.")],
    ),
    (
        "v1beta1.LifecycleStage",
        &[
            ("classification", "The classification in this stage."),
            ("startTime", "The start of the stage (RFC 3339). Optional only for the first stage."),
        ],
    ),
    (
        "v1beta1.Limits",
        &[("maxNodesTotal", "The maximum number of nodes in a Shoot, across all worker pools.")],
    ),
    (
        "v1beta1.MachineImage",
        &[
            ("name", "The name of the image."),
            ("versions", "The versions of the image."),
            (
                "updateStrategy",
                "The scope of automatic updates during maintenance: patch, minor or major (the \
                 default).",
            ),
        ],
    ),
    (
        "v1beta1.MachineImageVersion",
        &[
            ("version", "The version, as a string."),
            ("classification", CLASSIFICATION),
            ("expirationDate", EXPIRATION),
            ("lifecycle", LIFECYCLE),
            ("cri", "The container runtime interfaces of the image; containerd by default."),
            (
                "architectures",
                "The supported architectures in the legacy format. Defaults to amd64. With \
                 `machineCapabilities`, use `capabilityFlavors` instead.",
            ),
            ("kubeletVersionConstraint", "The supported kubelet versions, such as `< 1.30`."),
            ("inPlaceUpdates", "Support for in-place node updates."),
        ],
    ),
    (
        "v1beta1.MachineType",
        &[
            ("cpu", "The number of CPUs, a quantity."),
            ("gpu", "The number of GPUs, a quantity."),
            ("memory", "The memory, a quantity such as 8Gi."),
            ("name", "The name of the machine type at the provider."),
            ("storage", "The storage that the machine type comes with."),
            ("usable", "Whether Shoots may use the machine type; true by default."),
            (
                "architecture",
                "The architecture in the legacy format. Defaults to amd64. With \
                 `machineCapabilities`, use `capabilities` instead.",
            ),
            ("machineControllerManager", "Settings for machines of this type."),
        ],
    ),
    (
        "v1beta1.MachineTypeStorage",
        &[
            ("class", "The storage class."),
            ("size", "The storage size. Cannot be combined with `minSize`."),
            ("type", "The storage type."),
            ("minSize", "The minimum storage size. Cannot be combined with `size`."),
        ],
    ),
    (
        "v1beta1.NamespacedCloudProfileSpec",
        &[
            (
                "caBundle",
                "Additional certificates (PEM) that nodes trust. Appended to the parent's \
                 bundle.",
            ),
            ("kubernetes", "Overrides the expiration dates of the parent's Kubernetes versions."),
            (
                "machineImages",
                "Adds images and versions, or overrides the expiration dates of the parent's \
                 versions.",
            ),
            ("machineTypes", "Additional machine types."),
            ("volumeTypes", "Additional volume types."),
            ("parent", "The CloudProfile to extend. Immutable."),
            ("providerConfig", "Provider-specific configuration for the added entries."),
            ("limits", "Overrides the parent's limits."),
        ],
    ),
    (
        "v1beta1.Region",
        &[
            ("name", "The name of the region at the provider."),
            ("zones", "The zones of the region."),
            ("labels", "Labels of the region."),
            ("accessRestrictions", "Access restrictions that Shoots in the region may request."),
        ],
    ),
    (
        "v1beta1.SeedSelector",
        &[
            ("matchLabels", "Labels that a seed must have."),
            ("matchExpressions", "Label requirements that a seed must meet."),
            ("providerTypes", "The allowed seed provider types. `*` allows any."),
        ],
    ),
    (
        "v1beta1.VolumeType",
        &[
            ("class", "The class of the volume type, such as premium."),
            ("name", "The name of the volume type at the provider."),
            ("usable", "Whether Shoots may use the volume type; true by default."),
            ("minSize", "The minimum volume size, such as 20Gi."),
        ],
    ),
    // The Shoot fields that depend on a profile.
    (
        "v1beta1.ShootSpec",
        &[
            (
                "cloudProfile",
                "The profile of the Shoot: a CloudProfile, or a NamespacedCloudProfile of the \
                 same namespace.",
            ),
            ("cloudProfileName", "The name of a CloudProfile. Deprecated: use `cloudProfile`."),
            ("region", "A region of the profile."),
            ("kubernetes", "The Kubernetes version and settings of its components."),
            ("provider", "The provider and the worker pools."),
            ("maintenance", "The maintenance window and automatic update settings."),
            (
                "accessRestrictions",
                "The access restrictions that the Shoot requests. The region must support them.",
            ),
        ],
    ),
    (
        "v1beta1.Kubernetes",
        &[(
            "version",
            "The Kubernetes version, as a string. A prefix such as \"1.33\" resolves to the \
             highest patch version.",
        )],
    ),
    (
        "v1beta1.WorkerKubernetes",
        &[("version", "The pool's Kubernetes version. Defaults to the control plane version.")],
    ),
    (
        "v1beta1.Provider",
        &[("type", "The provider type. Must match the profile."), ("workers", "The worker pools.")],
    ),
    (
        "v1beta1.Worker",
        &[
            ("name", "The name of the worker pool."),
            ("machine", "The machine type and the image."),
            ("minimum", "The minimum number of machines."),
            ("maximum", "The maximum number of machines."),
            ("maxSurge", "The number or percentage of extra machines allowed during an update."),
            (
                "maxUnavailable",
                "The number or percentage of machines that may be unavailable during an update.",
            ),
            ("volume", "The volume of each machine."),
            ("zones", "The zones of the machines."),
            ("cri", "The container runtime interface."),
            ("updateStrategy", "Whether machines are replaced or updated in place."),
            ("kubernetes", "The Kubernetes version and kubelet of the pool."),
        ],
    ),
    (
        "v1beta1.Machine",
        &[
            ("type", "A machine type of the profile."),
            ("image", "A machine image from the profile. Defaults to the first compatible one."),
        ],
    ),
    (
        "v1beta1.ShootMachineImage",
        &[
            ("name", "The name of an image of the profile."),
            (
                "version",
                "The version, as a string. A missing version or a prefix resolves to the \
                 highest compatible one.",
            ),
        ],
    ),
    (
        "v1beta1.Volume",
        &[
            ("type", "A volume type of the profile."),
            ("size", "The size, a quantity such as 50Gi."),
        ],
    ),
    (
        "v1beta1.MaintenanceAutoUpdate",
        &[
            (
                "kubernetesVersion",
                "Whether maintenance updates the Kubernetes version automatically.",
            ),
            (
                "machineImageVersion",
                "Whether maintenance updates machine image versions automatically.",
            ),
        ],
    ),
    (
        "v1beta1.WorkersSettings",
        &[(
            "sysctls",
            "Kernel parameters for all pools. A pool's own `sysctls` replaces them as a whole.",
        )],
    ),
    (
        "v1beta1.ClusterAutoscaler",
        &[
            (
                "maxTotalUnreadyPercentage",
                "The percentage of unready nodes above which the autoscaler stops. Default: 45.",
            ),
            (
                "okTotalUnreadyCount",
                "The number of unready nodes that is always tolerated. Default: 3.",
            ),
        ],
    ),
    (
        "v1beta1.Extension",
        &[
            ("autoUpdate", "Whether and how far maintenance updates the extension's components."),
            ("components", "Settings for single components of the extension's ExtensionProfile."),
        ],
    ),
    (
        "v1beta1.ExtensionAutoUpdate",
        &[
            ("enabled", "Updates components during maintenance."),
            ("updateStrategy", "The largest step that an automatic update may take."),
        ],
    ),
    (
        "v1beta1.ExtensionComponent",
        &[
            ("name", "A component of the ExtensionProfile."),
            ("version", "A version, version prefix or range that the ExtensionProfile offers."),
            ("autoUpdate", "Overrides the extension's `autoUpdate`."),
            ("updateStrategy", "The largest step that an update may take."),
        ],
    ),
    (
        "v1beta1.WorkerControlPlane",
        &[(
            "loadBalancerServices",
            "Settings for the load balancers of a self-hosted Shoot's control plane.",
        )],
    ),
    (
        "v1beta1.LoadBalancerServices",
        &[
            ("annotations", "Annotations for the Services."),
            ("externalTrafficPolicy", "How external traffic is routed. Default: `Cluster`."),
            ("proxyProtocol", "Whether the PROXY protocol is allowed."),
            ("class", "The `loadBalancerClass` of the Services."),
        ],
    ),
    ("v1beta1.Backup", &[("bucketName", "The name of the backup bucket.")]),
];
