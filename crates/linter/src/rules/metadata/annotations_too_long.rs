use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;

use crate::rules::metadata::report_twice_on_update;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/annotations-too-long",
    summary: "An object's annotations exceed 256 KiB in total.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
}

/// The limit for all keys and values together, in bytes.
const MAX_TOTAL_BYTES: usize = 256 << 10;
/// The annotation that client-side apply writes: a copy of the whole object.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let annotations = &view.item.object.meta.more().annotations;
    let size = |(key, value): &(Spanned<&str>, Spanned<&str>)| key.len() + value.len();
    let total: usize = annotations.iter().map(size).sum();
    if total <= MAX_TOTAL_BYTES {
        return;
    }
    let mut report = FindingBuilder::new(
        annotations.span,
        "metadata.annotations",
        format!(
            "the annotations total {total} bytes, which exceeds the limit of {MAX_TOTAL_BYTES}"
        ),
    )
    .error(ErrorType::TooLong);
    if let Some(largest) = annotations.iter().max_by_key(|entry| size(entry)) {
        report = report
            .also(largest.0.span, format!("the largest annotation has {} bytes", size(largest)))
            .help(if largest.0.value == LAST_APPLIED {
                "remove this annotation and use server-side apply (`kubectl apply \
                 --server-side`), which keeps no copy of the object"
            } else {
                "keep large data in a ConfigMap or outside of the cluster"
            });
    }
    report_twice_on_update(view, reporter, report);
}
