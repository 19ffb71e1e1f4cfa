//! The configuration types of the cilium extension.

pub(crate) const NAME: &str = "cilium";

api_types! {
    NETWORK_CONFIG = "v1alpha1.NetworkConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "debug": Bool, Unset;
        "kubeproxy": Object(&KUBE_PROXY), Unset;
        "hubble": Object(&HUBBLE), Unset;
        /// The encapsulation that Cilium uses between nodes.
        "tunnel": String, Unset, &["vxlan", "geneve", "disabled"];
        "store": String, Unset, &["kubernetes"];
        "ipv4": Object(&IPV4), Unset;
        "ipv6": Object(&IPV6), Unset;
        "bpfSocketLBHostnsOnly": Object(&BPF_SOCKET_LB_HOSTNS_ONLY), Unset;
        "cni": Object(&CNI), Unset;
        "egressGateway": Object(&EGRESS_GATEWAY), Unset;
        "mtu": Int64, Unset;
        /// The network devices that Cilium attaches to.
        "devices": List(&String), Empty;
        "directRoutingDevice": String, Unset;
        "loadBalancingMode": String, Unset, &["snat", "dsr", "hybrid"];
        "l2Announcements": Object(&L2_ANNOUNCEMENTS), Unset;
        "ipv4NativeRoutingCIDREnabled": Bool, Unset;
        "ipv6NativeRoutingCIDREnabled": Bool, Unset;
        /// Whether pod traffic is encapsulated. `enabled` must be set.
        "overlay": Object(&OVERLAY), Unset;
        "snatToUpstreamDNS": Object(&SNAT_TO_UPSTREAM_DNS), Unset;
        "snatOutOfCluster": Object(&SNAT_OUT_OF_CLUSTER), Unset;
        "enableIpv4Masquerade": Bool, Unset;
        "enableIpv6Masquerade": Bool, Unset;
        "enableBPFMasquerade": Bool, Unset;
        "bgpControlPlane": Object(&BGP_CONTROL_PLANE), Unset;
        "policyAuditMode": Bool, Unset;
        "encryption": Object(&ENCRYPTION), Unset;
        /// Settings of Cilium's load balancer.
        "loadBalancer": Object(&LOAD_BALANCER), Unset;
    }

    LOAD_BALANCER = "v1alpha1.LoadBalancer" {
        "mode": String, Unset;
        "dsrDispatch": String, Unset;
        "acceleration": String, Unset;
        "algorithm": String, Unset;
        "modeAnnotation": Bool, Unset;
        "algorithmAnnotation": Bool, Unset;
    }

    KUBE_PROXY = "v1alpha1.KubeProxy" {
        "k8sServiceHost": String, Unset;
        "k8sServicePort": Int32, Unset;
    }

    HUBBLE = "v1alpha1.Hubble" {
        "enabled": Bool, Never;
    }

    IPV4 = "v1alpha1.IPv4" {
        "enabled": Bool, Never;
    }

    IPV6 = "v1alpha1.IPv6" {
        "enabled": Bool, Never;
    }

    BPF_SOCKET_LB_HOSTNS_ONLY = "v1alpha1.BPFSocketLBHostnsOnly" {
        "enabled": Bool, Never;
    }

    CNI = "v1alpha1.CNI" {
        "exclusive": Bool, Never;
    }

    EGRESS_GATEWAY = "v1alpha1.EgressGateway" {
        "enabled": Bool, Never;
    }

    L2_ANNOUNCEMENTS = "v1alpha1.L2Announcements" {
        "enabled": Bool, Never;
        "leaseDuration": Duration, Unset;
        "leaseRenewDeadline": Duration, Unset;
        "leaseRetryPeriod": Duration, Unset;
    }

    OVERLAY = "v1alpha1.Overlay" {
        "enabled": Bool, Never;
        "createPodRoutes": Bool, Unset;
    }

    SNAT_TO_UPSTREAM_DNS = "v1alpha1.SnatToUpstreamDNS" {
        "enabled": Bool, Never;
    }

    SNAT_OUT_OF_CLUSTER = "v1alpha1.SnatOutOfCluster" {
        "enabled": Bool, Never;
    }

    BGP_CONTROL_PLANE = "v1alpha1.BGPControlPlane" {
        "enabled": Bool, Never;
    }

    ENCRYPTION = "v1alpha1.Encryption" {
        "mode": String, Never;
        "enabled": Bool, Never;
        "nodeToNodeEnabled": Bool, Never;
        "strictMode": Bool, Never;
    }
}
