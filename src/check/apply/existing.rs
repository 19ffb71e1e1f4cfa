//! Tells the findings that deploying the base has too from those that a change causes.

use std::cell::OnceCell;
use std::collections::HashMap;

use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Finding;
use crate::base::model::path::FieldPath;
use crate::check::apply::admission::is_rejection;
use crate::check::apply::passes::AppliedObject;
use crate::check::apply::simulation::{ObjectChange, Simulation, simulate, simulate_changes};
use crate::check::apply::store::Store;

/// Like [`simulate_changes`], but sets aside the findings that the change has no part in.
pub(crate) fn simulate_over_base<'a>(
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

/// The rule, field and value of a finding. Its location and wording can change with other objects.
type FindingKey = (&'static str, FieldPath, Option<String>);

fn identify_finding(finding: &Finding, manifest: &DecodedObject<'_>) -> FindingKey {
    let field = finding.field.below(&manifest.object.prefix);
    let field = field.map_or_else(|| finding.field.clone(), FieldPath::of);
    (finding.rule, field, finding.value.clone())
}

/// The deployment of the base, which is simulated only if an untouched object has a finding.
struct BaseDeployment<'c, 'a> {
    /// Empty.
    store: Store<'a>,
    changes: &'c [ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    findings: OnceCell<HashMap<usize, Vec<FindingKey>>>,
}

impl BaseDeployment<'_, '_> {
    /// Whether the change leaves the object alone, and the base has all reasons for its rejection.
    fn explains_rejection(&self, object: &AppliedObject<'_>) -> bool {
        let mut findings = object.findings.iter().zip(self.mark_existing(object));
        !self.changes[object.request.id].is_changed
            && findings.all(|(finding, exists)| exists || !is_rejection(finding))
    }

    /// Removes and returns the findings of an untouched object that the base has too.
    fn take_existing(&self, object: &mut AppliedObject<'_>) -> Vec<Finding> {
        let mut marks = self.mark_existing(object).into_iter();
        let exists = |_: &mut Finding| marks.next() == Some(true);
        object.findings.extract_if(.., exists).collect()
    }

    fn mark_existing(&self, object: &AppliedObject<'_>) -> Vec<bool> {
        let id = object.request.id;
        // Without an export, applying an unchanged manifest again changes nothing.
        if self.changes[id].is_changed || object.findings.is_empty() || self.exports.is_empty() {
            return vec![false; object.findings.len()];
        }
        let mut counts: HashMap<&FindingKey, usize> = HashMap::new();
        let known = self.findings.get_or_init(|| self.simulate()).get(&id);
        for key in known.into_iter().flatten() {
            *counts.entry(key).or_default() += 1;
        }
        let exists = |finding| {
            let count = counts.get_mut(&identify_finding(finding, object.request.manifest));
            let count = count.filter(|count| **count > 0);
            count.map(|count| *count -= 1).is_some()
        };
        object.findings.iter().map(exists).collect()
    }

    fn simulate(&self) -> HashMap<usize, Vec<FindingKey>> {
        let unchanged = self.changes.iter().map(|change| ObjectChange {
            new: change.old,
            is_changed: false,
            ..*change
        });
        let (store, changes) = (self.store.clone(), Vec::from_iter(unchanged));
        let simulation = simulate_changes(store, &changes, self.exports, self.store.is_incomplete);
        let identify = |object: &AppliedObject<'_>| {
            let findings = object.findings.iter();
            let keys = findings.map(|finding| identify_finding(finding, object.request.manifest));
            (object.request.id, keys.collect())
        };
        simulation.objects.iter().map(identify).collect()
    }
}
