//! Reads and writes baseline files.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::{Path, PathBuf};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::baseline::{Baseline, BaselineFile, read};
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_base::yaml;
use cpcap_host::paths::{identify_path, normalize_path, resolve_argument};
use cpcap_host::{CliError, CliResult, Io, disk};

use crate::inputs;
use crate::repository::Confinement;
use crate::settings::args::SettingsArgs;
use crate::settings::{LoadedConfig, relative_path};

/// Returns the baseline path from the flags or the configuration, relative to `cwd`.
pub fn configured_path(
    args: &SettingsArgs,
    config: Option<&LoadedConfig>,
    cwd: &Path,
) -> Option<PathBuf> {
    let configured = || Some(config?.resolve_path(config?.file.baseline.as_ref()?, cwd));
    args.baseline.clone().or_else(configured)
}

/// Like [`configured_path`], but absolute, and with the symbolic links that the command line has.
fn unresolved_path(
    args: &SettingsArgs,
    config: Option<&LoadedConfig>,
    cwd: &Path,
) -> Option<PathBuf> {
    let configured = || {
        let config = config?;
        Some(Path::new(config.name()).with_file_name(&config.file.baseline.as_ref()?.value))
    };
    let path = args.baseline.clone().or_else(configured)?;
    Some(normalize_path(&cwd.join(path)))
}

/// Reads the baseline that the flags or the configuration name, if any.
pub(crate) fn load_baseline(
    args: &SettingsArgs,
    config: Option<&LoadedConfig>,
    inputs: &[InputFile],
    limit: u64,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<Option<Baseline>> {
    let paths = configured_path(args, config, &io.cwd).zip(unresolved_path(args, config, &io.cwd));
    let Some((path, unresolved)) = paths else {
        return Ok(None);
    };
    let mut baseline = read_baseline(&path, inputs, limit, sources, io)?;
    resolve_links(&mut baseline, &unresolved, sources, &io.cwd);
    Ok(Some(baseline))
}

/// Reads a baseline. If it is invalid, also prints a source excerpt to stderr.
fn read_baseline(
    path: &Path,
    inputs: &[InputFile],
    limit: u64,
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> CliResult<Baseline> {
    let absolute = io.cwd.join(path);
    Confinement::new(&io.cwd).check(&absolute).map_err(|error| {
        CliError::Config(format!("cannot read the baseline {}: {error}", path.display()))
    })?;
    let input = inputs::read_file(&absolute, path, limit, sources).map_err(|reason| {
        let help = if absolute.symlink_metadata().is_ok() {
            ""
        } else {
            "; create it with `--write-baseline`"
        };
        CliError::Config(format!("cannot read the baseline {}: {reason}{help}", path.display()))
    })?;
    let names = relative_input_names(path, inputs, sources, &io.cwd);
    match read(&yaml::read(sources.get(input.file).text())) {
        Ok(accepted) => Ok(Baseline { file: input.file, accepted, names }),
        Err((span, message)) => {
            let place = Place { file: input.file, span };
            io.print_excerpt("error", &message, None, place, sources);
            Err(CliError::Config(format!("invalid baseline {}", path.display())))
        }
    }
}

/// Renames the entries that reach an input through a symbolic link. A stored entry may have the
/// path of its file as it was typed, relative to `unresolved`, the baseline's own path as typed.
fn resolve_links(baseline: &mut Baseline, unresolved: &Path, sources: &Sources, cwd: &Path) {
    let known: HashSet<&String> = baseline.names.values().collect();
    if baseline.accepted.keys().all(|entry| known.contains(&entry.file)) {
        return;
    }
    let mut names = HashMap::new();
    for (file, name) in &baseline.names {
        let typed = sources.get(*file).name();
        names.entry(normalize_path(&cwd.join(typed))).or_insert(name);
        names.insert(identify_path(cwd, typed), name);
    }
    for (mut entry, (count, span)) in std::mem::take(&mut baseline.accepted) {
        let path = normalize_path(&unresolved.with_file_name(&entry.file));
        if !known.contains(&entry.file)
            && let Some(name) = names.get(&path).or_else(|| names.get(&identify_path(cwd, &path)))
        {
            entry.file.clone_from(name);
        }
        baseline.accepted.entry(entry).or_insert((0, span)).0 += count;
    }
}

/// Reads the baseline that is about to be replaced. One that is missing or invalid has no entries.
pub fn read_previous(
    args: &SettingsArgs,
    config: Option<&LoadedConfig>,
    inputs: &[InputFile],
    limit: u64,
    sources: &Sources,
    cwd: &Path,
) -> Baseline {
    let paths = configured_path(args, config, cwd).zip(unresolved_path(args, config, cwd));
    let Some((path, unresolved)) = paths else {
        return Baseline::default();
    };
    let names = relative_input_names(&path, inputs, sources, cwd);
    let mut baseline = Baseline { names, ..Baseline::default() };
    let absolute = cwd.join(&path);
    let mut scratch = Sources::default();
    if absolute.is_file()
        && Confinement::new(cwd).check(&absolute).is_ok()
        && let Ok(input) = inputs::read_file(&absolute, &path, limit, &mut scratch)
    {
        baseline.accepted = read(&yaml::read(scratch.get(input.file).text())).unwrap_or_default();
    }
    resolve_links(&mut baseline, &unresolved, sources, cwd);
    baseline
}

pub fn save_baseline(path: &Path, baseline: &BaselineFile, cwd: &Path) -> std::io::Result<()> {
    let text = serde_json::to_string_pretty(baseline)? + "\n";
    Confinement::new(cwd).check(&cwd.join(path)).map_err(std::io::Error::other)?;
    disk::write_output(&cwd.join(path), text.as_bytes())
}

/// Returns the input paths relative to the baseline, with forward slashes on all platforms.
pub fn relative_input_names(
    baseline: &Path,
    inputs: &[InputFile],
    sources: &Sources,
    cwd: &Path,
) -> BTreeMap<FileId, String> {
    let absolute = identify_path(cwd, baseline);
    let dir = absolute.parent().unwrap_or(cwd);
    let name = |input: &InputFile| {
        let path = relative_path(dir, &resolve_argument(cwd, sources.get(input.file).name()))
            .display()
            .to_string();
        (input.file, path.replace(std::path::MAIN_SEPARATOR, "/"))
    };
    inputs.iter().map(name).collect()
}
