//! `cpcap resolve`: shows Shoots after defaulting.

pub(in crate::cli) mod args;

use std::io;

use crate::analysis::Snapshot;
use crate::base::config::Settings;
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs, StoredRole};
use crate::cli::{CliError, CliResult, Exit, Io, shoots};
use crate::ops::resolve::{AdmissionResult, ResolvedShoot, ResolvedShoots, resolve_snapshot};
use crate::output::views::resolve as table;

use args::{ResolveArgs, ResolveFormat};

pub(in crate::cli) fn run(args: &ResolveArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        profiles_are_context: true,
        per_landscape: args.format == Default::default(),
        stored: StoredRole::Shoots,
        reports_coverage: !args.display.quiet,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Resolve,
            loaded,
            args.preview.enabled(),
            io,
            |snapshot, problems, io| execute(args, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &ResolveArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;
    let settings = Settings {
        operation: args.operation.into(),
        preview: args.preview.enabled(),
        ..loaded.settings.clone()
    };
    resolve_snapshot(snapshot, &settings, |resolved| {
        let incomplete = resolved
            .shoots
            .iter()
            .filter_map(|shoot| shoot.unread.as_ref());
        for reason in resolved.unanswered.iter().chain(incomplete) {
            problems.report(&reason.clone().into());
        }
        report_results(resolved, args, (sources, settings.now), io)
    })
}

fn report_results(
    resolved: &ResolvedShoots<'_>,
    args: &ResolveArgs,
    (sources, now): (&Sources, Time),

    io: &mut Io<'_>,
) -> CliResult {
    if resolved.shoots.is_empty() && resolved.unanswered.is_empty() {
        return Err(CliError::input("the input has no Shoot"));
    }
    shoots::print_profile_decoding_errors(&resolved.profiles, sources, io);
    // Only fully defaulted Shoots are printed as manifests.
    let views: Vec<&ResolvedShoot<'_>> = resolved
        .shoots
        .iter()
        .filter(|view| !args.write || view.unread.is_none())
        .collect();
    let mut is_complete = true;
    let mut manifests = Vec::new();
    for view in views.iter().filter(|_| args.write) {
        match view.written() {
            Ok(text) => manifests.push(text),
            Err(reason) => {
                io.complain(&format!(
                    "{}: Shoot `{}` {reason}",
                    view.place.file, view.name
                ));
                is_complete = false;
            }
        }
    }

    if views.is_empty() {
        return Ok(Exit::Failure);
    }
    if args.write {
        io.stdout.write_all(manifests.join("---\n").as_bytes())?;
        for rejection in views.iter().flat_map(|view| &view.refusals) {
            io.complain(&format!(
                "the API server would reject {}: {}",
                rejection.field, rejection.message
            ));
        }
    } else {
        print(args, &resolved.shoots, now, io)?;
    }
    is_complete &= !views
        .iter()
        .any(|view| matches!(view.admitted, AdmissionResult::Unknown(_)));
    Ok(shoots::exit_code(
        is_complete,
        views.iter().any(|view| !view.refusals.is_empty()),
    ))
}

fn print(
    args: &ResolveArgs,
    views: &[ResolvedShoot<'_>],
    now: Time,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let text = match args.format {
        ResolveFormat::Table => {
            io.render(table::text(views), args.display.quiet, args.display.color)
        }
        ResolveFormat::Markdown => table::markdown(views).quiet(args.display.quiet).markdown(),
        ResolveFormat::Csv => table::csv(views),
        ResolveFormat::Json => return io.print_json(&table::json(views, now)),
    };
    io.stdout.write_all(text.as_bytes())
}
