//! Runs an external program without a shell, with limits on its time and output.

use std::io::{self, Read, Write};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::time::{Duration, Instant};
use std::{fmt, thread};

use crate::cutoff::is_cut_off;
pub use crate::process_tree::ChildGuard;
use crate::process_tree::ProcessTree;
use crate::signals;

/// The number of bytes kept from standard error.
const MAX_STDERR: u64 = 8 << 10;
/// The number of bytes that are passed on at a time when output is streamed.
const CHUNK_SIZE: usize = 64 << 10;
/// How often to look for a deferred signal while a program runs.
const SIGNAL_INTERVAL: Duration = Duration::from_millis(50);
/// How long to wait for the rest of a program's output once its result is known.
const GRACE_PERIOD: Duration = Duration::from_secs(2);
/// The exit codes of a shell for a program that is not executable, and for one that is missing.
const CANNOT_START: [i32; 2] = [126, 127];

#[derive(Clone, Copy, Debug)]
pub struct ProcessLimits {
    pub timeout: Duration,
    pub max_output: u64,
}

#[derive(Debug)]
pub enum ProcessError {
    NotInstalled,
    /// A wrapper script has not found the program, with the script's standard error.
    CannotStart(String),
    TimedOut(Duration),
    TooMuchOutput,
    /// A non-zero exit status, with the program's standard error.
    Failed(String),
    Io(io::Error),
}

impl fmt::Display for ProcessError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotInstalled => f.write_str("was not found in PATH"),
            Self::CannotStart(stderr) if stderr.is_empty() => f.write_str("could not start"),
            Self::CannotStart(stderr) => write!(f, "could not start: {stderr}"),
            Self::TimedOut(limit) => write!(f, "did not finish within {}s", limit.as_secs()),
            Self::TooMuchOutput => f.write_str("exceeded the output limit"),
            Self::Failed(stderr) if stderr.is_empty() => f.write_str("failed without a message"),
            Self::Failed(stderr) => write!(f, "failed: {stderr}"),
            Self::Io(error) => write!(f, "could not be run: {error}"),
        }
    }
}

impl std::error::Error for ProcessError {}

impl From<io::Error> for ProcessError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::NotFound => Self::NotInstalled,
            _ => Self::Io(error),
        }
    }
}

/// A process group that is killed when it is dropped.
#[cfg(unix)]
struct GroupGuard(rustix::process::Pid);

#[cfg(unix)]
impl Drop for GroupGuard {
    fn drop(&mut self) {
        // The group is usually empty by now.
        let _ = rustix::process::kill_process_group(self.0, rustix::process::Signal::KILL);
    }
}

/// Runs `command` with `input` on standard input, and returns its standard output.
pub fn capture_output(
    command: &mut Command,
    input: Vec<u8>,
    limits: ProcessLimits,
) -> Result<Vec<u8>, ProcessError> {
    collect_output(&mut spawn_piped(command)?, input, limits)
}

/// Like [`capture_output`], but also ends the processes that the program starts.
///
/// They can neither prompt on the terminal nor receive its Ctrl-C, so the caller must defer signals.
pub fn capture_group_output(
    command: &mut Command,
    limits: ProcessLimits,
) -> Result<Vec<u8>, ProcessError> {
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
    let mut child = spawn_piped(command)?;
    #[cfg(unix)]
    let _group = GroupGuard(rustix::process::Pid::from_child(&child.0));
    collect_output(&mut child, Vec::new(), limits)
}

fn spawn_piped(command: &mut Command) -> Result<ChildGuard, ProcessError> {
    if is_cut_off() {
        return Err(ProcessError::Io(io::ErrorKind::Interrupted.into()));
    }
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    Ok(ChildGuard(command.spawn()?))
}

fn collect_output(
    child: &mut ChildGuard,
    input: Vec<u8>,
    limits: ProcessLimits,
) -> Result<Vec<u8>, ProcessError> {
    let started = Instant::now();
    if let Some(mut stdin) = child.0.stdin.take()
        && !input.is_empty()
    {
        // A program that stops reading explains why on standard error.
        thread::Builder::new().spawn(move || drop(stdin.write_all(&input)))?;
    }
    let stdout = read_in_background(child.0.stdout.take(), limits.max_output.saturating_add(1))?;
    let stderr = read_in_background(child.0.stderr.take(), MAX_STDERR)?;
    let output = receive_output(&stdout, started, limits.timeout)?;
    if output.len() as u64 > limits.max_output {
        return Err(ProcessError::TooMuchOutput);
    }
    wait_for_success(child, &stderr, (started, limits.timeout))?;
    Ok(output)
}

/// Also fails if cpcap is about to be terminated, so that the caller can clean up.
fn require_time_left(started: Instant, timeout: Duration) -> Result<(), ProcessError> {
    if signals::has_deferred_signal() || is_cut_off() {
        Err(ProcessError::Io(io::ErrorKind::Interrupted.into()))
    } else if started.elapsed() >= timeout {
        Err(ProcessError::TimedOut(timeout))
    } else {
        Ok(())
    }
}

fn receive_output(
    pipe: &Receiver<io::Result<Vec<u8>>>,
    started: Instant,
    timeout: Duration,
) -> Result<Vec<u8>, ProcessError> {
    loop {
        let remaining = timeout.saturating_sub(started.elapsed());
        match pipe.recv_timeout(remaining.min(SIGNAL_INTERVAL)) {
            Ok(output) => return Ok(output?),
            Err(RecvTimeoutError::Timeout) => require_time_left(started, timeout)?,
            Err(RecvTimeoutError::Disconnected) => return Err(ProcessError::TimedOut(timeout)),
        }
    }
}

fn wait_for_success(
    child: &mut ChildGuard,
    stderr: &Receiver<io::Result<Vec<u8>>>,
    (started, timeout): (Instant, Duration),
) -> Result<(), ProcessError> {
    let status = loop {
        match child.0.try_wait()? {
            Some(status) if status.success() => return Ok(()),
            Some(status) => break status,
            None => require_time_left(started, timeout)?,
        }
        thread::sleep(Duration::from_millis(1));
    };
    let message = receive_output(stderr, started, timeout)?;
    let message = String::from_utf8_lossy(&message);
    let message = message.split_whitespace().collect::<Vec<_>>().join(" ");
    if status.code().is_some_and(|code| CANNOT_START.contains(&code)) {
        return Err(ProcessError::CannotStart(message));
    }
    Err(ProcessError::Failed(message))
}

/// Runs `command`, and passes its standard output to `consume` and its standard error to `relay` as
/// they arrive. The program is killed `timeout` after `started`, with the processes that it has
/// started. Its failure, which has no message, takes precedence over that of `consume`.
pub fn stream_output<T, E>(
    command: &mut Command,
    (started, timeout): (Instant, Duration),
    relay: &mut dyn FnMut(&[u8]),
    consume: impl FnOnce(&mut dyn Read) -> Result<T, E>,
) -> Result<Result<T, E>, ProcessError> {
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    signals::with_signals_deferred(|| {
        // Another thread's deferral may end first.
        let _deferral = signals::SignalDeferral::new();
        let mut tree = ProcessTree::spawn(command)?;
        let result = follow_output(&mut tree.child, (started, timeout), relay, consume);
        if !matches!(result, Ok(Ok(_)) | Err(ProcessError::Failed(_))) {
            tree.kill();
        }
        result
    })
}

fn follow_output<T, E>(
    child: &mut ChildGuard,
    (started, timeout): (Instant, Duration),
    relay: &mut dyn FnMut(&[u8]),
    consume: impl FnOnce(&mut dyn Read) -> Result<T, E>,
) -> Result<Result<T, E>, ProcessError> {
    let (sender, events) = mpsc::sync_channel(4);
    forward_pipe(child.0.stdout.take(), sender.clone(), PipeEvent::Stdout)?;
    forward_pipe(child.0.stderr.take(), sender, PipeEvent::Stderr)?;
    let mut pipes = TimedPipes {
        events,
        relay,
        current: io::Cursor::default(),
        is_stdout_closed: false,
        deadline: started + timeout,
    };
    let result = consume(&mut pipes);
    let has_timed_out = Instant::now() >= pipes.deadline;
    if result.is_err() && !pipes.is_stdout_closed {
        pipes.deadline = pipes.deadline.min(Instant::now() + GRACE_PERIOD);
    }
    let status = loop {
        if let Some(status) = child.0.try_wait()? {
            break status;
        }
        match pipes.receive(Duration::from_millis(1)) {
            // A program that is still running has not failed by itself.
            Err(_) if result.is_err() && !has_timed_out => return Ok(result),
            Err(_) => return Err(ProcessError::TimedOut(timeout)),
            Ok(true) => {}
            Ok(false) => thread::sleep(Duration::from_millis(1)),
        }
    };
    // A browser that the program has started may keep the pipes open.
    pipes.deadline = Instant::now() + GRACE_PERIOD;
    while pipes.receive(GRACE_PERIOD).unwrap_or(false) {}
    match status.success() {
        true if has_timed_out && result.is_err() => Err(ProcessError::TimedOut(timeout)),
        true => Ok(result),
        false => Err(ProcessError::Failed(String::new())),
    }
}

/// What a program has written. An empty chunk is the end of the pipe.
enum PipeEvent {
    Stdout(io::Result<Vec<u8>>),
    Stderr(io::Result<Vec<u8>>),
}

fn forward_pipe(
    pipe: Option<impl Read + Send + 'static>,
    sender: SyncSender<PipeEvent>,
    wrap: fn(io::Result<Vec<u8>>) -> PipeEvent,
) -> io::Result<()> {
    let mut pipe = pipe.ok_or(io::ErrorKind::BrokenPipe)?;
    thread::Builder::new().spawn(move || {
        let mut buffer = vec![0; CHUNK_SIZE];
        loop {
            let result = match pipe.read(&mut buffer) {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                result => result.map(|count| buffer[..count].to_vec()),
            };
            let is_last = !result.as_ref().is_ok_and(|chunk| !chunk.is_empty());
            if sender.send(wrap(result)).is_err() || is_last {
                return;
            }
        }
    })?;
    Ok(())
}

/// Reads standard output until a deadline, and relays standard error while it waits.
struct TimedPipes<'a> {
    events: Receiver<PipeEvent>,
    relay: &'a mut dyn FnMut(&[u8]),
    current: io::Cursor<Vec<u8>>,
    is_stdout_closed: bool,
    deadline: Instant,
}

impl TimedPipes<'_> {
    /// Handles the next event, if one arrives within `wait`. Returns whether a pipe is still open.
    fn receive(&mut self, wait: Duration) -> io::Result<bool> {
        let remaining = self.deadline.saturating_duration_since(Instant::now());
        if remaining.is_zero() || signals::has_deferred_signal() {
            return Err(io::ErrorKind::TimedOut.into());
        }
        match self.events.recv_timeout(wait.min(remaining).min(SIGNAL_INTERVAL)) {
            Ok(PipeEvent::Stdout(chunk)) => {
                self.current = io::Cursor::new(chunk?);
                self.is_stdout_closed = self.current.get_ref().is_empty();
            }
            Ok(PipeEvent::Stderr(chunk)) => (self.relay)(&chunk?),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return Ok(false),
        }
        Ok(true)
    }
}

impl Read for TimedPipes<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let count = self.current.read(buffer)?;
            if count > 0
                || buffer.is_empty()
                || self.is_stdout_closed
                || !self.receive(Duration::MAX)?
            {
                return Ok(count);
            }
        }
    }
}

/// Sends the first `limit` bytes of a pipe, and discards the rest so that the writer never blocks.
fn read_in_background(
    pipe: Option<impl Read + Send + 'static>,
    limit: u64,
) -> io::Result<Receiver<io::Result<Vec<u8>>>> {
    let mut pipe = pipe.ok_or(io::ErrorKind::BrokenPipe)?;
    let (sender, receiver) = mpsc::channel();
    thread::Builder::new().spawn(move || {
        let mut bytes = Vec::new();
        let result = pipe.by_ref().take(limit).read_to_end(&mut bytes);
        drop(sender.send(result.map(|_| bytes)));
        drop(io::copy(&mut pipe, &mut io::sink()));
    })?;
    Ok(receiver)
}
