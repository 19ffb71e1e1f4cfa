//! `cpcap add`: adds or promotes a version in one or all profiles.

pub(in crate::cli) mod args;
mod previous_stage;

use std::path::{Path, PathBuf};

use crate::analysis::landscape::{Landscape, parse_files};
use crate::analysis::messages;
use crate::analysis::uses::{EntryKey, EntryKind, entry_title};
use crate::base::model::lifecycle::Classification;
use crate::base::source::Source;
use crate::base::yaml::decode_text;
use crate::cli::edits::{
    EditCommand, PendingEdits, ReportFormat, expiration_date, focus_inputs, landscape_policy,
};
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::shoots;
use crate::host::{CliError, CliResult, Io};
use crate::input::runner::{InputRequest, LoadedInputs};
use crate::input::{inputs, values};
use crate::ops::add::{
    AddError, AddOptions, AddRequest, Addition, ArtifactRemarks, ArtifactTable, EditInputs,
    PreviousStage, RelatedChanges, add_version,
};
use crate::ops::editing::{EditError, EditTarget, list_edit_targets};
use crate::output::json;
use crate::output::views::add::{AddReport, describe_losses};
use crate::output::views::diff::EditEffects;

use args::{AddArgs, AddFormat, AddWhat, NewClassification};

pub(in crate::cli) fn run(args: &AddArgs, io: &mut Io<'_>) -> CliResult {
    let (entry, paths) = parse_entry(args, &io.cwd)?;
    let request = InputRequest {
        profiles: &args.profile.profiles,
        now: args.clock.now,
        reports_coverage: !args.display.quiet,
        consults_catalogs: true,
        per_landscape: args.format == AddFormat::Table,
        notes_missing_export: args.format == AddFormat::Table,
        ..args.inputs.request(&paths)
    };
    let verb = if args.promotes() { "Release" } else { "Add" };
    let command = EditCommand {
        mode: args.edit,
        display: args.display,
        format: match args.format {
            AddFormat::Table => ReportFormat::Text,
            AddFormat::Markdown => ReportFormat::Markdown,
            AddFormat::Json => ReportFormat::Data,
        },
        edit_all: args.all_profiles,
        force: args.force,
        expand: args.expand,
        may_need_server_side: false,
        may_promote: args.classification != Some(NewClassification::Preview),
        purpose: format!("{verb} {}", entry_title(entry).replace('`', "")),
    };
    command.run(&request, io, |loaded, edits, io| add_to_landscape(args, entry, loaded, edits, io))
}

fn add_to_landscape(
    args: &AddArgs,
    entry: EntryKey<'_>,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &mut Io<'_>,
) -> CliResult {
    let is_incomplete = check_before_editing(AnalysisCommand::Add, loaded, io);
    let artifacts =
        args.artifacts.as_deref().map(|path| read_artifacts(path, args, io)).transpose()?;
    let stage = if args.what == AddWhat::Image && artifacts.is_none() {
        previous_stage::read_previous_stage(&args.inputs.input, loaded, io)
    } else {
        None
    };
    let stage_files = stage
        .as_ref()
        .map(|stage| parse_files(&stage.sources, &stage.manifests))
        .unwrap_or_default();
    let stage_objects = Landscape::new(&stage_files);
    let options = AddOptions {
        previous_stage: stage
            .as_ref()
            .map(|stage| PreviousStage { name: &stage.name, items: &stage_objects.items }),
        artifacts: artifacts.as_ref(),
        allows_missing_flavors: args.allow_missing_flavors,
        promotes: args.promotes(),
        is_one_of_several: args.all_profiles,
        deprecate_previous: args.deprecate_previous,
        expiration: args
            .notice
            .map(|notice| expiration_date(notice, loaded.settings.now))
            .transpose()?,
        policy: Some(landscape_policy(loaded)),
    };
    // An unreadable file may contain one of the profiles.
    edits.is_blocked = args.all_profiles && (is_incomplete || !loaded.failures.is_empty());
    for target in select_targets(args, entry, options, loaded)? {
        let (inputs, primary) = focus_inputs(loaded.all(), loaded.primary.len(), target.as_ref());
        let edit_inputs =
            EditInputs { sources: &edits.sources.clone(), inputs: &inputs, asked: primary };
        let request = AddRequest {
            entry,
            like: args.like.as_deref().unwrap_or_default(),
            classification: args.classification.map(|choice| match choice {
                NewClassification::Preview => Classification::Preview,
                NewClassification::Supported => Classification::Supported,
            }),
            profile: target
                .as_ref()
                .map(|target| target.name.as_str())
                .or(args.profile_name.as_deref())
                .or(loaded.selection.single_name()),
        };
        // An earlier edit may have left blanks in the same file.
        let completed = edits.completed.as_ref().and_then(|sources| {
            let inputs = EditInputs { sources, ..edit_inputs };
            add_version(inputs, request, options, &loaded.settings, |_, related, _| {
                related.completed_text
            })
            .ok()
        });
        let result = add_version(
            edit_inputs,
            request,
            options,
            &loaded.settings,
            |addition, mut related, assessment| {
                if let Some(text) = completed {
                    related.completed_text = text;
                }
                let changes = EditEffects::from_assessment(assessment, addition.sources);
                let report = AddReport::new(addition, &changes).with_related(&related, assessment);
                // A report starts with the losses.
                if args.edit.write || args.edit.diff || args.format == AddFormat::Json {
                    print_losses(addition, &related, loaded, io);
                }
                print_remarks(&related.remarks, io);
                let document = || report.document(addition, &related);
                edits.reports.push(match args.format {
                    AddFormat::Table => {
                        io.render(document(), args.display.quiet, args.display.color)
                    }
                    AddFormat::Markdown => document().quiet(args.display.quiet).markdown(),
                    AddFormat::Json => json::to_pretty_string(&report)?,
                });
                record_edit(args, (addition, &related), &report, edits);
                CliResult::Ok(())
            },
        );
        match (&result, &target) {
            (Err(AddError::Artifacts { errors, remarks, .. }), _) => {
                print_remarks(remarks, io);
                for error in errors {
                    io.complain(&error.to_string());
                }
            }
            (Err(AddError::Edit(error @ EditError::AlreadyListed { .. })), Some(_)) => {
                let landscape = loaded.landscape().map(|name| format!("[{name}] "));
                io.complain(&format!("{}skipped: {error}", landscape.unwrap_or_default()));
                continue;
            }
            (Err(_), Some(target)) => io.complain(&format!(
                "cannot edit CloudProfile `{}`; no files were changed",
                target.name
            )),
            _ => {}
        }
        result.map_err(CliError::operation)??;
    }
    if args.all_profiles && args.format == AddFormat::Json {
        edits.combine_json_reports();
    }
    Ok(shoots::exit_code(!is_incomplete, false))
}

/// Returns the profiles to edit. `None` leaves the choice, or the error, to [`add_version`].
fn select_targets(
    args: &AddArgs,
    entry: EntryKey<'_>,
    options: AddOptions<'_>,
    loaded: &LoadedInputs<'_>,
) -> CliResult<Vec<Option<EditTarget>>> {
    if !args.all_profiles {
        return Ok(vec![None]);
    }
    let mut targets = list_edit_targets(&loaded.sources, &loaded.primary, entry, &|item| {
        loaded.selection.includes(item)
    });
    targets.retain(|target| !target.is_namespaced);
    targets.retain(|target| target.is_incomplete || !target.entries.is_empty());
    if targets.is_empty() {
        return Ok(vec![None]);
    }
    if let Some(table) = options.artifacts {
        let names: Vec<&str> = targets.iter().map(|target| target.name.as_str()).collect();
        table.require_known_profiles(&names).map_err(CliError::operation)?;
    }
    Ok(targets.into_iter().map(Some).collect())
}

fn print_losses(
    addition: &Addition<'_>,
    related: &RelatedChanges,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) {
    let landscape = loaded.landscape().map(|name| format!("[{name}] ")).unwrap_or_default();
    let profile = messages::describe_object(addition.profile);
    for loss in describe_losses(addition, related) {
        io.complain(&format!("{landscape}warning: in {profile}, {loss}"));
    }
}

fn print_remarks(remarks: &ArtifactRemarks, io: &mut Io<'_>) {
    for warning in &remarks.warnings {
        io.complain(&format!("warning: {warning}"));
    }
    for note in &remarks.notes {
        io.complain(&format!("note: {note}"));
    }
}

fn read_artifacts(path: &Path, args: &AddArgs, io: &Io<'_>) -> CliResult<ArtifactTable> {
    if args.what != AddWhat::Image {
        return Err(CliError::usage("--artifacts only applies to `cpcap add image`"));
    }
    let name = inputs::format_path(path);
    let bytes = inputs::read_path(&io.cwd.join(path), args.inputs.input.max_file_size)
        .map_err(|error| CliError::input(format!("cannot read {name}: {error}")))?;
    // The API server never sees this file, so it may be in a legacy encoding.
    let text = decode_text(bytes).unwrap_or_else(|(_, text)| text);
    if text.contains('\0') {
        return Err(CliError::input(format!(
            "cannot read {name}: it is not a text file, or is UTF-16 without a byte order mark; export it as CSV in UTF-8"
        )));
    }
    ArtifactTable::parse(&Source::new(name, text)).map_err(CliError::operation)
}

/// Parses the positional arguments into a version and paths.
fn parse_entry<'a>(args: &'a AddArgs, cwd: &Path) -> CliResult<(EntryKey<'a>, Vec<PathBuf>)> {
    let kind = match args.what {
        AddWhat::Kubernetes => EntryKind::KubernetesVersion,
        AddWhat::Image => EntryKind::ImageVersion,
        AddWhat::Capability => {
            return Err(CliError::usage(
                "to add a capability, use `cpcap migrate --capability NAME=VALUE,VALUE`",
            ));
        }
    };
    values::parse_entry(kind, &args.names, "cpcap add image NAME VERSION", cwd)
}

fn record_edit(
    args: &AddArgs,
    (addition, related): (&Addition<'_>, &RelatedChanges),
    report: &AddReport<'_>,
    edits: &mut PendingEdits,
) {
    let profile = messages::describe_object(addition.profile);
    if edits.completed.is_some() || related.completed_text != addition.text {
        let completed = edits.completed.get_or_insert_with(|| edits.sources.clone());
        completed.replace(addition.profile.file, related.completed_text.as_str());
    }
    edits.record(addition.profile.file, addition.text, report.describe_edit(addition, related));
    report.remedies().for_each(|remedy| edits.add_hint(remedy));
    if args.deprecate_previous && report.deprecated.is_empty() {
        edits.warn(if related.stays_in_preview {
            format!(
                "note: {} stays in preview in {profile}, so nothing is deprecated; use \
                 --classification supported to release it",
                report.name
            )
        } else {
            format!("warning: {profile} has no previous version to deprecate")
        });
    }
    if report.provider_unknown {
        edits.warn(format!(
            "warning: unsupported provider; update `providerConfig` of {profile} manually"
        ));
    }
    if args.edit.diff || args.force || addition.errors.is_empty() {
        // Positions in rendered output would not match the source file.
        let with_positions = addition.profile.source.rendered_from().is_none();
        for blank in report.describe_blanks(related, with_positions) {
            edits.warn(blank);
        }
    }
}
