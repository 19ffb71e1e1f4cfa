//! The configuration types of the kubevirt extension.

pub const NAME: &str = "kubevirt";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        /// Provider-specific properties of machine types.
        "machineTypes": List(&Object(&MACHINE_TYPE)), Empty;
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
        "sourceURL": String, Never;
    }

    MACHINE_TYPE = "v1alpha1.MachineType" {
        /// The machine type name in `spec.machineTypes`.
        "name": String, Never;
        "limits": Raw, Unset;
    }
}
