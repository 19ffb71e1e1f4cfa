use cpcap_base::finding::ErrorType;
use cpcap_base::model::name::{label_value_faults, qualified_name_faults};

use crate::rules::metadata::{KEY_HELP, report_twice_on_update};
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/malformed-label",
    summary: "A label has an invalid key or value.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    for (key, value) in view.item.object.meta.more().labels.iter() {
        for problem in qualified_name_faults(key.value) {
            let report = FindingBuilder::new(
                key.span,
                "metadata.labels",
                format!("the label key `{}` {problem}", key.value),
            )
            .error(ErrorType::Invalid)
            .value(key.value)
            .help(KEY_HELP);
            report_twice_on_update(view, reporter, report);
        }
        for problem in label_value_faults(value.value) {
            let report = FindingBuilder::new(
                value.span,
                "metadata.labels",
                format!("the label value `{}` {problem}", value.value),
            )
            .error(ErrorType::Invalid)
            .value(value.value)
            .help(
                "use at most 63 letters, digits, `-`, `_` and `.`, starting and ending with a \
                 letter or digit; put other text into an annotation",
            );
            report_twice_on_update(view, reporter, report);
        }
    }
}
