//! Leaves a report when the check cannot run, so that the report of an earlier run does not survive.

use std::path::Path;

use cpcap_base::config::file::NAME;
use cpcap_base::source::{Place, Source, Sources};
use cpcap_host::paths::identify_path;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::exports::split_landscape;
use cpcap_input::inputs::{format_path, has_manifest_extension};
use cpcap_input::landscapes::SourceError;
use cpcap_input::saved_reports::is_saved_report;
use cpcap_input::values::TimeArg;
use cpcap_output::views::check::CheckReport;

use super::args::{CheckArgs, CheckFormat};
use super::output::write_report;
use crate::cli::destination::Destination;

pub(super) fn report_failure(
    args: &CheckArgs,
    destinations: &[Destination<CheckFormat>],
    error: CliError,
    io: &mut Io<'_>,
) -> CliResult {
    let source = match &error {
        CliError::Write { .. } | CliError::Output(_) => return Err(error),
        CliError::Operation(cause) => cause.downcast_ref::<SourceError>(),
        _ => None,
    };
    let config = args.input.file.config.as_deref().map_or(NAME.to_owned(), format_path);
    let file = source.map_or(&config, |source| &source.file);
    let line = source.map_or(0, |source| source.line - 1);
    let mut sources = Sources::default();
    // The file is not quoted, because it may hold secrets.
    let file = sources.add(Source::new(file, "\n".repeat(line)));
    let place = Place { file, span: sources.get(file).line_span(line) };
    let mut report = CheckReport::new(args.base.as_deref().unwrap_or_default(), args.expand, false);
    let message = match &error {
        CliError::Ambiguous { message, candidates } => {
            format!("{message} {}", candidates.join(", "))
        }
        _ => error.to_string(),
    };
    report.abort(&message, place, source.is_some(), &sources);

    let is_text =
        |output: &Destination<_>| output.file.is_none() && output.format == CheckFormat::Human;
    let mut destinations = destinations.to_vec();
    destinations.retain(|output| match &output.file {
        Some(file) => !may_be_input(file, args, &io.cwd),
        // Unless a source is to blame, the text would only repeat the error.
        None => source.is_some() || !is_text(output),
    });
    let now = TimeArg::or_now(args.clock.now, io.now);
    match write_report(args, &destinations, (&report, &sources), now, io) {
        Ok(()) if io.stdout_terminal && destinations.iter().any(is_text) => {
            return Ok(Exit::Failure);
        }
        Ok(()) => {}
        Err(other) => other.report(io),
    }
    Err(error)
}

/// The check may have stopped before it knew its inputs, so any manifest counts.
fn may_be_input(file: &Path, args: &CheckArgs, cwd: &Path) -> bool {
    let path = identify_path(cwd, file);
    let mut rendered = args.rendered.iter().map(|value| split_landscape(value, cwd).1);
    path.is_file()
        && (rendered.any(|input| identify_path(cwd, input) == path)
            || has_manifest_extension(&path) && !is_saved_report(&path, args.input.max_file_size))
}
