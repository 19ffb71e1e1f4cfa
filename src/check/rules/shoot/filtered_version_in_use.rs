use crate::check::rules::shoot::planned_updates::pending_updates;
use crate::check::rules::{Reporter, ShootView, messages};
use crate::gardener::maintenance::{Absence, UpdateCause};

rule!(
    "shoot/filtered-version-in-use",
    Time,
    Warning,
    Shoot(check),
    "A worker pool's image version is no longer compatible with the pool, so maintenance forces \
     an update."
);

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    for moving in pending_updates(view) {
        let (Some(to), Some(UpdateCause::Missing(Absence::Filtered(filter)))) =
            (moving.outcome.moves(), moving.outcome.cause())
        else {
            continue;
        };
        let although = if moving.is_automatic() {
            ""
        } else {
            ", although automatic updates are off"
        };
        let message = format!(
            "the next maintenance window force-updates {} from {} to {}{although}. The current \
             version {}",
            moving.describe_component(),
            moving.version(),
            messages::quoted(to.to),
            moving.filtered(filter)
        );
        let mut report = moving.report(message).help(
            "if the current version does support this pool, correct its entry in the profile. \
             Otherwise, update the pool before the next maintenance window",
        );
        if let Some(listed) = moving.listed(moving.index) {
            report = moving.in_profile(report, listed.version.span, "the version in use");
        }
        if let Some(listed) = moving.listed(to.index) {
            report = moving.in_profile(report, listed.version.span, "update target");
        }
        reporter.report(report);
    }
}
