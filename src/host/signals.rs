//! Delays termination until a file is written, or a private directory is removed.

use std::fs;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};

use signal_hook::{consts, flag, low_level};

/// Handles SIGXFSZ, so that exceeding the file size limit is a write error. This must run at
/// startup, because stdout may be a file.
pub(crate) fn handle_file_size_limit() {
    #[cfg(unix)]
    drop(flag::register(consts::SIGXFSZ, Arc::new(AtomicBool::new(false))));
}

#[cfg(unix)]
const TERMINATION_SIGNALS: [i32; 4] =
    [consts::SIGTERM, consts::SIGINT, consts::SIGHUP, consts::SIGQUIT];
#[cfg(not(unix))]
const TERMINATION_SIGNALS: [i32; 2] = [consts::SIGTERM, consts::SIGINT];

/// Returns the bit mask of ignored signals, as set by `nohup` or a shell's `&`, if it is available.
fn ignored_signals() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let bits = status.lines().find_map(|line| line.strip_prefix("SigIgn:"))?;
    u64::from_str_radix(bits.trim(), 16).ok()
}

/// Whether a handler may be installed for `signal`. Ignored signals must remain ignored. If the
/// mask is unknown, as on macOS, Ctrl-C and SIGTERM still clean up, and SIGHUP is left to `nohup`.
fn can_defer(signal: i32, ignored_signals: Option<u64>) -> bool {
    match ignored_signals {
        Some(bits) => (bits >> (signal - 1)) & 1 == 0,
        None => matches!(signal, consts::SIGINT | consts::SIGTERM),
    }
}

/// Defers termination signals while a file is being written.
struct DeferredSignals {
    /// Whether no write is in progress.
    idle: Arc<AtomicBool>,
    /// The deferred signal, or zero.
    waiting: Arc<AtomicUsize>,
}

impl DeferredSignals {
    /// If a handler cannot be installed, the signal keeps its default behaviour.
    fn new() -> Self {
        let signals = Self { idle: Arc::new(AtomicBool::new(true)), waiting: Arc::default() };
        let ignored_signals = ignored_signals();
        for signal in
            TERMINATION_SIGNALS.into_iter().filter(|signal| can_defer(*signal, ignored_signals))
        {
            drop(flag::register_conditional_default(signal, Arc::clone(&signals.idle)));
            drop(flag::register_usize(
                signal,
                Arc::clone(&signals.waiting),
                usize::try_from(signal).unwrap_or_default(),
            ));
        }
        signals
    }
}

static SIGNALS: OnceLock<DeferredSignals> = OnceLock::new();

/// Whether a termination signal is waiting for [`with_signals_deferred`] to end.
pub(crate) fn has_deferred_signal() -> bool {
    let signals = SIGNALS.get();
    signals.is_some_and(|signals| signals.waiting.load(Ordering::SeqCst) != 0)
}

/// Runs `work`, and only then acts on a termination signal. Calls can be nested.
pub(crate) fn with_signals_deferred<T>(work: impl FnOnce() -> T) -> T {
    let signals = SIGNALS.get_or_init(DeferredSignals::new);
    if !signals.idle.swap(false, Ordering::SeqCst) {
        return work();
    }
    let result = work();
    signals.idle.store(true, Ordering::SeqCst);
    let waiting = signals.waiting.swap(0, Ordering::SeqCst);
    if let Some(signal) = i32::try_from(waiting).ok().filter(|signal| *signal > 0) {
        drop(low_level::emulate_default_handler(signal));
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignored_signals_are_not_deferred() {
        for signal in TERMINATION_SIGNALS {
            assert!(can_defer(signal, Some(0)));
            assert!(!can_defer(signal, Some(1 << (signal - 1))));
            assert!(can_defer(signal, Some(!(1 << (signal - 1)))));
        }
    }

    #[test]
    fn interrupts_are_deferred_without_proc() {
        assert!(can_defer(consts::SIGINT, None));
        assert!(can_defer(consts::SIGTERM, None));
        #[cfg(unix)]
        assert!(!can_defer(consts::SIGHUP, None));
    }
}
