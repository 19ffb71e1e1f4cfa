//! The configuration types of the aws extension.

pub const NAME: &str = "aws";

api_types! {
    CAPACITY_RESERVATION = "v1alpha1.CapacityReservation" {
        "capacityReservationPreference": String, Unset, &["open", "none", "capacity-reservations-only"];
        "capacityReservationId": String, Unset;
        "capacityReservationResourceGroupArn": String, Unset;
    }

    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
    }

    CPU_OPTIONS = "v1alpha1.CpuOptions" {
        "coreCount": Int32, Never;
        "threadsPerCore": Int32, Never;
        "amdSevSnp": String, Never, &["enabled", "disabled"];
    }

    DATA_VOLUME = "v1alpha1.DataVolume" {
        "name": String, Never;
        "iops": Int32, Unset;
        "throughput": Int32, Unset;
        "snapshotID": String, Unset;
    }

    IAM_INSTANCE_PROFILE = "v1alpha1.IAMInstanceProfile" {
        "name": String, Unset;
        "arn": String, Unset;
    }

    INDEX_RANGE = "v1alpha1.IndexRange" {
        "from": Int64, Never;
        "to": Int64, Never;
    }

    INSTANCE_MARKET_OPTIONS = "v1alpha1.InstanceMarketOptions" {
        "marketType": String, Never, &["spot", "capacity-block", "interruptible-capacity-reservation"];
    }

    INSTANCE_METADATA_OPTIONS = "v1alpha1.InstanceMetadataOptions" {
        "httpTokens": String, Unset, &["required", "optional"];
        "httpPutResponseHopLimit": Int32, Unset;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "regions": List(&Object(&REGION_AMI_MAPPING)), Empty;
        "capabilities": Map(&List(&String)), Empty;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// The image ID in each region.
        "regions": List(&Object(&REGION_AMI_MAPPING)), Empty;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    NETWORK_INTERFACE = "v1alpha1.NetworkInterface" {
        "networkCardIndex": Int64, Unset;
        "networkCardIndexRange": Object(&INDEX_RANGE), Unset;
        "deviceIndex": Int64, Empty;
        "type": String, Unset, &["interface", "efa", "efa-only"];
        "description": String, Unset;
        "subnetID": String, Unset;
    }

    NODE_TEMPLATE = "v1alpha1.NodeTemplate" {
        "capacity": Map(&Quantity), Never;
        "virtualCapacity": Map(&Quantity), Empty;
    }

    PLACEMENT = "v1alpha1.Placement" {
        "groupId": String, Unset;
        "tenancy": String, Unset, &["default", "dedicated", "host"];
        "hostId": String, Unset;
        "partitionNumber": Int64, Unset;
        "affinity": String, Unset, &["default", "host"];
    }

    REGION_AMI_MAPPING = "v1alpha1.RegionAMIMapping" {
        /// The name of the region.
        "name": String, Never;
        /// The ID of the AMI in the region.
        "ami": String, Never;
        "architecture": String, Unset;
    }

    VOLUME = "v1alpha1.Volume" {
        "iops": Int32, Unset;
        "throughput": Int32, Unset;
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The capacity of a node, for scaling the pool up from zero.
        "nodeTemplate": Object(&NODE_TEMPLATE), Unset;
        /// Provider-specific settings for the pool's disks.
        "volume": Object(&VOLUME), Unset;
        /// Settings for the pool's `dataVolumes`, matched by name.
        "dataVolumes": List(&Object(&DATA_VOLUME)), Empty;
        /// An existing instance profile, by `name` or `arn`.
        "iamInstanceProfile": Object(&IAM_INSTANCE_PROFILE), Unset;
        /// Access to the instance metadata service.
        "instanceMetadataOptions": Object(&INSTANCE_METADATA_OPTIONS), Unset;
        "cpuOptions": Object(&CPU_OPTIONS), Unset;
        /// The reserved capacity that the machines use.
        "capacityReservation": Object(&CAPACITY_RESERVATION), Unset;
        "networkInterfaces": List(&Object(&NETWORK_INTERFACE)), Empty;
        "placement": Object(&PLACEMENT), Unset;
        "instanceMarketOptions": Object(&INSTANCE_MARKET_OPTIONS), Unset;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Lets nodes pull images from ECR.
        "enableECRAccess": Bool, Unset;
        /// IPv6 in addition to IPv4.
        "dualStack": Object(&DUAL_STACK), Unset;
        /// The networks that the provider extension creates or reuses.
        "networks": Object(&NETWORKS), Never;
        /// AWS resource tags that Gardener leaves unchanged.
        "ignoreTags": Object(&IGNORE_TAGS), Unset;
        /// Runs the instances of a new VPC on dedicated hardware.
        "enableDedicatedTenancyForVPC": Bool, Unset;
        /// An EFS file system for the Shoot.
        "elasticFileSystem": Object(&ELASTIC_FILE_SYSTEM_CONFIG), Unset;
        "enableMTUCustomizer": Bool, Unset;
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
        /// AWS services that get a gateway endpoint, such as `s3`.
        "gatewayEndpoints": List(&String), Empty;
        "ipv6IpamPool": Object(&IPAM_POOL), Unset;
    }

    IPAM_POOL = "v1alpha1.IPAMPool" {
        "id": String, Never;
        "cidrBlock": String, Unset;
    }

    ZONE = "v1alpha1.Zone" {
        /// A zone of the Shoot's region.
        "name": String, Never;
        /// The CIDR of the subnet for internal load balancers.
        "internal": String, Unset;
        /// The CIDR of the subnet for public load balancers and the NAT gateway.
        "public": String, Unset;
        /// The CIDR of the node subnet. It must lie within `spec.networking.nodes`.
        "workers": String, Unset;
        /// An existing node subnet, instead of `workers`.
        "workersSubnetID": String, Unset;
        /// An existing subnet for public load balancers. Requires `workersSubnetID`.
        "publicSubnetID": String, Unset;
        /// An existing subnet for internal load balancers. Requires `workersSubnetID`.
        "internalSubnetID": String, Unset;
        /// An existing Elastic IP for the NAT gateway.
        "elasticIPAllocationID": String, Unset;
    }

    IGNORE_TAGS = "v1alpha1.IgnoreTags" {
        "keys": List(&String), Empty;
        "keyPrefixes": List(&String), Empty;
    }

    ELASTIC_FILE_SYSTEM_CONFIG = "v1alpha1.ElasticFileSystemConfig" {
        "enabled": Bool, Never;
        "id": String, Unset;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        /// Settings of the AWS Load Balancer Controller.
        "loadBalancerController": Object(&LOAD_BALANCER_CONTROLLER_CONFIG), Unset;
        /// Settings of the managed storage classes and CSI drivers.
        "storage": Object(&STORAGE), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
        /// Manages pod routes for networking without an overlay.
        "useCustomRouteController": Bool, Unset;
    }

    LOAD_BALANCER_CONTROLLER_CONFIG = "v1alpha1.LoadBalancerControllerConfig" {
        "enabled": Bool, Never;
        "ingressClassName": String, Unset;
    }

    STORAGE = "v1alpha1.Storage" {
        "managedDefaultClass": Bool, Unset;
    }
}
