//! `cpcap maintain`: simulates Shoot maintenance, or checks the upgrade paths of profiles.

pub(in crate::cli) mod args;

use std::collections::HashMap;
use std::io;

use crate::analysis::Snapshot;
use crate::analysis::landscape::{DecodedObject, Landscape};
use crate::analysis::messages;
use crate::analysis::namesakes::{advise_key, find_unknown_key, find_unmatched_shoots};
use crate::analysis::projects::Projects;
use crate::analysis::resolution::prepared::UnresolvedShoot;
use crate::analysis::uses::{collect_in_full, has_pending_entries};
use crate::base::model::time::Time;
use crate::base::source::Sources;
use crate::cli::commands::retire::args::GroupBy;
use crate::cli::problems::{AnalysisCommand, ProblemReporter};
use crate::cli::shoots;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::input::flags::DisplayArgs;
use crate::input::input_errors;
use crate::input::reader::InputReader;
use crate::input::runner::{CommandSubject, InputRequest, LoadedInputs};
use crate::input::values::TimeArg;
use crate::ops::maintain::{
    self, ForecastOptions, MaintenanceForecast, ShootForecast, build_calendar,
};
use crate::output::pages::{self, MaintainPageOptions};
use crate::output::views::maintain::{self as view, MaintenanceSummary, ProjectUpdates};

use args::{MaintainArgs, MaintainFormat};

const SUMMARY_WITHOUT_SHOOTS: &str = "--summary requires Shoots; pass their files";

pub(in crate::cli) fn run(args: &MaintainArgs, io: &mut Io<'_>) -> CliResult {
    let start = TimeArg::or_now(args.from.or(args.at), io.now);
    let resolved = |when: Option<TimeArg>| when.map(|when| when.resolve(io.now));
    if let Some(until) = resolved(args.until).filter(|until| *until < start) {
        let start = match (resolved(args.from), resolved(args.at)) {
            (Some(from), _) => format!("--from {from}"),
            (None, Some(at)) => format!("--at {at}"),
            (None, None) => format!("now, {start}; a timeline of the past needs --from"),
        };
        return Err(CliError::usage(format!("--until {until} is before {start}")));
    }
    let gates = args.release.into();
    let subject = select_subject(args, io)?;
    let has_shoots = subject == CommandSubject::Shoots;
    let request = InputRequest {
        gates: Some(&gates),
        profiles: &args.profile.profiles,
        with: &args.context.with,
        provider: Some(&args.provider),
        profiles_are_context: has_shoots,
        per_landscape: args.format == Default::default(),
        subject,
        needs_shoots: has_shoots,
        notes_missing_export: args.format == Default::default() && io.are_directories(&args.paths),
        reports_coverage: !args.display.quiet && has_shoots,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Maintain, args.preview.enabled());
    let may_have_sections = request.per_landscape && args.input.landscapes.landscape.is_none();
    let mut has_skipped = false;
    let mut has_forecast = false;
    let exit = args.shoots.run(command, &request, io, |loaded, snapshot, problems, io| {
        loaded.selection.warn_about_shared_file(io);
        let lists_profiles = !has_shoots || lacks_shoots(args, snapshot.input);
        if may_have_sections && loaded.landscape().is_some() && args.is_summary() && lists_profiles
        {
            has_skipped = true;
            writeln!(io.stdout, "No Shoots to summarize")?;
            return Ok(Exit::Success);
        }
        has_forecast = true;
        if has_shoots {
            warn_about_context_shoots(args, loaded, snapshot.context, io);
        }
        forecast_landscape(args, start, lists_profiles, loaded, snapshot, problems, io)
    })?;
    if has_skipped && !has_forecast {
        io.stdout.flush()?;
        return Err(CliError::input(SUMMARY_WITHOUT_SHOOTS));
    }
    Ok(exit)
}

/// `--profile` on its own asks about the profile, unless there is an export with its Shoots.
fn select_subject(args: &MaintainArgs, io: &mut Io<'_>) -> CliResult<CommandSubject> {
    if !args.has_only_profiles() {
        return Ok(CommandSubject::Shoots);
    }
    let reader = InputReader::new(&args.input, &args.context.with, io)?;
    let has_export = reader.exports().paths().iter().any(|path| path.exists());
    Ok(if has_export { CommandSubject::Shoots } else { CommandSubject::Profiles })
}

/// Returns whether the input has profiles, but no Shoots to forecast.
fn lacks_shoots(args: &MaintainArgs, landscape: &Landscape<'_>) -> bool {
    !args.shoots.is_set()
        && !landscape.items.is_empty()
        && landscape.items.iter().all(|item| item.body.profile().is_some())
        && input_errors::files_with_syntax_problems(&[landscape]).is_empty()
}

fn warn_about_context_shoots(
    args: &MaintainArgs,
    loaded: &LoadedInputs<'_>,
    context: &Landscape<'_>,
    io: &mut Io<'_>,
) {
    let is_shoot = |item: &&DecodedObject<'_>| item.body.profile().is_none();
    let left_out = context.items.iter().filter(is_shoot).count();
    let is_about_fleet = (args.summary || !args.context.with.is_empty()) && !loaded.is_limited;
    if left_out > 0 && is_about_fleet && !args.shoots.is_set() {
        io.complain(&format!(
            "note: left out {} of the context, such as --with; pass Shoots as paths or with --stored",
            messages::pluralize(left_out, "Shoot")
        ));
    }
}

fn forecast_landscape(
    args: &MaintainArgs,
    start: Time,
    lists_profiles: bool,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;

    let landscape = snapshot.input;
    let context = snapshot.context;
    let run =
        MaintainCommand { args, sources, landscapes: [landscape, context], start, now: io.now };
    if lists_profiles {
        if args.is_summary() {
            return Err(CliError::input(SUMMARY_WITHOUT_SHOOTS));
        }
        maintain::simulate_profiles(snapshot, start, run.range(), |forecast| {
            for reason in &forecast.unanswered {
                match reason {
                    // The other profiles are still shown in full.
                    UnresolvedShoot::Unread(..) => problems.warn(&reason.clone().into()),
                    _ => problems.report(&reason.clone().into()),
                }
            }
            run.report_profiles(forecast, io)
        })
    } else {
        let requested = ForecastOptions {
            start,
            until: run.until(),
            settle: args.settle || (args.is_timeline() && !args.per_date),
            explain: !args.is_summary() && (args.explain || args.format == MaintainFormat::Json),
        };
        // The HTML report has a calendar for every profile.
        let profiles = if args.format == MaintainFormat::Html {
            snapshot.referred_including(&[])
        } else {
            snapshot.resolve_sharing_merges()
        };
        maintain::simulate_shoots(snapshot, &profiles, requested, |forecast| {
            for reason in &forecast.unanswered {
                problems.report(&reason.clone().into());
            }
            let exit = run.report_shoots(forecast, io)?;
            warn_about_pending_manifests(landscape, io);
            warn_about_unmatched_shoots(snapshot, io);
            Ok(exit)
        })
    }
}

fn warn_about_unmatched_shoots(snapshot: &Snapshot<'_>, io: &mut Io<'_>) {
    let unmatched = find_unmatched_shoots(snapshot.input, snapshot.context, &[], snapshot.sources);
    let manifests = unmatched.iter().map(|shoot| shoot.manifest);
    let manifests = manifests.map(|manifest| (find_unknown_key(manifest), manifest));
    for (key, shoots) in messages::group_by_key(manifests) {
        let names = shoots.iter().map(|shoot| messages::describe_object(shoot));
        io.complain(&format!(
            "warning: without the {key}, cpcap cannot match {} with the live Shoots, so the \
             same Shoot may count twice; {}",
            messages::join_truncated(names, 3, 3),
            advise_key(shoots[0], snapshot.sources)
        ));
    }
}

/// Maintenance updates the running Shoot, so its forecast may change once the manifest is applied.
fn warn_about_pending_manifests(landscape: &Landscape<'_>, io: &mut Io<'_>) {
    let manifests: HashMap<_, _> =
        landscape.other_forms().iter().map(|item| (item.key(), item)).collect();
    let pending = landscape.items.iter().filter(|stored| {
        let manifest = manifests.get(&stored.key());
        manifest.is_some_and(|manifest| has_pending_entries(manifest, stored))
    });
    let names: Vec<String> = pending.map(messages::describe_object).collect();
    if !names.is_empty() {
        io.complain(&format!(
            "note: the forecast starts from the stored state, which differs from the manifest in \
             versions or worker pools for {}",
            messages::join_truncated(&names, 3, 3)
        ));
    }
}

/// `kubectl apply` keeps a defaulted `kubernetesVersion: true` that no manifest ever mentioned.
fn warn_about_retained_auto_update(forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) {
    let uncertain = forecast.shoots.iter().filter(|(item, _)| {
        item.shoot().is_some_and(|shoot| {
            shoot.auto_update.as_ref().is_some_and(|settings| settings.kubernetes_version.is_none())
        })
    });
    let names: Vec<String> = uncertain.map(|(item, _)| messages::describe_object(item)).collect();
    if !names.is_empty() {
        io.complain(&format!(
            "note: `autoUpdate` omits `kubernetesVersion` in {}; assuming false, but the stored \
             value is true if the Shoot was created without `autoUpdate`",
            messages::join_truncated(&names, 3, 3)
        ));
    }
}

struct MaintainCommand<'r> {
    args: &'r MaintainArgs,
    sources: &'r Sources,
    landscapes: [&'r Landscape<'r>; 2],
    /// The time of the first window.
    start: Time,
    now: Time,
}

impl MaintainCommand<'_> {
    fn report_shoots(&self, forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) -> CliResult {
        if forecast.shoots.is_empty() && forecast.unanswered.is_empty() {
            return Err(CliError::input(
                "no Shoot found in the input; pass a Shoot, or only a profile",
            ));
        }
        shoots::print_profile_decoding_errors(&forecast.profiles, self.sources, io);
        for (item, problems) in &forecast.shoots {
            input_errors::print_decoding_error(item, self.sources, io);
            for problem in problems {
                shoots::warn_about_defaulting_error(item, problem, self.sources, io);
            }
        }

        if forecast.shoots.is_empty() {
            return Ok(Exit::Failure);
        }
        self.print(forecast, io)?;
        warn_about_retained_auto_update(forecast, io);
        let fails = forecast.report.shoots.iter().any(ShootForecast::fails);
        Ok(shoots::exit_code(true, fails))
    }

    fn report_profiles(&self, forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) -> CliResult {
        if forecast.profiles.is_empty() && forecast.unanswered.is_empty() {
            return Err(CliError::input(
                "no CloudProfile or NamespacedCloudProfile found in the input",
            ));
        }

        shoots::print_profile_decoding_errors(&forecast.profiles, self.sources, io);
        if forecast.profiles.is_empty() {
            return Ok(Exit::Failure);
        }
        self.print(forecast, io)?;
        let has_missing_path =
            forecast.report.profiles.iter().any(|profile| !profile.stuck.is_empty());
        Ok(shoots::exit_code(true, has_missing_path))
    }

    fn until(&self) -> Option<Time> {
        self.args
            .until
            .map(|until| until.resolve(self.now))
            .or(self.args.is_timeline().then_some(Time::MAX))
    }

    /// The time range for classification changes.
    fn range(&self) -> (Time, Time) {
        let from = if self.args.is_timeline() { self.start } else { Time::MIN };
        (from, self.until().unwrap_or(Time::MAX))
    }

    /// Renders the HTML report, with a calendar for each profile.
    fn render_page(&self, forecast: &MaintenanceForecast<'_>) -> String {
        let [requested, context] = self.landscapes;
        let mut uses = collect_in_full(requested, context, self.sources, self.now);
        uses.mark_orphaned_users(self.sources);
        let profiles = &forecast.profiles;
        for profile in &mut uses.profiles {
            profile.asked =
                profiles.iter().any(|effective| effective.item.is_same_object(profile.item));
        }
        let calendars = profiles
            .iter()
            .map(|effective| build_calendar(effective, self.start, self.range(), self.sources));
        let calendars: Vec<_> = calendars.collect();
        let extent = MaintainPageOptions {
            summary: &self.summary(forecast),
            lists_shoots: !self.args.is_summary(),
            explain: self.args.explain,
            quiet: self.args.display.quiet,
        };
        let json = view::MaintainJson::new(forecast);
        pages::render_maintain_page(&json, &calendars, &uses, self.sources, self.start, extent)
    }

    fn summary<'a>(&self, forecast: &'a MaintenanceForecast<'_>) -> MaintenanceSummary<'a> {
        let mut summary = MaintenanceSummary::new(forecast);
        summary.projects = self.args.group_by.map(|GroupBy::Project| self.projects(forecast));
        summary
    }

    fn projects<'a>(&self, forecast: &'a MaintenanceForecast<'_>) -> ProjectUpdates<'a> {
        let files = self.landscapes.into_iter().flat_map(Landscape::files);
        ProjectUpdates::new(forecast, &Projects::new(files.copied()))
    }

    fn print(&self, forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) -> io::Result<()> {
        let args = self.args;
        let report = &forecast.report;
        let summary = || self.summary(forecast);
        let DisplayArgs { color, quiet } = args.display;
        let text = match args.format {
            MaintainFormat::Table if args.is_summary() => {
                io.render(summary().document(!args.explain), quiet, color)
            }
            MaintainFormat::Markdown if args.is_summary() => {
                summary().document(false).in_landscape(self.sources).quiet(quiet).markdown()
            }
            MaintainFormat::Json if args.is_summary() => return io.print_json(&summary()),
            MaintainFormat::Csv if args.is_summary() => self.projects(forecast).csv(),
            MaintainFormat::Table => io.render(report.text(args.explain), quiet, color),
            MaintainFormat::Html => self.render_page(forecast),
            MaintainFormat::Markdown => report.markdown().in_landscape(self.sources).markdown(),
            MaintainFormat::Csv if forecast.shoots.is_empty() => {
                view::profiles_csv(&report.profiles)
            }
            MaintainFormat::Csv => view::shoots_csv(&report.shoots),
            MaintainFormat::Json => return io.print_json(&view::MaintainJson::new(forecast)),
        };
        io.stdout.write_all(text.as_bytes())
    }
}
