//! Gives every file access to the evidence for fields that cpcap does not know.

use std::sync::Arc;

use super::{FileId, Sources};
use crate::field_evidence::{DeclaredField, FieldEvidence, FieldScanner};

impl Sources {
    /// Applies to all files, including those that are added later. `base` are the files of the old
    /// revision, if there is one. The exports must have been added.
    #[doc(hidden)]
    pub fn set_field_evidence(
        &mut self,
        declared: Vec<DeclaredField>,
        base: &[FileId],
        scan: FieldScanner,
    ) {
        let text = |file: FileId| Arc::clone(&self.get(file).text);
        let stored = &self.deployment.stored_files;
        let base = base.iter().filter(|file| !stored.contains(&file.0));
        let evidence = FieldEvidence::new(
            declared,
            stored.iter().copied().map(FileId).map(text).collect(),
            base.copied().map(text).collect(),
            scan,
        );
        for file in &mut self.files {
            if file.field_evidence != evidence {
                Arc::make_mut(file).field_evidence = evidence.clone();
            }
        }
        self.deployment.field_evidence = evidence;
    }
}
