use cpcap_analysis::uses::in_use::ConflictingChange;
use cpcap_base::message::Message;
use cpcap_base::release::Behavior;

use crate::rules::change::users;
use crate::rules::{FindingBuilder, ReferencesView, Reporter};

rule! {
    name: "change/limit-below-nodes",
    summary: "An update sets `limits.maxNodesTotal` below a Shoot's minimum number of nodes.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: References(check),
}

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(ConflictingChange::Limit { limit, .. }) = users.first().map(|user| &user.what)
        else {
            continue;
        };
        let max_nodes = users
            .iter()
            .map(|user| match user.what {
                ConflictingChange::Limit { nodes, .. } => nodes,
                _ => 0,
            })
            .max()
            .unwrap_or(*limit);
        let (message, help) = if view.stored.release().has(Behavior::LimitBelowPoolMaximum) {
            let nodes = if *limit == 1 { "node" } else { "nodes" };
            (
                Message::new(format!(
                    "the limit of {limit} {nodes} is too low for {}, whose pool minimums add up to \
                     {}{max_nodes}",
                    users::format_users(&users),
                    if users.len() == 1 { "" } else { "as much as " }
                )),
                format!(
                    "set the limit to at least {max_nodes}, or first lower the pool minimums; \
                     maximums may exceed the limit"
                ),
            )
        } else {
            (
                Message::new(format!(
                    "the node limit becomes {limit}, but {} can reach {max_nodes} nodes",
                    users::format_users(&users)
                ))
                .explain(format!(
                    "A limit below the pool maximums {}",
                    Behavior::LimitBelowPoolMaximum.requirement()
                )),
                format!("set the limit to at least {max_nodes}, or shrink the pools first"),
            )
        };
        let span = view.profile.max_nodes_total.span;
        let report =
            FindingBuilder::new(span, "spec.limits.maxNodesTotal", message).value(limit).help(help);
        reporter.report(users::label_references(report, &users, "these pools exceed the limit"));
    }
}
