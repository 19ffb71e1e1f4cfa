//! `cpcap diff`: compares two revisions and reports the impact on Shoots.

pub(in crate::cli) mod args;
mod revisions;

use std::io;

use cpcap_analysis::landscape::parse_files;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_compare::plan::{ChangeState, ComparisonStorage, ParsedRevisions, compare_revisions};
use cpcap_compare::verdict::{Assessment, ExitPolicy, LandscapePolicy};
use cpcap_host::{CliError, CliResult, Exit, Io, memory};
use cpcap_input::input_errors;
use cpcap_input::landscapes::LandscapeManifests;
use cpcap_input::runner::{InputRequest, Loader, for_each_landscape, require_one_landscape};
use cpcap_ops::maintain;
use cpcap_output::pages;
use cpcap_output::secrets::MaskedJson;
use cpcap_output::views::diff::{ChangeReport, DiffReport};

use args::{DiffArgs, DiffFormat};
use revisions::DiffInputs;

pub(in crate::cli) fn run(args: &DiffArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        with: &args.context.with,
        apply: args.apply,
        validates_files: true,
        reads_stdin: args.paths.iter().any(|path| path.as_os_str() == "-"),
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.against_now,
        memory_factor: memory::LINT_FACTOR,
        ..InputRequest::new(&args.input, &[])
    };
    let mut loader = Loader::new(&request, io)?;
    let DiffInputs { revisions, selected, .. } = DiffInputs::load(args, &mut loader, io)?;
    if matches!(args.format, DiffFormat::Json | DiffFormat::Html) {
        let names = revisions.landscapes.iter().map(LandscapeManifests::name);
        require_one_landscape(names, "this output format")?;
    }
    let landscapes = loader.load_revisions(revisions, io)?;
    if let Some(loaded) = landscapes.first() {
        input_errors::print_failures(&loaded.failures, io);
    }
    for_each_landscape(&landscapes, io, &mut |loaded, io| {
        let sources = &loaded.sources;
        let settings = &loaded.settings;
        let revisions = ParsedRevisions {
            sources,
            old: parse_files(sources, &loaded.old),
            new: parse_files(sources, &loaded.primary),
            context: parse_files(sources, &loaded.context),
            are_files: args.compares_files(&io.cwd),
            asked: selected.clone(),
        };
        let lacks_separator = input_errors::print_syntax_problems(&revisions.texts(), sources, io);
        let is_complete = loaded.failures.is_empty() && !lacks_separator;
        let policy = loaded.reader.config().map(|config| &config.file.policy);
        let policy = LandscapePolicy::new(policy, loaded.landscape(), settings.now);
        let exit = ExitPolicy::Report {
            denied: &args.deny_impact,
            deny_unknown: args.deny_unchecked,
            is_complete,
        };
        let mut storage = ComparisonStorage::default();
        let comparison = compare_revisions(revisions, settings, &mut storage);
        let assessment = Assessment::new(&comparison, sources, policy, exit);
        report_assessment(args, &assessment, sources, io)
    })
}

/// Prints the result and returns the exit code.
fn report_assessment(
    args: &DiffArgs,
    assessment: &Assessment<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) -> CliResult {
    let comparison = assessment.comparison;
    if !comparison.has_objects && comparison.unreadable.is_empty() && sources.gaps.is_empty() {
        return Err(CliError::input(
            "found no CloudProfile, NamespacedCloudProfile or Shoot in either revision",
        ));
    }
    print_assessment(args, assessment, sources, io)?;
    Ok(match assessment.summary.exit_code() {
        0 => Exit::Success,
        1 => Exit::Findings,
        _ => Exit::Failure,
    })
}

fn print_assessment(
    args: &DiffArgs,
    assessment: &Assessment<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let quiet = args.display.quiet;
    let now = assessment.policy.now;
    let report = |expand| ChangeReport::from_assessment(assessment, sources, expand);
    let data = || MaskedJson {
        report: DiffReport::new(assessment, sources),
        secrets: sources.list_message_secrets(),
    };
    let text = match args.format {
        DiffFormat::Human => {
            let document = report(args.expand).document(args.extent());
            io.render(document, quiet, args.display.color)
        }
        DiffFormat::Markdown => report(args.expand).markdown(),
        DiffFormat::Html => {
            let calendar =
                |profile| maintain::build_calendar(profile, now, (Time::MIN, Time::MAX), sources);
            let objects = &assessment.comparison.objects;
            let calendars = objects.iter().filter_map(|object| {
                // Inherited changes are already in the parent's calendar.
                if object.state == ChangeState::Same {
                    return None;
                }
                let [old, new] = object.profiles?;
                maintain::compare_calendars(calendar(old), calendar(new))
            });
            pages::render_diff_page(
                &report(args.expand),
                &args.compared(now),
                calendars.collect(),
                &data(),
                quiet,
            )
        }
        DiffFormat::Json => return io.print_json(&data()),
    };
    io.stdout.write_all(text.as_bytes())
}
