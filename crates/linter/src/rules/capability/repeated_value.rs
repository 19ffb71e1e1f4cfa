use std::collections::HashMap;

use cpcap_edit::remove_list_item;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, paths};

rule! {
    name: "capability/repeated-value",
    summary: "A capability lists the same value twice.",
    since: "0.1.0",
    origin: Documented,
    severity: Warning,
    verdict: Remark,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for definition in view.vocabulary.definitions() {
        let path = paths::MACHINE_CAPABILITIES.field(*definition.name);
        let mut first = HashMap::new();
        let spans: Vec<_> = definition.values.iter().map(|value| value.span).collect();
        for (index, value) in definition.values.iter().enumerate() {
            let earlier = *first.entry(value.value).or_insert(value.span);
            if earlier == value.span {
                continue;
            }
            let report = FindingBuilder::new(
                value.span,
                path.index(index),
                format!(
                    "the definition of {} lists value {} twice: values must be unique, and only \
                     the first position counts for preference",
                    messages::quoted(*definition.name),
                    messages::quoted(value.value)
                ),
            )
            .value(value.value)
            .also(earlier, "first listed here")
            .help("remove the duplicate value");
            let edit = remove_list_item(view.item.text, &spans, index);
            reporter.report(report.maybe_safe_fix("remove the repeated value", edit));
        }
    }
}
