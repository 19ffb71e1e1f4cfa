use cpcap_edit::unnest_entry;

use crate::rules::schema::location::find_flavor;
use crate::rules::schema::select_problems;
use crate::rules::{FindingBuilder, ObjectView, Reporter};

rule! {
    name: "schema/wrapped-flavor",
    summary: "A flavor in `spec.machineImages` has a `capabilities` key, which is valid only in \
     `providerConfig`.",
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
        let flavor = find_flavor(view, &problem.field);
        let shown =
            tree.entries(problem.node).next().map_or("architecture", |entry| tree.key(entry.key));
        let report = FindingBuilder::new(
            problem.key.map_or(problem.span, |key| tree.span(key)),
            &problem.field,
            "flavors in `spec.machineImages` list their capabilities directly; only \
             `providerConfig` flavors nest them under `capabilities`",
        )
        .help(format!(
            "remove the `capabilities` key and write `- {shown}: […]`. Keep `- capabilities: \
             {{{shown}: […]}}` only in `providerConfig`"
        ));
        let edits = flavor
            .zip(problem.key)
            .and_then(|(flavor, key)| unnest_entry(tree, text, flavor, key, problem.node));
        reporter.report(match edits {
            Some(edits) => report.safe_fix("unwrap the flavor", edits),
            None => report,
        });
    }
}
