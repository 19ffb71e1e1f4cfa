use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/unknown-volume-type",
    Admission,
    Error,
    Fault,
    "A worker pool uses a volume type that is not in the profile.",
    reads: Lookup { spec: &[], pool: &["volume"] }
);

pub(in crate::check::rules) fn report(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    usable: &[&str],
) -> FindingBuilder {
    let message = format!(
        "{} uses volume type {}, which is not in {}",
        view.describe_pool(fault),
        messages::quoted(fault.value),
        view.profile_name(),
    );
    let help = if usable.is_empty() {
        "remove the type: no volume type of the profile is usable in all zones of the pool"
            .to_owned()
    } else {
        let near =
            messages::did_you_mean(messages::closest_match(fault.value, usable.iter().copied()));
        format!(
            "{near}volume types usable in all zones of the pool: {}",
            messages::quoted_list(usable.iter().copied())
        )
    };
    let report = ShootView::report(fault, message).help(help);
    view.suggest_closest(report, fault, usable.iter().copied())
}
