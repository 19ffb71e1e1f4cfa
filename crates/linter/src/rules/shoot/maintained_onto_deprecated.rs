use cpcap_base::message::Message;
use cpcap_base::model::lifecycle::{Classification, CurrentClassification};
use cpcap_gardener::maintenance::UpdateMethod;

use crate::rules::shoot::planned_updates::pending_updates;
use crate::rules::{Reporter, ShootView, messages};

rule! {
    name: "shoot/maintained-onto-deprecated",
    summary: "The next maintenance window updates a Shoot to a deprecated version.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Remark,
    check: Shoot(check),
}

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for update in pending_updates(view) {
        let Some((to, cause)) = update.outcome.moves().zip(update.outcome.cause()) else {
            continue;
        };
        let is_deprecated = |state: CurrentClassification<'_>| {
            state == CurrentClassification::Known(Classification::Deprecated)
        };
        if !to.state.is_some_and(is_deprecated) {
            continue;
        }
        // Not worth a warning if the current version is already deprecated.
        if update
            .find_profile_entry(update.index)
            .is_some_and(|listed| is_deprecated(listed.classification_at(view.settings.now)))
        {
            continue;
        }
        let listed = update.find_profile_entry(to.index);
        let now = view.settings.now;
        let end = listed.and_then(|listed| messages::maintenance::next_expiration(listed, now));
        let until = end.map_or_else(String::new, |date| {
            format!(" and expires after {}", messages::format_date(date))
        });
        let forced_suffix = if cause.forces() { " (forced)" } else { "" };
        let message = Message::new(format!(
            "the next maintenance window updates {} from {} to {}{forced_suffix}, which is \
             deprecated{until}",
            update.describe_component(),
            update.describe_version(),
            messages::quoted(to.to)
        ))
        .explain(format!(
            "Reason for the update: {}{}",
            update.describe_cause(cause),
            if to.how == UpdateMethod::Capped {
                ", and a pool cannot be newer than its control plane"
            } else {
                ""
            }
        ));
        let mut report = update
            .report(message)
            .help("choose a version that is not deprecated, or add one to the profile");
        if let Some(listed) = listed {
            report = view.label_in_profile(report, listed.version.span, "update target");
        }
        reporter.report(report);
    }
}
