//! Builds the settings for `--target-gardener`.

use cpcap_base::config::Settings;
use cpcap_base::release::GardenerRelease;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::LoadedInputs;
use cpcap_ops::lint::UpgradeTarget;

use super::args::LintArgs;

/// Returns the sources and settings of a landscape after its upgrade to `target`.
pub(super) fn configure_target(
    target: GardenerRelease,
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    settings: &Settings,
    io: &mut Io<'_>,
) -> CliResult<UpgradeTarget> {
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
    Ok(UpgradeTarget { sources, settings })
}
