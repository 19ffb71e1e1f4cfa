//! The configuration types of the alicloud extension.

pub const NAME: &str = "alicloud";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "regions": List(&Object(&REGION_ID_MAPPING)), Empty;
        "capabilities": Map(&List(&String)), Empty;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// The image ID in each region.
        "regions": List(&Object(&REGION_ID_MAPPING)), Empty;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    REGION_ID_MAPPING = "v1alpha1.RegionIDMapping" {
        /// The name of the region.
        "name": String, Never;
        /// The ID of the image in the region.
        "id": String, Never;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// IPv6 in addition to IPv4.
        "dualStack": Object(&DUAL_STACK), Unset;
        /// The networks that the provider extension creates or reuses.
        "networks": Object(&NETWORKS), Never;
    }

    DUAL_STACK = "v1alpha1.DualStack" {
        "enabled": Bool, Never;
    }

    NETWORKS = "v1alpha1.Networks" {
        /// The VPC to create or reuse.
        "vpc": Object(&VPC), Never;
        /// The subnets of each zone. Every zone of a worker pool must be listed.
        "zones": List(&Object(&ZONE)), Never;
        /// The ID of an existing security group for the nodes. Requires `vpc.id`.
        "nodesSecurityGroupID": String, Unset;
    }

    VPC = "v1alpha1.VPC" {
        /// The ID of an existing VPC.
        "id": String, Unset;
        /// The CIDR of a new VPC. Set either this or `id`.
        "cidr": String, Unset;
        "gardenerManagedNATGateway": Bool, Unset;
        "useCustomRouteTable": Bool, Unset;
    }

    ZONE = "v1alpha1.Zone" {
        /// A zone of the Shoot's region.
        "name": String, Never;
        "worker": String, Never;
        /// The CIDR of the node subnet. It must lie within `spec.networking.nodes`.
        "workers": String, Never;
        "ipv6CidrBlock": Int64, Unset;
        "natGateway": Object(&NAT_GATEWAY_CONFIG), Unset;
        /// The ID of an existing vSwitch, instead of `workers`.
        "workersVSwitchID": String, Unset;
    }

    NAT_GATEWAY_CONFIG = "v1alpha1.NatGatewayConfig" {
        "eipAllocationID": String, Unset;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        "csi": Object(&CSI), Unset;
        /// The default storage classes.
        "storage": Object(&STORAGE), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
    }

    CSI = "v1alpha1.CSI" {
        "enableADController": Bool, Unset;
        /// Runs the CSI driver's labeler.
        "enableLabeler": Bool, Unset;
    }

    STORAGE = "v1alpha1.Storage" {
        /// Whether Gardener's StorageClass is the default.
        "managedDefaultStorageClass": Bool, Unset;
        /// Whether Gardener's VolumeSnapshotClass is the default.
        "managedDefaultVolumeSnapshotClass": Bool, Unset;
    }
}
