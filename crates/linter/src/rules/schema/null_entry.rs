use cpcap_base::model::schema::{self, Shape};
use cpcap_base::source::Span;
use cpcap_base::yaml::NodeValue;

use crate::rules::schema::walk;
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
    let Some(root) = schema::root(view.item.object.kind.as_str()) else {
        return;
    };
    if !tree.has_null_items() {
        return;
    }
    walk::visit_values(tree, view.item.object.node, root, None, &mut |visit| {
        if visit.key.is_some()
            || tree.value(visit.node) != NodeValue::Null
            || visit.node == view.item.object.node
        {
            return;
        }
        let decoded = match visit.shape {
            Shape::Object(_) => "an empty object",
            Shape::Map(_) => "an empty map, meaning a flavor without capabilities",
            Shape::List(_) => "an empty list",
            Shape::String => "an empty string",
            _ => return,
        };
        let span = tree.span(visit.node);
        // The span is empty, so point at the preceding dash.
        let dash = (span.start as usize).checked_sub(1).filter(|offset| {
            span.is_empty() && view.item.text.as_bytes().get(*offset) == Some(&b'-')
        });
        let span = dash.map_or(span, |offset| Span::new(offset, offset + 1));
        reporter.report(
            FindingBuilder::new(
                span,
                visit.path,
                format!("this list entry is null, which the API server reads as {decoded}"),
            )
            .summary(format!("`{}` is null", visit.path))
            .help("remove the entry, or complete it"),
        );
    });
}
