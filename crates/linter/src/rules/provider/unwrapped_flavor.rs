use cpcap_base::finding::Edit;
use cpcap_base::message::Message;
use cpcap_base::model::shape::ShapeProblem;
use cpcap_base::yaml::{NodeId, NodeKind, Tree};
use cpcap_edit::nest_entries;

use crate::rules::schema::location::{find_flavor, flavor_path};
use crate::rules::schema::select_unwrapped_capabilities;
use crate::rules::{FindingBuilder, ObjectView, Reporter, messages};

rule! {
    name: "provider/unwrapped-flavor",
    summary: "A `providerConfig` flavor lists capabilities directly instead of under `capabilities`.",
    since: "0.1.0",
    origin: Decode,
    severity: Error,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let mut problems = select_unwrapped_capabilities(view).peekable();
    while let Some(first) = problems.next() {
        let owner = flavor_path(&first.field);
        let mut group = vec![first];
        while let Some(next) = problems.next_if(|next| flavor_path(&next.field) == owner) {
            group.push(next);
        }
        reporter.report(report(view, &group, first));
    }
}

fn report(
    view: &ObjectView<'_>,
    problems: &[&ShapeProblem],
    first: &ShapeProblem,
) -> FindingBuilder {
    let tree = &view.item.document.tree;
    let text = view.item.text;
    let names = || problems.iter().filter_map(|problem| problem.key).map(|key| tree.key(key));
    let shown = names().next().unwrap_or("architecture");
    let message = Message::new(format!(
        "a `providerConfig` flavor must nest {} under `capabilities`",
        messages::quoted_short_list(names(), 3)
    ))
    .append("; only flavors in `spec.machineImages` list capabilities directly");
    let report = FindingBuilder::new(first.span, &first.field, message)
        .value(shown)
        .intended_field(flavor_path(&first.field).unwrap_or_default().field("capabilities"))
        .help(format!(
            "write `- capabilities: {{{shown}: […]}}` here, next to the image reference. Use `- \
             {shown}: […]` only in `spec.machineImages`"
        ));
    match find_flavor(view, &first.field)
        .and_then(|flavor| nest_capabilities(tree, text, flavor, problems))
    {
        Some(edits) => report.safe_fix("wrap them in `capabilities`", edits),
        None => report,
    }
}

/// Builds the edits that nest the capabilities, if they are adjacent.
fn nest_capabilities(
    tree: &Tree<'_>,
    text: &str,
    flavor: NodeId,
    problems: &[&ShapeProblem],
) -> Option<Vec<Edit>> {
    let NodeKind::Mapping(pairs) = tree.node(flavor).kind else {
        return None;
    };
    let is_bare = |key: NodeId| problems.iter().any(|problem| problem.key == Some(key));
    let from = pairs.iter().position(|(key, _)| is_bare(*key))?;
    let bare = pairs.get(from..from + problems.len())?;
    let plain = |(key, value): &(NodeId, NodeId)| {
        is_bare(*key)
            && matches!(tree.node(*value).kind, NodeKind::Sequence(_))
            && tree.anchor(*key).is_none()
    };
    if !bare.iter().all(plain) || tree.get(flavor, "capabilities").is_some() {
        return None;
    }
    nest_entries(tree, text, flavor, bare, "capabilities")
}
