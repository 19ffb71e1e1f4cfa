use crate::check::rules::{Report, ShootView};
use crate::gardener::shoot::{Fault, Missing};

rule!(
    "shoot/missing-value",
    Static,
    Error,
    Fault,
    "A required Shoot field is not set."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &Fault<'_>,
    what: Missing,
) -> Report {
    let (what, help) = match what {
        Missing::KubernetesVersion => (
            "the Kubernetes version",
            "use a version listed in the profile, such as `version: 1.33.1`",
        ),
        Missing::Region => ("the region", "use a region listed in the profile"),
        Missing::ProviderType => ("the provider type", "write the `type` of the profile"),
        Missing::MachineType => (
            "the machine type",
            "use a machine type listed in the profile",
        ),
        Missing::Image => ("the machine image", "use an image listed in the profile"),
        Missing::ImageName => (
            "the machine image name",
            "set the image name; it is not defaulted when a full version is given",
        ),
        Missing::ImageVersion => (
            "the machine image version",
            "write a version of the image, exactly as in the profile",
        ),
        Missing::VolumeName => (
            "the volume name",
            "give it a short name; a root volume needs none",
        ),
        Missing::Volume => (
            "the root volume (required with data volumes)",
            "add `volume: {size: 50Gi}` with a volume type listed in the profile",
        ),
        Missing::TaintEffect => (
            "the taint effect",
            "write `NoSchedule`, `PreferNoSchedule` or `NoExecute`",
        ),
        Missing::RuntimeType => (
            "the container runtime type",
            "use a container runtime that the image version supports",
        ),
        Missing::SysctlValue => ("the sysctl value", "write a value, or remove the entry"),
    };
    let owner = if fault.worker.is_some() {
        format!(" of {}", view.pool(fault))
    } else {
        String::new()
    };
    ShootView::report(fault, format!("{what}{owner} is missing")).help(help)
}
