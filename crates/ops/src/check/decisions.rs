//! Tells the linter what the simulated change does to each object.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_apply::ManifestId;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::source::{FileId, Sources};
use cpcap_compare::plan::{ChangeState, Comparison};
use cpcap_linter::lint::{Decision, ObjectDecision};

pub(super) fn index_decisions(
    comparison: &Comparison<'_>,
    sources: &Sources,
) -> impl Fn(&DecodedObject<'_>) -> ObjectDecision + Sync {
    let states: HashMap<_, _> = comparison
        .objects
        .iter()
        .filter(|object| object.state != ChangeState::Same)
        .map(|object| (identify(object.item), object.state))
        .collect();
    let withheld: HashSet<_> = comparison
        .diagnostics
        .list_notes(CoverageGap::NotApplied)
        .map(|note| note.subject.qualified())
        .collect();
    let decisions = &comparison.decisions;
    move |item| {
        let simulated = decisions.get(&ManifestId::new(item)).copied();
        let state = states.get(&identify(item));
        // An added manifest may describe a stored Shoot.
        let is_stored = matches!(
            simulated,
            Some(Decision::Update | Decision::AssumedUpdate | Decision::NoRequest)
        );
        let is_created = |state: &ChangeState| {
            *state == ChangeState::Added && !is_stored || item.is_create_only(sources)
        };
        ObjectDecision {
            simulated,
            is_sent: state.is_some() || withheld.contains(&item.object.qualified()),
            is_new_shoot: item.is_shoot() && state.is_some_and(is_created),
        }
    }
}

fn identify(item: &DecodedObject<'_>) -> (FileId, OwnedObjectKey) {
    (item.file, item.object.owned_key())
}
