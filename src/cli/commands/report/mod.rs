//! `cpcap report`: writes an HTML report.

pub(in crate::cli) mod args;
mod site;
mod validation_gaps;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::messages::pluralize;
use crate::analysis::profile_errors::ProfileErrors;
use crate::analysis::resolution::effective_profile::{EffectiveProfile, ProfileName};
use crate::analysis::resolution::parents::ParentIndex;
use crate::analysis::{Snapshot, Uncertainty};
use crate::apply::StoredForms;
use crate::base::config::{Preview, Settings};
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};
use crate::host::{CliError, CliResult, Exit, Io, progress};
use crate::input::repository::Confinement;
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::input::settings;
use crate::linter::lint::{describe_uncertainty, validate_profiles};
use crate::ops::maintain::build_calendar;
use crate::ops::table::{TableFilters, TableKind, TableSubject};
use crate::output::findings::summary;
use crate::output::pages::{self, ProfilePage, ProfilePageOptions, ReportedProfile, SiteContents};
use crate::output::views::unknown::describe_error;

use args::ReportArgs;
use validation_gaps::find_gaps;

pub(in crate::cli) fn run(args: &ReportArgs, io: &mut Io<'_>) -> CliResult {
    if args.output.as_os_str() == "-" {
        return Err(CliError::usage(
            "a report cannot be written to stdout; specify a directory, as in `-o site/`",
        ));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        now: args.clock.now,
        subject: CommandSubject::Profiles,
        notes_missing_export: io.are_directories(&args.paths),
        reports_coverage: !args.quiet,
        ..InputRequest::new(&args.input, &args.paths).with_rules(&args.settings)
    };
    let command = (AnalysisCommand::Report, Preview::default());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
        write_report(args, loaded, snapshot, problems, io)
    })
}

fn write_report(
    args: &ReportArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    if let Some(coverage) = loaded.coverage_recorder() {
        coverage.record(snapshot, &loaded.settings.choice);
    }
    loaded.require_fitting_catalogs()?;
    let sources = &loaded.sources;
    let now = loaded.settings.now;
    let settings =
        Settings { operation: args.operation.into(), answers: true, ..loaded.settings.clone() };

    let stored = StoredForms::new(snapshot, &settings);
    let outcome = stored.apply(snapshot, &settings, &mut progress::set_count).outcome;
    let filters = TableFilters::default();
    let options =
        ProfilePageOptions { kind: TableKind::Versions, filters: &filters, now, quiet: args.quiet };
    let uses = snapshot.uses(now);
    let profiles = snapshot
        .input
        .items
        .iter()
        .filter(|item| item.body.profile().is_some() && loaded.selection.includes(item));
    let validated = validate_profiles(snapshot, profiles.clone(), &settings);
    let mut entries = Vec::new();
    for item in profiles {
        let profile = snapshot.profile_for(item).inspect_err(|reason| problems.report(reason));
        entries.push(build_entry(
            item,
            profile.as_ref().copied(),
            &validated.errors_of(item),
            snapshot.parents(),
            sources,
            options,
        ));
    }
    let pages = entries.len();
    for tie in &snapshot.ties().all {
        problems.report(&Uncertainty::AmbiguousProfile(tie));
    }
    let mut unread: Vec<String> =
        problems.input.iter().map(|problem| describe_uncertainty(problem, sources)).collect();
    if pages == 0 {
        if unread.is_empty() && loaded.failures.is_empty() {
            io.complain(
                "the input has no CloudProfile; `cpcap lint --verbose` lists skipped documents",
            );
        }

        return Ok(Exit::Failure);
    }
    unread.splice(0..0, loaded.failures.iter().map(ToString::to_string));
    let contents = SiteContents { entries, outcome: &outcome, uses: &uses, unread: &unread };
    let files = pages::render_site(contents, sources, options);
    let name = args.output.display().to_string();
    let name = name.trim_end_matches('/');
    let directory = io.cwd.join(&args.output);
    Confinement::new(&io.cwd)
        .check(&directory)
        .map_err(|error| CliError::write(name, std::io::Error::other(error)))?;
    site::write_site(&directory, name, &files)?;
    if !args.quiet {
        let pages = pluralize(pages, "profile");
        drop(writeln!(io.stderr, "{}", summary(&outcome.summary)));
        drop(writeln!(io.stderr, "wrote a report for {pages}: {name}/index.html"));
    }
    let deny = settings::failing_severity(&args.settings, loaded.reader.config());
    Ok(super::lint::exit_code(&outcome, deny))
}

/// Builds the page of a profile. If the profile is unusable, the page explains why.
fn build_entry<'a>(
    item: &'a DecodedObject<'a>,
    profile: Result<&'a EffectiveProfile<'a>, &Uncertainty<'_>>,
    errors: &ProfileErrors,
    parents: &'a ParentIndex<'a>,
    sources: &'a Sources,
    options: ProfilePageOptions<'_>,
) -> ReportedProfile<'a, 'a> {
    let mut gaps = find_gaps(item, profile, errors, parents, sources);
    let subject = |name| TableSubject {
        file: sources.get(item.file).name(),
        document: item.document.index,
        name,
    };
    let (page, calendar) = match (gaps.unusable_reason.as_deref(), profile) {
        (None, Ok(profile)) => {
            let subject = subject(profile.name());
            let written = profile.written(parents, sources);
            let matrix = options.build_table(profile, errors, subject, options.kind);
            let page = ProfilePage::new(profile, &written, errors, subject, matrix, options);
            let error = errors.for_calendar(&profile.profile);
            let calendar = error
                .is_none()
                .then(|| build_calendar(profile, options.now, (Time::MIN, Time::MAX), sources));
            gaps.others.extend(error.map(|error| {
                format!("the calendar depends on an error: {}", describe_error(&error))
            }));
            (page, calendar)
        }
        (reason, _) => {
            let name = ProfileName {
                kind: item.object.kind,
                namespace: item.object.namespace(),
                name: *item.object.meta.name,
                parent: None,
            };
            (
                ProfilePage::without_tables(subject(name), reason.unwrap_or_default().to_owned()),
                None,
            )
        }
    };
    ReportedProfile { item, page, calendar, unknown: gaps.into_messages() }
}
