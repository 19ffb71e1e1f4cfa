//! Selects the suggestions for the versions and machine types that a NamespacedCloudProfile defines itself.

use std::collections::BTreeMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::parents::{ParentProfile, as_namespaced};

use super::{MigratedProfileKey, SelectedCapabilities, build_profile_key};
use crate::migrate::capability_options::CapabilitySpec;
use crate::migrate::documents::SplitDocuments;
use crate::migrate::suggest::{
    CapabilitySuggestion, SuggestionContext, VersionMerge, suggest_for_child,
};
use crate::migrate::types::MigrationRequest;

/// Adds an entry to `by_profile` for each child that has suggestions. A parent that is migrated too gets
/// the capabilities that they need.
pub(super) fn select_child_suggestions(
    request: MigrationRequest<'_>,
    snapshot: &Snapshot<'_>,
    units: &SplitDocuments,
    by_profile: &mut BTreeMap<MigratedProfileKey, SelectedCapabilities>,
) {
    let mut children = Vec::new();
    for item in snapshot.input.all().into_iter().filter(|item| request.selects(item)) {
        let Some((unit, parent)) = units.find(item).zip(snapshot.parent_of(item).ok()) else {
            continue;
        };
        let parent_key = units.find(parent.item).map(|unit| build_profile_key(unit, parent.item));
        let inherited = parent_key.as_ref().and_then(|key| by_profile.get_mut(key));
        let definitions = parent.profile.machine_capabilities.iter();
        let mut known: Vec<_> = definitions.map(CapabilitySpec::from_definition).collect();
        known.extend_from_slice(request.axes);
        known.extend(
            inherited
                .iter()
                .flat_map(|selected| &selected.suggestions)
                .map(|suggestion| suggestion.axis.clone()),
        );
        let suggestions = suggest_own_entries(request, item, parent, &known);
        if suggestions.is_empty() {
            continue;
        }
        if let Some(inherited) = inherited {
            let missing = suggestions.iter().filter(|suggestion| {
                suggestion.is_taken
                    && known.iter().all(|capability| capability.name != suggestion.axis.name)
            });
            let missing = missing.map(|suggestion| CapabilitySuggestion {
                is_taken: true,
                ..CapabilitySuggestion::new(suggestion.axis.clone())
            });
            inherited.add(missing.collect());
        }
        children.push((build_profile_key(unit, item), parent_key, suggestions));
    }
    for (key, parent_key, suggestions) in children {
        let mut selected = SelectedCapabilities::from_request(request);
        if let Some(inherited) = parent_key.and_then(|key| by_profile.get(&key)) {
            selected.options = inherited.options.clone();
        }
        selected.add(suggestions);
        by_profile.insert(key, selected);
    }
}

fn suggest_own_entries(
    request: MigrationRequest<'_>,
    item: &DecodedObject<'_>,
    parent: &ParentProfile<'_>,
    capabilities: &[CapabilitySpec],
) -> Vec<CapabilitySuggestion> {
    let is_by_flavor =
        parent.provided.as_ref().is_some_and(|extension| extension.provider.lookup.is_by_flavor());
    let is_readable = item.document.readable() && item.shape.is_empty();
    if !is_by_flavor || !is_readable {
        return Vec::new();
    }
    let Some(child) = as_namespaced(item) else {
        return Vec::new();
    };
    let mut suggestions = suggest_for_child(
        &SuggestionContext {
            item,
            spec: &child.spec,
            provider: *parent.profile.provider_type,
            relatives: &[&parent.profile],
            extension: None,
            capabilities,
            assignments: request.given,
            accelerates: false,
        },
        &parent.profile,
    );
    // The parent merges the versions that the child only overrides.
    let is_inherited = |merge: &VersionMerge| {
        let images =
            parent.profile.machine_images.iter().filter(|image| *image.name == merge.image);
        images.flat_map(|image| image.versions.iter()).any(|entry| {
            *entry.version() == merge.version || merge.contains(&merge.image, *entry.version())
        })
    };
    for suggestion in &mut suggestions {
        suggestion.united.retain(|merge| !is_inherited(merge));
        suggestion.is_taken = request.suggested.includes(&suggestion.axis.name);
    }
    suggestions
        .retain(|suggestion| !suggestion.united.is_empty() || !suggestion.machine_types.is_empty());
    suggestions
}
