//! The configuration types of the gcp extension.

pub const NAME: &str = "gcp";

api_types! {
    BOOT_VOLUME = "v1alpha1.BootVolume" {
        "provisionedIops": Int64, Unset;
        "provisionedThroughput": Int64, Unset;
        "storagePool": String, Unset;
    }

    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
    }

    DATA_VOLUME = "v1alpha1.DataVolume" {
        "name": String, Never;
        "sourceImage": String, Unset;
        "provisionedIops": Int64, Unset;
        "provisionedThroughput": Int64, Unset;
        "storagePool": String, Unset;
    }

    DISK_ENCRYPTION = "v1alpha1.DiskEncryption" {
        "kmsKeyName": String, Never;
        "kmsKeyServiceAccount": String, Unset;
    }

    GPU = "v1alpha1.GPU" {
        "acceleratorType": String, Never;
        "count": Int32, Never;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "capabilities": Map(&List(&String)), Empty;
        /// The provider's image name or path.
        "image": String, Never;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// The provider's image name or path.
        "image": String, Never;
        "architecture": String, Unset;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    NODE_TEMPLATE = "v1alpha1.NodeTemplate" {
        "capacity": Map(&Quantity), Never;
        "virtualCapacity": Map(&Quantity), Empty;
    }

    SERVICE_ACCOUNT = "v1alpha1.ServiceAccount" {
        "email": String, Never;
        "scopes": List(&String), Never;
    }

    VOLUME = "v1alpha1.Volume" {
        "interface": String, Unset, &["NVME", "SCSI"];
        "encryption": Object(&DISK_ENCRYPTION), Unset;
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The accelerators attached to each machine.
        "gpu": Object(&GPU), Unset;
        /// Provider-specific settings for the pool's disks.
        "volume": Object(&VOLUME), Unset;
        /// The provisioned performance of the root volume.
        "bootVolume": Object(&BOOT_VOLUME), Unset;
        /// Settings for the pool's `dataVolumes`, matched by name.
        "dataVolumes": List(&Object(&DATA_VOLUME)), Empty;
        "minCpuPlatform": String, Unset;
        /// The service account and scopes of the machines.
        "serviceAccount": Object(&SERVICE_ACCOUNT), Unset;
        /// The capacity of a node, for scaling the pool up from zero.
        "nodeTemplate": Object(&NODE_TEMPLATE), Unset;
        /// Optional processor features of the machines.
        "advancedMachineFeatures": Object(&ADVANCED_MACHINE_FEATURES), Unset;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The networks that the provider extension creates or reuses.
        "networks": Object(&NETWORK_CONFIG), Never;
    }

    NETWORK_CONFIG = "v1alpha1.NetworkConfig" {
        /// An existing VPC.
        "vpc": Object(&VPC), Unset;
        /// Cloud NAT settings for outbound traffic.
        "cloudNAT": Object(&CLOUD_NAT), Unset;
        /// The CIDR of the subnet for internal load balancers.
        "internal": String, Unset;
        /// Deprecated: use `workers`.
        "worker": String, Never;
        /// The CIDR of the node subnet.
        "workers": String, Never;
        /// VPC flow log settings.
        "flowLogs": Object(&FLOW_LOGS), Unset;
        "mtu": Int32, Unset;
        /// An existing subnet for the nodes, instead of `workers`.
        "subnetWorkers": Object(&SUBNET_REFERENCE), Unset;
        /// An existing subnet for Services. Required for IPv6 with `subnetWorkers`.
        "subnetServices": Object(&SUBNET_REFERENCE), Unset;
    }

    SUBNET_REFERENCE = "v1alpha1.SubnetReference" {
        /// The name of the existing subnet.
        "name": String, Never;
        /// The secondary range for pods. Required for IPv6 in `subnetWorkers`.
        "podSecondaryRangeName": String, Unset;
    }

    VPC = "v1alpha1.VPC" {
        /// The name of an existing VPC.
        "name": String, Empty;
        /// The Cloud Router of the existing VPC.
        "cloudRouter": Object(&CLOUD_ROUTER), Unset;
    }

    CLOUD_ROUTER = "v1alpha1.CloudRouter" {
        "name": String, Empty;
    }

    CLOUD_NAT = "v1alpha1.CloudNAT" {
        "endpointIndependentMapping": Object(&ENDPOINT_INDEPENDENT_MAPPING), Unset;
        "minPortsPerVM": Int32, Unset;
        "maxPortsPerVM": Int32, Unset;
        "enableDynamicPortAllocation": Bool, Empty;
        "natIPNames": List(&Object(&NAT_IP_NAME)), Empty;
        "icmpIdleTimeoutSec": Int32, Unset;
        "tcpEstablishedIdleTimeoutSec": Int32, Unset;
        "tcpTimeWaitTimeoutSec": Int32, Unset;
        "tcpTransitoryIdleTimeoutSec": Int32, Unset;
        "udpIdleTimeoutSec": Int32, Unset;
    }

    ENDPOINT_INDEPENDENT_MAPPING = "v1alpha1.EndpointIndependentMapping" {
        "enabled": Bool, Never;
    }

    NAT_IP_NAME = "v1alpha1.NatIPName" {
        "name": String, Never;
    }

    FLOW_LOGS = "v1alpha1.FlowLogs" {
        /// The interval over which flows are aggregated.
        "aggregationInterval": String, Unset;
        /// The fraction of flows to log, from 0 to 1.
        "flowSampling": Float64, Unset;
        /// The metadata to include in the logs.
        "metadata": String, Unset;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// A zone of the Shoot's region.
        "zone": String, Never;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        /// Settings of the managed storage classes and CSI drivers.
        "storage": Object(&STORAGE), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
    }

    STORAGE = "v1alpha1.Storage" {
        "managedDefaultStorageClass": Bool, Unset;
        "defaultStorageClass": String, Unset;
        "managedDefaultVolumeSnapshotClass": Bool, Unset;
        "csiFilestore": Object(&CSI_FILESTORE), Unset;
        "hyperDiskBalanced": Object(&HYPER_DISK_CONFIG), Unset;
        "hyperDiskThroughput": Object(&HYPER_DISK_CONFIG), Unset;
        "hyperDiskExtreme": Object(&HYPER_DISK_CONFIG), Unset;
    }

    CSI_FILESTORE = "v1alpha1.CSIFilestore" {
        "enabled": Bool, Never;
    }

    HYPER_DISK_CONFIG = "v1alpha1.HyperDiskConfig" {
        "enabled": Bool, Never;
        "provisionedIopsOnCreate": Int64, Unset;
        "provisionedThroughputOnCreate": String, Unset;
    }

    ADVANCED_MACHINE_FEATURES = "v1alpha1.AdvancedMachineFeatures" {
        /// Lets the nodes run virtual machines.
        "enableNestedVirtualization": Bool, Unset;
    }
}
