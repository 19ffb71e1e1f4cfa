//! Finds the errors that an edit introduces.

use std::collections::HashMap;

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::config::{Operation, Settings};
use cpcap_base::finding::Finding;
use cpcap_base::source::{FileId, Sources};

use crate::suppress::anchor_findings;

use super::{LintOutcome, LintRequest};

/// Lints `new` as an update of the `files` that `is_replaced` selects, with the others as context.
/// Sets the findings' anchors. Warnings and notes may be missing.
pub fn lint_as_update(
    sources: &Sources,
    files: &[ParsedFile<'_>],
    new: &[&ParsedFile<'_>],
    is_replaced: impl Fn(FileId) -> bool,
    settings: &Settings,
) -> LintOutcome {
    let settings = Settings { operation: Operation::Update, silences: false, ..settings.clone() };
    let (old, others): (Vec<&ParsedFile<'_>>, Vec<&ParsedFile<'_>>) =
        files.iter().partition(|file| is_replaced(file.file));
    let request = LintRequest::new(sources, new, &others, &settings).updating(&old);
    let mut outcome = request.for_errors().run();
    let files = new.iter().chain(&others).chain(&old);
    anchor_findings(&mut outcome.findings, files.copied());
    outcome
}

/// The errors in `after` that have no counterpart with the same rule and anchor in `before`.
pub fn introduced_errors(before: &[Finding], after: Vec<Finding>) -> Vec<Finding> {
    let key = |finding: &Finding| (finding.rule, finding.anchor.clone());
    let mut counts: HashMap<(&str, String), usize> = HashMap::new();
    for error in before {
        *counts.entry(key(error)).or_default() += 1;
    }
    let is_new = |error: &Finding| match counts.get_mut(&key(error)) {
        Some(left) if *left > 0 => {
            *left -= 1;
            false
        }
        _ => true,
    };
    after.into_iter().filter(is_new).collect()
}
