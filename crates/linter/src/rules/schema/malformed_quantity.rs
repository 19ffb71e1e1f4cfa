use cpcap_base::model::quantity::{QuantityError, trimmed};
use cpcap_base::model::shape::ShapeKind;
use cpcap_base::yaml::NodeValue;

use crate::rules::schema::location::substring_span;
use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter, edit};

rule! {
    name: "schema/malformed-quantity",
    summary: "A quantity field has an invalid value.",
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
        let (ShapeKind::Quantity(error), NodeValue::String(value)) =
            (&problem.kind, tree.value(problem.node))
        else {
            continue;
        };
        // The API server trims whitespace before parsing.
        let quantity = trimmed(value);
        let start = value.find(quantity).unwrap_or(0);
        let range = match error {
            QuantityError::UnknownSuffix { at, .. } if !quantity.is_empty() => {
                start + at..start + quantity.len()
            }
            _ => 0..value.len(),
        };
        let span = substring_span(tree, text, problem.node, range);
        let mut report = FindingBuilder::new(
            span,
            &problem.field,
            format!("`{value}` is not a quantity: {error}"),
        )
        .value(value);
        let suffix = if let QuantityError::UnknownSuffix { suffix, .. } = error {
            suffix.as_str()
        } else {
            ""
        };
        let number = quantity.strip_suffix(suffix).unwrap_or_default();
        let written = suffix.trim_start_matches(' ');
        report = match error.suggestion() {
            // `500 m` is no misspelling of `500M`.
            Some(unit) if written != "m" => {
                let binary = to_binary_unit(unit);
                let title = format!("write the unit `{binary}`");
                let edits = edit::replace_span(span, &binary);
                let report = report.help(if unit == binary {
                    format!("write `{number}{unit}`")
                } else {
                    format!("write `{number}{binary}` (binary), or `{number}{unit}` (decimal)")
                });
                // `GiB` and ` Gi` can only mean `Gi`, whereas `GB` is used for both `Gi` and `G`.
                let is_certain = written.trim_suffix('B') == binary;
                if text.get(span.range()) != Some(suffix) {
                    report
                } else if is_certain {
                    report.safe_fix(title, edits)
                } else {
                    report.unsafe_fix(title, edits)
                }
            }
            _ => report.help("write a number with an optional unit, such as `2`, `8Gi` or `500m`"),
        };
        reporter.report(report);
    }
}

/// Returns `Gi` for both `G` and `Gi`.
fn to_binary_unit(unit: &str) -> String {
    format!("{}i", unit.trim_end_matches('i').to_ascii_uppercase())
}
