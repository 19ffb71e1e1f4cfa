//! The capabilities and values that machine types and flavors list explicitly.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::model::cloudprofile::Capabilities;
use cpcap_base::model::path::Path;
use cpcap_gardener::capability::Definition;

use crate::rules::selection::classes::is_readable;
use crate::rules::{FindingBuilder, ProfileView, ValidatedPart, messages};

/// The explicitly listed values, by capability.
pub(super) struct ExplicitValues<'t> {
    pub(super) machine_types: BTreeMap<&'t str, BTreeSet<&'t str>>,
    pub(super) flavors: BTreeMap<&'t str, BTreeSet<&'t str>>,
    /// Whether the profile uses an undefined capability, which may be a typo.
    pub(super) has_undefined_names: bool,
    /// The capabilities with an undefined value in use.
    pub(super) with_undefined_values: BTreeSet<&'t str>,
    /// The capability and value pairs that are a flavor's only value for that capability.
    pub(super) sole_values: BTreeSet<(&'t str, &'t str)>,
}

impl<'t> ExplicitValues<'t> {
    /// Returns `None` for legacy or partly undecodable profiles, and for those without machine
    /// types or image versions.
    pub(super) fn from_view(view: &ProfileView<'t>) -> Option<Self> {
        // The findings are in the capability definitions, which a project only inherits.
        let is_merged = matches!(view.part, ValidatedPart::Merged);
        if is_merged || view.vocabulary.is_empty() || !is_readable(view) {
            return None;
        }
        let profile = view.matcher?.profile();
        let vocabulary = view.vocabulary;
        let mut explicit = Self {
            machine_types: BTreeMap::new(),
            flavors: BTreeMap::new(),
            has_undefined_names: false,
            with_undefined_values: BTreeSet::new(),
            sole_values: BTreeSet::new(),
        };
        for machine_type in profile.machine_types.iter() {
            add_values(&mut explicit.machine_types, &machine_type.capabilities);
        }
        let mut versions =
            profile.machine_images.iter().flat_map(|image| image.versions.iter()).peekable();
        if profile.machine_types.is_empty() || versions.peek().is_none() {
            return None;
        }
        let flavors = versions.flat_map(|version| version.capability_flavors.iter());
        let added = view.matcher?.projects().into_iter().flat_map(|found| &found.entries.flavors);
        for capabilities in flavors.map(|flavor| &flavor.capabilities).chain(added) {
            add_values(&mut explicit.flavors, capabilities);
            for capability in capabilities {
                if let Some((first, rest)) = capability.values.split_first()
                    && rest.iter().all(|value| value.value == first.value)
                {
                    explicit.sole_values.insert((*capability.name, first.value));
                }
            }
        }
        for (name, values) in explicit.machine_types.iter().chain(&explicit.flavors) {
            match vocabulary.get(name) {
                None => explicit.has_undefined_names = true,
                Some(definition) if values.iter().all(|value| definition.has(value)) => {}
                Some(_) => {
                    explicit.with_undefined_values.insert(name);
                }
            }
        }
        Some(explicit)
    }

    /// Whether any machine type or flavor lists the capability.
    pub(super) fn is_listed(&self, capability: &str) -> bool {
        self.machine_types.contains_key(capability) || self.flavors.contains_key(capability)
    }
}

/// Whether the value is listed explicitly.
pub(super) fn contains_value(
    explicit: &BTreeMap<&str, BTreeSet<&str>>,
    capability: &str,
    value: &str,
) -> bool {
    explicit.get(capability).is_some_and(|values| values.contains(value))
}

fn add_values<'t>(
    explicit: &mut BTreeMap<&'t str, BTreeSet<&'t str>>,
    capabilities: &Capabilities<'t>,
) {
    for capability in capabilities {
        explicit
            .entry(*capability.name)
            .or_default()
            .extend(capability.values.iter().map(|value| value.value));
    }
}

/// Reports the values of a definition that satisfy `is_affected`, if any. `describe` returns the
/// message and help, given the list of values and whether there are several.
pub(super) fn report_values(
    definition: &Definition<'_>,
    path: &Path<'_>,
    is_affected: impl Fn(&str) -> bool,
    label: &str,
    describe: impl FnOnce(&str, bool) -> (String, String),
) -> Option<FindingBuilder> {
    let values = &definition.values;
    let index = values.iter().position(|value| is_affected(value.value))?;
    let affected: Vec<_> = values.iter().filter(|value| is_affected(value.value)).collect();
    let list = messages::quoted_list(affected.iter().map(|value| value.value));
    let (message, help) = describe(&list, affected.len() > 1);
    let mut report =
        FindingBuilder::new(values[index].span, path.field("values").index(index), message)
            .value(values[index].value)
            .help(help);
    for value in affected.iter().skip(1).take(2) {
        report = report.also(value.span, label);
    }
    Some(report)
}
