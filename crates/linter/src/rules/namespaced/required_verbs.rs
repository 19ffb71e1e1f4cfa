use cpcap_gardener::merge;

use crate::rules::{FindingBuilder, NamespacedView, Reporter, messages, paths};

rule! {
    name: "namespaced/required-verbs",
    summary: "Applying a NamespacedCloudProfile requires additional RBAC verbs.",
    since: "0.1.0",
    origin: Admission,
    severity: Note,
    check: Namespaced(check),
}

fn check(view: &NamespacedView<'_>, reporter: &mut Reporter<'_>) {
    let needed = merge::verbs(view.item.raw(), view.old.map(|old| old.item.raw()));
    let Some(first) = needed.first() else { return };
    let tree = &view.item.document.tree;
    let key = |name: &str| {
        let spec = tree.get(view.item.object.node, "spec")?.value;
        tree.get(spec, name).map(|entry| tree.span(entry.key))
    };
    let action = if view.old.is_some() { "changing" } else { "setting" };
    let verbs = || needed.iter().map(|verb| verb.name);
    let mut report = FindingBuilder::new(
        key(first.field).unwrap_or(view.child.spec.at),
        paths::SPEC.field(first.field),
        format!(
            "{action} {} requires more than write access to NamespacedCloudProfiles: the user \
             also needs {} {}",
            messages::quoted_list(needed.iter().map(|verb| verb.field)),
            if needed.len() == 1 { "the verb" } else { "the verbs" },
            messages::quoted_list(verbs())
        ),
    )
    .help(format!(
        "grant access with this Role rule: `{{apiGroups: [core.gardener.cloud], resources: \
         [namespacedcloudprofiles], verbs: [{}]}}`",
        verbs().collect::<Vec<_>>().join(", ")
    ));
    for span in needed.iter().skip(1).filter_map(|verb| key(verb.field)) {
        report = report.also(span, "this field also requires a verb");
    }
    reporter.report(report);
}
