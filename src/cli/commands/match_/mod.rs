//! `cpcap match`: finds compatible machine types and images.

pub(in crate::cli) mod args;
mod profiles;

use std::io;

use crate::analysis::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::analysis::messages::artifacts;
use crate::analysis::profile_errors::{AnswerKind, ErrorScope};
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Settings;
use crate::base::source::FileId;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::matching::Query;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::input::input_errors;
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::input::values::TimeArg;
use crate::linter::lint::ValidatedProfiles;
use crate::ops::match_::{
    MatchError, MatchOptions, find_fatal_error, find_unreadable_field, match_profiles,
    withhold_answers,
};
use crate::output::views::match_::{
    self as view, MappedView, MatchDisplayOptions, MatchView, QuietColumns,
};
use crate::output::views::unknown::describe_error;

use args::{MatchArgs, MatchFormat};

pub(in crate::cli) fn run(args: &MatchArgs, io: &mut Io<'_>) -> CliResult {
    let source = profiles::ProfileSource::new(args, io);
    let options = MatchOptions {
        query: args.query(),
        regions: &args.regions,
        requirements: parse_worker_requirements(args)?.filter(|_| !args.bastion),
        bastion: args.bastion,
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
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Match, args.preview.enabled());
    run_analysis(command, &request, io, |loaded, snapshot, problems, io| {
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
    let preview = args.preview.enabled();
    let (mut selected, validated) =
        select_profiles(args, source, options, loaded, snapshot, problems, io)?;
    if selected.is_empty() {
        return Ok(Exit::Failure);
    }
    for profile in &selected {
        if let Some(path) = artifacts::unreadable_lookup_field(profile) {
            io.complain(&format!(
                "{}: cannot read {path}; image references are omitted",
                profile.name()
            ));
        }
    }
    selected.iter_mut().for_each(|profile| profile.add(preview));
    let matches = match match_profiles(&selected, options, snapshot) {
        Ok(matches) => matches,
        Err(error) => {
            match &error {
                MatchError::UnknownRegion(message) => io.complain(message),
                MatchError::UnknownNames(messages) => {
                    messages.iter().for_each(|message| io.complain(message));
                }
            }
            // The requested entry may be one whose name is invalid.
            let cause = selected.iter().find_map(|profile| {
                validated
                    .errors_of(profile.item)
                    .find(ErrorScope::has_uncertain_name)
                    .map(describe_error)
            });
            if let Some(cause) = cause {
                io.complain(&cause);
            }
            return Ok(Exit::Failure);
        }
    };
    let mut answers = Vec::new();
    for matched in &matches {
        let mut view = MatchView::from_match(matched, options, loaded.settings.now);
        let errors = validated.errors_of(matched.profile.item);
        let unknown = withhold_answers(&mut view.answers, view.matcher, view.version, &errors);
        if args.display.quiet {
            problems.warn_about_unknown(&unknown);
        }
        answers.push((view, unknown));
    }
    let views: Vec<_> =
        answers.iter().map(|(view, unknown)| MappedView::new(view).with_unknown(unknown)).collect();
    if views.is_empty() {
        io.complain(
            "no single profile has all of the requested machine types, images and versions",
        );
        if source.is_implicit() {
            return Ok(Exit::Failure);
        }
    }
    print_matches(args, &options.query, &views, selected.len() > 1, io)?;
    let is_compatible = views.iter().any(MappedView::any_compatible);
    let mut unknown = answers.iter().flat_map(|(_, unknown)| unknown);
    let may_be_compatible = unknown.any(|answer| {
        !matches!(answer.kind, AnswerKind::DefaultImage | AnswerKind::DefaultVersion)
    });
    Ok(if may_be_compatible && !is_compatible {
        Exit::Failure
    } else {
        Exit::from_findings(!is_compatible)
    })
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

fn print_matches(
    args: &MatchArgs,
    query: &Query,
    views: &[MappedView<'_>],
    multiple_profiles: bool,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let options = MatchDisplayOptions {
        color: io.color(io.stdout_terminal, args.display.color),
        width: io.columns(),
        expand: args.expand,
        explain: args.explain,
    };
    let text = match args.format {
        MatchFormat::Human if args.display.quiet => view::render_quiet(
            views,
            QuietColumns {
                profile: multiple_profiles,
                machine_type: !query.names_one_machine_type(),
            },
        ),
        MatchFormat::Human => {
            io.render(view::render_text(views, options), false, args.display.color)
        }
        MatchFormat::Json => {
            let now = TimeArg::or_now(args.clock.now, io.now);
            return io.print_json(&view::build_report(views, now, options));
        }
    };
    io.stdout.write_all(text.as_bytes())
}

/// Selects the profiles to query, and reports those that cannot be queried.
fn select_profiles<'a>(
    args: &MatchArgs,
    source: &profiles::ProfileSource,
    options: &MatchOptions<'_>,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult<(Vec<EffectiveProfile<'a>>, ValidatedProfiles<'a>)> {
    let sources = snapshot.sources;
    let parents = snapshot.parents();
    let settings = Settings { preview: args.preview.enabled(), ..Settings::at(io.now) };
    let decoded = (snapshot, Landscape::empty());
    let selection = source.select(snapshot.input, parents, sources, &loaded.selection);
    let is_cloud_profile =
        |item: &DecodedObject<'_>| matches!(item.body, ObjectSpec::CloudProfile(_));
    if selection.is_err() && !snapshot.input.items.iter().any(is_cloud_profile) {
        problems.explained_files =
            input_errors::print_decoding_errors(decoded, &settings, None, false, io);
    }
    let (mut selected, orphans) = selection?;
    if source.is_implicit() && selected.len() > 1 {
        selected = profiles::narrow_by_query(selected, args, io)?;
    }
    for orphan in &orphans {
        problems.report(&Uncertainty::MissingProfile(orphan.item));
    }
    let objects: Vec<&DecodedObject<'_>> = selected
        .iter()
        .flat_map(|profile| std::iter::once(profile.item).chain(profile.parent))
        .collect();
    let files: Vec<FileId> = objects.iter().map(|item| item.file).collect();
    let validated = problems.validate(
        snapshot,
        objects.iter().copied().chain(orphans.iter().map(|orphan| orphan.item)),
        &loaded.settings,
    );
    // A profile with a syntax error is still usable if the relevant lists end before the error.
    selected.retain(|profile| {
        let errors = validated.errors_of(profile.item);
        let is_regional = options.bastion || !options.regions.is_empty();
        let unreadable = find_unreadable_field(profile, options, parents, sources);
        let result = match unreadable.filter(|_| is_regional || !errors.is_complete) {
            Some((item, path)) => Err(Uncertainty::UnreadableField(item, path)),
            None => snapshot.require_unambiguous(profile.item),
        };
        if let Err(reason) = result {
            problems.report(&reason);
            return false;
        }
        let fatal = find_fatal_error(&errors, options);
        fatal.inspect(|error| problems.reject_profile(profile.item, error)).is_none()
    });
    let mut unreadable =
        input_errors::files_with_syntax_problems(&[snapshot.input, snapshot.context]);
    unreadable.retain(|file| files.contains(file));
    problems.explained_files = input_errors::print_decoding_errors(
        decoded,
        &settings,
        Some(&unreadable),
        !selected.is_empty(),
        io,
    );
    // The user did not ask about the other files that an implicit search finds.
    if source.is_implicit() {
        problems
            .input
            .retain(|problem| problem.place().is_some_and(|place| files.contains(&place.file)));
    }
    problems.required_files = Some(files);
    Ok((selected, validated))
}
