//! Finds out whether something was piped to the process, without reading it or waiting for it.

use std::sync::atomic::{AtomicBool, Ordering};

/// A library user supplies its own input, and the standard input of its process means nothing.
static IS_PROCESS_INPUT: AtomicBool = AtomicBool::new(false);

pub(super) fn use_process_input() {
    IS_PROCESS_INPUT.store(true, Ordering::Relaxed);
}

/// Whether standard input has unread data. For a user at a terminal, a pipe whose writer is still
/// running counts too. In a script it does not, because CI systems and hooks leave such a pipe open.
pub fn has_unread_input(is_interactive: bool) -> bool {
    IS_PROCESS_INPUT.load(Ordering::Relaxed) && inspect(is_interactive)
}

#[cfg(unix)]
fn inspect(is_interactive: bool) -> bool {
    use rustix::event::{PollFd, PollFlags, Timespec, poll};
    use rustix::fs::{FileType, fstat};

    let stdin = std::io::stdin();
    let kind = fstat(&stdin).map(|status| FileType::from_raw_mode(status.st_mode));
    let has_data = rustix::io::ioctl_fionread(&stdin).is_ok_and(|bytes| bytes > 0);
    let is_open = || {
        let mut events = [PollFd::new(&stdin, PollFlags::IN)];
        poll(&mut events, Some(&Timespec::default())) == Ok(0)
    };
    match kind {
        Ok(FileType::Fifo) => has_data || is_interactive && is_open(),
        Ok(FileType::RegularFile) => has_data,
        _ => false,
    }
}

#[cfg(not(unix))]
fn inspect(_is_interactive: bool) -> bool {
    false
}
