//! Maps byte offsets to documents and field paths.

use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::YamlDocument;

use super::ParsedFile;

impl<'s> ParsedFile<'s> {
    /// The document that contains an offset, or else the preceding document.
    #[must_use]
    #[doc(hidden)]
    pub fn document_at(&self, offset: u32) -> Option<&YamlDocument<'s>> {
        let following = self.documents.partition_point(|document| document.span.start <= offset);
        self.documents.get(following.checked_sub(1)?)
    }

    /// The path of the field at an offset, relative to the document root.
    #[must_use]
    #[doc(hidden)]
    pub fn path_at(&self, offset: u32) -> FieldPath {
        let document = self.document_at(offset);
        document.map_or(FieldPath::ROOT, |document| FieldPath::at(&document.tree, offset))
    }
}
