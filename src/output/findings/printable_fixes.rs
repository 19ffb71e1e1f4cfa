//! Selects the fixes that a report may print. A fix that moves or rewrites a value repeats it.

use std::collections::HashMap;

use crate::base::finding::{Edit, Finding, Fix};
use crate::base::secrets::{LineSecrecy, Secrecy, SecretSpans, ValueContext};
use crate::base::source::{FileId, Sources};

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
        let is_inserted = |word: &str| fix.edits.iter().any(|edit| edit.text.contains(word));
        let has_secret = |edit: &Edit| {
            let words = source.slice(edit.span).split(|c: char| !c.is_alphanumeric());
            let is_repeated = words.filter(|word| !word.is_empty()).any(is_inserted);
            let find_secrets = || SecretSpans::find(source.text(), false);
            ValueContext::default().classify(&edit.text) != Secrecy::Public
                || is_repeated && {
                    let secrets =
                        self.secrets.entry(finding.place.file).or_insert_with(find_secrets);
                    secrets.classify(edit.span.range()) == LineSecrecy::Secret
                }
        };
        (!fix.edits.iter().any(has_secret)).then_some(fix)
    }
}
