//! Finds the templates and scripts that make Gardener objects in a way that cpcap cannot evaluate.
//!
//! Such a template can read any file. The names and words that this module matches decide whether a
//! changed file fails the check, but never show that it is unrelated.

mod here_documents;
mod inline;
mod inputs;
mod variables;

use std::collections::BTreeSet;
use std::path::Path;

use crate::analysis::embedded::is_generated_placeholder;
use crate::analysis::landscape::{InputFile, parse_files};
use crate::base::model::object::GROUP;
use crate::base::source::{Source, Substitution};
use crate::base::yaml;
use crate::sources::landscapes::files::hunks::{TextChange, YTT_CODE};
use crate::sources::landscapes::files::inline_files::InlineForm;
use crate::sources::landscapes::loading::loader::{ManifestLoader, Revision};

pub(crate) use inputs::TemplateReferences;

use inline::is_template_of_other_kinds;

pub(crate) const TEMPLATE_HELP: &str =
    "render both revisions with your own tool, and use `cpcap check --rendered`";

impl ManifestLoader<'_> {
    /// Reports the templates in `directory`, and the changed files that they appear to read.
    pub(crate) fn find_template_gaps(&mut self, revision: Revision<'_>, directory: &str) {
        let inventory = self.inventory(revision, directory);
        let problem = "is a template for Gardener objects that cpcap cannot render";
        for path in &inventory.foreign_templates {
            if self.is_unread(path) && !is_template_of_other_kinds(&revision.tree.read_lossy(path))
            {
                self.add_template_gap(path, problem, self.has_changed_code(path));
            }
        }
        if let Some(base) = self.base
            && revision.is_head
        {
            for path in
                inventory.object_files.iter().filter(|path| !base.is_unchanged(revision.tree, path))
            {
                if list_ytt_code(&base.read_lossy(path))
                    != list_ytt_code(&revision.tree.read_lossy(path))
                {
                    self.add_template_gap(path, problem, true);
                }
            }
            self.find_inline_gaps(base, directory);
            self.find_template_input_gaps(base, directory);
        }
    }

    fn add_template_gap(&mut self, path: &str, problem: &str, is_blocking: bool) {
        let is_explained = self.cache.unchecked.contains_key(path);
        self.add_gap(path, problem, TEMPLATE_HELP, is_blocking).is_template |= !is_explained;
    }

    fn is_unread(&self, path: &str) -> bool {
        self.is_unrendered(path) && !self.cache.loaded_paths.contains(path)
    }

    /// Like `is_changed`, but ignores comments and blank lines.
    pub(crate) fn has_changed_code(&self, path: &str) -> bool {
        let Some(base) = self.base else { return true };
        self.is_changed(path)
            && !TextChange::new(&base.read_lossy(path), &self.head.read_lossy(path))
                .hunks
                .is_empty()
    }

    /// Lists the templates and scripts in `directory` whose objects were not loaded.
    pub(crate) fn list_unread_templates(&mut self, directory: &str) -> BTreeSet<String> {
        let inventory = self.inventory(self.head_revision(), directory);
        let mut paths: BTreeSet<String> = inventory.foreign_templates.iter().cloned().collect();
        paths.retain(|path| {
            self.is_unread(path) && !is_template_of_other_kinds(&self.head.read_lossy(path))
        });
        for (path, form) in self.list_inline_files(directory) {
            let is_template = match form {
                InlineForm::Program => true,
                InlineForm::HereDocuments => self.is_unread(&path),
                InlineForm::Quotation => has_template_syntax(&self.head.read_lossy(&path)),
            };
            if is_template && self.head.contains(&path) {
                paths.insert(path);
            }
        }
        paths
    }

    /// Lists the sources of those `manifests` that another tool has yet to fill in.
    pub(crate) fn list_unfilled_templates(&self, manifests: &[InputFile]) -> BTreeSet<String> {
        let mut paths = BTreeSet::new();
        for input in manifests {
            let source = self.sources.get(input.file);
            // The variables of a deployer come from the objects that it names.
            if let Some(path) = self.find_entry_path(source)
                && !self.cache.deployer_paths.contains(&path)
                && !paths.contains(&path)
                && self.is_unfilled(*input)
            {
                paths.insert(path);
            }
        }
        paths
    }

    /// Returns the path of a manifest, or of the chart or kustomization that rendered it.
    fn find_entry_path(&self, source: &Source) -> Option<String> {
        let entry = source.rendered_from().and_then(<[_]>::first);
        let source = entry.map_or(source, |file| self.sources.get(*file));
        self.head.relative_path(Path::new(source.path()))
    }

    fn is_unfilled(&self, input: InputFile) -> bool {
        let source = self.sources.get(input.file);
        let text = source.text();
        if source.substitution == Substitution::Decryption || !text.contains(GROUP) {
            return false;
        }
        if !has_template_syntax(text) {
            return text.contains(YTT_CODE);
        }
        let files = parse_files(self.sources, &[input]);
        files.iter().filter_map(|file| file.template).any(|template| {
            let marker = source.slice(template.marker.span);
            !is_generated_placeholder(marker) && !marker.starts_with("ENC[")
        })
    }
}

fn has_template_syntax(text: &str) -> bool {
    yaml::may_be_template(text) || yaml::may_have_markers(text)
}

fn list_ytt_code(text: &str) -> Vec<&str> {
    text.lines().filter(|line| line.contains(YTT_CODE)).collect()
}
