//! The unknown fields of an object that its garden has, or may have. They are no decoding problems,
//! and cpcap does not check their values.

use cpcap_base::config::Preview;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Source;
use cpcap_gardener::field_support::{FieldClassifier, FieldSupport, UnknownField};
use cpcap_gardener::unknown_fields::find_unknown_fields;

use crate::landscape::DecodedObject;

pub(super) fn build_classifier<'t>(
    source: &'t Source,
    kind: ObjectKind,
    object: Cursor<'t>,
) -> FieldClassifier<'t> {
    FieldClassifier { kind, object, release: source.release(), evidence: &source.field_evidence }
}

impl<'t> DecodedObject<'t> {
    #[doc(hidden)]
    pub fn field_classifier(&self) -> FieldClassifier<'t> {
        build_classifier(self.source, self.object.kind, self.cursor())
    }

    /// Lists the unknown fields that are not rejected, including those in extension configurations.
    #[doc(hidden)]
    pub fn unchecked_fields(&self, preview: Preview) -> Vec<(UnknownField, FieldSupport)> {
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
