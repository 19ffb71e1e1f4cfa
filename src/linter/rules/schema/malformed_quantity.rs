use crate::base::model::quantity::{QuantityError, trimmed};
use crate::base::model::shape::ShapeKind;
use crate::base::yaml::NodeValue;
use crate::linter::rules::schema::location::substring_span;
use crate::linter::rules::schema::select_problems;
use crate::linter::rules::{FindingBuilder, ObjectView, Reporter, edit};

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
        report = match error.suggestion() {
            Some(unit) => {
                let title = format!("write the unit `{unit}`");
                let edits = edit::replace_span(span, unit);
                let report = report.help(format!(
                    "write `{}{unit}`",
                    quantity.strip_suffix(suffix).unwrap_or_default()
                ));
                // `GiB` and ` Gi` can only mean `Gi`, whereas `g` is ambiguous.
                let unit_alone = suffix.trim_start_matches(' ');
                let certain = unit_alone.strip_suffix('B').unwrap_or(unit_alone) == unit;
                if text.get(span.range()) != Some(suffix) {
                    report
                } else if certain {
                    report.safe_fix(title, edits)
                } else {
                    report.unsafe_fix(title, edits)
                }
            }
            None => {
                report.help("write a number with an optional unit, such as `2`, `8Gi` or `500m`")
            }
        };
        reporter.report(report);
    }
}
