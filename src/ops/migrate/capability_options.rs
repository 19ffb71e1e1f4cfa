//! Parses and validates `--capability` and `--set`.

use std::collections::BTreeSet;

use super::MigrationErrorMessage;
use crate::analysis::messages;
use crate::base::model::cloudprofile::CapabilityDefinition;
use crate::base::model::name::unprefixed_fault;
use crate::gardener::capability::{ARCHITECTURE, RESERVED_PREFIX};
use crate::gardener::matching::NamePattern;

/// A capability with its values, the preferred one first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapabilitySpec {
    /// Its name.
    pub name: String,
    /// Its values.
    pub values: Vec<String>,
}

/// Assigns capability values to machine types.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CapabilityAssignment {
    /// The capability's name.
    pub axis: String,
    /// The assigned values.
    pub values: Vec<String>,
    /// The machine types.
    pub machine_types: NamePattern,
}

impl CapabilitySpec {
    /// Reads `NAME=VALUE,VALUE`.
    ///
    /// # Errors
    /// Fails on invalid syntax, or if the API server would reject the capability.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (name, values) = text.split_once('=').ok_or_else(|| {
            "expected NAME=VALUE,VALUE, with the preferred value first".to_owned()
        })?;
        if name == ARCHITECTURE {
            return Err(format!(
                "`{ARCHITECTURE}` is reserved: its values are derived from the machine types \
                 and image versions"
            ));
        }
        if let Some(rest) = name.strip_prefix(RESERVED_PREFIX) {
            return Err(format!(
                "the prefix `{RESERVED_PREFIX}` is reserved for Gardener; use a name such as \
                 `{rest}`"
            ));
        }
        if let Some(fault) = unprefixed_fault(name) {
            return Err(format!(
                "{} is not a valid capability name: {fault}",
                messages::quoted(name)
            ));
        }
        Ok(Self {
            name: name.to_owned(),
            values: parse_values(values)?,
        })
    }
}

impl CapabilitySpec {
    /// Converts an existing definition.
    pub(super) fn from_definition(definition: &CapabilityDefinition<'_>) -> Self {
        let values = definition.values.iter();
        Self {
            name: (*definition.name).to_owned(),
            values: values.map(|value| value.value.to_owned()).collect(),
        }
    }
}

impl CapabilityAssignment {
    /// Assigns one value to one machine type.
    pub(super) fn for_machine_type(axis: &str, value: &str, machine_type: &str) -> Option<Self> {
        Some(Self {
            axis: axis.to_owned(),
            values: vec![value.to_owned()],
            machine_types: NamePattern::parse(machine_type).ok()?,
        })
    }

    /// Reads `NAME=VALUE,VALUE:GLOB`.
    ///
    /// # Errors
    /// Fails on invalid syntax.
    pub fn parse(text: &str) -> Result<Self, String> {
        let form =
            "expected NAME=VALUE:GLOB, where GLOB matches the machine types that have the value";
        let (axis, rest) = text.split_once('=').ok_or_else(|| form.to_owned())?;
        let (values, types) = rest.split_once(':').ok_or_else(|| form.to_owned())?;
        if axis.is_empty() || types.is_empty() {
            return Err(form.to_owned());
        }
        if axis == ARCHITECTURE {
            return Err(format!(
                "`{ARCHITECTURE}` cannot be set: it is taken from each machine type"
            ));
        }
        Ok(Self {
            axis: axis.to_owned(),
            values: parse_values(values)?,
            machine_types: NamePattern::parse(types)?,
        })
    }
}

/// Parses comma-separated values.
fn parse_values(text: &str) -> Result<Vec<String>, String> {
    let values: Vec<String> = text
        .split(',')
        .map(|value| value.trim().to_owned())
        .collect();
    let mut known = BTreeSet::new();
    for value in &values {
        if value.is_empty() {
            return Err("a value is empty; expected VALUE,VALUE".to_owned());
        }
        if let Some(fault) = unprefixed_fault(value) {
            return Err(format!(
                "{} is not a valid capability value: {fault}",
                messages::quoted(value)
            ));
        }
        if !known.insert(value) {
            return Err(format!("duplicate value {}", messages::quoted(value)));
        }
    }
    Ok(values)
}

/// The capabilities to define or assign.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CapabilityOptions<'r> {
    pub axes: &'r [CapabilitySpec],
    pub given: &'r [CapabilityAssignment],
}

impl<'r> CapabilityOptions<'r> {
    /// Checks that the names are unique, and that assignments refer to `known` capabilities and
    /// existing `machine_types`.
    pub(crate) fn check(
        self,
        known: &[CapabilitySpec],
        machine_types: &BTreeSet<&str>,
    ) -> Result<(), MigrationErrorMessage> {
        for (at, axis) in self.axes.iter().enumerate() {
            let mut before = self.axes.iter().take(at);
            let Some(other) = before.find(|other| other.name.eq_ignore_ascii_case(&axis.name))
            else {
                continue;
            };
            return Err(if other.name == axis.name {
                format!(
                    "--capability defines {} twice; list all of its values in one option",
                    messages::quoted(&axis.name)
                )
            } else {
                format!(
                    "the capabilities {} and {} differ only in case; rename one of them",
                    messages::quoted(&other.name),
                    messages::quoted(&axis.name)
                )
            });
        }
        for given in self.given {
            let mut values: Vec<&str> = Vec::new();
            for value in known
                .iter()
                .filter(|axis| axis.name == given.axis)
                .flat_map(|axis| &axis.values)
            {
                if !values.contains(&value.as_str()) {
                    values.push(value);
                }
            }
            let names: BTreeSet<&str> = known.iter().map(|axis| axis.name.as_str()).collect();
            if !names.contains(given.axis.as_str()) {
                return Err(format!(
                    "--set refers to the undefined capability {}; {}define it with \
                     --capability",
                    messages::quoted(&given.axis),
                    messages::did_you_mean(messages::closest_match(&given.axis, names))
                ));
            }
            if let Some(value) = given
                .values
                .iter()
                .find(|value| !values.contains(&value.as_str()))
            {
                return Err(format!(
                    "{} is not a value of capability {} (available: {})",
                    messages::quoted(value),
                    messages::quoted(&given.axis),
                    messages::quoted_list(values.iter().copied())
                ));
            }
            let pattern = &given.machine_types;
            if !machine_types.iter().any(|name| pattern.matches(name)) {
                return Err(format!(
                    "no machine type matches the --set pattern {}; {}correct or remove it",
                    messages::quoted(pattern.text()),
                    messages::did_you_mean(messages::closest_match(
                        pattern.text(),
                        machine_types.iter().copied()
                    ))
                ));
            }
        }
        Ok(())
    }

    /// Returns the new capabilities, and the existing ones that have assignments.
    pub(crate) fn merge_with(
        self,
        definitions: &[CapabilityDefinition<'_>],
    ) -> Result<Vec<CapabilitySpec>, MigrationErrorMessage> {
        let mut all: Vec<CapabilitySpec> = Vec::new();
        for axis in self.axes {
            for known in definitions {
                let (name, other) = (messages::quoted(&axis.name), messages::quoted(*known.name));
                if !known.name.eq_ignore_ascii_case(&axis.name) {
                    continue;
                }
                if *known.name != axis.name {
                    return Err(format!(
                        "{name} differs only in case from the existing capability {other}"
                    ));
                }
                if !known
                    .values
                    .iter()
                    .map(|value| value.value)
                    .eq(&axis.values)
                {
                    return Err(format!(
                        "capability {name} is already defined with the values {}; use the \
                         same values, or omit it from --capability",
                        messages::quoted_list(known.values.iter().map(|value| value.value))
                    ));
                }
            }
            all.push(axis.clone());
        }
        for definition in definitions {
            let name = *definition.name;
            let filled_in = self.given.iter().any(|given| given.axis == name);
            if filled_in && !all.iter().any(|axis| axis.name == name) {
                all.push(CapabilitySpec::from_definition(definition));
            }
        }
        Ok(all)
    }

    /// Returns a machine type's values in definition order. Without an assignment, it has all
    /// values.
    pub(crate) fn values(self, axis: &CapabilitySpec, machine_type: &str) -> Vec<String> {
        let assignments: Vec<&CapabilityAssignment> = self
            .given
            .iter()
            .filter(|given| given.axis == axis.name && given.machine_types.matches(machine_type))
            .collect();
        let has = |value: &&String| {
            assignments.is_empty()
                || assignments
                    .iter()
                    .any(|assignment| assignment.values.contains(value))
        };
        axis.values.iter().filter(has).cloned().collect()
    }
}
