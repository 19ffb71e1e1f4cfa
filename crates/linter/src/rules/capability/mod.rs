//! Rules for capability definitions and their use in flavors and machine types.

pub(super) mod architecture;
pub(crate) mod capabilities_without_vocabulary;
pub(crate) mod conflicting_architectures;
pub(super) mod conflicting_machine_architecture;
mod disabled_gate;
mod duplicate_definition;
mod empty_value_list;
pub(crate) mod flavors_without_vocabulary;
mod incomplete_architectures;
pub(crate) mod malformed_definition;
pub(crate) mod missing_architecture;
pub(crate) mod missing_flavor_architecture;
pub(crate) mod missing_flavors;
pub(super) mod misspelled_definition;
mod overruled_machine_architecture;
mod repeated_value;
mod reserved_name;
pub(crate) mod several_flavor_architectures;
mod several_machine_architectures;
mod undeclared_machine_architecture;
pub(crate) mod unregistered_name;
pub(crate) mod unregistered_value;
pub(super) mod unsupported_architecture;
pub(crate) mod unsupported_legacy_architecture;

use cpcap_base::config::Settings;
use cpcap_gardener::capability::worker::{self, WorkerCapability};

use crate::rules::{FieldDependencies, FindingBuilder, ProfileView, paths};

/// The fields that the group's rules read, unless they declare their own.
const READS: FieldDependencies = FieldDependencies::Section(&["spec.machineCapabilities"]);

rules! {
    disabled_gate,
    duplicate_definition,
    reserved_name,
    missing_architecture,
    unsupported_architecture,
    malformed_definition,
    misspelled_definition,
    unregistered_name,
    unregistered_value,
    unsupported_legacy_architecture,
    missing_flavors,
    missing_flavor_architecture,
    several_flavor_architectures,
    conflicting_architectures,
    incomplete_architectures,
    several_machine_architectures,
    conflicting_machine_architecture,
    flavors_without_vocabulary,
    capabilities_without_vocabulary,
    repeated_value,
    undeclared_machine_architecture,
    overruled_machine_architecture,
    empty_value_list,
}

/// Looks up a built-in worker capability, which can be used without a definition when the preview
/// is enabled.
fn worker_capability(view: &ProfileView<'_>, name: &str) -> Option<&'static WorkerCapability> {
    if !view.settings.preview.worker_capabilities {
        return None;
    }
    let provider_type = *view.profile.provider_type;
    // A NamespacedCloudProfile has no type of its own.
    worker::WORKER_CAPABILITIES.iter().find(|capability| {
        capability.name == name
            && (provider_type.is_empty()
                || worker::worker_capability(name, provider_type).is_some())
    })
}

/// Returns the help for a worker capability that is used while the preview is disabled.
pub(super) fn suggest_worker_preview(name: &str, settings: &Settings) -> Option<String> {
    let is_proposed = worker::WORKER_CAPABILITIES.iter().any(|capability| capability.name == name);
    (is_proposed && !settings.preview.worker_capabilities).then(|| {
        format!(
            "`{name}` is a worker capability, which GEP-54 proposes and Gardener does not support \
             yet. Remove it, or validate the proposal with `cpcap lint --preview \
             worker-capabilities`"
        )
    })
}

/// The worker capabilities that flavors and machine types may use; none without the preview.
fn worker_names(view: &ProfileView<'_>) -> impl Iterator<Item = &'static str> {
    worker::WORKER_CAPABILITIES
        .iter()
        .map(|capability| capability.name)
        .filter(|name| worker_capability(view, name).is_some())
}

/// Makes an "undefined capability" finding depend on any unnamed definition, whose `name` key may
/// just be misspelled.
fn depend_on_unnamed_definition(report: FindingBuilder, view: &ProfileView<'_>) -> FindingBuilder {
    match view.vocabulary.definitions().iter().position(|definition| definition.name.is_empty()) {
        Some(index) => report.needs(paths::MACHINE_CAPABILITIES.index(index).field("name")),
        None => report,
    }
}
