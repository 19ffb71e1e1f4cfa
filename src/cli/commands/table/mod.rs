//! `cpcap table`: prints compatibility and availability matrices.

pub(crate) mod args;

use std::io;

use crate::analysis::Snapshot;
use crate::analysis::messages::suggestion::format_suggestion;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::config::Preview;
use crate::base::model::cloudprofile::CloudProfile;
use crate::base::source::Sources;
use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_snapshot};
use crate::gardener::matching::NamePattern;
use crate::host::{CliError, CliResult, Exit, Io};
use crate::input::input_errors;
use crate::input::runner::{self, CommandSubject, InputRequest, LoadedInputs};
use crate::linter::lint::ValidatedProfiles;
use crate::ops::table::{
    self, ProfileTable, TableFailure, TableFilters, TableRegion, TableRequest, TableStyle,
    TableSubject,
};
use crate::output::pages::{self, PageFrame, ProfilePage};
use crate::output::profile_order::order_parents_first;
use crate::output::views::table::{self as view, TableDisplayOptions};

use args::{MatrixFormat, TableArgs};

pub(in crate::cli) fn run(args: &TableArgs, io: &mut Io<'_>) -> CliResult {
    let filters = args.filters();
    if let Some((flag, reason)) = filters.out_of_place(args.kind()) {
        return Err(CliError::usage(format!("{flag} has no effect here: {reason}")));
    }
    if args.ascii && args.format == MatrixFormat::Html {
        return Err(CliError::usage(
            "--ascii has no effect here: HTML reports always use Unicode symbols",
        ));
    }
    if args.expand && args.format == MatrixFormat::Html {
        return Err(CliError::usage(
            "--expand has no effect here: the HTML report has its own control for grouping",
        ));
    }
    // Without `=`, the value of `--availability` is parsed as a path.
    if args.availability.is_some()
        && let Some(word) = args
            .paths
            .first()
            .and_then(|path| path.to_str())
            .filter(|word| matches!(*word, "machines" | "volumes"))
        && !io.cwd.join(word).exists()
    {
        return Err(CliError::usage(format!(
            "no file named `{word}`; did you mean `--availability={word}`?"
        )));
    }
    let gates = args.release.into();
    let request = InputRequest {
        gates: Some(&gates),
        profiles: &args.profile.profiles,
        with: &args.context.with,
        provider: Some(&args.provider),
        now: args.clock.now,
        per_landscape: args.format == Default::default(),
        subject: CommandSubject::Profiles,
        needs_shoots: false,
        reads_examples: true,
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Table,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| tabulate_landscape(args, loaded, snapshot, problems, io),
        )
    })
}

fn tabulate_landscape(
    args: &TableArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'_>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = &loaded.sources;
    let filters = args.filters();

    let mut profiles = Vec::new();
    let mut errors = Vec::new();
    let items = snapshot.input.items.iter().filter(|item| {
        item.body.profile().is_some() && item.document.readable() && loaded.selection.includes(item)
    });
    let validated = problems.validate(snapshot, items.clone(), &loaded.settings);
    for item in items {
        let invalid = validated.errors_of(item);
        match snapshot.profile_for(item) {
            Ok(profile) => {
                if let Some(reason) = input_errors::explain_unusable(profile, &invalid, sources) {
                    errors.push(reason);
                } else if let Some(error) = invalid.for_whole_matrix() {
                    problems.reject_profile(item, error);
                } else {
                    profiles.push(profile);
                }
            }
            Err(reason) => problems.report(&reason),
        }
    }
    let no_profiles = profiles.is_empty()
        && errors.is_empty()
        && problems.is_empty()
        && loaded.failures.is_empty();
    if no_profiles {
        errors.push(
            "the input has no CloudProfile; `cpcap lint --verbose` lists skipped documents"
                .to_owned(),
        );
    }
    let written: Vec<CloudProfile<'_>> =
        profiles.iter().map(|profile| profile.written(snapshot.parents(), sources)).collect();
    let written: Vec<&CloudProfile<'_>> = written.iter().collect();
    let mut unmatched = table::unmatched_patterns(&filters, &written);
    unmatched.extend(describe_unknown_regions(&args.region, &written));
    let mut empty = Vec::new();
    let options = table::TableOptions {
        kind: args.kind(),
        // Spreadsheets and the HTML report have their own grouping controls.
        expand: match args.format {
            MatrixFormat::Csv => true,
            MatrixFormat::Html => false,
            _ => args.expand,
        },
        now: loaded.settings.now,
    };
    let style = match args.format {
        MatrixFormat::Table | MatrixFormat::Markdown => TableStyle::Summary,
        MatrixFormat::Html => TableStyle::Page,
        MatrixFormat::Csv | MatrixFormat::Json => TableStyle::Data,
    };
    let mut tables = Vec::new();
    for (profile, written) in profiles.iter().copied().zip(&written) {
        let item = profile.item;
        let name = profile.name();
        let subject = TableSubject {
            file: sources.get(item.file).name(),
            document: item.document.index,
            name,
        };
        let request = TableRequest {
            subject,
            filters: &filters,
            options,
            style,
            errors: &validated.errors_of(item),
        };
        for result in request.build_all(profile, &args.region) {
            match result {
                Ok(table) => {
                    if args.format == MatrixFormat::Csv {
                        problems.warn_about_unknown(&table.unknown);
                    }
                    tables.push((profile, *written, table));
                }
                Err(TableFailure::Unknown(unknown)) => problems.warn_about_unknown(&unknown),
                Err(TableFailure::Unavailable(reason)) => empty.push(format!(
                    "nothing to show for {} `{}` in {}: {reason}",
                    name.kind.as_str(),
                    name.qualified(),
                    subject.file
                )),
            }
        }
    }
    print_notes(&tables, io);
    let shown = tables.len();
    if shown > 0 {
        print_tables(args, tables, &validated, &filters, options, sources, io)?;
    }
    if unmatched.is_empty() {
        errors.extend(empty);
    }
    for error in errors.iter().chain(&unmatched) {
        io.complain(error);
    }
    Ok(if shown == 0 || !unmatched.is_empty() { Exit::Failure } else { Exit::Success })
}

/// Says what the tables do not consider.
fn print_notes(
    tables: &[(&EffectiveProfile<'_>, &CloudProfile<'_>, ProfileTable<'_>)],
    io: &mut Io<'_>,
) {
    let mut notes = Vec::new();
    for (_, _, table) in tables {
        let profile = table.subject.name;
        if let Some(TableRegion { name, unknown_images: Some(reason), .. }) = &table.region {
            notes.push(format!(
                "the provider images of {profile} in {name} were not checked: {reason}"
            ));
        }
    }
    notes.dedup();
    for note in notes {
        io.complain(&format!("note: {note}"));
    }
}

/// Describes the values of `--region` that match no region of any profile.
fn describe_unknown_regions(
    patterns: &[NamePattern],
    profiles: &[&CloudProfile<'_>],
) -> Vec<String> {
    let regions = profiles.iter().flat_map(|profile| profile.regions.iter());
    let names: Vec<&str> = regions.map(|region| *region.name).collect();
    patterns
        .iter()
        .filter(|pattern| !profiles.is_empty() && !names.iter().any(|name| pattern.matches(name)))
        .map(|pattern| {
            let suggestion = format_suggestion(pattern.text(), names.iter().copied());
            format!("no region matches `{}`{suggestion}", pattern.text())
        })
        .collect()
}

/// Each profile after and before defaulting, with its table.
type ProfileTables<'p, 't> =
    Vec<(&'p EffectiveProfile<'t>, &'p CloudProfile<'t>, ProfileTable<'t>)>;

fn print_tables<'t>(
    args: &TableArgs,
    tables: ProfileTables<'_, 't>,
    validated: &ValidatedProfiles<'t>,
    filters: &TableFilters,
    options: table::TableOptions,
    sources: &Sources,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let tables = match args.format {
        MatrixFormat::Csv | MatrixFormat::Json => tables,
        _ => order_parents_first(tables, |(_, _, table)| table.subject.name.into()),
    };
    let ascii = args.ascii;
    let profile_tables = |tables: ProfileTables<'_, 't>| -> Vec<ProfileTable<'t>> {
        tables.into_iter().map(|(_, _, table)| table).collect()
    };
    let text = match args.format {
        MatrixFormat::Table => {
            let width = io.render_options(false).width;
            let document =
                view::text(&profile_tables(tables), TableDisplayOptions { width, ascii });
            io.render(document, args.display.quiet, args.display.color)
        }
        MatrixFormat::Markdown => {
            let document = view::markdown(&profile_tables(tables), ascii);
            document.in_landscape(sources).quiet(args.display.quiet).markdown()
        }
        MatrixFormat::Csv => return view::write_csv(&profile_tables(tables), io.stdout),
        MatrixFormat::Json => {
            return io.print_json(&view::json(&profile_tables(tables), options.now));
        }
        MatrixFormat::Html => {
            let options = pages::ProfilePageOptions {
                kind: options.kind,
                filters,
                now: options.now,
                quiet: args.display.quiet,
            };
            let page = |(profile, written, first): (
                &EffectiveProfile<'t>,
                &CloudProfile<'t>,
                ProfileTable<'t>,
            )| {
                let subject = first.subject;
                ProfilePage::new(
                    profile,
                    written,
                    &validated.errors_of(profile.item),
                    subject,
                    Ok(first),
                    options,
                )
            };
            let pages = tables.into_iter().map(page).collect();
            pages::render_profiles_page(pages, PageFrame::default(), sources, options)
        }
    };
    io.stdout.write_all(text.as_bytes())
}
