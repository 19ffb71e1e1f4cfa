//! Searches for the shift of lines that removes a problem from a document's structure.

use std::collections::VecDeque;

use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;

use super::lines::{Line, Lines};
use super::structure::Structure;
use crate::lint::search_budget::{SearchBudget, Shift};

/// The distances that are tried, most common first.
const DISTANCES: [isize; 8] = [2, -2, 1, -1, 4, -4, 3, -3];
/// A syntax error within this many lines of the old one shows that a shift is wrong.
pub(super) const NEAR_LINES: usize = 3;

/// The irregularities that a shift far above a syntax error must remove to win against one next to it.
const DISTANCE_PENALTY: usize = 3;

/// A shift that removes a problem.
pub(super) struct Correction {
    pub shift: Shift,
    /// The path that the first line gets, if the schema knows it.
    pub path: Option<FieldPath>,
}

/// A document, with the corrections that were found so far.
pub(super) struct Search<'t> {
    pub lines: Lines<'t>,
    pub structure: Structure,
}

impl<'t> Search<'t> {
    pub(super) fn new(lines: Lines<'t>) -> Self {
        Self { structure: Structure::read(&lines, 0), lines }
    }

    /// Finds and applies the shift that removes the problem in the line `target`.
    /// Only an excerpt is searched, and the whole document confirms the result.
    pub(super) fn correct(&mut self, target: usize, budget: &SearchBudget) -> Option<Correction> {
        if !self.lines.get(target)?.starts_entry() {
            return None;
        }
        let mut suspects = self.list_suspects(target);
        suspects.extend(self.structure.syntax_error);
        let (excerpt, indices) = self.lines.excerpt(&suspects);
        let line = indices.binary_search(&target).ok()?;
        let (text, _) = excerpt.render();
        let bytes = text.len();
        let found =
            budget.find_shift(text, line, || Self::new(excerpt).find_shift(line, bytes, budget))?;
        let shift =
            Shift { lines: indices[found.lines.start]..indices[found.lines.end - 1] + 1, ..found };
        let lines = self.lines.shift(&shift)?;
        let structure = Structure::read(&lines, shift.lines.start);
        if !self.is_corrected(target, &shift, &structure) {
            return None;
        }
        *self = Self { lines, structure };
        Some(Correction { shift, path: self.structure.known_path.take() })
    }

    fn find_shift(&self, target: usize, bytes: usize, budget: &SearchBudget) -> Option<Shift> {
        let mut best: Option<(Shift, Structure)> = None;
        let mut shifts = VecDeque::from(self.list_shifts(target));
        while let Some(shift) = shifts.pop_front() {
            if !budget.charge_parse(bytes) {
                break;
            }
            let after = Structure::read(&self.lines.shift(&shift)?, shift.lines.start);
            // A block that is too far left takes the fields after it for its own.
            let lines = after.problems.iter().chain(&after.syntax_error);
            let first_problem = lines.filter(|line| **line > shift.lines.start).min();
            if let Some(end) = first_problem.filter(|line| shift.lines.contains(line))
                && shift.columns > 0
            {
                shifts.push_front(Shift { lines: shift.lines.start..*end, ..shift });
            }
            let is_better = best.as_ref().is_none_or(|(known, best)| {
                self.rank(target, &shift, &after) < self.rank(target, known, best)
            });
            if !is_better || !self.is_corrected(target, &shift, &after) {
                continue;
            }
            let is_clean =
                after.syntax_error.is_none() && after.problems.is_empty() && after.objects > 0;
            best = Some((shift, after));
            if is_clean {
                break;
            }
        }
        best.map(|(shift, _)| shift)
    }

    /// Lower is better. Helm values have no schema that rules out a shift, so the one wins that
    /// leaves the fewest different paths: `capabilities` belongs where the other entries have it.
    fn rank(&self, target: usize, shift: &Shift, after: &Structure) -> (bool, usize, usize) {
        let shifted = if after.objects == 0 { self.lines.shift(shift) } else { None };
        let irregularity = shifted.map_or(0, |lines| {
            lines.count_styles()
                + lines.count_nestings()
                + if shift.lines.start + 1 < target { DISTANCE_PENALTY } else { 0 }
        });
        (after.syntax_error.is_some(), after.problems.len(), irregularity)
    }

    /// Lists the lines whose indentation could cause a problem in `target`, most likely first.
    fn list_suspects(&self, target: usize) -> Vec<usize> {
        let mut symptoms = vec![target];
        if self.structure.syntax_error == Some(target) {
            // The parser may read on for a long time after a key at the wrong level.
            let problems = &self.structure.problems;
            symptoms.extend(problems.first());
            symptoms.extend(problems.iter().rev().take(NEAR_LINES));
        }
        let mut candidates = Vec::new();
        for symptom in symptoms {
            candidates.push(symptom);
            candidates.extend(symptom.checked_sub(1));
        }
        candidates.extend(self.lines.list_enclosing(target.saturating_sub(1)));
        let mut suspects = Vec::new();
        for index in candidates {
            let starts_entry = self.lines.get(index).is_some_and(Line::starts_entry);
            if starts_entry && !suspects.contains(&index) {
                suspects.push(index);
            }
        }
        suspects
    }

    /// Lists the shifts to try. Those that leave the most consistent indentation come first.
    fn list_shifts(&self, target: usize) -> Vec<Shift> {
        let suspects = self.list_suspects(target).into_iter();
        let blocks: Vec<_> = suspects.flat_map(|index| self.lines.list_blocks(index)).collect();
        let styles = self.lines.count_styles();
        let mut shifts = Vec::new();
        for columns in DISTANCES {
            for lines in &blocks {
                let shift = Shift { lines: lines.clone(), columns };
                let after = self.lines.shift(&shift).map(|shifted| shifted.count_styles());
                if let Some(after) = after.filter(|after| *after <= styles.max(2)) {
                    shifts.push((after, shift));
                }
            }
        }
        shifts.stable_sort_by_key(|(styles, _)| *styles);
        shifts.into_iter().map(|(_, shift)| shift).collect()
    }

    /// Whether a shift removes the problem in `target` without causing another one.
    fn is_corrected(&self, target: usize, shift: &Shift, after: &Structure) -> bool {
        let before = &self.structure;
        let is_syntax_error = before.syntax_error == Some(target);
        let last_read = before.syntax_error.map(|line| line.max(shift.lines.end) + NEAR_LINES);
        let parses = after.syntax_error.is_none_or(|line| {
            // What follows a syntax error was not read before, so it may have mistakes of its own.
            let is_uncovered = last_read.is_some_and(|last| line > last);
            is_uncovered || !is_syntax_error && before.syntax_error == Some(line)
        });
        let is_unrelated = |line: &usize| {
            let is_old =
                before.problems.contains(line) && ![target, shift.lines.start].contains(line);
            is_old || before.syntax_error.is_some_and(|error| *line > error)
        };
        let has_place = after.known_path.is_some() || is_syntax_error;
        parses
            && has_place
            && after.objects >= before.objects
            && after.problems.iter().all(is_unrelated)
    }
}
