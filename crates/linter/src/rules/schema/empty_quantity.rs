use std::sync::LazyLock;

use cpcap_base::model::quantity::{Quantity, trimmed};
use cpcap_base::model::schema::{self, Shape};
use cpcap_base::yaml::NodeValue;

use crate::rules::schema::walk::{self, ShapeFilter};
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/empty-quantity",
    summary: "A quantity has a unit, such as `Gi`, but no number.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Object(check),
    scope: Part,
}

static QUANTITIES: LazyLock<ShapeFilter> =
    LazyLock::new(|| ShapeFilter::new(|shape| matches!(shape, Shape::Quantity)));

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    let Some(root) = schema::root(view.item.object.kind.as_str()) else {
        return;
    };
    walk::visit_values(tree, view.item.object.node, root, Some(&QUANTITIES), &mut |visit| {
        let NodeValue::String(text) = tree.value(visit.node) else {
            return;
        };
        let text = trimmed(text);
        if text.starts_with(|first: char| first.is_ascii_digit()) {
            return;
        }
        if Quantity::parse(text).is_ok_and(|quantity| !quantity.has_digits()) {
            let message =
                format!("`{text}` has a unit but no number: the API server reads it as 0");
            reporter.report(
                FindingBuilder::new(tree.span(visit.node), visit.path, message)
                    .summary(format!("`{}` has a unit but no number", visit.path))
                    .value(text)
                    .help(format!("write the number, such as `8{text}`, or `0`")),
            );
        }
    });
}
