//! `cpcap retire capability`: plans the removal of a capability or value, and makes it if nothing needs it.

use cpcap_edit::find_dropped_comments;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::LoadedInputs;
use cpcap_ops::editing::{EditInputs, ProfileChoice};
use cpcap_ops::retire::capability::{RetiredCapability, plan_capability_retirement};
use cpcap_output::json;
use cpcap_output::views::retire::capability::{CapabilityReport, CapabilityView};

use super::args::{RetireArgs, RetireFormat};
use super::render_document;
use crate::cli::edits::PendingEdits;
use crate::cli::problems::{AnalysisCommand, check_before_editing};
use crate::cli::shoots;

/// Fails for an option that only applies to versions and machine types.
pub(super) fn reject_entry_options(args: &RetireArgs) -> CliResult<()> {
    let options = [
        ("--notice", args.notice.is_some()),
        ("--group-by", args.group_by.is_some()),
        ("--format csv", args.format == RetireFormat::Csv),
    ];
    let uses = args.inputs.input.call.advise("uses").option("flavor", "NAME=VALUE");
    match options.into_iter().find(|(_, is_set)| *is_set) {
        Some((option, _)) => Err(CliError::usage(format!(
            "{option} does not apply to a capability; {uses} lists its users"
        ))),
        None => Ok(()),
    }
}

pub(super) fn retire_in_landscape(
    args: &RetireArgs,
    retired: RetiredCapability<'_>,
    loaded: &LoadedInputs<'_>,
    edits: &mut PendingEdits,
    io: &mut Io<'_>,
) -> CliResult {
    let is_incomplete = check_before_editing(AnalysisCommand::Retire, loaded, io);
    let profiles = ProfileChoice {
        name: args.profile_name.as_deref().or(loaded.selection.single_name()),
        is_selected: &|item| loaded.selection.includes(item),
        edits_all: args.all_profiles || loaded.has_variants_of_one_profile(),
    };
    let inputs =
        EditInputs { sources: &loaded.sources, inputs: &loaded.all(), asked: loaded.primary.len() };
    let (plans, texts) =
        plan_capability_retirement(inputs, retired, profiles, &loaded.settings, args.force)
            .map_err(CliError::operation)?;
    for plan in &plans {
        let view =
            CapabilityView { retired, plan, call: &loaded.settings.call, expand: args.expand };
        if args.format != RetireFormat::Json {
            edits.reports.push(render_document(args, view.document(), io));
        }
        if !plan.needs.is_empty() {
            edits.warn(format!("{} in {} is still needed:", retired.title(), plan.profile));
            view.list_needs().iter().for_each(|need| edits.add_detail(need));
        } else if let Some(text) = texts.get(&plan.file_id) {
            edits.record_shared(plan.file_id, text, vec![view.describe_edit()]);
        } else {
            edits.warn(format!("{} does not name {}", plan.profile, retired.title()));
        }
    }
    for (file, text) in &texts {
        for comment in find_dropped_comments(loaded.sources.get(*file).text(), text) {
            edits.warn(format!("the edit deletes the comment `{comment}`"));
        }
    }
    if args.format == RetireFormat::Json {
        edits.reports.push(json::to_pretty_string(&CapabilityReport::new(retired, &plans))?);
    }
    let is_needed = plans.iter().any(|plan| !plan.needs.is_empty());
    // An unreadable file may contain a Shoot or a project that needs it.
    edits.is_blocked = is_needed || is_incomplete || !loaded.failures.is_empty();
    Ok(shoots::exit_code(!is_incomplete, is_needed && (args.edit.write || args.edit.diff)))
}
