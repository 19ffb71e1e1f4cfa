use cpcap_base::model::shape::ShapeKind;

use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/number-out-of-range",
    summary: "An integer is out of range for its field.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    for problem in select_problems(view, &RULE) {
        let ShapeKind::OutOfRange { range: (min, max) } = problem.kind else {
            continue;
        };
        let raw = tree.raw(tree.target(problem.node), text);
        let message = format!("{raw} is out of range");
        reporter.report(
            FindingBuilder::new(problem.span, &problem.field, message)
                .value(raw)
                .help(format!("write a number from {min} to {max}")),
        );
    }
}
