//! `cpcap table`: which machine types and image versions of a profile fit, and what is available
//! where.

pub(crate) mod args;

use std::io;

use crate::analysis::Snapshot;
use crate::analysis::resolution::usable::Usable;
use crate::base::config::Preview;
use crate::base::model::cloudprofile::CloudProfile;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::{CliError, CliResult, Exit, Io, input_errors};
use crate::output::pages::{self, ProfilePage, Start};
use crate::output::views::table::{self, Filters, Look, Sheet, Subject};

use args::{MatrixFormat, TableArgs};

pub(in crate::cli) fn run(args: &TableArgs, io: &mut Io<'_>) -> CliResult {
    let filters = args.filters();
    if let Some((flag, why)) = filters.out_of_place(args.kind()) {
        return Err(CliError::usage(format!("{flag} has no effect here: {why}")));
    }
    if args.ascii && args.format == MatrixFormat::Html {
        return Err(CliError::usage(
            "--ascii has no effect here: browsers show all signs of a page",
        ));
    }
    if args.expand && args.format == MatrixFormat::Html {
        return Err(CliError::usage(
            "--expand has no effect here: `Each name` on the page gives each its own row",
        ));
    }
    // Without `=` the word reads as a path.
    if args.availability.is_some()
        && let Some(word) = args
            .paths
            .first()
            .and_then(|path| path.to_str())
            .filter(|word| matches!(*word, "machines" | "volumes"))
        && !io.cwd.join(word).exists()
    {
        return Err(CliError::usage(format!(
            "there is no file `{word}`; did you mean `--availability={word}`?"
        )));
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Table,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| execute(args, loaded, snapshot, problems, io),
        )
    })
}

fn execute(
    args: &TableArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let (sources, filters) = (&loaded.sources, args.filters());

    let (mut profiles, mut complaints) = (Vec::new(), Vec::new());
    for item in snapshot.input.items.iter().filter(|item| {
        item.body.profile().is_some() && item.document.readable() && loaded.selection.includes(item)
    }) {
        match snapshot.profile_for(item) {
            Ok(profile) => match input_errors::explain_unusable(profile, sources) {
                Some(why) => complaints.push(why),
                None => profiles.push(profile),
            },
            Err(reason) => problems.report(&reason),
        }
    }
    let none = profiles.is_empty()
        && complaints.is_empty()
        && problems.is_empty()
        && loaded.failures.is_empty();
    if none {
        complaints.push(
            "the inputs have no CloudProfile; `cpcap lint --verbose` names skipped documents"
                .to_owned(),
        );
    }
    let written: Vec<CloudProfile<'_>> = profiles
        .iter()
        .map(|profile| profile.written(snapshot.parents(), sources))
        .collect();
    let written: Vec<&CloudProfile<'_>> = written.iter().collect();
    let unmatched = table::unmatched(&filters, &written);
    let mut empty = Vec::new();
    let options = table::Options {
        kind: args.kind(),
        // Spreadsheets group for themselves, and pages unfold what is together.
        expand: match args.format {
            MatrixFormat::Csv => true,
            MatrixFormat::Html => false,
            _ => args.expand,
        },
        now: loaded.settings.now,
    };
    let mut sheets = Vec::new();
    for (profile, written) in profiles.iter().copied().zip(&written) {
        let (item, name) = (profile.item, profile.name());
        let subject = Subject {
            file: sources.get(item.file).name(),
            document: item.document.index,
            name,
        };
        match table::of_profile(profile, subject, &filters, options) {
            Ok(sheet) => sheets.push((profile, *written, sheet)),
            Err(reason) => empty.push(format!(
                "nothing to show of {} `{}` in {}: {reason}",
                name.kind.as_str(),
                name.qualified(),
                subject.file
            )),
        }
    }
    let shown = sheets.len();
    if shown > 0 {
        print(args, sheets, &filters, options, io)?;
    }
    if unmatched.is_empty() {
        complaints.extend(empty);
    }
    for complaint in complaints.iter().chain(&unmatched) {
        io.complain(complaint);
    }
    Ok(if shown == 0 || !unmatched.is_empty() {
        Exit::Failure
    } else {
        Exit::Success
    })
}

/// The first tables of profiles, and the profiles before the server filled anything in.
type Sheets<'p, 't> = Vec<(&'p Usable<'t>, &'p CloudProfile<'t>, Sheet<'t>)>;

fn print<'t>(
    args: &TableArgs,
    all: Sheets<'_, 't>,
    filters: &Filters,
    options: table::Options,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let ascii = args.ascii;
    let sheets = |all: Sheets<'_, 't>| -> Vec<Sheet<'t>> {
        all.into_iter().map(|(_, _, sheet)| sheet).collect()
    };
    let text = match args.format {
        MatrixFormat::Table => {
            let width = io.look(false).width;
            let document = table::text(&sheets(all), Look { width, ascii });
            io.page(document, args.display.quiet, args.display.color)
        }
        MatrixFormat::Markdown => {
            let document = table::markdown(&sheets(all), ascii);
            document.quiet(args.display.quiet).markdown()
        }
        MatrixFormat::Csv => return table::write_csv(&sheets(all), io.stdout),
        MatrixFormat::Json => return io.json(&table::json(&sheets(all), options.now)),
        MatrixFormat::Html => {
            let options = pages::Options {
                kind: options.kind,
                filters,
                now: options.now,
                quiet: args.display.quiet,
            };
            let page = |(profile, written, first): (&Usable<'t>, &CloudProfile<'t>, Sheet<'t>)| {
                let subject = first.subject;
                ProfilePage::new(profile, written, subject, Ok(first), options)
            };
            let pages = all.into_iter().map(page).collect();
            pages::profiles(pages, Start::default(), options)
        }
    };
    io.stdout.write_all(text.as_bytes())
}
