//! Shows the findings of the last render in a buffer, which may have been edited since.

use std::collections::BTreeMap;

use cpcap_analysis::source_map::compare_sources;
use cpcap_base::line_diff::follow_line;
use cpcap_base::source::Source;
use lsp_types::Diagnostic;

use super::RenderedFolder;
use crate::features::{self, PositionEncoding};
use crate::uris::ClientDocuments;

impl RenderedFolder {
    /// Appends the findings in `buffer` that `diagnostics` lacks. Those on an edited line wait for the next render.
    pub(crate) fn add_diagnostics(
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
            let uris = ClientDocuments {
                open: BTreeMap::new(),
                versioned: false,
                sources,
                rendered_inputs: &self.inputs,
            };
            let hunks = compare_sources(sources.get(file), buffer);
            let known = diagnostics.len();
            for mut diagnostic in features::diagnostics(findings, file, sources, &uris, encoding) {
                let range = &mut diagnostic.range;
                let line = follow_line(&hunks, range.start.line as usize);
                let Some(Ok(line)) = line.map(u32::try_from) else { continue };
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
