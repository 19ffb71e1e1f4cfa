use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/kubernetes-skew",
    Static,
    Error,
    Fault,
    "A worker pool's Kubernetes version violates the version skew policy."
);

pub(in crate::check::rules) fn skew(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    control_plane: &str,
    at: Span,
    above: bool,
) -> FindingBuilder {
    let (pool, own, theirs) = (
        view.describe_pool(fault),
        messages::quoted(fault.value),
        messages::quoted(control_plane),
    );
    let (message, help) = if above {
        (
            format!(
                "{pool} has Kubernetes {own}, which is newer than the control plane ({theirs})"
            ),
            "upgrade the control plane first, or remove the pool's `kubernetes.version` to use \
             the control plane's version",
        )
    } else {
        (
            format!(
                "{pool} has Kubernetes {own}, more than three minor versions behind the control \
                 plane ({theirs})"
            ),
            "upgrade the pool first; a kubelet may be at most three minor versions older than the \
             control plane",
        )
    };
    ShootView::report(fault, message)
        .help(help)
        .also(at, "control plane version")
}

pub(in crate::check::rules) fn unreadable(fault: &ShootError<'_>) -> FindingBuilder {
    let message = if fault.value.is_empty() {
        "cpcap cannot compare the Shoot with the stored object without a Kubernetes version"
            .to_owned()
    } else {
        format!(
            "cannot compare Kubernetes version {}: one of the two versions is invalid",
            messages::quoted(fault.value)
        )
    };
    ShootView::report(fault, message).help("write full versions, such as `1.33.1`")
}
