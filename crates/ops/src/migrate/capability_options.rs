//! Parses and validates `--capability` and `--set`.

use std::collections::{BTreeSet, HashSet};
use std::fmt;

use cpcap_analysis::messages::{closest_match, did_you_mean, quoted, quoted_list};
use cpcap_base::model::cloudprofile::CapabilityDefinition;
use cpcap_base::model::name::{NameFault, unprefixed_fault};
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES, RESERVED_PREFIX};
use cpcap_gardener::matching::NamePattern;

use super::MigrationFailure;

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
        parse_capability(text).map_err(|error| error.to_string())
    }

    /// Converts an existing definition.
    pub(super) fn from_definition(definition: &CapabilityDefinition<'_>) -> Self {
        Self {
            name: (*definition.name).to_owned(),
            values: definition.values.iter().map(|value| value.value.to_owned()).collect(),
        }
    }
}

impl CapabilityAssignment {
    /// Assigns values to one machine type.
    pub(super) fn for_machine_type(
        name: &str,
        values: Vec<String>,
        machine_type: &str,
    ) -> Option<Self> {
        Some(Self {
            axis: name.to_owned(),
            values,
            machine_types: NamePattern::parse(machine_type).ok()?,
        })
    }

    /// Reads `NAME=VALUE,VALUE:GLOB`.
    ///
    /// # Errors
    /// Fails on invalid syntax.
    pub fn parse(text: &str) -> Result<Self, String> {
        parse_assignment(text).map_err(|error| error.to_string())
    }
}

/// An invalid `--capability`, `--set` or `--set-image`.
#[derive(Debug)]
pub(super) enum OptionError {
    CapabilitySyntax,
    AssignmentSyntax,
    ImageAssignmentSyntax,
    DefinesArchitecture,
    AssignsArchitecture,
    UnknownArchitecture(String),
    /// Holds the name without the prefix.
    ReservedPrefix(String),
    InvalidName(String, NameFault),
    InvalidValue(String, NameFault),
    /// Holds the message of the glob parser.
    InvalidPattern(String),
    EmptyValue,
    DuplicateValue(String),
}

impl fmt::Display for OptionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CapabilitySyntax => {
                f.write_str("expected NAME=VALUE,VALUE, with the preferred value first")
            }
            Self::AssignmentSyntax => f.write_str(
                "expected NAME=VALUE:GLOB, where GLOB matches the machine types that have the \
                 value",
            ),
            Self::ImageAssignmentSyntax => f.write_str(
                "expected NAME=VALUE:IMAGE[:VERSION[:ARCHITECTURE]], where IMAGE and VERSION \
                 are globs",
            ),
            Self::DefinesArchitecture => write!(
                f,
                "`{ARCHITECTURE}` is reserved: its values are derived from the machine types \
                 and image versions"
            ),
            Self::AssignsArchitecture => {
                write!(f, "`{ARCHITECTURE}` cannot be set: it is taken from the profile")
            }
            Self::UnknownArchitecture(name) => write!(
                f,
                "unknown architecture {} (available: {})",
                quoted(name),
                quoted_list(ARCHITECTURES)
            ),
            Self::ReservedPrefix(name) => write!(
                f,
                "the prefix `{RESERVED_PREFIX}` is reserved for Gardener; use a name such as \
                 `{name}`"
            ),
            Self::InvalidName(name, problem) => {
                let name = quoted(name);
                write!(f, "{name} is not a valid capability name: {problem}")
            }
            Self::InvalidValue(value, problem) => {
                let value = quoted(value);
                write!(f, "{value} is not a valid capability value: {problem}")
            }
            Self::InvalidPattern(message) => f.write_str(message),
            Self::EmptyValue => f.write_str("a value is empty; expected VALUE,VALUE"),
            Self::DuplicateValue(value) => write!(f, "duplicate value {}", quoted(value)),
        }
    }
}

impl std::error::Error for OptionError {}

fn parse_capability(text: &str) -> Result<CapabilitySpec, OptionError> {
    let (name, values) = text.split_once('=').ok_or(OptionError::CapabilitySyntax)?;
    if name == ARCHITECTURE {
        return Err(OptionError::DefinesArchitecture);
    }
    if let Some(unprefixed) = name.strip_prefix(RESERVED_PREFIX) {
        return Err(OptionError::ReservedPrefix(unprefixed.to_owned()));
    }
    if let Some(problem) = unprefixed_fault(name) {
        return Err(OptionError::InvalidName(name.to_owned(), problem));
    }
    Ok(CapabilitySpec { name: name.to_owned(), values: parse_values(values)? })
}

fn parse_assignment(text: &str) -> Result<CapabilityAssignment, OptionError> {
    let (name, (values, pattern)) = text
        .split_once('=')
        .and_then(|(name, assigned)| Some((name, assigned.split_once(':')?)))
        .filter(|(name, (_, pattern))| !name.is_empty() && !pattern.is_empty())
        .ok_or(OptionError::AssignmentSyntax)?;
    if name == ARCHITECTURE {
        return Err(OptionError::AssignsArchitecture);
    }
    Ok(CapabilityAssignment {
        axis: name.to_owned(),
        values: parse_values(values)?,
        machine_types: NamePattern::parse(pattern).map_err(OptionError::InvalidPattern)?,
    })
}

/// Parses comma-separated values.
pub(super) fn parse_values(text: &str) -> Result<Vec<String>, OptionError> {
    let values = text.split(',').map(str::trim);
    let mut seen = HashSet::new();
    for value in values.clone() {
        if value.is_empty() {
            return Err(OptionError::EmptyValue);
        }
        if let Some(problem) = unprefixed_fault(value) {
            return Err(OptionError::InvalidValue(value.to_owned(), problem));
        }
        if !seen.insert(value) {
            return Err(OptionError::DuplicateValue(value.to_owned()));
        }
    }
    Ok(values.map(str::to_owned).collect())
}

/// Checks that an `option` refers to a `known` capability and its values.
pub(super) fn require_defined(
    option: &str,
    capability: &str,
    values: &[String],
    known: &[CapabilitySpec],
) -> Result<(), MigrationFailure> {
    let names: BTreeSet<&str> = known.iter().map(|known| known.name.as_str()).collect();
    let name = quoted(capability);
    if !names.contains(capability) {
        let hint = did_you_mean(closest_match(capability, names));
        return Err(format!(
            "{option} refers to the undefined capability {name}; {hint}define it with --capability"
        )
        .into());
    }
    let definitions = known.iter().filter(|known| known.name == capability);
    let mut defined: Vec<&str> =
        definitions.flat_map(|known| &known.values).map(String::as_str).collect();
    let mut seen = HashSet::new();
    defined.retain(|value| seen.insert(*value));
    values.iter().find(|value| !seen.contains(value.as_str())).map_or(Ok(()), |value| {
        let value = quoted(value);
        let defined = quoted_list(defined);
        Err(format!("{value} is not a value of capability {name} (available: {defined})").into())
    })
}

/// The capabilities to define or assign.
#[derive(Clone, Debug)]
pub(super) struct CapabilityOptions {
    pub capabilities: Vec<CapabilitySpec>,
    pub assignments: Vec<CapabilityAssignment>,
    /// The number of `assignments` that are from `--set`. The others are suggestions.
    pub explicit: usize,
    /// Whether machine types also get the values that the catalog or their name gives.
    pub infers_values: bool,
}

impl CapabilityOptions {
    /// Whether a capability is assigned to any machine type.
    pub(crate) fn assigns(&self, name: &str) -> bool {
        self.assignments.iter().any(|assignment| assignment.axis == name)
    }

    /// Checks that the names are unique, and that assignments refer to `known` capabilities and
    /// existing `machine_types`.
    pub(crate) fn validate(
        &self,
        known: &[CapabilitySpec],
        machine_types: &BTreeSet<&str>,
    ) -> Result<(), MigrationFailure> {
        for (index, capability) in self.capabilities.iter().enumerate() {
            let mut earlier = self.capabilities[..index].iter().map(|other| &other.name);
            if let Some(other) = earlier.find(|other| other.eq_ignore_ascii_case(&capability.name))
            {
                let name = quoted(&capability.name);
                let other = quoted(other);
                return Err(MigrationFailure::from(if other == name {
                    format!(
                        "--capability defines {name} twice; list all of its values in one option"
                    )
                } else {
                    format!(
                        "the capabilities {other} and {name} differ only in case; rename one of \
                         them"
                    )
                }));
            }
        }
        for assignment in &self.assignments {
            require_defined("--set", &assignment.axis, &assignment.values, known)?;
            let name = quoted(&assignment.axis);
            let pattern = &assignment.machine_types;
            if !machine_types.iter().any(|name| pattern.matches(name)) {
                let closest = closest_match(pattern.text(), machine_types.iter().copied());
                let pattern = quoted(pattern.text());
                let hint = did_you_mean(closest);
                return Err(format!(
                    "no machine type matches the --set pattern {pattern}; {hint}correct or \
                     remove it"
                )
                .into());
            }
            let takes_effect = |machine_type: &&str| {
                pattern.matches(machine_type)
                    && self
                        .find_assignment(&assignment.axis, machine_type)
                        .is_some_and(|first| first.values == assignment.values)
            };
            if !machine_types.iter().any(takes_effect) {
                return Err(format!(
                    "the --set pattern {} has no effect, because the first matching pattern of \
                     {name} applies; put it before the broader ones, or list all values in one \
                     option",
                    quoted(pattern.text())
                )
                .into());
            }
        }
        Ok(())
    }

    /// Returns the new capabilities, and the existing ones that have assignments.
    pub(crate) fn merge_with(
        &self,
        definitions: &[CapabilityDefinition<'_>],
    ) -> Result<Vec<CapabilitySpec>, MigrationFailure> {
        let defined = definitions.iter().map(CapabilitySpec::from_definition);
        for capability in &self.capabilities {
            let name = quoted(&capability.name);
            for known in defined.clone() {
                if known.name == capability.name && known.values != capability.values {
                    let values = quoted_list(known.values.iter().map(String::as_str));
                    return Err(format!(
                        "capability {name} is already defined with the values {values}; use the \
                         same values, or omit it from --capability"
                    )
                    .into());
                }
                if known.name != capability.name
                    && known.name.eq_ignore_ascii_case(&capability.name)
                {
                    let known = quoted(&known.name);
                    return Err(format!(
                        "{name} differs only in case from the existing capability {known}"
                    )
                    .into());
                }
            }
        }
        let mut merged = self.capabilities.clone();
        for known in defined.filter(|known| self.assigns(&known.name)) {
            if !merged.iter().any(|other| other.name == known.name) {
                merged.push(known);
            }
        }
        Ok(merged)
    }

    /// Returns the first `--set` for a capability that matches a machine type.
    pub(super) fn find_explicit(
        &self,
        name: &str,
        machine_type: &str,
    ) -> Option<&CapabilityAssignment> {
        self.assignments[..self.explicit].iter().find(|assignment| {
            assignment.axis == name && assignment.machine_types.matches(machine_type)
        })
    }

    /// Returns the first assignment of a capability that matches a machine type.
    pub(super) fn find_assignment(
        &self,
        name: &str,
        machine_type: &str,
    ) -> Option<&CapabilityAssignment> {
        self.assignments.iter().find(|assignment| {
            assignment.axis == name && assignment.machine_types.matches(machine_type)
        })
    }

    /// Returns a machine type's values in definition order. Without an assignment, it has all
    /// values.
    pub(crate) fn values(&self, capability: &CapabilitySpec, machine_type: &str) -> Vec<String> {
        let assigned = self.find_assignment(&capability.name, machine_type);
        let is_assigned =
            |value: &&String| assigned.is_none_or(|assigned| assigned.values.contains(value));
        capability.values.iter().filter(is_assigned).cloned().collect()
    }
}
