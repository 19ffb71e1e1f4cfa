//! The capabilities and values that machine types and flavors list explicitly.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::{Capabilities, CloudProfile};
use crate::check::rules::ProfileView;
use crate::check::rules::selection::classes::is_readable;
use crate::gardener::capability::Vocabulary;

/// The explicitly listed values, by capability.
pub(super) struct ExplicitValues<'t> {
    pub(super) machine_types: BTreeMap<&'t str, BTreeSet<&'t str>>,
    pub(super) flavors: BTreeMap<&'t str, BTreeSet<&'t str>>,
    /// Whether the profile uses an undefined capability, which may be a typo.
    pub(super) strange_names: bool,
    /// The capabilities with an undefined value in use.
    pub(super) strange_values: BTreeSet<&'t str>,
    /// The capability and value pairs that are a flavor's only value for that capability.
    pub(super) alone: BTreeSet<(&'t str, &'t str)>,
}

impl<'t> ExplicitValues<'t> {
    /// Returns `None` for legacy or partly undecodable profiles.
    pub(super) fn from_view(view: &ProfileView<'t>) -> Option<Self> {
        if view.vocabulary.is_empty() || !is_readable(view) {
            return None;
        }
        Self::from_profile(view.matcher?.profile(), view.vocabulary)
    }

    /// Returns `None` unless the profile has both machine types and image versions.
    pub(super) fn from_profile(
        profile: &CloudProfile<'t>,
        vocabulary: &Vocabulary<'t>,
    ) -> Option<Self> {
        let mut named = Self {
            machine_types: BTreeMap::new(),
            flavors: BTreeMap::new(),
            strange_names: false,
            strange_values: BTreeSet::new(),
            alone: BTreeSet::new(),
        };
        for machine_type in profile.machine_types.iter() {
            add(&mut named.machine_types, &machine_type.capabilities);
        }
        let mut versions = profile
            .machine_images
            .iter()
            .flat_map(|image| image.versions.iter())
            .peekable();
        if profile.machine_types.is_empty() || versions.peek().is_none() {
            return None;
        }
        for flavor in versions.flat_map(|version| version.capability_flavors.iter()) {
            add(&mut named.flavors, &flavor.capabilities);
            for capability in &flavor.capabilities {
                if let Some((first, rest)) = capability.values.split_first()
                    && rest.iter().all(|value| value.value == first.value)
                {
                    named.alone.insert((*capability.name, first.value));
                }
            }
        }
        for (name, values) in named.machine_types.iter().chain(&named.flavors) {
            match vocabulary.get(name) {
                None => named.strange_names = true,
                Some(definition) if values.iter().all(|value| definition.has(value)) => {}
                Some(_) => {
                    named.strange_values.insert(name);
                }
            }
        }
        Some(named)
    }

    /// Whether any machine type or flavor lists the capability.
    pub(super) fn is_listed(&self, capability: &str) -> bool {
        self.machine_types.contains_key(capability) || self.flavors.contains_key(capability)
    }
}

/// Whether the value is listed explicitly.
pub(super) fn contains_value(
    named: &BTreeMap<&str, BTreeSet<&str>>,
    capability: &str,
    value: &str,
) -> bool {
    named
        .get(capability)
        .is_some_and(|values| values.contains(value))
}

fn add<'t>(named: &mut BTreeMap<&'t str, BTreeSet<&'t str>>, capabilities: &Capabilities<'t>) {
    for capability in capabilities {
        named
            .entry(*capability.name)
            .or_default()
            .extend(capability.values.iter().map(|value| value.value));
    }
}
