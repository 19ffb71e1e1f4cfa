use cpcap_base::model::shape::ShapeKind;
use cpcap_base::model::time::Time;
use cpcap_base::yaml::NodeValue;

use crate::rules::schema::location::{substring_span, unquoted_span};
use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter, edit};

rule! {
    name: "schema/malformed-time",
    summary: "A timestamp is not in RFC 3339 format.",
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
        let (ShapeKind::Time(error), NodeValue::String(value)) =
            (&problem.kind, tree.value(problem.node))
        else {
            continue;
        };
        let message = format!("`{value}` is not a time: {error}");
        let report = FindingBuilder::new(
            substring_span(tree, text, problem.node, error.range.clone()),
            &problem.field,
            message,
        )
        .value(value);
        reporter.report(match (&error.suggestion, unquoted_span(tree, text, problem.node)) {
            (Some(time), Some(span)) => {
                let title = format!("write `{time}`");
                let edits = edit::replace_span(span, time);
                match find_assumption(value, time) {
                    Some(assumption) => {
                        report.help(format!("{title} if {assumption}")).unsafe_fix(title, edits)
                    }
                    None => report.help(&title).safe_fix(title, edits),
                }
            }
            (Some(time), None) => report.help(format!("write `{time}`")),
            (None, _) if is_date(value) => report.help(format!(
                "add the time of day: `{value}T23:59:59Z` for the end of the day, or \
                     `{value}T00:00:00Z` for its start"
            )),
            (None, _) => report.help("write an RFC 3339 time such as `2027-01-31T23:59:59Z`"),
        });
    }
}

/// Returns what a correction assumes, unless it only changes the notation.
fn find_assumption(written: &str, corrected: &str) -> Option<&'static str> {
    // `2027-1-31` may have been `2027-12-31`.
    if !list_date_numbers(written).eq(list_date_numbers(corrected)) {
        return Some("that is the intended date");
    }
    let names_zone = written.trim_end().ends_with(char::is_alphabetic);
    if corrected.ends_with('Z') && !names_zone {
        return Some("the time is in UTC");
    }
    None
}

/// Returns the year, month and day of a timestamp, as written.
fn list_date_numbers(timestamp: &str) -> impl Iterator<Item = &str> {
    timestamp.trim().split(|c: char| !c.is_ascii_digit()).take(3)
}

/// Whether `text` is a date without a time.
fn is_date(text: &str) -> bool {
    text.len() == 10 && Time::parse(&format!("{text}T00:00:00Z")).is_ok()
}
