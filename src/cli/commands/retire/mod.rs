//! `cpcap retire`: plans the retirement of profile entries and applies the next edit.

pub(in crate::cli) mod args;
mod capability;
mod extension;

use std::path::{Path, PathBuf};

use cpcap_analysis::messages;
use cpcap_analysis::uses::{EntryKey, EntryKind, entry_title};
use cpcap_base::model::time::Time;
use cpcap_base::shell::quote_path_argument;
use cpcap_compare::verdict::Assessment;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::{InputRequest, LoadedInputs};
use cpcap_input::values::{self, TimeArg};
use cpcap_ops::editing::{EditTarget, list_edit_targets};
use cpcap_ops::retire::capability::RetiredCapability;
use cpcap_ops::retire::{
    AffectedShoots, DEFAULT_NOTICE_SECONDS, EditInputs, PlanOutcome, RetireRequest, Retirement,
    plan_retirements,
};
use cpcap_output::views::retire::{
    Notifications, PlanGroups, RetireReport, describe_unbootable_targets,
};
use cpcap_output::views::unknown::describe_unknown;
use cpcap_output::{Document, json};

use crate::cli::edits::{
    EditCommand, PendingEdits, Refusals, ReportFormat, expiration_date, focus_inputs,
    landscape_policy,
};
use crate::cli::problems::{AnalysisCommand, check_and_read};
use crate::cli::shoots;

use args::{RetireArgs, RetireFormat, WhatArg};

pub(in crate::cli) fn run(args: &RetireArgs, io: &mut Io<'_>) -> CliResult {
    if args.group_by.is_some() && args.format == RetireFormat::Json {
        return Err(CliError::usage("--group-by does not apply to JSON; use --format csv"));
    }
    let (entry, paths) = parse_entry(args, &io.cwd)?;
    if args.what == WhatArg::MachineType {
        NamePattern::new(entry.name).map_err(|error| CliError::usage(error.to_string()))?;
    } else if args.selector.is_set() {
        return Err(CliError::usage("--selector only applies to machine types"));
    }
    let retired = (args.what == WhatArg::Capability).then(|| RetiredCapability::parse(entry.name));
    if retired.is_some() {
        capability::reject_entry_options(args)?;
    }
    let title = retired.map_or_else(|| entry_title(entry), RetiredCapability::title);
    let now = TimeArg::or_now(args.clock.now, io.now);
    let notice = expiration_date(args.notice.unwrap_or(TimeArg::In(DEFAULT_NOTICE_SECONDS)), now)?;
    if args.notice.is_some() && args.what == WhatArg::MachineType {
        io.complain(
            "warning: the period of --notice is ignored, because a machine type has no expiration \
             date; `usable: false` takes effect as soon as it is deployed",
        );
    }
    let request = InputRequest {
        profiles: &args.profile.profiles,
        now: args.clock.now,
        reports_coverage: !args.display.quiet,
        per_landscape: args.format == RetireFormat::Table,
        notes_missing_export: args.format == RetireFormat::Table,
        machine_catalogs: args.catalogs.files(),
        consults_catalogs: true,
        ..args.inputs.request(&paths)
    };
    let command = EditCommand {
        mode: args.edit,
        display: args.display,
        format: match args.format {
            RetireFormat::Table => ReportFormat::Text,
            RetireFormat::Markdown => ReportFormat::Markdown,
            RetireFormat::Json | RetireFormat::Csv => ReportFormat::Data,
        },
        edit_all: args.all_profiles,
        force: args.force,
        expand: args.expand,
        may_need_server_side: false,
        may_promote: false,
        needs_all_users: true,
        may_remove_at_once: retired.is_none() && args.notice.is_none(),
        purpose: format!("Retire {}", title.replace('`', "")),
    };
    command.run(&request, io, |loaded, edits, io| match retired {
        Some(retired) => capability::retire_in_landscape(args, retired, loaded, edits, io),
        None => retire_in_landscape(args, (entry, &paths), notice, loaded, edits, io),
    })
}

fn retire_in_landscape(
    args: &RetireArgs,
    (entry, paths): (EntryKey<'_>, &[PathBuf]),
    notice: Time,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &mut Io<'_>,
) -> CliResult {
    let profile = args.profile_name.as_deref().or(loaded.selection.single_name());
    let mut targets = Vec::new();
    let mut defined = Ok(());
    let mut omitting = std::collections::BTreeSet::new();
    let is_complete = !check_and_read(AnalysisCommand::Retire, loaded, io, |snapshot| {
        targets = list_edit_targets(snapshot.input, entry, &|item| {
            loaded.selection.includes(item) && profile.is_none_or(|name| item.is_called(name))
        });
        defined = args.selector.require_defined(snapshot);
        if args.selector.is_set() {
            let selector = args.selector.to_selector();
            for target in &mut targets {
                let names = target.narrow(&selector, snapshot);
                let matching = target.matching_entries(entry).into_iter();
                omitting.extend(matching.filter(|name| names.contains(*name)).map(str::to_owned));
            }
        }
    });
    defined?;
    if !omitting.is_empty() {
        io.complain(&format!(
            "warning: --selector also selects {}, because a machine type that omits a capability \
             has all of its values",
            messages::quoted_short_list(omitting.iter().map(String::as_str), 5)
        ));
    }
    if let [project] = &targets[..]
        && args.notice.is_some()
        && project.is_namespaced
        && project.matching_entries(entry).is_empty()
        && extension::extend_version(args, (project, entry), notice, loaded, edits, io)?
    {
        return Ok(shoots::exit_code(is_complete, false));
    }
    let targets = select_targets(args, entry, targets, loaded)?;
    let mut run = RetireRun {
        args,
        paths,
        loaded,
        edits,
        notifications: Notifications::default(),
        plans: PlanGroups::new(args.group_by.is_none(), args.expand),
        is_complete,
        fails: false,
    };
    // An unreadable file may contain one of the profiles.
    run.edits.is_blocked = args.all_profiles && !(is_complete && loaded.failures.is_empty());
    let request = RetireRequest { entry, profile, notice, replaces: args.notice.is_some() };
    let mut refusals = Refusals::new(targets.len(), "profiles");
    for target in &targets {
        if let Err(error) = run.retire_from_profile(request, target.as_ref(), io) {
            refusals.add(error, io)?;
        }
    }
    refusals.finish()?;
    let edits = run.edits;
    for document in run.plans.into_documents() {
        edits.reports.push(render_document(args, document, io));
    }
    match args.format {
        RetireFormat::Json if targets.iter().any(Option::is_some) => edits.combine_json_reports(),
        RetireFormat::Csv => edits.reports = vec![run.notifications.csv()],
        _ if args.group_by.is_some() => {
            let projects = render_document(args, run.notifications.document(), io);
            edits.reports.extend(Some(projects).filter(|text| !text.is_empty()));
        }
        _ => {}
    }
    Ok(shoots::exit_code(run.is_complete, run.fails || edits.is_blocked))
}

fn render_document(args: &RetireArgs, document: Document, io: &Io<'_>) -> String {
    match args.format {
        RetireFormat::Markdown => document.quiet(args.display.quiet).markdown(),
        _ => io.render(document, args.display.quiet, args.display.color),
    }
}

/// The state of the command in one landscape.
struct RetireRun<'a, 'l> {
    args: &'a RetireArgs,
    paths: &'a [PathBuf],
    loaded: &'l LoadedInputs<'l>,
    edits: &'a mut PendingEdits,
    notifications: Notifications,
    plans: PlanGroups,
    is_complete: bool,
    fails: bool,
}

impl RetireRun<'_, '_> {
    /// Plans the retirement of each entry of one profile that `request` covers.
    fn retire_from_profile(
        &mut self,
        request: RetireRequest<'_>,
        target: Option<&EditTarget>,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let loaded = self.loaded;
        let (inputs, primary) = focus_inputs(loaded.all(), loaded.primary.len(), target);
        let requests =
            target.map_or_else(|| vec![request], |target| expand_prefix(request, target));
        if requests.is_empty() {
            return Ok(());
        }
        let original = EditInputs { sources: &loaded.sources, inputs: &inputs, asked: primary };
        let allow_removal = !request.replaces;
        let (outcome, _) = self.retire_entries(original, &requests, allow_removal, io)?;
        if let PlanOutcome::PlanSeparately { allow_removal } = outcome {
            for request in requests {
                let (_, is_valid) = self.retire_entries(original, &[request], allow_removal, io)?;
                // The remaining patch versions would only repeat the error.
                if !is_valid && !self.args.force {
                    break;
                }
            }
        }
        Ok(())
    }

    /// Plans one edit on top of the earlier ones. Also returns whether it is free of new errors.
    fn retire_entries(
        &mut self,
        original: EditInputs<'_>,
        requests: &[RetireRequest<'_>],
        allow_removal: bool,
        io: &mut Io<'_>,
    ) -> CliResult<(PlanOutcome, bool)> {
        let loaded = self.loaded;
        let current = EditInputs { sources: &self.edits.sources.clone(), ..original };
        let mut is_valid = true;
        let mut result = Ok(());
        let outcome = plan_retirements(
            current,
            requests,
            (allow_removal, Some(landscape_policy(loaded))),
            &loaded.settings,
            &mut |plan, shoots, assessment| {
                is_valid &= plan.new_errors().is_empty();
                if result.is_ok() {
                    result = self.add_plan(&plan, shoots, assessment, io);
                }
            },
        );
        result?;
        Ok((outcome.map_err(CliError::operation)?, is_valid))
    }

    fn add_plan(
        &mut self,
        plan: &Retirement<'_>,
        shoots: &AffectedShoots<'_, '_>,
        assessment: Option<&Assessment<'_>>,
        io: &mut Io<'_>,
    ) -> CliResult<()> {
        let args = self.args;
        let edits = &mut *self.edits;
        for sentence in describe_unknown(&plan.unknown) {
            io.complain(&sentence);
        }
        if !plan.unknown.is_empty() && !args.force {
            let lint =
                messages::advise_for_profile(&self.loaded.settings.call, "lint", plan.profile);
            io.complain(&format!(
                "help: correct the errors that {lint} reports, or use --write --force"
            ));
            edits.is_blocked = true;
            self.is_complete = false;
            return Ok(());
        }
        let forecast = shoots.forecast(plan, self.loaded.settings.now);
        for warning in describe_unbootable_targets(&forecast, assessment) {
            io.complain(&warning);
        }
        // Only JSON has the whole comparison, which each entry of a glob would repeat.
        let assessment = assessment.filter(|_| args.format == RetireFormat::Json);
        let report = RetireReport::new(plan, forecast, assessment);
        self.notifications.add(plan, &report, &plan.projects);
        match args.format {
            RetireFormat::Json => edits.reports.push(json::to_pretty_string(&report)?),
            // The table has no place for what could not be determined.
            RetireFormat::Csv => report.caveats(plan).iter().for_each(|line| io.complain(line)),
            RetireFormat::Table | RetireFormat::Markdown => self.plans.add(plan, &report),
        }
        self.loaded.selection.warn_if_passed_over(plan.profile, self.paths, io);
        record_edit(args, plan, &report, edits);
        self.is_complete &= plan.unjudged.is_empty() && plan.is_editable;
        self.fails |= report.fails;
        Ok(())
    }
}

/// Returns a request for each entry that `request` covers. A prefix never postpones an expiration.
fn expand_prefix<'r>(request: RetireRequest<'r>, target: &'r EditTarget) -> Vec<RetireRequest<'r>> {
    let names = if target.is_incomplete {
        vec![request.entry.name]
    } else {
        target.matching_entries(request.entry)
    };
    let to_request = |name: &'r str| {
        let notice = match target.expiration_dates.get(name) {
            Some(current) if name != request.entry.name => request.notice.min(*current),
            _ => request.notice,
        };
        RetireRequest {
            entry: EntryKey { name, ..request.entry },
            profile: Some(&target.name),
            notice,
            ..request
        }
    };
    names.into_iter().map(to_request).collect()
}

/// Returns the profiles for `--all-profiles`, a version prefix or a glob. `None` leaves the choice,
/// or the error, to [`plan_retirements`].
fn select_targets(
    args: &RetireArgs,
    entry: EntryKey<'_>,
    mut targets: Vec<EditTarget>,
    loaded: &LoadedInputs<'_>,
) -> CliResult<Vec<Option<EditTarget>>> {
    let edits_all = args.all_profiles || loaded.has_variants_of_one_profile();
    targets.retain(|target| {
        (edits_all && target.is_incomplete) || !target.matching_entries(entry).is_empty()
    });
    if targets.is_empty() && args.selector.is_set() {
        let selector = args.selector.to_selector();
        let name = messages::quoted(entry.name);
        return Err(CliError::input(format!(
            "no machine type matches {name} and --selector '{selector}'"
        )));
    }
    // The plan for a CloudProfile covers its children.
    if targets.iter().any(|target| !target.is_namespaced) {
        targets.retain(|target| !target.is_namespaced);
    }
    let is_exact = targets.iter().any(|target| target.matching_entries(entry) == [entry.name]);
    if targets.is_empty() || (is_exact && !edits_all) {
        return Ok(vec![None]);
    }
    if targets.len() > 1 && !edits_all {
        let format_flags = |target: &EditTarget| {
            let file = quote_path_argument(loaded.sources.get(target.file).name());
            format!("--profile {file} --profile-name {}", target.name)
        };
        return Err(CliError::Ambiguous {
            message: format!(
                "{} profiles list {}; use --all-profiles, or select one:",
                targets.len(),
                entry_title(entry)
            ),
            candidates: targets.iter().map(format_flags).collect(),
        });
    }
    Ok(targets.into_iter().map(Some).collect())
}

/// Parses the positional arguments into an entry and paths.
fn parse_entry<'a>(args: &'a RetireArgs, cwd: &Path) -> CliResult<(EntryKey<'a>, Vec<PathBuf>)> {
    let kind = match args.what {
        WhatArg::Kubernetes => EntryKind::KubernetesVersion,
        WhatArg::Image => EntryKind::ImageVersion,
        // A capability is one word too, and only its name is read from the result.
        WhatArg::MachineType | WhatArg::Capability => EntryKind::MachineType,
    };
    values::parse_entry(kind, &args.names, "cpcap retire image NAME VERSION", cwd)
}

fn record_edit(
    args: &RetireArgs,
    plan: &Retirement<'_>,
    report: &RetireReport<'_>,
    edits: &mut PendingEdits,
) {
    let name = plan.entry.name;
    let profile = messages::describe_object(plan.profile);
    if !plan.is_editable {
        edits.is_blocked = true;
        return edits.warn(format!(
            "cannot edit {profile} without changing other values, probably because of a YAML \
             anchor; edit it manually"
        ));
    }
    let failures =
        report.failing_maintenance_warning().into_iter().chain(report.unknown_users_warning(plan));
    if plan.text.is_none() && plan.removal.is_none() {
        let message = format!("{name} in {profile} is unchanged: {}", report.explain_no_edit(plan));
        if report.user_count() > 0 {
            edits.warn_with_count(message);
        } else {
            edits.warn(message);
        }
        if args.notice.is_some() && !plan.is_before_expiration() {
            edits.add_detail("help: omit --notice to remove an unused entry");
        }
        return failures.for_each(|warning| edits.warn(warning));
    }
    for (file, text) in plan.edited_texts() {
        if file == plan.profile.file || !plan.sources.get(file).is_stored() {
            edits.record_shared(file, text, vec![report.describe_edit(plan, file)]);
        }
    }
    let edits_children = report.children_removal.is_some();
    for child in &plan.children {
        if edits_children && child.source.is_stored() {
            let child = messages::describe_object(child);
            edits.warn(format!(
                "warning: {child} has no manifest; remove {name} from it in the cluster"
            ));
        }
    }
    plan.lost
        .iter()
        .map(|comment| format!("the edit deletes the comment `{comment}`"))
        .chain(report.describe_users(plan))
        .chain(report.describe_unlisted_users(plan))
        .chain(report.unannounced_removal_warning())
        .chain(report.upgrade_path_warning())
        .chain(failures)
        .for_each(|warning| edits.warn(warning));
}
