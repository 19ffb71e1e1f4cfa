//! `--output` and `--format FORMAT=FILE`, for the commands that print one report.

use std::path::{Path, PathBuf};

use clap::error::ErrorKind;
use clap::{Arg, ArgMatches, Command, Error, value_parser};
use cpcap_base::yaml;
use cpcap_host::{CliError, CliResult, Exit, Io, disk};
use cpcap_input::inputs::has_manifest_extension;

use super::destination::{confine_output, warn_about_format_name};

const ID: &str = "output_file";

/// These commands write several formats in one run, and have their own option.
fn writes_own_files(command: &str) -> bool {
    matches!(command, "lint" | "check")
}

/// Adds `--output` to a command that has `--format`.
pub(super) fn add_output_option(command: Command) -> Command {
    let has = |id: &str| command.get_arguments().any(|option| option.get_id() == id);
    if !has("format") || writes_own_files(command.get_name()) {
        return command;
    }
    let option = Arg::new(ID)
        .long("output")
        .short('o')
        .value_name("FILE")
        .value_parser(value_parser!(PathBuf))
        .help("Write the output to FILE")
        .help_heading("Output")
        .hide_short_help(true)
        .conflicts_with_all(has("write").then_some("write"));
    command.arg(option)
}

/// Returns the file that a call names for its output.
pub(super) fn read_output_file(
    command: &str,
    matches: &ArgMatches,
) -> Result<Option<PathBuf>, Error> {
    if writes_own_files(command) {
        return Ok(None);
    }
    // A command that lacks the option is an error only for the debug build of clap.
    let output = matches.try_get_one::<PathBuf>(ID).ok().flatten();
    let format = matches.try_get_raw("format").ok().flatten().and_then(|mut values| values.next());
    let file = format.and_then(|format| Some(format.to_str()?.split_once('=')?.1));
    match (output, file) {
        (Some(_), Some(_)) => Err(Error::raw(
            ErrorKind::ArgumentConflict,
            "--output and --format both name a file; this command writes one\n",
        )),
        _ => Ok(output.cloned().or(file.map(PathBuf::from)).filter(|file| file != "-")),
    }
}

/// Runs a command with `file` as its standard output. A failure without output leaves the file alone.
pub(super) fn write_to_file(
    file: &Path,
    io: &mut Io<'_>,
    run: impl FnOnce(&mut Io<'_>) -> CliResult,
) -> CliResult {
    let path = confine_output(file, io)?;
    if is_input(&path) {
        return Err(CliError::usage(format!(
            "the output would overwrite {}, which may be an input; remove it first, or name \
             another file",
            file.display()
        )));
    }
    warn_about_format_name(file, ["table", "human", "json", "csv", "markdown", "html"], io);
    let mut output = Vec::new();
    let result = run(&mut Io {
        stdin: &mut *io.stdin,
        stdout: &mut output,
        stderr: &mut *io.stderr,
        cwd: io.cwd.clone(),
        stdout_terminal: false,
        width: None,
        ..*io
    });
    if !output.is_empty() || matches!(result, Ok(Exit::Success | Exit::Findings)) {
        disk::write_output(&path, &output)
            .map_err(|error| CliError::write(file.display(), error))?;
    }
    result
}

/// Whether a file exists and is YAML, or JSON that cpcap did not write.
fn is_input(path: &Path) -> bool {
    if !has_manifest_extension(path) || !path.is_file() {
        return false;
    }
    let text = std::fs::read_to_string(path).unwrap_or_default();
    let is_report = |document: &yaml::YamlDocument<'_>| {
        let tree = &document.tree;
        let Some(root) = tree.root() else { return false };
        // `--all-profiles` prints a list of reports.
        let report = tree.items(root).first().copied().unwrap_or(root);
        tree.get(report, "schemaVersion").is_some()
    };
    path.metadata().is_ok_and(|file| file.len() > 0) && !yaml::read(&text).iter().any(is_report)
}
