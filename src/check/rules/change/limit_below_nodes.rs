use crate::analysis::uses::in_use::ConflictingChange;
use crate::base::model::path::Path;
use crate::base::release::Behavior;
use crate::check::rules::change::users;
use crate::check::rules::{FindingBuilder, ReferencesView, Reporter};

rule!(
    "change/limit-below-nodes",
    Admission,
    Error,
    References(check),
    "An update sets `limits.maxNodesTotal` below a Shoot's minimum number of nodes."
);

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(ConflictingChange::Limit { limit, .. }) = users.first().map(|user| &user.what)
        else {
            continue;
        };
        let most = users
            .iter()
            .map(|user| {
                if let ConflictingChange::Limit { nodes, .. } = user.what {
                    nodes
                } else {
                    0
                }
            })
            .max()
            .unwrap_or(*limit);
        if !view.stored.release().has(Behavior::LimitBelowPoolMaximum) {
            let message = format!(
                "the node limit becomes {limit}, but {} can reach {most} nodes. A limit below the \
                 pool maximums {}",
                users::format_users(&users),
                Behavior::LimitBelowPoolMaximum.requirement()
            );
            let report = FindingBuilder::new(
                view.profile.max_nodes_total.span,
                "spec.limits.maxNodesTotal",
                message,
            )
            .value(limit)
            .help(format!(
                "set the limit to at least {most}, or shrink the pools first"
            ));
            reporter.report(users::label_references(
                report,
                &users,
                "these pools exceed the limit",
            ));
            continue;
        }
        let nodes = if *limit == 1 { "node" } else { "nodes" };
        let spec = Path::new("spec");
        let report = FindingBuilder::new(
            view.profile.max_nodes_total.span,
            spec.field("limits").field("maxNodesTotal"),
            format!(
                "the limit of {limit} {nodes} is too low for {}, whose pool minimums add up to \
                 {}{most}",
                users::format_users(&users),
                if users.len() == 1 { "" } else { "as much as " },
            ),
        )
        .value(limit);
        reporter.report(
            users::label_references(report, &users, "these pools exceed the limit").help(format!(
                "set the limit to at least {most}, or first lower the pool minimums; maximums may \
                 exceed the limit"
            )),
        );
    }
}
