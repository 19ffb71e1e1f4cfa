use crate::base::model::cursor::Spanned;
use crate::check::rules::{FindingBuilder, ProviderConfigView, edit, messages};
use crate::gardener::capability::declared_values;
use crate::gardener::provider::fault::WebhookError;

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/unregistered-capability",
    Provider,
    Error,
    ProviderFault,
    "A `providerConfig` flavor uses a capability or value that `machineCapabilities` does not \
     define."
);

/// Returns `None` for a flavor that the webhook copies into `spec.machineImages`.
pub(super) fn capability(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    name: &str,
) -> Option<FindingBuilder> {
    let at = names::enclosing_entries(view, &fault.field);
    if compared.is_copied(at.flavor) {
        return None;
    }
    // Do not suggest a name that would create a duplicate key.
    let has = |near: &str| {
        at.flavor.is_some_and(|flavor| {
            flavor
                .capabilities
                .iter()
                .any(|capability| *capability.name == near)
        })
    };
    let near = messages::closest_unused_match(name, view.vocabulary.names(), has);
    let message = format!(
        "a flavor{} uses capability {}, which `spec.machineCapabilities` does not define",
        at.owner_suffix(),
        messages::quoted(name)
    );
    let mut report = names::report(view, fault, message)
        .value(name)
        .help(format!(
            "{}the defined capabilities are {}",
            messages::did_you_mean(near),
            messages::quoted_list(view.vocabulary.names())
        ));
    if let Some(first) = view.vocabulary.definitions().first() {
        report = report.also(first.name.span, "capabilities are defined here");
    }
    let old = Spanned::new(name, fault.span);
    Some(edit::replace_by(report, view.item.text, old, near))
}

/// Returns `None` for a flavor that the webhook copies into `spec.machineImages`.
pub(super) fn value(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    name: &str,
    value: &str,
) -> Option<FindingBuilder> {
    let at = names::enclosing_entries(view, &fault.field);
    if compared.is_copied(at.flavor) {
        return None;
    }
    let definition = view.vocabulary.get(name);
    let known = || {
        definition
            .into_iter()
            .flat_map(|definition| definition.values.iter().map(|value| value.value))
    };
    let listed = at.flavor.map_or(&[][..], |flavor| {
        declared_values(&flavor.capabilities, name)
    });
    let near = messages::closest_unused_match(value, known(), |near| {
        listed.iter().any(|value| value.value == near)
    });
    let message = format!(
        "a flavor{} has value {} for capability {}, but `spec.machineCapabilities` does not \
         define this value, so no valid machine type would match",
        at.owner_suffix(),
        messages::quoted(value),
        messages::quoted(name)
    );
    let mut report = names::report(view, fault, message)
        .value(value)
        .help(format!(
            "{}the values of {} are {}",
            messages::did_you_mean(near),
            messages::quoted(name),
            messages::quoted_unique_list(known())
        ));
    if let Some(definition) = definition {
        report = report.also(
            definition.name.span,
            format!("{} is defined here", messages::quoted(name)),
        );
    }
    let old = Spanned::new(value, fault.span);
    Some(edit::replace_by(report, view.item.text, old, near))
}
