//! Loads the stored objects of each landscape: `stored`, `--stored` and `--live`.

mod dry_run;
mod identity;
mod live;
mod reasons;
mod rejection;
mod relay;
mod source;
mod unnamed;

use std::path::Path;

use cpcap_analysis::landscape::shoot_counts::ShootCounts;
use cpcap_base::config::file::{ManifestSource, NAME};
use cpcap_host::paths::normalize_path;
use cpcap_host::{CliError, CliResult, Io};

use crate::exports::{ExportOrigin, ExportRequest, Precedence};
use crate::inputs;
use crate::landscapes::SourcePattern;
use crate::reader::InputReader;
use crate::runner::{InputRequest, LoadedInputs, require_one_landscape};
use crate::settings::server::chosen_release;

pub(super) use dry_run::DryRunClient;
pub(super) use identity::NamedPaths;

use identity::ManifestIndex;
use source::ExportSource;
use unnamed::{reject_failure_status, verify_unnamed_exports};

/// The command that writes an export.
const EXPORT_COMMAND: &str =
    "kubectl get cloudprofiles,namespacedcloudprofiles,shoots -A -o yaml --show-managed-fields";

/// Reads each export once, and adds its objects to the landscapes that it applies to.
pub(super) fn load_stored_objects(
    reader: &InputReader<'_>,
    landscapes: &mut [LoadedInputs<'_>],
    command: &InputRequest<'_>,
    named: NamedPaths,
    io: &mut Io<'_>,
) -> CliResult<()> {
    if command.needs_shoots {
        for loaded in &*landscapes {
            reject_failure_status(loaded, command.validates_files)?;
        }
    }
    let requests = &reader.exports().requests;
    let finds_export =
        || !command.validates_files && landscapes.iter().any(ManifestIndex::finds_export);
    if requests.is_empty() && !finds_export() {
        return Ok(());
    }
    validate_requests(reader, landscapes)?;
    let names: Vec<Option<String>> =
        landscapes.iter().map(|loaded| find_landscape(loaded, requests, io)).collect();
    let indexes: Vec<ManifestIndex> = landscapes
        .iter()
        .map(|loaded| ManifestIndex::new(loaded, command.validates_files))
        .collect();
    let flags = command.gates.cloned().unwrap_or_default();
    let needs_version =
        landscapes.iter().any(|loaded| chosen_release(&flags, loaded.reader.config()).is_none());
    let mut source = ExportSource::new(reader, &indexes, command, needs_version);
    // A git hook must not start to fail because its files turn out to have a landscape.
    let is_optional = command.validates_files
        && reader.landscapes().len() > 1
        && landscapes.iter().all(|loaded| loaded.is_from_named_files);
    let mut selected = Vec::new();
    for name in &names {
        let mut exports: Vec<&ExportRequest> = Vec::new();
        let applies =
            |request: &&ExportRequest| request.landscape.is_none() || request.landscape == *name;
        for request in requests.iter().filter(applies) {
            let has = |precedence| exports.iter().any(|other| other.precedence <= precedence);
            if request.setting.is_some() && has(Precedence::Live) {
                continue;
            }
            if let Some(message) = describe_missing_setting(request, &io.cwd) {
                if has(Precedence::StoredFlag) {
                    continue;
                } else if command.needs_shoots && !is_optional {
                    return Err(CliError::input(message));
                }
                io.complain(&format!("warning: {message}"));
                continue;
            }
            exports.push(request);
        }
        selected.push(source.load(&exports, landscapes, io)?);
    }
    for ((loaded, index), exports) in landscapes.iter_mut().zip(&indexes).zip(selected) {
        if command.needs_shoots && !command.validates_files {
            verify_unnamed_exports(loaded, &source.preferred)?;
        }
        let exports: Vec<_> = exports.iter().map(|(rank, export)| (*rank, &**export)).collect();
        index.add_exports(loaded, &exports, command.subject, named);
        // Several landscapes share their file IDs, so none of them can add a file.
        if command.validates_files && loaded.selection.has_names() && indexes.len() == 1 {
            exports.iter().for_each(|(_, export)| index.select_stored_profiles(loaded, export));
        }
        let stored: usize = loaded
            .sources
            .deployment()
            .exports
            .iter()
            .map(|export| export.shoots_without_manifest)
            .sum();
        loaded.coverage = Some(ShootCounts::new(&loaded.sources, index.count_shoots() + stored));
    }
    Ok(())
}

/// Returns a flag that supplies the stored objects of a single landscape without naming it.
pub(super) fn find_unscoped_flag(reader: &InputReader<'_>) -> Option<&'static str> {
    reader.exports().requests.iter().find_map(|request| {
        match (&request.landscape, request.precedence) {
            (None, Precedence::Live) => Some("--live"),
            (None, Precedence::StoredFlag) => {
                Some("--stored FILE, unlike --stored LANDSCAPE=FILE,")
            }
            _ => None,
        }
    })
}

/// Fails if a flag names an unknown landscape, or none although there are several.
fn validate_requests(reader: &InputReader<'_>, landscapes: &[LoadedInputs<'_>]) -> CliResult<()> {
    let configured: Vec<&str> =
        reader.landscapes().iter().map(|landscape| landscape.name.as_str()).collect();
    let mut names = reader.exports().requests.iter().flat_map(|request| &request.landscape);
    if let Some(name) = names.find(|name| !configured.contains(&name.as_str())) {
        return Err(CliError::usage(if configured.is_empty() {
            format!("--stored {name}=FILE requires a `landscapes` section in {NAME}")
        } else {
            format!("--stored: unknown landscape `{name}` (available: {})", configured.join(", "))
        }));
    }
    match find_unscoped_flag(reader) {
        Some(flag) => require_one_landscape(landscapes.iter().map(LoadedInputs::landscape), flag),
        None => Ok(()),
    }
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
        let list_files_in = |directory: &str| {
            let directory = normalize_path(&config.dir.join(directory));
            let files =
                loaded.primary.iter().map(|input| Path::new(loaded.sources.get(input.file).path()));
            files.filter_map(move |file| file.strip_prefix(&directory).ok()?.to_str())
        };
        list_files_in(path).next().is_some()
            || SourcePattern::new(path).is_some_and(|pattern| {
                list_files_in(pattern.prefix).any(|file| pattern.find_match(file).is_some())
            })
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
