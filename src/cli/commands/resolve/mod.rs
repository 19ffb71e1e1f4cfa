//! `cpcap resolve`: shows Shoots after defaulting.

pub(in crate::cli) mod args;

use std::io;

use cpcap_analysis::Snapshot;
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_base::config::Settings;
use cpcap_base::model::time::Time;
use cpcap_base::pool::Pool;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::flags::DisplayArgs;
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_ops::resolve::{AdmissionResult, ResolvedFleet, ResolvedShoot, resolve_fleet};
use cpcap_output::views::resolve as view;
use cpcap_output::views::unknown::append_unknown;

use crate::cli::problems::{AnalysisCommand, ProblemReporter};
use crate::cli::shoots;

use args::{ResolveArgs, ResolveFormat};

pub(in crate::cli) fn run(args: &ResolveArgs, io: &mut Io<'_>) -> CliResult {
    if args.explain && matches!(args.format, ResolveFormat::Csv | ResolveFormat::Json) {
        return Err(CliError::usage(
            "--explain supports the table and markdown formats; `cpcap match -m TYPE --format json` \
             has the same details",
        ));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        provider: Some(&args.provider),
        now: args.clock.now,
        profiles_are_context: true,
        per_landscape: args.format == Default::default(),
        // A stored Shoot has no manifest to print.
        subject: if args.print { CommandSubject::Manifests } else { CommandSubject::Shoots },
        reports_coverage: !args.display.quiet,
        machine_catalogs: args.catalogs.files(),
        consults_catalogs: !args.print,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Resolve, args.preview.enabled());
    args.shoots.run(command, &request, io, |loaded, snapshot, problems, io| {
        resolve_landscape(args, loaded, snapshot, problems, io)
    })
}

fn resolve_landscape(
    args: &ResolveArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let settings = Settings {
        operation: args.operation.into(),
        preview: args.preview.enabled(),
        ..loaded.settings.clone()
    };
    let validated = problems.validate(snapshot, snapshot.list_shoot_profiles(), &settings);
    let flavors = Pool::default();
    let resolved = resolve_fleet(snapshot, &validated, &settings, &flavors);
    if args.print || args.format == ResolveFormat::Csv {
        problems.warn_about_unknown(&resolved.unknown);
    }
    let incomplete = resolved.shoots.iter().filter_map(|shoot| shoot.unread.as_ref());
    for reason in resolved.unanswered.iter().chain(incomplete) {
        problems.report(&reason.clone().into());
    }
    report_results(&resolved, args, (snapshot, settings.now), io)
}

fn report_results(
    resolved: &ResolvedFleet<'_>,
    args: &ResolveArgs,
    (snapshot, now): (&Snapshot<'_>, Time),
    io: &mut Io<'_>,
) -> CliResult {
    let unknown = &resolved.unknown;
    if resolved.shoots.is_empty() && resolved.unanswered.is_empty() && unknown.is_empty() {
        let exports = &snapshot.sources.deployment().exports;
        if args.print && exports.iter().any(|export| export.shoots > 0) {
            return Err(CliError::input(
                "the input has no Shoot manifest, and --print does not print live Shoots",
            ));
        }
        return Err(CliError::input("the input has no Shoot"));
    }
    // Only fully defaulted Shoots are printed as manifests.
    let selected: Vec<&ResolvedShoot<'_>> =
        resolved.shoots.iter().filter(|shoot| !args.print || shoot.unread.is_none()).collect();
    let mut is_complete = unknown.is_empty();
    let mut manifests = Vec::new();
    if args.print {
        for shoot in &selected {
            match shoot.written() {
                Ok(text) => manifests.push(text),
                Err(reason) => {
                    io.complain(&format!("{}: Shoot `{}` {reason}", shoot.place.file, shoot.name));
                    is_complete = false;
                }
            }
        }
    }

    if selected.is_empty() && unknown.is_empty() {
        return Ok(Exit::Failure);
    }
    if args.print {
        io.stdout.write_all(manifests.join("---\n").as_bytes())?;
        for rejection in selected.iter().flat_map(|shoot| &shoot.refusals) {
            io.complain(&format!(
                "the API server would reject {}: {}",
                rejection.field, rejection.message
            ));
        }
    } else {
        print_shoots(args, &resolved.shoots, unknown, (snapshot, now), io)?;
    }
    is_complete &=
        !selected.iter().any(|shoot| matches!(shoot.admitted, AdmissionResult::Unknown(_)));
    Ok(shoots::exit_code(is_complete, selected.iter().any(|shoot| !shoot.refusals.is_empty())))
}

fn print_shoots(
    args: &ResolveArgs,
    selected: &[ResolvedShoot<'_>],
    unknown: &[UnknownAnswer],
    (snapshot, now): (&Snapshot<'_>, Time),
    io: &mut Io<'_>,
) -> io::Result<()> {
    let details = if args.explain {
        view::explain_shoots(selected, snapshot, io.columns())
    } else {
        Vec::new()
    };
    let DisplayArgs { color, quiet } = args.display;
    let text = match args.format {
        ResolveFormat::Table => {
            io.render(append_unknown(view::text(selected, details), unknown), quiet, color)
        }
        ResolveFormat::Markdown => append_unknown(view::markdown(selected, details), unknown)
            .in_landscape(snapshot.sources)
            .quiet(quiet)
            .markdown(),
        ResolveFormat::Csv => view::csv(selected),
        ResolveFormat::Json => {
            let mut report = view::json(selected, now);
            report.unknown = unknown;
            return io.print_json(&report);
        }
    };
    io.stdout.write_all(text.as_bytes())
}
