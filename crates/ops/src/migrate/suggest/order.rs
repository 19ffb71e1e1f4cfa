//! Orders the values of a suggested capability. The newer value is preferred, so that a later release
//! that needs it is no downgrade.

use cpcap_base::sort::StableSort as _;
use cpcap_gardener::hardware::BootProperty;
use cpcap_gardener::provider::is_built_in;

use super::keywords::CapabilityKeywords;
use super::{CapabilitySuggestion, SuggestionContext, VersionMerge, suffixes};

/// Prefers the value of the unsuffixed versions instead, if a machine type would otherwise get another
/// image from them after a merge.
pub(super) fn keep_selected_images(
    context: &SuggestionContext<'_>,
    capabilities: &[CapabilityKeywords],
    suggestions: &mut [CapabilitySuggestion],
) {
    for suggestion in suggestions {
        let name = &suggestion.axis.name;
        let is_given = is_built_in(name)
            || context.capabilities.iter().any(|capability| capability.name == *name)
            || context.spec.machine_capabilities.iter().any(|definition| *definition.name == name);
        if is_given {
            continue;
        }
        let unsuffixed = suggestion.united.iter().find_map(find_unsuffixed_value).or_else(|| {
            let keywords =
                capabilities.iter().find(|keywords| keywords.capability.name == *name)?;
            context
                .relatives
                .iter()
                .find_map(|profile| suffixes::find_unsuffixed_value(profile, keywords))
        });
        if let Some(unsuffixed) = unsuffixed
            && may_support_several(context, suggestion)
        {
            suggestion.axis.values.stable_sort_by_key(|value| *value != unsuffixed);
        }
    }
}

fn find_unsuffixed_value(merge: &VersionMerge) -> Option<String> {
    let (_, value) = merge.members.iter().find(|(version, _)| *version == merge.version)?;
    Some(value.clone())
}

/// Whether some machine type is not known to have only one value.
fn may_support_several(context: &SuggestionContext<'_>, suggestion: &CapabilitySuggestion) -> bool {
    let Some(row) = BootProperty::for_values(&suggestion.axis.values) else {
        return true;
    };
    let hardware = context.item.hardware(context.spec);
    context
        .assignments
        .iter()
        .any(|assignment| assignment.axis == suggestion.axis.name && assignment.values.len() > 1)
        || context
            .list_machine_types()
            .any(|machine| !hardware.look_up(*machine.name).is_restricted(row))
}
