use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_base::secrets::mask_key;
use cpcap_base::source::Span;
use cpcap_base::yaml::ProblemKind;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter, messages};

rule! {
    name: "yaml/late-merge-key",
    summary: "A merge key `<<` comes after an explicit key, so kubectl overwrites the explicit value.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    invalidates: DroppedValue,
    check: Document(check),
    scope: Part,
}

/// Maximum number of keys listed.
const NAMED: usize = 3;

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    for problem in select_problems(view, &RULE) {
        let ProblemKind::LateMerge { keys } = &problem.kind else {
            continue;
        };
        reporter.report(describe(problem.span, keys, problem.related, "kubectl"));
    }
}

/// Reports a merge key in the input of a renderer.
pub(crate) fn report_in_input(span: Span, keys: &[String], first: Option<Span>) -> FindingBuilder {
    describe(span, keys, first, "the renderer").severity(Severity::Warning)
}

fn describe(span: Span, keys: &[String], first: Option<Span>, reader: &str) -> FindingBuilder {
    let keys: Vec<String> = keys.iter().map(|key| mask_key(key)).collect();
    let key_list = messages::quoted_short_list(keys.iter().map(String::as_str), NAMED);
    let message = format!(
        "the merge key `<<` comes after {key_list}, so {reader} overwrites your explicit values"
    );
    FindingBuilder::new(span, "", Message::new(message).explain("Other YAML parsers keep them"))
        .help("move `<<` to the top of the map, so that the explicit keys win everywhere")
        .maybe_also(first, "the merge overrides this key")
}
