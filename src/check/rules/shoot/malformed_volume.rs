use crate::check::rules::{FindingBuilder, ShootView, messages};
use crate::gardener::shoot::ShootError;

rule!(
    "shoot/malformed-volume",
    Static,
    Error,
    Fault,
    "A worker pool has an invalid volume size or references an unknown volume.",
    reads: Pool(&[])
);

pub(in crate::check::rules) fn size(fault: &ShootError<'_>) -> FindingBuilder {
    let message = format!(
        "invalid volume size {}: it must be a whole number of gibibytes",
        messages::quoted(fault.value)
    );
    ShootView::report(fault, message).help("use a size such as `50Gi`")
}

pub(in crate::check::rules) fn unknown_name(
    view: &ShootView<'_>,
    fault: &ShootError<'_>,
    names: &[&str],
) -> FindingBuilder {
    let help = if names.is_empty() {
        "remove the field: the pool has no data volumes".to_owned()
    } else {
        let near =
            messages::did_you_mean(messages::closest_match(fault.value, names.iter().copied()));
        format!(
            "{near}available: {}",
            messages::quoted_list(names.iter().copied())
        )
    };
    let report = ShootView::report(
        fault,
        format!(
            "{} has no data volume {}",
            view.describe_pool(fault),
            messages::quoted(fault.value)
        ),
    )
    .help(help);
    view.suggest_closest(report, fault, names.iter().copied())
}
