//! Field descriptions and values for a pool's `WorkerConfig`, a `NetworkConfig` and metal's firewall.

use super::{FieldValues, TypeDescriptions};

pub(super) static FIELDS: &[TypeDescriptions] = &[
    (
        "v1alpha1.WorkerConfig",
        &[
            ("nodeTemplate", "The capacity of a node, for scaling the pool up from zero."),
            ("volume", "Provider-specific settings for the pool's disks."),
            ("bootVolume", "The provisioned performance of the root volume."),
            ("dataVolumes", "Settings for the pool's `dataVolumes`, matched by name."),
            ("iamInstanceProfile", "An existing instance profile, by `name` or `arn`."),
            ("instanceMetadataOptions", "Access to the instance metadata service."),
            ("capacityReservation", "The reserved capacity that the machines use."),
            ("gpu", "The accelerators attached to each machine."),
            ("serviceAccount", "The service account and scopes of the machines."),
            (
                "serverGroup",
                "Places the machines in a server group. The profile must allow the policy.",
            ),
            (
                "machineLabels",
                "Metadata for the servers. A name cannot also be a label of the pool.",
            ),
            (
                "extraIgnition",
                "Additional Ignition configuration, inline or from `spec.resources`.",
            ),
        ],
    ),
    (
        "v1alpha1.NetworkConfig",
        &[
            ("overlay", "Whether pod traffic is encapsulated. `enabled` must be set."),
            ("backend", "How Calico distributes routes."),
            ("ipam", "How Calico assigns pod addresses."),
            ("vethMTU", "The MTU of pod interfaces, as a string."),
            ("ebpfDataplane", "Calico's eBPF data plane, which is required to disable kube-proxy."),
            ("tunnel", "The encapsulation that Cilium uses between nodes."),
            ("devices", "The network devices that Cilium attaches to."),
            (
                "kubeAPIServerGlobalNetworkSet",
                "Maintains a GlobalNetworkSet with the addresses of the API server.",
            ),
            ("loadBalancer", "Settings of Cilium's load balancer."),
        ],
    ),
    (
        "v1alpha1.Firewall",
        &[
            ("image", "One of the profile's `firewallImages`. Defaults to one of them."),
            ("size", "One of the partition's `firewallTypes`. Defaults to one of them."),
            ("controllerVersion", "One of the profile's `firewallControllerVersions`, or `auto`."),
            ("networks", "The external networks of the firewall. At least one is required."),
        ],
    ),
    ("v1alpha1.Volume", &[("diskControllerType", "The disk controller of the virtual machine.")]),
];

const CALICO_POOLS: &[&str] = &["ipip", "vxlan"];
const CALICO_MODES: &[&str] = &["Always", "Never", "CrossSubnet", "Off"];

pub(super) static VALUES: &[FieldValues] = &[
    ("v1alpha1.InstanceMetadataOptions", "httpTokens", &["required", "optional"]),
    ("v1alpha1.CpuOptions", "amdSevSnp", &["enabled", "disabled"]),
    (
        "v1alpha1.CapacityReservation",
        "capacityReservationPreference",
        &["open", "none", "capacity-reservations-only"],
    ),
    ("v1alpha1.NetworkInterface", "type", &["interface", "efa", "efa-only"]),
    ("v1alpha1.Placement", "tenancy", &["default", "dedicated", "host"]),
    ("v1alpha1.Placement", "affinity", &["default", "host"]),
    (
        "v1alpha1.InstanceMarketOptions",
        "marketType",
        &["spot", "capacity-block", "interruptible-capacity-reservation"],
    ),
    ("v1alpha1.Volume", "caching", &["None", "ReadOnly", "ReadWrite"]),
    ("v1alpha1.Volume", "diskControllerType", &["SCSI", "NVMe"]),
    ("v1alpha1.Volume", "interface", &["NVME", "SCSI"]),
    ("v1alpha1.NetworkConfig", "backend", &["bird", "vxlan", "none"]),
    ("v1alpha1.NetworkConfig", "ipip", CALICO_MODES),
    ("v1alpha1.NetworkConfig", "serviceLoopPrevention", &["Disabled", "Drop", "Reject"]),
    ("v1alpha1.NetworkConfig", "tunnel", &["vxlan", "geneve", "disabled"]),
    ("v1alpha1.NetworkConfig", "store", &["kubernetes"]),
    ("v1alpha1.NetworkConfig", "loadBalancingMode", &["snat", "dsr", "hybrid"]),
    ("v1alpha1.IPAM", "type", &["host-local", "calico-ipam"]),
    ("v1alpha1.IPv4", "pool", CALICO_POOLS),
    ("v1alpha1.IPv4", "mode", CALICO_MODES),
    ("v1alpha1.IPv6", "pool", CALICO_POOLS),
    ("v1alpha1.IPv6", "mode", CALICO_MODES),
    ("v1alpha1.AutoScaling", "mode", &["cluster-proportional", "vpa", "static"]),
    ("v1alpha1.CSI", "name", &["stackit", "openstack"]),
    ("v1alpha1.CSI", "compatibilityMode", &["default", "compat", "compatblock"]),
];
