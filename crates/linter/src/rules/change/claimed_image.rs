use cpcap_analysis::uses::in_use::ConflictingChange;
use cpcap_base::message::Message;

use crate::rules::change::users;
use crate::rules::{FindingBuilder, ReferencesView, Reporter, messages, paths};

rule! {
    name: "change/claimed-image",
    summary: "An update adds a machine image to a CloudProfile, but one of its NamespacedCloudProfiles \
     already uses the image name.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: References(check),
}

fn check(view: &ReferencesView<'_>, reporter: &mut Reporter<'_>) {
    for users in users::group_by_entry(view.in_use) {
        let Some(ConflictingChange::ImageAdded(image)) = users.first().map(|user| &user.what)
        else {
            continue;
        };
        let mut images = view.profile.machine_images.iter().enumerate();
        let Some((index, entry)) = images.find(|(_, entry)| *entry.name == *image) else {
            continue;
        };
        let verb = if users.len() == 1 { "defines" } else { "define" };
        let report = FindingBuilder::new(
            entry.name.span,
            paths::MACHINE_IMAGES.index(index).field("name"),
            Message::new(format!(
                "the update adds image {}, but {} already {verb} an image with this name",
                messages::quoted(image),
                users::format_users(&users)
            ))
            .append(": the API server rejects the update"),
        )
        .value(image);
        reporter.report(users::label_references(report, &users, "already defined here").help(
            "first remove the image from the NamespacedCloudProfile, or use a different name \
                 here",
        ));
    }
}
