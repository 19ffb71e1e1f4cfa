use cpcap_base::finding::ErrorType;

use crate::rules::metadata::uses_generic_validation;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/missing-name",
    summary: "`metadata.name` is missing or empty.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let meta = &view.item.object.meta;
    if !uses_generic_validation(view) || !meta.name.is_empty() {
        return;
    }
    let kind = view.item.object.kind.as_str();
    let report = if meta.more().generate_name.is_empty() {
        FindingBuilder::new(
            meta.name.span,
            "metadata.name",
            format!("the {kind} has no name, so the API server rejects it"),
        )
        .help("set `metadata.name`")
    } else {
        FindingBuilder::new(
            meta.name.span,
            "metadata.name",
            format!(
                "the {kind} has no name: `generateName` works only with create requests, not \
                 with `kubectl apply`"
            ),
        )
        .also(meta.more().generate_name.span, "`generateName` does not replace `name`")
        .help("set `metadata.name` instead of `generateName`")
    };
    reporter.report(report.error(ErrorType::Required));
}
