//! Runs an external program without a shell, with limits on its time and output.

use std::io::{self, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};
use std::{fmt, thread};

/// The number of bytes kept from standard error.
const MAX_STDERR: u64 = 8 << 10;
/// The number of bytes that are passed on at a time when output is streamed.
const CHUNK_SIZE: usize = 64 << 10;

#[derive(Clone, Copy, Debug)]
pub(super) struct ProcessLimits {
    pub timeout: Duration,
    pub max_output: u64,
}

#[derive(Debug)]
pub(super) enum ProcessError {
    NotInstalled,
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

/// A child process that is killed when it is dropped.
pub(super) struct ChildGuard(pub Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// Runs `command` with `input` on standard input, and returns its standard output.
pub(super) fn capture_output(
    command: &mut Command,
    input: Vec<u8>,
    limits: ProcessLimits,
) -> Result<Vec<u8>, ProcessError> {
    let started = Instant::now();
    let remaining = || limits.timeout.saturating_sub(started.elapsed());
    let timed_out = || ProcessError::TimedOut(limits.timeout);
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = ChildGuard(command.spawn()?);
    if let Some(mut stdin) = child.0.stdin.take().filter(|_| !input.is_empty()) {
        // A program that stops reading explains why on standard error.
        thread::Builder::new().spawn(move || drop(stdin.write_all(&input)))?;
    }
    let stdout = read_in_background(child.0.stdout.take(), limits.max_output.saturating_add(1))?;
    let stderr = read_in_background(child.0.stderr.take(), MAX_STDERR)?;
    let output = stdout
        .recv_timeout(remaining())
        .map_err(|_| timed_out())??;
    if output.len() as u64 > limits.max_output {
        return Err(ProcessError::TooMuchOutput);
    }
    wait_for_success(&mut child, &stderr, (started, limits.timeout))?;
    Ok(output)
}

fn wait_for_success(
    child: &mut ChildGuard,
    stderr: &Receiver<io::Result<Vec<u8>>>,
    (started, timeout): (Instant, Duration),
) -> Result<(), ProcessError> {
    let remaining = || timeout.saturating_sub(started.elapsed());
    let timed_out = || ProcessError::TimedOut(timeout);
    loop {
        match child.0.try_wait()? {
            Some(status) if status.success() => return Ok(()),
            Some(_) => break,
            None if remaining().is_zero() => return Err(timed_out()),
            None => thread::sleep(Duration::from_millis(1)),
        }
    }
    let message = stderr
        .recv_timeout(remaining())
        .map_err(|_| timed_out())??;
    let message = String::from_utf8_lossy(&message);
    Err(ProcessError::Failed(
        message.split_whitespace().collect::<Vec<_>>().join(" "),
    ))
}

/// Runs `command` and passes its standard output to `consume` as it arrives. The program is killed
/// `timeout` after `started`. Its failure takes precedence over that of `consume`.
pub(super) fn stream_output<T, E>(
    command: &mut Command,
    (started, timeout): (Instant, Duration),
    consume: impl FnOnce(&mut dyn Read) -> Result<T, E>,
) -> Result<Result<T, E>, ProcessError> {
    command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = ChildGuard(command.spawn()?);
    let stderr = read_in_background(child.0.stderr.take(), MAX_STDERR)?;
    let mut stdout = TimedPipe::new(child.0.stdout.take(), started + timeout)?;
    let result = consume(&mut stdout);
    // A program that is still writing has not failed by itself.
    if result.is_err()
        && io::copy(&mut (&mut stdout).take(MAX_STDERR), &mut io::sink())
            .is_ok_and(|rest| rest == MAX_STDERR)
    {
        return Ok(result);
    }
    wait_for_success(&mut child, &stderr, (started, timeout))?;
    match stdout.has_timed_out {
        true => Err(ProcessError::TimedOut(timeout)),
        false => Ok(result),
    }
}

/// A pipe whose reads fail after a deadline.
struct TimedPipe {
    chunks: Receiver<io::Result<Vec<u8>>>,
    current: io::Cursor<Vec<u8>>,
    deadline: Instant,
    has_timed_out: bool,
}

impl TimedPipe {
    fn new(pipe: Option<impl Read + Send + 'static>, deadline: Instant) -> io::Result<Self> {
        let mut pipe = pipe.ok_or(io::ErrorKind::BrokenPipe)?;
        let (sender, chunks) = mpsc::sync_channel(4);
        thread::Builder::new().spawn(move || {
            loop {
                let mut chunk = Vec::with_capacity(CHUNK_SIZE);
                let result = pipe
                    .by_ref()
                    .take(CHUNK_SIZE as u64)
                    .read_to_end(&mut chunk);
                if matches!(result, Ok(0)) || sender.send(result.map(|_| chunk)).is_err() {
                    return;
                }
            }
        })?;
        Ok(Self {
            chunks,
            current: io::Cursor::default(),
            deadline,
            has_timed_out: false,
        })
    }
}

impl Read for TimedPipe {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.current.read(buffer)?;
        if count > 0 {
            return Ok(count);
        }
        let remaining = self.deadline.saturating_duration_since(Instant::now());
        match self.chunks.recv_timeout(remaining) {
            Err(RecvTimeoutError::Disconnected) => Ok(0),
            Ok(chunk) if !remaining.is_zero() => {
                self.current = io::Cursor::new(chunk?);
                self.current.read(buffer)
            }
            _ => {
                self.has_timed_out = true;
                Err(io::ErrorKind::TimedOut.into())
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
