//! Ends a program that may ask for a password, together with the processes that it has started.

use std::io;
use std::process::{Child, Command};

/// A child process that is killed when it is dropped.
pub struct ChildGuard(pub Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// A running program. Its helpers outlive it unless [`Self::kill`] is called, because one of them
/// may be the browser of a login.
pub(super) struct ProcessTree {
    pub child: ChildGuard,
    #[cfg(unix)]
    has_own_group: bool,
}

#[cfg(unix)]
impl ProcessTree {
    /// The caller must defer signals, which do not reach another process group.
    pub(super) fn spawn(command: &mut Command) -> io::Result<Self> {
        // Only the foreground process group can read from a terminal.
        let has_own_group = std::fs::File::open("/dev/tty").is_err();
        if has_own_group {
            std::os::unix::process::CommandExt::process_group(command, 0);
        }
        Ok(Self { child: ChildGuard(command.spawn()?), has_own_group })
    }

    pub(super) fn kill(&self) {
        use rustix::process::{Pid, Signal, kill_process, kill_process_group};

        // A process may have ended by now.
        if self.has_own_group {
            let _ = kill_process_group(Pid::from_child(&self.child.0), Signal::KILL);
            return;
        }
        for process in list_descendants(self.child.0.id()) {
            if let Some(process) = i32::try_from(process).ok().and_then(Pid::from_raw) {
                let _ = kill_process(process, Signal::KILL);
            }
        }
    }
}

#[cfg(not(unix))]
impl ProcessTree {
    pub(super) fn spawn(command: &mut Command) -> io::Result<Self> {
        Ok(Self { child: ChildGuard(command.spawn()?) })
    }

    pub(super) fn kill(&self) {}
}

/// Lists the children of a process, and theirs. The list is empty on a system without `/proc`.
#[cfg(unix)]
fn list_descendants(root: u32) -> Vec<u32> {
    let entries = std::fs::read_dir("/proc").into_iter().flatten().flatten();
    let parents: Vec<(u32, u32)> = entries
        .filter_map(|entry| entry.file_name().to_str()?.parse().ok())
        .filter_map(|process| Some((process, read_parent(process)?)))
        .collect();
    let mut descendants = Vec::new();
    let mut pending = vec![root];
    while let Some(ancestor) = pending.pop() {
        for (process, parent) in &parents {
            if *parent == ancestor && !descendants.contains(process) {
                descendants.push(*process);
                pending.push(*process);
            }
        }
    }
    descendants
}

#[cfg(unix)]
fn read_parent(process: u32) -> Option<u32> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    status.lines().find_map(|line| line.strip_prefix("PPid:"))?.trim().parse().ok()
}
