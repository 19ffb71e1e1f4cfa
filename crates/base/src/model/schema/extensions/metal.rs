//! The configuration types of the metal extension.

pub const NAME: &str = "metal";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "metalControlPlanes": Map(&Object(&METAL_CONTROL_PLANE)), Never;
    }

    METAL_CONTROL_PLANE = "v1alpha1.MetalControlPlane" {
        "endpoint": String, Never;
        "partitions": Map(&Object(&PARTITION)), Never;
        "firewallImages": List(&String), Empty;
        "firewallControllerVersions": List(&Object(&FIREWALL_CONTROLLER_VERSION)), Empty;
        "nftablesExporter": Object(&NFTABLES_EXPORTER), Never;
    }

    PARTITION = "v1alpha1.Partition" {
        "firewallTypes": List(&String), Never;
        "networkIsolation": Object(&NETWORK_ISOLATION), Unset;
    }

    FIREWALL_CONTROLLER_VERSION = "v1alpha1.FirewallControllerVersion" {
        "version": String, Never;
        "url": String, Never;
        "classification": String, Unset;
    }

    NFTABLES_EXPORTER = "v1alpha1.NftablesExporter" {
        "version": String, Never;
        "url": String, Never;
    }

    NETWORK_ISOLATION = "v1alpha1.NetworkIsolation" {
        "allowedNetworks": Object(&ALLOWED_NETWORKS), Never;
        "dnsServers": List(&String), Never;
        "ntpServers": List(&String), Never;
        "registryMirrors": List(&Object(&REGISTRY_MIRROR)), Never;
    }

    ALLOWED_NETWORKS = "v1alpha1.AllowedNetworks" {
        "ingress": List(&String), Never;
        "egress": List(&String), Never;
    }

    REGISTRY_MIRROR = "v1alpha1.RegistryMirror" {
        "name": String, Never;
        "endpoint": String, Never;
        "ip": String, Never;
        "port": Int32, Never;
        "mirrorOf": List(&String), Never;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "firewall": Object(&FIREWALL), Never;
        "partitionID": String, Never;
        "projectID": String, Never;
    }

    FIREWALL = "v1alpha1.Firewall" {
        /// One of the partition's `firewallTypes`. Defaults to one of them.
        "size": String, Never;
        /// One of the profile's `firewallImages`. Defaults to one of them.
        "image": String, Never;
        /// The external networks of the firewall. At least one is required.
        "networks": List(&String), Never;
        "rateLimits": List(&Object(&RATE_LIMIT)), Never;
        "egressRules": List(&Object(&EGRESS_RULE)), Never;
        "logAcceptedConnections": Bool, Never;
        /// One of the profile's `firewallControllerVersions`, or `auto`.
        "controllerVersion": String, Never;
        "autoUpdateMachineImage": Bool, Empty;
        "firewallHealthTimeout": Duration, Unset;
        "firewallCreateTimeout": Duration, Unset;
    }

    RATE_LIMIT = "v1alpha1.RateLimit" {
        "networkID": String, Never;
        "rateLimit": Int64, Never;
    }

    EGRESS_RULE = "v1alpha1.EgressRule" {
        "networkID": String, Never;
        "ips": List(&String), Never;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        "featureGates": Object(&CONTROL_PLANE_FEATURES), Never;
        "customDefaultStorageClass": Object(&CUSTOM_DEFAULT_STORAGE_CLASS), Unset;
        "networkAccessType": String, Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
        "defaultExternalNetwork": String, Never;
    }

    CONTROL_PLANE_FEATURES = "v1alpha1.ControlPlaneFeatures" {
        "machineControllerManagerOOT": Bool, Unset;
        "durosStorageEncryption": Bool, Unset;
        "clusterAudit": Bool, Unset;
        "auditToSplunk": Bool, Unset;
        "disableCsiLvm": Bool, Unset;
    }

    CUSTOM_DEFAULT_STORAGE_CLASS = "v1alpha1.CustomDefaultStorageClass" {
        "className": String, Never;
    }
}
