use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::check::rules::{FindingBuilder, NamespacedView, Reporter, messages};

rule!(
    "namespaced/classified-kubernetes-version",
    Static,
    Error,
    Namespaced(check),
    "A NamespacedCloudProfile sets the `classification` of a Kubernetes version.",
    Part
);

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    let kubernetes = spec.field("kubernetes");
    let list = kubernetes.field("versions");
    for (index, version) in view.prepared.profile.kubernetes_versions.iter().enumerate() {
        let Some(classification) = version.classification.value else {
            continue;
        };
        reporter.report(
            FindingBuilder::new(
                version.classification.span,
                list.index(index).field("classification"),
                format!(
                    "Kubernetes version {} sets `classification`, but a NamespacedCloudProfile \
                     can override only the expiration date",
                    messages::quoted(*version.version)
                ),
            )
            .error(ErrorType::Forbidden)
            .value(classification)
            .help("remove `classification`; the entry needs only `version` and `expirationDate`"),
        );
    }
}
