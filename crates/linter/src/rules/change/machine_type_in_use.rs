use cpcap_analysis::uses::in_use::ConflictingChange;
use cpcap_base::message::Message;

use crate::rules::change::users;
use crate::rules::{FindingBuilder, ReferencesView, Reporter, messages, paths};

rule! {
    name: "change/machine-type-in-use",
    summary: "A machine type that is still in use is removed from a profile that has \
     `machineCapabilities`.",
    since: "0.1.0",
    origin: Change,
    severity: Error,
    role: Update,
    check: References(check),
}

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(first) = users.first() else { continue };
        let ConflictingChange::MachineType(name) = first.what else {
            continue;
        };
        let (verb, owner) = if users::has_several_objects(&users) {
            ("use", "these Shoots")
        } else {
            ("uses", "this Shoot")
        };
        let report = FindingBuilder::new(
            view.profile.machine_types.span,
            paths::MACHINE_TYPES,
            Message::new(format!(
                "the machine type {} is removed, but {} still {verb} it",
                messages::quoted(name),
                users::format_users(&users)
            ))
            .explain(format!(
                "The API server accepts the removal, but then fails with an internal error on \
                 every update of {owner}"
            )),
        )
        .also_in_object(view.stored, first.at, "defined here before the change");
        reporter.report(users::label_references(report, &users, "still used here").help(
            "first switch these worker pools to a different machine type; until then, set \
                 `usable: false` so that new pools cannot use the type",
        ));
    }
}
