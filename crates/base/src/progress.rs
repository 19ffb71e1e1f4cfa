//! Records which step a command is in, and how far it is. `host::status_line` shows that.
//!
//! Only the thread that called [`start_recording`] records steps, so a library call records nothing.

use std::cell::Cell;
use std::fmt::Display;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The innermost step is the last. They are global because the terminal is.
static STEPS: Mutex<Vec<StepState>> = Mutex::new(Vec::new());

thread_local! {
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
}

struct StepState {
    name: String,
    count: Count,
    /// Whether the step sets `count` itself. Otherwise, its parallel tasks are counted.
    has_own_count: bool,
    /// Whether this names the landscape of the other steps.
    is_landscape: bool,
}

impl StepState {
    fn describe(&self) -> String {
        let name = &self.name;
        match self.count {
            Count::Of(started, total) if total > 1 => format!("{name} ({started} of {total})"),
            Count::Objects(count) => format!("{name} ({count} objects)"),
            Count::Renders(count @ 1..) => format!("{name} (render {count})"),
            Count::Unknown | Count::Of(..) | Count::Renders(_) => name.clone(),
        }
    }
}

#[derive(Clone, Copy)]
pub enum Count {
    Unknown,
    /// How many were started, and the total.
    Of(usize, usize),
    /// The total is not known.
    Objects(usize),
    /// How often [`count_render`] was called. The step hides those inside it, which only repeat.
    Renders(usize),
}

fn lock_steps() -> MutexGuard<'static, Vec<StepState>> {
    STEPS.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn start_recording() {
    IS_RECORDING.set(true);
}

/// Describes the innermost step, as in `rendering live (3 of 8)`, after its landscape.
pub fn describe_step() -> Option<String> {
    let steps = lock_steps();
    let repeating = steps.iter().find(|state| matches!(state.count, Count::Renders(_)));
    let step = repeating.or_else(|| steps.iter().rfind(|state| !state.is_landscape))?.describe();
    Some(match steps.iter().rfind(|state| state.is_landscape) {
        Some(landscape) => format!("{}: {step}", landscape.describe()),
        None => step,
    })
}

/// A step that lasts until it is dropped.
#[must_use]
pub struct Step {
    /// The index into [`STEPS`], if it is recorded.
    index: Option<usize>,
}

impl Step {
    pub fn start(name: impl Display) -> Self {
        Self::record(&name, false)
    }

    /// Attributes the following steps to the landscape at `index`, if there are several.
    pub fn enter_landscape(name: Option<&str>, index: usize, total: usize) -> Self {
        let name = match name {
            Some(name) if total > 1 => name,
            _ => return Self { index: None },
        };
        let step = Self::record(&name, true);
        step.set_count(Count::Of(index + 1, total));
        step
    }

    fn record(name: &dyn Display, is_landscape: bool) -> Self {
        let index = IS_RECORDING.get().then(|| {
            let mut steps = lock_steps();
            let name = name.to_string();
            let count = Count::Unknown;
            steps.push(StepState { name, count, has_own_count: false, is_landscape });
            steps.len() - 1
        });
        Self { index }
    }

    /// Starts the step at `index` in a series of `total`.
    pub fn start_nth(name: impl Display, index: usize, total: usize) -> Self {
        let step = Self::start(name);
        step.set_count(Count::Of(index + 1, total));
        step
    }

    pub fn set_count(&self, count: Count) {
        if let Some(index) = self.index
            && let Some(state) = lock_steps().get_mut(index)
        {
            state.count = count;
            state.has_own_count = true;
        }
    }
}

impl Drop for Step {
    fn drop(&mut self) {
        if let Some(index) = self.index {
            lock_steps().truncate(index);
        }
    }
}

/// Records that a renderer starts.
pub fn count_render() {
    for state in lock_steps().iter_mut() {
        if let Count::Renders(count) = &mut state.count {
            *count += 1;
        }
    }
}

/// Counts parallel tasks for the innermost step.
pub(super) fn count_tasks(count: Count) {
    if IS_RECORDING.get()
        && let Some(state) = lock_steps().last_mut().filter(|state| !state.has_own_count)
    {
        state.count = count;
    }
}

/// Runs one of many tasks, whose own steps would pass too quickly to read.
pub(super) fn without_steps(task: &mut dyn FnMut()) {
    let was_recording = IS_RECORDING.replace(false);
    task();
    IS_RECORDING.set(was_recording);
}

#[cfg(test)]
mod tests {
    use super::{Count, Step, count_render, describe_step, start_recording};
    use crate::threads::map_batches;

    #[test]
    fn the_innermost_step_is_described_with_its_count() {
        drop(Step::start("not recorded"));
        start_recording();
        let outer = Step::start_nth("rendering live", 2, 8);
        let describe_tasks = || {
            let describe = |_: &[u8]| {
                let _step = Step::start("inside a task");
                describe_step().unwrap()
            };
            map_batches(&[0; 5], 1, 2, describe)
        };
        assert_eq!(describe_tasks(), ["rendering live (3 of 8)"; 3]);
        let inner = Step::start("parsing");
        assert_eq!(describe_tasks(), ["parsing (2 of 5)", "parsing (4 of 5)", "parsing (5 of 5)"]);
        assert_eq!(describe_step().unwrap(), "parsing");
        inner.set_count(Count::Objects(7));
        assert_eq!(describe_step().unwrap(), "parsing (7 objects)");
        let landscape = Step::enter_landscape(Some("dev"), 0, 2);
        assert_eq!(describe_step().unwrap(), "dev (1 of 2): parsing (7 objects)");
        drop(landscape);
        inner.set_count(Count::Renders(0));
        let repeated = Step::start("rendering dev");
        count_render();
        assert_eq!(describe_step().unwrap(), "parsing (render 1)");
        drop(repeated);
        drop(inner);
        assert_eq!(describe_step().unwrap(), "rendering live (3 of 8)");
        drop(outer);
        assert_eq!(describe_step(), None);
    }
}
