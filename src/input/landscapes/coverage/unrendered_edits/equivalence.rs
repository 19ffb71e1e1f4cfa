//! Tells a refactoring from an edit that nothing reads. Both leave the output as it is.

use std::collections::HashSet;

use super::{Edit, EditAnalysis};
use crate::input::landscapes::files::hunks::{Hunk, Replacement, is_control_line, words};
use crate::input::landscapes::files::value_lines::ValueLine;
use crate::input::landscapes::loading::probe_monitor::ProbeOutcome;

impl EditAnalysis<'_, '_> {
    /// Whether the lines of an edit without effect do reach an object.
    pub(super) fn is_equivalent(&mut self, edit: &Edit) -> bool {
        edit.hunks.iter().all(|hunk| {
            if self.inputs[edit.input].is_template {
                self.rewrites_used_lines(edit.input, hunk)
            } else {
                self.removes_redundant_values(edit.input, hunk)
            }
        })
    }

    /// A removed value was redundant if another value in its place would change an object.
    fn removes_redundant_values(&mut self, input: usize, hunk: &Hunk) -> bool {
        let change = &self.inputs[input].change;
        let values: Vec<_> = change
            .old
            .indices(hunk.old.clone())
            .filter_map(|index| Some((index, ValueLine::parse(&change.old.code[index])?)))
            .collect();
        // A file or section that loses its last key is left as an empty map.
        change.new.indices(hunk.new.clone()).all(|index| change.new.code[index].ends_with("{}"))
            && !values.is_empty()
            && values.iter().all(|(index, line)| {
                let mut lines = change.old.raw[hunk.old.clone()].to_vec();
                lines[index - hunk.old.start] = line.with_other_value();
                let restored = Replacement { lines: hunk.new.clone(), text: lines.concat() };
                has_effect(self.replace(&[(input, restored)]))
            })
    }

    /// The output must depend on each new line, and on each new word in it, such as a fallback value.
    fn rewrites_used_lines(&mut self, input: usize, hunk: &Hunk) -> bool {
        let change = &self.inputs[input].change;
        let old_lines = &change.old.code[hunk.old.clone()];
        let known: HashSet<_> = old_lines.iter().flat_map(|line| words(line)).collect();
        let was_constant = !old_lines.iter().any(|line| line.contains("{{"));
        let mut has_output = false;
        for index in change.new.indices(hunk.new.clone()) {
            let line = &change.new.code[index];
            if !is_control_line(line) {
                if !has_effect(self.replace_line(input, index, String::new())) {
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
                if !has_effect(self.replace_line(input, index, format!("{before}1{after}\n"))) {
                    return false;
                }
            }
        }
        has_output
    }
}

fn has_effect(outcome: ProbeOutcome) -> bool {
    matches!(outcome, ProbeOutcome::Different | ProbeOutcome::Broken)
}
