use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;
use cpcap_base::model::name::qualified_name_faults;

use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/malformed-finalizer",
    summary: "A finalizer has an invalid name.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for finalizer in view.item.object.meta.more().finalizers.iter() {
        for problem in qualified_name_faults(finalizer.value) {
            let message = if finalizer.value.is_empty() {
                format!("the finalizer {problem}")
            } else {
                format!("the finalizer `{}` {problem}", finalizer.value)
            };
            reporter.report(
                FindingBuilder::new(
                    finalizer.span,
                    "metadata.finalizers",
                    Message::new(message).append(": the API server rejects the object"),
                )
                .error(ErrorType::Invalid)
                .value(finalizer.value)
                .help(
                    "remove the finalizer, or write it as `prefix/name`. Finalizers are set by \
                     controllers and rarely belong in a manifest",
                ),
            );
        }
    }
}
