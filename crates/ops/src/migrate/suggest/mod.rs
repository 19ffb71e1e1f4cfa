//! Suggests capabilities to replace version suffixes, machine type naming conventions and
//! provider-specific fields.

mod keywords;
mod order;
mod suffixes;

use std::collections::BTreeSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::extension::ProfileExtension;
use cpcap_base::grouping::group_by_key;
use cpcap_base::machine_catalog::CapabilityMapping;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_gardener::capability::traits;
use cpcap_gardener::hardware::{BOOT_PROPERTIES, BootProperty};
use cpcap_gardener::provider::azure::ACCELERATED;

use super::capability_options::{CapabilityAssignment, CapabilitySpec};

/// The fields that a merged version takes from the unsuffixed one. Only one version per minor can
/// be `supported`, so they usually differ.
pub(super) const LIFECYCLE_FIELDS: [&str; 3] = ["classification", "expirationDate", "lifecycle"];

/// Selects the suggestions to apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SuggestionSelection<'r> {
    #[default]
    Nothing,
    All,
    /// Only the suggestions with these names.
    Named(&'r [String]),
}

impl SuggestionSelection<'_> {
    pub(super) fn includes(self, name: &str) -> bool {
        match self {
            Self::Nothing => false,
            Self::All => true,
            Self::Named(names) => names.iter().any(|known| known == name),
        }
    }
}

/// A capability that a profile could have.
#[derive(Clone, Debug)]
pub struct CapabilitySuggestion {
    /// Its name and values.
    pub axis: CapabilitySpec,
    /// For each value, the machine types whose names imply it.
    pub machine_types: Vec<(String, Vec<String>)>,
    /// The versions that become flavors of one version.
    pub united: Vec<VersionMerge>,
    /// The ambiguities that prevent applying it.
    pub hurdles: Vec<String>,
    /// Whether it is applied.
    pub is_taken: bool,
}

/// Versions that become flavors of one version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionMerge {
    pub image: String,
    /// The resulting version.
    pub version: String,
    /// The original versions, each with its capability value.
    pub members: Vec<(String, String)>,
    /// The objects that use a suffixed version.
    pub users: Vec<String>,
}

impl VersionMerge {
    /// Whether the suffixed versions remain after their flavors are copied, because they are in use.
    pub fn keeps_variants(&self) -> bool {
        !self.users.is_empty() && self.contains(&self.image, &self.version)
    }

    /// Whether a version is part of this merge.
    pub(super) fn contains(&self, image: &str, version: &str) -> bool {
        self.image == image && self.members.iter().any(|(member, _)| member == version)
    }
}

impl CapabilitySuggestion {
    pub(super) fn new(capability: CapabilitySpec) -> Self {
        Self {
            axis: capability,
            machine_types: Vec::new(),
            united: Vec::new(),
            hurdles: Vec::new(),
            is_taken: false,
        }
    }

    /// Returns the values to assign to machine types.
    pub(super) fn assignments(&self) -> impl Iterator<Item = CapabilityAssignment> {
        let pairs = self
            .machine_types
            .iter()
            .flat_map(|(value, names)| names.iter().map(move |name| (name, value.clone())));
        group_by_key(pairs).into_iter().filter_map(|(name, values)| {
            CapabilityAssignment::for_machine_type(&self.axis.name, values, name)
        })
    }
}

/// The inputs for one profile's suggestions.
pub(super) struct SuggestionContext<'a> {
    pub item: &'a DecodedObject<'a>,
    pub spec: &'a CloudProfile<'a>,
    pub provider: &'a str,
    /// The children of a CloudProfile, or the parent of a child.
    pub relatives: &'a [&'a CloudProfile<'a>],
    pub extension: Option<&'a ProfileExtension<'a>>,
    /// The capabilities from the command line.
    pub capabilities: &'a [CapabilitySpec],
    pub assignments: &'a [CapabilityAssignment],
    /// Whether the migration adds the networking capability anyway.
    pub accelerates: bool,
}

impl<'a> SuggestionContext<'a> {
    /// Lists the machine types of the profile and its relatives.
    fn list_machine_types(&self) -> impl Iterator<Item = &'a MachineType<'a>> {
        let profiles = [self.spec].into_iter().chain(self.relatives.iter().copied());
        profiles.flat_map(|profile| profile.machine_types.iter())
    }
}

/// Returns the suggestions for a CloudProfile.
pub(super) fn suggest_capabilities(context: &SuggestionContext<'_>) -> Vec<CapabilitySuggestion> {
    let capabilities = keywords::collect_keywords(context);
    let mut suggestions = Vec::new();
    suffixes::suggest_merges(context, &capabilities, &mut suggestions);
    for keywords in capabilities.iter().filter(|keywords| !keywords.is_assigned) {
        keywords
            .suggest_machine_types(context, find_or_add(&mut suggestions, &keywords.capability));
    }
    suggestions.retain(|suggestion| {
        !(suggestion.machine_types.is_empty()
            && suggestion.united.is_empty()
            && suggestion.hurdles.is_empty())
    });
    suggest_boot_properties(context, &mut suggestions);
    order::keep_selected_images(context, &capabilities, &mut suggestions);
    suggestions.extend(suggest_networking(context));
    suggestions
}

/// Returns the suggestions for the own entries of a NamespacedCloudProfile.
pub(super) fn suggest_for_child(
    context: &SuggestionContext<'_>,
    parent: &CloudProfile<'_>,
) -> Vec<CapabilitySuggestion> {
    let capabilities = keywords::collect_keywords(context);
    let mut suggestions = Vec::new();
    suffixes::suggest_merges(context, &capabilities, &mut suggestions);
    order::keep_selected_images(context, &capabilities, &mut suggestions);
    for keywords in capabilities.iter().filter(|keywords| !keywords.is_assigned) {
        let machine_types = keywords.suggest_like_parent(context, parent);
        if !machine_types.is_empty() {
            find_or_add(&mut suggestions, &keywords.capability).machine_types = machine_types;
        }
    }
    suggestions
}

fn find_or_add<'s>(
    suggestions: &'s mut Vec<CapabilitySuggestion>,
    capability: &CapabilitySpec,
) -> &'s mut CapabilitySuggestion {
    let known = suggestions.iter().position(|other| other.axis.name == capability.name);
    let index = known.unwrap_or_else(|| {
        suggestions.push(CapabilitySuggestion::new(capability.clone()));
        suggestions.len() - 1
    });
    &mut suggestions[index]
}

/// Suggests each property that some image is named after, and of which some machine type lacks a value.
fn suggest_boot_properties(
    context: &SuggestionContext<'_>,
    suggestions: &mut Vec<CapabilitySuggestion>,
) {
    let part = context.extension.and_then(|extension| extension.part.as_ref());
    let names = part.iter().flat_map(|part| part.config.entries()).flat_map(|(_, image, entry)| {
        let references = entry.global_references().map(|reference| *reference.value);
        references.chain([*image.name, *entry.version])
    });
    let words: BTreeSet<String> = names.flat_map(traits::words).collect();
    let is_named = |row: &&BootProperty| {
        row.is_advised
            && words.iter().any(|word| row.read_keyword(context.provider, word).is_some())
    };
    for row in BOOT_PROPERTIES.iter().filter(is_named) {
        let mut hardware = context.item.hardware(context.spec);
        let suggested = suggestions.iter().map(|suggestion| &suggestion.axis);
        for capability in context.capabilities.iter().chain(suggested.clone()) {
            hardware.add_capability(&capability.name, capability.values.iter().map(String::as_str));
        }
        let name = row.feature.name;
        let is_present = |mapping: &CapabilityMapping| mapping.feature.eq_ignore_ascii_case(name);
        let mut taken =
            context.spec.machine_capabilities.iter().map(|definition| *definition.name).chain(
                context.capabilities.iter().chain(suggested).map(|known| known.name.as_str()),
            );
        let mut machine_types = context.list_machine_types();
        if !hardware.mappings.iter().any(is_present)
            && !taken.any(|taken_name| taken_name.eq_ignore_ascii_case(name))
            && machine_types.any(|machine| hardware.look_up(*machine.name).is_restricted(row))
        {
            let values = row.feature.list_values().into_iter().map(str::to_owned).collect();
            let capability = CapabilitySpec { name: name.to_owned(), values };
            suggestions.push(CapabilitySuggestion::new(capability));
        }
    }
}

/// Suggests the networking capability if only machine types enable acceleration.
fn suggest_networking(context: &SuggestionContext<'_>) -> Option<CapabilitySuggestion> {
    let extension = context.extension?;
    extension.provider.accelerates?;
    if context.accelerates || !context.spec.machine_capabilities.is_empty() {
        return None;
    }
    let names: Vec<String> = extension
        .part
        .as_ref()?
        .config
        .machine_types
        .iter()
        .filter(|machine| machine.accelerated_networking.value == Some(true))
        .map(|machine| (*machine.name).to_owned())
        .collect();
    if names.is_empty() {
        return None;
    }
    let (name, values) = super::images::declare_networking(true);
    let mut suggestion = CapabilitySuggestion::new(CapabilitySpec { name, values });
    suggestion.machine_types.push((ACCELERATED.to_owned(), names));
    Some(suggestion)
}
