//! The configuration types of the vsphere extension.

pub const NAME: &str = "vsphere";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "namePrefix": String, Never;
        "defaultClassStoragePolicyName": String, Never;
        /// The options available to Shoots.
        "constraints": Object(&CONSTRAINTS), Never;
        /// The DNS servers for Shoot networks.
        "dnsServers": List(&String), Empty;
        "dhcpOptions": List(&Object(&DHCP_OPTION)), Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        "machineTypeOptions": List(&Object(&MACHINE_TYPE_OPTIONS)), Empty;
        "regions": List(&Object(&REGION_SPEC)), Never;
    }

    CONSTRAINTS = "v1alpha1.Constraints" {
        "loadBalancerConfig": Object(&LOAD_BALANCER_CONFIG), Never;
    }

    LOAD_BALANCER_CONFIG = "v1alpha1.LoadBalancerConfig" {
        "size": String, Never;
    }

    DHCP_OPTION = "v1alpha1.DHCPOption" {
        "code": Int64, Never;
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
        "path": String, Never;
    }

    MACHINE_TYPE_OPTIONS = "v1alpha1.MachineTypeOptions" {
        "name": String, Never;
    }

    REGION_SPEC = "v1alpha1.RegionSpec" {
        "name": String, Never;
        "vsphereHost": String, Never;
        "nsxtHost": String, Never;
        "snatIPPool": String, Never;
        "transportZone": String, Never;
        "logicalTier0Router": String, Never;
        "edgeCluster": String, Never;
        "dnsServers": List(&String), Empty;
        "zones": List(&Object(&ZONE_SPEC)), Never;
        "machineImages": List(&Object(&MACHINE_IMAGES)), Empty;
    }

    ZONE_SPEC = "v1alpha1.ZoneSpec" {
        "name": String, Never;
        "datacenter": String, Unset;
        "datastore": String, Unset;
        "datastoreCluster": String, Unset;
        "computeCluster": String, Unset;
        "resourcePool": String, Unset;
        "hostSystem": String, Unset;
    }
}
