//! `--write-baseline`: records the findings, and keeps the entries that the run has not covered.

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages::pluralize;
use cpcap_analysis::probes::list_data_files;
use cpcap_base::config::baseline::BaselineFile;
use cpcap_host::lock::EditLock;
use cpcap_host::{CliError, CliResult, Exit, Io, disk};
use cpcap_input::baseline;
use cpcap_input::runner::LoadedInputs;
use cpcap_linter::lint::LintOutcome;

use super::args::LintArgs;
use super::baseline_coverage::BaselineCoverage;

/// Records the findings in the baseline, unless some input was unreadable.
pub(super) fn write_baseline(
    args: &LintArgs,
    landscapes: &[LoadedInputs<'_>],
    outcome: &LintOutcome,
    io: &mut Io<'_>,
) -> CliResult {
    let loaded = &landscapes[0];
    let config = loaded.reader.config();
    let path = baseline::configured_path(&args.settings, config, &io.cwd).ok_or_else(|| {
        CliError::usage("--write-baseline requires --baseline FILE, or `baseline` in .cpcap.yaml")
    })?;
    if !loaded.failures.is_empty() {
        return Ok(Exit::Failure);
    }
    let inputs: Vec<InputFile> = landscapes
        .iter()
        .flat_map(LoadedInputs::all)
        .chain(list_data_files(&loaded.sources))
        .collect();
    let name = path.display().to_string();
    // Another run may be recording the findings of other files.
    let _lock =
        EditLock::acquire(&[io.cwd.join(&path)]).map_err(|error| CliError::write(&name, error))?;
    let mut previous = baseline::read_previous(
        &args.settings,
        config,
        &inputs,
        args.input.max_file_size,
        &loaded.sources,
        &io.cwd,
    );
    let coverage = BaselineCoverage::new(args, landscapes, &outcome.implications, &path, &io.cwd);
    previous.accepted.retain(|entry, _| !coverage.covers(entry));
    let (written, kept) = BaselineFile::extend(&previous, &outcome.findings);
    baseline::save_baseline(&path, &written, &io.cwd).map_err(|error| {
        CliError::operation(disk::describe_write_error(&name, &io.cwd.join(&path), &error))
    })?;
    if !args.display.quiet {
        let mut line = format!("wrote {} to {name}", pluralize(outcome.findings.len(), "finding"));
        if kept > 0 {
            line += &format!(", and kept {kept} that this run did not check");
        }
        drop(writeln!(io.stderr, "{line}"));
    }
    Ok(Exit::Success)
}
