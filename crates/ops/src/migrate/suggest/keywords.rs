//! The keywords in version suffixes and machine type names that imply capability values.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_analysis::messages;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_gardener::capability::declared_values;
use cpcap_gardener::capability::traits::{self, FAMILIAR, WellKnownCapability};
use cpcap_gardener::hardware::{BootProperty, Property};
use cpcap_gardener::provider::is_built_in;
use cpcap_gardener::provider::machine_names::MachineName;

use super::{CapabilitySuggestion, SuggestionContext};
use crate::migrate::CapabilitySpec;

/// The only well-known capability of which a machine type has exactly one value. Most support
/// several generations, boot modes and storage interfaces.
const HOST_TYPE: &str = "machineHostType";

/// A capability, and the keywords that imply its values.
pub(super) struct CapabilityKeywords {
    pub capability: CapabilitySpec,
    /// The value of a version without a keyword, if known.
    pub default_value: Option<String>,
    /// The values by lower-case keyword.
    pub values: BTreeMap<String, String>,
    /// The keywords that also apply to machine type names.
    machine_type_keywords: Vec<String>,
    /// Whether a machine type without a keyword has only the default value.
    is_exclusive: bool,
    /// Whether machine types have their values already.
    pub is_assigned: bool,
}

/// Returns the requested and defined capabilities, followed by the other well-known ones.
pub(super) fn collect_keywords(context: &SuggestionContext<'_>) -> Vec<CapabilityKeywords> {
    let is_assigned = |name: &str| context.assignments.iter().any(|set| set.axis == name);
    let defined: Vec<CapabilitySpec> =
        context.spec.machine_capabilities.iter().map(CapabilitySpec::from_definition).collect();
    let mut collected: Vec<CapabilityKeywords> = Vec::new();
    let contains = |collected: &[CapabilityKeywords], name: &str| {
        collected.iter().any(|keywords| keywords.capability.name == name)
    };
    for capability in context.capabilities.iter().chain(&defined) {
        if !contains(&collected, &capability.name) && !is_built_in(&capability.name) {
            let is_assigned = is_assigned(&capability.name) || defined.contains(capability);
            collected.push(CapabilityKeywords::from_spec(capability, is_assigned));
        }
    }
    for index in 0..collected.len() {
        let mut keywords = collected.remove(index);
        keywords.add_synonyms(context.provider, &collected);
        collected.insert(index, keywords);
    }
    for well_known in &FAMILIAR {
        if !contains(&collected, well_known.name) {
            let mut keywords = CapabilityKeywords::from_well_known(well_known, false);
            keywords.values.retain(|keyword, _| {
                collected.iter().all(|other| !other.values.contains_key(keyword))
            });
            keywords.add_synonyms(context.provider, &collected);
            collected.push(keywords);
        }
    }
    collected
}

/// Whether a word looks like the `G2` in `Standard_G2` or the `v2` in `Standard_F4s_v2`.
fn is_size_or_series(word: &str) -> bool {
    word.bytes().skip(1).all(|byte| byte.is_ascii_digit())
}

fn to_strings(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

impl CapabilityKeywords {
    fn from_well_known(well_known: &WellKnownCapability, is_assigned: bool) -> Self {
        let values = to_strings(well_known.values);
        Self {
            capability: CapabilitySpec { name: well_known.name.to_owned(), values },
            default_value: Some(well_known.plain.to_owned()),
            values: well_known
                .words
                .iter()
                .map(|(keyword, value)| ((*keyword).to_owned(), (*value).to_owned()))
                .collect(),
            machine_type_keywords: to_strings(well_known.of_machine_types),
            is_exclusive: well_known.name == HOST_TYPE,
            is_assigned,
        }
    }

    /// Each value is its own keyword. A well-known capability adds its synonyms.
    fn from_spec(capability: &CapabilitySpec, is_assigned: bool) -> Self {
        let mut keywords = match FAMILIAR.iter().find(|known| known.name == capability.name) {
            Some(well_known) => Self::from_well_known(well_known, is_assigned),
            None => Self {
                capability: capability.clone(),
                default_value: None,
                values: BTreeMap::new(),
                machine_type_keywords: Vec::new(),
                is_exclusive: true,
                is_assigned,
            },
        };
        keywords.capability = capability.clone();
        keywords.default_value.take_if(|value| !capability.values.contains(value));
        keywords.values.retain(|_, value| capability.values.contains(value));
        for value in &capability.values {
            let keyword = value.to_ascii_lowercase();
            if !is_size_or_series(&keyword) {
                keywords.machine_type_keywords.push(keyword.clone());
            }
            keywords.values.insert(keyword, value.clone());
        }
        keywords
    }

    /// Adds the provider's own keywords, such as `bios` for `gen1`, unless `others` have them.
    fn add_synonyms(&mut self, provider: &str, others: &[Self]) {
        let row = BootProperty::for_values(&self.capability.values);
        for (synonym, keyword) in row.into_iter().flat_map(|row| row.list_synonyms(provider)) {
            if let Some(value) = self.values.get(*keyword).cloned()
                && others.iter().all(|other| !other.values.contains_key(*synonym))
            {
                self.values.insert((*synonym).to_owned(), value);
            }
        }
    }

    /// Returns the value of a name without a keyword: the default, or else the only value left.
    pub(crate) fn remaining_value(&self, is_used: impl Fn(&String) -> bool) -> Option<String> {
        let mut unused = self.capability.values.iter().filter(|value| !is_used(value));
        let only = match unused.next() {
            Some(value) if unused.next().is_none() => Some(value),
            _ => None,
        };
        // Publishers mark either build, so `2.1.0` is generation 2 if there is a `2.1.0-gen1`.
        let row = BootProperty::for_values(&self.capability.values);
        if only.is_some() && row.is_some_and(|row| row.property != Property::Architecture) {
            return only.cloned();
        }
        self.default_value.as_ref().or(only).cloned()
    }

    /// Returns the values for a child's machine types that lack the capability, provided that the
    /// names of the parent's machine types imply the values that they have.
    pub(super) fn suggest_like_parent(
        &self,
        context: &SuggestionContext<'_>,
        parent: &CloudProfile<'_>,
    ) -> Vec<(String, Vec<String>)> {
        let capability = &self.capability.name;
        let is_unlabeled = |machine: &&MachineType<'_>| {
            declared_values(&machine.capabilities, capability).is_empty()
        };
        let own: Vec<&str> = context
            .spec
            .machine_types
            .iter()
            .filter(is_unlabeled)
            .map(|machine| *machine.name)
            .collect();
        if own.is_empty()
            || parent.machine_capabilities.iter().all(|definition| *definition.name != capability)
        {
            return Vec::new();
        }
        let mut suggestion = CapabilitySuggestion::new(self.capability.clone());
        self.suggest_machine_types(context, &mut suggestion);
        let mut groups = suggestion.machine_types;
        let implied: HashMap<&str, &str> = groups
            .iter()
            .flat_map(|(value, names)| names.iter().map(|name| (name.as_str(), value.as_str())))
            .collect();
        let follows_names = parent.machine_types.iter().all(|machine| {
            let declared = declared_values(&machine.capabilities, capability);
            implied
                .get(*machine.name)
                .is_none_or(|value| matches!(declared, [only] if only.value == *value))
        });
        if !follows_names || !suggestion.hurdles.is_empty() {
            return Vec::new();
        }
        groups.retain_mut(|(_, names)| {
            names.retain(|name| own.contains(&name.as_str()));
            !names.is_empty()
        });
        groups
    }

    /// Assigns values to the machine types whose names imply them.
    pub(crate) fn suggest_machine_types(
        &self,
        context: &SuggestionContext<'_>,
        suggestion: &mut CapabilitySuggestion,
    ) {
        let mut groups: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let mut others = Vec::new();
        let mut seen = HashSet::new();
        for machine_type in
            context.list_machine_types().filter(|machine_type| seen.insert(*machine_type.name))
        {
            let name = (*machine_type.name).to_owned();
            let values: BTreeSet<&str> = traits::words(&name)
                .filter(|word| self.machine_type_keywords.contains(word))
                .filter_map(|word| Some(self.values.get(&word)?.as_str()))
                .collect();
            if values.len() > 1 {
                suggestion.hurdles.push(format!(
                    "the name of machine type {} implies several values of `{}`: {}; assign the \
                     values with --capability and --set",
                    messages::quoted(&name),
                    self.capability.name,
                    messages::quoted_list(values.iter().copied())
                ));
            }
            match values.first() {
                Some(value) => groups.entry((*value).to_owned()).or_default().push(name),
                None => others.push(name),
            }
        }
        // A value that all machine types share distinguishes nothing.
        if groups.is_empty() || (groups.len() == 1 && others.is_empty()) {
            return;
        }
        // Where operators choose the names, the lack of a word is no evidence.
        others.retain(|name| MachineName::parse(context.provider, name).has_scheme());
        let remaining = self.remaining_value(|value| groups.contains_key(value));
        if let Some(value) = remaining
            && self.is_exclusive
            && !others.is_empty()
        {
            groups.entry(value).or_default().extend(others);
        }
        suggestion.machine_types = groups.into_iter().collect();
    }
}
