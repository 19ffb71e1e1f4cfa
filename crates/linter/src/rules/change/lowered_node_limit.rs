use cpcap_base::finding::ErrorType;
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ProfileView, Reporter, StoredProfile};

rule! {
    name: "change/lowered-node-limit",
    summary: "An update lowers `spec.limits.maxNodesTotal`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: ProfileUpdate(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, old: &StoredProfile<'_>, reporter: &mut Reporter<'_>) {
    let new = view.profile.max_nodes_total;
    let stored = old.profile.max_nodes_total;
    let (Some(to), Some(from)) = (new.value, stored.value) else {
        return;
    };
    if to >= from {
        return;
    }
    reporter.report(
        FindingBuilder::new(
            new.span,
            "spec.limits.maxNodesTotal",
            Message::new(format!(
                "the update lowers the node limit from {from} to {to}, but the limit can only be \
                 raised"
            ))
            .append(format!(", because Shoots may already have more than {to} nodes")),
        )
        .error(ErrorType::Invalid)
        .value(to)
        .also_in_object(old.item, stored.span, "the live limit")
        .help(format!(
            "keep at least {from}; a NamespacedCloudProfile can set a lower limit for its project"
        )),
    );
}
