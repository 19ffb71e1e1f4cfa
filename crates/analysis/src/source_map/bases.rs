//! Finds the manifest that Kustomize builds an object from.

use std::collections::BTreeSet;

use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Place, Span};

use super::SourceMap;
use crate::landscape::kustomize::{is_kustomization, listed_patches, normalize_path};
use crate::probes::markers::identify_object;

impl SourceMap<'_> {
    /// Returns the start of the manifest that becomes the object of a finding, unless several may.
    pub(super) fn find_base(&self, finding: &Finding) -> Option<Place> {
        let inputs = self.sources.get(finding.place.file).rendered_from()?;
        let mut candidates = Vec::new();
        let subject = &finding.subject;
        let rendered_name = subject.name.as_deref()?;
        for file in self.list_resources(inputs) {
            for document in self.files.documents(file).iter() {
                // An overlay can add a prefix and a suffix to the name, and replace the namespace.
                if let Some([kind, namespace, name]) = identify_object(&document.tree)
                    && kind == subject.kind()
                    && !name.is_empty()
                    && rendered_name.contains(&name)
                {
                    let rank = (name.len(), subject.namespace.as_ref() == Some(&namespace));
                    let start = document.tree.span(document.tree.root()?).range().start;
                    candidates.push((rank, Place { file, span: Span::at(start) }));
                }
            }
        }
        let best = candidates.iter().map(|(rank, _)| *rank).max()?;
        candidates.retain(|(rank, _)| *rank == best);
        (candidates.len() == 1).then(|| candidates[0].1)
    }

    /// Lists the inputs of a build that are no patches. A chart has none.
    pub(super) fn list_resources(&self, inputs: &[FileId]) -> Vec<FileId> {
        let mut patches = BTreeSet::new();
        let mut is_built = false;
        for &file in inputs {
            let source = self.sources.get(file);
            if is_kustomization(source.path()) {
                is_built = true;
                let documents = self.files.documents(file);
                patches.extend(listed_patches(source.path(), source.text(), &documents));
            }
        }
        if !is_built {
            return Vec::new();
        }
        let is_patch =
            |file: &FileId| patches.contains(&normalize_path(self.sources.get(*file).path()));
        inputs.iter().copied().filter(|file| !is_patch(file)).collect()
    }
}
