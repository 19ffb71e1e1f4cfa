use cpcap_analysis::landscape::separators;
use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::source::Span;
use cpcap_base::text::detect_newline;

use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/missing-separator",
    summary: "The `---` separator between two manifests is missing.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    if view.templated {
        return;
    }
    let starts = separators::unseparated_manifests(view.document, view.text);
    let Some((first, rest)) = starts.split_first() else {
        return;
    };
    let separator = format!("---{}", detect_newline(view.text));
    let edits = starts
        .iter()
        .map(|manifest| Edit { span: Span::at(manifest.start), text: separator.clone() })
        .collect();
    let mut report = FindingBuilder::new(
        first.key,
        "",
        Message::new("a second manifest begins here without a separator").append(
            ": kubectl reads both as one object and keeps the last value of each duplicate key",
        ),
    )
    .help("add a `---` line between the two manifests")
    .also(first.earlier, "the first manifest begins here")
    .safe_fix("insert the separator", edits);
    for manifest in rest {
        report = report.also(manifest.key, "another manifest begins here");
    }
    reporter.report(report);
}
