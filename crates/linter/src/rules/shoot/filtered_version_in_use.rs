use cpcap_base::message::Message;
use cpcap_gardener::maintenance::{Absence, UpdateCause};

use crate::rules::shoot::planned_updates::pending_updates;
use crate::rules::{Reporter, ShootView, messages};

rule! {
    name: "shoot/filtered-version-in-use",
    summary: "A worker pool's image version is no longer compatible with the pool, so maintenance forces \
     an update.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for update in pending_updates(view) {
        let (Some(to), Some(UpdateCause::Missing(Absence::Filtered(filter)))) =
            (update.outcome.moves(), update.outcome.cause())
        else {
            continue;
        };
        let although =
            if update.is_automatic() { "" } else { ", although automatic updates are off" };
        let message = Message::new(format!(
            "the next maintenance window force-updates {} from {} to {}{although}",
            update.describe_component(),
            update.describe_version(),
            messages::quoted(to.to)
        ))
        .explain(format!("The current version {}", update.describe_filter(filter)));
        let mut report = update.report(message).help(
            "if the current version does support this pool, correct its entry in the profile. \
             Otherwise, update the pool before the next maintenance window",
        );
        if let Some(listed) = update.find_profile_entry(update.index) {
            report = view.label_in_profile(report, listed.version.span, "the version in use");
        }
        if let Some(listed) = update.find_profile_entry(to.index) {
            report = view.label_in_profile(report, listed.version.span, "update target");
        }
        reporter.report(report);
    }
}
