//! Loads the stored objects of each landscape: `stored`, `--stored` and `--live`.

mod identity;
mod live;

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use crate::analysis::landscape::InputFile;
use crate::analysis::landscape::coverage::Coverage;
use crate::analysis::landscape::export::{Export, ExportError, ExportReader, MAX_BYTES};
use crate::base::config::file::{ManifestSource, NAME};
use crate::base::deployment::OwnedObjectKey;
use crate::cli::disk::describe_io_error;
use crate::cli::exports::{ExportOrigin, ExportRequest, Precedence};
use crate::cli::paths::normalize_path;
use crate::cli::reader::InputReader;
use crate::cli::repository::Confinement;
use crate::cli::runner::{LoadedInputs, require_one_landscape};
use crate::cli::{CliError, CliResult, Io, inputs, memory, progress};

pub(in crate::cli) use identity::StoredRole;

use identity::{LoadedExport, ManifestIndex};
use live::Kubectl;

/// The command that writes an export.
const EXPORT_COMMAND: &str = "kubectl get cloudprofiles,namespacedcloudprofiles,shoots -A -o yaml";

/// Reads each export once, and adds its objects to the landscapes that it applies to.
///
/// `names_files` says whether the command was given files rather than directories.
pub(super) fn load_stored_objects(
    reader: &InputReader<'_>,
    landscapes: &mut [LoadedInputs<'_>],
    (role, names_files): (StoredRole, bool),
    io: &mut Io<'_>,
) -> CliResult<()> {
    let requests = &reader.exports().requests;
    let finds_export =
        || role != StoredRole::Apply && landscapes.iter().any(ManifestIndex::finds_export);
    if requests.is_empty() && !finds_export() {
        return Ok(());
    }
    validate_requests(reader, landscapes)?;
    let names: Vec<Option<String>> = landscapes
        .iter()
        .map(|loaded| find_landscape(loaded, requests, io))
        .collect();
    let indexes: Vec<ManifestIndex> = landscapes
        .iter()
        .map(|loaded| ManifestIndex::new(loaded, role))
        .collect();
    let mut loaded_exports: Vec<(&ExportOrigin, Vec<LoadedExport>)> = Vec::new();
    let mut selected: Vec<Vec<(Precedence, usize)>> = Vec::new();
    for name in &names {
        let mut exports: Vec<(Precedence, usize)> = Vec::new();
        let applies =
            |request: &&ExportRequest| request.landscape.is_none() || request.landscape == *name;
        for request in requests.iter().filter(applies) {
            let has = |precedence| exports.iter().any(|(other, _)| *other <= precedence);
            if request.setting.is_some() && has(Precedence::Live) {
                continue;
            }
            if let Some(message) = describe_missing_setting(request, &io.cwd) {
                if has(Precedence::StoredFlag) {
                    continue;
                } else if role != StoredRole::Profiles {
                    return Err(CliError::input(message));
                }
                io.complain(&format!("warning: {message}"));
                continue;
            }
            let known = loaded_exports
                .iter()
                .position(|(origin, _)| **origin == request.origin);
            let position = known.unwrap_or(loaded_exports.len());
            if known.is_none() {
                let mut source = ExportSource {
                    reader,
                    indexes: &indexes,
                    landscapes,
                };
                loaded_exports.push((&request.origin, source.read(&request.origin, io)?));
            }
            if exports.iter().all(|(_, other)| *other != position) {
                exports.push((request.precedence, position));
            }
        }
        selected.push(exports);
    }
    for ((loaded, index), exports) in landscapes.iter_mut().zip(&indexes).zip(selected) {
        let exports: Vec<_> = exports
            .into_iter()
            .flat_map(|(precedence, position)| {
                loaded_exports[position]
                    .1
                    .iter()
                    .map(move |export| (precedence, export))
            })
            .collect();
        index.add_exports(loaded, &exports, role, names_files);
        let summaries = loaded.sources.deployment().exports.iter();
        let stored: usize = summaries.map(|export| export.shoots_without_manifest).sum();
        loaded.coverage = Some(Coverage::new(
            &loaded.sources,
            index.count_shoots() + stored,
        ));
    }
    Ok(())
}

/// Fails if a flag names an unknown landscape, or none although there are several.
fn validate_requests(reader: &InputReader<'_>, landscapes: &[LoadedInputs<'_>]) -> CliResult<()> {
    let configured: Vec<&str> = reader
        .landscapes()
        .iter()
        .map(|landscape| landscape.name.as_str())
        .collect();
    for request in &reader.exports().requests {
        let subject = match (&request.landscape, request.precedence) {
            (Some(name), _) if !configured.contains(&name.as_str()) => {
                return Err(CliError::usage(match configured.is_empty() {
                    true => {
                        format!("--stored {name}=FILE requires a `landscapes` section in {NAME}")
                    }
                    false => format!(
                        "--stored: unknown landscape `{name}` (available: {})",
                        configured.join(", ")
                    ),
                }));
            }
            (None, Precedence::Live) => "--live",
            (None, Precedence::StoredFlag) => "--stored FILE, unlike --stored LANDSCAPE=FILE,",
            _ => continue,
        };
        require_one_landscape(landscapes.iter().map(LoadedInputs::landscape), subject)?;
    }
    Ok(())
}

/// Returns the landscape whose exports apply. For plain files, that is the one that contains them.
fn find_landscape(
    loaded: &LoadedInputs<'_>,
    requests: &[ExportRequest],
    io: &mut Io<'_>,
) -> Option<String> {
    if let Some(name) = loaded.landscape() {
        return Some(name.to_owned());
    }
    let config = loaded.reader.config()?;
    let contains_input = |source: &ManifestSource| {
        let (ManifestSource::Path(path) | ManifestSource::Kustomize(path)) = source else {
            return false;
        };
        let directory = normalize_path(&config.dir.join(path));
        let mut files = loaded
            .primary
            .iter()
            .map(|input| loaded.sources.get(input.file));
        files.any(|file| Path::new(file.path()).starts_with(&directory))
    };
    let landscapes = &config.file.landscapes;
    let mut candidates: Vec<&String> = requests
        .iter()
        .filter(|request| request.setting.is_none())
        .flat_map(|request| &request.landscape)
        .collect();
    candidates.dedup();
    if candidates.len() != 1 {
        let containing = landscapes.iter().filter(|landscape| {
            landscapes.len() == 1 || landscape.sources.iter().any(contains_input)
        });
        candidates = containing.map(|landscape| &landscape.name).collect();
    }
    if let [only] = candidates[..] {
        return Some(only.clone());
    }
    if requests.iter().any(|request| request.landscape.is_some()) {
        io.complain(
            "warning: the exports of the landscapes were not read, because the files do not belong \
             to exactly one; select it with --landscape",
        );
    }
    None
}

/// Returns a message if a setting names an export that does not exist.
fn describe_missing_setting(request: &ExportRequest, cwd: &Path) -> Option<String> {
    let (Some(setting), ExportOrigin::Path(path)) = (&request.setting, &request.origin) else {
        return None;
    };
    inputs::find_files(path, cwd).is_err().then(|| {
        format!(
            "the export {} does not exist (`stored` at {setting}); use --live, or create it with \
             `{EXPORT_COMMAND}`",
            inputs::format_path(path)
        )
    })
}

/// Reads exports into the sources of all landscapes, which share their file IDs.
struct ExportSource<'r, 'a> {
    reader: &'r InputReader<'r>,
    indexes: &'r [ManifestIndex],
    landscapes: &'r mut [LoadedInputs<'a>],
}

impl ExportSource<'_, '_> {
    fn read(&mut self, origin: &ExportOrigin, io: &mut Io<'_>) -> CliResult<Vec<LoadedExport>> {
        let indexes = self.indexes;
        let has_manifest = |key: &OwnedObjectKey| indexes.iter().any(|index| index.contains(key));
        let mut checked_size = 0;
        let mut observe = |export: &Export| {
            progress::set_read_count(export.objects.len());
            let size = (export.shoots.size() + export.profiles.size()) as u64;
            if size.abs_diff(checked_size) > checked_size / 4 {
                checked_size = size;
                memory::ensure_available(size, memory::EXPORT_FACTOR).map_err(io::Error::other)?;
            }
            Ok(())
        };
        let mut reader = ExportReader {
            export: Export::default(),
            has_manifest: &has_manifest,
            observe: &mut observe,
        };
        let mut exports = Vec::new();
        match origin {
            ExportOrigin::Cluster => {
                let kubectl = Kubectl::new(&self.reader.options().stored, io.env);
                let namespaces = indexes.iter().flat_map(ManifestIndex::namespaces).collect();
                let namespaces = kubectl
                    .read(&namespaces, &mut reader)
                    .map_err(CliError::operation)?;
                let export = self.add(kubectl.cluster_name(), "<live>", "<live>", reader.export);
                exports.push(LoadedExport {
                    namespaces,
                    ..export
                });
            }
            ExportOrigin::Stdin => {
                let name = &self.reader.options().stdin_filename;
                read_export(name, Ok(&mut *io.stdin), &mut reader)?;
                exports.push(self.add(name.clone(), name, name, reader.export));
            }
            ExportOrigin::Path(path) => {
                let files = inputs::find_files(path, &io.cwd)
                    .map_err(|failure| CliError::input(failure.to_string()))?;
                for (name, path) in files {
                    read_export(&name, open_export(&path, &io.cwd), &mut reader)?;
                    let export = std::mem::take(&mut reader.export);
                    let path = inputs::absolute_name(&path);
                    exports.push(self.add(name.clone(), &name, &path, export));
                }
            }
        }
        progress::set_read_count(0);
        for export in exports.iter().filter(|export| export.objects.is_empty()) {
            io.complain(&format!(
                "warning: {} has no CloudProfile, NamespacedCloudProfile or Shoot; check that it \
                 is from the garden cluster",
                export.name
            ));
        }
        Ok(exports)
    }

    fn add(&mut self, name: String, file_name: &str, path: &str, export: Export) -> LoadedExport {
        let sections = [(false, export.profiles), (true, export.shoots)];
        let [profiles, shoots] = sections.map(|(has_shoots, section)| {
            let label = if has_shoots { "shoots" } else { "profiles" };
            let source = section
                .into_source(file_name, has_shoots)
                .at(format!("{path}#{label}"));
            let ids = self.landscapes.iter_mut();
            let ids: Vec<_> = ids
                .map(|loaded| loaded.sources.add(source.clone()))
                .collect();
            InputFile {
                file: ids[0],
                fault: None,
            }
        });
        LoadedExport {
            name,
            shoots,
            profiles,
            objects: export.objects,
            namespaces: None,
        }
    }
}

fn open_export(path: &Path, cwd: &Path) -> Result<File, ExportError> {
    Confinement::new(cwd)
        .check(path)
        .map_err(io::Error::other)?;
    let file = File::open(path)?;
    match file.metadata()?.len() > MAX_BYTES {
        true => Err(ExportError::TooLarge),
        false => Ok(file),
    }
}

fn read_export(
    name: &str,
    input: Result<impl Read, ExportError>,
    reader: &mut ExportReader<'_>,
) -> CliResult<()> {
    input
        .and_then(|mut input| reader.read(&mut input))
        .map_err(|error| {
            let reason = match &error {
                ExportError::Io(error) => describe_io_error(error),
                other => other.to_string(),
            };
            CliError::input(format!("cannot use the export {name}: {reason}"))
        })
}
