//! `cpcap check`: the pre-merge check of a branch.

pub(in crate::cli) mod args;
mod change;
mod exports;
mod failure;
mod landscapes;
mod output;

use cpcap_base::config::file::NAME;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::source::Source;
use cpcap_compare::changed_files::PolicyChange;
use cpcap_host::{CliError, CliResult, Exit, Io, memory};
use cpcap_input::runner::{InputRequest, Loader};
use cpcap_input::settings::LoadedConfig;

use crate::cli::destination::{Destination, resolve_destinations};

use args::{CheckArgs, CheckFormat};
use change::LoadedChange;
use landscapes::{CheckResult, LandscapeCheck};

pub(in crate::cli) fn run(args: &CheckArgs, io: &mut Io<'_>) -> CliResult {
    let destinations = resolve_destinations(&args.format, args.output.clone(), io)?;
    check_and_report(args, &destinations, io)
        .or_else(|error| failure::report_failure(args, &destinations, error, io))
}

fn check_and_report(
    args: &CheckArgs,
    destinations: &[Destination<CheckFormat>],
    io: &mut Io<'_>,
) -> CliResult {
    let request = InputRequest {
        apply: args.apply,
        validates_files: true,
        now: args.clock.now,
        memory_factor: memory::LINT_FACTOR,
        ..InputRequest::new(&args.input, &[]).with_rules(&args.settings)
    };
    let mut loader = Loader::new(&request, io)?;
    let change = if args.rendered.is_empty() {
        LoadedChange::from_branch(args, destinations, &mut loader, io)?
    } else {
        LoadedChange::from_rendered(args, destinations, &mut loader, io)?
    };
    let revisions = change.revisions;
    let mut review = change.review;
    let check = LandscapeCheck {
        args,
        base_label: &change.base_label,
        changed_files: &review.files,
        unread_files: &change.unread_files,
        base_settings: change.base_settings.as_ref(),
        has_json: destinations
            .iter()
            .any(|destination| matches!(destination.format, CheckFormat::Json | CheckFormat::Html)),
    };
    let repetition = change.base_exports.map(|exports| (exports, revisions.clone()));
    let mut result = check.run(&loader, revisions, io)?;
    // An edited export must not be the reason why the objects of the same change pass.
    if let Some((mut exports, revisions)) = repetition
        && result.report.summary.exit_code() == 0
        && revisions.landscapes.iter().any(|landscape| landscape.old != landscape.new)
    {
        let landscapes = loader.reader.landscapes();
        let is_known = |name: &String| landscapes.iter().any(|landscape| landscape.name == *name);
        exports.requests.retain(|request| request.landscape.as_ref().is_none_or(is_known));
        loader.reader.exports_mut().requests = exports.requests;
        if let Some(failed) = check.find_failure(&loader, revisions, io) {
            result = failed;
            review.policy_changes.push(PolicyChange {
                file: exports.edited_file,
                description: format!(
                    "the change fails with the exports of {}, which this report uses; update them \
                     in a separate change first",
                    change.base_label
                ),
            });
        }
    }

    require_objects(&result, args)?;
    let CheckResult { mut report, mut sources, now, .. } = result;
    report.rendered = change.rendered_label;
    for change in review.policy_changes {
        report.add_policy_change(&change.file, change.description, &mut sources);
    }
    let config = loader.reader.config();
    let config_name = config.map_or(NAME, LoadedConfig::name);
    report.add_unchecked_landscapes(&review.unchecked_landscapes, config_name, &mut sources);
    if let Some(config) = config.filter(|config| !config.file.warnings.is_empty()) {
        let file = sources.add(Source::new(config_name, config.text()));
        for warning in &config.file.warnings {
            report.add_ineffective_setting(warning, file, &sources);
        }
    }
    output::write_report(args, destinations, (&report, &sources), now, io)?;
    if let Some(message) = report.describe_dry_run_failure() {
        io.complain(&message);
        return Ok(Exit::Failure);
    }
    Ok(Exit::from_findings(report.summary.exit_code() != 0))
}

/// Refuses to pass revisions without a profile or Shoot, because every other change would pass too.
fn require_objects(result: &CheckResult, args: &CheckArgs) -> CliResult<()> {
    let summary = &result.report.summary;
    let has_no_objects = summary.gaps().iter().any(|gap| gap.kind == CoverageGap::NoObjects);
    let has_result = summary.exit_code() != 0 || summary.changed_objects > 0;
    if !has_no_objects || has_result || result.has_only_dependencies {
        return Ok(());
    }
    let scope = match &args.input.landscapes.landscape {
        Some(name) => format!(" in the landscape `{name}`"),
        None => String::new(),
    };
    Err(CliError::input(format!(
        "nothing was checked, because neither revision yields a CloudProfile, \
         NamespacedCloudProfile or Shoot{scope}; list sources that render under `landscapes` in \
         {NAME}, or render them yourself and use `cpcap check --rendered OLD NEW`"
    )))
}
