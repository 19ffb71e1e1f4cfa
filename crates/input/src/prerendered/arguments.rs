//! Interprets the values of `--rendered`, and assigns each pair to a landscape.

use std::path::{Path, PathBuf};

use cpcap_host::paths::normalize_path;
use cpcap_host::{CliError, CliResult};

use crate::exports::split_landscape;
use crate::reader::InputReader;

/// The two values of one `--rendered`.
pub struct RenderedPaths {
    pub landscape: Option<String>,
    pub old: PathBuf,
    pub new: PathBuf,
}

/// Returns the pairs, and makes their landscapes known to `reader`.
pub fn parse_rendered_paths(
    values: &[PathBuf],
    reader: &mut InputReader<'_>,
    cwd: &Path,
) -> CliResult<Vec<RenderedPaths>> {
    let (pairs, _) = values.as_chunks();
    let pairs = pairs.iter().map(|[old, new]| parse_pair(old, new, cwd));
    let mut outputs = pairs.collect::<CliResult<Vec<_>>>()?;
    let selected = reader.options().landscapes.landscape.as_ref();
    let configured: Vec<String> =
        reader.landscapes().iter().map(|landscape| landscape.name.clone()).collect();
    let only = if configured.len() == 1 { configured.first() } else { None };
    let is_name_needed =
        !configured.is_empty() || outputs.iter().any(|paths| paths.landscape.is_some());
    for paths in outputs.iter_mut().filter(|paths| paths.landscape.is_none()) {
        paths.landscape = selected.or(only).cloned();
        if paths.landscape.is_none() && is_name_needed {
            return Err(CliError::usage(format!(
                "--rendered: there are several landscapes; write LANDSCAPE={}, or use --landscape",
                paths.old.display()
            )));
        }
    }
    let mut names: Vec<String> = Vec::new();
    for name in outputs.iter().flat_map(|paths| &paths.landscape) {
        if !configured.is_empty() {
            require_known(name, &configured)?;
        }
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    if let Some(selected) = selected {
        require_known(selected, &names)?;
    }
    reader.declare_landscapes(names);
    Ok(outputs)
}

fn require_known(name: &String, known: &[String]) -> CliResult<()> {
    if known.contains(name) {
        return Ok(());
    }
    Err(CliError::usage(format!(
        "--rendered: unknown landscape `{name}` (available: {})",
        known.join(", ")
    )))
}

fn parse_pair(old: &Path, new: &Path, cwd: &Path) -> CliResult<RenderedPaths> {
    let (old_name, old) = split_landscape(old, cwd);
    let (new_name, new) = split_landscape(new, cwd);
    if let (Some(old_name), Some(new_name)) = (old_name, new_name)
        && old_name != new_name
    {
        return Err(CliError::usage(format!(
            "--rendered: OLD and NEW belong to different landscapes, `{old_name}` and `{new_name}`"
        )));
    }
    // An unset shell variable must not select the working directory.
    let is_empty = |path: &Path| path.as_os_str().is_empty();
    if is_empty(old) || is_empty(new) || old_name == Some("") || new_name == Some("") {
        return Err(CliError::usage("--rendered: expected [LANDSCAPE=]PATH, but a part is empty"));
    }
    let resolve = |path: &Path| {
        let path = cwd.join(path);
        path.canonicalize().unwrap_or_else(|_| normalize_path(&path))
    };
    let old_root = resolve(old);
    let new_root = resolve(new);
    let contains = |outer: &Path, inner: &Path| inner.exists() && inner.starts_with(outer);
    if old == new || contains(&old_root, &new_root) || contains(&new_root, &old_root) {
        return Err(CliError::usage(format!(
            "--rendered: {} and {} overlap, so a revision would be compared with itself",
            old.display(),
            new.display()
        )));
    }
    Ok(RenderedPaths {
        landscape: old_name.or(new_name).map(str::to_owned),
        old: old.to_owned(),
        new: new.to_owned(),
    })
}
