//! Atomic file writes, and readable messages for I/O errors.
//!
//! An interrupted write leaves either the old or the new file. An output file that cannot be
//! replaced is overwritten in place, and restored on error.

use std::ffi::OsStr;
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};
use std::path::Path;

use tempfile::NamedTempFile;

use super::lock::EditLock;
use super::paths::symlink_chain;
use super::signals::with_signals_deferred;

pub const PERMISSION_DENIED: &str = "permission denied for the current user";

/// Formats an I/O error in lower case and without the error number.
pub fn describe_io_error(error: &io::Error) -> String {
    if error.get_ref().is_none() && error.kind() == ErrorKind::PermissionDenied {
        return PERMISSION_DENIED.to_owned();
    }
    let text = error.to_string();
    let text = text.split(" (os error").next().unwrap_or(&text);
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_lowercase().chain(chars).collect())
}

/// Formats the message for a failed write. `name` is the path as the user specified it.
pub fn describe_write_error(name: &str, path: &Path, error: &io::Error) -> String {
    let cause = match path.parent() {
        Some(dir) if error.kind() == ErrorKind::NotFound && !dir.exists() => {
            "its directory does not exist".to_owned()
        }
        _ => describe_io_error(error),
    };
    format!("cannot write {name}: {cause}")
}

/// Fails if `path` is, or links to, a device, a pipe or a socket, whose reading might never end.
pub fn reject_special_file(path: &Path) -> io::Result<()> {
    if path.metadata().is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir()) {
        return Err(io::Error::other("it is a device or a pipe; replace it with a regular file"));
    }
    Ok(())
}

/// Replaces the contents of an input file. Returns `false` if another run has made the same change.
///
/// # Errors
/// Fails if the file no longer contains `old`, or is not writable.
pub fn replace_input(path: &Path, old: &[u8], new: &[u8], _: &EditLock) -> io::Result<bool> {
    // Modify the target of a symlink rather than the link.
    let path = path.canonicalize().map_err(explain_deleted)?;
    let metadata = fs::metadata(&path).map_err(explain_deleted)?;
    if !metadata.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    if metadata.permissions().readonly() {
        return Err(io::Error::other("the file is read-only"));
    }
    // Renaming only requires access to the directory, so check that the file itself is writable.
    let file = OpenOptions::new().read(true).write(true).open(&path)?;
    let mut current = Vec::new();
    let max_length = old.len().max(new.len()) as u64;
    file.take(max_length + 1).read_to_end(&mut current)?;
    if current == new {
        return Ok(false);
    }
    if current != old {
        return Err(io::Error::other("the file was modified after cpcap read it"));
    }
    write_atomically(&path, new, Some(&metadata))?;
    Ok(true)
}

/// Explains a "not found" error for a file that was read earlier.
fn explain_deleted(error: io::Error) -> io::Error {
    match error.kind() {
        ErrorKind::NotFound => io::Error::other("the file was deleted after cpcap read it"),
        _ => error,
    }
}

/// Creates or replaces an output file. On error, an existing file is left unchanged.
pub fn write_output(path: &Path, bytes: &[u8]) -> io::Result<()> {
    if let Some(mut stream) = open_inherited_stream(path)? {
        return stream.write_all(bytes);
    }
    let mut file = match OpenOptions::new().write(true).open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == ErrorKind::NotFound => {
            // For a broken symlink, create the target and keep the link.
            let target = symlink_chain(path).last();
            return write_atomically(target.as_deref().unwrap_or(path), bytes, None);
        }
        Err(error) => return Err(error),
    };
    let metadata = file.metadata()?;
    if !metadata.is_file() {
        // Devices and pipes cannot be replaced.
        return file.write_all(bytes);
    }
    let path = path.canonicalize()?;
    match write_atomically(&path, bytes, Some(&metadata)) {
        // The directory is not writable, or the file is a bind mount.
        Err(error)
            if matches!(
                error.kind(),
                ErrorKind::PermissionDenied
                    | ErrorKind::ReadOnlyFilesystem
                    | ErrorKind::ResourceBusy
            ) =>
        {
            overwrite_in_place(&path, &mut file, bytes)
        }
        written => written,
    }
}

/// Opens `path` if it refers to a descriptor that this process inherited, such as `/dev/stdout`.
/// Replacing the file behind it would discard what the shell and other commands write to it.
#[cfg(unix)]
fn open_inherited_stream(path: &Path) -> io::Result<Option<File>> {
    use std::os::fd::AsFd;
    use std::os::unix::fs::MetadataExt;

    let Ok(target) = fs::metadata(path) else {
        return Ok(None);
    };
    let stdout = io::stdout();
    let stderr = io::stderr();
    for descriptor in [stdout.as_fd(), stderr.as_fd()] {
        // A duplicate shares its offset with the shell, which a newly opened file would not.
        let stream = File::from(descriptor.try_clone_to_owned()?);
        let metadata = stream.metadata()?;
        if (metadata.dev(), metadata.ino()) == (target.dev(), target.ino()) {
            return Ok(Some(stream));
        }
    }
    let is_descriptor = |link: std::path::PathBuf| {
        let dir = link.parent().and_then(|dir| dir.canonicalize().ok());
        dir.is_some_and(|dir| {
            dir.ends_with("fd") && (dir.starts_with("/proc") || dir.starts_with("/dev/fd"))
        })
    };
    symlink_chain(path)
        .any(is_descriptor)
        .then(|| OpenOptions::new().append(true).open(path))
        .transpose()
}

#[cfg(not(unix))]
fn open_inherited_stream(_: &Path) -> io::Result<Option<File>> {
    Ok(None)
}

/// Overwrites a file that cannot be replaced. Restores the contents on error, but is not safe
/// against SIGKILL.
fn overwrite_in_place(path: &Path, file: &mut File, bytes: &[u8]) -> io::Result<()> {
    with_signals_deferred(|| {
        let size = file.metadata()?.len();
        let common = usize::try_from(size).map_or(bytes.len(), |size| size.min(bytes.len()));
        let (head, tail) = bytes.split_at(common);
        let mut old = Vec::new();
        // A write-only file cannot be restored.
        drop(File::open(path).and_then(|file| file.take(common as u64).read_to_end(&mut old)));
        // Extend the file first, so that a full disk is detected before anything is overwritten.
        let extended = file.seek(SeekFrom::Start(common as u64)).and_then(|_| file.write_all(tail));
        if extended.is_err() {
            file.set_len(size)?;
            return extended;
        }
        file.rewind()?;
        let written = file.write_all(head).and_then(|()| file.sync_all());
        if written.is_ok() {
            return file.set_len(bytes.len() as u64);
        }
        // Restore only the overwritten part, because the rest may exceed the file size limit.
        let end = usize::try_from(file.stream_position()?).unwrap_or(common);
        file.rewind()?;
        file.write_all(&old[..end.min(old.len())])?;
        file.set_len(size)?;
        written
    })
}

/// Creates a file, and fails if it already exists.
pub fn create_new(path: &Path, bytes: &[u8]) -> io::Result<()> {
    if path.symlink_metadata().is_ok() {
        return Err(ErrorKind::AlreadyExists.into());
    }
    with_signals_deferred(|| {
        let mut file = create_temporary(path, false)?;
        file.as_file_mut().write_all(bytes)?;
        // Not all file systems can rename without overwriting.
        match file.persist_noclobber(path) {
            Err(failed) if failed.error.kind() != ErrorKind::AlreadyExists => {
                failed.file.persist(path)?
            }
            persisted => persisted?,
        };
        Ok(())
    })
}

/// Writes a temporary file and renames it to `path`, replacing a symlink rather than its target.
/// With `original`, copies its owner and mode, and syncs to disk before the rename.
pub fn write_atomically(path: &Path, bytes: &[u8], original: Option<&Metadata>) -> io::Result<()> {
    with_signals_deferred(|| {
        let mut temporary = create_temporary(path, original.is_some())?;
        let file = temporary.as_file_mut();
        file.write_all(bytes)?;
        if let Some(original) = original {
            copy_owner(file, original);
            file.set_permissions(original.permissions())?;
            file.sync_all()?;
        }
        temporary.persist(path)?;
        Ok(())
    })
}

/// Copies the owner and group, as far as permissions allow.
#[cfg(unix)]
fn copy_owner(file: &File, original: &Metadata) {
    use std::os::unix::fs::{MetadataExt, fchown};
    let both = fchown(file, Some(original.uid()), Some(original.gid()));
    drop(both.or_else(|_| fchown(file, None, Some(original.gid()))));
}

#[cfg(not(unix))]
fn copy_owner(_: &File, _: &Metadata) {}

/// Temporary files are named `.cpcap.PID.RANDOM.tmp`. A killed process may leave one behind.
const TEMP_PREFIX: &str = ".cpcap.";
const TEMP_SUFFIX: &str = ".tmp";

/// Creates a temporary file next to `path`. With `is_private`, only the owner can read it.
fn create_temporary(path: &Path, is_private: bool) -> io::Result<NamedTempFile> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    if is_private {
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    }
    #[cfg(not(unix))]
    let _ = is_private;
    let prefix = format!("{TEMP_PREFIX}{}.", std::process::id());
    let directory = path.parent().unwrap_or(path);
    // Unlike `tempfile_in`, this keeps the temporary name out of error messages.
    let created = tempfile::Builder::new()
        .prefix(&prefix)
        .suffix(TEMP_SUFFIX)
        .make_in(directory, |name| options.open(name));
    created.map_err(|error| match error.kind() {
        ErrorKind::PermissionDenied => io::Error::new(
            ErrorKind::PermissionDenied,
            "no permission to create a temporary file in its directory",
        ),
        _ => error,
    })
}

/// Whether `name` is the name of one of cpcap's temporary files.
pub fn is_temporary_file(name: &OsStr) -> bool {
    let middle = name.to_str().and_then(|name| name.strip_circumfix(TEMP_PREFIX, TEMP_SUFFIX));
    let consists_of =
        |text: &str, class: fn(&u8) -> bool| !text.is_empty() && text.as_bytes().iter().all(class);
    middle.and_then(|middle| middle.split_once('.')).is_some_and(|(process, random)| {
        consists_of(process, u8::is_ascii_digit) && consists_of(random, u8::is_ascii_alphanumeric)
    })
}

/// Creates a temporary directory that only the current user can enter.
pub fn create_private_directory() -> io::Result<tempfile::TempDir> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("cpcap-").tempdir()
}

#[cfg(test)]
mod tests {
    use std::ffi::OsStr;
    use std::io;

    use super::{describe_io_error, is_temporary_file};

    #[test]
    fn messages_omit_the_error_number() {
        for number in 1..200 {
            let reason = describe_io_error(&io::Error::from_raw_os_error(number));
            assert!(!reason.is_empty() && !reason.contains("os error"), "{reason}");
        }
        assert_eq!(describe_io_error(&io::Error::other("It is so")), "it is so");
    }

    /// The temporary copy of a private file must never be readable by others.
    #[cfg(unix)]
    #[test]
    fn replacement_files_start_out_private() {
        use std::os::unix::fs::PermissionsExt as _;
        let path = std::env::temp_dir().join("a.yaml");
        let mode = |is_private| {
            let file = super::create_temporary(&path, is_private).unwrap();
            assert!(is_temporary_file(file.path().file_name().unwrap()));
            file.as_file().metadata().unwrap().permissions().mode() & 0o777
        };
        assert_eq!(mode(true), 0o600);
        assert_ne!(mode(false), 0o600, "the umask hides what this tests");
    }

    #[test]
    fn temporary_files_are_recognised_by_name() {
        assert!(is_temporary_file(OsStr::new(".cpcap.4711.0.tmp")));
        for other in [".cpcap.yaml", ".cpcap.x.0.tmp", ".cpcap.1.tmp", "cpcap.1.0.tmp"] {
            assert!(!is_temporary_file(OsStr::new(other)), "{other}");
        }
    }
}
