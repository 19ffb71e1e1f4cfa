//! Prints edits as a patch for `git apply -p0`.

use std::io;
use std::path::{Path, PathBuf};

use cpcap_base::sanitize::{escape_line, escape_text};
use cpcap_base::source::Source;
use cpcap_edit::unified_diff;
use cpcap_host::Io;
use owo_colors::{OwoColorize, Style};

/// A file with its new text.
#[derive(Clone, Copy)]
pub(in crate::cli) struct PatchedFile<'a> {
    pub source: &'a Source,
    pub new: &'a str,
}

/// Prints one patch for all files. Returns whether any of them changes.
pub(in crate::cli) fn print_patch<'a>(
    files: impl Iterator<Item = PatchedFile<'a>>,
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let files: Vec<_> = files.filter(|file| file.source.text() != file.new).collect();
    let cwd = io.cwd.canonicalize().unwrap_or_else(|_| io.cwd.clone());
    // Like `--write`, the patch edits the target of a link. Standard input has no path.
    let paths: Vec<Option<PathBuf>> =
        files.iter().map(|file| cwd.join(file.source.name()).canonicalize().ok()).collect();
    // Neither `git apply` nor `patch` accepts an absolute path, or one with `..`.
    let contains_all = |root: &&Path| paths.iter().flatten().all(|path| path.starts_with(root));
    let root = cwd.ancestors().find(contains_all).unwrap_or(&cwd);
    if root != cwd {
        io.complain(&format!(
            "note: the patch edits a file outside this directory; apply it in {}",
            root.display()
        ));
    }
    for (file, path) in files.iter().zip(&paths) {
        let name = match path.as_ref().and_then(|path| path.strip_prefix(root).ok()) {
            Some(path) => path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"),
            None => file.source.name().to_owned(),
        };
        print_file(*file, &name, color, io)?;
    }
    Ok(!files.is_empty())
}

fn print_file(file: PatchedFile<'_>, name: &str, color: bool, io: &mut Io<'_>) -> io::Result<()> {
    let diff = unified_diff(file.source, file.new);
    if diff.hides_changes {
        io.complain(&format!(
            "note: changed lines of {name} that hold secrets are hidden, so do not apply this \
             patch; let cpcap write the file"
        ));
    } else if diff.lacks_context {
        io.complain(&format!(
            "note: lines of {name} that may hold secrets are left out; apply the patch with \
             `git apply -p0 --unidiff-zero`"
        ));
    }
    // `patch` ends a file name at the first space unless a tab terminates it.
    let end = if name.contains(' ') { "\t" } else { "" };
    let name = format!("{}{end}", escape_line(name));
    let text = format!("--- {name}\n+++ {name}\n{}", diff.hunks);
    for (index, line) in text.split_inclusive('\n').enumerate() {
        let style = match line.as_bytes().first() {
            _ if index < 2 => Style::new().bold(),
            Some(b'+') => Style::new().green(),
            Some(b'-') => Style::new().red(),
            Some(b'@') => Style::new().cyan(),
            _ => Style::new(),
        };
        let (bare, end) = line.split_at(line.trim_end_matches(['\r', '\n']).len());
        // Escape control characters for display only, so that a piped diff still applies.
        let shown = if io.stdout_terminal || color { escape_text(bare) } else { bare.into() };
        if color {
            write!(io.stdout, "{}{end}", shown.style(style))?;
        } else {
            write!(io.stdout, "{shown}{end}")?;
        }
    }
    Ok(())
}
