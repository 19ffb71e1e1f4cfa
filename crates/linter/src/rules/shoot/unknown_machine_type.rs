//! Decided by:
//!
//! - [`cpcap_gardener::shoot::admission::machine::PoolAdmission::validate_machine_type`]
//! - [`cpcap_gardener::shoot::admission::image::PoolAdmission::validate_image`]

use cpcap_base::message::Message;
use cpcap_base::model::spelling::differs_by_one_typo;

use crate::rules::shoot::view::ErrorView;
use crate::rules::{FindingBuilder, messages};

rule! {
    name: "shoot/unknown-machine-type",
    summary: "A worker pool uses a machine type that is not in the profile.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    check: ShootError,
    reads: Lookup { spec: &[], pool: &["machine.type", "machine.architecture"] },
}

/// Maximum number of alternative machine types listed.
const MAX_LISTED: usize = 5;

pub(crate) fn report(view: &ErrorView<'_>, compatible: &[&str]) -> Option<FindingBuilder> {
    let machine_types = &view.catalog()?.profile().machine_types;
    let list_names = || machine_types.iter().map(|machine_type| *machine_type.name);
    // Without a known machine type, the architecture is only a default, and says nothing.
    let written = view.error.worker.and_then(|index| view.written.workers.get(index));
    let has_architecture = written.is_some_and(|pool| pool.architecture.is_some());
    let mut nearest = view.catalog()?.list_similar_machines(view.value(), || {
        messages::closest_matches(view.value(), list_names())
    });
    if has_architecture && nearest.iter().any(|name| compatible.contains(name)) {
        nearest.retain(|name| compatible.contains(name));
    }
    // The names of a cloud are so alike that a larger difference is more likely another machine type.
    let intended = match nearest.as_slice() {
        [only] if differs_by_one_typo(view.value(), only) => Some(*only),
        _ => None,
    };
    let near = messages::did_you_mean(nearest);
    let uses = format!("{} uses machine type {}", view.describe_pool(), view.quoted_value());
    let message = Message::new(format!("{uses}, which is not in {}", view.profile_name()))
        .summarize(format!("{uses}, which the profile lacks"));
    let help = if !has_architecture
        && !view.catalog()?.matcher.vocabulary().is_empty()
        && !machine_types.is_empty()
    {
        format!("{near}available: {}", messages::quoted_short_list(list_names(), MAX_LISTED))
    } else if compatible.is_empty() {
        format!("{near}no machine type is available for the pool's architecture and zones")
    } else {
        format!(
            "{near}machine types available for the pool's architecture and zones: {}",
            messages::quoted_short_list(compatible.iter().copied(), MAX_LISTED)
        )
    };
    Some(view.propose_reference(view.report(message).help(help), intended))
}

/// Reports an existing pool whose machine type was removed from the profile.
pub(crate) fn report_removed(view: &ErrorView<'_>) -> Option<FindingBuilder> {
    let machine_type = view.pool().map_or("", |worker| *worker.machine_type);
    let message = Message::new(format!(
        "{} still uses machine type {}, which {} no longer lists",
        view.describe_pool(),
        messages::quoted(machine_type),
        view.profile_name()
    ))
    .append(
        ": the API server's capability check fails with an internal error, so every update of \
         this Shoot is rejected",
    );
    let help = "add the machine type to the profile again, or change the machine type of the pool";
    view.is_changed().then(|| view.report(message).value(machine_type).help(help))
}
