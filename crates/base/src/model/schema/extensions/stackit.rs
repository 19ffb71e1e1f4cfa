//! The configuration types of the stackit extension.

pub const NAME: &str = "stackit";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The options available to Shoots.
        "constraints": Object(&CONSTRAINTS), Unset;
        /// The DNS servers for Shoot networks.
        "dnsServers": List(&String), Empty;
        /// The DHCP domain of the nodes.
        "dhcpDomain": String, Unset;
        /// The Keystone URL for all regions.
        "keystoneURL": String, Empty;
        /// The CA certificate (PEM) for Keystone.
        "keystoneCACert": String, Unset;
        /// Whether to skip TLS verification for Keystone.
        "keystoneForceInsecure": Bool, Empty;
        /// The Keystone URL for each region.
        "keystoneURLs": List(&Object(&KEY_STONE_URL)), Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        /// The timeout for API requests.
        "requestTimeout": Duration, Unset;
        /// Whether to rescan a block device after resizing it.
        "rescanBlockStorageOnResize": Bool, Unset;
        /// Whether the zones of volumes are ignored.
        "ignoreVolumeAZ": Bool, Unset;
        /// The maximum number of volumes attached to a node.
        "nodeVolumeAttachLimit": Int32, Unset;
        "useOctavia": Bool, Unset;
        /// Whether routers use source NAT.
        "useSNAT": Bool, Unset;
        /// The server group policies available to worker pools.
        "serverGroupPolicies": List(&String), Empty;
        /// Options for /etc/resolv.conf of nodes.
        "resolvConfOptions": List(&String), Empty;
        /// The storage classes of Shoots.
        "storageClasses": List(&Raw), Empty;
        "apiEndpoints": Object(&API_ENDPOINTS), Unset;
        "caBundle": String, Unset;
        "bastion": Object(&BASTION), Unset;
    }

    CONSTRAINTS = "v1alpha1.Constraints" {
        /// The floating pools that Shoots may use.
        "floatingPools": List(&Object(&FLOATING_POOL)), Empty;
    }

    FLOATING_POOL = "v1alpha1.FloatingPool" {
        /// The name of the pool, or a pattern with `*`.
        "name": String, Never;
        "region": String, Unset;
        /// The domain in which the pool can be used.
        "domain": String, Unset;
        /// The default floating subnet.
        "defaultFloatingSubnet": String, Unset;
        /// Whether a pool without a region or domain can be used in addition to more specific ones.
        "nonConstraining": Bool, Unset;
    }

    KEY_STONE_URL = "v1alpha1.KeyStoneURL" {
        "region": String, Never;
        /// The Keystone URL for the region.
        "url": String, Never;
        /// The CA certificate (PEM) for Keystone.
        "caCert": String, Unset;
    }

    API_ENDPOINTS = "v1alpha1.APIEndpoints" {
        "dns": String, Unset;
        "loadBalancer": String, Unset;
        "iaas": String, Unset;
        "applicationLoadBalancer": String, Unset;
        "applicationLoadBalancerCertificate": String, Unset;
        "tokenEndpoint": String, Unset;
    }

    BASTION = "v1alpha1.Bastion" {
        "rootDiskSize": Raw, Unset;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// The provider's image name or path.
        "image": String, Empty;
        /// The image ID in each region.
        "regions": List(&Object(&REGION_ID_MAPPING)), Empty;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "regions": List(&Object(&REGION_ID_MAPPING)), Empty;
        /// The provider's image name or path.
        "image": String, Empty;
        "capabilities": Map(&List(&String)), Empty;
    }

    REGION_ID_MAPPING = "v1alpha1.RegionIDMapping" {
        /// The name of the region.
        "name": String, Never;
        /// The ID of the image in the region.
        "id": String, Never;
        "architecture": String, Unset;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The external network for floating IPs. The profile must allow it in this region.
        "floatingPoolName": String, Never;
        /// The subnet of the floating pool to use, or a pattern that matches it.
        "floatingPoolSubnetName": String, Unset;
        /// The networks that the provider extension creates or reuses.
        "networks": Object(&NETWORKS), Never;
    }

    NETWORKS = "v1alpha1.Networks" {
        /// An existing router.
        "router": Object(&ROUTER), Unset;
        /// Deprecated: use `workers`.
        "worker": String, Never;
        /// The CIDR of the node subnet.
        "workers": String, Never;
        /// The ID of an existing network.
        "id": String, Unset;
        /// The ID of an existing subnet for the nodes.
        "subnetId": String, Unset;
        "shareNetwork": Object(&SHARE_NETWORK), Unset;
        "dnsServers": List(&String), Unset;
    }

    ROUTER = "v1alpha1.Router" {
        "id": String, Never;
    }

    SHARE_NETWORK = "v1alpha1.ShareNetwork" {
        "enabled": Bool, Never;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        /// A zone of the Shoot's region.
        "zone": String, Unset;
        /// Settings of the managed storage classes and CSI drivers.
        "storage": Object(&STORAGE), Unset;
        "applicationLoadBalancer": Object(&APPLICATION_LOAD_BALANCER_CONFIG), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
        "name": String, Empty;
    }

    STORAGE = "v1alpha1.Storage" {
        "csiManila": Object(&CSI_MANILA), Unset;
        "csi": Object(&CSI), Unset;
    }

    CSI_MANILA = "v1alpha1.CSIManila" {
        "enabled": Bool, Never;
    }

    CSI = "v1alpha1.CSI" {
        "name": String, Never, &["stackit", "openstack"];
        "compatibilityMode": String, Empty, &["default", "compat", "compatblock"];
    }

    APPLICATION_LOAD_BALANCER_CONFIG = "v1alpha1.ApplicationLoadBalancerConfig" {
        "enabled": Bool, Never;
        "ingress": Object(&APPLICATION_LOAD_BALANCER_CONFIG_INGRESS), Unset;
    }

    APPLICATION_LOAD_BALANCER_CONFIG_INGRESS = "v1alpha1.ApplicationLoadBalancerConfigIngress" {
        "enabled": Bool, Never;
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The capacity of a node, for scaling the pool up from zero.
        "nodeTemplate": Object(&NODE_TEMPLATE), Unset;
        /// Metadata for the servers. A name cannot also be a label of the pool.
        "machineLabels": List(&Object(&MACHINE_LABEL)), Empty;
    }

    NODE_TEMPLATE = "v1alpha1.NodeTemplate" {
        "capacity": Map(&Quantity), Never;
        "virtualCapacity": Map(&Quantity), Empty;
    }

    MACHINE_LABEL = "v1alpha1.MachineLabel" {
        "name": String, Never;
        "value": String, Never;
        "triggerRollingOnUpdate": Bool, Empty;
    }
}
