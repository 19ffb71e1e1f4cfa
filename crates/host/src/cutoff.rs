//! Stops the programs that one thread runs, when their results are no longer wanted.

use std::cell::RefCell;

type Condition = Box<dyn Fn() -> bool>;

thread_local! {
    static CONDITION: RefCell<Option<Condition>> = const { RefCell::new(None) };
}

/// Runs `work`. Once `is_over` holds, its current program is killed and no other is started.
pub fn with_cutoff<T>(is_over: Condition, work: impl FnOnce() -> T) -> T {
    let outer = CONDITION.replace(Some(is_over));
    let result = work();
    CONDITION.set(outer);
    result
}

pub fn is_cut_off() -> bool {
    CONDITION.with_borrow(|condition| condition.as_ref().is_some_and(|is_over| is_over()))
}
