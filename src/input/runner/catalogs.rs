//! Loads the files of `--machine-catalog` and of its setting.

use std::fs::File;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use super::{InputRequest, LoadedInputs};
use crate::analysis::Manifests;
use crate::analysis::landscape::{InputFile, parse_files};
use crate::analysis::machine_catalog::coverage::CatalogCoverage;
use crate::analysis::machine_catalog::read_catalog;
use crate::base::machine_catalog::{MachineCatalog, MachineCatalogs};
use crate::base::model::object::ObjectKind;
use crate::host::paths::normalize_path;
use crate::host::{CliError, CliResult, Io};
use crate::input::reader::InputReader;
use crate::input::repository::Confinement;

/// A catalog that is yet to be read.
pub(crate) struct CatalogFile {
    pub name: String,
    pub path: PathBuf,
    is_configured: bool,
}

/// The flag adds to the setting.
pub(super) fn list_catalogs(
    request: &InputRequest<'_>,
    reader: &InputReader<'_>,
    io: &Io<'_>,
) -> Vec<CatalogFile> {
    let mut files = Vec::new();
    let mut add = |name: String, path: PathBuf, is_configured| {
        let path = normalize_path(&path);
        if files.iter().all(|file: &CatalogFile| file.path != path) {
            files.push(CatalogFile { name, path, is_configured });
        }
    };
    for path in request.machine_catalogs.unwrap_or_default() {
        add(path.display().to_string(), io.cwd.join(path), false);
    }
    if let Some(config) = reader.config() {
        for path in &config.file.machine_catalogs {
            add(path.value.clone(), config.dir.join(&path.value), true);
        }
    }
    files
}

/// Gives every landscape the catalogs, and records in the first one what they verify.
pub(super) fn load_catalogs(
    files: &[CatalogFile],
    landscapes: &mut [LoadedInputs<'_>],
    request: &InputRequest<'_>,
    io: &Io<'_>,
) -> CliResult<()> {
    let Some(first) =
        landscapes.first().filter(|_| !files.is_empty() && request.machine_catalogs.is_some())
    else {
        return Ok(());
    };
    let config = first.reader.config();
    config.map_or(Ok(()), |config| config.confine_catalogs(&io.cwd))?;
    let read = |file: &CatalogFile| {
        read_file(file, io).map_err(|error| {
            CliError::input(format!("cannot read the machine catalog {}: {error}", file.name))
        })
    };
    let catalogs = Arc::new(MachineCatalogs {
        files: files.iter().map(read).collect::<CliResult<_>>()?,
        mappings: config.map(|config| config.file.catalog_capabilities.clone()).unwrap_or_default(),
    });
    // The setting also serves the profiles that this run leaves out.
    let is_whole = !first.is_partial
        && !first.is_limited
        && request.profiles.is_empty()
        && request.options.landscapes.landscape.is_none();
    let mut coverage = CatalogCoverage::default();
    for loaded in landscapes.iter_mut() {
        loaded.sources.set_machine_catalogs(&catalogs);
        add_coverage(loaded, &mut coverage);
    }
    let must_fit = |file: &&CatalogFile| {
        !coverage.is_uncertain && (!file.is_configured || is_whole && coverage.has_profiles)
    };
    if let Some(file) =
        files.iter().filter(must_fit).find(|file| !coverage.catalogs.contains(&file.name))
    {
        return Err(CliError::input(format!(
            "the machine catalog {} fits no profile: no CloudProfile in the \
             input has its provider or its machine types",
            file.name
        )));
    }
    landscapes[0].catalog_coverage = coverage.describe();
    Ok(())
}

fn read_file(file: &CatalogFile, io: &Io<'_>) -> io::Result<MachineCatalog> {
    Confinement::new(&io.cwd).check(&file.path).map_err(io::Error::other)?;
    read_catalog(&file.name, File::open(&file.path)?)
}

fn add_coverage(loaded: &LoadedInputs<'_>, coverage: &mut CatalogCoverage) {
    let sources = &loaded.sources;
    let parse = |inputs: &[InputFile]| {
        let may_have_profile = |input: &InputFile| {
            let source = sources.get(input.file);
            !source.has_stored_shoots() && source.text().contains(ObjectKind::CloudProfile.as_str())
        };
        parse_files(sources, &Vec::from_iter(inputs.iter().copied().filter(may_have_profile)))
    };
    let input = parse(&loaded.primary);
    let context = parse(&loaded.context);
    coverage.add_profiles(
        &Manifests::new(&input, &context).snapshot(sources, &loaded.settings.provider_rules),
    );
}
