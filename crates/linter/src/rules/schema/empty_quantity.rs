use cpcap_base::model::quantity::trimmed;
use cpcap_base::model::shape::Suspicion;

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

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let tree = &view.item.document.tree;
    let values = view.item.suspicious.iter();
    for value in values.filter(|value| value.kind == Suspicion::QuantityWithoutNumber) {
        let text = trimmed(tree.string(value.node).unwrap_or_default());
        let message = format!("`{text}` has a unit but no number: the API server reads it as 0");
        reporter.report(
            FindingBuilder::new(tree.span(value.node), &value.field, message)
                .summary(format!("`{}` has a unit but no number", value.field))
                .value(text)
                .help(format!("write the number, such as `8{text}`, or `0`")),
        );
    }
}
