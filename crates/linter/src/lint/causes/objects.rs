//! Finds the object of a finding, and the profiles that it uses.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, SubjectId};

pub(super) struct Objects<'s, 'a> {
    snapshot: &'s Snapshot<'a>,
    by_subject: HashMap<SubjectId, &'a DecodedObject<'a>>,
}

impl<'s, 'a> Objects<'s, 'a> {
    pub(super) fn new(snapshot: &'s Snapshot<'a>) -> Self {
        let items = snapshot.input.items.iter();
        let by_subject = items.filter_map(|item| Some((item.known_subject()?.id, item))).collect();
        Self { snapshot, by_subject }
    }

    pub(super) fn find(&self, finding: &Finding) -> Option<&'a DecodedObject<'a>> {
        self.by_subject.get(&finding.subject_id()).copied()
    }

    /// Starts with the CloudProfile, and ends with the finding's own object.
    pub(super) fn list_lineage(&self, finding: &Finding) -> Vec<&'a DecodedObject<'a>> {
        self.find(finding).map_or_else(Vec::new, |item| self.snapshot.list_lineage(item))
    }
}
