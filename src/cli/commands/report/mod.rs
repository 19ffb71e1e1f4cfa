//! `cpcap report`: from profiles to pages in a directory.

pub(in crate::cli) mod args;
mod site;
mod unknown;

use crate::analysis::landscape::Landscape;
use crate::analysis::landscape::pairing::Stored;
use crate::analysis::messages::count;
use crate::analysis::resolution::usable::ProfileName;
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::config::Preview;
use crate::base::config::Settings;
use crate::base::model::time::Time;
use crate::check::lint::{describe_uncertainty, lint_snapshot};
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliError, CliResult, Exit, Io, input_errors, settings};
use crate::ops::maintain::calendar;
use crate::output::findings::summary;
use crate::output::pages::{self, Entry, Options, ProfilePage, Told};
use crate::output::views::table::{self, Filters, Kind, Subject};

use args::ReportArgs;
use unknown::unknown;

pub(in crate::cli) fn run(args: &ReportArgs, io: &mut Io<'_>) -> CliResult {
    if args.output.as_os_str() == "-" {
        return Err(CliError::usage(
            "a report is several files; name a directory for -o, such as `site/`",
        ));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        now: args.clock.now,
        ..InputRequest::new(&args.input, &args.paths).with_rules(&args.settings)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Report,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| execute(args, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &ReportArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;
    let now = loaded.settings.now;
    let settings = Settings {
        operation: args.operation.into(),
        answers: true,
        ..loaded.settings.clone()
    };
    let (landscape, parents) = (snapshot.input, snapshot.parents());
    let outcome = lint_snapshot(
        snapshot,
        Landscape::empty(),
        &Stored::default(),
        &settings,
        &mut |_, _| {},
    );
    let filters = Filters::default();
    let options = Options {
        kind: Kind::Versions,
        filters: &filters,
        now,
        quiet: args.quiet,
    };
    let first = table::Options {
        kind: options.kind,
        expand: false,
        now,
    };
    // Pages borrow the profiles that they are built from.
    let profiles: Vec<_> = landscape
        .items
        .iter()
        .filter(|item| loaded.selection.includes(item))
        .filter(|item| item.body.profile().is_some())
        .map(|item| (item, snapshot.profile_for(item)))
        .collect();
    let uses = snapshot.uses(now);
    let mut entries = Vec::new();
    for (item, profile) in &profiles {
        if let Err(reason) = profile {
            problems.report(reason);
        }
        let unknown = unknown(item, profile.as_ref().copied(), parents, sources);
        let subject = |name| Subject {
            file: sources.get(item.file).name(),
            document: item.document.index,
            name,
        };
        let (page, calendar) = match (unknown.untold(), profile) {
            (None, Ok(profile)) => {
                let subject = subject(profile.name());
                let written = profile.written(parents, sources);
                let first = table::of_profile(profile, subject, &filters, first);
                let page = ProfilePage::new(profile, &written, subject, first, options);
                let calendar = calendar(profile, now, (Time::MIN, Time::MAX), sources);
                (page, Some(calendar))
            }
            (why, _) => {
                let alone = ProfileName {
                    kind: item.object.kind,
                    namespace: item.object.namespace(),
                    name: *item.object.meta.name,
                    parent: None,
                };
                let why = why.unwrap_or_default().to_owned();
                (ProfilePage::untold(subject(alone), why), None)
            }
        };
        entries.push(Entry {
            item,
            page,
            calendar,
            unknown: unknown.all(),
        });
    }
    let pages = entries.len();
    for tie in &snapshot.ties().all {
        problems.report(&Uncertainty::AmbiguousProfile(tie));
    }
    let mut unread: Vec<String> = problems
        .input
        .iter()
        .map(|problem| describe_uncertainty(problem, sources))
        .collect();
    if pages == 0 {
        if unread.is_empty() && loaded.failures.is_empty() {
            io.complain(
                "the inputs have no CloudProfile; `cpcap lint --verbose` names skipped documents",
            );
        }

        return Ok(Exit::Failure);
    }
    unread.splice(0..0, loaded.failures.iter().map(input_errors::of_failure));
    let told = Told {
        entries,
        outcome: &outcome,
        uses: &uses,
        unread: &unread,
    };
    let files = pages::report(told, sources, options);
    let name = args.output.display().to_string();
    let name = name.trim_end_matches('/');
    site::write(&io.cwd.join(&args.output), name, &files)?;
    if !args.quiet {
        let pages = count(pages, "profile");
        drop(writeln!(io.stderr, "{}", summary(&outcome.summary)));
        drop(writeln!(
            io.stderr,
            "wrote the pages of {pages}: {name}/index.html"
        ));
    }
    let deny = settings::deny(&args.settings, loaded.reader.found());
    Ok(if outcome.findings.iter().any(|of| of.severity >= deny) {
        Exit::Findings
    } else {
        Exit::Success
    })
}
