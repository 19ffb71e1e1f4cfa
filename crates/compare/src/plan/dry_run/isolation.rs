//! Predicts the answer to a dry run, which does not see the other objects of the change.

use std::cell::OnceCell;
use std::collections::HashMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_apply::{ObjectChange, Store, is_rejection, simulate_changes};
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;
use cpcap_base::model::object::ObjectKind;

use super::edits::SimulatedObject;
use crate::plan::pairing::PairedRevisions;

/// Simulates the changes to one kind, while the other kinds stay as they are stored.
pub(in crate::plan) struct IsolatedSimulation<'d, 'a> {
    paired: &'d PairedRevisions<'a>,
    changes: &'d [ObjectChange<'a>],
    exports: &'a [DecodedObject<'a>],
    settings: &'a Settings,
    /// By kind, and then by the position of the pair.
    rejections: [OnceCell<HashMap<usize, Vec<Finding>>>; 3],
}

impl<'d, 'a> IsolatedSimulation<'d, 'a> {
    /// `changes` start with the pairs, in the same order.
    pub(in crate::plan) fn new(
        paired: &'d PairedRevisions<'a>,
        changes: &'d [ObjectChange<'a>],
        exports: &'a [DecodedObject<'a>],
        settings: &'a Settings,
    ) -> Self {
        Self { paired, changes, exports, settings, rejections: Default::default() }
    }

    pub(super) fn list_rejections(&self, object: SimulatedObject<'_>) -> &[Finding] {
        let kind = object.item.object.kind;
        let rejections = self.rejections[kind as usize].get_or_init(|| self.simulate(kind));
        rejections.get(&object.id).map_or(&[], Vec::as_slice)
    }

    fn simulate(&self, kind: ObjectKind) -> HashMap<usize, Vec<Finding>> {
        let keep_kind = |change: &ObjectChange<'a>| match change.new.or(change.old) {
            Some(item) if item.object.kind == kind => *change,
            _ => ObjectChange { new: change.old, is_changed: false, ..*change },
        };
        let changes: Vec<_> = self.changes.iter().map(keep_kind).collect();
        let store = Store::new(self.paired.sources, self.settings)
            .with_projects(&[self.paired.old.objects, self.paired.old.context]);
        let mut rejections = HashMap::new();
        for mut result in simulate_changes(store, &changes, self.exports, false).objects {
            result.findings.retain(is_rejection);
            rejections.insert(result.request.id, result.findings);
        }
        rejections
    }
}
