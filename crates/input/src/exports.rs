//! Finds the exports that the flags and the configuration file name.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::landscape::export::{
    Export, ExportReader, HEAD_BYTES, decode_head, is_compressed_export, is_export, merge_files,
};
use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Sources;
use cpcap_host::paths::{normalize_path, resolve_argument};

use crate::flags::StoredArgs;
use crate::inputs::find_files;
use crate::repository::Confinement;
use crate::settings::LoadedConfig;

/// Where stored objects are read from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExportOrigin {
    /// A file, a directory or a glob, relative to the working directory.
    Path(PathBuf),
    /// A file as the base revision has it.
    Committed {
        name: String,
        bytes: Rc<[u8]>,
    },
    Stdin,
    Cluster,
}

/// How an export was named. If several have an object, the first kind in this order supplies it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Precedence {
    Live,
    StoredFlag,
    /// `--with`, or a positional argument.
    OtherArgument,
    LandscapeSetting,
    TopLevelSetting,
}

#[derive(Clone, Debug)]
pub struct ExportRequest {
    pub origin: ExportOrigin,
    /// `None` if the export applies to every landscape.
    pub landscape: Option<String>,
    pub precedence: Precedence,
    /// The location of the setting that names the export.
    pub setting: Option<String>,
}

/// The exports of a run, in order of precedence.
#[derive(Clone, Debug, Default)]
pub struct ExportPlan {
    pub requests: Vec<ExportRequest>,
    /// The absolute paths of the exports, which are never read as manifests.
    paths: Vec<PathBuf>,
}

impl ExportPlan {
    pub(crate) fn new(args: &StoredArgs, config: Option<&LoadedConfig>, cwd: &Path) -> Self {
        let mut plan = Self::default();
        if args.live {
            plan.add_argument(ExportOrigin::Cluster, None, Precedence::Live, cwd);
        }
        for value in &args.stored {
            let (landscape, path) = split_landscape(value, cwd);
            let landscape = landscape.map(str::to_owned);
            let origin = if path.as_os_str() == "-" {
                ExportOrigin::Stdin
            } else {
                ExportOrigin::Path(path.to_owned())
            };
            plan.add_argument(origin, landscape, Precedence::StoredFlag, cwd);
        }
        let Some(config) = config else { return plan };
        for landscape in &config.file.landscapes {
            for path in &landscape.stored {
                plan.add_setting(config, path, Some(&landscape.name), cwd);
            }
        }
        let with = config
            .file
            .with
            .iter()
            .filter(|path| is_export_file(&config.dir.join(&path.value), 0, cwd));
        for path in config.file.stored.iter().chain(with) {
            plan.add_setting(config, path, None, cwd);
        }
        plan
    }

    fn add_setting(
        &mut self,
        config: &LoadedConfig,
        path: &Spanned<String>,
        landscape: Option<&str>,
        cwd: &Path,
    ) {
        let request = ExportRequest {
            origin: ExportOrigin::Path(config.resolve_path(path, cwd)),
            landscape: landscape.map(str::to_owned),
            precedence: landscape
                .map_or(Precedence::TopLevelSetting, |_| Precedence::LandscapeSetting),
            setting: Some(config.format_location(path.span)),
        };
        self.add(request, cwd);
    }

    fn add_argument(
        &mut self,
        origin: ExportOrigin,
        landscape: Option<String>,
        precedence: Precedence,
        cwd: &Path,
    ) {
        let request = ExportRequest { origin, landscape, precedence, setting: None };
        self.add(request, cwd);
    }

    fn add(&mut self, request: ExportRequest, cwd: &Path) {
        if let ExportOrigin::Path(path) = &request.origin {
            let files = find_files(path, cwd).unwrap_or_default();
            let files = files.into_iter().map(|(_, file)| file);
            let paths = files.filter(|path| !is_documentation(path));
            let paths = paths.chain([resolve_argument(cwd, path)]).filter(|path| !path.is_dir());
            self.paths.extend(paths.map(|path| normalize_path(&path)));
        }
        self.requests.push(request);
        self.requests.stable_sort_by_key(|request| request.precedence);
    }

    /// Moves the exports above `min_size` from the `arguments` to the plan.
    pub(crate) fn take_exports(&mut self, arguments: &mut Vec<PathBuf>, min_size: u64, cwd: &Path) {
        for path in arguments.extract_if(.., |path| is_export_file(&cwd.join(path), min_size, cwd))
        {
            self.add_argument(ExportOrigin::Path(path), None, Precedence::OtherArgument, cwd);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.requests.is_empty()
    }

    pub(crate) fn reads_stdin(&self) -> bool {
        let mut origins = self.requests.iter().map(|request| &request.origin);
        origins.any(|origin| *origin == ExportOrigin::Stdin)
    }

    /// The absolute paths of the files.
    pub fn paths(&self) -> &[PathBuf] {
        &self.paths
    }

    /// Treats other data files like exports, which are never taken for manifests.
    pub(crate) fn skip_in_searches(&mut self, paths: impl Iterator<Item = PathBuf>) {
        self.paths.extend(paths);
    }

    /// The absolute paths of the files that kubectl wrote, as opposed to plain manifests.
    pub(crate) fn list_paths(&self, cwd: &Path) -> Vec<PathBuf> {
        let lists = self.paths.iter().filter(|path| is_export_file(path, 0, cwd));
        lists.cloned().collect()
    }
}

/// The objects at the start of the exports.
#[derive(Default)]
pub struct ExportSample {
    pub sources: Sources,
    pub profiles: Vec<InputFile>,
    pub shoots: Vec<InputFile>,
}

impl ExportSample {
    /// Reads up to `limit` bytes of each export file of a landscape, or of all landscapes. Errors are
    /// ignored, so the result is only good for suggestions.
    pub fn read(plan: &ExportPlan, landscape: Option<&str>, limit: u64, cwd: &Path) -> Self {
        let mut sample = Self::default();
        for request in &plan.requests {
            let ExportOrigin::Path(path) = &request.origin else {
                continue;
            };
            let owner = request.landscape.as_deref();
            if owner.zip(landscape).is_some_and(|(owner, selected)| owner != selected) {
                continue;
            }
            for (name, path) in find_files(path, cwd).unwrap_or_default() {
                let Some(export) = read_start(&path, limit, cwd) else {
                    continue;
                };
                let mut add = |source| InputFile { file: sample.sources.add(source), fault: None };
                let profiles = add(export.profiles.into_source(&name, false));
                let shoots = add(export.shoots.into_source(&name, true));
                sample.profiles.push(profiles);
                sample.shoots.push(shoots);
            }
        }
        sample
    }
}

fn read_start(path: &Path, limit: u64, cwd: &Path) -> Option<Export> {
    // Opening a pipe could block forever.
    if !path.is_file() || is_documentation(path) || Confinement::new(cwd).check(path).is_err() {
        return None;
    }
    // A compressed file may expand far beyond the limit.
    let mut observe = |_: usize, size: usize| {
        if size as u64 > limit { Err(io::Error::from(io::ErrorKind::FileTooLarge)) } else { Ok(()) }
    };
    let has_manifest = |_: &OwnedObjectKey| false;
    let mut reader = ExportReader::new(&has_manifest, &mut observe);
    // The reader keeps the objects before an error, such as the cut at the limit.
    drop(reader.read(&mut File::open(path).ok()?.take(limit)));
    merge_files(vec![("", reader.finish())]).ok()?.pop()
}

/// Splits the value `[LANDSCAPE=]PATH` of a flag. An existing path may contain `=`.
pub fn split_landscape<'v>(value: &'v Path, cwd: &Path) -> (Option<&'v str>, &'v Path) {
    let binding = value.to_str().and_then(|value| value.split_once('='));
    match binding.filter(|(name, _)| !name.contains(['/', '\\']) && !cwd.join(value).exists()) {
        Some((name, path)) => (Some(name), Path::new(path)),
        None => (None, value),
    }
}

/// Whether a file describes the exports beside it. It may well quote objects or errors.
pub fn is_documentation(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("md"))
}

/// Whether a regular file starts like an export, and is compressed or larger than `min_size`.
pub(super) fn is_export_file(path: &Path, min_size: u64, cwd: &Path) -> bool {
    let Some(metadata) = path.metadata().ok().filter(std::fs::Metadata::is_file) else {
        return false;
    };
    let is_large = metadata.len() > min_size;
    let has_gzip_name = path.extension().is_some_and(|extension| extension == "gz");
    let mut head = Vec::new();
    (is_large || has_gzip_name)
        && Confinement::new(cwd).check(path).is_ok()
        && File::open(path).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head)).is_ok()
        && (is_compressed_export(&head) || is_large && is_export(&decode_head(&head)))
}
