//! Field descriptions for `providerConfig`. A field name has the same meaning in all providers.

use super::TypeDescriptions;

pub(super) static FIELDS: &[TypeDescriptions] = &[
    (
        "v1alpha1.CloudProfileConfig",
        &[
            (
                "machineImages",
                "Maps each version and flavor in `spec.machineImages` to a provider image.",
            ),
            ("machineTypes", "Provider-specific properties of machine types."),
            ("countUpdateDomains", "The number of update domains in each region."),
            ("countFaultDomains", "The number of fault domains in each region."),
            ("cloudConfiguration", "The cloud instance to use."),
            ("constraints", "The options available to Shoots."),
            ("dnsServers", "The DNS servers for Shoot networks."),
            ("dhcpDomain", "The DHCP domain of the nodes."),
            ("keystoneURL", "The Keystone URL for all regions."),
            ("keystoneURLs", "The Keystone URL for each region."),
            ("keystoneCACert", "The CA certificate (PEM) for Keystone."),
            ("keystoneForceInsecure", "Whether to skip TLS verification for Keystone."),
            ("requestTimeout", "The timeout for API requests."),
            ("rescanBlockStorageOnResize", "Whether to rescan a block device after resizing it."),
            ("ignoreVolumeAZ", "Whether the zones of volumes are ignored."),
            ("nodeVolumeAttachLimit", "The maximum number of volumes attached to a node."),
            ("useSNAT", "Whether routers use source NAT."),
            ("serverGroupPolicies", "The server group policies available to worker pools."),
            ("resolvConfOptions", "Options for /etc/resolv.conf of nodes."),
            ("storageClasses", "The storage classes of Shoots."),
        ],
    ),
    (
        "v1alpha1.MachineImages",
        &[
            ("name", "The image name in `spec.machineImages`."),
            ("versions", "The versions of the image."),
        ],
    ),
    (
        "v1alpha1.MachineImageVersion",
        &[
            ("version", "The version, exactly as written in `spec.machineImages`."),
            ("image", "The provider's image name or path."),
            ("regions", "The image ID in each region."),
            ("urn", "The URN of a marketplace image."),
            ("id", "The ID of the image."),
            ("communityGalleryImageID", "The ID of an image in a community gallery."),
            ("sharedGalleryImageID", "The ID of an image in a shared gallery."),
            ("acceleratedNetworking", "Whether the image supports accelerated networking."),
            ("skipMarketplaceAgreement", "Whether to skip accepting the marketplace agreement."),
        ],
    ),
    (
        "v1alpha1.MachineImageFlavor",
        &[
            ("image", "The provider's image name or path."),
            ("urn", "The URN of a marketplace image."),
            ("id", "The ID of the image."),
            ("communityGalleryImageID", "The ID of an image in a community gallery."),
            ("sharedGalleryImageID", "The ID of an image in a shared gallery."),
            ("skipMarketplaceAgreement", "Whether to skip accepting the marketplace agreement."),
        ],
    ),
    (
        "v1alpha1.RegionAMIMapping",
        &[("name", "The name of the region."), ("ami", "The ID of the AMI in the region.")],
    ),
    (
        "v1alpha1.RegionIDMapping",
        &[("name", "The name of the region."), ("id", "The ID of the image in the region.")],
    ),
    (
        "v1alpha1.MachineType",
        &[
            ("name", "The machine type name in `spec.machineTypes`."),
            ("acceleratedNetworking", "Whether the machine type supports accelerated networking."),
        ],
    ),
    ("v1alpha1.CloudConfiguration", &[("name", "The name of the cloud, such as AzurePublic.")]),
    ("v1alpha1.DomainCount", &[("count", "The number of domains in the region.")]),
    (
        "v1alpha1.Constraints",
        &[
            ("floatingPools", "The floating pools that Shoots may use."),
            ("loadBalancerProviders", "The load balancer providers that Shoots may use."),
        ],
    ),
    (
        "v1alpha1.FloatingPool",
        &[
            ("name", "The name of the pool, or a pattern with `*`."),
            ("domain", "The domain in which the pool can be used."),
            ("defaultFloatingSubnet", "The default floating subnet."),
            (
                "nonConstraining",
                "Whether a pool without a region or domain can be used in addition to more \
                 specific ones.",
            ),
            ("loadBalancerClasses", "The load balancer classes of the pool."),
        ],
    ),
    (
        "v1alpha1.KeyStoneURL",
        &[
            ("url", "The Keystone URL for the region."),
            ("caCert", "The CA certificate (PEM) for Keystone."),
        ],
    ),
    (
        "v1alpha1.LoadBalancerClass",
        &[
            ("name", "The name of the class."),
            ("purpose", "The purpose of the class: default, private or vpn."),
            ("floatingSubnetID", "The ID of the floating subnet."),
            ("floatingSubnetTags", "The tags of the floating subnet."),
            ("floatingSubnetName", "The name of the floating subnet."),
            ("floatingNetworkID", "The ID of the floating network."),
            ("subnetID", "The ID of the local subnet."),
        ],
    ),
    ("v1alpha1.LoadBalancerProvider", &[("name", "The name of the load balancer provider.")]),
    (
        "v1alpha1.StorageClassDefinition",
        &[
            ("name", "The name of the storage class."),
            ("default", "Whether it is the default."),
            ("provisioner", "The volume provisioner."),
            ("parameters", "Parameters for the provisioner."),
            ("annotations", "Annotations of the storage class."),
            ("labels", "Labels of the storage class."),
            ("reclaimPolicy", "The reclaim policy for released volumes."),
            ("volumeBindingMode", "When volumes are provisioned and bound."),
        ],
    ),
];
