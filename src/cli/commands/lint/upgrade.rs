//! Implements `--target-gardener`, and `--target-kubernetes` for stored Shoots.

use super::args::LintArgs;
use crate::apply::lint_applied;
use crate::base::config::Settings;
use crate::base::release::GardenerRelease;
use crate::base::source::Sources;
use crate::host::{CliError, CliResult, Io, progress};
use crate::input::runner::LoadedInputs;
use crate::linter::lint::stored::{
    add_stored_findings, find_stored_release_findings, find_stored_upgrade_blockers,
};
use crate::linter::lint::{LintOutcome, sort_findings, take_upgrade_findings};

/// Lints a landscape again for the target release, if any, and adds the new findings to `outcome`.
pub(super) fn add_upgrade_findings(
    mut outcome: LintOutcome,
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    settings: &Settings,
    io: &mut Io<'_>,
) -> CliResult<LintOutcome> {
    let inputs = loaded.current_files();
    let mut stored = find_stored_upgrade_blockers(&loaded.sources, &inputs, settings);
    if let Some(target) = args.target_gardener {
        let (sources, upgraded) = configure_target(target, args, loaded, settings, io)?;
        let mut findings = lint_applied(
            &sources,
            &loaded.primary,
            &loaded.context,
            &loaded.old,
            &upgraded,
            &mut progress::set_count,
        )
        .findings;
        let caused = take_upgrade_findings(&outcome.findings, &mut findings, target);
        outcome.findings.extend(caused);
        let before = (&loaded.sources, settings);
        stored.extend(find_stored_release_findings(before, (&sources, &upgraded), &inputs));
    } else if stored.is_empty() {
        return Ok(outcome);
    }
    add_stored_findings(&mut outcome.findings, stored);
    sort_findings(&mut outcome.findings, &loaded.sources);
    outcome.recount();
    Ok(outcome)
}

/// Returns the sources and settings of a landscape after its upgrade to `target`.
fn configure_target(
    target: GardenerRelease,
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    settings: &Settings,
    io: &mut Io<'_>,
) -> CliResult<(Sources, Settings)> {
    let current = loaded.sources.deployment().release;
    let earliest = current.earliest();
    if target.minor() < earliest.minor() {
        return Err(CliError::usage(format!(
            "--target-gardener {target} is older than the current release {earliest}; set that with --gardener-version"
        )));
    }
    let mut flags = args.settings.gates.clone();
    let mut sources = loaded.sources.clone();
    flags.release.gardener_version = Some(target);
    sources.deployment_mut().previous_release = Some(current);
    let reader = &loaded.reader;
    let inputs = loaded.current_files();
    let settings = Settings {
        gates: reader.configure_server(&flags, &inputs, &mut sources, io)?,
        ..settings.clone()
    };
    Ok((sources, settings))
}
