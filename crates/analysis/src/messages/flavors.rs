//! Describes the selection of a flavor, and why there is none.

use cpcap_gardener::capability::SelectionOutcome;
use cpcap_gardener::image_selection::Fallback;
use cpcap_gardener::matching::{Incompatibility, IndexedImageVersion, Matcher};

/// Explains why a compatible flavor is never selected. The preferred flavors may themselves be
/// ambiguous.
pub const NEVER_PREFERRED: &str = "every compatible machine type prefers a different flavor";

/// Returns the distinct names of some flavors of a version. Flavors that tie usually share one.
pub fn list_flavor_names<'m>(
    matcher: &'m Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    flavors: &[usize],
) -> Vec<&'m str> {
    let mut names = Vec::new();
    for name in flavors.iter().map(|index| matcher.flavor_name(version, *index)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// Returns `amd64 uefi`, or `amd64 uefi (ambiguous)`. Returns `None` if nothing is selected.
pub fn name_selection(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    selection: &SelectionOutcome,
) -> Option<String> {
    match selection {
        SelectionOutcome::Nothing => None,
        SelectionOutcome::One(index) => Some(matcher.flavor_name(version, *index).to_owned()),
        SelectionOutcome::Ambiguous(tied) => {
            Some(format!("{} (ambiguous)", list_flavor_names(matcher, version, tied).join(" or ")))
        }
    }
}

/// Says which flavor a region gets instead of the preferred one.
pub fn describe_fallback(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
    fallback: Fallback,
) -> String {
    format!(
        "flavor {} is used because the preferred flavor {} has no provider image in the region",
        matcher.flavor_name(version, fallback.used),
        matcher.flavor_name(version, fallback.preferred)
    )
}

/// Returns a clause that names only the values that decide.
pub fn describe_incompatibility(reason: &Incompatibility<'_>) -> String {
    match reason {
        Incompatibility::Architecture(None) => "the machine type has no architecture".to_owned(),
        Incompatibility::Architecture(Some(name)) => format!("the version does not support {name}"),
        Incompatibility::Value { capability, values, .. } if values.is_empty() => {
            format!("the machine type's {capability} is an empty list, which matches nothing")
        }
        Incompatibility::Value { architecture, capability, values } => {
            let architecture = architecture.map_or_else(String::new, |name| format!("{name} "));
            format!("no {architecture}flavor has {capability} {}", values.join(" or "))
        }
        Incompatibility::Combination { nearest, conflicts } => {
            let conflicts: Vec<String> = conflicts
                .iter()
                .map(|conflict| {
                    let flavor = match conflict.flavor.as_slice() {
                        [] => "[]".to_owned(),
                        values => values.join(" or "),
                    };
                    format!(
                        "{} {flavor}, not {}",
                        conflict.capability,
                        conflict.machine.join(" or ")
                    )
                })
                .collect();
            format!("the nearest flavor, {nearest}, needs {}", conflicts.join(", and "))
        }
    }
}
