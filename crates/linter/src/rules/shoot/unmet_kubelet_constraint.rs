//! Decided by [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_runtime`].

use cpcap_base::source::Span;

use crate::rules::shoot::images;
use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unmet-kubelet-constraint",
    summary: "A worker pool's image version does not support the pool's Kubernetes version.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
}

pub(crate) fn report(
    view: &ErrorView<'_>,
    version: usize,
    kubelet: &str,
    span: Span,
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let version = catalog.version_at(version);
    let constraint = version.version.kubelet_version_constraint;
    let follows = view.pool().is_some_and(|worker| worker.kubernetes_version().is_none());
    let owner =
        if follows { "the pool inherits the control plane's version," } else { "the pool has" };
    let message = format!(
        "{} cannot use version {} of image {}: the image requires kubelet {}, but {owner} \
         Kubernetes {}",
        view.describe_pool(),
        view.quoted_value(),
        messages::quoted(*version.image.name),
        messages::quoted(constraint.unwrap_or_default()),
        messages::quoted(kubelet)
    );
    let help = images::describe_compatible_versions(
        view,
        version.image_index,
        "no version of the image is compatible: choose a different image or Kubernetes version",
    );
    let report = view.report(message).help(help).also(span, "the Kubernetes version");
    Some(view.label_in_profile(report, constraint.span, "the constraint"))
}
