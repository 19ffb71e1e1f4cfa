use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/changed-setting",
    Provider,
    Error,
    ProviderFault,
    "An update makes a forbidden change to the network isolation of a metal-stack profile.",
    Part
);

pub(super) fn isolation(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    partition: &str,
) -> FindingBuilder {
    let message = format!(
        "the update removes the network isolation of partition {}, which clusters there may need",
        messages::quoted(partition)
    );
    names::report(view, fault, message)
        .value(partition)
        .help("restore the partition's `networkIsolation`")
}

pub(super) fn count(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    list: &str,
    old: usize,
    new: usize,
) -> FindingBuilder {
    let message =
        format!("`{list}` changes from {old} to {new} entries, but its length is immutable");
    names::report(view, fault, message)
        .value(new)
        .help("keep the stored number of entries")
}

pub(super) fn value(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    old: &str,
    new: &str,
) -> FindingBuilder {
    let message = format!(
        "this value must not change, but the update sets {} instead of the stored {}",
        messages::quoted(new),
        messages::quoted(old)
    );
    names::report(view, fault, message)
        .value(new)
        .help(format!("keep {}", messages::quoted(old)))
}
