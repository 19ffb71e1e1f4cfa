//! Keeps simultaneous runs from replacing the same file between its comparison and its rename.

use std::fs::{File, TryLockError};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

/// Another run holds its lock only while it writes.
const TIMEOUT: Duration = Duration::from_secs(30);
const RETRY_INTERVAL: Duration = Duration::from_millis(5);

/// Makes other runs wait before they edit the same files. It ends when it is dropped, or with the
/// process. A file system without locks is written without one.
pub struct EditLock {
    _handles: Vec<File>,
}

impl EditLock {
    /// Locks the directory that contains all of `files`, which need not exist.
    ///
    /// A lock on a file would not survive its replacement. The directories above get a shared lock,
    /// so that edits in nested directories exclude each other, and others do not.
    #[cfg(unix)]
    pub fn acquire(files: &[impl AsRef<Path>]) -> io::Result<Self> {
        let mut handles = Vec::new();
        let Some(directory) = find_common_directory(files) else {
            return Ok(Self { _handles: handles });
        };
        let ancestors: Vec<&Path> = directory.ancestors().collect();
        // Every run locks from the root downwards, which rules out a deadlock.
        for path in ancestors.into_iter().rev() {
            let Ok(handle) = File::open(path) else { continue };
            let try_lock = if path == directory { File::try_lock } else { File::try_lock_shared };
            wait_for_lock(path, || try_lock(&handle))?;
            handles.push(handle);
        }
        Ok(Self { _handles: handles })
    }

    /// Windows can neither lock a directory nor replace an open file, so all runs of a user share one
    /// temporary file.
    #[cfg(windows)]
    pub(crate) fn acquire(_: &[impl AsRef<Path>]) -> io::Result<Self> {
        use std::os::windows::fs::OpenOptionsExt;

        const DELETE_ON_CLOSE: u32 = 0x0400_0000;
        let path = std::env::temp_dir().join("cpcap.lock");
        let mut options = File::options();
        options.write(true).create(true).truncate(false).custom_flags(DELETE_ON_CLOSE);
        let mut handles = Vec::new();
        wait_for_lock(&path, || {
            let handle = options.open(&path).map_err(|error| match error.kind() {
                // The file is being deleted.
                ErrorKind::PermissionDenied => TryLockError::WouldBlock,
                _ => TryLockError::Error(error),
            })?;
            handle.try_lock()?;
            handles.push(handle);
            Ok(())
        })?;
        Ok(Self { _handles: handles })
    }
}

/// Returns the deepest real directory that contains the targets of all `files`.
#[cfg(unix)]
fn find_common_directory(files: &[impl AsRef<Path>]) -> Option<std::path::PathBuf> {
    let targets = files.iter().filter_map(|file| super::paths::symlink_chain(file.as_ref()).last());
    let mut directories = targets.filter_map(|target| target.parent()?.canonicalize().ok());
    let mut common = directories.next()?;
    for directory in directories {
        while !directory.starts_with(&common) {
            common.pop();
        }
    }
    Some(common)
}

fn wait_for_lock(
    path: &Path,
    mut try_lock: impl FnMut() -> Result<(), TryLockError>,
) -> io::Result<()> {
    let start = Instant::now();
    while let Err(TryLockError::WouldBlock) = try_lock() {
        if start.elapsed() > TIMEOUT {
            let message = format!("another process holds a lock on {}; try again", path.display());
            return Err(io::Error::new(ErrorKind::TimedOut, message));
        }
        thread::sleep(RETRY_INTERVAL);
    }
    Ok(())
}
