//! Makes the result unknown if a change depends on values that SOPS has encrypted.

use std::collections::BTreeSet;
use std::path::Path;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::coverage::UNREAD_EDIT;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::{FileChange, FileId};

use crate::landscapes::files::ciphertext::{CLEAR_TEXT_HELP, has_ciphertext, remove_sops_metadata};
use crate::landscapes::files::content::{parse_documents, string_at, strings_in};
use crate::landscapes::loading::loader::{ManifestLoader, UNRENDERED};
use crate::landscapes::rendering::varying_objects::depends_on_ciphertext;

impl ManifestLoader<'_> {
    /// `manifests` are those of the newer revision, and must have been linked to the older ones.
    pub(crate) fn report_encrypted_objects(&mut self, manifests: &[InputFile]) {
        let mut noted = BTreeSet::new();
        for &InputFile { file, .. } in manifests {
            let text = self.sources.get(file).text();
            let is_dependent = depends_on_ciphertext(text);
            let change = self.sources.change_of(file);
            let previous = match change {
                Some(FileChange::After { old }) => Some(self.sources.get(old).text()),
                _ => None,
            };
            if is_dependent && self.base.is_none() {
                let problem = "has encrypted values, so the fields that use them were not checked";
                if let Some(path) = self.find_encrypted_origin(file)
                    && noted.insert(path.clone())
                {
                    let message = format!("{} {problem}", self.display_name(&path));
                    self.add_note(&path, UNRENDERED, message, CLEAR_TEXT_HELP);
                }
            } else if is_dependent && change.is_some() {
                self.add_encryption_gap(
                    file,
                    "has encrypted values that a changed object depends on",
                );
            } else if is_dependent && has_unknown_spec(text) {
                if let Some(path) = self.find_encrypted_origin(file) {
                    let problem = "has encrypted values that can select any field of an object";
                    self.add_gap(&path, problem, CLEAR_TEXT_HELP, false);
                }
            } else if previous.is_some_and(depends_on_ciphertext) {
                let problem = "was encrypted in the base, so its previous values were not compared";
                if let Some(path) = self.find_encrypted_origin(file)
                    && noted.insert(path.clone())
                {
                    let help = "compare them with the output of `sops decrypt`";
                    self.note_unreached(&path, 1, UNREAD_EDIT, problem, help);
                }
            } else if previous.is_some_and(|previous| has_new_ciphertext(text, previous)) {
                self.add_encryption_gap(file, "changes an encrypted value of a Gardener object");
            }
        }
    }

    fn add_encryption_gap(&mut self, manifest: FileId, problem: &str) {
        if let Some(path) = self.find_encrypted_origin(manifest) {
            self.add_gap(&path, problem, CLEAR_TEXT_HELP, true);
        }
    }

    /// Returns the file that supplies the ciphertext of a manifest, preferably an edited one.
    fn find_encrypted_origin(&self, manifest: FileId) -> Option<String> {
        let origins = self.sources.get(manifest).rendered_from().unwrap_or_default();
        let files = if origins.is_empty() { &[manifest][..] } else { origins };
        let is_encrypted = |path: &String| {
            let mut trees = std::iter::once(self.head).chain(self.base);
            trees.any(|tree| has_ciphertext(&tree.read_lossy(path)))
        };
        let paths = files.iter().map(|file| Path::new(self.sources.get(*file).path()));
        let paths = paths.filter_map(|path| self.head.relative_path(path));
        paths.max_by_key(|path| (is_encrypted(path), self.is_changed(path)))
    }
}

fn has_unknown_spec(text: &str) -> bool {
    parse_documents(text).iter().any(|object| object["spec"].is_string())
}

fn has_new_ciphertext(text: &str, previous: &str) -> bool {
    has_ciphertext(text) && !list_ciphertexts(text).is_subset(&list_ciphertexts(previous))
}

/// Lists the strings of the Gardener objects in a manifest that have ciphertext.
fn list_ciphertexts(text: &str) -> BTreeSet<String> {
    let mut ciphertexts = BTreeSet::new();
    for mut object in parse_documents(text) {
        if ObjectKind::from_name(string_at(&object, "/kind")).is_some() {
            remove_sops_metadata(&mut object);
            let encrypted = strings_in(&object).into_iter().filter(|text| has_ciphertext(text));
            ciphertexts.extend(encrypted.map(str::to_owned));
        }
    }
    ciphertexts
}
