use crate::base::source::Span;
use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/already-in-parent",
    Provider,
    Error,
    ProviderFault,
    "A NamespacedCloudProfile has a `providerConfig` entry for an inherited version or machine \
     type.",
    Part
);

pub(super) fn version(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> FindingBuilder {
    let message = format!(
        "the parent {} already defines {}: a NamespacedCloudProfile can map only the versions \
         it adds",
        names::parent(view),
        names::version(key),
    );
    let help = "remove this `providerConfig` entry. You do not need one to override the version's \
                expiration date";
    let other = compared.parent(key).map(|version| version.version().span);
    also(names::report(view, fault, message).help(help), other)
}

pub(super) fn machine_type(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
    name: &str,
) -> FindingBuilder {
    let message = format!(
        "the parent {} has machine type {}",
        names::parent(view),
        messages::quoted(name),
    );
    let help = "remove the entry: only added machine types can be configured here";
    let mut types = view
        .parent
        .into_iter()
        .flat_map(|parent| parent.profile.machine_types.iter());
    let other = types.find(|machine_type| *machine_type.name == name);
    also(
        names::report(view, fault, message).help(help),
        other.map(|machine_type| machine_type.name.span),
    )
}

fn also(report: FindingBuilder, other: Option<Span>) -> FindingBuilder {
    match other {
        Some(span) => report.also(span, "the parent defines it here"),
        None => report,
    }
}
