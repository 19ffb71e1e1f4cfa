//! `cpcap maintain`: simulates Shoot maintenance, or checks the upgrade paths of profiles.

pub(in crate::cli) mod args;
mod mode;
mod notes;
mod output;
mod period;

use cpcap_analysis::Snapshot;
use cpcap_analysis::resolution::prepared::UnresolvedShoot;
use cpcap_base::config::Settings;
use cpcap_base::model::time::Time;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::input_errors;
use cpcap_input::runner::{CommandSubject, InputRequest};
use cpcap_linter::lint::ValidatedProfiles;
use cpcap_ops::maintain::{self, ForecastOptions, MaintenanceForecast, ShootForecast};

use crate::cli::problems::{AnalysisCommand, ProblemReporter};
use crate::cli::shoots;

use args::{MaintainArgs, MaintainFormat};
use mode::MaintainMode;
use period::Period;

const SUMMARY_WITHOUT_SHOOTS: &str = "--summary requires Shoots; pass their files";

pub(in crate::cli) fn run(args: &MaintainArgs, io: &mut Io<'_>) -> CliResult {
    let period = Period::new(args, io.now)?;
    let gates = args.release.into();
    let subject = mode::select_subject(args, io)?;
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
        machine_catalogs: args.catalogs.files(),
        consults_catalogs: has_shoots,
        ..InputRequest::new(&args.input, &args.paths)
    };
    let command = (AnalysisCommand::Maintain, args.preview.enabled());
    let mut modes = Vec::new();
    let exit = args.shoots.run(command, &request, io, |loaded, snapshot, problems, io| {
        loaded.selection.warn_about_shared_file(io);
        let mode = MaintainMode::select(args, &request, loaded, snapshot.input);
        modes.push(mode);
        if has_shoots && mode != MaintainMode::Skip {
            notes::warn_about_context_shoots(args, loaded, snapshot.context, io);
        }
        let profiles = match mode {
            MaintainMode::Shoots => snapshot.list_shoot_profiles().collect(),
            MaintainMode::Profiles => {
                snapshot.input.items.iter().filter(|item| item.body.profile().is_some()).collect()
            }
            MaintainMode::Skip => Vec::new(),
        };
        let settings = Settings { now: period.start, ..loaded.settings.clone() };
        let validated = &problems.validate(snapshot, profiles, &settings);
        MaintainCommand { args, snapshot, validated, period, now: io.now }.run(mode, problems, io)
    })?;
    if !modes.is_empty() && modes.iter().all(|mode| *mode == MaintainMode::Skip) {
        io.stdout.flush()?;
        return Err(CliError::input(SUMMARY_WITHOUT_SHOOTS));
    }
    Ok(exit)
}

/// The command for one landscape.
struct MaintainCommand<'r, 'a> {
    args: &'r MaintainArgs,
    snapshot: &'r Snapshot<'a>,
    validated: &'r ValidatedProfiles<'a>,
    period: Period,
    now: Time,
}

impl MaintainCommand<'_, '_> {
    fn run(
        &self,
        mode: MaintainMode,
        problems: &mut ProblemReporter<'_>,
        io: &mut Io<'_>,
    ) -> CliResult {
        match mode {
            MaintainMode::Shoots => self.forecast_shoots(problems, io),
            MaintainMode::Profiles => self.forecast_profiles(problems, io),
            MaintainMode::Skip => {
                writeln!(io.stdout, "No Shoots to summarize")?;
                Ok(Exit::Success)
            }
        }
    }

    fn forecast_shoots(&self, problems: &mut ProblemReporter<'_>, io: &mut Io<'_>) -> CliResult {
        let Self { args, snapshot, period, .. } = *self;
        let options = ForecastOptions {
            start: period.start,
            until: period.until,
            settle: args.settle || (args.is_timeline() && !args.per_date),
            explain: !args.is_summary() && (args.explain || args.format == MaintainFormat::Json),
        };
        let forecast = maintain::simulate_shoots(snapshot, self.validated, options);
        if args.format == MaintainFormat::Csv {
            problems.warn_about_unknown(&forecast.unknown);
        }
        for reason in &forecast.unanswered {
            problems.report(&reason.clone().into());
        }
        let exit = self.report_shoots(&forecast, io)?;
        notes::warn_about_pending_manifests(snapshot.input, io);
        notes::warn_about_unmatched_shoots(snapshot, io);
        Ok(exit)
    }

    fn forecast_profiles(&self, problems: &mut ProblemReporter<'_>, io: &mut Io<'_>) -> CliResult {
        let Self { args, snapshot, period, .. } = *self;
        if args.is_summary() {
            return Err(CliError::input(SUMMARY_WITHOUT_SHOOTS));
        }
        let forecast =
            maintain::simulate_profiles(snapshot, self.validated, period.start, period.range);
        if args.format == MaintainFormat::Csv {
            problems.warn_about_unknown(&forecast.unknown);
        }
        for reason in &forecast.unanswered {
            match reason {
                // The other profiles are still shown in full.
                UnresolvedShoot::Unread(..) => problems.warn(&reason.clone().into()),
                _ => problems.report(&reason.clone().into()),
            }
        }
        self.report_profiles(&forecast, io)
    }

    fn report_shoots(&self, forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) -> CliResult {
        let unknown = &forecast.unknown;
        if forecast.shoots.is_empty() && forecast.unanswered.is_empty() && unknown.is_empty() {
            return Err(CliError::input(
                "no Shoot found in the input; pass a Shoot, or only a profile",
            ));
        }
        let sources = self.snapshot.sources;
        for shoot in &forecast.shoots {
            input_errors::print_decoding_error(shoot.item, sources, io);
            for (span, path) in &shoot.undefaulted {
                shoots::warn_about_defaulting_error(shoot.item, *span, path, sources, io);
            }
        }

        if forecast.shoots.is_empty() && unknown.is_empty() {
            return Ok(Exit::Failure);
        }
        self.print(forecast, io)?;
        notes::warn_about_retained_auto_update(forecast, io);
        let fails = forecast.report.shoots.iter().any(ShootForecast::fails);
        Ok(shoots::exit_code(unknown.is_empty(), fails))
    }

    fn report_profiles(&self, forecast: &MaintenanceForecast<'_>, io: &mut Io<'_>) -> CliResult {
        let unknown = &forecast.unknown;
        if forecast.profiles.is_empty() && forecast.unanswered.is_empty() && unknown.is_empty() {
            return Err(CliError::input(
                "no CloudProfile or NamespacedCloudProfile found in the input",
            ));
        }

        if forecast.profiles.is_empty() && unknown.is_empty() {
            return Ok(Exit::Failure);
        }
        self.print(forecast, io)?;
        let has_missing_path =
            forecast.report.profiles.iter().any(|profile| !profile.stuck.is_empty());
        Ok(shoots::exit_code(unknown.is_empty(), has_missing_path))
    }
}
