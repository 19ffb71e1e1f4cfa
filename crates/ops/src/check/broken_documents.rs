//! Finds the syntax errors in documents of other kinds that share a file with a Gardener object.
//!
//! A directory search skips such documents, but kubectl and the deployers fail on their file.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_analysis::neighbors::object::list_objects;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_base::text::Substitution;
use cpcap_base::yaml;
use cpcap_linter::lint;

use super::LintComparison;
use super::files::ChangeFiles;

impl LintComparison {
    /// An error that the base has too still keeps the edited file from being applied.
    pub(super) fn add_broken_documents(&mut self, files: &ChangeFiles<'_>, sources: &Sources) {
        let find_errors = |file: &&ParsedFile<'_>| find_syntax_errors(file, sources);
        let in_base: Vec<_> = files.replaced.iter().flat_map(find_errors).collect();
        let is_changed = |file: &&&ParsedFile<'_>| {
            !files.unchanged.contains(&file.file)
                && files.replaced.iter().all(|old| old.file != file.file)
        };
        let map = SourceMap::new(sources);
        let candidates = files.new.iter().filter(|file| !file.strangers.is_empty());
        for mut broken in candidates.filter(is_changed).flat_map(find_errors) {
            map.relocate(&mut broken.error);
            if in_base.iter().any(|old| old.text == broken.text) {
                self.blockers.push(broken.error);
            } else {
                self.errors.push(broken.error);
            }
        }
    }
}

struct BrokenDocument {
    text: String,
    error: Finding,
}

fn find_syntax_errors(file: &ParsedFile<'_>, sources: &Sources) -> Vec<BrokenDocument> {
    if file.strangers.is_empty()
        || !list_objects(file).any(|object| ObjectKind::from_name(object.kind).is_some())
    {
        return Vec::new();
    }
    let mut broken = Vec::new();
    for document in yaml::read_with_placeholders(file.text, file.source.substitution, &|_| true) {
        let text = file.source.slice(document.span);
        let is_template =
            file.source.substitution >= Substitution::Expressions && yaml::template(text).is_some();
        if !file.strangers.contains(&document.index) || document.readable() || is_template {
            continue;
        }
        let alone = ParsedFile {
            documents: vec![document],
            template: None,
            strangers: BTreeSet::new(),
            patch_of: None,
            ..*file
        };
        let error = lint::find_syntax_errors(sources, std::iter::once(&alone))
            .into_iter()
            .find(|finding| finding.severity == Severity::Error);
        broken.extend(error.map(|error| BrokenDocument { text: text.to_owned(), error }));
    }
    broken
}
