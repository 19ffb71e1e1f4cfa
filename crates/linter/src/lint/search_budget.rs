//! Limits the work that one command spends on explaining its findings.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;
use std::ops::Range;

/// The number of bytes that the trials may lint.
pub(super) const TRIAL_BYTES: usize = 16 << 20;

/// The number of bytes that the searches for shifted lines may parse.
const PARSED_BYTES: usize = 8 << 20;

/// Parsing a short text still counts as this many bytes.
const MIN_PARSE_COST: usize = 4 << 10;

/// Moves consecutive lines to the right, or with negative `columns` to the left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shift {
    pub lines: Range<usize>,
    pub columns: isize,
}

/// What the runs of one command have spent, and the results that they need not search for again.
#[derive(Default)]
pub struct SearchBudget {
    linted: Cell<usize>,
    parsed: Cell<usize>,
    /// By the text that was searched, and the line of the problem.
    shifts: RefCell<HashMap<(String, usize), Option<Shift>>>,
}

impl SearchBudget {
    pub(super) fn can_lint(&self, bytes: usize) -> bool {
        self.linted.get() + bytes <= TRIAL_BYTES
    }

    pub(super) fn charge_lint(&self, bytes: usize) {
        self.linted.set(self.linted.get() + bytes);
    }

    /// Returns `false` if there is too little left to parse `bytes`.
    pub(super) fn charge_parse(&self, bytes: usize) -> bool {
        let total = self.parsed.get() + bytes.max(MIN_PARSE_COST);
        if total > PARSED_BYTES {
            return false;
        }
        self.parsed.set(total);
        true
    }

    /// Runs `search`, unless it has already run for this line of this text.
    pub(super) fn find_shift(
        &self,
        text: String,
        line: usize,
        search: impl FnOnce() -> Option<Shift>,
    ) -> Option<Shift> {
        let key = (text, line);
        if let Some(known) = self.shifts.borrow().get(&key) {
            return known.clone();
        }
        if !self.charge_parse(key.0.len()) {
            return None;
        }
        let shift = search();
        self.shifts.borrow_mut().insert(key, shift.clone());
        shift
    }
}
