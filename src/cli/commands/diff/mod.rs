//! `cpcap diff`: compares two revisions and reports the impact on Shoots.

pub(in crate::cli) mod args;
mod revisions;

use std::collections::BTreeSet;
use std::io;

use crate::analysis::impact::ImpactKind;
use crate::analysis::landscape::parse_files;
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::base::source::Sources;
use crate::cli::landscapes::{LandscapeManifests, for_each_landscape, require_one_landscape};
use crate::cli::reader::InputReader;
use crate::cli::values::TimeArg;
use crate::cli::{CliError, CliResult, Exit, Io, input_errors};
use crate::ops::diff::{ChangeState, ChangeVerdict, Diff, OpenReason, Revisions, diff};
use crate::ops::maintain;
use crate::output::pages;
use crate::output::views::diff::{ChangeReport, DiffOutcome, DiffView, json, markdown};

use args::{DiffArgs, DiffFormat};
use revisions::DiffInputs;

pub(in crate::cli) fn run(args: &DiffArgs, io: &mut Io<'_>) -> CliResult {
    let reader = InputReader::new(&args.input, io)?;
    let now = TimeArg::or_now(args.against_now, io.now);
    let mut inputs = DiffInputs::load(args, &reader, io)?;
    let names = inputs.landscapes.iter().map(LandscapeManifests::name);
    if matches!(args.format, DiffFormat::Json | DiffFormat::Html) {
        require_one_landscape(names, "this output format")?;
    } else if !args.apply.stored.is_empty() {
        require_one_landscape(names, "--stored")?;
    }
    input_errors::of_failures(&inputs.failures, io);
    let exports =
        reader.configure_apply(args.apply.mode, &args.apply.stored, &mut inputs.sources, io)?;
    inputs.context.extend(exports);
    for_each_landscape(
        &inputs.landscapes,
        LandscapeManifests::name,
        io,
        &mut |landscape, io| {
            let mut sources = inputs.sources.clone();
            sources.gaps.clone_from(&landscape.gaps);
            let context = match reader.renders() {
                true => landscape.additional_context(&inputs.context, &sources),
                false => inputs.context.clone(),
            };
            let settings = reader.for_landscape(landscape.name()).server_settings(
                &args.gates,
                &args.provider,
                now,
                (&[&landscape.new[..], &context[..]].concat(), &mut sources),
                io,
            )?;
            let revisions = Revisions {
                sources: &sources,
                old: parse_files(&sources, &landscape.old),
                new: parse_files(&sources, &landscape.new),
                context: parse_files(&sources, &context),
                are_files: args.compares_files(&io.cwd),
                asked: inputs.selected.clone(),
            };
            let lacks_separator =
                input_errors::print_syntax_problems(&revisions.texts(), &sources, io);
            let is_complete = inputs.failures.is_empty() && !lacks_separator;
            diff(revisions, &settings, |diff| {
                report(args, diff, is_complete, &sources, now, io)
            })
        },
    )
}

/// Prints the result and returns the exit code. `is_complete` is whether all inputs could be read.
fn report(
    args: &DiffArgs,
    diff: &Diff<'_>,
    is_complete: bool,
    sources: &Sources,
    now: Time,
    io: &mut Io<'_>,
) -> CliResult {
    if !diff.has_objects && diff.unreadable.is_empty() && sources.gaps.is_empty() {
        return Err(CliError::input(
            "found no CloudProfile, NamespacedCloudProfile or Shoot in either revision",
        ));
    }
    let impacts = diff.objects.iter().flat_map(|object| &object.impacts);
    let denied: BTreeSet<ImpactKind> = impacts
        .filter(|impact| args.deny_impact.iter().any(|denied| denied.covers(impact)))
        .map(|impact| match impact.missing() {
            // A maintenance update to a version without an artifact also matches `noArtifact`.
            Some(_)
                if args
                    .deny_impact
                    .contains(&args::DeniedImpact::One(ImpactKind::NoArtifact)) =>
            {
                ImpactKind::NoArtifact
            }
            _ => impact.kind(),
        })
        .collect_ordered();
    let verdict = diff.verdict();
    let (end, exit) = if !is_complete || !diff.unreadable.is_empty() {
        (DiffOutcome::Failed, Exit::Failure)
    } else if diff
        .open
        .iter()
        .any(|open| matches!(open.why, OpenReason::Pairing(_)))
    {
        (DiffOutcome::Unpaired, Exit::Failure)
    } else if verdict == ChangeVerdict::Refused
        || !denied.is_empty()
        || verdict == ChangeVerdict::NotKnown && args.deny_unchecked
    {
        (DiffOutcome::Denied, Exit::Findings)
    } else {
        (DiffOutcome::Fine, Exit::Success)
    };
    DiffView::with(diff, &denied, end, sources, |view| {
        print(args, view, now, io)
    })?;
    Ok(exit)
}

fn print(args: &DiffArgs, view: DiffView<'_>, now: Time, io: &mut Io<'_>) -> io::Result<()> {
    let quiet = args.display.quiet;
    let text = match args.format {
        DiffFormat::Human => io.render(view.text(args.extent()), quiet, args.display.color),
        DiffFormat::Markdown => markdown(view),
        DiffFormat::Html => {
            let report = ChangeReport::new(view, args.expand);
            let calendar = |profile| {
                maintain::build_calendar(profile, now, (Time::MIN, Time::MAX), view.sources)
            };
            let calendars = view.objects.iter().filter_map(|object| {
                // Inherited changes are already in the parent's calendar.
                let [old, new] = object
                    .profiles
                    .filter(|_| object.state != ChangeState::Same)?;
                maintain::compare_calendars(calendar(old), calendar(new))
            });
            pages::diff(
                &report,
                &args.compared(now),
                calendars.collect(),
                &json(view),
                quiet,
            )
        }
        DiffFormat::Json => return io.print_json(&json(view)),
    };
    io.stdout.write_all(text.as_bytes())
}
