//! The configuration types of the calico extension.

pub(crate) const NAME: &str = "calico";

api_types! {
    NETWORK_CONFIG = "v1alpha1.NetworkConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// How Calico distributes routes.
        "backend": String, Unset, &["bird", "vxlan", "none"];
        /// How Calico assigns pod addresses.
        "ipam": Object(&IPAM), Unset;
        "ipv4": Object(&IPV4), Unset;
        "ipv6": Object(&IPV6), Unset;
        "typha": Object(&TYPHA), Unset;
        /// The MTU of pod interfaces, as a string.
        "vethMTU": String, Unset;
        /// Calico's eBPF data plane, which is required to disable kube-proxy.
        "ebpfDataplane": Object(&EBPF_DATAPLANE), Unset;
        /// Whether pod traffic is encapsulated. `enabled` must be set.
        "overlay": Object(&OVERLAY), Unset;
        "snatToUpstreamDNS": Object(&SNAT_TO_UPSTREAM_DNS), Unset;
        "autoScaling": Object(&AUTO_SCALING), Unset;
        "vxlan": Object(&VXLAN), Unset;
        "ipip": String, Unset, &["Always", "Never", "CrossSubnet", "Off"];
        "ipAutodetectionMethod": String, Unset;
        "wireguardEncryption": Bool, Empty;
        "birdExporter": Object(&BIRD_EXPORTER), Unset;
        "multus": Object(&MULTUS), Unset;
        "serviceLoopPrevention": String, Unset, &["Disabled", "Drop", "Reject"];
        /// Maintains a GlobalNetworkSet with the addresses of the API server.
        "kubeAPIServerGlobalNetworkSet": Object(&GLOBAL_NETWORK_SET), Unset;
    }

    GLOBAL_NETWORK_SET = "v1alpha1.GlobalNetworkSet" {
        "enabled": Bool, Unset;
    }

    IPAM = "v1alpha1.IPAM" {
        "type": String, Never, &["host-local", "calico-ipam"];
        "cidr": String, Unset;
    }

    IPV4 = "v1alpha1.IPv4" {
        "pool": String, Unset, &["ipip", "vxlan"];
        "mode": String, Unset, &["Always", "Never", "CrossSubnet", "Off"];
        "autoDetectionMethod": String, Unset;
    }

    IPV6 = "v1alpha1.IPv6" {
        "pool": String, Unset, &["ipip", "vxlan"];
        "mode": String, Unset, &["Always", "Never", "CrossSubnet", "Off"];
        "autoDetectionMethod": String, Unset;
        "sourceNATEnabled": Bool, Unset;
    }

    TYPHA = "v1alpha1.Typha" {
        "enabled": Bool, Never;
    }

    EBPF_DATAPLANE = "v1alpha1.EbpfDataplane" {
        "enabled": Bool, Never;
    }

    OVERLAY = "v1alpha1.Overlay" {
        "enabled": Bool, Never;
        "createPodRoutes": Bool, Unset;
    }

    SNAT_TO_UPSTREAM_DNS = "v1alpha1.SnatToUpstreamDNS" {
        "enabled": Bool, Never;
    }

    AUTO_SCALING = "v1alpha1.AutoScaling" {
        "mode": String, Never, &["cluster-proportional", "vpa", "static"];
        "resources": Object(&RESOURCES), Unset;
    }

    RESOURCES = "v1alpha1.Resources" {
        "node": Map(&Quantity), Unset;
        "typha": Map(&Quantity), Unset;
    }

    VXLAN = "v1alpha1.VXLAN" {
        "enabled": Bool, Never;
    }

    BIRD_EXPORTER = "v1alpha1.BirdExporter" {
        "enabled": Bool, Never;
    }

    MULTUS = "v1alpha1.Multus" {
        "enabled": Bool, Never;
        "installCNIPlugins": Bool, Unset;
    }
}
