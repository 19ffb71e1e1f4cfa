//! Maps byte offsets to documents and field paths.

use super::ParsedFile;
use crate::base::model::path::FieldPath;
use crate::base::yaml::YamlDocument;

impl<'s> ParsedFile<'s> {
    /// The document that contains an offset, or else the preceding document.
    #[must_use]
    pub(crate) fn document_at(&self, offset: u32) -> Option<&YamlDocument<'s>> {
        let following = self.documents.partition_point(|document| document.span.start <= offset);
        self.documents.get(following.checked_sub(1)?)
    }

    /// The path of the field at an offset, relative to the document root.
    #[must_use]
    pub(crate) fn path_at(&self, offset: u32) -> FieldPath {
        let document = self.document_at(offset);
        document.map_or(FieldPath::ROOT, |document| FieldPath::at(&document.tree, offset))
    }
}
