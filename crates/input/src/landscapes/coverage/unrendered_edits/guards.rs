//! Finds the condition that keeps an edited part of a template from being rendered.

use std::collections::HashMap;

use cpcap_analysis::probes::outcome::Outcome;
use cpcap_analysis::template_outline::{TemplateBranch, TemplateOutline};

use super::EditAnalysis;
use super::edit::{Edit, Patch};
use crate::landscapes::coverage::edited_inputs::InputChange;
use crate::landscapes::files::hunks::Replacement;

/// Limits the branches of one template that are tested, because each takes a render.
const MAX_TESTED_BRANCHES: usize = 8;

/// The condition of a branch that no source takes.
#[derive(PartialEq)]
pub(super) struct Guard {
    /// Counted from 1.
    pub line: usize,
    pub values: Vec<String>,
}

impl EditAnalysis<'_, '_> {
    /// Returns the outermost untaken branch around each of the `ineffective` edits to one input.
    pub(super) fn find_guards(&mut self, input: usize, ineffective: &[Edit<'_>]) -> Vec<Guard> {
        let mut guards = Vec::new();
        let InputChange::Template(change) = &self.inputs[input].change else {
            return guards;
        };
        let lines = &change.new.raw;
        let text = lines.concat();
        let branches = TemplateOutline::read(&text).branches;
        let find_offset = |line: usize| lines.iter().take(line).map(String::len).sum::<usize>();
        let mut tested = HashMap::new();
        for edited in ineffective.iter().filter(|edit| edit.input == input).flat_map(Edit::lines) {
            let start = find_offset(edited.start);
            let end = find_offset(edited.end);
            let mut overlapping = branches
                .iter()
                .filter(|branch| branch.body.start <= end && start <= branch.body.end);
            let untaken = overlapping.find(|branch| {
                let may_test = tested.len() < MAX_TESTED_BRANCHES;
                *tested
                    .entry(branch.body.start)
                    .or_insert_with(|| may_test && self.is_untaken(input, lines, branch))
            });
            if let Some(TemplateBranch { guard, .. }) = untaken {
                let line = text[..guard.offset].matches('\n').count() + 1;
                let guard = Guard { line, values: guard.values.clone() };
                if !guards.contains(&guard) {
                    guards.push(guard);
                }
            }
        }
        guards
    }

    /// A branch is not taken if the chart still renders with `fail` in it.
    fn is_untaken(&mut self, input: usize, lines: &[String], branch: &TemplateBranch) -> bool {
        let mut text = lines.concat();
        text.insert_str(branch.body.start, r#"{{ fail "taken" }}"#);
        let patch = Patch::Lines(Replacement { lines: 0..lines.len(), text });
        self.probe(&[(input, patch)]) == Outcome::Same
    }
}
