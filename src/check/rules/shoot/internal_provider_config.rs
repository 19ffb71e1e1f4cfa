use crate::check::rules::{Report, ShootView, messages};
use crate::gardener::shoot::Fault;

rule!(
    "shoot/internal-provider-config",
    Admission,
    Error,
    Fault,
    "A `providerConfig` uses an internal API version."
);

pub(in crate::check::rules) fn report(fault: &Fault<'_>) -> Report {
    let message = format!(
        "{} is an internal API version",
        messages::quoted(fault.value)
    );

    ShootView::report(fault, message)
        .help("write a version that the provider extension publishes, such as `v1alpha1`")
}
