//! Shows the findings of the last render in a buffer, which may have been edited since.

use std::collections::{BTreeMap, HashMap};

use lsp_types::Diagnostic;
use similar::ChangeTag;

use super::RenderedFolder;
use crate::base::line_diff::diff_lines;
use crate::base::source::Source;
use crate::lsp::features::{self, PositionEncoding};
use crate::lsp::uris::ClientDocuments;

impl RenderedFolder {
    /// Appends the findings in `buffer` that `diagnostics` lacks. Those on an edited line wait for the next render.
    pub(in crate::lsp) fn add_diagnostics(
        &self,
        buffer: &Source,
        encoding: PositionEncoding,
        diagnostics: &mut Vec<Diagnostic>,
    ) {
        for (findings, sources) in self.landscapes.iter().flat_map(|landscape| &landscape.findings)
        {
            let mut files = findings.iter().map(|finding| finding.place.file);
            let Some(file) = files.find(|file| sources.get(*file).path() == buffer.path()) else {
                continue;
            };
            let uris = ClientDocuments { open: BTreeMap::new(), versioned: false, sources };
            let lines = map_unchanged_lines(sources.get(file).text(), buffer.text());
            let known = diagnostics.len();
            for mut diagnostic in features::diagnostics(findings, file, sources, &uris, encoding) {
                let range = &mut diagnostic.range;
                let Some(&line) = lines.get(&range.start.line) else { continue };
                range.end.line = line + (range.end.line - range.start.line);
                range.start.line = line;
                if !diagnostics[..known]
                    .iter()
                    .any(|other| other.code == diagnostic.code && other.range.start.line == line)
                {
                    diagnostics.push(diagnostic);
                }
            }
        }
    }
}

/// Returns the new number of each line that is unchanged, by its old number.
fn map_unchanged_lines(old: &str, new: &str) -> HashMap<u32, u32> {
    // A finding can be at the very end.
    let [old, new] = [old, new].map(|text| Vec::from_iter(text.lines().chain([""])));
    let mut numbers = HashMap::new();
    let mut old_line = 0;
    let mut new_line = 0;
    for (tag, _) in diff_lines(&old, &new) {
        if tag == ChangeTag::Equal {
            numbers.insert(old_line, new_line);
        }
        old_line += u32::from(tag != ChangeTag::Insert);
        new_line += u32::from(tag != ChangeTag::Delete);
    }
    numbers
}
