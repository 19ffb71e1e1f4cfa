//! `cpcap table`: prints compatibility and availability matrices.

pub(crate) mod args;

use std::collections::HashSet;
use std::io;

use cpcap_analysis::Snapshot;
use cpcap_analysis::messages::replaced_flavors::describe_replaced_flavors;
use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_analysis::messages::variants::suggest_migration;
use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, ProfileName, ProfileObjects,
};
use cpcap_base::advice::Call;
use cpcap_base::config::Preview;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::input_errors;
use cpcap_input::runner::{self, CommandSubject, InputRequest, LoadedInputs};
use cpcap_ops::projects::{ProjectSummary, ShownParents};
use cpcap_ops::table::{
    self, FilterableNames, ProfileTable, TableError, TableFailure, TableRegion, TableRequest,
    TableStyle, TableSubject, describe_unmatched_filters,
};
use cpcap_output::pages::{self, PageFrame, ProfilePage};
use cpcap_output::profile_order::order_parents_first;
use cpcap_output::views::projects::write_projects;
use cpcap_output::views::table::{self as view, TableDisplayOptions};

use crate::cli::problems::{
    AnalysisCommand, ProblemReporter, describe_missing_profile, with_snapshot,
};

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
        machine_catalogs: args.catalogs.files(),
        consults_catalogs: !matches!(args.format, MatrixFormat::Csv | MatrixFormat::Json),
        ..InputRequest::new(&args.input, &args.paths)
    };
    runner::run(&request, io, |loaded, io| {
        with_snapshot(
            AnalysisCommand::Table,
            loaded,
            Preview::default(),
            io,
            |snapshot, problems, io| {
                loaded.audit_catalogs(snapshot, request.consults_catalogs, io)?;
                args.selector.require_defined(snapshot)?;
                tabulate_landscape(args, loaded, snapshot, problems, io)
            },
        )
    })
}

fn tabulate_landscape<'a>(
    args: &TableArgs,
    loaded: &LoadedInputs<'_>,
    snapshot: &Snapshot<'a>,
    problems: &mut ProblemReporter<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let sources = snapshot.sources;
    let filters = args.filters();

    let mut profiles = Vec::new();
    let mut errors = Vec::new();
    let items = snapshot.input.items.iter().filter(|item| {
        item.body.profile().is_some() && item.document.readable() && loaded.selection.includes(item)
    });
    let validated = problems.validate(snapshot, items.clone(), &loaded.settings);
    for item in items {
        let invalid = validated.errors_of(item);
        match snapshot.locate_profile(item) {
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
        errors.push(describe_missing_profile(&loaded.settings.call));
    }
    let mut empty = Vec::new();
    let (options, style) = select_layout(args, loaded.settings.now);
    let page_options = pages::ProfilePageOptions {
        kind: options.kind,
        filters: &filters,
        regions: &args.region,
        now: options.now,
        quiet: args.display.quiet,
    };
    let summarizes_projects = matches!(style, TableStyle::Summary) && !args.expand;
    let candidates = if summarizes_projects { &profiles[..] } else { &[] };
    let parents = ShownParents::new(candidates, snapshot, &|parent| {
        filters.selects_pairs(parent, &args.region, options.now)
    });
    let built = snapshot.visit_profiles(&profiles, |profile| {
        let item = profile.item;
        let file = sources.get(item.file).name();
        let subject = TableSubject { file, document: item.document.index, name: profile.name() };
        let errors = &validated.errors_of(item);
        let written = profile.written(snapshot.parents(), sources);
        let parent = if errors.is_empty() { parents.find(profile) } else { None };
        let project = parent
            .and_then(|parent| filters.summarize_project(parent, profile, &args.region, options));
        if let Some(project) = project {
            let content = TableContent::Project(project);
            let shown =
                ShownTable { name: subject.name, unknown: Vec::new(), notes: Vec::new(), content };
            return (FilterableNames::new(&written), (subject, vec![Ok(shown)]));
        }
        let request = TableRequest { subject, filters: &filters, options, style, errors };
        let replaced = note_replaced_flavors(profile, args);
        let results = request.build_all(profile, &args.region);
        let unchecked = results.iter().flatten().filter_map(describe_unchecked_images);
        let notes: Vec<String> = unchecked.chain(replaced).collect();
        let present = |unknown, content| ShownTable {
            name: subject.name,
            unknown,
            notes: notes.clone(),
            content,
        };
        let mut tables = Vec::new();
        let mut on_page = Vec::new();
        for result in results {
            match result {
                Ok(table) if args.format == MatrixFormat::Html => on_page.push(Ok(table)),
                Ok(table) => {
                    let unknown = table.unknown.clone();
                    tables.push(Ok(present(unknown, TableContent::Table(Box::new(table)))));
                }
                Err(failure) => tables.push(Err(failure)),
            }
        }
        if !on_page.is_empty() {
            let page = ProfilePage::new(profile, &written, errors, subject, on_page, page_options);
            tables.push(Ok(present(Vec::new(), TableContent::Page(Box::new(page)))));
        }
        (FilterableNames::new(&written), (subject, tables))
    });
    let (names, built): (Vec<_>, Vec<_>) = built.into_iter().flatten().unzip();
    let mut unmatched = describe_unmatched_filters(&filters, &names);
    unmatched.extend(describe_unknown_regions(&args.region, &names));
    let mut tables = Vec::new();
    for (subject, results) in built {
        for result in results {
            match result {
                Ok(table) => {
                    if args.format == MatrixFormat::Csv {
                        problems.warn_about_unknown(&table.unknown);
                    }
                    tables.push(table);
                }
                Err(TableFailure::Unknown(unknown)) => problems.warn_about_unknown(&unknown),
                Err(TableFailure::Unavailable(reason)) => {
                    empty.push(describe_empty(subject, &reason));
                }
            }
        }
    }
    let shown = tables.len();
    if shown > 0 {
        print_tables(args, tables, page_options, sources, io)?;
        print_migration_note(args, &profiles, &loaded.settings.call, io)?;
    }
    if unmatched.is_empty() {
        errors.extend(empty);
    }
    for error in errors.iter().chain(&unmatched) {
        io.complain(error);
    }
    Ok(if shown == 0 || !unmatched.is_empty() { Exit::Failure } else { Exit::Success })
}

fn describe_empty(subject: TableSubject<'_>, reason: &TableError) -> String {
    let TableSubject { name, file, .. } = subject;
    format!("nothing to show for {} `{}` in {file}: {reason}", name.kind.as_str(), name.qualified())
}

fn print_migration_note(
    args: &TableArgs,
    profiles: &[ProfileObjects<'_>],
    call: &Call,
    io: &mut Io<'_>,
) -> io::Result<()> {
    if args.format != MatrixFormat::Table || args.display.quiet || !args.kind().is_compatibility() {
        return Ok(());
    }
    let mut parents = profiles.iter().filter(|profile| profile.parent.is_none());
    if let Some(advice) = parents.find_map(|profile| suggest_migration(call, profile.item)) {
        io.stdout.flush()?;
        io.complain(&format!("note: {advice}"));
    }
    Ok(())
}

fn note_replaced_flavors(profile: &EffectiveProfile<'_>, args: &TableArgs) -> Option<String> {
    // A project would repeat the note about its parent.
    if profile.parent.is_some() || !args.kind().is_compatibility() {
        return None;
    }
    let images = profile.profile.machine_images.iter();
    let versions =
        images.flat_map(|image| image.versions.iter().map(|version| (*image.name, version)));
    describe_replaced_flavors(profile, versions)
}

fn select_layout(args: &TableArgs, now: Time) -> (table::TableOptions, TableStyle) {
    let options = table::TableOptions {
        kind: args.kind(),
        // Spreadsheets and the HTML report have their own grouping controls.
        expand: match args.format {
            MatrixFormat::Csv => true,
            MatrixFormat::Html => false,
            _ => args.expand,
        },
        now,
    };
    let style = match args.format {
        MatrixFormat::Table | MatrixFormat::Markdown => TableStyle::Summary,
        MatrixFormat::Html => TableStyle::Page,
        MatrixFormat::Csv | MatrixFormat::Json => TableStyle::Data,
    };
    (options, style)
}

/// A table, ready to be printed without its profile.
struct ShownTable<'t> {
    name: ProfileName<'t>,
    unknown: Vec<UnknownAnswer>,
    /// What the table does not consider, or does not take from the manifest.
    notes: Vec<String>,
    content: TableContent<'t>,
}

enum TableContent<'t> {
    Table(Box<ProfileTable<'t>>),
    Page(Box<ProfilePage<'t>>),
    /// A child whose parent has a table.
    Project(ProjectSummary),
}

fn describe_unchecked_images(table: &ProfileTable<'_>) -> Option<String> {
    let TableRegion { name, unknown_images, .. } = table.region.as_ref()?;
    let reason = unknown_images.as_ref()?;
    Some(format!(
        "the provider images of {} in {name} were not checked: {reason}",
        table.subject.name
    ))
}

/// Describes the values of `--region` that match no region of any profile.
fn describe_unknown_regions(
    patterns: &[NamePattern],
    profiles: &[FilterableNames<'_>],
) -> Vec<String> {
    let names: Vec<&str> = profiles.iter().flat_map(|profile| &profile.regions).copied().collect();
    patterns
        .iter()
        .filter(|pattern| !profiles.is_empty() && !names.iter().any(|name| pattern.matches(name)))
        .map(|pattern| {
            let suggestion = format_suggestion(pattern.text(), names.iter().copied());
            format!("no region matches `{}`{suggestion}", pattern.text())
        })
        .collect()
}

fn print_tables(
    args: &TableArgs,
    shown: Vec<ShownTable<'_>>,
    options: pages::ProfilePageOptions<'_>,
    sources: &Sources,
    io: &mut Io<'_>,
) -> io::Result<()> {
    let mut printed = HashSet::new();
    for note in shown.iter().flat_map(|table| &table.notes).filter(|note| printed.insert(*note)) {
        io.complain(&format!("note: {note}"));
    }
    let shown = match args.format {
        MatrixFormat::Csv | MatrixFormat::Json => shown,
        _ => order_parents_first(shown, |table| table.name.into()),
    };
    let mut tables = Vec::new();
    let mut pages = Vec::new();
    let mut projects = Vec::new();
    for table in shown {
        match table.content {
            TableContent::Table(table) => tables.push(*table),
            TableContent::Page(page) => pages.push(*page),
            TableContent::Project(project) => projects.push(project),
        }
    }
    let ascii = args.ascii;
    let text = match args.format {
        MatrixFormat::Table => {
            let width = io.render_options(false).width;
            let mut document = view::text(&tables, TableDisplayOptions { width, ascii });
            write_projects(projects, ascii, &mut document);
            io.render(document, args.display.quiet, args.display.color)
        }
        MatrixFormat::Markdown => {
            let mut document = view::markdown(&tables, ascii);
            write_projects(projects, ascii, &mut document);
            document.in_landscape(sources).quiet(args.display.quiet).markdown()
        }
        MatrixFormat::Csv => return view::write_csv(&tables, io.stdout),
        MatrixFormat::Json => return io.print_json(&view::json(&tables, options.now)),
        MatrixFormat::Html => {
            pages::render_profiles_page(pages, PageFrame::default(), sources, options)
        }
    };
    io.stdout.write_all(text.as_bytes())
}
