//! Decided by:
//!
//! - [`cpcap_gardener::shoot::versions::validate_version_skew`]
//! - [`cpcap_gardener::shoot::versions::update::KubernetesVersionChange::validate`]

use cpcap_base::source::Span;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/kubernetes-skew",
    summary: "A worker pool's Kubernetes version violates the version skew policy.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    control_plane: &str,
    span: Span,
    above: bool,
) -> FindingBuilder {
    let pool = view.describe_pool();
    let version = view.quoted_value();
    let control_plane = messages::quoted(control_plane);
    let (message, help) = if above {
        (
            format!(
                "{pool} has Kubernetes {version}, which is newer than the control plane \
                 ({control_plane})"
            ),
            "upgrade the control plane first, or remove the pool's `kubernetes.version` to use \
             the control plane's version",
        )
    } else {
        (
            format!(
                "{pool} has Kubernetes {version}, more than three minor versions behind the control \
                 plane ({control_plane})"
            ),
            "upgrade the pool first; a kubelet may be at most three minor versions older than the \
             control plane",
        )
    };
    view.report(message).help(help).also(span, "control plane version")
}

pub(crate) fn report_incomparable(view: &ErrorView<'_>) -> FindingBuilder {
    let message = if view.value().is_empty() {
        "cpcap cannot compare the Shoot with the live object without a Kubernetes version"
            .to_owned()
    } else {
        format!(
            "cannot compare Kubernetes version {}: one of the two versions is invalid",
            view.quoted_value()
        )
    };
    view.report(message).help("write full versions, such as `1.33.1`")
}
