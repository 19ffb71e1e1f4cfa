//! The unknown fields of an object that its garden has, or may have. They are no decoding problems,
//! and cpcap does not check their values.

use crate::analysis::landscape::DecodedObject;
use crate::base::config::Preview;
use crate::base::model::cursor::Cursor;
use crate::base::model::object::ObjectKind;
use crate::base::source::Source;
use crate::gardener::field_support::{FieldClassifier, FieldSupport, UnknownField};
use crate::gardener::unknown_fields::find_unknown_fields;

pub(super) fn build_classifier<'t>(
    source: &'t Source,
    kind: ObjectKind,
    object: Cursor<'t>,
) -> FieldClassifier<'t> {
    FieldClassifier { kind, object, release: source.release(), evidence: &source.field_evidence }
}

impl<'t> DecodedObject<'t> {
    pub(crate) fn field_classifier(&self) -> FieldClassifier<'t> {
        build_classifier(self.source, self.object.kind, self.cursor())
    }

    /// Lists the unknown fields that are not rejected, including those in extension configurations.
    pub(crate) fn unchecked_fields(&self, preview: Preview) -> Vec<(UnknownField, FieldSupport)> {
        let classifier = self.field_classifier();
        if classifier.evidence.is_empty() && !classifier.release.is_newer_than_snapshots() {
            return Vec::new();
        }
        find_unknown_fields(classifier.kind, classifier.object, classifier.release, preview)
            .into_iter()
            .filter_map(|field| match classifier.classify(&field) {
                FieldSupport::Rejected => None,
                support => Some((field, support)),
            })
            .collect()
    }
}
