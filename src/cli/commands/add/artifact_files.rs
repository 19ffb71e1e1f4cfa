//! Reads the files of `--artifacts`.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use cpcap_base::encoding::decode_table;
use cpcap_base::source::Source;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::inputs;
use cpcap_ops::add::ArtifactTable;

use super::args::{AddArgs, AddWhat};

/// `paths` are the positional paths of the command.
pub(super) fn read_artifacts(
    args: &AddArgs,
    version: &str,
    paths: &[PathBuf],
    io: &mut Io<'_>,
) -> CliResult<Option<ArtifactTable>> {
    if args.what != AddWhat::Image && !args.artifacts.is_empty() {
        return Err(CliError::usage("--artifacts only applies to `add image`"));
    }
    let limit = args.inputs.input.max_file_size;
    let mut tables = Vec::new();
    let mut seen = HashSet::new();
    for argument in &args.artifacts {
        let absolute = io.cwd.join(argument);
        let is_named = absolute.exists() && !absolute.is_dir();
        let files = if is_named {
            vec![(inputs::format_path(argument), absolute)]
        } else {
            inputs::find_files(argument, &io.cwd)
                .map_err(|error| CliError::input(error.to_string()))?
        };
        for (name, path) in files {
            if !seen.insert(path.canonicalize().unwrap_or_else(|_| path.clone())) {
                continue;
            }
            let table = read_table(&name, &path, limit);
            // The publisher's own copies of the manifests have no extension.
            if is_named
                || has_list_extension(&path)
                || table.as_ref().is_ok_and(ArtifactTable::has_manifests)
            {
                tables.push(table?);
            } else {
                io.complain(&format!(
                    "note: skipped {name}, which is no readable release manifest"
                ));
            }
        }
    }
    if tables.len() > 1 {
        tables.iter().try_for_each(ArtifactTable::require_images).map_err(CliError::operation)?;
    }
    let Some(table) = tables.into_iter().reduce(ArtifactTable::join) else {
        return match args.artifacts.first() {
            Some(path) => Err(CliError::input(format!(
                "{} has no release manifest or image list",
                inputs::format_path(path)
            ))),
            None => Ok(None),
        };
    };
    let is_manifest = |path: PathBuf| {
        path.is_file() && read_table("", &path, limit).is_ok_and(|table| table.has_manifests())
    };
    if table.has_manifests()
        && let Some(path) = paths.iter().find(|path| is_manifest(io.cwd.join(path)))
    {
        return Err(CliError::usage(format!(
            "{} is a release manifest, not a profile; put the glob of --artifacts in quotes",
            inputs::format_path(path)
        )));
    }
    table.require_release(version).map_err(CliError::operation)?;
    Ok(Some(table))
}

fn has_list_extension(path: &Path) -> bool {
    inputs::has_manifest_extension(path)
        || path.extension().is_some_and(|extension| {
            extension.eq_ignore_ascii_case("csv") || extension.eq_ignore_ascii_case("tsv")
        })
}

fn read_table(name: &str, path: &Path, limit: u64) -> CliResult<ArtifactTable> {
    let bytes = inputs::read_path(path, limit)
        .map_err(|error| CliError::input(format!("cannot read {name}: {error}")))?;
    let text = decode_table(&bytes).into_owned();
    if text.contains('\0') {
        return Err(CliError::input(format!(
            "cannot read {name}: it is not a text file, or is UTF-16 without a byte order mark; \
             export it as CSV in UTF-8"
        )));
    }
    ArtifactTable::parse(&Source::new(name, text)).map_err(CliError::operation)
}
