use crate::rules::{FindingBuilder, NamespacedView, Reporter};

rule! {
    name: "namespaced/missing-parent-name",
    summary: "A NamespacedCloudProfile does not specify the name of its parent.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Namespaced(check),
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let name = view.child.parent.name;
    if !name.is_empty() {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            name.span,
            "spec.parent.name",
            "the name of the parent CloudProfile is missing",
        )
        .help("set `spec.parent.name` to the name of the CloudProfile"),
    );
}
