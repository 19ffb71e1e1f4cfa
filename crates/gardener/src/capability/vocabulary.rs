//! A profile's capability definitions (`spec.machineCapabilities`), with duplicates resolved.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::{
    Capabilities, CapabilityDefinition, MachineImage, MachineImageVersion,
};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::source::Span;

/// The name of the only mandatory capability.
pub const ARCHITECTURE: &str = "architecture";
/// The architectures that Gardener supports.
pub const ARCHITECTURES: [&str; 2] = ["amd64", "arm64"];

/// Capability definitions by name. A duplicate overrides the values of the earlier definition but
/// keeps its position.
#[derive(Clone, Debug, Default)]
pub struct Vocabulary<'t> {
    definitions: Vec<Definition<'t>>,
    /// Definition indices by name, for fast lookups.
    positions: BTreeMap<&'t str, usize>,
}

/// A capability and its values, most preferred first.
#[derive(Clone, Debug)]
pub struct Definition<'t> {
    /// The name, with the span of its last definition.
    pub name: Spanned<&'t str>,
    /// The values as written, including duplicates.
    pub values: Vec<Spanned<&'t str>>,
    /// The default for flavors that omit the capability, or `None` for all values. Machine types
    /// always default to all values.
    pub by_default: Option<&'static str>,
    /// The `values` key, or the nearest enclosing one.
    pub values_at: Span,
    known: BTreeSet<&'t str>,
}

impl<'t> Definition<'t> {
    fn new(definition: &CapabilityDefinition<'t>) -> Self {
        Self {
            name: definition.name,
            values: definition.values.value.clone(),
            by_default: definition.by_default,
            values_at: definition.values.span,
            known: definition.values.iter().map(|value| value.value).collect(),
        }
    }

    /// Whether the value is defined.
    #[must_use]
    pub fn has(&self, value: &str) -> bool {
        self.known.contains(value)
    }
}

impl<'t> Vocabulary<'t> {
    #[must_use]
    pub fn new(definitions: &[CapabilityDefinition<'t>]) -> Self {
        let mut vocabulary = Self::default();
        for definition in definitions {
            let new = Definition::new(definition);
            let next = vocabulary.definitions.len();
            let index = *vocabulary.positions.entry(new.name.value).or_insert(next);
            match vocabulary.definitions.get_mut(index) {
                Some(known) => *known = new,
                None => vocabulary.definitions.push(new),
            }
        }
        vocabulary
    }

    /// Whether the profile is in the legacy format.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.definitions.is_empty()
    }

    /// The definitions, in order of preference.
    #[must_use]
    pub fn definitions(&self) -> &[Definition<'t>] {
        &self.definitions
    }

    /// Looks up a definition by name.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Definition<'t>> {
        self.positions.get(name).and_then(|index| self.definitions.get(*index))
    }

    /// The names of all capabilities, in order of preference.
    pub fn names(&self) -> impl Iterator<Item = &'t str> {
        self.definitions.iter().map(|definition| definition.name.value)
    }

    /// Returns the values of the `architecture` capability, or an empty slice if it is undefined.
    #[must_use]
    pub fn architectures(&self) -> &[Spanned<&'t str>] {
        self.get(ARCHITECTURE).map_or(&[], |definition| &definition.values)
    }

    /// Whether an image version has no flavors although multiple architectures make them mandatory.
    #[must_use]
    pub fn lacks_flavors(&self, version: &MachineImageVersion<'_>) -> bool {
        version.capability_flavors.is_empty() && self.architectures().len() > 1
    }

    /// Counts the image versions without mandatory flavors. The API server rejects them on create,
    /// but converts them when a legacy profile is updated.
    #[must_use]
    pub fn lacking(&self, images: &[MachineImage<'_>]) -> usize {
        images
            .iter()
            .flat_map(|image| image.versions.iter())
            .filter(|version| self.lacks_flavors(version))
            .count()
    }

    /// Returns a capability's values after defaulting: the explicit list (even if empty), otherwise
    /// all defined values. Returns `None` for an undefined capability.
    #[must_use]
    pub fn defaulted<'a>(
        &'a self,
        capabilities: &'a Capabilities<'t>,
        name: &str,
    ) -> Option<&'a [Spanned<&'t str>]> {
        let definition = self.get(name)?;
        let written = capabilities.iter().find(|capability| *capability.name == name);
        Some(
            written.map_or(definition.values.as_slice(), |capability| capability.values.as_slice()),
        )
    }
}

/// Returns a capability's explicit values, or an empty slice if it is omitted.
#[must_use]
pub fn declared_values<'a, 't>(
    capabilities: &'a Capabilities<'t>,
    name: &str,
) -> &'a [Spanned<&'t str>] {
    capabilities
        .iter()
        .find(|capability| *capability.name == name)
        .map_or(&[], |capability| capability.values.as_slice())
}

#[cfg(test)]
mod tests {
    use cpcap_base::model::cloudprofile::Capability;

    use super::*;

    fn spanned<T>(value: T) -> Spanned<T> {
        Spanned::new(value, Span::default())
    }

    fn values<'t>(values: &[&'t str]) -> Spanned<Vec<Spanned<&'t str>>> {
        spanned(values.iter().map(|value| spanned(*value)).collect())
    }

    fn definition<'t>(name: &'t str, names: &[&'t str]) -> CapabilityDefinition<'t> {
        CapabilityDefinition {
            at: Span::default(),
            name: spanned(name),
            values: values(names),
            by_default: None,
        }
    }

    #[test]
    fn a_repeated_name_replaces_the_values_in_its_place() {
        let vocabulary = Vocabulary::new(&[
            definition("a", &["x"]),
            definition("b", &["y"]),
            definition("a", &["z"]),
        ]);
        assert_eq!(vocabulary.names().collect::<Vec<_>>(), ["a", "b"]);
        let a = vocabulary.get("a").map(|definition| (definition.has("x"), definition.has("z")));
        assert_eq!(a, Some((false, true)));
    }

    #[test]
    fn defaulting_keeps_an_empty_list() {
        let vocabulary = Vocabulary::new(&[definition("a", &["x"]), definition("b", &["y"])]);
        let map = vec![Capability { name: spanned("a"), values: values(&[]) }];
        assert_eq!(vocabulary.defaulted(&map, "a").map(<[_]>::len), Some(0));
        assert_eq!(vocabulary.defaulted(&map, "b").map(<[_]>::len), Some(1));
        assert_eq!(vocabulary.defaulted(&map, "c").map(<[_]>::len), None);
        assert!(declared_values(&map, "b").is_empty());
    }
}
