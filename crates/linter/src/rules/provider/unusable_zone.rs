//! Decided by:
//!
//! - [`cpcap_gardener::provider::metal::validate`]
//! - [`cpcap_gardener::provider::hcloud::validate`]

use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::{FindingBuilder, edit, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/unusable-zone",
    summary: "A profile's zones are invalid for its provider (metal-stack or Hetzner Cloud).",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    Some(match context.error.what {
        WebhookErrorKind::NotAZone { partition, ref zones } => {
            report_unknown_zone(context, partition, zones)
        }
        WebhookErrorKind::SeveralZones { region, count } => {
            report_several_zones(context, region, count)
        }
        _ => return None,
    })
}

fn report_unknown_zone(
    context: &ErrorContext<'_, '_>,
    partition: &str,
    zones: &[&str],
) -> FindingBuilder {
    let near = messages::unique_closest_match(partition, zones.iter().copied());
    let known = if zones.is_empty() {
        "no region has zones".to_owned()
    } else {
        format!("available zones: {}", messages::quoted_short_list(zones.iter().copied(), 10))
    };
    let message = format!(
        "partition {} is not a zone of any region in `spec.regions`",
        messages::quoted(partition)
    );
    let report = context
        .report(message)
        .value(partition)
        .help(format!("{}{known}", messages::did_you_mean(near)));
    let old = Spanned::new(partition, context.error.span);
    edit::propose_reference(report, context.view.item.text, old, near)
}

fn report_several_zones(
    context: &ErrorContext<'_, '_>,
    region: &str,
    count: usize,
) -> FindingBuilder {
    let message = format!(
        "region {} has {count} zones, but {} can use only one zone of a region",
        messages::quoted(region),
        context.extension()
    );
    context.report(message).value(region).help("keep one zone")
}
