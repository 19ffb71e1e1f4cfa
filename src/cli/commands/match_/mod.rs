//! `cpcap match`: finds compatible machine types and images.
//!
//! [`run`] turns the arguments into a [`MatchCommand`]. For each landscape, `profiles` then selects
//! the profiles, `answers` queries them, and `output` prints the answers.

mod answers;
pub(in crate::cli) mod args;
mod output;
mod output_options;
mod profiles;

use cpcap_analysis::Snapshot;
use cpcap_gardener::capability::WorkerRequirements;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::runner::{CommandSubject, InputRequest, LoadedInputs};
use cpcap_ops::match_::{HardwareSplit, MatchOptions, MatchVerdict};

use crate::cli::problems::{AnalysisCommand, ProblemReporter, run_analysis};

use answers::MatchRun;
use args::{MatchArgs, MatchFormat};
use output_options::OutputOptions;
use profiles::ProfileSource;

/// What the user asked for.
struct MatchCommand<'c> {
    source: ProfileSource,
    options: MatchOptions<'c>,
    output: OutputOptions,
}

pub(in crate::cli) fn run(args: &MatchArgs, io: &mut Io<'_>) -> CliResult {
    profiles::reject_version_as_path(args, io)?;
    let command = MatchCommand::new(args, io)?;
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: command.source.profiles(),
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
    let analysis = (AnalysisCommand::Match, args.preview.enabled());
    run_analysis(analysis, &request, io, |loaded, snapshot, problems, io| {
        loaded.audit_catalogs(snapshot, request.consults_catalogs, io)?;
        args.selector.require_defined(snapshot)?;
        command.show_matches(loaded, snapshot, problems, io)
    })
}

impl<'c> MatchCommand<'c> {
    fn new(args: &'c MatchArgs, io: &Io<'_>) -> CliResult<Self> {
        let requirements = parse_worker_requirements(args)?;
        let options = MatchOptions {
            query: args.query(),
            selector: args.selector.to_selector(),
            regions: &args.regions,
            requirements: if args.bastion { None } else { requirements },
            bastion: args.bastion,
            split: match args.format {
                MatchFormat::Json => HardwareSplit::Nothing,
                MatchFormat::Human if args.explain => HardwareSplit::MachineTypesAndVersions,
                MatchFormat::Human => HardwareSplit::MachineTypes,
            },
        };
        let output = OutputOptions {
            format: args.format,
            display: args.display,
            expand: args.expand,
            explain: args.explain,
        };
        Ok(Self { source: ProfileSource::new(args, io), options, output })
    }

    /// Answers the query for one landscape.
    fn show_matches(
        &self,
        loaded: &LoadedInputs<'_>,
        snapshot: &Snapshot<'_>,
        problems: &mut ProblemReporter<'_>,
        io: &mut Io<'_>,
    ) -> CliResult {
        let (selected, validated) =
            profiles::select_and_validate(self, loaded, snapshot, problems, io)?;
        let run = MatchRun {
            options: &self.options,
            output: self.output,
            view_options: self.output.to_view_options(io),
            snapshot,
            selected: &selected,
            validated: &validated,
            now: loaded.settings.now,
            call: &loaded.settings.call,
        };
        let queried = run.query_profiles(problems);
        self.source.report_unreadable_files(snapshot, &selected, !queried.is_empty(), problems, io);
        if queried.is_empty() || !output::check_requested_names(&run, &queried, io) {
            return Ok(Exit::Failure);
        }
        let names_profile = queried.len() > 1;
        let answers: Vec<_> = queried
            .into_iter()
            .filter_map(|result| Some((result.profile, result.answer?)))
            .collect();
        if self.output.display.quiet {
            for (_, answer) in &answers {
                problems.warn_about_unknown(&answer.unknown);
            }
        }
        for note in answers.iter().filter_map(|(_, answer)| answer.replaced_flavors.as_ref()) {
            io.complain(&format!("note: {note}"));
        }
        if answers.is_empty() {
            io.complain(
                "no single profile has all of the requested machine types, images and versions",
            );
            if self.source.is_implicit() {
                return Ok(Exit::Failure);
            }
        }
        let verdict = answers.iter().map(|(_, answer)| answer.verdict).max().unwrap_or_default();
        output::print_answers(&run, answers, verdict, names_profile, io)?;
        Ok(match verdict {
            MatchVerdict::Unknown => Exit::Failure,
            known => Exit::from_findings(known == MatchVerdict::Incompatible),
        })
    }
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
