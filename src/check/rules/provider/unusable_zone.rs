use crate::base::model::cursor::Spanned;
use crate::check::rules::{FindingBuilder, ProviderConfigView, edit, messages};
use crate::gardener::provider::fault::WebhookError;

use super::names;

rule!(
    "provider/unusable-zone",
    Provider,
    Error,
    ProviderFault,
    "A profile's zones are invalid for its provider (metal-stack or Hetzner Cloud)."
);

pub(super) fn unknown(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    partition: &str,
    zones: &[&str],
) -> FindingBuilder {
    let near = messages::closest_match(partition, zones.iter().copied());
    let known = if zones.is_empty() {
        "no region has zones".to_owned()
    } else {
        format!(
            "available zones: {}",
            messages::quoted_short_list(zones.iter().copied(), 10)
        )
    };
    let message = format!(
        "partition {} is not a zone of any region in `spec.regions`",
        messages::quoted(partition)
    );
    let report = names::report(view, fault, message)
        .value(partition)
        .help(format!("{}{known}", messages::did_you_mean(near)));
    let old = Spanned::new(partition, fault.span);
    edit::write_instead(report, view.item.text, old, near)
}

pub(super) fn several(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    region: &str,
    count: usize,
) -> FindingBuilder {
    let message = format!(
        "region {} has {count} zones, but {} can use only one zone of a region",
        messages::quoted(region),
        names::extension(view)
    );
    names::report(view, fault, message)
        .value(region)
        .help("keep one zone")
}
