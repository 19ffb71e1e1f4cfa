//! Renders a landscape with edited files, and compares each manifest with what it should be.
//!
//! Checksums, random fields and the objects that wrap manifests change with every edit, and do not count.

use std::collections::BTreeMap;

use cpcap_analysis::embedded::wrappers::list_wrappers;
use cpcap_base::model::object::GROUP;
use cpcap_base::source::Sources;
use cpcap_edit::{FileTexts, changed_paths, first_difference, renamed_paths};
use cpcap_host::CliResult;
use cpcap_input::landscapes::{LandscapePreview, RenderedLandscape, name_manifest};

use super::checksums::Checksums;

/// What an edit may do to a manifest.
#[derive(Clone, Copy)]
pub(in crate::cli) enum Expectation<'a> {
    Unchanged,
    Exactly(&'a str),
    /// Any of its fields may take the value in this text.
    Towards(&'a str),
    /// The caller decides.
    Exempt,
}

/// A manifest that is not rendered as it should be.
pub(in crate::cli) struct ManifestDifference {
    pub key: String,
    /// Its name for a message.
    pub manifest: String,
    /// The first field that differs.
    pub field: String,
    /// The text after the edit, without the differences that do not count.
    pub new: String,
}

#[derive(Clone, Copy)]
pub(in crate::cli) struct EditVerifier<'a> {
    pub preview: &'a LandscapePreview<'a>,
    pub sources: &'a Sources,
}

/// A landscape before and after an edit.
#[derive(Clone, Copy)]
pub(in crate::cli) struct EditedLandscape<'a> {
    pub name: Option<&'a str>,
    pub before: &'a RenderedLandscape,
    pub after: &'a RenderedLandscape,
    pub texts: &'a FileTexts,
}

impl EditVerifier<'_> {
    pub(in crate::cli) fn render(
        self,
        name: Option<&str>,
        texts: &FileTexts,
    ) -> CliResult<RenderedLandscape> {
        let edited = texts.iter().map(|(file, text)| (self.sources.get(*file), text.as_str()));
        self.preview.render(name, edited)
    }

    /// Returns a manifest with the checksums and the random fields of the `intended` text.
    pub(in crate::cli) fn normalize(
        self,
        name: Option<&str>,
        texts: &FileTexts,
        rendered: &str,
        intended: &str,
    ) -> String {
        let text = Checksums::new(self.sources, texts).restore(rendered, intended);
        if text == intended {
            return text;
        }
        self.preview.find_random_output(name).fields.restore(intended, &text)
    }

    /// Returns the names of the manifests in which a checksum changes. `expect` gets a key.
    pub(in crate::cli) fn verify<'e>(
        self,
        landscape: EditedLandscape<'_>,
        expect: &dyn Fn(&str) -> Expectation<'e>,
    ) -> Result<Vec<String>, ManifestDifference> {
        let EditedLandscape { name, before, after, texts } = landscape;
        let checksums = Checksums::new(self.sources, texts);
        let manifests: BTreeMap<_, _> = before.manifests.iter().chain(&after.manifests).collect();
        let mut with_checksums = Vec::new();
        for (key, source) in manifests {
            let old = before.text(key);
            let rendered = after.text(key);
            let expectation = expect(key);
            let intended = match expectation {
                Expectation::Exactly(text) => text,
                Expectation::Exempt => continue,
                _ if old == rendered || self.changes_only_inputs(landscape, key) => continue,
                Expectation::Towards(text) => text,
                Expectation::Unchanged => old,
            };
            let find_field = |new: &str| match expectation {
                Expectation::Exactly(_) => first_difference(new, intended),
                Expectation::Unchanged if !old.is_empty() && !new.is_empty() => {
                    first_difference(new, old)
                }
                _ => find_unintended_field(old, new, intended),
            };
            let new = checksums.restore(rendered, intended);
            if new != rendered {
                with_checksums.push(name_manifest(source));
            }
            if find_field(&new).is_none() {
                continue;
            }
            let random = self.preview.find_random_output(name);
            let new = random.fields.restore(intended, &new);
            let Some(field) = find_field(&new) else { continue };
            if matches!(expectation, Expectation::Unchanged) {
                let is_foreign = !old.contains(GROUP);
                if differs_only_in_manifests(old, &new)
                    || is_foreign && random.manifests.contains(source.path())
                {
                    continue;
                }
                if is_foreign && checksums.explain_difference(old, &new) {
                    with_checksums.push(name_manifest(source));
                    continue;
                }
            }
            return Err(ManifestDifference {
                key: key.clone(),
                manifest: name_manifest(source),
                field,
                new,
            });
        }
        Ok(with_checksums)
    }

    /// Whether a manifest changes only in what a deployer renders the others of the landscape with.
    fn changes_only_inputs(self, landscape: EditedLandscape<'_>, key: &str) -> bool {
        let EditedLandscape { before, after, .. } = landscape;
        let users = self.preview.users();
        users.differs_only_in_inputs(before.text(key), after.text(key))
            && users.find_changed_destination(before, after).is_none()
    }
}

/// Finds a field that changes without getting its value in `intended`.
fn find_unintended_field(old: &str, new: &str, intended: &str) -> Option<String> {
    if old == new {
        return None;
    }
    // A manifest that appears or disappears has no fields to compare.
    if old.is_empty() || new.is_empty() {
        return Some("the document".to_owned());
    }
    let missing = changed_paths(old, intended);
    let mut wrong = changed_paths(new, intended);
    // A chart that sorts a list moves a renamed entry, which then looks like a new one.
    if wrong.is_empty() {
        return None;
    }
    // Under its right name, a field can show a second mistake.
    let renamed = renamed_paths(old, new);
    wrong.retain(|field| !renamed.contains(field));
    changed_paths(old, new)
        .into_iter()
        .find(|field| wrong.contains(field) || !missing.contains(field))
}

/// Whether an object wraps manifests, which are compared on their own, and is otherwise unchanged.
fn differs_only_in_manifests(old: &str, new: &str) -> bool {
    let list_fields = |text| {
        let fields = list_wrappers(text).into_iter().flat_map(|wrapper| wrapper.fields);
        Vec::from_iter(fields.map(|(path, (value, _))| (path, value)))
    };
    // The name of a wrapper may be a checksum.
    if old.is_empty() || new.is_empty() {
        return !list_wrappers(old).is_empty() || !list_wrappers(new).is_empty();
    }
    let before = list_fields(old);
    !before.is_empty() && before == list_fields(new)
}
