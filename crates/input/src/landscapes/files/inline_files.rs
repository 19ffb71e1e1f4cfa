//! The files that have Gardener objects among other text.

use std::collections::BTreeMap;

/// How a file holds its objects. If the revisions differ, the later variant applies to both.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum InlineForm {
    /// As a sample, a log or a disabled copy.
    Quotation,
    /// In here-documents that can be read as manifests.
    HereDocuments,
    /// In code that cpcap cannot evaluate.
    Program,
}

/// The files with inline objects in either revision.
pub(crate) type InlineFiles = BTreeMap<String, InlineForm>;
