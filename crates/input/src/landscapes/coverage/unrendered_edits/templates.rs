//! Examines the hunks of a template.

use std::collections::HashSet;

use cpcap_analysis::probes::outcome::Outcome;
use cpcap_base::line_diff::Hunk;

use super::EditAnalysis;
use super::edit::{Edit, EditScope, Patch};
use crate::landscapes::files::hunks::{Replacement, TextChange, is_control_line, words};

/// Limits the branches that are tested separately in a hunk that has an effect.
const MAX_BRANCHES: usize = 20;

impl EditAnalysis<'_, '_> {
    /// The two ends of a block can only be undone together. Returns the `required` hunks of a
    /// template as one edit, if that has no effect.
    pub(super) fn join_unused_block<'i>(&mut self, required: &[Edit<'i>]) -> Option<Edit<'i>> {
        let [first, others @ ..] = required else { return None };
        let mut block = first.clone();
        for other in others {
            match (&mut block.scope, &other.scope) {
                (EditScope::Lines(_, all), EditScope::Lines(_, hunks)) => {
                    all.extend_from_slice(hunks);
                }
                _ => return None,
            }
        }
        (!others.is_empty() && self.revert(&[&block]) == Outcome::Same).then_some(block)
    }

    /// Tests the branches that hunks add, which their other lines can hide.
    pub(super) fn find_unused_branches<'i>(
        &mut self,
        input: usize,
        change: &'i TextChange,
        hunks: &[Hunk],
    ) -> Vec<Edit<'i>> {
        let lines = &change.new;
        let mut unused = Vec::new();
        for hunk in hunks {
            let indices: Vec<usize> = lines.indices(hunk.new.clone()).collect();
            let is_boundary =
                |index: &usize| is_control_line(&lines.code[*index]) || lines.code[*index] == "---";
            let branches = indices.split(is_boundary);
            let branches = branches.filter(|branch| (1..indices.len()).contains(&branch.len()));
            for branch in branches.take(MAX_BRANCHES) {
                let added = Hunk { old: 0..0, new: branch[0]..branch[branch.len() - 1] + 1 };
                let part = Edit { input, scope: EditScope::Lines(change, vec![added]) };
                if self.revert(&[&part]) == Outcome::Same {
                    unused.push(part);
                }
            }
        }
        unused
    }

    /// Tells a refactoring from an edit that nothing reads. The output must depend on each new line,
    /// and on each new word in it, such as a fallback value.
    pub(super) fn rewrites_used_lines(
        &mut self,
        input: usize,
        change: &TextChange,
        hunk: &Hunk,
    ) -> bool {
        let old_lines = &change.old.code[hunk.old.clone()];
        let known: HashSet<_> = old_lines.iter().flat_map(|line| words(line)).collect();
        let was_constant = !old_lines.iter().any(|line| line.contains("{{"));
        let mut has_output = false;
        for index in change.new.indices(hunk.new.clone()) {
            let line = &change.new.code[index];
            if !is_control_line(line) {
                if !self.replace_line(input, index, String::new()).has_effect() {
                    return false;
                }
                has_output = true;
            }
            for word in words(line).filter(|word| !known.contains(word)) {
                // A constant may become the fallback of a value that nothing sets yet.
                if was_constant && line.contains(&format!(".{word}")) {
                    continue;
                }
                let start = word.as_ptr().addr() - line.as_ptr().addr();
                let (before, after) = line.split_at(start + word.len());
                // The message of `required` is never part of the output.
                if before.rsplit_once('"').is_some_and(|(code, _)| code.ends_with("required ")) {
                    continue;
                }
                if !self.replace_line(input, index, format!("{before}1{after}\n")).has_effect() {
                    return false;
                }
            }
        }
        has_output
    }

    fn replace_line(&mut self, input: usize, line: usize, text: String) -> Outcome {
        self.probe(&[(input, Patch::Lines(Replacement { lines: line..line + 1, text }))])
    }
}
