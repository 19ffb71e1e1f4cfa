//! Leaves out what the timeline and the nodes only repeat. `--expand` skips this.

use std::collections::{HashMap, HashSet};

use cpcap_compare::verdict::Category;

use super::EntryLocation;
use super::report::ChangeReport;
use super::status::EntryMarker;
use super::timeline::TimelineTable;

impl ChangeReport {
    pub(crate) fn drop_repetitions(&mut self) {
        let steps = self.entries.iter().filter(|entry| entry.section == Category::Nodes).count();
        if self.timeline.repeats_steps(steps) {
            self.timeline = TimelineTable::default();
        }
        let mut edits: HashMap<_, usize> = HashMap::new();
        for entry in self.entries.iter().filter(|entry| entry.section == Category::Routine) {
            *edits.entry(&entry.owners).or_default() += 1;
        }
        // Of several edits to an object, the cause says which one has the effect.
        let evident = self.entries.iter().filter(|entry| {
            entry.section == Category::Routine
                && (entry.marker != EntryMarker::Changed || edits[&entry.owners] == 1)
        });
        let evident = evident.flat_map(|entry| entry.location.iter().chain(&entry.other_locations));
        let evident: HashSet<EntryLocation> =
            evident.filter(|location| location.is_exact()).cloned().collect();
        for entry in &mut self.entries {
            entry.details.retain(|detail| {
                !detail.restates_edit
                    || detail.location.as_ref().is_none_or(|location| !evident.contains(location))
            });
        }
    }
}
