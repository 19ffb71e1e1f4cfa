//! Selects machine types by capability, as kubectl selects objects by label.

use std::fmt;

use cpcap_base::model::cloudprofile::MachineType;

use crate::capability::architecture::resolve_for_machine_type;
use crate::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};
use crate::merge::DEFAULT_ARCHITECTURE;

/// One part of `--selector`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapabilityRequirement {
    pub capability: String,
    /// Without a value, the question is whether a machine type states the capability.
    pub value: Option<String>,
    pub is_negated: bool,
}

impl CapabilityRequirement {
    /// Reads `NAME=VALUE`, `NAME==VALUE`, `NAME!=VALUE`, `NAME` or `!NAME`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (capability, value, is_negated) = if let Some((name, value)) = text.split_once("!=") {
            (name, Some(value), true)
        } else if let Some((name, value)) = text.split_once('=') {
            (name, Some(value.trim_prefix('=')), false)
        } else {
            (text.trim_prefix('!'), None, text.starts_with('!'))
        };
        let is_word = |word: &str| !word.is_empty() && !word.contains(['!', '=', ' ', '(', ')']);
        let capability = capability.trim();
        let value = value.map(str::trim);
        if !is_word(capability) || !value.is_none_or(is_word) {
            return Err("expected NAME=VALUE, NAME!=VALUE, NAME or !NAME".to_owned());
        }
        Ok(Self { capability: capability.to_owned(), value: value.map(str::to_owned), is_negated })
    }

    /// Returns `None` if a profile does not define the capability. Each has the architecture.
    pub fn list_defined_values<'t>(&self, vocabulary: &Vocabulary<'t>) -> Option<Vec<&'t str>> {
        match vocabulary.get(&self.capability) {
            Some(definition) => Some(definition.values.iter().map(|value| value.value).collect()),
            None => (self.capability == ARCHITECTURE).then(|| ARCHITECTURES.to_vec()),
        }
    }

    /// No machine type meets a requirement that its profile does not define.
    fn is_met<'t>(&self, machine_type: &MachineType<'t>, vocabulary: &Vocabulary<'t>) -> bool {
        let Some(defined) = self.list_defined_values(vocabulary) else { return false };
        let architecture = resolve_for_machine_type(machine_type, vocabulary);
        let is_true = match self.value.as_deref() {
            Some(value) if !defined.contains(&value) => return false,
            Some(value) if self.capability == ARCHITECTURE && architecture.is_some() => {
                architecture == Some(value)
            }
            Some(value) => vocabulary
                .defaulted(&machine_type.capabilities, &self.capability)
                .map_or(value == DEFAULT_ARCHITECTURE, |own| {
                    own.iter().any(|own| own.value == value)
                }),
            None if self.capability == ARCHITECTURE && machine_type.architecture.is_some() => true,
            None => machine_type.capabilities.iter().any(|own| *own.name == self.capability),
        };
        is_true != self.is_negated
    }
}

impl fmt::Display for CapabilityRequirement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let not = if self.is_negated { "!" } else { "" };
        match &self.value {
            Some(value) => write!(f, "{}{not}={value}", self.capability),
            None => write!(f, "{not}{}", self.capability),
        }
    }
}

/// Requirements that a machine type must all meet. Without any, each is selected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CapabilitySelector(pub Vec<CapabilityRequirement>);

impl CapabilitySelector {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether a machine type has a required value only because it omits the capability.
    pub fn relies_on_omission(&self, machine_type: &MachineType<'_>) -> bool {
        self.0.iter().any(|requirement| {
            let name = requirement.capability.as_str();
            requirement.value.is_some()
                && !requirement.is_negated
                && name != ARCHITECTURE
                && machine_type.capabilities.iter().all(|own| *own.name != name)
        })
    }

    pub fn selects<'t>(&self, machine_type: &MachineType<'t>, vocabulary: &Vocabulary<'t>) -> bool {
        self.0.iter().all(|requirement| requirement.is_met(machine_type, vocabulary))
    }
}

impl fmt::Display for CapabilitySelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts: Vec<String> = self.0.iter().map(ToString::to_string).collect();
        f.write_str(&parts.join(","))
    }
}
