//! Decided by [`cpcap_gardener::provider::mapping::validate_flavor`].

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::provider::fault::WebhookErrorKind;

use crate::rules::capability::suggest_worker_preview;
use crate::rules::{FindingBuilder, edit, messages};

use super::error_context::ErrorContext;

rule! {
    name: "provider/unregistered-capability",
    summary: "A `providerConfig` flavor uses a capability or value that `machineCapabilities` does not \
     define.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    check: ProviderError,
}

pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    // Core validation reports a flavor that the webhook copies into `spec.machineImages`.
    let is_copied = || context.index().is_copied(context.entries().flavor);
    match context.error.what {
        WebhookErrorKind::UnregisteredCapability(name) if !is_copied() => {
            Some(report_capability(context, name))
        }
        WebhookErrorKind::UnregisteredValue { capability, value: text } if !is_copied() => {
            Some(report_value(context, capability, text))
        }
        _ => None,
    }
}

fn report_capability(context: &ErrorContext<'_, '_>, name: &str) -> FindingBuilder {
    let flavor = context.entries().flavor;
    // Do not suggest a name that would create a duplicate key.
    let written = flavor.map_or(&[][..], |flavor| &flavor.capabilities);
    let is_written = |near: &str| written.iter().any(|capability| *capability.name == near);
    let near = messages::closest_unused_match(name, context.view.vocabulary.names(), is_written);
    let message = format!(
        "a flavor{} uses capability {}, which `spec.machineCapabilities` does not define",
        context.owner_suffix(),
        messages::quoted(name)
    );
    if let Some(misspelling) = context.index().misspellings.find(None, name) {
        return misspelling.explain(context.report(message).value(name));
    }
    if let Some(help) = suggest_worker_preview(name, context.view.settings) {
        return context.report(message).value(name).help(help);
    }
    let mut report = context.report(message).value(name).help(format!(
        "{}the defined capabilities are {}",
        messages::did_you_mean(near),
        messages::quoted_list(context.view.vocabulary.names())
    ));
    if let Some(first) = context.view.vocabulary.definitions().first() {
        report = report.also(first.name.span, "capabilities are defined here");
    }
    let old = Spanned::new(name, context.error.span);
    edit::propose_reference(report, context.view.item.text, old, near)
}

fn report_value(context: &ErrorContext<'_, '_>, name: &str, value: &str) -> FindingBuilder {
    let flavor = context.entries().flavor;
    let definition = context.view.vocabulary.get(name);
    let known = || {
        definition
            .into_iter()
            .flat_map(|definition| definition.values.iter().map(|value| value.value))
    };
    let listed = flavor.map_or(&[][..], |flavor| declared_values(&flavor.capabilities, name));
    let near = messages::closest_unused_match(value, known(), |near| {
        listed.iter().any(|value| value.value == near)
    });
    let message = Message::new(format!(
        "a flavor{} has value {} for capability {}, but `spec.machineCapabilities` does not \
         define this value",
        context.owner_suffix(),
        messages::quoted(value),
        messages::quoted(name)
    ))
    .append(", so no valid machine type would match");
    if let Some(misspelling) = context.index().misspellings.find(Some(name), value) {
        return misspelling.explain(context.report(message).value(value));
    }
    let mut report = context.report(message).value(value).help(format!(
        "{}the values of {} are {}",
        messages::did_you_mean(near),
        messages::quoted(name),
        messages::quoted_unique_list(known())
    ));
    if let Some(definition) = definition {
        let label = format!("{} is defined here", messages::quoted(name));
        report = report.also(definition.name.span, label);
    }
    let old = Spanned::new(value, context.error.span);
    edit::propose_reference(report, context.view.item.text, old, near)
}
