use crate::base::message::Message;
use crate::base::yaml::ProblemKind;
use crate::linter::rules::yaml::select_problems;
use crate::linter::rules::{DocumentView, FindingBuilder, Reporter, messages};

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
        let key_list = messages::quoted_short_list(keys.iter().map(String::as_str), NAMED);
        let report = FindingBuilder::new(
            problem.span,
            "",
            Message::new(format!(
                "the merge key `<<` comes after {key_list}, so kubectl overwrites your explicit \
                 values"
            ))
            .explain("Other YAML parsers keep them"),
        )
        .help("move `<<` to the top of the map, so that the explicit keys win everywhere");
        reporter.report(report.maybe_also(problem.related, "the merge overrides this key"));
    }
}
