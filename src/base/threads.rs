//! A parallel map with deterministic output order.

use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};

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
    let batches: Vec<&'i [T]> = items.chunks(batch).collect();
    let next = AtomicUsize::new(0);
    let run = |report_progress: &mut dyn FnMut(usize, usize)| {
        let mut results = BTreeMap::new();
        loop {
            let batch_index = next.fetch_add(1, Ordering::Relaxed);
            let Some(chunk) = batches.get(batch_index) else {
                return results;
            };
            results.insert(batch_index, work(chunk));
            report_progress((next.load(Ordering::Relaxed) * batch).min(items.len()), items.len());
        }
    };
    std::thread::scope(|scope| {
        let others: Vec<_> = (1..threads.min(batches.len()))
            .take_while(|index| *index < *CORES)
            // If a thread cannot be started, the existing ones do its work.
            .map_while(|_| {
                let work = || run(&mut |_, _| {});
                std::thread::Builder::new().spawn_scoped(scope, work).ok()
            })
            .collect();
        let mut results = run(report_progress);
        for other in others {
            // Propagate panics, as single-threaded code would.
            results
                .append(&mut other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
        results.into_values().collect()
    })
}

/// Like [`parallel_map`], with one result per item.
pub(crate) fn map_each<'i, T: Sync, R: Send>(
    items: &'i [T],
    batch: usize,
    work: impl Fn(&'i T) -> R + Sync,
) -> Vec<R> {
    let map_batch = |items: &'i [T]| items.iter().map(&work).collect::<Vec<_>>();
    parallel_map(items, MOST, batch, map_batch, &mut |_, _| {}).into_iter().flatten().collect()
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
