use cpcap_base::message::Message;

use crate::rules::yaml::select_problems;
use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/bad-merge",
    summary: "The value of a merge key `<<` is not a map or a list of maps.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    check: Document(check),
    scope: Part,
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    // spiff templates contain many of these, so report only the first.
    let mut spiff = false;
    for problem in select_problems(view, &RULE) {
        if view.text.get(problem.span.range()).is_some_and(|raw| raw.starts_with("((")) {
            if !std::mem::replace(&mut spiff, true) {
                let message = "`(( … ))` is spiff's syntax, so this is an unrendered template \
                 and `<<` has no map to merge";
                reporter.report(FindingBuilder::new(problem.span, "", message).help(
                    "lint the rendered template, for example with `spiff merge FILE | cpcap lint \
                     -`",
                ));
            }
            continue;
        }
        let report = FindingBuilder::new(
            problem.span,
            "",
            Message::new("`<<` can only merge a map or a list of maps")
                .append(": kubectl rejects the document"),
        )
        .help(
            "point the alias at a map; to reuse any other value, write `key: *alias` without `<<`",
        );
        reporter.report(
            report.maybe_also(problem.related.filter(|key| *key != problem.span), "merged here"),
        );
    }
}
