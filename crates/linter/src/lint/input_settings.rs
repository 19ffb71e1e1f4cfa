//! Applies the overrides and baseline entries that name an input of a renderer to the findings in its output.

use std::collections::HashMap;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_analysis::probes::markers::identify_object;
use cpcap_analysis::source_map::SourceMap;
use cpcap_base::config::RuleSelection;
use cpcap_base::config::baseline::{Baseline, BaselineEntry};
use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Place, Sources, Span};

use super::inputs::parse_inputs;
use crate::suppress::build_anchor;

/// Records the origins of the findings that an override may apply to. Finding one can take a render.
pub fn record_origin_files(findings: &mut [Finding], selection: &RuleSelection, sources: &Sources) {
    let map = SourceMap::new(sources);
    for finding in findings {
        if let Some(inputs) = sources.get(finding.place.file).rendered_from()
            && selection.has_override(finding, inputs)
        {
            finding.origin_files =
                map.list_origins(finding).iter().map(|place| place.file).collect();
        }
    }
}

/// The entries of a baseline that were written for a base, patch or template as it is.
pub(super) struct InputBaseline<'s> {
    baseline: &'s Baseline,
    sources: &'s Sources,
    map: SourceMap<'s>,
    parsed: HashMap<FileId, ParsedFile<'s>>,
    /// The uses of each entry in each rendered object. One base can become several objects.
    uses: HashMap<(usize, FileId), u64>,
}

impl<'s> InputBaseline<'s> {
    pub(super) fn new(baseline: &'s Baseline, sources: &'s Sources) -> Self {
        let map = SourceMap::new(sources);
        Self { baseline, sources, map, parsed: HashMap::new(), uses: HashMap::new() }
    }

    /// Returns the number of findings that it has removed.
    pub(super) fn remove_accepted(&mut self, findings: &mut Vec<Finding>) -> usize {
        let before = findings.len();
        findings.retain(|finding| !self.accept(finding));
        before - findings.len()
    }

    fn accept(&mut self, finding: &Finding) -> bool {
        let Some(inputs) = self.sources.get(finding.place.file).rendered_from() else {
            return false;
        };
        let baseline = self.baseline;
        let mut origins = None;
        for (position, (entry, (count, _))) in baseline.accepted.iter().enumerate() {
            let names_entry = |file: &FileId| baseline.names.get(file) == Some(&entry.file);
            if entry.rule != finding.rule
                || entry.kind != finding.subject.kind()
                || !inputs.iter().any(names_entry)
            {
                continue;
            }
            let origins = origins.get_or_insert_with(|| self.map.list_origins(finding));
            let mut places = origins.iter().filter(|place| names_entry(&place.file));
            if places.any(|place| self.describes(entry, finding, *place)) {
                let uses = self.uses.entry((position, finding.place.file)).or_default();
                if *uses < *count {
                    *uses += 1;
                    return true;
                }
            }
        }
        false
    }

    /// Whether an entry is about the object and the place of a finding, as rendered or as written.
    fn describes(&mut self, entry: &BaselineEntry, finding: &Finding, origin: Place) -> bool {
        let file = self
            .parsed
            .entry(origin.file)
            .or_insert_with(|| parse_inputs(self.sources, [origin.file].into_iter()).remove(0));
        let subject = &finding.subject;
        let rendered =
            [&subject.namespace, &subject.name].map(|part| part.as_deref().unwrap_or(""));
        let document = file.document_at(origin.span.start);
        let written = document.and_then(|document| identify_object(&document.tree));
        let is_object = rendered == [&entry.namespace, &entry.name]
            || written.is_some_and(|[_, namespace, name]| {
                namespace == entry.namespace && name == entry.name
            });
        // A renderer chooses its own quotes.
        let unquote = |anchor: &str| anchor.replace(['"', '\''], "");
        is_object
            && (unquote(&entry.at) == unquote(&finding.anchor)
                || list_marked_spans(file, origin.span)
                    .into_iter()
                    .any(|span| entry.at == build_anchor(file, span)))
    }
}

/// Lists what a finding may mark in a file that is read as it is. A key also stands for its map, and for its value.
fn list_marked_spans(file: &ParsedFile<'_>, origin: Span) -> Vec<Span> {
    let mut spans = vec![origin];
    let Some(document) = file.document_at(origin.start) else { return spans };
    let tree = &document.tree;
    for node in tree.ids() {
        for &(key, value) in tree.written_pairs(node) {
            if tree.span(key) == origin {
                spans.extend([tree.span(node), tree.span(value)]);
            }
        }
    }
    spans
}
