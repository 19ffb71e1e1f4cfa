//! Architectures of machine types and image versions, in both formats
//! (`docs/gardener/capabilities.md#architectures`).

use std::collections::HashSet;

use cpcap_base::model::cloudprofile::{MachineImageVersion, MachineType};
use cpcap_base::model::cursor::Spanned;

use crate::capability::{ARCHITECTURE, Vocabulary, declared_values};

/// Returns the architecture of a machine type: the `architecture` capability if it has exactly one
/// value after defaulting, otherwise the legacy field.
#[must_use]
pub fn resolve_for_machine_type<'t>(
    machine_type: &MachineType<'t>,
    vocabulary: &Vocabulary<'t>,
) -> Option<&'t str> {
    match vocabulary.defaulted(&machine_type.capabilities, ARCHITECTURE) {
        Some([single]) => Some(single.value),
        _ => machine_type.architecture.filter(|name| !name.is_empty()),
    }
}

/// Returns the distinct architectures of an image version in source order. A version without
/// flavors supports every defined architecture. Otherwise the flavors determine the result, with
/// the legacy list as a fallback.
#[must_use]
pub fn list_for_version<'t>(
    version: &MachineImageVersion<'t>,
    vocabulary: &Vocabulary<'t>,
) -> Vec<&'t str> {
    let from_flavors = if version.capability_flavors.is_empty() {
        distinct_names(vocabulary.architectures())
    } else {
        named_by_flavors(version).into_iter().map(|name| name.value).collect()
    };
    if from_flavors.is_empty() {
        distinct_names(version.architectures.iter())
    } else {
        from_flavors
    }
}

/// Returns the distinct architectures of a version's defaulted flavors, or all defined
/// architectures if it has no flavors. The result is in source order, whereas the API server's
/// order is unspecified.
#[must_use]
pub fn list_for_flavors<'t>(
    version: &MachineImageVersion<'t>,
    vocabulary: &Vocabulary<'t>,
) -> Vec<Spanned<&'t str>> {
    if version.capability_flavors.is_empty() {
        return distinct_spanned(vocabulary.architectures());
    }
    distinct_spanned(version.capability_flavors.iter().flat_map(|flavor| {
        vocabulary.defaulted(&flavor.capabilities, ARCHITECTURE).unwrap_or_default()
    }))
}

/// Returns the distinct architectures that a version's flavors list explicitly, in source order.
pub(crate) fn named_by_flavors<'t>(version: &MachineImageVersion<'t>) -> Vec<Spanned<&'t str>> {
    distinct_spanned(
        version
            .capability_flavors
            .iter()
            .flat_map(|flavor| super::declared_values(&flavor.capabilities, ARCHITECTURE)),
    )
}

fn distinct_spanned<'a, 't: 'a>(
    values: impl IntoIterator<Item = &'a Spanned<&'t str>>,
) -> Vec<Spanned<&'t str>> {
    let mut seen = HashSet::new();
    values.into_iter().copied().filter(|value| seen.insert(value.value)).collect()
}

fn distinct_names<'a, 't: 'a>(
    values: impl IntoIterator<Item = &'a Spanned<&'t str>>,
) -> Vec<&'t str> {
    distinct_spanned(values).into_iter().map(|value| value.value).collect()
}

/// Whether a flavor of a version lists more than one architecture, which the API server rejects.
pub fn has_several_in_flavor(version: &MachineImageVersion<'_>) -> bool {
    let mut flavors = version.capability_flavors.iter();
    flavors.any(|flavor| declared_values(&flavor.capabilities, ARCHITECTURE).len() > 1)
}
