//! Prints the edits that are not written, because their file is protected.

use cpcap_base::sanitize::escape_line;
use cpcap_base::source::{FileId, Sources};
use cpcap_edit::{Protection, unified_diff};
use cpcap_host::Io;
use cpcap_input::runner::LoadedInputs;

use super::resolution::{Cause, FileEdits, SourceEditError};

/// Returns an error for each edited file that `--write` would refuse.
pub(super) fn list_protected_files(
    loaded: &LoadedInputs<'_>,
    edits: &FileEdits,
) -> Vec<SourceEditError> {
    let mut errors = Vec::new();
    for &file in edits.texts.keys().filter(|file| Some(**file) != loaded.stdin) {
        let name = loaded.sources.get(file).name();
        let message = match Protection::find(&loaded.sources, file) {
            Some(Protection::Sops) => format!("{name} has SOPS metadata"),
            Some(Protection::Template { line }) => format!("{name}:{line} has a placeholder"),
            None => continue,
        };
        errors.push(SourceEditError { message, cause: Cause::Protected });
    }
    errors
}

/// Prints the edit of a protected file, and says how to make it.
pub(in crate::cli) fn print_refused_edit(
    sources: &Sources,
    file: FileId,
    new: &str,
    io: &mut Io<'_>,
) {
    let source = sources.get(file);
    let name = escape_line(source.name());
    let help = match Protection::find(sources, file) {
        Some(Protection::Sops) => format!("help: make this edit with `sops edit {name}`"),
        Some(Protection::Template { line }) => {
            format!("help: make this edit in {name} by hand, because line {line} has a placeholder")
        }
        None => return,
    };
    io.print_detail(&help);
    // Standard output may have a report for a program.
    let diff = unified_diff(source, new);
    diff.hunks.lines().for_each(|line| io.print_detail(&escape_line(line)));
}
