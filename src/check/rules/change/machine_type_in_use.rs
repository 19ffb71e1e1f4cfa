use crate::analysis::uses::in_use::ConflictingChange;
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::change::users;
use crate::check::rules::{FindingBuilder, ReferencesView, Reporter, messages};

rule!(
    "change/machine-type-in-use",
    Change,
    Error,
    References(check),
    "A machine type that is still in use is removed from a profile that has \
     `machineCapabilities`."
);

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(first) = users.first() else { continue };
        let ConflictingChange::MachineType(name) = first.what else {
            continue;
        };
        let several = users
            .iter()
            .any(|user| !user.user.is_same_object(first.user));
        let (verb, owner) = if several {
            ("use", "these Shoots")
        } else {
            ("uses", "this Shoot")
        };
        let report = FindingBuilder::new(
            view.profile.machine_types.span,
            Path::new("spec").field("machineTypes"),
            format!(
                "the machine type {} is removed, but {} still {verb} it. The API server accepts \
                 the removal, but then fails with an internal error on every update of {owner}",
                messages::quoted(name),
                users::format_users(&users)
            ),
        )
        .also_in(
            Place {
                file: view.stored.file,
                span: first.at,
            },
            "defined here before the change",
        );
        reporter.report(
            users::label_references(report, &users, "still used here").help(
                "first switch these worker pools to a different machine type; until then, set \
                 `usable: false` so that new pools cannot use the type",
            ),
        );
    }
}
