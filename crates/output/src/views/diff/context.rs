//! What the parts of the report share.

use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::{Finding, Origin, Severity};
use cpcap_base::source::{Place, Sources};
use cpcap_compare::impact::{Impact, ImpactKind};
use cpcap_compare::plan::ChangedObject;
use cpcap_compare::verdict::{AssessedItem, Assessment};

use super::EntryLocation;

/// What is needed to describe an item.
#[derive(Clone, Copy)]
pub(super) struct ReportContext<'a> {
    pub assessment: &'a Assessment<'a>,
    pub sources: &'a Sources,
    /// Print lists in full.
    pub expand: bool,
}

impl<'a> ReportContext<'a> {
    /// The items that get an entry.
    pub(super) fn items(self) -> impl Iterator<Item = &'a AssessedItem<'a>> {
        self.assessment.list_shown(self.expand)
    }

    /// Says why an entry is gone although the change does not edit the file that has it.
    pub(super) fn explain_indirect_removal(
        self,
        object: &ChangedObject<'_>,
        impact: &Impact<'_>,
    ) -> Option<String> {
        let is_gone = impact.kind() == ImpactKind::Removed || impact.is_removed();
        if !is_gone || self.sources.change_of(impact.old?.file).is_some() {
            return None;
        }
        let name = &impact.entry.as_ref()?.name;
        SourceMap::new(self.sources).explain_loss(object.item.name_at(), std::iter::empty(), name)
    }

    /// Objects that were read from a cluster or a stream have no line that a reader could open.
    pub(crate) fn location(self, place: Option<Place>) -> Option<EntryLocation> {
        let place = place?;
        let name = self.sources.get(place.file).name();
        if name.starts_with('<') && self.sources.deployment().stored_files.contains(&place.file.0) {
            return Some(EntryLocation::for_file(name));
        }
        Some(EntryLocation::new(place, self.sources))
    }
}

/// Creates a finding that the assessment itself reports about an object.
pub(super) fn object_finding(
    code: &'static str,
    object: &DecodedObject<'_>,
    place: Option<Place>,
    message: String,
) -> Finding {
    let place = place.unwrap_or_else(|| object.name_at());
    Finding {
        subject: Arc::clone(object.subject()),
        ..Finding::without_rule(code, Severity::Error, Origin::Change, place, message)
    }
}
