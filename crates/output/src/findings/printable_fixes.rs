//! Selects the fixes that a report may print. A fix that moves or rewrites a value repeats it.

use std::collections::HashMap;

use cpcap_base::finding::{Edit, Finding, Fix};
use cpcap_base::secrets::{Secrecy, SecretSpans, ValueContext, find_unknown_values};
use cpcap_base::source::{FileId, Source, Sources};

#[derive(Default)]
pub(super) struct PrintableFixes {
    secrets: HashMap<FileId, SecretSpans>,
}

impl PrintableFixes {
    /// Returns the fix of a finding, unless its text may have a secret.
    pub(super) fn select<'f>(
        &mut self,
        finding: &'f Finding,
        sources: &Sources,
    ) -> Option<&'f Fix> {
        let fix = finding.fix.as_ref()?;
        let source = sources.get(finding.place.file);
        let known = sources.find_known_secrets(finding.place.file);
        let is_inserted = |word: &str| fix.edits.iter().any(|edit| edit.text.contains(word));
        let has_secret = |edit: &Edit| {
            let words = source.slice(edit.span).split(|c: char| !c.is_alphanumeric());
            let is_repeated = words.filter(|word| !word.is_empty()).any(is_inserted);
            let find_secrets = || SecretSpans::find(source.text());
            ValueContext::default().classify(&edit.text) != Secrecy::Public
                || known.occur_in(&edit.text)
                || is_repeated && {
                    let secrets =
                        self.secrets.entry(finding.place.file).or_insert_with(find_secrets);
                    secrets.overlap(edit.span.range()) || repeats_unknown_value(source, edit)
                }
        };
        (!fix.edits.iter().any(has_secret)).then_some(fix)
    }
}

/// Whether an edit moves a value that an excerpt would hide, as it does if it indents a section.
fn repeats_unknown_value(source: &Source, edit: &Edit) -> bool {
    let kind = source.classify_for_excerpts();
    let replaced = edit.span.range();
    (source.line_index(edit.span.start)..=source.line_index(edit.span.end)).any(|line| {
        let values = find_unknown_values(source.text(), source.line_span(line).range(), kind);
        // A value at the start of the edit is its subject.
        values
            .into_iter()
            .filter(|value| replaced.start + 1 < value.start && value.end <= replaced.end)
            .any(|value| source.text().get(value).is_some_and(|value| edit.text.contains(value)))
    })
}
