//! Collects edits in memory, then prints them for `--diff` or writes them for `--write`.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use owo_colors::{OwoColorize, Style};

use crate::analysis::landscape::InputFile;
use crate::base::model::time::Time;
use crate::base::sanitize::{escape_line as on_one_line, escape_text as escaped};
use crate::base::source::{FileId, Source, Sources};
use crate::cli::disk::replace_input;
use crate::cli::flags::{DisplayArgs, EditArgs};
use crate::cli::values::TimeArg;
use crate::cli::{CliError, CliResult, Io};
use crate::edit::unified_diff;
use crate::ops::editing::EditTarget;
use crate::ops::retire::next_midnight;

/// The last midnight that RFC 3339 can represent, 9999-12-31.
const LAST_MIDNIGHT: i64 = 253_402_214_400;

/// Converts `--notice` to an expiration date.
pub(super) fn expiration_date(notice: TimeArg, now: Time) -> CliResult<Time> {
    let date = notice.resolve(now);
    let problem = if date < now {
        "is in the past"
    } else if date > Time::from_unix(LAST_MIDNIGHT) {
        "is after the year 9999"
    } else {
        return Ok(next_midnight(date));
    };
    Err(CliError::usage(format!(
        "--notice {} {problem}",
        date.date()
    )))
}

/// Returns the inputs and the number of primary ones. With a `target`, only its file is primary.
pub(super) fn focus_inputs(
    mut inputs: Vec<InputFile>,
    primary: usize,
    target: Option<&EditTarget>,
) -> (Vec<InputFile>, usize) {
    match target.and_then(|target| inputs.iter().position(|input| input.file == target.file)) {
        Some(index) => {
            inputs[..=index].rotate_right(1);
            (inputs, 1)
        }
        None => (inputs, primary),
    }
}

/// The planned edits of a command. Each edit builds on the previous ones.
pub(super) struct PendingEdits<'a> {
    original: &'a Sources,
    stdin: Option<FileId>,
    pub sources: Sources,
    descriptions: BTreeMap<FileId, Vec<String>>,
    /// The output without `--write` and `--diff`.
    pub reports: Vec<String>,
    /// The messages to print with `--write` and `--diff`, even under `--quiet`.
    pub warnings: Vec<String>,
    /// Whether an edit failed verification, so that none may be written.
    pub is_blocked: bool,
}

impl<'a> PendingEdits<'a> {
    pub fn new(original: &'a Sources, stdin: Option<FileId>) -> Self {
        Self {
            original,
            stdin,
            sources: original.clone(),
            descriptions: BTreeMap::new(),
            reports: Vec::new(),
            warnings: Vec::new(),
            is_blocked: false,
        }
    }

    pub fn record(&mut self, file: FileId, text: &str, descriptions: Vec<String>) {
        if self.sources.get(file).text() != text {
            self.sources.replace(file, text);
            self.descriptions
                .entry(file)
                .or_default()
                .extend(descriptions);
        }
    }

    /// Blocks all edits because one of them introduces `errors` in `object`.
    pub fn reject(&mut self, object: &str, errors: &[String]) {
        if !errors.is_empty() {
            self.is_blocked = true;
            self.warnings
                .push(format!("the edit to {object} fails validation:"));
            self.warnings
                .extend(errors.iter().map(|error| format!("  {error}")));
        }
    }

    /// Combines the reports, which must be JSON, into one array.
    pub fn combine_json_reports(&mut self) {
        let items: Vec<&str> = self
            .reports
            .iter()
            .map(|report| report.trim_end())
            .collect();
        self.reports = vec![format!("[{}]\n", items.join(", "))];
    }

    /// Prints the reports, prints the diff, or writes the files.
    pub fn finish(&self, mode: &EditArgs, display: &DisplayArgs, io: &mut Io<'_>) -> CliResult<()> {
        if mode.diff {
            let color = Io::color(io, io.stdout_terminal, display.color);
            for file in self.descriptions.keys() {
                let (old, new) = (self.original.get(*file), self.sources.get(*file));
                print_diff((old.name(), old.text(), new.text()), color, io)?;
            }
        } else if !mode.write {
            return Ok(io.stdout.write_all(self.reports.join("\n").as_bytes())?);
        } else if !self.is_blocked {
            self.write_files(io)?;
            for (file, descriptions) in self.descriptions.iter().filter(|_| !display.quiet) {
                io.complain(&format!("changed {}", self.original.get(*file).name()));
                descriptions.iter().for_each(|line| io.print_detail(line));
            }
        }
        for warning in &self.warnings {
            match warning.strip_prefix("  ") {
                Some(detail) => io.print_detail(detail),
                None => io.complain(warning),
            }
        }
        if mode.write && self.is_blocked {
            io.complain("no files were changed");
        }
        Ok(())
    }

    /// Writes all files. If one cannot be written, the earlier ones are restored.
    fn write_files(&self, io: &mut Io<'_>) -> CliResult<()> {
        let mut written: Vec<(&Source, &str)> = Vec::new();
        for file in self
            .descriptions
            .keys()
            .filter(|file| Some(**file) != self.stdin)
        {
            let (old, new) = (self.original.get(*file), self.sources.get(*file).text());
            if let Err(error) = write_source(old, new, &io.cwd) {
                for (old, new) in written {
                    if write_source(&old.with_text(new), old.text(), &io.cwd).is_err() {
                        io.complain(&format!("changed {} and could not restore it", old.name()));
                    }
                }
                return Err(CliError::write(old.name(), error));
            }
            written.push((old, new));
        }
        if let Some(file) = self
            .stdin
            .filter(|file| self.descriptions.contains_key(file))
        {
            let encoding = self.original.get(file).encoding();
            io.stdout
                .write_all(&encoding.encode(self.sources.get(file).text()))?;
        }
        Ok(())
    }
}

/// Replaces the file that `source` was read from, keeping its encoding.
pub(super) fn write_source(source: &Source, new: &str, cwd: &Path) -> io::Result<()> {
    if source.rendered_from().is_some() {
        return Err(io::Error::other(
            "it is rendered output; use --diff to see the edit, and make it in the source file",
        ));
    }
    if source.is_escaped() {
        return Err(io::Error::other("its name is not UTF-8; rename it first"));
    }
    let encoding = source.encoding();
    replace_input(
        &cwd.join(source.name()),
        &encoding.encode(source.text()),
        &encoding.encode(new),
    )
}

/// Prints a unified diff. Returns whether the texts differ.
pub(super) fn print_diff(
    (name, old, new): (&str, &str, &str),
    color: bool,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    // `patch` ends a file name at the first space unless a tab terminates it.
    let end = if name.contains(' ') { "\t" } else { "" };
    let name = format!("{}{end}", on_one_line(name));
    if old == new {
        return Ok(false);
    }
    let text = format!("--- {name}\n+++ {name}\n{}", unified_diff(old, new));
    for (n, line) in text.split_inclusive('\n').enumerate() {
        let style = match line.as_bytes().first() {
            _ if n < 2 => Style::new().bold(),
            Some(b'+') => Style::new().green(),
            Some(b'-') => Style::new().red(),
            Some(b'@') => Style::new().cyan(),
            _ => Style::new(),
        };
        let (bare, end) = line.split_at(line.trim_end_matches(['\r', '\n']).len());
        // Escape control characters for display only, so that a piped diff still applies.
        let shown = if io.stdout_terminal || color {
            escaped(bare)
        } else {
            bare.into()
        };
        if color {
            write!(io.stdout, "{}{end}", shown.style(style))?;
        } else {
            write!(io.stdout, "{shown}{end}")?;
        }
    }
    Ok(true)
}
