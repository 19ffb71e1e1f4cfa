//! Delays termination until a file is written, a private directory is removed, or the status line is erased.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;
use std::{fs, thread};

use signal_hook::{consts, flag, low_level};

/// Handles SIGXFSZ, so that exceeding the file size limit is a write error. This must run at
/// startup, because stdout may be a file.
pub fn handle_file_size_limit() {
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

/// Defers termination signals while there is a [`SignalDeferral`].
struct DeferredSignals {
    /// Whether no [`SignalDeferral`] exists.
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
static DEFERRALS: Mutex<usize> = Mutex::new(0);

/// Whether a termination signal is waiting for a [`SignalDeferral`] to end.
pub(crate) fn has_deferred_signal() -> bool {
    let signals = SIGNALS.get();
    signals.is_some_and(|signals| signals.waiting.load(Ordering::SeqCst) != 0)
}

/// A termination signal takes effect when the last of these is dropped.
pub(super) struct SignalDeferral(&'static DeferredSignals);

impl SignalDeferral {
    pub(super) fn new() -> Self {
        let signals = SIGNALS.get_or_init(DeferredSignals::new);
        let mut count = DEFERRALS.lock().unwrap_or_else(PoisonError::into_inner);
        *count += 1;
        signals.idle.store(false, Ordering::SeqCst);
        Self(signals)
    }
}

impl Drop for SignalDeferral {
    fn drop(&mut self) {
        let mut count = DEFERRALS.lock().unwrap_or_else(PoisonError::into_inner);
        *count -= 1;
        if *count > 0 {
            return;
        }
        self.0.idle.store(true, Ordering::SeqCst);
        if let Ok(signal @ 1..) = i32::try_from(self.0.waiting.load(Ordering::SeqCst)) {
            drop(low_level::emulate_default_handler(signal));
            self.0.waiting.store(0, Ordering::SeqCst);
        }
    }
}

/// Runs `work`, and only then acts on a termination signal. Calls can be nested.
pub fn with_signals_deferred<T>(work: impl FnOnce() -> T) -> T {
    static IS_WORKING: AtomicBool = AtomicBool::new(false);
    if IS_WORKING.swap(true, Ordering::SeqCst) {
        return work();
    }
    wait_if_terminating();
    let deferral = SignalDeferral::new();
    let result = work();
    drop(deferral);
    wait_if_terminating();
    IS_WORKING.store(false, Ordering::SeqCst);
    result
}

/// The command must not continue while the status line's thread acts on a signal.
fn wait_if_terminating() {
    while has_deferred_signal() {
        thread::sleep(Duration::from_millis(10));
    }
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
