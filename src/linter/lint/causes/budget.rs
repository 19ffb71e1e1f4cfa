//! Limits the time that the trials of one run take.

/// The number of bytes that the trials of one run may lint.
const TRIAL_BYTES: usize = 16 << 20;
/// Wording a finding takes about as long as linting this many bytes.
const FINDING_BYTES: usize = 4 << 10;
/// The number of trials for a very large input, and for a small one.
const MIN_TRIALS: usize = 3;
const MAX_TRIALS: usize = 24;

pub(super) struct Budget {
    /// The size of the input.
    bytes: usize,
    spent: usize,
    trials: usize,
    /// Whether one trial has cost the whole budget in findings, and has removed hardly any of them.
    is_futile: bool,
}

impl Budget {
    pub(super) fn new(bytes: usize) -> Self {
        Self { bytes, spent: 0, trials: 0, is_futile: false }
    }

    pub(super) fn allows_trial(&self) -> bool {
        let is_affordable = self.trials < MAX_TRIALS && self.spent + self.bytes <= TRIAL_BYTES;
        !self.is_futile && (self.trials < MIN_TRIALS || is_affordable)
    }

    /// Records a trial that has left `remaining` findings, of an input that has `original` ones.
    pub(super) fn charge(&mut self, remaining: usize, original: usize) {
        let wording = remaining * FINDING_BYTES;
        self.trials += 1;
        self.spent += self.bytes + wording;
        self.is_futile = wording > TRIAL_BYTES && remaining + self.trials >= original;
    }
}

#[cfg(test)]
mod tests {
    use super::Budget;

    /// Counts the trials for an input in which each trial leaves `remaining` findings.
    fn count_trials(bytes: usize, remaining: usize, original: usize) -> usize {
        let mut budget = Budget::new(bytes);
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
