use crate::base::model::cursor::Cursor;
use crate::check::rules::{FindingBuilder, ProviderConfigView};
use crate::gardener::provider::fault::WebhookError;
use crate::gardener::provider::part::CONFIG_KIND;

use super::names;

rule!(
    "provider/missing-config",
    Provider,
    Error,
    ProviderFault,
    "A profile lacks the `spec.providerConfig` that its provider extension requires."
);

pub(super) fn report(view: &ProviderConfigView<'_>, fault: &WebhookError<'_>) -> FindingBuilder {
    let provider = view.provided.provider;
    let (extension, kind) = (names::extension(view), names::kind(view));
    let header = format!("`apiVersion: {}`", provider.api_version);
    // A null value counts as absent, but its key is the best location.
    let (tree, text) = (&view.item.document.tree, view.item.text);
    let spec = Cursor::new(tree, text, view.item.object.node).field("spec");
    let key = spec
        .node()
        .and_then(|spec| tree.get(spec, "providerConfig"))
        .map(|entry| tree.span(entry.key));
    if let Some(span) = key {
        let message = format!(
            "`providerConfig` is empty, but {extension} requires it because it maps image \
             versions to provider images: the API server rejects the {kind}"
        );
        let fault = WebhookError {
            span,
            ..fault.clone()
        };
        return names::report(view, &fault, message).help(format!(
            "add {header}, `kind: {CONFIG_KIND}` and `machineImages`"
        ));
    }
    // Not all providers map images here.
    let images = provider
        .config
        .is_some_and(|config| config.field("machineImages").is_some());
    let (maps, fields) = if images {
        (
            ", which maps image versions to provider images",
            format!("{header}, `kind: {CONFIG_KIND}` and `machineImages`"),
        )
    } else {
        ("", format!("{header} and `kind: {CONFIG_KIND}`"))
    };
    let message = format!(
        "{extension} requires `spec.providerConfig`{maps}. The {kind} is rejected without this \
         field"
    );
    names::report(view, fault, message).help(format!("add `spec.providerConfig` with {fields}"))
}
