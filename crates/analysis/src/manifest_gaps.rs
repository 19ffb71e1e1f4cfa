//! Tells Shoot validation which values of a manifest are unknown.

use cpcap_base::model::path::FieldPath;
use cpcap_gardener::shoot::validation::UnknownValues;

use crate::landscape::rejected_fields::RejectedFields;
use crate::landscape::unreadable_fields::UnreadableFields;

/// The values that are templated, undecodable or written under a misspelled key.
pub struct ManifestGaps<'a>(pub &'a UnreadableFields, pub &'a RejectedFields);

impl ManifestGaps<'_> {
    pub fn if_any(&self) -> Option<&dyn UnknownValues> {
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

    fn list_paths(&self) -> Vec<&FieldPath> {
        static WHOLE: FieldPath = FieldPath::ROOT;
        if self.0.covers(&WHOLE) {
            return vec![&WHOLE];
        }
        self.0.values().chain(self.1.paths()).filter(|path| !path.is_root()).collect()
    }
}
