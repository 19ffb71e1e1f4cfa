use crate::base::source::Span;
use crate::check::rules::shoot::images;
use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unmet-kubelet-constraint",
    Admission,
    Error,
    Fault,
    "A worker pool's image version does not support the pool's Kubernetes version."
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    version: usize,
    kubelet: &str,
    at: Span,
) -> Option<FindingBuilder> {
    let catalog = view.catalog()?;
    let version = catalog.version_at(version);
    let constraint = version.version.kubelet_version_constraint;
    let follows = view
        .worker(fault)
        .is_some_and(|worker| worker.kubernetes_version().is_none());
    let owner = if follows {
        "the pool inherits the control plane's version,"
    } else {
        "the pool has"
    };
    let message = format!(
        "{} cannot use version {} of image {}: the image requires kubelet {}, but {owner} \
         Kubernetes {}",
        view.describe_pool(fault),
        messages::quoted(fault.value),
        messages::quoted(*version.image.name),
        messages::quoted(constraint.unwrap_or_default()),
        messages::quoted(kubelet)
    );
    let compatible: Vec<String> = images::compatible_versions(view, fault, version.image_index)
        .take(6)
        .collect();
    let help = if compatible.is_empty() {
        "no version of the image is compatible: choose a different image or Kubernetes version"
            .to_owned()
    } else {
        format!(
            "compatible versions: {}",
            messages::quoted_short_list(compatible.iter().map(String::as_str), 5)
        )
    };
    let report = ShootView::report(fault, message)
        .help(help)
        .also(at, "the Kubernetes version");
    Some(view.label_in_profile(report, constraint.span, "the constraint"))
}
