//! `cpcap lint`: from arguments to findings on a stream.

pub(in crate::cli) mod args;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::analysis::landscape::Input;
use crate::analysis::messages;
use crate::base::config::Settings;
use crate::base::finding::Severity;
use crate::base::source::Sources;
use crate::check::apply::lint_applied;
use crate::check::fix::Job;
use crate::check::lint::Outcome;
use crate::cli::destination::{Destination, destinations, find_checkout};
use crate::cli::flags::OperationArg;
use crate::cli::inputs::Failure;
use crate::cli::landscapes::require_one_landscape;
use crate::cli::progress;
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::settings::Found;
use crate::cli::{CliError, CliResult, Exit, Io, baseline, disk, fixes, input_errors, settings};
use crate::output::findings::{self, Format, Look};

use args::LintArgs;

pub(in crate::cli) fn run(args: &LintArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = destinations(&args.format, args.output.clone(), &io.cwd)?;
    counts_somewhere(args, &destinations)?;
    let request = InputRequest {
        profiles: &args.profile.profiles,
        old: &args.old,
        apply: args.apply.mode,
        stored: &args.apply.stored,
        objects_exist: args.operation == Some(OperationArg::Update),
        now: args.clock.now,
        skip_baseline: args.write_baseline,
        ..InputRequest::new(&args.input, &args.paths).with_rules(&args.settings)
    };
    runner::run_all(&request, io, |loaded, io| {
        execute(args, &destinations, loaded, io)
    })
}

fn execute(
    args: &LintArgs,
    destinations: &[Destination],
    landscapes: &[LoadedInputs<'_>],
    io: &mut Io<'_>,
) -> CliResult {
    if args.fix || args.diff {
        require_one_landscape(landscapes.iter().map(LoadedInputs::landscape), "fixing")?;
    }
    let loaded = &landscapes[0];
    let sources = &loaded.sources;
    let (chosen, found) = (&args.settings, loaded.reader.found());
    overwrites_nothing(args, found, destinations, &io.cwd)?;
    let (judged, context, old, stdin) =
        (&loaded.primary, &loaded.context, &loaded.old, loaded.stdin);
    let deny = settings::deny(chosen, found);
    let mut outcome = lint_landscapes(args, landscapes);
    if args.write_baseline {
        return write_baseline(
            baseline::path(chosen, found, &io.cwd).as_deref(),
            &outcome,
            (
                &landscapes
                    .iter()
                    .flat_map(LoadedInputs::all)
                    .collect::<Vec<_>>(),
                sources,
            ),
            &loaded.failures,
            args.display.quiet,
            io,
        );
    }
    let fails = |outcome: &Outcome| {
        outcome
            .findings
            .iter()
            .any(|finding| finding.severity >= deny)
    };
    input_errors::of_unread_users(&outcome.unread_users, sources, io);
    let ambiguous = input_errors::of_rivals(&outcome.ambiguous, sources, io);
    let mut end = End {
        failed: ambiguous,
        found: fails(&outcome),
    };
    if args.fix || args.diff {
        let files = fixes::changeable(judged, old, sources);
        let job = Job {
            judged,
            context,
            old,
            files: &files,
            settings: &lint_settings(args, loaded),
            with_unsafe: args.unsafe_fixes,
        };
        let mut done = fixes::run(sources, outcome, job);
        if args.diff {
            end.found |= fixes::diff(
                sources,
                &done,
                io.color(io.stdout_terminal, args.display.color),
                io,
            )?;
            if !args.display.quiet {
                drop(writeln!(
                    io.stderr,
                    "{}",
                    findings::would_fix(&done.outcome.summary)
                ));
            }
            return Ok(end.exit());
        }
        end.failed |= !fixes::write(sources, &mut done, stdin, job, io)?;
        done.outcome.trace_rendered(&done.sources);
        end.found = fails(&done.outcome);
        let stream = if stdin.is_some() {
            Stream::Error
        } else {
            Stream::Output
        };
        end.failed |= !print(
            args,
            deny,
            destinations,
            (&done.outcome, &done.sources),
            stream,
            io,
        )?;
        return Ok(end.exit());
    }
    outcome.trace_rendered(sources);
    match print(
        args,
        deny,
        destinations,
        (&outcome, sources),
        Stream::Output,
        io,
    ) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => {}
        printed => end.failed |= !printed?,
    }
    Ok(end.exit())
}

fn lint_settings(args: &LintArgs, loaded: &LoadedInputs<'_>) -> Settings {
    Settings {
        operation: args.operation.unwrap_or_default().into(),
        preview: args.preview.chosen(),
        ..loaded.settings.clone()
    }
}

/// Lints each landscape on its own, and merges the results.
fn lint_landscapes(args: &LintArgs, landscapes: &[LoadedInputs<'_>]) -> Outcome {
    let mut outcomes = landscapes.iter().map(|loaded| {
        lint_applied(
            &loaded.sources,
            &loaded.primary,
            &loaded.context,
            &loaded.old,
            &lint_settings(args, loaded),
            &mut progress::set_count,
        )
    });
    let mut merged = outcomes.next().unwrap_or_default();
    outcomes.for_each(|outcome| merged.merge(outcome));
    merged
}

struct End {
    /// Something could not be read or written.
    failed: bool,
    /// Something is left that fails a run.
    found: bool,
}

impl End {
    fn exit(&self) -> Exit {
        match (self.failed, self.found) {
            (true, _) => Exit::Failure,
            (_, true) => Exit::Findings,
            _ => Exit::Success,
        }
    }
}

/// The destination of findings without a file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stream {
    Output,
    Error,
}

/// Writes what was found into the baseline. What could not be read is not in it, so then there is
/// none.
fn write_baseline(
    path: Option<&Path>,
    outcome: &Outcome,
    (inputs, sources): (&[Input], &Sources),
    failures: &[Failure],
    quiet: bool,
    io: &mut Io<'_>,
) -> CliResult {
    let Some(path) = path else {
        return Err(CliError::input(
            "--write-baseline needs a file: name one with --baseline, or set `baseline` in \
             .cpcap.yaml",
        ));
    };
    if !failures.is_empty() {
        return Ok(Exit::Failure);
    }
    if let Err(error) = baseline::save(path, &outcome.findings, inputs, sources, &io.cwd) {
        let name = path.display().to_string();
        return Err(CliError::input(disk::unwritable(
            &name,
            &io.cwd.join(path),
            &error,
        )));
    }
    if !quiet {
        drop(writeln!(
            io.stderr,
            "wrote {} to {}",
            messages::count(outcome.findings.len(), "finding"),
            path.display()
        ));
    }
    Ok(Exit::Success)
}

/// Counts of `--statistics` have no place in the other forms.
fn counts_somewhere(args: &LintArgs, destinations: &[Destination]) -> CliResult<()> {
    let counts = |of: &Destination| matches!(of.format, Format::Human | Format::Json);
    if args.statistics && !destinations.iter().all(counts) {
        return Err(CliError::Usage(
            "--statistics needs the form human or json".to_owned(),
        ));
    }
    Ok(())
}

/// Says which file that is read something would be written over.
fn overwrites_nothing(
    args: &LintArgs,
    found: Option<&Found>,
    destinations: &[Destination],
    cwd: &Path,
) -> CliResult<()> {
    let chosen = &args.settings;
    let baseline = baseline::path(chosen, found, cwd);
    let config = found.map(|found| PathBuf::from(found.name()));
    let read: Vec<&PathBuf> = args
        .paths
        .iter()
        .chain(&args.old)
        .chain(&args.profile.profiles)
        .chain(&chosen.context.with)
        .chain(&config)
        .collect();
    let accepted = baseline
        .iter()
        .filter(|_| args.write_baseline)
        .map(|file| (file, "--baseline", None));
    let flag = |file: &PathBuf| {
        if args.output.as_ref() == Some(file) {
            "--output"
        } else {
            "--format"
        }
    };
    let files = destinations
        .iter()
        .filter_map(|destination| destination.file.as_ref());
    for (file, flag, more) in files
        .map(|file| (file, flag(file), baseline.as_ref()))
        .chain(accepted)
    {
        if read
            .iter()
            .copied()
            .chain(more)
            .any(|input| is_same(cwd, input, file))
        {
            return Err(CliError::Usage(format!(
                "{flag} would overwrite {}, which is an input",
                file.display()
            )));
        }
    }
    Ok(())
}

/// Whether two paths name the same file that exists.
fn is_same(cwd: &Path, a: &Path, b: &Path) -> bool {
    let real = |path: &Path| cwd.join(path).canonicalize().ok();
    real(a).is_some_and(|a| Some(a) == real(b))
}

/// Writes all forms, and says on standard error which file could not be written. Returns whether
/// all could.
fn print(
    args: &LintArgs,
    deny: Severity,
    destinations: &[Destination],
    (outcome, sources): (&Outcome, &Sources),
    stream: Stream,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let terminal = if stream == Stream::Output {
        io.stdout_terminal
    } else {
        io.stderr_terminal
    };
    let (color, color_elsewhere) = (
        io.color(terminal, args.display.color),
        io.color(false, args.display.color),
    );
    let width = io.columns();
    let checkout = find_checkout(&io.cwd);
    let look = |terminal: bool, color: bool| Look {
        color,
        width,
        max_findings: if args.max_findings == 0 {
            usize::MAX
        } else {
            args.max_findings
        },
        links: terminal,
        folded: args.summary,
        statistics: args.statistics,
        quiet: args.display.quiet,
        failing: deny,
        checkout: checkout.as_ref(),
    };
    if destinations
        .iter()
        .any(|destination| destination.format == Format::Sarif)
        && let Some(warning) = findings::sarif_truncation_warning(outcome)
    {
        io.complain(&warning);
    }
    // Files come first: they must exist even if the reader of standard output stops.
    let mut written = true;
    for (format, path) in destinations
        .iter()
        .filter_map(|destination| Some((destination.format, destination.file.as_ref()?)))
    {
        if let Err(error) = write_file(
            format,
            outcome,
            sources,
            look(false, color_elsewhere),
            &io.cwd.join(path),
        ) {
            let name = path.display().to_string();
            io.complain(&disk::unwritable(&name, &io.cwd.join(path), &error));
            written = false;
        }
    }
    let out: &mut dyn Write = if stream == Stream::Output {
        &mut *io.stdout
    } else {
        &mut *io.stderr
    };
    for destination in destinations
        .iter()
        .filter(|destination| destination.file.is_none())
    {
        findings::write(
            destination.format,
            outcome,
            sources,
            look(terminal, color),
            out,
        )?;
    }
    // In a workflow, findings stand beside the changed lines too, unless the user chose a form.
    if args.format.is_empty()
        && (io.env)("GITHUB_ACTIONS").is_some_and(|value| !value.is_empty() && value != "false")
    {
        findings::write(
            Format::Github,
            outcome,
            sources,
            look(false, color_elsewhere),
            out,
        )?;
    }
    if args.verbose {
        drop(findings::details(outcome, sources, io.stderr));
    }
    // Machine formats keep standard output to themselves.
    if !args.display.quiet
        && destinations
            .iter()
            .all(|destination| destination.format != Format::Human || destination.file.is_some())
    {
        drop(writeln!(
            io.stderr,
            "{}",
            findings::summary(&outcome.summary)
        ));
    }
    Ok(written)
}

fn write_file(
    format: Format,
    outcome: &Outcome,
    sources: &Sources,
    look: Look<'_>,
    path: &Path,
) -> io::Result<()> {
    let mut bytes = Vec::new();
    findings::write(format, outcome, sources, look, &mut bytes)?;
    disk::write(path, &bytes)
}
