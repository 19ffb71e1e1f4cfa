use cpcap_base::finding::ErrorType;

use crate::rules::metadata::uses_generic_validation;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/missing-namespace",
    summary: "A NamespacedCloudProfile has no namespace.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let meta = &view.item.object.meta;
    if !uses_generic_validation(view)
        || !view.item.object.kind.namespaced()
        || !meta.namespace.is_empty()
    {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            meta.namespace.span,
            "metadata.namespace",
            format!(
                "the {} has no namespace, so kubectl uses its current namespace, which may not \
                 belong to a project",
                view.item.object.kind.as_str()
            ),
        )
        .error(ErrorType::Required)
        .help("set `metadata.namespace` to the project's namespace, such as `garden-my-project`"),
    );
}
