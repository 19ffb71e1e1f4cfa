//! The configuration types of the openstack extension.

pub const NAME: &str = "openstack";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The options available to Shoots.
        "constraints": Object(&CONSTRAINTS), Never;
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
        /// Whether routers use source NAT.
        "useSNAT": Bool, Unset;
        /// The server group policies available to worker pools.
        "serverGroupPolicies": List(&String), Empty;
        /// Options for /etc/resolv.conf of nodes.
        "resolvConfOptions": List(&String), Empty;
        /// The storage classes of Shoots.
        "storageClasses": List(&Object(&STORAGE_CLASS_DEFINITION)), Empty;
        /// The storage zone for the root disks of all nodes.
        "rootDiskAvailabilityZone": String, Unset;
    }

    CONSTRAINTS = "v1alpha1.Constraints" {
        /// The floating pools that Shoots may use.
        "floatingPools": List(&Object(&FLOATING_POOL)), Never;
        /// The load balancer providers that Shoots may use.
        "loadBalancerProviders": List(&Object(&LOAD_BALANCER_PROVIDER)), Never;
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
        /// The load balancer classes of the pool.
        "loadBalancerClasses": List(&Object(&LOAD_BALANCER_CLASS)), Empty;
    }

    KEY_STONE_URL = "v1alpha1.KeyStoneURL" {
        "region": String, Never;
        /// The Keystone URL for the region.
        "url": String, Never;
        /// The CA certificate (PEM) for Keystone.
        "caCert": String, Unset;
    }

    LOAD_BALANCER_CLASS = "v1alpha1.LoadBalancerClass" {
        /// The name of the class.
        "name": String, Never;
        /// The purpose of the class: default, private or vpn.
        "purpose": String, Never;
        /// The ID of the floating subnet.
        "floatingSubnetID": String, Unset;
        /// The tags of the floating subnet.
        "floatingSubnetTags": String, Unset;
        /// The name of the floating subnet.
        "floatingSubnetName": String, Unset;
        /// The ID of the floating network.
        "floatingNetworkID": String, Unset;
        /// The ID of the local subnet.
        "subnetID": String, Unset;
    }

    LOAD_BALANCER_PROVIDER = "v1alpha1.LoadBalancerProvider" {
        /// The name of the load balancer provider.
        "name": String, Never;
        "region": String, Unset;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "regions": List(&Object(&REGION_ID_MAPPING)), Empty;
        /// The provider's image name or path.
        "image": String, Empty;
        "capabilities": Map(&List(&String)), Empty;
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

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    MACHINE_LABEL = "v1alpha1.MachineLabel" {
        "name": String, Never;
        "value": String, Never;
        "triggerRollingOnUpdate": Bool, Empty;
    }

    NODE_TEMPLATE = "v1alpha1.NodeTemplate" {
        "capacity": Map(&Quantity), Never;
        "virtualCapacity": Map(&Quantity), Empty;
    }

    REGION_ID_MAPPING = "v1alpha1.RegionIDMapping" {
        /// The name of the region.
        "name": String, Never;
        /// The ID of the image in the region.
        "id": String, Never;
        "architecture": String, Unset;
    }

    SERVER_GROUP = "v1alpha1.ServerGroup" {
        "policy": String, Never;
    }

    STORAGE_CLASS_DEFINITION = "v1alpha1.StorageClassDefinition" {
        /// The name of the storage class.
        "name": String, Never;
        /// Whether it is the default.
        "default": Bool, Unset;
        /// The volume provisioner.
        "provisioner": String, Unset;
        /// Parameters for the provisioner.
        "parameters": Map(&String), Empty;
        /// Annotations of the storage class.
        "annotations": Map(&String), Empty;
        /// Labels of the storage class.
        "labels": Map(&String), Empty;
        /// The reclaim policy for released volumes.
        "reclaimPolicy": String, Unset;
        /// When volumes are provisioned and bound.
        "volumeBindingMode": String, Unset;
        /// The regions in which the storage class differs.
        "regions": List(&Object(&STORAGE_CLASS_REGION)), Empty;
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The capacity of a node, for scaling the pool up from zero.
        "nodeTemplate": Object(&NODE_TEMPLATE), Unset;
        /// Places the machines in a server group. The profile must allow the policy.
        "serverGroup": Object(&SERVER_GROUP), Unset;
        /// Metadata for the servers. A name cannot also be a label of the pool.
        "machineLabels": List(&Object(&MACHINE_LABEL)), Empty;
        "additionalSecurityGroups": List(&String), Empty;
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
        "worker": String, Empty;
        /// The CIDR of the node subnet.
        "workers": String, Empty;
        /// A subnet pool from which the node subnet is allocated.
        "subnetPool": Object(&SUBNET_POOL), Unset;
        /// The ID of an existing network.
        "id": String, Unset;
        "shareNetwork": Object(&SHARE_NETWORK), Unset;
        "ipv6": Object(&IPV6_CONFIG), Unset;
        /// The ID of an existing subnet for the nodes.
        "subnetId": String, Unset;
        /// The ID of an existing security group for the nodes. Requires `id`.
        "securityGroupId": String, Unset;
        /// The ID of an existing Manila share network. Requires `id`.
        "shareNetworkId": String, Unset;
    }

    ROUTER = "v1alpha1.Router" {
        "id": String, Never;
    }

    SUBNET_POOL = "v1alpha1.SubnetPool" {
        "id": String, Never;
        "prefixLength": Int64, Never;
    }

    SHARE_NETWORK = "v1alpha1.ShareNetwork" {
        "enabled": Bool, Never;
    }

    IPV6_CONFIG = "v1alpha1.IPv6Config" {
        "subnetPoolID": String, Unset;
        "nodeCIDR": String, Empty;
        "podCIDR": String, Empty;
        "serviceCIDR": String, Empty;
        /// The ID of an existing IPv6 subnet for the nodes, instead of `nodeCIDR`.
        "nodeSubnetId": String, Unset;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        /// Named load balancer settings that Services can select.
        "loadBalancerClasses": List(&Object(&LOAD_BALANCER_CLASS)), Empty;
        /// The load balancer provider. The profile must allow it in this region.
        "loadBalancerProvider": String, Never;
        /// A zone of the Shoot's region.
        "zone": String, Unset;
        /// Settings of the managed storage classes and CSI drivers.
        "storage": Object(&STORAGE), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
        /// Creates load balancers without a floating IP by default.
        "internalLoadBalancer": Bool, Unset;
    }

    STORAGE = "v1alpha1.Storage" {
        "csiManila": Object(&CSI_MANILA), Unset;
    }

    CSI_MANILA = "v1alpha1.CSIManila" {
        "enabled": Bool, Never;
    }

    STORAGE_CLASS_REGION = "v1alpha1.StorageClassRegion" {
        /// The name of the region.
        "name": String, Never;
        /// Omits the storage class in this region.
        "unavailable": Bool, Unset;
        /// The parameters for this region.
        "parameters": Map(&String), Empty;
    }
}
