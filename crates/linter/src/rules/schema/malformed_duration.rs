use cpcap_base::model::duration::DurationError;
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::yaml::NodeValue;

use crate::rules::schema::location::{substring_span, unquoted_span};
use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter, edit};

rule! {
    name: "schema/malformed-duration",
    summary: "A duration field has an invalid value.",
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
        let (ShapeKind::Duration(error), NodeValue::String(value)) =
            (&problem.kind, tree.value(problem.node))
        else {
            continue;
        };
        let range = match error {
            DurationError::NoNumber { at } | DurationError::UnknownUnit { at, .. } => {
                *at..value.len()
            }
            DurationError::NoUnit { .. } | DurationError::Empty | DurationError::TooLong => {
                0..value.len()
            }
        };
        let report = FindingBuilder::new(
            substring_span(tree, text, problem.node, range),
            &problem.field,
            format!("`{value}` is not a duration: {error}"),
        )
        .value(value);
        reporter.report(
            match (parse_days_as_hours(value), unquoted_span(tree, text, problem.node)) {
                (Some(hours), Some(span)) => {
                    let intended = format!("{hours}h");
                    report
                        .help(format!("write days in hours: `{intended}`"))
                        .safe_fix(format!("write `{intended}`"), edit::replace_span(span, intended))
                }
                _ => report.help("write numbers with units, such as `20m` or `1h30m`"),
            },
        );
    }
}

/// The hours of a duration such as `7d`.
fn parse_days_as_hours(value: &str) -> Option<u32> {
    value.strip_suffix('d')?.parse::<u32>().ok()?.checked_mul(24)
}
