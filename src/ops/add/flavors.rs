//! Groups machine types by the flavor that a new version selects for them.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::resolution::parents::ParentIndex;
use crate::analysis::uses::EntryKey;
use crate::base::sort::StableSort as _;
use crate::base::source::Sources;
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{Matcher, PairVerdict};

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

pub(super) fn group_by_selected_flavor(
    item: &DecodedObject<'_>,
    parents: &ParentIndex<'_>,
    entry: EntryKey<'_>,
    sources: &Sources,
) -> Vec<FlavorGroup> {
    let Some(Ok(effective)) = EffectiveProfile::new(item, parents, sources) else {
        return Vec::new();
    };
    let matcher = Matcher::new(&effective.profile);
    let Some(version) = matcher.versions().iter().find(|candidate| {
        *candidate.image.name == entry.image && *candidate.version.version() == entry.name
    }) else {
        return Vec::new();
    };
    let selections = matcher.list_machine_classes(|_| true).into_iter().map(|class| {
        let machine = class.first;
        let compatible = matcher.verdict(machine, version) == PairVerdict::Fits;
        let flavors = match &matcher.answer(machine, version).selected {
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
