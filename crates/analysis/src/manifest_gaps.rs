//! Tells Shoot validation which values of a manifest are unknown.

use crate::analysis::landscape::rejected_fields::RejectedFields;
use crate::analysis::landscape::unreadable_fields::UnreadableFields;
use crate::base::model::path::FieldPath;
use crate::gardener::shoot::validation::UnknownValues;

/// The values that are templated, undecodable or written under a misspelled key.
pub(crate) struct ManifestGaps<'a>(pub &'a UnreadableFields, pub &'a RejectedFields);

impl ManifestGaps<'_> {
    pub(crate) fn if_any(&self) -> Option<&dyn UnknownValues> {
        if self.0.is_empty() && self.1.is_empty() { None } else { Some(self) }
    }
}

impl UnknownValues for ManifestGaps<'_> {
    fn covers(&self, path: &FieldPath) -> bool {
        self.0.covers(path) || self.1.covers(path.steps())
    }

    fn touches(&self, path: &FieldPath) -> bool {
        self.covers(path) || self.0.hides(path) || self.1.has_below(path.steps())
    }
}
