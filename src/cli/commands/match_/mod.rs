//! `cpcap match`: finds compatible machine types and images.

mod answers;
pub(in crate::cli) mod args;
mod profiles;

use std::io;

use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::analysis::profile_errors::ErrorScope;
use crate::analysis::resolution::effective_profile::ProfileObjects;
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Settings;
use crate::base::source::FileId;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};
use crate::gardener::capability::WorkerRequirements;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::input::input_errors;
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::input::values::TimeArg;
use crate::linter::lint::ValidatedProfiles;
use crate::ops::match_::{
    HardwareSplit, MatchError, MatchOptions, MatchVerdict, ProfileMatch, require_known_names,
};
use crate::ops::projects::ShownParents;
use crate::output::Document;
use crate::output::profile_order::order_parents_first;
use crate::output::views::match_::{self as view, MatchDisplayOptions, ProfileViews};
use crate::output::views::projects::write_projects;
use crate::output::views::unknown::describe_error;

use answers::{MatchRun, ProfileAnswer, QueriedProfile, UnusableProfile};
use args::{MatchArgs, MatchFormat};

pub(in crate::cli) fn run(args: &MatchArgs, io: &mut Io<'_>) -> CliResult {
    profiles::reject_version_as_path(args, io)?;
    let source = profiles::ProfileSource::new(args, io);
    let options = MatchOptions {
        query: args.query(),
        regions: &args.regions,
        requirements: parse_worker_requirements(args)?.filter(|_| !args.bastion),
        bastion: args.bastion,
        split: match args.format {
            MatchFormat::Json => HardwareSplit::Nothing,
            MatchFormat::Human if args.explain => HardwareSplit::MachineTypesAndVersions,
            MatchFormat::Human => HardwareSplit::MachineTypes,
        },
    };
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: source.profiles(),
        with: &args.context.with,
        provider: Some(&args.provider),
        now: args.clock.now,
        per_landscape: args.format == Default::default(),
        subject: CommandSubject::Profiles,
        needs_shoots: false,
        reads_examples: true,
        machine_catalogs: args.catalogs.files(),
        consults_catalogs: args.format == MatchFormat::Human && !args.display.quiet,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Match, args.preview.enabled());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
        loaded.audit_catalogs(snapshot, request.consults_catalogs, io)?;
        show_matches(args, &source, &options, loaded, snapshot, problems, io)
    })
}

fn show_matches(
    args: &MatchArgs,
    source: &profiles::ProfileSource,
    options: &MatchOptions<'_>,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let (selected, validated) = select_profiles(args, source, loaded, snapshot, problems, io)?;
    let display = MatchDisplayOptions {
        color: io.color(io.stdout_terminal, args.display.color),
        width: io.columns(),
        expand: args.expand,
        explain: args.explain,
    };
    let now = loaded.settings.now;
    let run = MatchRun { args, options, display, snapshot, validated: &validated, now };
    let mut queried = Vec::new();
    let summarizes_projects = args.format == MatchFormat::Human
        && !(args.display.quiet || args.expand || args.explain)
        && options.requirements.is_none();
    let candidates = if summarizes_projects { &selected[..] } else { &[] };
    let parents = ShownParents::new(candidates, snapshot, &|parent| {
        options.query.look_up(parent).missing.is_empty()
    });
    let results = snapshot.visit_profiles(&selected, |profile| run.query(profile, &parents));
    for (profile, result) in selected.iter().zip(results) {
        let missing = || Err(UnusableProfile::Uncertain(Uncertainty::MissingProfile(profile.item)));
        match result.unwrap_or_else(missing) {
            Ok(result) => queried.push(result),
            Err(UnusableProfile::Uncertain(reason)) => problems.report(&reason),
            Err(UnusableProfile::Rejected(error)) => problems.reject_profile(profile.item, &error),
        }
    }
    report_unreadable_files(&run, &selected, source, !queried.is_empty(), problems, io);
    if queried.is_empty() || !check_requested_names(&run, &queried, io) {
        return Ok(Exit::Failure);
    }
    let names_profile = queried.len() > 1;
    let answers: Vec<_> =
        queried.into_iter().filter_map(|result| Some((result.profile, result.answer?))).collect();
    for (_, answer) in answers.iter().filter(|_| args.display.quiet) {
        problems.warn_about_unknown(&answer.unknown);
    }
    if answers.is_empty() {
        io.complain(
            "no single profile has all of the requested machine types, images and versions",
        );
        if source.is_implicit() {
            return Ok(Exit::Failure);
        }
    }
    let verdict = answers.iter().map(|(_, answer)| answer.verdict).max().unwrap_or_default();
    print_answers(&run, answers, verdict, names_profile, io)?;
    Ok(match verdict {
        MatchVerdict::Unknown => Exit::Failure,
        known => Exit::from_findings(known == MatchVerdict::Incompatible),
    })
}

/// Says what the profiles cannot show. Returns `false` if a requested name is in none of them.
fn check_requested_names<'a>(
    run: &MatchRun<'_, 'a>,
    queried: &[QueriedProfile<'a>],
    io: &mut Io<'_>,
) -> bool {
    for result in queried {
        if let Some(path) = &result.unreadable_images {
            let name = result.profile.name();
            io.complain(&format!("{name}: cannot read {path}; image references are omitted"));
        }
    }
    let lookups: Vec<_> = queried.iter().map(|result| &result.names).collect();
    match require_known_names(&lookups, run.options) {
        Ok(()) => return true,
        Err(MatchError::UnknownRegion(message)) => io.complain(&message),
        Err(MatchError::UnknownNames(messages)) => {
            messages.iter().for_each(|message| io.complain(message));
            if let [QueriedProfile { replacement: Some(replacement), .. }] = queried {
                io.complain(replacement);
            }
        }
    }
    // The requested entry may be one whose name is invalid.
    let cause = queried.iter().find_map(|result| {
        let errors = run.validated.errors_of(result.profile.item);
        errors.find(ErrorScope::has_uncertain_name).map(describe_error)
    });
    if let Some(cause) = cause {
        io.complain(&cause);
    }
    false
}

/// Returns the worker pool requirements, or `None` if the preview is disabled.
fn parse_worker_requirements(args: &MatchArgs) -> CliResult<Option<WorkerRequirements>> {
    let flags = [
        (args.secure_boot, "--secure-boot"),
        (args.in_place, "--in-place"),
        (args.gpu.is_some(), "--gpu"),
    ];
    if args.preview.enabled().worker_capabilities {
        let gpu = args.gpu.as_deref().map(WorkerRequirements::gpu);
        return Ok(Some(WorkerRequirements {
            secure_boot: args.secure_boot,
            in_place: args.in_place,
            gpu,
            trusted_launch: false,
        }));
    }
    match flags.into_iter().find(|(is_given, _)| *is_given) {
        Some((_, flag)) => Err(CliError::usage(format!(
            "{flag} is a proposed Gardener feature; enable it with --preview worker-capabilities"
        ))),
        None => Ok(None),
    }
}

fn print_answers<'a>(
    run: &MatchRun<'_, 'a>,
    answers: Vec<(ProfileObjects<'a>, ProfileAnswer)>,
    verdict: MatchVerdict,
    names_profile: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let args = run.args;
    let text = match args.format {
        MatchFormat::Human if args.display.quiet => {
            let lines: Vec<_> =
                answers.into_iter().filter_map(|(_, answer)| answer.quiet).collect();
            view::render_quiet(&lines, names_profile)
        }
        MatchFormat::Human => {
            let mut out = Document::default();
            let mut projects = Vec::new();
            for (_, answer) in order_parents_first(answers, |(profile, _)| profile.name().into()) {
                if answer.project.is_none() && !out.is_empty() {
                    out.blank();
                }
                out.append(answer.text);
                projects.extend(answer.project);
            }
            write_projects(projects, false, &mut out);
            io.render(out, false, args.display.color)
        }
        MatchFormat::Json => {
            let views: ProfileViews<'_> = &|write| {
                for (profile, _) in &answers {
                    run.snapshot.with_merged(*profile, |profile| {
                        let matched = ProfileMatch::new(profile, run.options, run.snapshot);
                        write(&run.answer(&matched).to_mapped());
                    });
                }
            };
            let is_compatible = verdict == MatchVerdict::Compatible;
            let now = TimeArg::or_now(args.clock.now, io.now);
            return view::write_json(views, is_compatible, now, run.display, io.stdout);
        }
    };
    io.stdout.write_all(text.as_bytes())
}

/// Selects and validates the profiles to query, and reports those that lack their parent.
fn select_profiles<'a>(
    args: &MatchArgs,
    source: &profiles::ProfileSource,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult<(Vec<ProfileObjects<'a>>, ValidatedProfiles<'a>)> {
    let settings = Settings { preview: args.preview.enabled(), ..Settings::at(io.now) };
    let decoded = (snapshot, Landscape::empty());
    let selection = source.select(snapshot, &loaded.selection, args, io);
    let is_cloud_profile =
        |item: &DecodedObject<'_>| matches!(item.body, ObjectSpec::CloudProfile(_));
    if selection.is_err() && !snapshot.input.items.iter().any(is_cloud_profile) {
        problems.explained_files =
            input_errors::print_decoding_errors(decoded, &settings, None, false, io);
    }
    let (selected, orphans) = selection?;
    for orphan in &orphans {
        problems.report(&Uncertainty::MissingProfile(orphan.item));
    }
    let objects = selected.iter().flat_map(|profile| profile.iter());
    let objects = objects.chain(orphans.iter().map(|orphan| orphan.item));
    let validated = problems.validate(snapshot, objects, &loaded.settings);
    Ok((selected, validated))
}

/// Prints the decoding errors in the files of the `selected` profiles.
fn report_unreadable_files(
    run: &MatchRun<'_, '_>,
    selected: &[ProfileObjects<'_>],
    source: &profiles::ProfileSource,
    has_result: bool,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) {
    let snapshot = run.snapshot;
    let settings = Settings { preview: snapshot.preview, ..Settings::at(io.now) };
    let decoded = (snapshot, Landscape::empty());
    let objects = selected.iter().flat_map(|profile| profile.iter());
    let files: Vec<FileId> = objects.map(|item| item.file).collect();
    let mut unreadable =
        input_errors::files_with_syntax_problems(&[snapshot.input, snapshot.context]);
    unreadable.retain(|file| files.contains(file));
    problems.explained_files =
        input_errors::print_decoding_errors(decoded, &settings, Some(&unreadable), has_result, io);
    // The user did not ask about the other files that an implicit search finds.
    if source.is_implicit() {
        problems
            .input
            .retain(|problem| problem.place().is_some_and(|place| files.contains(&place.file)));
    }
    problems.required_files = Some(files);
}
