//! Decided by [`cpcap_gardener::shoot::admission::pool::PoolAdmission::validate_volume`].

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-volume-type",
    summary: "A worker pool uses a volume type that is not in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &[], pool: &["volume"] },
}

pub(crate) fn report(view: &ErrorView<'_>, usable_types: &[&str]) -> FindingBuilder {
    let message = format!(
        "{} uses volume type {}, which is not in {}",
        view.describe_pool(),
        view.quoted_value(),
        view.profile_name(),
    );
    let help = if usable_types.is_empty() {
        "remove the type: no volume type of the profile is usable in all zones of the pool"
            .to_owned()
    } else {
        let near = messages::did_you_mean(messages::closest_matches(
            view.value(),
            usable_types.iter().copied(),
        ));
        format!(
            "{near}volume types usable in all zones of the pool: {}",
            messages::quoted_list(usable_types.iter().copied())
        )
    };
    let report = view.report(message).help(help);
    view.suggest_closest(report, usable_types.iter().copied())
}
