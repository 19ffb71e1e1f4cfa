//! `cpcap migrate`: migrates profiles and prints the verification.

pub(in crate::cli) mod args;

use std::collections::BTreeSet;

use cpcap_base::source::Source;
use cpcap_edit::KeptComments;
use cpcap_host::{CliError, CliResult, Exit, Io};
use cpcap_input::runner::{InputRequest, LoadedInputs};
use cpcap_ops::migrate::{
    MigrationInputs, MigrationPlan, MigrationRequest, MigrationStep, SuggestionSelection,
    list_unsupported_profiles, plan_migration, review_progress,
};
use cpcap_output::views::migrate as view;

use crate::cli::edits::{EditCommand, PendingEdits, ReportFormat};
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::shoots;

use args::{MigrateArgs, MigrateFormat};

pub(in crate::cli) fn run(args: &MigrateArgs, io: &mut Io<'_>) -> CliResult {
    let request = InputRequest {
        profiles: &args.profile.profiles,
        now: args.clock.now,
        machine_catalogs: Some(&args.machine_catalog),
        reports_coverage: !args.display.quiet,
        ..args.inputs.request(&args.paths)
    };
    let command = EditCommand {
        mode: args.edit,
        display: args.display,
        format: ReportFormat::Data,
        // A migration covers every profile in the input.
        edit_all: true,
        force: args.force,
        expand: args.expand,
        may_need_server_side: true,
        may_promote: false,
        needs_all_users: false,
        may_remove_at_once: false,
        purpose: "Migrate to machine capabilities".to_owned(),
    };
    let mut shown = view::ShownSections::default();
    command.run(&request, io, |loaded, edits, io| {
        migrate_landscape(args, loaded, edits, &mut shown, io)
    })
}

fn migrate_landscape(
    args: &MigrateArgs,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    shown: &mut view::ShownSections,
    io: &mut Io<'_>,
) -> CliResult {
    let profile = args.profile_name.as_deref().or(loaded.selection.name_in_shared_file());
    if profile.is_none() {
        loaded.selection.require_whole_files()?;
    }
    let sources = &loaded.sources;
    let inputs = &loaded.primary;
    let context = &loaded.context;
    let settings = &loaded.settings;

    // An unreadable NamespacedCloudProfile may need further capability values.
    let is_incomplete = check_before_editing(AnalysisCommand::Migrate, loaded, io);
    let migration_inputs = MigrationInputs { sources, inputs, context };
    let mut request = MigrationRequest {
        axes: &args.capability,
        given: &args.set,
        suggested: match &args.suggested {
            None => SuggestionSelection::Nothing,
            Some(names) if names.is_empty() => SuggestionSelection::All,
            Some(names) => SuggestionSelection::Named(names),
        },
        drop_legacy: args.drop_legacy,
        stage: args.stage.map(MigrationStep::from),
        force: args.force,
        skipped: &[],
        profile,
        images: &args.set_image,
        has_catalog_option: !args.machine_catalog.is_empty(),
        omits_harmless: !args.expand && args.format != MigrateFormat::Json,
    };
    let mut plan =
        plan_migration(migration_inputs, request, settings).map_err(CliError::operation)?;
    let mut skipped = Vec::new();
    if !plan.refused.is_empty() && profile.is_none() {
        for profile in list_unsupported_profiles(migration_inputs, &settings.provider_rules) {
            let landscape = loaded.landscape().map(|name| format!("[{name}] ")).unwrap_or_default();
            io.complain(&format!("{landscape}skipped {}: {}", profile.title, profile.reason));
            skipped.push(profile.name);
        }
    }
    if !skipped.is_empty() {
        request.skipped = &skipped;
        plan = plan_migration(migration_inputs, request, settings).map_err(CliError::operation)?;
    }
    let coverage = loaded.coverage_recorder();
    let progress = review_progress(&mut plan, migration_inputs, request, settings, coverage);
    let plan = &plan;
    loaded.require_fitting_catalogs()?;
    let name = |input: usize| inputs.get(input).map_or("", |input| sources.get(input.file).name());
    let is_complete = !is_incomplete && loaded.failures.is_empty();
    let failed = !plan.refused.is_empty() || !is_complete;
    if !plan.profiles.is_empty() || !plan.refused.is_empty() {
        let options = view::ReportOptions {
            landscape: loaded.landscape(),
            is_input_complete: is_complete,
            quiet: args.display.quiet,
            expand: args.expand,
            is_forced: args.force && args.edit.write && !plan.profiles.is_empty(),
        };
        edits.migration = Some(view::MigrationReport::new(plan, &progress, name, options, shown));
    } else if !failed {
        io.complain(if loaded.has_stored_profile() {
            "no profile to migrate; a live profile cannot be edited, so pass its manifest"
        } else {
            "no CloudProfile or NamespacedCloudProfile found in the input"
        });
    }
    // A run that has failed writes nothing, also in other landscapes.
    edits.is_blocked =
        !args.force && (!plan.refused.is_empty() || failed && !plan.profiles.is_empty());
    if plan.profiles.is_empty() && args.format != MigrateFormat::Json {
        return Ok(Exit::Failure);
    }
    let holds = plan.holds();
    if holds || args.force {
        record_edits(plan, loaded, edits);
        loaded.selection.warn_about_other_files(&list_changed_files(plan, loaded), &args.paths, io);
    }
    if args.format == MigrateFormat::Json {
        io.print_json(&view::json(plan, name))?;
    } else if !holds && !args.force {
        edits.add_hint("help: verification failed; use --force to migrate anyway");
        edits.is_blocked = true;
    } else if !args.edit.diff && !args.edit.write {
        edits.reports.push(select_single_text(plan)?.to_owned());
    }
    Ok(shoots::exit_code(!failed && !plan.profiles.is_empty(), !holds))
}

/// Returns the positions of the inputs that contain profiles.
fn list_inputs(plan: &MigrationPlan) -> BTreeSet<usize> {
    plan.profiles.iter().map(|profile| profile.input).collect()
}

fn list_changed_files<'l>(plan: &MigrationPlan, loaded: &'l LoadedInputs<'_>) -> Vec<&'l Source> {
    let mut changed = Vec::new();
    for input in list_inputs(plan) {
        let source = loaded.sources.get(loaded.primary[input].file);
        if source.text() != plan.texts[input] {
            changed.push(source);
        }
    }
    changed
}

/// Returns the migrated file. Only one can be printed.
fn select_single_text(plan: &MigrationPlan) -> CliResult<&str> {
    match list_inputs(plan).len() {
        1 => Ok(&plan.texts[plan.profiles[0].input]),
        count => Err(CliError::Input(format!(
            "{count} files contain profiles; use --diff to preview the changes, or --write to \
             apply them"
        ))),
    }
}

fn record_edits(plan: &MigrationPlan, loaded: &LoadedInputs<'_>, edits: &mut PendingEdits) {
    edits.kept_comments = KeptComments::All;
    for input in list_inputs(plan) {
        let descriptions = plan
            .profiles
            .iter()
            .filter(|profile| profile.input == input && profile.migrated.text.is_some())
            .map(|profile| format!("migrated {}", profile.title))
            .collect();
        edits.record(loaded.primary[input].file, &plan.texts[input], descriptions);
    }
}
