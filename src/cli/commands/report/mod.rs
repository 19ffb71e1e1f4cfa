//! `cpcap report`: writes an HTML report.

pub(in crate::cli) mod args;
mod site;
mod validation_gaps;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::messages::pluralize;
use cpcap_analysis::profile_errors::ProfileErrors;
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, ProfileName};
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_apply::StoredForms;
use cpcap_base::config::{Preview, Settings};
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::repository::Confinement;
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_input::settings;
use cpcap_linter::lint::{describe_uncertainty, validate_profiles};
use cpcap_linter::rules::design::catalog_mismatch;
use cpcap_ops::maintain::build_calendar;
use cpcap_ops::table::{TableFilters, TableKind, TableSubject};
use cpcap_output::findings::summary;
use cpcap_output::pages::{
    INDEX, ProfilePage, ProfilePageOptions, ReportedProfile, Site, name_pages,
};
use cpcap_output::views::unknown::describe_error;

use crate::cli::problems::describe_missing_profile;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};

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
        needs_users: true,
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
        coverage.record(snapshot, &loaded.settings.choice, catalog_mismatch::RULE.name);
    }
    loaded.require_fitting_catalogs()?;
    let sources = &loaded.sources;
    let now = loaded.settings.now;
    let settings =
        Settings { operation: args.operation.into(), answers: true, ..loaded.settings.clone() };

    let stored = StoredForms::new(snapshot, &settings);
    let outcome = stored.apply(snapshot, &settings).outcome;
    let filters = TableFilters::default();
    let options = ProfilePageOptions {
        kind: TableKind::Versions,
        filters: &filters,
        regions: &[],
        now,
        quiet: args.quiet,
    };
    let mut uses = snapshot.uses(now);
    uses.mark_maintenance_targets(snapshot, now);
    let profiles = snapshot
        .input
        .items
        .iter()
        .filter(|item| item.body.profile().is_some() && loaded.selection.includes(item));
    let validated = validate_profiles(snapshot, profiles.clone(), &settings);
    let profiles: Vec<_> = profiles.collect();
    for item in &profiles {
        if let Err(reason) = snapshot.locate_profile(item) {
            problems.report(&reason);
        }
    }
    for tie in &snapshot.ties().all {
        problems.report(&Uncertainty::AmbiguousProfile(tie));
    }
    let mut unread: Vec<String> =
        problems.input.iter().map(|problem| describe_uncertainty(problem, sources)).collect();
    if profiles.is_empty() {
        if unread.is_empty() && loaded.failures.is_empty() {
            io.complain(&describe_missing_profile(&loaded.settings.call));
        }

        return Ok(Exit::Failure);
    }
    unread.splice(0..0, loaded.failures.iter().map(ToString::to_string));
    let name = args.output.display().to_string();
    let name = name.trim_end_matches('/');
    let directory = io.cwd.join(&args.output);
    Confinement::new(&io.cwd)
        .check(&directory)
        .map_err(|error| CliError::write(name, std::io::Error::other(error)))?;
    let pages = profiles.iter().zip(name_pages(&profiles, sources));
    let pages: Vec<_> =
        pages.filter_map(|(item, file)| Some((*item, outcome.answers.of(item)?, file))).collect();
    let files = pages.iter().map(|(_, _, file)| file.clone()).chain([INDEX.to_owned()]);
    let writer = site::open_site(&directory, name, files.collect())?;
    let site = Site { outcome: &outcome, uses: &uses, sources, options };
    let rows = visit_merged(
        [snapshot],
        &pages,
        |(item, ..)| [Some(*item)],
        |[merged], group| {
            let rows = group.iter().map(|(item, verdict, file)| {
                let profile = snapshot
                    .locate_profile(item)
                    .and_then(|_| merged.ok_or(Uncertainty::MissingProfile(item)));
                let errors = validated.errors_of(item);
                let profile = profile.as_ref().copied();
                let entry =
                    build_entry(item, profile, &errors, snapshot.parents(), sources, options);
                let (row, page) = site.render_profile(entry, verdict, file);
                writer.write(file, &page).map(|()| row).map_err(|error| (file.as_str(), error))
            });
            rows.collect()
        },
    );
    let describe = |(file, error)| CliError::write(format!("{name}/{file}"), error);
    let rows = rows.into_iter().collect::<Result<Vec<_>, _>>().map_err(describe)?;
    writer
        .write(INDEX, &site.render_index(rows, &unread))
        .map_err(|error| describe((INDEX, error)))?;
    writer.finish()?;
    if !args.quiet {
        let pages = pluralize(profiles.len(), "profile");
        drop(writeln!(io.stderr, "{}", summary(&outcome.summary)));
        drop(writeln!(io.stderr, "wrote a report for {pages}: {name}/index.html"));
    }
    let deny = settings::failing_severity(&args.settings, loaded.reader.config());
    Ok(super::lint::exit_code(&outcome, deny))
}

/// Builds the page of a profile. If the profile is unusable, the page explains why.
fn build_entry<'a>(
    item: &'a DecodedObject<'a>,
    profile: Result<&EffectiveProfile<'a>, &Uncertainty<'_>>,
    errors: &ProfileErrors,
    parents: &ParentIndex<'a>,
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
            let tables = options.build_tables(profile, errors, subject, options.kind);
            let page = ProfilePage::new(profile, &written, errors, subject, tables, options);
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
