use crate::analysis::uses::in_use::What;
use crate::base::model::path::Path;
use crate::base::release::Behavior;
use crate::check::rules::change::users;
use crate::check::rules::{ReferencesView, Report, Reporter};

rule!(
    "change/limit-below-nodes",
    Admission,
    Error,
    References(check),
    "An update that sets `limits.maxNodesTotal` below the minimum number of nodes of a Shoot."
);

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::grouped(view.in_use) {
        let Some(What::Limit { limit, .. }) = users.first().map(|user| &user.what) else {
            continue;
        };
        let most = users
            .iter()
            .map(|user| {
                if let What::Limit { nodes, .. } = user.what {
                    nodes
                } else {
                    0
                }
            })
            .max()
            .unwrap_or(*limit);
        if !view.stored.release().has(Behavior::LimitBelowPoolMaximum) {
            let message = format!(
                "the node limit becomes {limit}, but {} can reach {most}; ignoring pool maximums {}",
                users::named(&users),
                Behavior::LimitBelowPoolMaximum.requirement()
            );
            let report = Report::new(
                view.profile.max_nodes_total.span,
                "spec.limits.maxNodesTotal",
                message,
            )
            .value(limit)
            .help(format!(
                "set the limit to at least {most}, or shrink the pools first"
            ));
            reporter.report(users::shown(report, &users, "these pools"));
            continue;
        }
        let (verb, have) = if users.len() == 1 {
            ("has", "pool minimums add up")
        } else {
            ("have", "pool minimums add up")
        };
        let nodes = if *limit == 1 { "node" } else { "nodes" };
        let spec = Path::new("spec");
        let report = Report::new(
            view.profile.max_nodes_total.span,
            spec.field("limits").field("maxNodesTotal"),
            format!(
                "the limit becomes {limit} {nodes}, but {} {verb} more: the {have} to {}{most}. \
                 The API server rejects the update",
                users::named(&users),
                if users.len() == 1 { "" } else { "as much as " },
            ),
        )
        .value(limit);
        reporter.report(users::shown(report, &users, "these pools").help(format!(
            "set the limit to at least {most}, or first lower the minimums \
                    there; maximums may exceed the limit"
        )));
    }
}
