//! Reads exports from files, standard input and the cluster into the sources of all landscapes.

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::export::{
    ExportError, ExportFile, ExportReader, ExportSection, KnownRevisions, MAX_BYTES, merge_files,
};
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::progress::{Count, Step};
use cpcap_host::disk::describe_io_error;
use cpcap_host::paths::resolve_argument;
use cpcap_host::{CliError, CliResult, Io, memory};

use super::identity::{LoadedExport, ManifestIndex};
use super::live::{ClusterCoverage, Kubectl, LiveQuery};
use crate::exports::{ExportOrigin, ExportRequest, Precedence, is_documentation};
use crate::inputs;
use crate::reader::InputReader;
use crate::repository::Confinement;
use crate::runner::{InputRequest, LoadedInputs};

/// A file with one of these extensions, or that of a manifest, is never skipped.
const EXPORT_EXTENSIONS: [&str; 3] = ["gz", "jsonl", "ndjson"];
const LIVE_FILE_NAME: &str = "<live>";

/// One stream of stored objects.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ExportInput {
    Cluster,
    Stdin,
    Committed {
        name: String,
        bytes: Rc<[u8]>,
    },
    File {
        /// See [`inputs::absolute_name`].
        absolute_name: String,
        /// Whether the file may be something else, because only its directory was named.
        is_optional: bool,
        name: String,
        path: PathBuf,
    },
}

impl ExportInput {
    fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::File { absolute_name: one, .. }, Self::File { absolute_name: other, .. }) => {
                one == other
            }
            _ => self == other,
        }
    }
}

/// How an export appears in reports.
struct ExportLabel {
    name: String,
    /// The name in locations.
    file_name: String,
    path: String,
    coverage: ClusterCoverage,
}

impl ExportLabel {
    fn new(name: &str, path: &str) -> Self {
        Self {
            name: name.to_owned(),
            file_name: name.to_owned(),
            path: path.to_owned(),
            coverage: ClusterCoverage::default(),
        }
    }
}

/// Reads each set of exports once, for landscapes that share their file IDs.
pub(super) struct ExportSource<'r> {
    reader: &'r InputReader<'r>,
    indexes: &'r [ManifestIndex],
    needs_shoots: bool,
    needs_version: bool,
    loaded: Vec<(Vec<ExportInput>, Vec<Rc<LoadedExport>>)>,
    /// The objects of `--stored`, which take precedence over those in ordinary input files.
    pub preferred: KnownRevisions,
}

impl<'r> ExportSource<'r> {
    pub(super) fn new(
        reader: &'r InputReader<'r>,
        indexes: &'r [ManifestIndex],
        command: &InputRequest<'_>,
        needs_version: bool,
    ) -> Self {
        Self {
            reader,
            indexes,
            needs_shoots: command.needs_shoots,
            needs_version,
            loaded: Vec::new(),
            preferred: KnownRevisions::default(),
        }
    }

    /// Loads the exports of one landscape, whose `requests` are in order of precedence. Among files
    /// of equal precedence, only the newest copy of an object is kept.
    pub(super) fn load(
        &mut self,
        requests: &[&ExportRequest],
        landscapes: &mut [LoadedInputs<'_>],
        io: &mut Io<'_>,
    ) -> CliResult<Vec<(Precedence, Rc<LoadedExport>)>> {
        let mut exports = Vec::new();
        let mut earlier = Vec::<usize>::new();
        // The shell expands `--stored DIR/*` to one flag and further arguments.
        let rank = |request: &ExportRequest| match request.precedence {
            Precedence::OtherArgument => Precedence::StoredFlag,
            other => other,
        };
        for peers in requests.chunk_by(|a, b| rank(a) == rank(b)) {
            let mut inputs = list_inputs(peers, &io.cwd)?;
            for position in &earlier {
                let known = &self.loaded[*position].0;
                inputs.retain(|input| !known.iter().any(|other| other.is_same(input)));
            }
            let known = self.loaded.iter().position(|(other, _)| *other == inputs);
            let position = known.unwrap_or(self.loaded.len());
            if known.is_none() {
                let files = self.read(&inputs, io)?;
                if peers[0].precedence == Precedence::StoredFlag {
                    files.iter().for_each(|(_, file)| self.preferred.add(file));
                }
                let added = add_files(files, landscapes, io)?;
                self.loaded.push((inputs, added));
            }
            let (inputs, added) = &self.loaded[position];
            // As with a missing file, a setting may go without an export if none is needed.
            let has_flag = requests[0].precedence == Precedence::StoredFlag;
            let is_required = peers[0].setting.is_none() || self.needs_shoots && !has_flag;
            if is_required && added.is_empty() && !inputs.is_empty() {
                return Err(CliError::input("none of the skipped files is an export"));
            }
            earlier.push(position);
            exports.extend(added.iter().map(|export| (peers[0].precedence, Rc::clone(export))));
        }
        Ok(exports)
    }

    fn read(
        &self,
        inputs: &[ExportInput],
        io: &mut Io<'_>,
    ) -> CliResult<Vec<(ExportLabel, ExportFile)>> {
        let indexes = self.indexes;
        let has_manifest = |key: &OwnedObjectKey| indexes.iter().any(|index| index.contains(key));
        let step = Step::start("reading the live objects");
        let mut checked_size = 0;
        let mut observe = |count, size: usize| {
            step.set_count(Count::Objects(count));
            let size = size as u64;
            if size.abs_diff(checked_size) > checked_size / 4 {
                checked_size = size;
                memory::ensure_available(size, memory::EXPORT_FACTOR).map_err(io::Error::other)?;
            }
            Ok(())
        };
        let mut reader = ExportReader::new(&has_manifest, &mut observe);
        let mut files = Vec::new();
        for input in inputs {
            let label = self.read_input(input, &mut reader, io)?;
            let file = reader.finish();
            files.extend(label.map(|label| (label, file)));
        }
        Ok(files)
    }

    /// Returns `None` if the input was skipped.
    fn read_input(
        &self,
        input: &ExportInput,
        reader: &mut ExportReader<'_>,
        io: &mut Io<'_>,
    ) -> CliResult<Option<ExportLabel>> {
        let options = self.reader.options();
        let (label, result) = match input {
            ExportInput::Cluster => {
                let mut kubectl = Kubectl::new(&options.stored, reader, io);
                let namespaces = self.indexes.iter().flat_map(ManifestIndex::namespaces);
                let coverage = kubectl.read(&LiveQuery {
                    needs_shoots: self.needs_shoots,
                    needs_version: self.needs_version,
                    manifest_namespaces: namespaces.collect(),
                });
                return Ok(Some(ExportLabel {
                    name: kubectl.cluster_name(),
                    coverage: coverage.map_err(CliError::operation)?,
                    ..ExportLabel::new(LIVE_FILE_NAME, LIVE_FILE_NAME)
                }));
            }
            ExportInput::Committed { name, bytes } => {
                (ExportLabel::new(name, name), reader.read(&mut &**bytes))
            }
            ExportInput::Stdin => {
                let name = &options.stdin_filename;
                (ExportLabel::new(name, name), reader.read(io.stdin))
            }
            ExportInput::File { absolute_name, is_optional, name, path } => {
                let mut skip = |reason: &str| {
                    io.complain(&format!("warning: skipped {name}: {reason}"));
                    Ok(None)
                };
                // Reading a pipe could block forever.
                if *is_optional && !path.is_file() {
                    return skip("it is not a regular file");
                } else if *is_optional && is_documentation(path) {
                    return skip("it is not an export");
                }
                let file = open_export(path, &io.cwd);
                let result = file.and_then(|mut file| reader.read(&mut file));
                if let Err(error) = &result
                    && *is_optional
                    && error.suggests_other_content()
                    && !reader.has_objects()
                {
                    io.complain(&format!("warning: skipped {name}: {error}"));
                    return Ok(None);
                }
                (ExportLabel::new(name, absolute_name), result)
            }
        };
        let reason = match result {
            Ok(()) => return Ok(Some(label)),
            Err(ExportError::Io(error)) => describe_io_error(&error),
            Err(error) => error.to_string(),
        };
        Err(unusable_export(&label.name, &reason))
    }
}

pub(super) fn unusable_export(name: &str, reason: &str) -> CliError {
    CliError::input(format!("cannot use the export {name}: {reason}"))
}

/// Expands directories and globs. The result does not depend on the order of the requests.
fn list_inputs(requests: &[&ExportRequest], cwd: &Path) -> CliResult<Vec<ExportInput>> {
    let mut found = Vec::new();
    for request in requests {
        match &request.origin {
            ExportOrigin::Cluster => found.push(ExportInput::Cluster),
            ExportOrigin::Stdin => found.push(ExportInput::Stdin),
            ExportOrigin::Committed { name, bytes } => {
                found.push(ExportInput::Committed { name: name.clone(), bytes: Rc::clone(bytes) });
            }
            ExportOrigin::Path(argument) => {
                let files = inputs::find_files(argument, cwd)
                    .map_err(|failure| CliError::input(failure.to_string()))?;
                found.extend(files.into_iter().map(|(name, path)| ExportInput::File {
                    absolute_name: inputs::absolute_name(&path),
                    is_optional: path != resolve_argument(cwd, argument)
                        && !is_named_like_export(&path),
                    name,
                    path,
                }));
            }
        }
    }
    found.sort();
    found.dedup_by(|a, b| a.is_same(b));
    Ok(found)
}

/// Whether a path that a search found has to be a readable export.
fn is_named_like_export(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    (inputs::has_manifest_extension(path)
        || EXPORT_EXTENSIONS.iter().any(|known| extension == *known))
        && (path.is_file() || !path.exists())
}

fn open_export(path: &Path, cwd: &Path) -> Result<File, ExportError> {
    Confinement::new(cwd).check(path).map_err(io::Error::other)?;
    let file = File::open(path)?;
    if file.metadata()?.len() > MAX_BYTES { Err(ExportError::TooLarge) } else { Ok(file) }
}

/// Merges files of equal precedence, and adds them to the sources of each landscape.
fn add_files(
    files: Vec<(ExportLabel, ExportFile)>,
    landscapes: &mut [LoadedInputs<'_>],
    io: &mut Io<'_>,
) -> CliResult<Vec<Rc<LoadedExport>>> {
    let (labels, files): (Vec<_>, Vec<_>) = files.into_iter().unzip();
    let names = labels.iter().map(|label| label.file_name.as_str());
    let exports = merge_files(names.zip(files).collect())
        .map_err(|conflict| CliError::input(conflict.to_string()))?;
    let mut added = Vec::new();
    for (label, export) in labels.into_iter().zip(exports) {
        for warning in &export.warnings {
            io.complain(&format!("warning: {} {warning}", label.name));
        }
        if export.is_replaced {
            continue;
        }
        let mut add = |section: ExportSection, has_shoots| {
            let fragment = if has_shoots { "shoots" } else { "profiles" };
            let source = section.into_source(&label.file_name, has_shoots);
            let source = source.at(format!("{}#{fragment}", label.path));
            let ids: Vec<_> =
                landscapes.iter_mut().map(|loaded| loaded.sources.add(source.clone())).collect();
            InputFile { file: ids[0], fault: None }
        };
        added.push(Rc::new(LoadedExport {
            profiles: add(export.profiles, false),
            shoots: add(export.shoots, true),
            name: label.name,
            objects: export.objects,
            coverage: label.coverage,
        }));
    }
    Ok(added)
}
