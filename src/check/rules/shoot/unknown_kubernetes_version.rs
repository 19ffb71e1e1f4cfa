use crate::check::rules::shoot::versions;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-kubernetes-version",
    Admission,
    Error,
    Fault,
    "A Shoot uses a Kubernetes version that is not in the profile.",
    reads: Lookup { spec: &["spec.kubernetes"], pool: &["kubernetes"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    supported: &[&str],
    preview: &[&str],
) -> FindingBuilder {
    let owner = if fault.worker.is_some() {
        format!(" of {}", view.describe_pool(fault))
    } else {
        String::new()
    };
    let message = format!(
        "{} does not have the Kubernetes version {}{owner}",
        view.profile_name(),
        messages::quoted(fault.value)
    );
    let intended = messages::unique_closest_match(fault.value, supported.iter().copied());
    let help = versions::describe_available(supported, preview);
    let report = ShootView::report(fault, message)
        .help(format!("{}{help}", messages::did_you_mean(intended)));
    view.suggest_value(report, fault, intended)
}

pub(in crate::check::rules) fn unreadable(fault: &ShootError<'_>) -> FindingBuilder {
    let message = format!(
        "{} is not a version, so cpcap did not check the worker pools",
        messages::quoted(fault.value)
    );
    ShootView::report(fault, message).help("write a full version, such as `1.33.1`")
}
