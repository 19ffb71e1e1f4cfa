//! `cpcap add`: adds or promotes a version in one or all profiles, or adds machine types.

pub(in crate::cli) mod args;
mod artifact_files;
mod machine_types;
mod previous_stage;

use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::{Landscape, parse_files};
use cpcap_analysis::uses::{EntryKey, EntryKind, entry_title};
use cpcap_analysis::{Manifests, messages};
use cpcap_base::model::lifecycle::Classification;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::{InputRequest, LoadedInputs};
use cpcap_input::values;
use cpcap_ops::add::{
    AddError, AddOptions, AddRequest, Addition, ArtifactRemarks, ArtifactTable, EditInputs,
    PreviousStage, RelatedChanges, add_version,
};
use cpcap_ops::editing::{
    EditError, EditTarget, ProfileFamilies, list_edit_targets, list_missing_entries,
};
use cpcap_output::json;
use cpcap_output::views::add::{AddReport, describe_problems};

use crate::cli::edits::{
    EditCommand, PendingEdits, Refusals, ReportFormat, expiration_date, focus_inputs,
    landscape_policy,
};
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::shoots;

use args::{AddArgs, AddFormat, AddWhat, NewClassification};

pub(in crate::cli) fn run(args: &AddArgs, io: &mut Io<'_>) -> CliResult {
    let (entry, paths) = parse_entry(args, &io.cwd)?;
    let is_machine_type = args.what == AddWhat::MachineType;
    if is_machine_type {
        machine_types::reject_version_options(args)?;
    }
    let artifacts = artifact_files::read_artifacts(args, entry.name, &paths, io)?;
    let request = InputRequest {
        machine_catalogs: args.catalogs.files().or(is_machine_type.then_some(&[])),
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
        may_promote: !is_machine_type && args.classification != Some(NewClassification::Preview),
        needs_all_users: false,
        may_remove_at_once: false,
        purpose: format!("{verb} {}", entry_title(entry).replace('`', "")),
    };
    command.run(&request, io, |loaded, edits, io| {
        if is_machine_type {
            machine_types::add_to_landscape(args, entry.name, loaded, edits, io)
        } else {
            add_to_landscape(args, entry, &paths, artifacts.as_ref(), loaded, edits, io)
        }
    })
}

fn add_to_landscape(
    args: &AddArgs,
    entry: EntryKey<'_>,
    paths: &[PathBuf],
    artifacts: Option<&ArtifactTable>,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &mut Io<'_>,
) -> CliResult {
    let is_incomplete = check_before_editing(AnalysisCommand::Add, loaded, io);
    audit_catalogs(loaded, io)?;
    let stage = if args.what == AddWhat::Image && artifacts.is_none() {
        previous_stage::read_previous_stage(&args.inputs.input, loaded, io)
    } else {
        None
    };
    edits.models = stage.iter().flat_map(previous_stage::StageFiles::list_source_texts).collect();
    let stage_files = stage
        .as_ref()
        .map(|stage| parse_files(&stage.sources, &stage.manifests))
        .unwrap_or_default();
    let stage_objects = Landscape::new(&stage_files);
    let options = AddOptions {
        previous_stage: stage
            .as_ref()
            .map(|stage| PreviousStage { name: &stage.name, items: &stage_objects.items }),
        artifacts,
        allows_missing_regions: args.allow_missing_regions,
        allows_missing_flavors: args.allow_missing_flavors,
        promotes: args.promotes(),
        is_one_of_several: args.all_profiles,
        deprecate_previous: args.deprecate_previous,
        expiration: args
            .notice
            .map(|notice| expiration_date(notice, loaded.settings.now))
            .transpose()?,
        // Other formats show only the review of the whole edit.
        policy: (args.format == AddFormat::Json).then(|| landscape_policy(loaded)),
    };
    // An unreadable file may contain one of the profiles.
    edits.is_blocked = args.all_profiles && (is_incomplete || !loaded.failures.is_empty());
    let targets = select_targets(args, entry, options, loaded)?;
    let has_several = targets.len() > 1;
    let families = if has_several {
        ProfileFamilies::new(&loaded.sources, &loaded.all(), &loaded.settings.provider_rules)
    } else {
        ProfileFamilies::default()
    };
    let mut refusals = Refusals::new(targets.len(), "profiles");
    for target in targets {
        let mut inputs = loaded.all();
        if let Some(target) = &target {
            inputs.retain(|input| families.concerns(input.file, &target.name));
        }
        let (inputs, primary) = focus_inputs(inputs, loaded.primary.len(), target.as_ref());
        let edit_inputs =
            EditInputs { sources: &edits.sources.clone(), inputs: &inputs, asked: primary };
        let request = AddRequest {
            entry,
            allows_similar_name: args.force,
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
            add_version(
                inputs,
                request,
                AddOptions { policy: None, ..options },
                &loaded.settings,
                |_, related, _| related.completed_text,
            )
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
                let report = AddReport::new(addition, &related, assessment);
                // A report starts with the problems.
                if args.edit.write || args.edit.diff || args.format == AddFormat::Json {
                    print_problems(addition, &related, loaded, io);
                }
                print_remarks(&related.remarks, io);
                loaded.selection.warn_if_passed_over(addition.profile, paths, io);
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
        match result {
            Ok(result) => result?,
            Err(error) => {
                if let Err(error) = skip_or_fail(error, target.as_ref(), loaded, io) {
                    refusals.add(error, io)?;
                }
            }
        }
    }
    refusals.finish()?;
    if (args.all_profiles || has_several) && args.format == AddFormat::Json {
        edits.combine_json_reports();
    }
    Ok(shoots::exit_code(!is_incomplete, false))
}

/// Prints the details of an error. Succeeds if it only means that one of several profiles is skipped.
fn skip_or_fail(
    error: AddError,
    target: Option<&EditTarget>,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> CliResult<()> {
    match (&error, target) {
        (AddError::Artifacts { errors, remarks, profile }, _) => {
            print_remarks(remarks, io);
            let prefix = target.map(|_| format!("{profile}: ")).unwrap_or_default();
            errors.iter().for_each(|error| io.complain(&format!("{prefix}{error}")));
        }
        (
            AddError::Edit(EditError::AlreadyListed { .. })
            | AddError::Unpublished { .. }
            | AddError::NoSuchVariant { .. },
            Some(_),
        ) => {
            let landscape = loaded.landscape().map(|name| format!("[{name}] "));
            io.complain(&format!("{}skipped: {error}", landscape.unwrap_or_default()));
            return Ok(());
        }
        (_, Some(target)) => io.complain(&format!(
            "cannot edit CloudProfile `{}`; no files were changed",
            target.name
        )),
        (_, None) => {}
    }
    Err(CliError::operation(error))
}

/// Fails if a catalog on the command line describes no profile.
fn audit_catalogs(loaded: &LoadedInputs<'_>, io: &mut Io<'_>) -> CliResult<()> {
    if loaded.coverage_recorder().is_none() {
        return Ok(());
    }
    let files = parse_files(&loaded.sources, &loaded.current_files());
    let manifests = Manifests::new(&files, &[]);
    loaded.audit_catalogs(
        &manifests.snapshot(&loaded.sources, &loaded.settings.provider_rules),
        true,
        io,
    )
}

/// Returns the profiles to edit. `None` leaves the choice, or the error, to [`add_version`].
fn select_targets(
    args: &AddArgs,
    entry: EntryKey<'_>,
    options: AddOptions<'_>,
    loaded: &LoadedInputs<'_>,
) -> CliResult<Vec<Option<EditTarget>>> {
    if !args.all_profiles && !loaded.has_variants_of_one_profile() {
        return Ok(vec![None]);
    }
    let files = parse_files(&loaded.sources, &loaded.primary);
    let mut targets =
        list_edit_targets(&Landscape::new(&files), entry, &|item| loaded.selection.includes(item));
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

fn print_problems(
    addition: &Addition<'_>,
    related: &RelatedChanges,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) {
    let landscape = loaded.landscape().map(|name| format!("[{name}] ")).unwrap_or_default();
    let profile = messages::describe_object(addition.profile);
    for loss in describe_problems(addition, related) {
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

/// Parses the positional arguments into a version and paths.
fn parse_entry<'a>(args: &'a AddArgs, cwd: &Path) -> CliResult<(EntryKey<'a>, Vec<PathBuf>)> {
    let kind = match args.what {
        AddWhat::Kubernetes => EntryKind::KubernetesVersion,
        AddWhat::Image => EntryKind::ImageVersion,
        AddWhat::MachineType => EntryKind::MachineType,
        AddWhat::Capability => {
            return Err(CliError::usage(
                "to add a capability, use `cpcap migrate --capability NAME=FIRST,SECOND`",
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
    edits.mark_draft(&list_missing_entries(addition.profile), addition.entry.what);
    if args.classification != Some(NewClassification::Preview)
        && related.boot_warnings.iter().any(|warning| !warning.shoots.is_empty())
    {
        edits.add_hint(
            "warning: `cpcap check` does not read the release manifests, so it may not see the \
             Shoots at risk; use `--classification preview` to prevent automatic updates",
        );
    }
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
