use cpcap_base::model::shape::{ExpectedType, Suspicion};
use cpcap_base::source::Span;

use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/null-entry",
    summary: "A list entry is null, typically a dash with nothing after it.",
    since: "0.1.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Object(check),
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    for entry in &view.item.suspicious {
        let decoded = match entry.kind {
            Suspicion::NullEntry(ExpectedType::Object) => "an empty object",
            Suspicion::NullEntry(ExpectedType::Map) => {
                "an empty map, meaning a flavor without capabilities"
            }
            Suspicion::NullEntry(ExpectedType::List) => "an empty list",
            Suspicion::NullEntry(ExpectedType::String) => "an empty string",
            _ => continue,
        };
        let span = tree.span(entry.node);
        // The span is empty, so point at the preceding dash.
        let dash = (span.start as usize).checked_sub(1).filter(|offset| {
            span.is_empty() && view.item.text.as_bytes().get(*offset) == Some(&b'-')
        });
        let span = dash.map_or(span, |offset| Span::new(offset, offset + 1));
        reporter.report(
            FindingBuilder::new(
                span,
                &entry.field,
                format!("this list entry is null, which the API server reads as {decoded}"),
            )
            .summary(format!("`{}` is null", entry.field))
            .help("remove the entry, or complete it"),
        );
    }
}
