//! Writes the report of `cpcap check` in each requested format.

use std::io;
use std::path::Path;

use cpcap_base::limit::Limit;
use cpcap_base::model::time::Time;
use cpcap_base::source::{Source, Sources};
use cpcap_host::paths::identify_path;
use cpcap_host::{CliError, CliResult, Io, disk};
use cpcap_input::inputs::{format_path, has_manifest_extension};
use cpcap_input::repository::{FileTree, SkippedFiles, is_manifest_name, walk_directory};
use cpcap_output::findings::{self, FindingDisplayOptions, FindingFormat};
use cpcap_output::json;
use cpcap_output::pages::{self, ComparedInputs, ComparisonInfo};
use cpcap_output::secrets::MaskedJson;
use cpcap_output::views::check::CheckReport;
use cpcap_output::views::diff::ReportExtent;

use crate::cli::commands::check::args::{CheckArgs, CheckFormat};
use crate::cli::destination::{Destination, find_checkout};

/// Fails if an output file is a YAML file, or a JSON file of the base revision.
pub(super) fn reject_overwriting_inputs(
    destinations: &[Destination<CheckFormat>],
    base: &FileTree,
    cwd: &Path,
) -> CliResult<()> {
    let is_input = |path: String| {
        is_manifest_name(&path) && (base.contains(&path) || !path.ends_with(".json"))
    };
    reject_overwriting(destinations, cwd, &|file| base.relative_path(file).is_some_and(is_input))
}

/// Fails if an output file is one of the `rendered` paths, or a manifest below one.
pub(super) fn reject_overwriting_rendered(
    destinations: &[Destination<CheckFormat>],
    rendered: &[&Path],
    cwd: &Path,
) -> CliResult<()> {
    reject_overwriting(destinations, cwd, &|file| {
        let mut roots = rendered.iter().map(|path| identify_path(cwd, path));
        roots.any(|root| file == root || file.starts_with(root) && has_manifest_extension(file))
    })
}

fn reject_overwriting(
    destinations: &[Destination<CheckFormat>],
    cwd: &Path,
    is_input: &dyn Fn(&Path) -> bool,
) -> CliResult<()> {
    for file in destinations.iter().flat_map(|output| &output.file) {
        let absolute = identify_path(cwd, file);
        if absolute.exists() && is_input(&absolute) {
            return Err(CliError::usage(format!(
                "the report would overwrite {}, which is an input",
                file.display()
            )));
        }
    }
    Ok(())
}

pub(super) fn write_report(
    args: &CheckArgs,
    destinations: &[Destination<CheckFormat>],
    result: (&CheckReport, &Sources),
    now: Time,
    io: &mut Io<'_>,
) -> CliResult<()> {
    let render = |format, is_terminal| format_report(args, format, result, now, is_terminal, io);
    let mut stdout = Vec::new();
    for Destination { format, file } in destinations {
        let bytes = render(*format, file.is_none() && io.stdout_terminal)?;
        match file {
            Some(file) => disk::write_output(&io.cwd.join(file), &bytes)
                .map_err(|error| CliError::write(file.display(), error))?,
            None => stdout = bytes,
        }
    }
    if args.format.is_empty() && (io.env)("GITHUB_ACTIONS").is_some_and(|value| value == "true") {
        stdout.extend(render(CheckFormat::Github, false)?);
    }
    Ok(io.stdout.write_all(&stdout)?)
}

fn format_report(
    args: &CheckArgs,
    format: CheckFormat,
    (report, sources): (&CheckReport, &Sources),
    now: Time,
    is_terminal: bool,
    io: &Io<'_>,
) -> io::Result<Vec<u8>> {
    let quiet = args.display.quiet;
    let secrets = sources.list_message_secrets();
    let changes = || report.change_report().without_secrets(&secrets);
    let data = || MaskedJson { report: report.json(sources), secrets: secrets.clone() };
    let format = match format {
        CheckFormat::Human => {
            let is_unlimited = args.expand || args.max_impacts == 0;
            let extent = ReportExtent {
                max_impacts: Limit::unless(is_unlimited, args.max_impacts).to_count(),
            };
            let options = io.render_options(io.color(is_terminal, args.display.color));
            let mut text = changes().document(extent).quiet(quiet).text(options);
            if args.verbose {
                text += &report.files_text();
            }
            return Ok(text.into_bytes());
        }
        CheckFormat::Markdown => return Ok(changes().markdown().into_bytes()),
        CheckFormat::Json => {
            let mut bytes = Vec::new();
            json::write_report(&data(), &mut bytes)?;
            return Ok(bytes);
        }
        CheckFormat::Html => {
            let compared = ComparisonInfo {
                inputs: match &report.rendered {
                    Some(new) => ComparedInputs::Paths(vec![report.base.clone(), new.clone()]),
                    None => ComparedInputs::Git(report.base.clone(), Vec::new()),
                },
                now,
                is_time_explicit: args.clock.now.is_some(),
            };
            return Ok(pages::render_diff_page(&changes(), &compared, Vec::new(), &data(), quiet)
                .into_bytes());
        }
        CheckFormat::Compact => FindingFormat::Compact,
        CheckFormat::Sarif => FindingFormat::Sarif,
        CheckFormat::Github => FindingFormat::Github,
        CheckFormat::Gitlab => FindingFormat::Gitlab,
        CheckFormat::Junit => FindingFormat::Junit,
    };
    let checkout = find_checkout(&io.cwd);
    let mut bytes = Vec::new();
    let options = FindingDisplayOptions {
        checkout: checkout.as_ref(),
        quiet,
        ..FindingDisplayOptions::default()
    };
    let mut outcome = report.annotations(format, sources);
    let mut sources = sources.clone();
    if format == FindingFormat::Sarif {
        // The change may have deleted every file that was read.
        if let Some(name) = find_any_file(&io.cwd) {
            sources.add(Source::new(name, ""));
        }
        let exists = |name: &str| io.cwd.join(name).is_file();
        findings::move_to_existing_files(&mut outcome.findings, &sources, &exists);
    }
    findings::write(format, &outcome, &sources, options, &mut bytes)?;
    Ok(bytes)
}

fn find_any_file(cwd: &Path) -> Option<String> {
    let listing = walk_directory(cwd, SkippedFiles::Ignored, |_| true).ok()?;
    let file = listing.paths.iter().filter(|path| path.is_file()).min()?;
    Some(format_path(file.strip_prefix(cwd).ok()?))
}
