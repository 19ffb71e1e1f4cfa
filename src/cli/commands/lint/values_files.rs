//! Keeps `lint` from passing on a Helm values file, which has nothing to validate until it is rendered.

use std::path::Path;

use super::args::LintArgs;
use crate::base::config::file::ManifestSource;
use crate::host::paths::identify_path;
use crate::host::{CliError, CliResult};
use crate::input::runner::LoadedInputs;
use crate::linter::lint::LintOutcome;

/// Fails if a path names a values file, and no object was validated.
pub(super) fn reject_unrendered(
    args: &LintArgs,
    loaded: &LoadedInputs<'_>,
    outcome: &LintOutcome,
    cwd: &Path,
) -> CliResult<()> {
    let has_results =
        outcome.summary.skipped < outcome.summary.documents || !outcome.findings.is_empty();
    if has_results || args.input.skip_unrelated {
        return Ok(());
    }
    for path in &args.paths {
        let file = identify_path(cwd, path);
        let help = if let Some(landscape) = find_landscape(&file, loaded) {
            format!("run `cpcap lint --landscape {landscape}` to validate its release")
        } else if is_named_as_values(&file) {
            "list it in a `helm` source (`cpcap init` proposes one), and run `cpcap lint` without a file".to_owned()
        } else {
            continue;
        };
        return Err(CliError::input(format!(
            "{} is a Helm values file, so nothing was validated; {help}",
            path.display()
        )));
    }
    Ok(())
}

/// Returns the first landscape that passes `file` to a chart.
fn find_landscape<'l>(file: &Path, loaded: &'l LoadedInputs<'_>) -> Option<&'l str> {
    let relative = file.strip_prefix(&loaded.reader.config()?.dir).ok()?;
    let is_file = |pattern: &String| {
        glob::Pattern::new(pattern.trim_start_matches("./"))
            .is_ok_and(|pattern| pattern.matches_path(relative))
    };
    let reads_file = |source: &ManifestSource| match source {
        ManifestSource::Helm(release) => release.values.iter().any(is_file),
        _ => false,
    };
    let landscape = loaded
        .reader
        .landscapes()
        .iter()
        .find(|landscape| landscape.sources.iter().any(reads_file))?;
    Some(&landscape.name)
}

/// Recognizes `values.yaml`, `live-values.yaml` and `values/live.yaml`.
fn is_named_as_values(file: &Path) -> bool {
    file.is_file()
        && file.iter().rev().take(2).any(|name| name.to_string_lossy().contains("values"))
}
