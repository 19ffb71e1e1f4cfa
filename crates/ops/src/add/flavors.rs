//! Describes the flavors of a new version, and what each machine type gets from it.

use std::collections::BTreeMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::hardware_words::includes_value;
use cpcap_base::model::cloudprofile::{Capabilities, Capability};
use cpcap_base::revisions::Revisions;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::capability::{ARCHITECTURE, SelectionOutcome};
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{IndexedImageVersion, Matcher, PairVerdict};

use super::AddRequest;
use super::artifact_matching::MatchedArtifacts;
use super::boot_warnings::{BootWarning, list_boot_warnings};
use super::copied_variant::CopiedVariant;
use super::flavor_edits::FlavorEdits;
use super::flavor_keys::{FlavorKey, format_values};
use super::losses::{ImageLoss, list_losses};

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

/// How the flavors of a new version differ from those of the copied one. Flavors are given by name.
#[derive(Debug)]
pub enum FlavorChange {
    Added(String),
    Restated { flavor: String, values: String },
    Split { flavor: String, parts: Vec<String> },
    Dropped(String),
}

/// What the machine types get in a new version.
#[derive(Default)]
pub(super) struct AddedFlavors {
    pub groups: Vec<FlavorGroup>,
    /// The name of each flavor, by the capabilities that JSON has for it.
    pub names: BTreeMap<String, String>,
    pub changes: Vec<FlavorChange>,
    pub losses: Vec<ImageLoss>,
    /// The machine types that get an image which they cannot boot.
    pub unbootable: Vec<String>,
    pub boot_warnings: Vec<BootWarning>,
    pub missing_siblings: Vec<String>,
}

/// `item` is the edited profile, without blank references.
pub(super) fn describe_added_flavors(
    item: &DecodedObject<'_>,
    snapshot: &Snapshot<'_>,
    request: AddRequest<'_>,
    matched: &MatchedArtifacts,
) -> AddedFlavors {
    let Some(Ok(effective)) = EffectiveProfile::new(item, snapshot.parents(), snapshot.sources)
    else {
        return AddedFlavors::default();
    };
    let indexed = IndexedProfile::new(&effective);
    let matcher = &indexed.matcher;
    let image = request.entry.image;
    let names = [request.like, request.entry.name];
    let [Some(old), Some(new)] = names.map(|name| {
        matcher.versions().iter().position(|candidate| {
            *candidate.image.name == image && *candidate.version.version() == name
        })
    }) else {
        return AddedFlavors::default();
    };
    let entries = effective.artifacts.iter().flat_map(|artifacts| artifacts.config.entries());
    let mapped = entries
        .filter(|(_, mapped_image, mapped)| {
            *mapped_image.name == image && names.contains(&*mapped.version)
        })
        .flat_map(|(_, _, mapped)| mapped.flavors.iter().map(|flavor| &flavor.capabilities.value));
    let declared = matcher.versions()[new].version.capability_flavors.iter();
    let flavors: Vec<_> = declared.map(|flavor| &flavor.capabilities).chain(mapped).collect();
    let names = flavors
        .iter()
        .map(|flavor| (messages::format_capabilities(flavor), matcher.name_capabilities(flavor)));
    let name_flavor =
        |key: &FlavorKey| match flavors.iter().find(|flavor| build_flavor_key(flavor) == *key) {
            Some(flavor) => matcher.name_capabilities(flavor),
            None => key.get(ARCHITECTURE).into_iter().flatten().cloned().collect(),
        };
    let map = indexed.build_map(effective.regions());
    let unbootable = matcher.machines().iter().filter(|machine| {
        matches!(map.answer_if_compatible(machine, new), Some(Answer::Doubtful(_)))
    });
    let profile = &effective.profile;
    let boot_warnings = list_boot_warnings(item, request.entry, &matched.published, snapshot);
    let conflicts = boot_warnings.iter().filter(|warning| warning.conflict.is_some());
    let mut unbootable: Vec<_> =
        unbootable.map(|machine| (*machine.machine_type.name).to_owned()).collect();
    unbootable.extend(conflicts.flat_map(|warning| warning.machine_types.clone()));
    let mut missing_siblings =
        CopiedVariant { profile, image, like: request.like, version: request.entry.name }
            .list_missing_siblings();
    // A migration keeps a variant while it is in use, although it has become a flavor.
    missing_siblings.retain(|name| {
        let mut values = flavors
            .iter()
            .flat_map(|flavor| flavor.iter())
            .flat_map(|capability| capability.values.iter());
        !values.any(|value| {
            !request.entry.name.contains('-')
                && name
                    .split_once('-')
                    .is_some_and(|(_, suffix)| includes_value(suffix, value.value))
        })
    });
    AddedFlavors {
        groups: group_by_selected_flavor(matcher, &matcher.versions()[new]),
        names: names.collect(),
        changes: list_changes(&matched.flavors, &name_flavor),
        losses: list_losses(&map, Revisions::new(old, new)),
        unbootable,
        boot_warnings,
        missing_siblings,
    }
}

fn list_changes(edits: &FlavorEdits, name: &dyn Fn(&FlavorKey) -> String) -> Vec<FlavorChange> {
    let removed = edits.list_removed().map(|(old, successors)| {
        // A name leaves out the values that set no flavor apart, so these are spelled out.
        let describe = |new: &FlavorKey| {
            let mut changed = new.clone();
            changed.retain(|capability, values| old.get(capability) != Some(values));
            format_values(&changed)
        };
        let flavor = name(old);
        match &successors[..] {
            [] => FlavorChange::Dropped(flavor),
            [only] => FlavorChange::Restated { flavor, values: describe(only) },
            _ => FlavorChange::Split {
                flavor,
                parts: successors.into_iter().map(describe).collect(),
            },
        }
    });
    removed.chain(edits.list_additional().map(|new| FlavorChange::Added(name(new)))).collect()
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
    let selections = matcher.list_machine_classes().into_iter().map(|class| {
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
    let mut groups: Vec<_> = group_by_key(selections)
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
