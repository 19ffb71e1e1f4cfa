//! The configuration types of the ionos extension.

pub const NAME: &str = "ionos";

api_types! {
    CLOUD_PROFILE_CONFIG = "v1alpha1.CloudProfileConfig" {
        "kind": String, Empty;
        "apiVersion": String, Empty;
        "regions": List(&Object(&REGION_SPEC)), Never;
        /// Maps each version and flavor in `spec.machineImages` to a provider image.
        "machineImages": List(&Object(&MACHINE_IMAGES)), Never;
        "defaultClassStoragePolicyName": String, Never;
        "machineTypeOptions": List(&Raw), Empty;
        "dockerDaemonOptions": Raw, Unset;
    }

    REGION_SPEC = "v1alpha1.RegionSpec" {
        "name": String, Never;
        "machineImages": List(&Object(&MACHINE_IMAGES)), Empty;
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
        "imageName": String, Never;
    }
}
