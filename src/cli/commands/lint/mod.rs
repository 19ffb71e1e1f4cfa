//! `cpcap lint`: validates manifests, and prints, fixes or baselines the findings.

pub(in crate::cli) mod args;
mod baseline;
mod baseline_coverage;
mod sizes;
mod upgrade;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use cpcap_base::config::Settings;
use cpcap_base::finding::Severity;
use cpcap_base::limit::Limit;
use cpcap_base::progress::Step;
use cpcap_base::source::Sources;
use cpcap_base::yaml;
use cpcap_host::{CliError, CliResult, Exit, Io, disk, memory};
use cpcap_input::baseline::configured_path;
use cpcap_input::flags::OperationArg;
use cpcap_input::inputs::has_manifest_extension;
use cpcap_input::landscapes::SourceError;
use cpcap_input::runner::{self, InputRequest, LoadedInputs};
use cpcap_input::saved_reports::is_saved_report;
use cpcap_input::{input_errors, settings};
use cpcap_linter::lint::{LintOutcome, SearchBudget, move_to_origins};
use cpcap_ops::lint::fix::FixJob;
use cpcap_ops::lint::{LintJob, fixable_files, lint_landscape};
use cpcap_output::findings::{self, FindingDisplayOptions, FindingFormat};

use crate::cli::destination::{Destination, find_checkout, resolve_destinations};
use crate::cli::edits::{EditOutcome, NO_FILES_CHANGED};
use crate::cli::fixes::{self, LandscapeFixes, VerifiedFixes};

use args::LintArgs;

pub(in crate::cli) fn run(args: &LintArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = resolve_destinations(&args.format, args.output.clone(), io)?;
    validate_statistics_format(args, &destinations)?;
    let request = InputRequest {
        profiles: &args.profile.profiles,
        old: &args.old,
        target_kubernetes: args.target_kubernetes,
        apply: args.apply,
        validates_files: true,
        reports_coverage: !args.display.quiet,
        objects_exist: args.operation == Some(OperationArg::Update),
        now: args.clock.now,
        skip_baseline: args.write_baseline,
        memory_factor: memory::LINT_FACTOR,
        ..InputRequest::new(&args.input, &args.paths).with_rules(&args.settings)
    };
    let mut last_line = None;
    let mut result = runner::run_all(&request, io, |loaded, io| {
        lint_and_report(args, &destinations, loaded, &mut last_line, io)
    });
    if let Err(error) = &mut result {
        report_render_failure(args, &destinations, error, io)?;
    }
    let exit = result?;
    if let Some(line) = last_line {
        io.stdout.flush()?;
        io.complain(&line);
    }
    Ok(exit)
}

/// Prints the mistakes that keep a source from rendering. The renderer's own error follows them.
fn report_render_failure(
    args: &LintArgs,
    destinations: &[Destination],
    error: &mut CliError,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let Some(causes) = SourceError::take_causes(error) else { return Ok(()) };
    let mut outcome = LintOutcome::with_findings(causes.findings);
    outcome.files = outcome.findings.iter().map(|finding| finding.place.file).collect();
    outcome.recount();
    // The run has stopped before it knew all of its inputs, so any manifest may be one.
    let may_be_input = |file: &PathBuf| {
        let path = io.cwd.join(file);
        path.is_file()
            && has_manifest_extension(&path)
            && !is_saved_report(&path, args.input.max_file_size)
    };
    let mut destinations = destinations.to_vec();
    destinations.retain(|destination| !destination.file.as_ref().is_some_and(may_be_input));
    let stream = if args.diff { FindingsStream::Error } else { FindingsStream::Output };
    write_findings(args, Severity::Error, &destinations, (&outcome, &causes.sources), stream, io)?;
    io.stdout.flush()
}

fn lint_and_report(
    args: &LintArgs,
    destinations: &[Destination],
    landscapes: &[LoadedInputs<'_>],
    last_line: &mut Option<String>,
    io: &mut Io<'_>,
) -> CliResult {
    let loaded = &landscapes[0];
    let sources = &loaded.sources;
    reject_overwriting_inputs(args, loaded, destinations, &io.cwd)?;
    if args.fix {
        loaded.selection.require_whole_files()?;
    }
    loaded.selection.warn_about_shared_file(io);

    let deny = settings::failing_severity(&args.settings, loaded.reader.config());
    let LintResult { mut outcome, to_fix, budget } = lint_landscapes(args, landscapes, io)?;
    loaded.require_fitting_catalogs()?;
    let is_void = has_validated_nothing(args, landscapes, &outcome);
    if args.write_baseline && is_void {
        return Err(CliError::input(suggest_input(landscapes)));
    }
    if args.write_baseline {
        return baseline::write_baseline(args, landscapes, &outcome, io);
    }
    input_errors::print_unreadable_users(&outcome.unread_users, sources, io);
    let is_ambiguous = input_errors::print_ambiguous_pairings(&outcome.ambiguous, sources, io);
    let exit = if args.fix || args.diff {
        apply_fixes(
            args,
            destinations,
            landscapes,
            LintResult { outcome, to_fix, budget },
            last_line,
            io,
        )?
    } else {
        let names = landscapes.iter().filter_map(LoadedInputs::landscape);
        let mut sources = sources.clone();
        move_to_origins(&mut outcome, &mut sources);
        sources.deployment_mut().landscapes = names.map(str::to_owned).collect();
        let stream = FindingsStream::Output;
        if write_findings(args, deny, destinations, (&outcome, &sources), stream, io)? {
            exit_code(&outcome, deny)
        } else {
            Exit::Failure
        }
    };
    if args.verbose {
        for landscape in landscapes {
            sizes::print_sizes(landscape, io);
        }
    }
    if is_void && exit == Exit::Success {
        // An unreadable file is the better explanation.
        *last_line = loaded.failures.is_empty().then(|| suggest_input(landscapes));
        return Ok(Exit::Failure);
    }
    Ok(if is_ambiguous { Exit::Failure } else { exit })
}

/// Whether the run fails for validating no object. A git hook is exempt, because it gets every staged file.
fn has_validated_nothing(
    args: &LintArgs,
    landscapes: &[LoadedInputs<'_>],
    outcome: &LintOutcome,
) -> bool {
    // These options also validate the stored objects.
    let checks_upgrade = args.target_gardener.is_some() || args.target_kubernetes.is_some();
    let validates_stored =
        checks_upgrade && landscapes.iter().any(LoadedInputs::has_stored_objects);
    !(outcome.summary.has_objects() || args.input.skip_unrelated || validates_stored)
}

/// Says how to give a run something to validate.
fn suggest_input(landscapes: &[LoadedInputs<'_>]) -> String {
    let advice = if landscapes.iter().any(LoadedInputs::has_stored_profile) {
        "to validate a live profile, name it with --profile"
    } else if landscapes[0].reader.landscapes().is_empty() {
        "pass a profile or Shoot, run `cpcap init` to set up a chart, or allow this with --skip-unrelated"
    } else {
        "check the paths and the `landscapes` setting, or allow this with --skip-unrelated"
    };
    format!("nothing was validated; {advice}")
}

pub(super) fn exit_code(outcome: &LintOutcome, deny: Severity) -> Exit {
    Exit::from_findings(outcome.findings.iter().any(|finding| finding.severity >= deny))
}

/// Implements `--fix` and `--diff`. Both set the line that ends the output.
fn apply_fixes(
    args: &LintArgs,
    destinations: &[Destination],
    landscapes: &[LoadedInputs<'_>],
    result: LintResult,
    last_line: &mut Option<String>,
    io: &mut Io<'_>,
) -> CliResult {
    let LintResult { outcome, to_fix, budget } = result;
    let loaded = &landscapes[0];
    let sources = &loaded.sources;
    let deny = settings::failing_severity(&args.settings, loaded.reader.config());
    let scopes: Vec<_> = landscapes
        .iter()
        .map(|loaded| {
            (
                fixable_files(&loaded.primary, &loaded.old, &loaded.sources),
                lint_settings(args, loaded),
            )
        })
        .collect();
    let mut proposed = Vec::new();
    for ((loaded, (files, settings)), outcome) in landscapes.iter().zip(&scopes).zip(to_fix) {
        let job = FixJob {
            judged: &loaded.primary,
            context: &loaded.context,
            old: &loaded.old,
            files,
            settings,
            with_unsafe: args.unsafe_fixes,
        };
        proposed.push(LandscapeFixes::new(loaded, outcome, job, &budget));
    }
    let exit_without_fixes = exit_code(&outcome, deny);
    let mut verified = VerifiedFixes::new(proposed, &budget, io);
    if args.diff {
        let fixed = verified.finish();
        let color = io.color(io.stdout_terminal, args.display.color);
        let has_changes = fixes::print_fix_diffs(sources, &fixed, color, io)?;
        if !args.display.quiet {
            let flags = if args.unsafe_fixes { "--fix --unsafe-fixes" } else { "--fix" };
            let fixes = findings::would_fix(&fixed.outcome.summary);
            // The exit code would otherwise have no visible reason.
            let is_failing_silently = !has_changes && exit_without_fixes == Exit::Findings;
            let hint = if is_failing_silently { "; omit --diff to see the findings" } else { "" };
            *last_line = Some(format!("{NO_FILES_CHANGED}; {flags} {fixes}{hint}"));
        }
        return Ok(if has_changes { Exit::Findings } else { exit_without_fixes });
    }
    let written = verified.write(io)?;
    let mut fixed = verified.finish();
    fixed.sources.deployment_mut().landscapes =
        landscapes.iter().filter_map(LoadedInputs::landscape).map(str::to_owned).collect();
    let files = fixed.fixed.keys().filter(|file| Some(**file) != loaded.stdin);
    let changed =
        files.filter(|file| sources.get(**file).text() != fixed.sources.get(**file).text());
    let names: Vec<String> = changed.map(|file| sources.get(*file).name().to_owned()).collect();
    if !names.is_empty() && !args.display.quiet {
        *last_line = Some(EditOutcome::Written(names).describe());
    }
    fixed.outcome.implications = outcome.implications;
    move_to_origins(&mut fixed.outcome, &mut fixed.sources);
    // When fixing stdin, stdout carries the fixed manifest.
    let stream =
        if loaded.stdin.is_some() { FindingsStream::Error } else { FindingsStream::Output };
    let result = (&fixed.outcome, &fixed.sources);
    let printed = write_findings(args, deny, destinations, result, stream, io)?;
    Ok(if written && printed { exit_code(&fixed.outcome, deny) } else { Exit::Failure })
}

fn lint_settings(args: &LintArgs, loaded: &LoadedInputs<'_>) -> Settings {
    Settings {
        operation: args.operation.unwrap_or_default().into(),
        preview: args.preview.enabled(),
        ..loaded.settings.clone()
    }
}

/// The findings of all landscapes.
struct LintResult {
    outcome: LintOutcome,
    /// The findings of each landscape, if they are to be fixed.
    to_fix: Vec<LintOutcome>,
    /// What is left for the fixes.
    budget: SearchBudget,
}

/// Lints each landscape on its own, and merges the results.
fn lint_landscapes(
    args: &LintArgs,
    landscapes: &[LoadedInputs<'_>],
    io: &mut Io<'_>,
) -> CliResult<LintResult> {
    let budget = SearchBudget::default();
    let mut to_fix = Vec::new();
    let outcomes = landscapes.iter().enumerate().map(|(index, loaded)| {
        let _step = Step::enter_landscape(loaded.landscape(), index, landscapes.len());
        let settings = lint_settings(args, loaded);
        let target = args
            .target_gardener
            .map(|release| upgrade::configure_target(release, args, loaded, &settings, io))
            .transpose()?;
        let job = LintJob {
            sources: &loaded.sources,
            primary: &loaded.primary,
            context: &loaded.context,
            old: &loaded.old,
            settings: &settings,
            is_limited: loaded.is_limited,
            target,
            is_reported: !(args.fix || args.diff || args.write_baseline),
            coverage: loaded.coverage_recorder(),
            budget: &budget,
        };
        let outcome = lint_landscape(&job);
        if args.fix || args.diff {
            to_fix.push(outcome.clone());
        }
        Ok((loaded.landscape(), outcome))
    });
    let outcome = LintOutcome::combine(outcomes.collect::<CliResult<_>>()?);
    Ok(LintResult { outcome, to_fix, budget })
}

/// The stream for the format that is not written to a file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FindingsStream {
    Output,
    Error,
}

/// Only the human and JSON formats can show `--statistics`.
fn validate_statistics_format(args: &LintArgs, destinations: &[Destination]) -> CliResult<()> {
    let supports_statistics = |destination: &Destination| {
        matches!(destination.format, FindingFormat::Human | FindingFormat::Json)
    };
    if args.statistics && !destinations.iter().all(supports_statistics) {
        return Err(CliError::Usage("--statistics requires the human or json format".to_owned()));
    }
    Ok(())
}

/// Fails if an output file or the new baseline would overwrite an input.
fn reject_overwriting_inputs(
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    destinations: &[Destination],
    cwd: &Path,
) -> CliResult<()> {
    let rule_args = &args.settings;
    let config = loaded.reader.config();
    let baseline = configured_path(rule_args, config, cwd);
    let config_path = config.map(|config| PathBuf::from(config.name()));
    let input_paths: Vec<&PathBuf> = args
        .paths
        .iter()
        .chain(&args.old)
        .chain(&args.profile.profiles)
        .chain(&rule_args.context.with)
        .chain(&config_path)
        .chain(loaded.reader.exports().paths())
        .collect();
    let baseline_output = match &baseline {
        Some(file) if args.write_baseline => Some((file, "--baseline", None)),
        _ => None,
    };
    let flag = |file: &PathBuf| {
        if args.output.as_ref() == Some(file) { "--output" } else { "--format" }
    };
    let files = destinations.iter().filter_map(|destination| destination.file.as_ref());
    for (file, flag, extra_input) in
        files.map(|file| (file, flag(file), baseline.as_ref())).chain(baseline_output)
    {
        if input_paths
            .iter()
            .copied()
            .chain(extra_input)
            .any(|input| is_same_file(cwd, input, file))
            || is_loaded_manifest(file, &loaded.sources, cwd)
        {
            return Err(CliError::Usage(format!(
                "{flag} would overwrite {}, which is an input",
                file.display()
            )));
        }
    }
    Ok(())
}

/// Whether `file` was read as a manifest. A directory search also finds the output of earlier runs,
/// which contains no Kubernetes objects and may be replaced.
fn is_loaded_manifest(file: &Path, sources: &Sources, cwd: &Path) -> bool {
    let has_object = |text: &str| {
        yaml::read(text).iter().any(|document| {
            document.tree.root().is_some_and(|root| document.tree.get(root, "apiVersion").is_some())
        })
    };
    cwd.join(file).is_file()
        && sources.iter().any(|(_, source)| {
            is_same_file(cwd, Path::new(source.path()), file) && has_object(source.text())
        })
}

/// Whether both paths refer to the same existing file.
fn is_same_file(cwd: &Path, first: &Path, second: &Path) -> bool {
    let canonical = |path: &Path| cwd.join(path).canonicalize().ok();
    canonical(first).is_some_and(|path| Some(path) == canonical(second))
}

/// Writes the findings in each format. Returns `false` if a file could not be written.
fn write_findings(
    args: &LintArgs,
    deny: Severity,
    destinations: &[Destination],
    (outcome, sources): (&LintOutcome, &Sources),
    stream: FindingsStream,
    io: &mut Io<'_>,
) -> io::Result<bool> {
    let terminal =
        if stream == FindingsStream::Output { io.stdout_terminal } else { io.stderr_terminal };
    let checkout = find_checkout(&io.cwd);
    let build_options = |terminal: bool| FindingDisplayOptions {
        color: io.color(terminal, args.display.color),
        width: io.columns(),
        max_findings: Limit::unless(args.max_findings == 0, args.max_findings).to_count(),
        links: terminal,
        folded: args.summary,
        statistics: args.statistics,
        quiet: args.display.quiet,
        failing: deny,
        checkout: checkout.as_ref(),
    };
    let options = build_options(terminal);
    let plain = build_options(false);
    if destinations.iter().any(|destination| destination.format == FindingFormat::Sarif)
        && let Some(warning) = findings::sarif_truncation_warning(outcome)
    {
        io.complain(&warning);
    }
    let write = |format, options, out: &mut dyn Write| {
        findings::write(format, outcome, sources, options, out)
    };
    // Write the files first, so that they exist even if stdout cannot be written.
    let mut written = true;
    for (format, path) in destinations
        .iter()
        .filter_map(|destination| Some((destination.format, destination.file.as_ref()?)))
    {
        let absolute = io.cwd.join(path);
        let mut bytes = Vec::new();
        let result =
            write(format, plain, &mut bytes).and_then(|()| disk::write_output(&absolute, &bytes));
        if let Err(error) = result {
            let name = path.display().to_string();
            io.complain(&disk::describe_write_error(&name, &absolute, &error));
            written = false;
        }
    }
    let out: &mut dyn Write =
        if stream == FindingsStream::Output { &mut *io.stdout } else { &mut *io.stderr };
    for destination in destinations.iter().filter(|destination| destination.file.is_none()) {
        write(destination.format, options, out)?;
    }
    // In GitHub Actions, also annotate the changed lines unless a format was specified.
    if args.format.is_empty()
        && (io.env)("GITHUB_ACTIONS").is_some_and(|value| !value.is_empty() && value != "false")
    {
        write(FindingFormat::Github, plain, out)?;
    }
    if args.verbose {
        drop(findings::write_details(outcome, sources, io.stderr));
    }
    // Only the human format includes the summary on stdout.
    if !args.display.quiet
        && destinations.iter().all(|destination| {
            destination.format != FindingFormat::Human || destination.file.is_some()
        })
    {
        drop(writeln!(io.stderr, "{}", findings::summary(&outcome.summary)));
    }
    Ok(written)
}
