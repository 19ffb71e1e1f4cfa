use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::annotation_key_faults;

use crate::rules::metadata::{KEY_HELP, report_twice_on_update};
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/malformed-annotation",
    summary: "An annotation has an invalid key.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for (key, _) in view.item.object.meta.more().annotations.iter() {
        for problem in annotation_key_faults(key.value) {
            let report = FindingBuilder::new(
                key.span,
                "metadata.annotations",
                format!("the annotation key `{}` {problem}", key.value),
            )
            .error(ErrorType::Invalid)
            .value(key.value)
            .help(KEY_HELP);
            report_twice_on_update(view, reporter, report);
        }
    }
}
