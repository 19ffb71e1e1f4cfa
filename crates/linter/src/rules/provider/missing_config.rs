//! Decided by the callers of [`cpcap_gardener::provider::fault::WebhookErrors::add_missing`].

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Cursor;
use cpcap_gardener::provider::fault::{MissingProviderField, WebhookErrorKind};
use cpcap_gardener::provider::part::CONFIG_KIND;

use crate::rules::FindingBuilder;

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/missing-config",
    summary: "A profile lacks the `spec.providerConfig` that its provider extension requires.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: Nothing,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::Missing(MissingProviderField::Config) = context.error.what else {
        return None;
    };
    let provider = context.view.provided.provider;
    let extension = context.extension();
    let kind = names::object_kind(context.view);
    let header = format!("`apiVersion: {}`", provider.api_version);
    // A null value counts as absent, but its key is the best location.
    let item = context.view.item;
    let tree = &item.document.tree;
    let spec = Cursor::new(tree, item.text, item.object.node).field("spec");
    let key = spec
        .node()
        .and_then(|spec| tree.get(spec, "providerConfig"))
        .map(|entry| tree.span(entry.key));
    if let Some(span) = key {
        let message = format!(
            "`providerConfig` is empty, but {extension} requires it because it maps image \
             versions to provider images: the API server rejects the {kind}"
        );
        let help = format!("add {header}, `kind: {CONFIG_KIND}` and `machineImages`");
        return Some(context.report_at(span, message).help(help));
    }
    // Not all providers map images here.
    let maps_images = provider.config.is_some_and(|config| config.field("machineImages").is_some());
    let (purpose, fields) = if maps_images {
        (
            ", which maps image versions to provider images",
            format!("{header}, `kind: {CONFIG_KIND}` and `machineImages`"),
        )
    } else {
        ("", format!("{header} and `kind: {CONFIG_KIND}`"))
    };
    let message = Message::new(format!("{extension} requires `spec.providerConfig`{purpose}"))
        .explain(format!("The {kind} is rejected without this field"));
    let help = format!("add `spec.providerConfig` with {fields}");
    Some(context.report(message).help(help))
}
