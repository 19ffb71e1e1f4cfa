//! Tells the findings that deploying the base has too from those that a change causes.

use std::cell::OnceCell;
use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Finding;
use cpcap_linter::base_findings::{ManifestState, find_in_base};

use crate::admission::is_rejection;
use crate::passes::SimulatedObject;
use crate::simulation::{ObjectChange, Simulation, simulate, simulate_changes};
use crate::store::Store;

/// Like [`simulate_changes`], but sets aside the findings that the change has no part in.
pub fn simulate_over_base<'a>(
    mut store: Store<'a>,
    changes: &[ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    is_incomplete: bool,
) -> Simulation<'a> {
    store.is_incomplete = is_incomplete;
    let base = BaseDeployment { store: store.clone(), changes, exports, findings: OnceCell::new() };
    let mut simulation =
        simulate(store, changes, exports, &|object| base.explains_rejection(object));
    for object in &mut simulation.objects {
        let existing = base.take_existing(object);
        if !existing.is_empty() {
            simulation.drifted.insert(object.request.id);
            simulation.existing.extend(existing);
        }
    }
    simulation
}

/// The deployment of the base, which is simulated only if an untouched object has a finding.
struct BaseDeployment<'c, 'a> {
    /// Empty.
    store: Store<'a>,
    changes: &'c [ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    findings: OnceCell<HashMap<usize, Vec<Finding>>>,
}

impl BaseDeployment<'_, '_> {
    /// Whether the change leaves the object alone, and the base has all reasons for its rejection.
    fn explains_rejection(&self, object: &SimulatedObject<'_>) -> bool {
        let mut findings = object.findings.iter().zip(self.mark_existing(object));
        !self.changes[object.request.id].is_changed
            && findings.all(|(finding, exists)| exists || !is_rejection(finding))
    }

    /// Removes and returns the findings of an untouched object that the base has too.
    fn take_existing(&self, object: &mut SimulatedObject<'_>) -> Vec<Finding> {
        let mut marks = self.mark_existing(object).into_iter();
        let exists = |_: &mut Finding| marks.next() == Some(true);
        object.findings.extract_if(.., exists).collect()
    }

    fn mark_existing(&self, object: &SimulatedObject<'_>) -> Vec<bool> {
        let id = object.request.id;
        // Without an export, applying an unchanged manifest again changes nothing.
        if self.changes[id].is_changed || object.findings.is_empty() || self.exports.is_empty() {
            return vec![false; object.findings.len()];
        }
        let base = self.findings.get_or_init(|| self.simulate()).get(&id);
        let base: Vec<_> = base.into_iter().flatten().collect();
        find_in_base(&Vec::from_iter(&object.findings), &base, ManifestState::Untouched)
            .iter()
            .map(Option::is_some)
            .collect()
    }

    fn simulate(&self) -> HashMap<usize, Vec<Finding>> {
        let unchanged = self.changes.iter().map(|change| ObjectChange {
            new: change.old,
            is_changed: false,
            ..*change
        });
        let changes = Vec::from_iter(unchanged);
        simulate_changes(self.store.clone(), &changes, self.exports, self.store.is_incomplete)
            .objects
            .into_iter()
            .map(|object| (object.request.id, object.findings))
            .collect()
    }
}
