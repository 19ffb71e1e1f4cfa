//! Formats machine types, versions, flavors and incompatibilities for selection findings.

use cpcap_base::message::Message;
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_gardener::matching::{
    CapabilityConflict, CapabilityValues, IndexedImageVersion, IndexedMachineType, Matcher,
    ValuesOrigin,
};

use crate::rules::{FindingBuilder, messages, paths};

/// Maximum number of machine types or versions listed.
pub(super) const NAMED: usize = 3;

/// `machine type ...` or `machine types ...`.
pub(in crate::rules) fn format_machine_types(machines: &[&IndexedMachineType<'_, '_>]) -> String {
    let names = messages::quoted_short_list(
        machines.iter().map(|machine| *machine.machine_type.name),
        NAMED,
    );
    format!("machine type{} {names}", noun_suffix(machines))
}

/// `version ... of image ...`, or several.
pub(in crate::rules) fn format_versions(versions: &[&IndexedImageVersion<'_, '_>]) -> String {
    let same_image = versions.array_windows().all(|[a, b]| a.image_index == b.image_index);
    match versions {
        [first, ..] if same_image => {
            let names = messages::quoted_short_list(
                versions.iter().map(|version| *version.version.version()),
                NAMED,
            );
            format!(
                "version{} {names} of image {}",
                noun_suffix(versions),
                messages::quoted(*first.image.name)
            )
        }
        _ => {
            let names: Vec<String> = versions
                .iter()
                .map(|version| format!("{} {}", *version.image.name, *version.version.version()))
                .collect();
            format!(
                "versions {}",
                messages::quoted_short_list(names.iter().map(String::as_str), NAMED)
            )
        }
    }
}

/// The plural suffix of a noun.
pub(in crate::rules) fn noun_suffix<T>(items: &[T]) -> &'static str {
    if items.len() == 1 { "" } else { "s" }
}

/// The suffix of a verb whose subject is `items`.
pub(in crate::rules) fn verb_suffix<T>(items: &[T]) -> &'static str {
    if items.len() == 1 { "s" } else { "" }
}

/// The path of a version.
pub(in crate::rules) fn version_path(version: &IndexedImageVersion<'_, '_>) -> FieldPath {
    let image = paths::MACHINE_IMAGES.index(version.image_index);
    image.field("versions").index(version.version_index).into()
}

/// Starts a finding at a flavor.
pub(super) fn report_flavor(
    version: &IndexedImageVersion<'_, '_>,
    flavor: usize,
    message: impl Into<Message>,
) -> FindingBuilder {
    let path = version_path(version).field("capabilityFlavors").index(flavor);
    FindingBuilder::new(flavor_span(version, flavor), path, message)
}

/// Starts a finding at a machine type, which is one of `machines`.
pub(super) fn report_machine_type(
    machine: &IndexedMachineType<'_, '_>,
    machines: &[IndexedMachineType<'_, '_>],
    message: String,
) -> FindingBuilder {
    let name = machine.machine_type.name;
    let index = machines
        .iter()
        .position(|other| other.nth == machine.nth && *other.machine_type.name == *name)
        .unwrap_or_default();
    FindingBuilder::new(name.span, paths::MACHINE_TYPES.index(index), message)
}

/// ``flavor `amd64 uefi` ``
pub(in crate::rules) fn format_flavor(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    index: usize,
) -> String {
    format!("flavor {}", messages::quoted(matcher.flavor_name(version, index)))
}

/// ``2 flavors (`amd64 uefi`)``, for flavors that tie.
pub(super) fn format_tied_flavors(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    indices: &[usize],
) -> String {
    let names =
        messages::quoted_list(messages::flavors::list_flavor_names(matcher, version, indices));
    format!("{} ({names})", messages::pluralize(indices.len(), "flavor"))
}

/// The span of a flavor.
pub(in crate::rules) fn flavor_span(version: &IndexedImageVersion<'_, '_>, flavor: usize) -> Span {
    let list_span = version.version.capability_flavors.span;
    version
        .version
        .capability_flavors
        .get(flavor)
        .map_or(list_span, |flavor| if flavor.span.is_empty() { flavor.at } else { flavor.span })
}

/// Describes why a machine type and a flavor are incompatible, as a clause.
pub(in crate::rules) fn describe_conflicts(clashes: &[CapabilityConflict<'_>]) -> String {
    let describe_conflict = |conflict: &CapabilityConflict<'_>| {
        let capability = messages::quoted(conflict.capability);
        let machine = format_values(&conflict.machine);
        let flavor = format_values(&conflict.flavor);
        match conflict.worker {
            Some(worker) => {
                format!(
                    "for {capability}, the worker pool requires {worker}, the machine type has \
                     {machine} and the flavor has {flavor}"
                )
            }
            None => {
                format!(
                    "for {capability}, the machine type has {machine} but the flavor has {flavor}"
                )
            }
        }
    };
    clashes.iter().map(describe_conflict).collect::<Vec<_>>().join(", ")
}

/// Formats the values of a machine type or flavor.
pub(in crate::rules) fn format_values(values: &CapabilityValues<'_>) -> String {
    match values.origin {
        ValuesOrigin::Written | ValuesOrigin::Converted if values.values.is_empty() => {
            "none".to_owned()
        }
        ValuesOrigin::Written | ValuesOrigin::Converted => {
            messages::quoted_short_list(values.values.iter().copied(), NAMED)
        }
        ValuesOrigin::Defaulted => format!(
            "all values ({})",
            messages::quoted_short_list(values.values.iter().copied(), NAMED)
        ),
    }
}
