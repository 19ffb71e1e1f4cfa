//! Groups machine types by the flavor that a new version selects for them.

use std::collections::BTreeMap;

use super::new_flavors::{FlavorKey, NewFlavors};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::parents::ParentIndex;
use crate::analysis::uses::EntryKey;
use crate::base::model::cloudprofile::{Capabilities, Capability};
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{IndexedImageVersion, Matcher, PairVerdict};

/// The machine types that select the same flavor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlavorGroup {
    /// The flavor's index. Has several entries if ambiguous, and none in the legacy format.
    pub flavors: Vec<usize>,
    /// Their capabilities, or the architecture in the legacy format.
    pub of: Vec<String>,
    /// Whether the version is compatible with these machine types.
    pub fits: bool,
    pub machine_types: Vec<String>,
}

/// What the machine types get in a new version.
#[derive(Default)]
pub(super) struct AddedFlavors {
    pub groups: Vec<FlavorGroup>,
    /// The name of each flavor, by the capabilities that JSON has for it.
    pub names: BTreeMap<String, String>,
    /// The names of the `new` flavors.
    pub new_names: Vec<String>,
}

pub(super) fn describe_added_flavors(
    item: &DecodedObject<'_>,
    parents: &ParentIndex<'_>,
    entry: EntryKey<'_>,
    new: &NewFlavors,
    sources: &Sources,
) -> AddedFlavors {
    let Some(Ok(effective)) = EffectiveProfile::new(item, parents, sources) else {
        return AddedFlavors::default();
    };
    let matcher = Matcher::new(&effective.profile);
    let Some(version) = matcher.versions().iter().find(|candidate| {
        *candidate.image.name == entry.image && *candidate.version.version() == entry.name
    }) else {
        return AddedFlavors::default();
    };
    let entries = effective.artifacts.iter().flat_map(|artifacts| artifacts.config.entries());
    let mapped = entries
        .filter(|(_, image, mapped)| *image.name == entry.image && *mapped.version == entry.name)
        .flat_map(|(_, _, mapped)| mapped.flavors.iter().map(|flavor| &flavor.capabilities.value));
    let declared = version.version.capability_flavors.iter().map(|flavor| &flavor.capabilities);
    let flavors: Vec<_> = declared.chain(mapped).collect();
    let names = flavors
        .iter()
        .map(|flavor| (messages::format_capabilities(flavor), matcher.name_capabilities(flavor)));
    let new_names = new.keys().filter_map(|key| {
        let flavor = flavors.iter().find(|flavor| build_flavor_key(flavor) == *key)?;
        Some(matcher.name_capabilities(flavor))
    });
    AddedFlavors {
        groups: group_by_selected_flavor(&matcher, version),
        names: names.collect(),
        new_names: new_names.collect(),
    }
}

fn build_flavor_key(capabilities: &Capabilities<'_>) -> FlavorKey {
    let convert = |capability: &Capability<'_>| {
        let values = capability.values.iter().map(|value| value.value.to_owned());
        (capability.name.value.to_owned(), values.collect())
    };
    capabilities.iter().map(convert).collect()
}

fn group_by_selected_flavor(
    matcher: &Matcher<'_, '_>,
    version: &IndexedImageVersion<'_, '_>,
) -> Vec<FlavorGroup> {
    let selections = matcher.list_machine_classes(|_| true).into_iter().map(|class| {
        let machine = class.first;
        let compatible = matcher.verdict(machine, version) == PairVerdict::Fits;
        let flavors = match matcher.preferred_flavor(machine, version) {
            SelectionOutcome::One(index) if compatible => vec![*index],
            SelectionOutcome::Ambiguous(tied) if compatible => tied.clone(),
            _ => Vec::new(),
        };
        let labels: Vec<String> = if flavors.is_empty() && compatible {
            machine.architecture.map(str::to_owned).into_iter().collect()
        } else {
            let declared = &version.version.capability_flavors;
            let capabilities = flavors.iter().filter_map(|index| declared.get(*index));
            capabilities.map(|flavor| messages::format_capabilities(&flavor.capabilities)).collect()
        };
        ((flavors, labels, compatible), class.indices)
    });
    let mut groups: Vec<_> = messages::group_by_key(selections)
        .into_iter()
        .map(|((flavors, labels, fits), classes)| {
            let machine_types = matcher.merge_names(classes.concat());
            let machine_types = machine_types.into_iter().map(str::to_owned).collect();
            FlavorGroup { flavors, of: labels, fits, machine_types }
        })
        .collect();
    groups.stable_sort_by(|a, b| (!a.fits, &a.flavors).cmp(&(!b.fits, &b.flavors)));
    groups
}
