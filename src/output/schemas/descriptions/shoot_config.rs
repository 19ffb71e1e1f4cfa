//! Field descriptions for a Shoot's `infrastructureConfig` and `controlPlaneConfig`.

use super::TypeDescriptions;

pub(super) static FIELDS: &[TypeDescriptions] = &[
    (
        "v1alpha1.InfrastructureConfig",
        &[
            ("networks", "The networks that the provider extension creates or reuses."),
            (
                "floatingPoolName",
                "The external network for floating IPs. The profile must allow it in this region.",
            ),
            (
                "floatingPoolSubnetName",
                "The subnet of the floating pool to use, or a pattern that matches it.",
            ),
            ("dualStack", "IPv6 in addition to IPv4."),
            ("elasticFileSystem", "An EFS file system for the Shoot."),
            (
                "enableDedicatedTenancyForVPC",
                "Runs the instances of a new VPC on dedicated hardware.",
            ),
            ("enableECRAccess", "Lets nodes pull images from ECR."),
            ("ignoreTags", "AWS resource tags that Gardener leaves unchanged."),
            ("identity", "A managed identity for the nodes."),
            ("resourceGroup", "An existing Azure resource group."),
            ("zoned", "Whether the Shoot uses availability zones."),
        ],
    ),
    (
        "v1alpha1.ControlPlaneConfig",
        &[
            ("cloudControllerManager", "Settings of the cloud-controller-manager."),
            ("loadBalancerController", "Settings of the AWS Load Balancer Controller."),
            ("loadBalancerClasses", "Named load balancer settings that Services can select."),
            (
                "loadBalancerProvider",
                "The load balancer provider. The profile must allow it in this region.",
            ),
            ("storage", "Settings of the managed storage classes and CSI drivers."),
            ("zone", "A zone of the Shoot's region."),
        ],
    ),
    (
        "v1alpha1.CloudControllerManagerConfig",
        &[
            ("featureGates", "Kubernetes feature gates for the cloud-controller-manager."),
            ("useCustomRouteController", "Manages pod routes for networking without an overlay."),
            ("internalLoadBalancer", "Creates load balancers without a floating IP by default."),
        ],
    ),
    (
        "v1alpha1.Networks",
        &[
            ("id", "The ID of an existing network."),
            ("router", "An existing router."),
            ("subnetPool", "A subnet pool from which the node subnet is allocated."),
            ("vpc", "The VPC to create or reuse."),
            ("worker", "Deprecated: use `workers`."),
            ("workers", "The CIDR of the node subnet."),
            ("zones", "The subnets of each zone. Every zone of a worker pool must be listed."),
            ("subnetId", "The ID of an existing subnet for the nodes."),
            (
                "securityGroupId",
                "The ID of an existing security group for the nodes. Requires `id`.",
            ),
            ("shareNetworkId", "The ID of an existing Manila share network. Requires `id`."),
            (
                "nodesSecurityGroupID",
                "The ID of an existing security group for the nodes. Requires `vpc.id`.",
            ),
        ],
    ),
    (
        "v1alpha1.NetworkConfig",
        &[
            ("cloudNAT", "Cloud NAT settings for outbound traffic."),
            ("flowLogs", "VPC flow log settings."),
            ("internal", "The CIDR of the subnet for internal load balancers."),
            ("natGateway", "A NAT gateway for outbound traffic."),
            ("serviceEndpoints", "Azure service endpoints of the node subnet."),
            ("vnet", "The virtual network to create or reuse."),
            ("vpc", "An existing VPC."),
            ("worker", "Deprecated: use `workers`."),
            ("workers", "The CIDR of the node subnet."),
            ("zones", "One subnet for each zone, instead of `workers`."),
            ("subnet", "An existing subnet for the nodes, instead of `workers` or `zones`."),
            ("subnetWorkers", "An existing subnet for the nodes, instead of `workers`."),
            (
                "subnetServices",
                "An existing subnet for Services. Required for IPv6 with `subnetWorkers`.",
            ),
        ],
    ),
    (
        "v1alpha1.VPC",
        &[
            ("cidr", "The CIDR of a new VPC. Set either this or `id`."),
            ("id", "The ID of an existing VPC."),
            ("name", "The name of an existing VPC."),
            ("cloudRouter", "The Cloud Router of the existing VPC."),
            ("gatewayEndpoints", "AWS services that get a gateway endpoint, such as `s3`."),
        ],
    ),
    (
        "v1alpha1.VNet",
        &[
            ("cidr", "The CIDR of a new virtual network."),
            ("name", "The name of an existing virtual network."),
            ("resourceGroup", "The resource group of the existing virtual network."),
        ],
    ),
    (
        "v1alpha1.Zone",
        &[
            ("name", "A zone of the Shoot's region."),
            ("cidr", "The CIDR of this zone's node subnet."),
            ("workers", "The CIDR of the node subnet. It must lie within `spec.networking.nodes`."),
            ("public", "The CIDR of the subnet for public load balancers and the NAT gateway."),
            ("internal", "The CIDR of the subnet for internal load balancers."),
            ("workersSubnetID", "An existing node subnet, instead of `workers`."),
            (
                "publicSubnetID",
                "An existing subnet for public load balancers. Requires `workersSubnetID`.",
            ),
            (
                "internalSubnetID",
                "An existing subnet for internal load balancers. Requires `workersSubnetID`.",
            ),
            ("elasticIPAllocationID", "An existing Elastic IP for the NAT gateway."),
            ("workersVSwitchID", "The ID of an existing vSwitch, instead of `workers`."),
        ],
    ),
    (
        "v1alpha1.FlowLogs",
        &[
            ("aggregationInterval", "The interval over which flows are aggregated."),
            ("flowSampling", "The fraction of flows to log, from 0 to 1."),
            ("metadata", "The metadata to include in the logs."),
        ],
    ),
    (
        "v1alpha1.SubnetReference",
        &[
            ("name", "The name of the existing subnet."),
            (
                "podSecondaryRangeName",
                "The secondary range for pods. Required for IPv6 in `subnetWorkers`.",
            ),
        ],
    ),
    (
        "v1alpha1.IPv6Config",
        &[(
            "nodeSubnetId",
            "The ID of an existing IPv6 subnet for the nodes, instead of `nodeCIDR`.",
        )],
    ),
];
