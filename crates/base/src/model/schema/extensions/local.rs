//! The configuration types of the local extension.

pub const NAME: &str = "local";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        "loadBalancer": Object(&LOAD_BALANCER), Never;
    }

    LOAD_BALANCER = "v1alpha1.LoadBalancer" {
        "image": String, Never;
    }

    MACHINE_IMAGE_FLAVOR = "v1alpha1.MachineImageFlavor" {
        /// The provider's image name or path.
        "image": String, Never;
        "capabilities": Map(&List(&String)), Empty;
    }

    MACHINE_IMAGE_VERSION = "v1alpha1.MachineImageVersion" {
        /// The version, exactly as written in `spec.machineImages`.
        "version": String, Never;
        /// The provider's image name or path.
        "image": String, Empty;
        "capabilityFlavors": List(&Object(&MACHINE_IMAGE_FLAVOR)), Never;
    }

    MACHINE_IMAGES = "v1alpha1.MachineImages" {
        /// The image name in `spec.machineImages`.
        "name": String, Never;
        /// The versions of the image.
        "versions": List(&Object(&MACHINE_IMAGE_VERSION)), Never;
    }
}
