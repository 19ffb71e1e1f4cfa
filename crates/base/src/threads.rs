//! A parallel map with deterministic output order.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{LazyLock, Mutex, PoisonError};

use crate::progress::{self, Count};

pub const MOST: usize = 4;

static CORES: LazyLock<usize> =
    LazyLock::new(|| std::thread::available_parallelism().map_or(MOST, usize::from));

/// Maps `items` on up to `threads` threads, which take `batch` items at a time. After each of its
/// own batches, the calling thread reports overall progress to `report_progress`.
pub fn parallel_map<'i, T: Sync, R: Send>(
    items: &'i [T],
    threads: usize,
    batch: usize,
    work: impl Fn(&'i [T]) -> R + Sync,
    report_progress: &mut dyn FnMut(usize, usize),
) -> Vec<R> {
    let batch = batch.max(1);
    let mut slots = Vec::new();
    slots.resize_with(items.len().div_ceil(batch), || Mutex::new(None));
    let fill_slot = |index: usize| {
        let rest = &items[index * batch..];
        let result = work(&rest[..batch.min(rest.len())]);
        *slots[index].lock().unwrap_or_else(PoisonError::into_inner) = Some(result);
    };
    run_batches(items.len(), batch, threads, &fill_slot, report_progress);
    let mut results = Vec::with_capacity(slots.len());
    for slot in slots {
        if let Ok(Some(result)) = slot.into_inner() {
            results.push(result);
        }
    }
    results
}

/// Calls `task` with the index of each batch of `total` items. It is not generic, so that the code
/// for threads is compiled once.
fn run_batches(
    total: usize,
    batch: usize,
    threads: usize,
    task: &(dyn Fn(usize) + Sync),
    report_progress: &mut dyn FnMut(usize, usize),
) {
    let count = total.div_ceil(batch);
    let next = AtomicUsize::new(0);
    let count_started = || (next.load(Ordering::Relaxed) * batch).min(total);
    let run = |report_progress: &mut dyn FnMut(usize, usize)| {
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            if index >= count {
                return;
            }
            progress::count_tasks(Count::Of(count_started(), total));
            progress::without_steps(&mut || task(index));
            report_progress(count_started(), total);
        }
    };
    std::thread::scope(|scope| {
        let others: Vec<_> = (1..threads.min(count))
            .take_while(|index| *index < *CORES)
            // If a thread cannot be started, the existing ones do its work.
            .map_while(|_| {
                std::thread::Builder::new().spawn_scoped(scope, || run(&mut |_, _| {})).ok()
            })
            .collect();
        run(report_progress);
        for other in others {
            // Propagate panics, as single-threaded code would.
            other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        }
    });
    progress::count_tasks(Count::Unknown);
}

/// Like [`parallel_map`], without a callback.
pub fn map_batches<'i, T: Sync, R: Send>(
    items: &'i [T],
    threads: usize,
    batch: usize,
    work: impl Fn(&'i [T]) -> R + Sync,
) -> Vec<R> {
    parallel_map(items, threads, batch, work, &mut |_, _| {})
}

/// Like [`map_batches`], with one result per item.
pub fn map_each<'i, T: Sync, R: Send>(
    items: &'i [T],
    batch: usize,
    work: impl Fn(&'i T) -> R + Sync,
) -> Vec<R> {
    let map_batch = |items: &'i [T]| items.iter().map(&work).collect::<Vec<_>>();
    let mut results = Vec::with_capacity(items.len());
    for mut batch in map_batches(items, MOST, batch, map_batch) {
        results.append(&mut batch);
    }
    results
}

/// Locks a cache. A panic leaves it usable, because each entry is added in one step.
pub fn lock<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::parallel_map;

    #[test]
    fn answers_come_in_order_and_progress_never_goes_back() {
        let items: Vec<usize> = (0..130).collect();
        for threads in 0..=4 {
            let mut seen = Vec::new();
            let answers = parallel_map(&items, threads, 64, <[usize]>::to_vec, &mut |done, all| {
                seen.push((done, all));
            });
            assert_eq!(answers.concat(), items, "{threads}");
            assert!(
                seen.is_sorted()
                    && seen.iter().all(|(done, all)| *done >= 64 && *done <= 130 && *all == 130),
                "{threads}: {seen:?}"
            );
        }
        let mut last = 0;
        parallel_map(&items, 1, 64, |_| (), &mut |done, _| last = done);
        assert_eq!(last, 130);
    }
}
