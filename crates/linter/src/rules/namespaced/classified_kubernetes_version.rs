use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, NamespacedView, Reporter, messages, walk};

rule! {
    name: "namespaced/classified-kubernetes-version",
    summary: "A NamespacedCloudProfile sets the `classification` of a Kubernetes version.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Namespaced(check),
    scope: Part,
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    walk::kubernetes_versions(&view.prepared.profile, |path, version| {
        let Some(classification) = version.classification.value else {
            return;
        };
        reporter.report(
            FindingBuilder::new(
                version.classification.span,
                path.field("classification"),
                format!(
                    "Kubernetes version {} sets `classification`, but a NamespacedCloudProfile \
                     can override only the expiration date",
                    messages::quoted(*version.version)
                ),
            )
            .error(ErrorType::Forbidden)
            .value(classification)
            .help("remove `classification`; the entry needs only `version` and `expirationDate`")
            .removable(),
        );
    });
}
