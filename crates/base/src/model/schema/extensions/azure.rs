//! The configuration types of the azure extension.

pub const NAME: &str = "azure";

api_types! {
    CAPACITY_RESERVATION = "v1alpha1.CapacityReservation" {
        "capacityReservationGroupID": String, Unset;
    }

    CLOUD_CONFIGURATION = "v1alpha1.CloudConfiguration" {
        /// The name of the cloud, such as AzurePublic.
        "name": String, Empty;
    }

    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The number of update domains in each region.
        "countUpdateDomains": List(&Object(&DOMAIN_COUNT)), Never;
        /// The number of fault domains in each region.
        "countFaultDomains": List(&Object(&DOMAIN_COUNT)), Never;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        /// Provider-specific properties of machine types.
        "machineTypes": List(&Object(&MACHINE_TYPE)), Empty;
        /// The cloud instance to use.
        "cloudConfiguration": Object(&CLOUD_CONFIGURATION), Unset;
    }

    DATA_VOLUME = "v1alpha1.DataVolume" {
        "name": String, Never;
        "imageRef": Object(&IMAGE), Unset;
    }

    DIAGNOSTICS_PROFILE = "v1alpha1.DiagnosticsProfile" {
        "enabled": Bool, Empty;
        "storageURI": String, Unset;
    }

    DOMAIN_COUNT = "v1alpha1.DomainCount" {
        "region": String, Never;
        /// The number of domains in the region.
        "count": Int32, Never;
    }

    IMAGE = "v1alpha1.Image" {
        "urn": String, Unset;
        "id": String, Unset;
        "communityGalleryImageID": String, Unset;
        "sharedGalleryImageID": String, Unset;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        /// Whether to skip accepting the marketplace agreement.
        "skipMarketplaceAgreement": Bool, Unset;
        "capabilities": Map(&List(&String)), Empty;
        /// The URN of a marketplace image.
        "urn": String, Unset;
        /// The ID of the image.
        "id": String, Unset;
        /// The ID of an image in a community gallery.
        "communityGalleryImageID": String, Unset;
        /// The ID of an image in a shared gallery.
        "sharedGalleryImageID": String, Unset;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// Whether to skip accepting the marketplace agreement.
        "skipMarketplaceAgreement": Bool, Unset;
        /// Whether the image supports accelerated networking.
        "acceleratedNetworking": Bool, Unset;
        "architecture": String, Unset;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Empty;
        /// The URN of a marketplace image.
        "urn": String, Unset;
        /// The ID of the image.
        "id": String, Unset;
        /// The ID of an image in a community gallery.
        "communityGalleryImageID": String, Unset;
        /// The ID of an image in a shared gallery.
        "sharedGalleryImageID": String, Unset;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }

    MACHINE_TYPE = "v1alpha1.MachineType" {
        /// The machine type name in `spec.machineTypes`.
        "name": String, Never;
        /// Whether the machine type supports accelerated networking.
        "acceleratedNetworking": Bool, Unset;
    }

    NODE_TEMPLATE = "v1alpha1.NodeTemplate" {
        "capacity": Map(&Quantity), Never;
        "virtualCapacity": Map(&Quantity), Empty;
    }

    VOLUME = "v1alpha1.Volume" {
        "caching": String, Unset, &["None", "ReadOnly", "ReadWrite"];
        /// The disk controller of the virtual machine.
        "diskControllerType": String, Unset, &["SCSI", "NVMe"];
    }

    WORKER_CONFIG = "v1alpha1.WorkerConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// The capacity of a node, for scaling the pool up from zero.
        "nodeTemplate": Object(&NODE_TEMPLATE), Unset;
        "diagnosticsProfile": Object(&DIAGNOSTICS_PROFILE), Unset;
        /// Provider-specific settings for the pool's disks.
        "volume": Object(&VOLUME), Unset;
        /// Settings for the pool's `dataVolumes`, matched by name.
        "dataVolumes": List(&Object(&DATA_VOLUME)), Empty;
        /// The reserved capacity that the machines use.
        "capacityReservation": Object(&CAPACITY_RESERVATION), Unset;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// An existing Azure resource group.
        "resourceGroup": Object(&RESOURCE_GROUP), Unset;
        /// The networks that the provider extension creates or reuses.
        "networks": Object(&NETWORK_CONFIG), Never;
        /// A managed identity for the nodes.
        "identity": Object(&IDENTITY_CONFIG), Unset;
        /// Whether the Shoot uses availability zones.
        "zoned": Bool, Empty;
    }

    RESOURCE_GROUP = "v1alpha1.ResourceGroup" {
        "name": String, Never;
    }

    NETWORK_CONFIG = "v1alpha1.NetworkConfig" {
        /// The virtual network to create or reuse.
        "vnet": Object(&V_NET), Never;
        /// The CIDR of the node subnet.
        "workers": String, Unset;
        /// A NAT gateway for outbound traffic.
        "natGateway": Object(&NAT_GATEWAY_CONFIG), Unset;
        /// Azure service endpoints of the node subnet.
        "serviceEndpoints": List(&String), Empty;
        /// One subnet for each zone, instead of `workers`.
        "zones": List(&Object(&ZONE)), Empty;
        /// An existing subnet for the nodes, instead of `workers` or `zones`.
        "subnet": Object(&SUBNET_REFERENCE), Unset;
    }

    SUBNET_REFERENCE = "v1alpha1.SubnetReference" {
        /// The name of the existing subnet.
        "name": String, Never;
    }

    V_NET = "v1alpha1.VNet" {
        /// The name of an existing virtual network.
        "name": String, Unset;
        /// The resource group of the existing virtual network.
        "resourceGroup": String, Unset;
        /// The CIDR of a new virtual network.
        "cidr": String, Unset;
        "ddosProtectionPlanID": String, Unset;
    }

    NAT_GATEWAY_CONFIG = "v1alpha1.NatGatewayConfig" {
        "enabled": Bool, Never;
        "idleConnectionTimeoutMinutes": Int32, Unset;
        "zone": Int32, Unset;
        "sku": String, Unset;
        "ipAddresses": List(&Object(&PUBLIC_IP_REFERENCE)), Empty;
    }

    PUBLIC_IP_REFERENCE = "v1alpha1.PublicIPReference" {
        "name": String, Never;
        "resourceGroup": String, Never;
        "zone": Int32, Unset;
    }

    ZONE = "v1alpha1.Zone" {
        /// A zone of the Shoot's region.
        "name": Int32, Never;
        /// The CIDR of this zone's node subnet.
        "cidr": String, Never;
        "serviceEndpoints": List(&String), Empty;
        "natGateway": Object(&ZONED_NAT_GATEWAY_CONFIG), Unset;
    }

    ZONED_NAT_GATEWAY_CONFIG = "v1alpha1.ZonedNatGatewayConfig" {
        "enabled": Bool, Never;
        "idleConnectionTimeoutMinutes": Int32, Unset;
        "sku": String, Unset;
        "ipAddresses": List(&Object(&ZONED_PUBLIC_IP_REFERENCE)), Empty;
    }

    ZONED_PUBLIC_IP_REFERENCE = "v1alpha1.ZonedPublicIPReference" {
        "name": String, Never;
        "resourceGroup": String, Never;
    }

    IDENTITY_CONFIG = "v1alpha1.IdentityConfig" {
        "name": String, Never;
        "resourceGroup": String, Never;
        "acrAccess": Bool, Unset;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
        /// Settings of the managed storage classes and CSI drivers.
        "storage": Object(&STORAGE), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
    }

    STORAGE = "v1alpha1.Storage" {
        "managedDefaultStorageClass": Bool, Unset;
        "managedDefaultVolumeSnapshotClass": Bool, Unset;
    }
}
