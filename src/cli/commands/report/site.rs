//! Writes a report directory. A manifest lists the generated files, and no others are modified.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::Path;
use std::time::Duration;

use cpcap_host::disk::{self, describe_io_error, is_temporary_file};
use cpcap_host::{CliError, CliResult};

const MANIFEST_FILE: &str = ".cpcap-report";
/// Identifies the manifest. Changing it would make existing reports unrecognisable.
const MANIFEST_HEADER: &str = "# cpcap report wrote these files, and the next one replaces them.";

/// A report directory whose pages are being replaced.
pub(super) struct SiteWriter<'p> {
    dir: &'p Path,
    /// The directory, as the user specified it.
    name: &'p str,
    files: BTreeSet<String>,
    /// The pages of the previous report.
    previous: BTreeSet<String>,
}

/// Checks that `files` can be written without replacing foreign ones, and lists them in the manifest.
pub(super) fn open_site<'p>(
    dir: &'p Path,
    name: &'p str,
    files: BTreeSet<String>,
) -> CliResult<SiteWriter<'p>> {
    if fs::symlink_metadata(dir).is_ok()
        && fs::metadata(dir).is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
    {
        return Err(CliError::usage(format!(
            "{name} is a broken symlink; create its target or choose another directory"
        )));
    }
    if dir.exists() && !dir.is_dir() {
        return Err(CliError::usage(format!("cannot write {name}: not a directory")));
    }
    fs::create_dir_all(dir).map_err(|error| CliError::write(name, error))?;
    disk::reject_special_file(&dir.join(MANIFEST_FILE))
        .map_err(|error| CliError::write(format_args!("{name}/{MANIFEST_FILE}"), error))?;
    let generated_files = generated_files(dir).map_err(|error| CliError::write(name, error))?;
    let Some(generated_files) = generated_files else {
        return Err(CliError::usage(format!(
            "{name} is not empty and does not contain a cpcap report; choose a new or empty directory"
        )));
    };
    if let Some(foreign) = files.iter().find(|file| {
        !generated_files.contains(*file) && fs::symlink_metadata(dir.join(file)).is_ok()
    }) {
        return Err(CliError::usage(format!(
            "{name}/{foreign} was not created by cpcap; move it or choose another directory"
        )));
    }
    // Update the manifest first, so that an interrupted run leaves no unlisted files.
    let all: BTreeSet<&String> = generated_files.iter().chain(&files).collect();
    write_file(dir, MANIFEST_FILE, &format_manifest(&all))
        .map_err(|error| CliError::write(name, error))?;
    Ok(SiteWriter { dir, name, files, previous: generated_files })
}

impl SiteWriter<'_> {
    pub(super) fn write(&self, file: &str, text: &str) -> io::Result<()> {
        write_file(self.dir, file, text)
    }

    /// Removes the obsolete pages of the previous report.
    pub(super) fn finish(self) -> CliResult<()> {
        let Self { dir, name, files, previous } = self;
        for old in previous.difference(&files) {
            match fs::remove_file(dir.join(old)) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => {
                    return Err(CliError::usage(format!(
                        "cannot remove the obsolete page {name}/{old}: {}",
                        describe_io_error(&error)
                    )));
                }
                _ => {}
            }
        }
        write_file(dir, MANIFEST_FILE, &format_manifest(&files.iter().collect()))
            .map_err(|error| CliError::write(name, error))?;
        remove_stale_temporary_files(dir).map_err(|error| CliError::write(name, error))
    }
}

/// The age at which a temporary file counts as abandoned. Its process ID cannot be used for this,
/// because a concurrent run may be in another container or on another machine.
const STALE_AFTER: Duration = Duration::from_secs(60 * 60);

/// Removes the temporary files of interrupted runs.
fn remove_stale_temporary_files(dir: &Path) -> io::Result<()> {
    // Use the file system's clock, which may differ from ours. The manifest was just written.
    let now = fs::metadata(dir.join(MANIFEST_FILE))?.modified()?;
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if !is_temporary_file(&entry.file_name()) {
            continue;
        }
        // A concurrent run may have renamed the file.
        let Ok(metadata) = entry.metadata() else {
            continue;
        };
        let age = now.duration_since(metadata.modified()?).unwrap_or_default();
        if metadata.is_file() && age >= STALE_AFTER {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

/// Returns the files of the previous report, or `None` if `dir` is neither empty nor a report.
fn generated_files(dir: &Path) -> io::Result<Option<BTreeSet<String>>> {
    match fs::read_to_string(dir.join(MANIFEST_FILE)) {
        Ok(text) => {
            let mut lines = text.lines();
            let has_header = lines.next() == Some(MANIFEST_HEADER);
            // Accept only page names, so that an edited manifest cannot delete other files.
            let names = lines.filter(|line| is_page_name(line)).map(str::to_owned);
            Ok(has_header.then(|| names.collect()))
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            // A run that was killed before writing the manifest leaves only temporary files.
            for entry in fs::read_dir(dir)? {
                if !is_temporary_file(&entry?.file_name()) {
                    return Ok(None);
                }
            }
            Ok(Some(BTreeSet::new()))
        }
        Err(error) => Err(error),
    }
}

fn is_page_name(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    name.ends_with(".html") && !name.starts_with('.') && name.chars().all(is_plain)
}

fn format_manifest(files: &BTreeSet<&String>) -> String {
    let names: String = files.iter().map(|file| format!("{file}\n")).collect();
    format!("{MANIFEST_HEADER}\n{names}")
}

fn write_file(dir: &Path, name: &str, text: &str) -> io::Result<()> {
    disk::write_atomically(&dir.join(name), text.as_bytes(), None)
}
