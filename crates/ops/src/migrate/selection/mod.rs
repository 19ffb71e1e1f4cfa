//! Combines the requested capabilities with the selected suggestions for each CloudProfile.

mod children;

use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use cpcap_analysis::messages;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_analysis::resolution::parents::as_namespaced;
use cpcap_analysis::uses::{self, EntryKind, UsageKind};
use cpcap_base::config::Settings;
use cpcap_base::source::Sources;
use cpcap_gardener::provider::azure::NETWORKING;
use cpcap_gardener::provider::is_built_in;

use self::children::select_child_suggestions;
use super::capability_options::{CapabilityOptions, CapabilitySpec};
use super::documents::SplitDocuments;
use super::failure::MigrationFailure;
use super::family::{ChildRequirements, enables_acceleration};
use super::suggest::{
    CapabilitySuggestion, SuggestionContext, SuggestionSelection, VersionMerge,
    suggest_capabilities,
};
use super::types::MigrationRequest;

/// Identifies a profile by unit index and name.
pub(super) type MigratedProfileKey = (usize, String);

/// The name of a NamespacedCloudProfile includes its namespace, so that it differs from its parent's.
pub(super) fn build_profile_key(unit: usize, item: &DecodedObject<'_>) -> MigratedProfileKey {
    match as_namespaced(item) {
        Some(_) => (unit, format!("{}/{}", *item.object.meta.namespace, *item.object.meta.name)),
        None => (unit, (*item.object.meta.name).to_owned()),
    }
}

/// The optional capabilities to add to a profile.
#[derive(Debug)]
pub(super) struct SelectedCapabilities {
    pub options: CapabilityOptions,
    pub suggestions: Vec<CapabilitySuggestion>,
}

impl SelectedCapabilities {
    /// Only the capabilities from the command line.
    pub(crate) fn from_request(request: MigrationRequest<'_>) -> Self {
        Self { options: request.capability_options(), suggestions: Vec::new() }
    }

    /// The suggestions to apply.
    pub(crate) fn applied(&self) -> impl Iterator<Item = &CapabilitySuggestion> {
        self.suggestions.iter().filter(|suggestion| suggestion.is_taken)
    }

    /// The versions to merge.
    pub(crate) fn version_merges(&self) -> Vec<VersionMerge> {
        self.applied().flat_map(|suggestion| suggestion.united.iter().cloned()).collect()
    }

    pub(super) fn add(&mut self, suggestions: Vec<CapabilitySuggestion>) {
        let options = &mut self.options;
        for suggestion in &suggestions {
            let name = &suggestion.axis.name;
            if !suggestion.is_taken || is_built_in(name) {
                continue;
            }
            options.assignments.extend(suggestion.assignments());
            if !options.capabilities.iter().any(|known| known.name == *name) {
                options.capabilities.push(suggestion.axis.clone());
            }
        }
        self.suggestions.extend(suggestions);
    }
}

/// Selects the capabilities of each profile. Adds selected networking suggestions to
/// `requirements`.
pub(super) fn select_capabilities(
    request: MigrationRequest<'_>,
    snapshot: &Snapshot<'_>,
    units: &SplitDocuments,
    requirements: &mut BTreeMap<MigratedProfileKey, ChildRequirements>,
    settings: &Settings,
) -> Result<BTreeMap<MigratedProfileKey, SelectedCapabilities>, MigrationFailure> {
    let Snapshot { input: primary, context, .. } = *snapshot;
    let mut by_profile = BTreeMap::new();
    for item in primary.all() {
        let ObjectSpec::CloudProfile(profile_spec) = &item.body else {
            continue;
        };
        let Some(unit) = units.find(item) else {
            continue;
        };
        if !request.selects(item) {
            continue;
        }
        let key = build_profile_key(unit, item);
        let mut selected = SelectedCapabilities::from_request(request);
        let rules = &settings.provider_rules;
        let extension = ProfileExtension::new(item, *profile_spec.provider_type, rules);
        let by_flavor =
            extension.as_ref().is_some_and(|extension| extension.provider.lookup.is_by_flavor());
        if by_flavor && item.document.readable() && item.shape.is_empty() {
            let needed =
                requirements.get(&key).is_some_and(|requirements| requirements.accelerates);
            let children = snapshot.objects().iter().filter_map(|other| {
                let child = as_namespaced(other)?;
                snapshot.parent_of(other).ok()?.item.is_same_object(item).then_some(&child.spec)
            });
            let mut suggestions = suggest_capabilities(&SuggestionContext {
                item,
                spec: profile_spec,
                provider: *profile_spec.provider_type,
                relatives: &Vec::from_iter(children),
                extension: extension.as_ref(),
                capabilities: request.axes,
                assignments: request.given,
                accelerates: enables_acceleration(extension.as_ref()) || needed,
            });
            for suggestion in &mut suggestions {
                suggestion.is_taken = request.suggested.includes(&suggestion.axis.name);
                if suggestion.is_taken && suggestion.axis.name == NETWORKING {
                    requirements.entry(key.clone()).or_default().accelerates = true;
                }
            }
            selected.add(suggestions);
        }
        by_profile.insert(key, selected);
    }
    select_child_suggestions(request, snapshot, units, &mut by_profile);
    let known = list_known_capabilities(request, &by_profile, [primary, context]);
    if let SuggestionSelection::Named(names) = request.suggested {
        let suggestions = by_profile.values().flat_map(|selected| &selected.suggestions);
        let available: BTreeSet<String> =
            suggestions.map(|suggestion| suggestion.axis.name.clone()).collect();
        let profiles = snapshot.objects().iter().filter_map(|item| item.body.profile());
        let definitions = profiles.flat_map(|profile| profile.machine_capabilities.iter());
        let defined: BTreeSet<&str> = definitions.map(|definition| *definition.name).collect();
        let unknown = names
            .iter()
            .find(|name| !available.contains(*name) && !defined.contains(name.as_str()));
        if let Some(name) = unknown {
            let hint = if available.is_empty() {
                "there are none".to_owned()
            } else {
                format!(
                    "available: {}",
                    messages::quoted_list(available.iter().map(String::as_str))
                )
            };
            return Err(format!("unknown suggestion {} ({hint})", messages::quoted(name)).into());
        }
    }
    validate_options(request, &known, primary)?;
    Ok(by_profile)
}

/// Lists the capabilities that are defined, requested or selected.
pub(super) fn list_known_capabilities(
    request: MigrationRequest<'_>,
    by_profile: &BTreeMap<MigratedProfileKey, SelectedCapabilities>,
    [primary, context]: [&Landscape<'_>; 2],
) -> Vec<CapabilitySpec> {
    let mut known = request.axes.to_vec();
    for selected in by_profile.values() {
        known.extend_from_slice(&selected.options.capabilities);
    }
    for item in primary.items.iter().chain(&context.items) {
        if let ObjectSpec::CloudProfile(profile) = &item.body {
            known.extend(profile.machine_capabilities.iter().map(CapabilitySpec::from_definition));
        }
    }
    known
}

/// Validates `--capability` and `--set` against the profiles.
fn validate_options(
    request: MigrationRequest<'_>,
    known: &[CapabilitySpec],
    primary: &Landscape<'_>,
) -> Result<(), MigrationFailure> {
    let mut machine_types = BTreeSet::new();
    for item in primary.all() {
        if let Some(profile) = item.body.profile()
            && request.selects(item)
        {
            machine_types.extend(profile.machine_types.iter().map(|machine| *machine.name));
        }
    }
    request.capability_options().validate(known, &machine_types)
}

/// Records the objects that use versions that would be merged away.
pub(super) fn record_users<'a>(
    by_profile: &mut BTreeMap<MigratedProfileKey, SelectedCapabilities>,
    [primary, context]: [&'a Landscape<'a>; 2],
    units: &SplitDocuments,
    sources: &'a Sources,
    settings: &Settings,
) {
    let mut suggestions = by_profile.values().flat_map(|selected| &selected.suggestions);
    if suggestions.all(|suggestion| suggestion.united.is_empty()) {
        return;
    }
    let uses = uses::collect_in_full(primary, context, sources, settings.now);
    for profile in &uses.profiles {
        let item = profile.item;
        let unit = units.find(item);
        let key = unit.map(|unit| build_profile_key(unit, item));
        let Some(selected) = key.and_then(|key| by_profile.get_mut(&key)) else {
            continue;
        };
        for merge in selected.suggestions.iter_mut().flat_map(|suggestion| &mut suggestion.united) {
            let is_merged =
                |image: &str, name: &str| name != merge.version && merge.contains(image, name);
            let entries = profile.entries.iter().filter(|entry| {
                let key = entry.key;
                key.what == EntryKind::ImageVersion && is_merged(key.image, key.name)
            });
            let mut users: Vec<String> = Vec::new();
            for user in entries.flat_map(|entry| &entry.users) {
                let object = messages::describe_object(user.item);
                let name = match user.how {
                    UsageKind::Shoot { pool: Some(pool), .. } => {
                        format!("worker pool {} of {object}", messages::quoted(pool))
                    }
                    UsageKind::Shoot { pool: None, .. } | UsageKind::Child(_) => object,
                };
                if !users.contains(&name) {
                    users.push(name);
                }
            }
            merge.users = users;
        }
    }
}
