use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::label_faults;

use crate::rules::metadata::add_lowercase_fix;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/malformed-namespace",
    summary: "`metadata.namespace` is not a lower-case DNS label.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let namespace = view.item.object.meta.namespace;
    if !view.item.object.kind.namespaced() || namespace.is_empty() {
        return;
    }
    for problem in label_faults(*namespace) {
        let report = FindingBuilder::new(
            namespace.span,
            "metadata.namespace",
            format!("the namespace `{}` {problem}", *namespace),
        )
        .error(ErrorType::Invalid)
        .value(*namespace)
        .help(
            "use the namespace of the project: at most 63 lower-case letters, digits and `-`, \
             starting and ending with a letter or digit",
        );
        let is_valid = |name: &str| label_faults(name).is_empty();
        reporter.report(add_lowercase_fix(report, view, namespace, is_valid));
    }
}
