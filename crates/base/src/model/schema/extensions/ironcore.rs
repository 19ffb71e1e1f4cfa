//! The configuration types of the ironcore extension.

pub const NAME: &str = "ironcore";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        "regionConfigs": List(&Object(&REGION_CONFIG)), Empty;
        /// The storage classes of Shoots.
        "storageClasses": Object(&STORAGE_CLASSES), Never;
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
    }

    REGION_CONFIG = "v1alpha1.RegionConfig" {
        "name": String, Never;
        "server": String, Never;
        "certificateAuthorityData": String, Never;
    }

    STORAGE_CLASSES = "v1alpha1.StorageClasses" {
        "default": Object(&STORAGE_CLASS), Unset;
        "additional": List(&Object(&STORAGE_CLASS)), Empty;
    }

    STORAGE_CLASS = "v1alpha1.StorageClass" {
        "name": String, Never;
        "type": String, Never;
    }

    INFRASTRUCTURE_CONFIG = "v1alpha1.InfrastructureConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "networkRef": Object(&V1_LOCAL_OBJECT_REFERENCE), Unset;
        "natPortsPerNetworkInterface": Int32, Unset;
        "networkPolicyRef": Raw, Unset;
    }

    V1_LOCAL_OBJECT_REFERENCE = "v1.LocalObjectReference" {
        "name": String, Empty;
    }

    CONTROL_PLANE_CONFIG = "v1alpha1.ControlPlaneConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Settings of the cloud-controller-manager.
        "cloudControllerManager": Object(&CLOUD_CONTROLLER_MANAGER_CONFIG), Unset;
    }

    CLOUD_CONTROLLER_MANAGER_CONFIG = "v1alpha1.CloudControllerManagerConfig" {
        /// Kubernetes feature gates for the cloud-controller-manager.
        "featureGates": Map(&Bool), Empty;
    }
}
