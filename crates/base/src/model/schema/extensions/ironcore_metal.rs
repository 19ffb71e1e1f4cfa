//! The configuration types of the ironcore-metal extension.

pub const NAME: &str = "ironcore-metal";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "regionConfigs": List(&Object(&REGION_CONFIG)), Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        /// Provider-specific properties of machine types.
        "machineTypes": List(&Object(&MACHINE_TYPE)), Empty;
    }

    REGION_CONFIG = "v1alpha1.RegionConfig" {
        "name": String, Never;
        "server": String, Never;
        "certificateAuthorityData": String, Never;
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
        "image": String, Never;
        "architecture": String, Unset;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        "capabilities": Map(&List(&String)), Empty;
        /// The provider's image name or path.
        "image": String, Never;
    }

    MACHINE_TYPE = "v1alpha1.MachineType" {
        /// The machine type name in `spec.machineTypes`.
        "name": String, Never;
        "serverLabels": Map(&String), Empty;
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Additional Ignition configuration, inline or from `spec.resources`.
        "extraIgnition": Object(&IGNITION_CONFIG), Unset;
        "extraServerLabels": Map(&String), Empty;
        "ipamConfig": List(&Object(&IPAM_CONFIG)), Empty;
        "metadata": Map(&String), Empty;
    }

    IGNITION_CONFIG = "v1alpha1.IgnitionConfig" {
        "raw": String, Empty;
        "secretRef": String, Empty;
        "override": Bool, Empty;
    }

    IPAM_CONFIG = "v1alpha1.IPAMConfig" {
        "metadataKey": String, Never;
        "ipamRef": Object(&IPAM_OBJECT_REFERENCE), Never;
    }

    IPAM_OBJECT_REFERENCE = "v1alpha1.IPAMObjectReference" {
        "name": String, Never;
        "apiGroup": String, Never;
        "kind": String, Never;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The networks that the provider extension creates or reuses.
        "networks": List(&Object(&NETWORKS)), Empty;
    }

    NETWORKS = "v1alpha1.Networks" {
        "name": String, Never;
        "cidr": String, Never;
        /// The ID of an existing network.
        "id": String, Empty;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        "loadBalancerConfig": Object(&LOAD_BALANCER_CONFIG), Unset;
        "nodeNamePolicy": String, Empty;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
        "networking": Object(&CLOUD_CONTROLLER_NETWORKING), Unset;
        "podPrefixSize": Int32, Empty;
    }

    CLOUD_CONTROLLER_NETWORKING = "v1alpha1.CloudControllerNetworking" {
        "configureNodeAddresses": Bool, Empty;
        "ipamKind": Object(&IPAM_KIND), Unset;
    }

    IPAM_KIND = "v1alpha1.IPAMKind" {
        "apiGroup": String, Never;
        "kind": String, Never;
    }

    LOAD_BALANCER_CONFIG = "v1alpha1.LoadBalancerConfig" {
        "metallbConfig": Object(&METALLB_CONFIG), Unset;
        "calicoConfig": Object(&CALICO_CONFIG), Unset;
        "metalLoadBalancerConfig": Object(&METAL_LOAD_BALANCER_CONFIG), Unset;
    }

    METALLB_CONFIG = "v1alpha1.MetallbConfig" {
        "ipAddressPool": List(&String), Empty;
        "enableSpeaker": Bool, Empty;
        "enableL2Advertisement": Bool, Empty;
    }

    CALICO_CONFIG = "v1alpha1.CalicoConfig" {
        "calicoBgpConfig": Object(&CALICO_BGP_CONFIG), Unset;
        "IPPools": List(&Object(&CALICO_IP_POOL)), Empty;
    }

    CALICO_BGP_CONFIG = "v1alpha1.CalicoBgpConfig" {
        "asNumber": Int64, Never;
        "nodeToNodeMeshEnabled": Bool, Empty;
        "serviceLoadBalancerIPs": List(&String), Empty;
        "serviceExternalIPs": List(&String), Empty;
        "serviceClusterIPs": List(&String), Empty;
        "bgpPeer": List(&Object(&BGP_PEER)), Empty;
        "bgpFilter": List(&Object(&BGP_FILTER)), Empty;
    }

    BGP_PEER = "v1alpha1.BgpPeer" {
        "peerIP": String, Never;
        "asNumber": Int64, Never;
        "nodeSelector": String, Empty;
        "filters": List(&String), Empty;
    }

    BGP_FILTER = "v1alpha1.BGPFilter" {
        "name": String, Never;
        "exportV4": List(&Object(&BGP_FILTER_RULE)), Empty;
        "importV4": List(&Object(&BGP_FILTER_RULE)), Empty;
        "exportV6": List(&Object(&BGP_FILTER_RULE)), Empty;
        "importV6": List(&Object(&BGP_FILTER_RULE)), Empty;
    }

    BGP_FILTER_RULE = "v1alpha1.BGPFilterRule" {
        "cidr": String, Never;
        "matchOperator": String, Never;
        "action": String, Never;
    }

    CALICO_IP_POOL = "v1alpha1.CalicoIPPool" {
        "allowedUses": List(&String), Empty;
        "assignmentMode": String, Empty;
        "cidr": String, Never;
        "Disabled": Bool, Never;
    }

    METAL_LOAD_BALANCER_CONFIG = "v1alpha1.MetalLoadBalancerConfig" {
        "nodeCIDRMask": Int32, Never;
        "allocateNodeCIDRs": Bool, Never;
        "vni": Int32, Never;
        "metalBondServer": String, Empty;
    }
}
