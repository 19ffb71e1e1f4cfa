use cpcap_edit::remove_entry;

use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "metadata/unexpected-namespace",
    summary: "A CloudProfile has a namespace, which is ignored.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Remark,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let object = &view.item.object;
    let namespace = object.meta.namespace;
    if object.kind.namespaced() || namespace.is_empty() {
        return;
    }
    let report = FindingBuilder::new(
        namespace.span,
        "metadata.namespace",
        "a CloudProfile is cluster-scoped, so the API server ignores its namespace",
    )
    .value(*namespace);
    // A kustomization sets one namespace for all of its resources, so removing it would move the others.
    if view.item.source.rendered_from().is_some() {
        reporter.report(report.help(
            "remove the namespace from the profile. If Kustomize adds it to all resources, it does no \
             harm: ignore this rule, or build the profile without `namespace`",
        ));
        return;
    }
    let report = report.help(
        "remove the namespace, or use a NamespacedCloudProfile to restrict the profile to one \
         project",
    );
    let tree = &view.item.document.tree;
    let edit = tree.get(object.node, "metadata").and_then(|metadata| {
        let key = tree.get(metadata.value, "namespace")?.key;
        remove_entry(tree, view.item.text, tree.target(metadata.value), key)
    });
    reporter.report(report.maybe_unsafe_fix("remove the namespace", edit));
}
