//! Decides how many trials one run gets from the command's budget.

use crate::lint::search_budget::{SearchBudget, TRIAL_BYTES};
/// Wording a finding takes about as long as linting this many bytes.
const FINDING_BYTES: usize = 4 << 10;
/// The number of trials for a very large input, and for a small one.
const MIN_TRIALS: usize = 3;
const MAX_TRIALS: usize = 24;

pub(super) struct Budget<'a> {
    shared: &'a SearchBudget,

    /// The size of the input.
    bytes: usize,

    trials: usize,
    /// Whether one trial has cost the whole budget in findings, and has removed hardly any of them.
    is_futile: bool,
}

impl<'a> Budget<'a> {
    pub(super) fn new(bytes: usize, shared: &'a SearchBudget) -> Self {
        Self { shared, bytes, trials: 0, is_futile: false }
    }

    pub(super) fn allows_trial(&self) -> bool {
        let is_affordable = self.trials < MAX_TRIALS && self.shared.can_lint(self.bytes);
        !self.is_futile && (self.trials < MIN_TRIALS || is_affordable)
    }

    /// Records a trial that has left `remaining` findings, of an input that has `original` ones.
    pub(super) fn charge(&mut self, remaining: usize, original: usize) {
        let wording = remaining * FINDING_BYTES;
        self.trials += 1;
        self.shared.charge_lint(self.bytes + wording);
        self.is_futile = wording > TRIAL_BYTES && remaining + self.trials >= original;
    }
}

#[cfg(test)]
mod tests {
    use super::{Budget, SearchBudget};

    /// Counts the trials for an input in which each trial leaves `remaining` findings.
    fn count_trials(bytes: usize, remaining: usize, original: usize) -> usize {
        let shared = SearchBudget::default();
        let mut budget = Budget::new(bytes, &shared);
        while budget.allows_trial() {
            budget.charge(remaining, original);
        }
        budget.trials
    }

    #[test]
    fn large_inputs_and_many_findings_get_fewer_trials() {
        assert_eq!(count_trials(10_000, 9, 10), 24);
        assert_eq!(count_trials(50 << 20, 9, 10), 3);
        assert_eq!(count_trials(10_000, 1_999, 2_000), 3);
        assert_eq!(count_trials(10_000, 10_000, 20_000), 3);
        assert_eq!(count_trials(10_000, 19_999, 20_000), 1);
    }
}
