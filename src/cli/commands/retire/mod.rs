//! `cpcap retire`: plans the retirement of profile entries and applies the next edit.

pub(in crate::cli) mod args;

use std::path::{Path, PathBuf};

use crate::analysis::messages;
use crate::analysis::uses::{EntryKey, EntryKind, entry_title};
use crate::base::model::time::Time;
use crate::cli::edits::{PendingEdits, expiration_date, focus_inputs};
use crate::cli::landscapes::find_unevaluated_mentions;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::runner::{self, InputRequest, LoadedInputs};
use crate::cli::values::{self, TimeArg};
use crate::cli::{CliError, CliResult, Io, shoots};
use crate::ops::editing::{EditTarget, edit_targets};
use crate::ops::retire::{
    DEFAULT_NOTICE_SECONDS, EditInputs, RetireRequest, Retirement, RetirementState, plan_retirement,
};
use crate::output::json;
use crate::output::views::diff::EditEffects;
use crate::output::views::retire::{ADD_VERSION, RetireReport, describe_existing_errors};

use args::{RetireArgs, RetireFormat, WhatArg};

pub(in crate::cli) fn run(args: &RetireArgs, io: &mut Io<'_>) -> CliResult {
    let (entry, paths) = entry(args, &io.cwd)?;
    let now = TimeArg::or_now(args.clock.now, io.now);
    let notice = expiration_date(
        args.notice.unwrap_or(TimeArg::In(DEFAULT_NOTICE_SECONDS)),
        now,
    )?;
    let request = InputRequest {
        profiles: &args.profile.profiles,
        with: &args.context.with,
        gates: Some(&args.gates),
        apply: args.apply,
        provider: Some(&args.provider),
        now: args.clock.now,
        ..InputRequest::new(&args.input, &paths)
    };
    runner::run(&request, io, |loaded, io| {
        execute(args, (entry, &paths), notice, loaded, io)
    })
}

fn execute(
    args: &RetireArgs,
    (entry, paths): (EntryKey<'_>, &[PathBuf]),
    notice: Time,
    loaded: &LoadedInputs<'_>,
    io: &mut Io<'_>,
) -> CliResult {
    let mut is_complete = !check_before_editing(AnalysisCommand::Retire, loaded, io);
    let profile = args
        .profile_name
        .as_deref()
        .or(loaded.selection.single_name());
    let targets = select_targets(args, entry, profile, loaded)?;
    let is_batch = targets.iter().any(Option::is_some);
    let mut edits = PendingEdits::new(&loaded.sources, loaded.stdin);
    // An unreadable file may contain one of the profiles.
    edits.is_blocked = args.all_profiles && !(is_complete && loaded.failures.is_empty());
    let mut fails = false;
    for target in &targets {
        let (inputs, asked) = focus_inputs(loaded.all(), loaded.primary.len(), target.as_ref());
        let names = target
            .as_ref()
            .filter(|target| !target.is_incomplete)
            .map_or_else(|| vec![entry.name], |target| target.matching(entry));
        let requests: Vec<_> = names
            .into_iter()
            .map(|name| RetireRequest {
                entry: EntryKey { name, ..entry },
                profile: target
                    .as_ref()
                    .map(|target| target.name.as_str())
                    .or(profile),
                notice,
                replaces: args.notice.is_some(),
            })
            .collect();
        let original = EditInputs {
            sources: &loaded.sources,
            inputs: &inputs,
            asked,
        };
        // While one patch version is in its notice period, the others remain as upgrade targets.
        let needs_notice = |request: &RetireRequest<'_>| {
            let state = plan_retirement(original, *request, true, &loaded.settings, |plan, _| {
                plan.state
            });
            matches!(
                state,
                Ok(RetirementState::Announce | RetirementState::Wait(_))
            )
        };
        let allow_removal =
            args.notice.is_none() && (requests.len() == 1 || !requests.iter().any(needs_notice));
        for request in requests {
            let texts = EditInputs {
                sources: &edits.sources.clone(),
                inputs: &inputs,
                asked,
            };
            let is_valid = plan_retirement(
                texts,
                request,
                allow_removal,
                &loaded.settings,
                |plan, stranded| {
                    let changes = plan.diff.map(|diff| EditEffects::new(diff, plan.sources));
                    let mut report = RetireReport::new(plan, changes.as_ref(), loaded.settings.now);
                    report.lost_upgrade_paths = stranded;
                    let document = || report.document(plan, changes.as_ref());
                    edits.reports.push(match args.format {
                        RetireFormat::Table => {
                            io.render(document(), args.display.quiet, args.display.color)
                        }
                        RetireFormat::Markdown => document().quiet(args.display.quiet).markdown(),
                        RetireFormat::Json => json::text(&report)?,
                    });
                    record_edit(args, plan, &report, &mut edits);
                    guard_removal(args, plan, (paths, &io.cwd), loaded, &mut edits)?;
                    edits.is_blocked |= args.all_profiles && plan.remaining > 0;
                    is_complete &= plan.unjudged.is_empty() && plan.is_editable;
                    fails |= report.fails || plan.remaining > 0;
                    CliResult::Ok(new_errors(plan).is_empty())
                },
            )
            .map_err(CliError::operation)??;
            // The remaining patch versions would only repeat the error.
            if !is_valid {
                break;
            }
        }
    }
    if is_batch && args.format == RetireFormat::Json {
        edits.combine_json_reports();
    }
    edits.finish(&args.edit, &args.display, io)?;
    Ok(shoots::exit_code(is_complete, fails || edits.is_blocked))
}

/// Returns the profiles for `--all-profiles` or a version prefix. `None` leaves the choice, or the
/// error, to [`plan_retirement`].
fn select_targets(
    args: &RetireArgs,
    entry: EntryKey<'_>,
    profile: Option<&str>,
    loaded: &LoadedInputs<'_>,
) -> CliResult<Vec<Option<EditTarget>>> {
    let mut targets = edit_targets(&loaded.sources, &loaded.primary, entry, &|item| {
        loaded.selection.includes(item) && profile.is_none_or(|name| item.is_called(name))
    });
    targets.retain(|target| {
        (args.all_profiles && target.is_incomplete) || !target.matching(entry).is_empty()
    });
    let is_exact = targets
        .iter()
        .any(|target| target.matching(entry) == [entry.name]);
    if targets.is_empty() || (is_exact && !args.all_profiles) {
        return Ok(vec![None]);
    }
    if targets.len() > 1 && !args.all_profiles {
        return Err(CliError::Ambiguous {
            message: format!(
                "{} profiles list {}; use --all-profiles, or select one:",
                targets.len(),
                entry_title(entry)
            ),
            candidates: targets
                .iter()
                .map(|target| {
                    format!(
                        "--profile {} --profile-name {}",
                        loaded.sources.get(target.file).name(),
                        target.name
                    )
                })
                .collect(),
        });
    }
    Ok(targets.into_iter().map(Some).collect())
}

/// Parses the positional arguments into an entry and paths.
fn entry<'a>(args: &'a RetireArgs, cwd: &Path) -> CliResult<(EntryKey<'a>, Vec<PathBuf>)> {
    let what = match args.what {
        WhatArg::Kubernetes => EntryKind::KubernetesVersion,
        WhatArg::Image => EntryKind::ImageVersion,
        WhatArg::MachineType => EntryKind::MachineType,
    };
    values::parse_entry(what, &args.names, "cpcap retire image NAME VERSION", cwd)
}

/// Blocks writing a removal if a searched directory mentions the entry in a file that was not evaluated.
fn guard_removal(
    args: &RetireArgs,
    plan: &Retirement<'_>,
    (paths, cwd): (&[PathBuf], &Path),
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits<'_>,
) -> CliResult<()> {
    let is_rendered =
        args.input.landscapes.render || !loaded.reader.landscapes().is_empty() && paths.is_empty();
    if !args.edit.write || plan.removal.is_none() || is_rendered {
        return Ok(());
    }
    let uses_cwd = paths.is_empty()
        && args
            .profile
            .profiles
            .iter()
            .all(|profile| !cwd.join(profile).exists());
    let searched = paths
        .iter()
        .chain(&args.context.with)
        .map(|path| cwd.join(path))
        .chain(uses_cwd.then(|| cwd.to_owned()));
    for directory in searched.filter(|path| path.is_dir()) {
        for file in find_unevaluated_mentions(plan.entry.name, &directory, &loaded.reader)? {
            edits.is_blocked = true;
            edits.warnings.push(format!(
                "{} may still be in use: it appears in {}, which is hidden or was not rendered",
                plan.entry.name,
                file.strip_prefix(cwd).unwrap_or(&file).display()
            ));
            edits.warnings.push(
                "  help: use --no-ignore or --render, or add the file to `exclude`".to_owned(),
            );
        }
    }
    Ok(())
}

fn new_errors<'a>(plan: &'a Retirement<'_>) -> &'a [String] {
    plan.removal
        .as_ref()
        .map_or(&plan.refused, |removal| &removal.refused)
}

fn record_edit(
    args: &RetireArgs,
    plan: &Retirement<'_>,
    report: &RetireReport<'_>,
    edits: &mut PendingEdits<'_>,
) {
    let (name, profile) = (plan.entry.name, messages::describe_object(plan.profile));
    if !plan.is_editable {
        edits.is_blocked = true;
        return edits.warnings.push(format!(
            "cannot edit {profile} without changing other values, probably because of a YAML \
             anchor; edit it manually"
        ));
    }
    if plan.text.is_none() && plan.removal.is_none() {
        edits.warnings.push(format!(
            "{name} in {profile} is unchanged: {}",
            report.why_nothing()
        ));
        if args.notice.is_some()
            && matches!(
                plan.state,
                RetirementState::Removable | RetirementState::InUse
            )
        {
            edits
                .warnings
                .push("  help: omit --notice to remove an unused entry".to_owned());
        }
        return;
    }
    let removed = plan
        .removal
        .iter()
        .flat_map(|removal| removal.texts.iter().flatten());
    for (file, text) in plan
        .text
        .iter()
        .map(|text| (&plan.profile.file, text))
        .chain(removed)
    {
        edits.record(*file, text, vec![report.describe_edit(plan, *file)]);
    }
    let errors = new_errors(plan);
    edits.reject(&profile, errors);
    let warnings = &mut edits.warnings;
    warnings.extend(describe_existing_errors(
        plan.remaining,
        report.children_removal.is_some(),
    ));
    warnings.extend(
        plan.lost
            .iter()
            .map(|comment| format!("the edit deletes the comment `{comment}`")),
    );
    warnings.extend(report.upgrade_path_warning());
    if let Some(reason) = report.removal_blocker() {
        edits.is_blocked = true;
        warnings.push(format!("{name} is still needed in {profile}: {reason}"));
        warnings.push(format!(
            "  help: first {ADD_VERSION}, or apply the output of --diff"
        ));
    } else if report.fails && errors.is_empty() {
        warnings.push(format!(
            "warning: retiring {name} from {profile} makes maintenance fail for {}",
            report.failing_shoots()
        ));
        warnings.push(format!("  help: {ADD_VERSION}"));
    }
}
