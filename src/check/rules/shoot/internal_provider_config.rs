use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/internal-provider-config",
    Admission,
    Error,
    Fault,
    "A provider-specific section of a Shoot uses an internal API version."
);

pub(in crate::check::rules) fn report(fault: &ShootError<'_>) -> FindingBuilder {
    let message = format!(
        "{} is an internal API version",
        messages::quoted(fault.value)
    );

    ShootView::report(fault, message)
        .help("write a version that the provider extension publishes, such as `v1alpha1`")
}
