//! Implements `--target-gardener`.

use super::args::LintArgs;
use crate::base::config::Settings;
use crate::check::apply::lint_applied;
use crate::check::lint::{LintOutcome, sort_findings, take_upgrade_findings};
use crate::cli::runner::LoadedInputs;
use crate::cli::{CliError, CliResult, Io, progress};

/// Lints a landscape again for the target release, if any, and adds the new findings to `outcome`.
pub(super) fn add_upgrade_findings(
    mut outcome: LintOutcome,
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    mut settings: Settings,
    io: &mut Io<'_>,
) -> CliResult<LintOutcome> {
    let Some(target) = args.target_gardener else {
        return Ok(outcome);
    };
    let current = loaded.sources.deployment().release;
    if target.minor() < current.minor() {
        return Err(CliError::usage(format!(
            "--target-gardener {target} is older than the current release {current}; set that with --gardener-version"
        )));
    }
    let (mut flags, mut sources) = (args.settings.gates.clone(), loaded.sources.clone());
    flags.release.gardener_version = Some(target);
    sources.deployment_mut().previous_release = Some(current);
    let inputs = [&loaded.primary[..], &loaded.context[..]].concat();
    settings.gates = loaded
        .reader
        .server_settings(
            &flags,
            &args.settings.provider,
            settings.now,
            (&inputs, &mut sources),
            io,
        )?
        .gates;
    let mut upgraded = lint_applied(
        &sources,
        &loaded.primary,
        &loaded.context,
        &loaded.old,
        &settings,
        &mut progress::set_count,
    );
    let caused = take_upgrade_findings(&outcome.findings, &mut upgraded.findings, target);
    outcome.findings.extend(caused);
    sort_findings(&mut outcome.findings, &sources);
    outcome.recount();
    Ok(outcome)
}
