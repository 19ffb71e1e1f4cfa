//! Expands files, directories, globs and `-` into input files, and reads them. Read failures are
//! collected, so that one unreadable file does not hide the others.

use std::collections::{BTreeMap, HashSet};
use std::fmt;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use cpcap_analysis::embedded::extract_manifests;
use cpcap_analysis::landscape::InputFile;
use cpcap_analysis::messages;
use cpcap_base::shell::quote_argument;
use cpcap_base::source::{Source, Sources};
use cpcap_base::yaml;
use cpcap_host::Io;
use cpcap_host::disk::{PERMISSION_DENIED, describe_io_error};
use cpcap_host::memory;
use cpcap_host::paths::{matches_patterns, normalize_path, resolve_argument};
use ignore::WalkBuilder;
use ignore::gitignore::Gitignore;

use crate::flags::InputArgs;
use crate::patches;
use crate::repository::{
    Confinement, SkippedFiles, find_secret_files, find_skipped_tracked_files, walk_directory,
};
use crate::values;

/// A path that could not be read.
#[derive(Clone, Debug)]
pub struct UnreadablePath {
    pub path: String,
    pub reason: String,
    pub kind: UnreadableKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnreadableKind {
    Path,
    /// The reason is a whole message that names the source.
    Unrendered,
    /// The files of a search do not fit in memory together, so none of them was read.
    OutOfMemory,
}

impl UnreadablePath {
    fn new(path: impl Into<String>, reason: impl fmt::Display) -> Self {
        Self { path: path.into(), reason: reason.to_string(), kind: UnreadableKind::Path }
    }

    /// Stands for a source that the result depends on, and that was not rendered.
    pub(crate) fn unrendered(message: String) -> Self {
        Self { path: String::new(), reason: message, kind: UnreadableKind::Unrendered }
    }
}

/// Returns the files that are exports of stored objects.
pub(crate) fn filter_stored(files: &[InputFile], sources: &Sources) -> Vec<InputFile> {
    files.iter().copied().filter(|input| sources.get(input.file).is_stored()).collect()
}

impl fmt::Display for UnreadablePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.kind == UnreadableKind::Unrendered {
            return f.write_str(&self.reason);
        }
        write!(f, "cannot read {}: {}", self.path, self.reason)
    }
}

impl std::error::Error for UnreadablePath {}

/// The path of an [`UnreadablePath`] for stdin.
pub(crate) const STANDARD_INPUT: &str = "standard input";

/// Reads each file in `paths` once, sorted by name. Directory searches skip paths that match
/// `exclude`, and the absolute paths in `exports`.
pub(crate) fn collect_inputs(
    paths: &[PathBuf],
    options: &InputArgs,
    (exclude, exports): (&Gitignore, &[PathBuf]),
    sources: &mut Sources,
    io: &mut Io<'_>,
) -> (Vec<InputFile>, Vec<UnreadablePath>) {
    let mut search = FileSearch::new(options.no_ignore, exclude);
    let mut stdin = false;
    for path in paths {
        if path.as_os_str() == "-" {
            stdin = true;
        } else if !(options.skip_unrelated
            && matches_patterns(exclude, &resolve_argument(&io.cwd, path)))
        {
            search.add_argument(path, &io.cwd);
        }
    }
    let mut files = search.files;
    let mut failures = search.failures;
    files.retain(|(_, path), file| file.root.is_none() || !exports.contains(&normalize_path(path)));
    let confinement = Confinement::new(&io.cwd);
    files.retain(|(name, path), _| {
        let error = confinement.check(path).err();
        failures.extend(error.map(|error| UnreadablePath::new(name, error)));
        error.is_none()
    });
    let mut inputs = Vec::new();
    let stdin = stdin.then(|| read_limited(&mut *io.stdin, options.max_file_size, 0));
    let stdin_size = stdin.as_ref().and_then(|bytes| Some(bytes.as_ref().ok()?.len() as u64));
    if let Some(failure) = check_memory(&files, stdin_size, options.max_file_size) {
        failures.push(failure);
        return (inputs, failures);
    }
    if let Some(stdin) = stdin {
        match stdin {
            // Empty input usually means that the previous command in the pipeline failed.
            Ok(bytes) if bytes.trim_ascii().is_empty() => {
                failures.push(UnreadablePath::new(STANDARD_INPUT, "the input is empty"));
            }
            Ok(bytes) => {
                let name = &options.stdin_filename;
                let path = absolute_name(&resolve_argument(&io.cwd, name));
                let source = |text| Source::new(name.clone(), text).at(path);
                inputs.push(add_source(bytes, source, sources));
            }
            Err(reason) => failures.push(UnreadablePath::new(STANDARD_INPUT, reason)),
        }
    }
    read_files(files, options, sources, &mut inputs, &mut failures);
    for wrapper in inputs.clone() {
        for manifest in extract_manifests(wrapper, sources) {
            inputs.push(InputFile { file: sources.add(manifest), fault: None });
        }
    }
    (inputs, failures)
}

/// Expands a file, a directory or a glob. A directory yields everything below it, whatever its name
/// or type, except git's own files. Returns the display name and the absolute path of each file.
pub fn find_files(path: &Path, cwd: &Path) -> Result<Vec<(String, PathBuf)>, UnreadablePath> {
    let exclude = Gitignore::empty();
    let mut search = FileSearch {
        is_wanted: |root, path| {
            let mut names = path.trim_prefix(root).iter();
            let is_git =
                |name: &std::ffi::OsStr| GIT_FILES.iter().any(|git_file| name == *git_file);
            (path.is_symlink() || !path.is_dir()) && !names.any(is_git)
        },
        ..FileSearch::new(true, &exclude)
    };
    search.add_argument(path, cwd);
    match search.failures.pop() {
        Some(failure) => Err(failure),
        None => Ok(search.files.into_keys().collect()),
    }
}

/// Searches directories as [`collect_inputs`] does, but for the files that `is_wanted` selects.
/// Returns the display name and the absolute path of each.
pub(crate) fn search_directories(
    paths: &[PathBuf],
    is_wanted: fn(&Path, &Path) -> bool,
    options: &InputArgs,
    exclude: &Gitignore,
    cwd: &Path,
) -> Vec<(String, PathBuf)> {
    let mut search = FileSearch { is_wanted, ..FileSearch::new(options.no_ignore, exclude) };
    for path in paths.iter().filter(|path| cwd.join(path).is_dir()) {
        search.add_directory(&resolve_argument(cwd, path), path);
    }
    search.files.into_keys().collect()
}

const GIT_FILES: [&str; 5] = [".git", ".gitattributes", ".gitignore", ".gitkeep", ".keep"];
const TERRAFORM_HINT: &str = "Terraform files are not supported; move the manifest to a YAML file, \
    load it with `file()` or `templatefile()`, and pass that file to cpcap, or pass the rendered \
    manifests to `cpcap check --rendered OLD NEW`";

fn read_files(
    files: DiscoveredFiles,
    options: &InputArgs,
    sources: &mut Sources,
    inputs: &mut Vec<InputFile>,
    failures: &mut Vec<UnreadablePath>,
) {
    let canonical = |path: &PathBuf| path.canonicalize().unwrap_or_else(|_| path.clone());
    let mut seen: HashSet<&PathBuf> = HashSet::new();
    let regular_files: HashSet<PathBuf> = files
        .keys()
        .map(|(_, path)| path)
        .filter(|path| !path.is_symlink())
        .map(canonical)
        .collect();
    let real_paths: Vec<PathBuf> = files.keys().map(|(_, path)| canonical(path)).collect();
    let secret_files: HashSet<&PathBuf> =
        find_secret_files(&real_paths).into_iter().map(|index| &real_paths[index]).collect();
    for (((name, path), file), canonical) in files.into_iter().zip(&real_paths) {
        let DiscoveredFile { is_escaped, root } = file;
        // Read a file only once, and prefer its real name to that of a symlink.
        if (path.is_symlink() && regular_files.contains(canonical)) || !seen.insert(canonical) {
            continue;
        }
        let searched = root.is_some();
        if path.extension().is_some_and(|extension| extension == "tf" || extension == "tofu") {
            if !options.skip_unrelated {
                failures.push(UnreadablePath::new(name, TERRAFORM_HINT));
            }
            continue;
        }
        let source = |text: String| {
            let source = Source::new(name.clone(), text)
                .at(absolute_name(&path))
                .found(searched || options.skip_unrelated)
                .escaped(is_escaped)
                .secret(secret_files.contains(canonical))
                .below(root);
            source.patch_of(if searched { None } else { patches::find_kustomization(&path) })
        };
        match read_path(&path, options.max_file_size) {
            Ok(bytes) => inputs.push(add_source(bytes, source, sources)),
            Err(_) if path.is_symlink() && !path.exists() => {
                failures.push(UnreadablePath::new(name, "broken symlink"));
            }
            Err(reason) => failures.push(UnreadablePath::new(name, reason)),
        }
    }
}

struct DiscoveredFile {
    /// Whether the display name contains escapes because the path is not UTF-8.
    is_escaped: bool,
    /// The absolute path of the searched directory, unless the file was specified directly.
    root: Option<String>,
}

/// Files sorted by display name. The key includes the path, because escaped names can collide.
type DiscoveredFiles = BTreeMap<(String, PathBuf), DiscoveredFile>;

/// Returns a failure if the files and `stdin_size` further bytes would not fit in memory.
fn check_memory(
    files: &DiscoveredFiles,
    stdin_size: Option<u64>,
    limit: u64,
) -> Option<UnreadablePath> {
    let size = |path: &Path| path.metadata().map_or(0, |metadata| metadata.len());
    let total: u64 = files.keys().map(|(_, path)| size(path).min(limit)).chain(stdin_size).sum();
    let error = memory::ensure_available(total, memory::LINT_FACTOR).err()?;
    let count = files.len() + usize::from(stdin_size.is_some());
    let path = if files.is_empty() {
        STANDARD_INPUT.to_owned()
    } else {
        messages::pluralize(count, "file")
    };
    Some(UnreadablePath { kind: UnreadableKind::OutOfMemory, ..UnreadablePath::new(path, error) })
}

/// The reason why a file or stdin could not be read.
#[derive(Debug)]
pub enum FileReadError {
    Io(std::io::Error),
    TooLarge { limit: u64 },
}

impl fmt::Display for FileReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io(error) => f.write_str(&describe_io_error(error)),
            Self::TooLarge { limit } => write!(
                f,
                "larger than {}; raise the limit with --max-file-size",
                values::format_size(*limit)
            ),
        }
    }
}

impl std::error::Error for FileReadError {}

/// Reads a file into `sources`.
pub(crate) fn read_file(
    path: &Path,
    display_path: &Path,
    limit: u64,
    sources: &mut Sources,
) -> Result<InputFile, FileReadError> {
    let source = |text| Source::new(format_path(display_path), text);
    Ok(add_source(read_path(path, limit)?, source, sources))
}

/// Reads a file of at most `limit` bytes.
pub fn read_path(path: &Path, limit: u64) -> Result<Vec<u8>, FileReadError> {
    let mut file = File::open(path).map_err(FileReadError::Io)?;
    // For pipes and devices, the size is only a hint.
    let size = file.metadata().map_or(0, |data| data.len()).min(limit);
    read_limited(&mut file, limit, usize::try_from(size).unwrap_or_default())
}

/// Decodes `bytes` and adds the result to `sources`.
pub(crate) fn add_source(
    bytes: Vec<u8>,
    source: impl FnOnce(String) -> Source,
    sources: &mut Sources,
) -> InputFile {
    match yaml::decode_with_encoding(bytes) {
        Ok((text, encoding)) => {
            InputFile { file: sources.add(source(text).with_encoding(encoding)), fault: None }
        }
        Err((problem, text)) => InputFile { file: sources.add(source(text)), fault: Some(problem) },
    }
}

/// Expands arguments into files.
struct FileSearch<'a> {
    /// Whether to include hidden and git-ignored files.
    includes_hidden: bool,
    exclude: &'a Gitignore,
    /// Whether the search of a directory, the first argument, adds a path below it.
    is_wanted: fn(&Path, &Path) -> bool,
    files: DiscoveredFiles,
    failures: Vec<UnreadablePath>,
}

impl<'a> FileSearch<'a> {
    fn new(includes_hidden: bool, exclude: &'a Gitignore) -> Self {
        Self {
            includes_hidden,
            exclude,
            is_wanted: |_, path| has_manifest_extension(path) && is_file_or_broken_link(path),
            files: DiscoveredFiles::new(),
            failures: Vec::new(),
        }
    }

    fn add_failure(&mut self, argument: &Path, reason: impl fmt::Display) {
        let path = argument.display().to_string();
        self.failures.push(UnreadablePath::new(path, reason));
    }

    /// Adds a file, a directory or a glob.
    fn add_argument(&mut self, path: &Path, cwd: &Path) {
        let absolute = resolve_argument(cwd, path);
        let text = path.to_string_lossy();
        if absolute.is_dir() {
            let failed = self.failures.len();
            if !self.add_directory(&absolute, path) && self.failures.len() == failed {
                self.add_failure(path, self.explain_empty_directory(&absolute));
            }
        } else if absolute.symlink_metadata().is_ok() {
            let file = DiscoveredFile { is_escaped: is_escaped(path), root: None };
            self.files.insert((format_path(path), absolute), file);
        } else if is_glob(&text) {
            self.add_glob(path, cwd);
        } else {
            self.add_failure(path, explain_missing_file(&text));
        }
    }

    /// Adds a file that a search below `root` found.
    fn add_match(&mut self, absolute: &Path, display_path: &Path, root: &str) {
        let key = (format_path(display_path), absolute.to_owned());
        self.files.entry(key).or_insert_with(|| DiscoveredFile {
            is_escaped: is_escaped(display_path),
            root: Some(root.to_owned()),
        });
    }

    fn add_glob(&mut self, glob: &Path, cwd: &Path) {
        let matches = match expand_glob(glob, cwd) {
            Ok(matches) => matches,
            Err(error) => return self.add_failure(glob, format!("invalid glob: {}", error.msg)),
        };
        if matches.is_empty() {
            self.add_failure(glob, "no file matches this glob");
        }
        let root = absolute_name(&resolve_argument(cwd, find_glob_root(glob, cwd)));
        for result in matches {
            match result {
                Ok(path) => {
                    let display_path = match path.strip_prefix(cwd) {
                        Ok(relative) if !glob.is_absolute() => relative,
                        _ => &path,
                    };
                    let absolute = resolve_argument(cwd, &path);
                    // Search matching directories, as if the shell had expanded the glob.
                    if path.is_dir() {
                        self.add_directory(&absolute, display_path);
                    } else if is_file_or_broken_link(&path) {
                        self.add_match(&absolute, display_path, &root);
                    }
                }
                Err(failure) => self.failures.push(failure),
            }
        }
    }

    /// Adds the manifests below a directory. Returns whether there were any.
    fn add_directory(&mut self, absolute: &Path, display_path: &Path) -> bool {
        let exclude = self.exclude.clone();
        let is_included = move |path: &Path| !matches_patterns(&exclude, path);
        let skipped =
            if self.includes_hidden { SkippedFiles::None } else { SkippedFiles::IgnoredAndHidden };
        let listing = match walk_directory(absolute, skipped, is_included) {
            Ok(listing) => listing,
            Err(error) => {
                let name = format_found_path(&error.path, absolute, display_path);
                self.failures.push(UnreadablePath::new(name, error.reason));
                return false;
            }
        };
        for error in &listing.errors {
            self.failures.push(convert_search_error(error, absolute, display_path));
        }
        let mut paths = find_skipped_tracked_files(&listing, absolute);
        paths.retain(|path| !matches_patterns(self.exclude, path));
        paths.extend(listing.paths);
        paths.retain(|path| (self.is_wanted)(absolute, path));
        let root = absolute_name(absolute);
        for path in &paths {
            let relative = path.trim_prefix(absolute);
            self.add_match(path, &display_path.join(relative), &root);
        }
        !paths.is_empty()
    }

    /// Explains why a directory search found no manifests.
    fn explain_empty_directory(&self, absolute: &Path) -> &'static str {
        let no_exclusions = Gitignore::empty();
        let has_files = |exclude, includes_hidden| {
            FileSearch::new(includes_hidden, exclude).add_directory(absolute, absolute)
        };
        if !has_files(&no_exclusions, true) {
            "the directory contains no *.yaml, *.yml or *.json files"
        } else if !has_files(self.exclude, true) {
            "all manifests in the directory match `exclude` in the configuration file"
        } else if !has_files(&no_exclusions, self.includes_hidden) {
            "all manifests in the directory are hidden or git-ignored; use --no-ignore to read them"
        } else {
            "all manifests in the directory are hidden, git-ignored or excluded by the configuration"
        }
    }
}

/// Describes a missing file, with a hint if the path looks like git's `REVISION:PATH`.
fn explain_missing_file(display_path: &str) -> String {
    let reason = "no such file or directory";
    match display_path.split_once(':') {
        // A single letter is a Windows drive.
        Some((revision, path)) if revision.len() > 1 && has_manifest_extension(Path::new(path)) => {
            format!(
                "{reason}; to compare a revision, write it to a file first: `git show {} > old.yaml`",
                quote_argument(display_path)
            )
        }
        _ => reason.to_owned(),
    }
}

fn is_glob(text: &str) -> bool {
    text.contains(['*', '?', '['])
}

/// Returns the absolute directory that precedes the first wildcard.
fn find_glob_root(glob: &Path, cwd: &Path) -> PathBuf {
    let parts = glob.components().take_while(|part| !is_glob(&part.as_os_str().to_string_lossy()));
    cwd.join(parts.collect::<PathBuf>())
}

/// Returns the paths that match `glob`.
fn expand_glob(
    glob: &Path,
    cwd: &Path,
) -> Result<Vec<Result<PathBuf, UnreadablePath>>, glob::PatternError> {
    // The working directory is literal text, even if its name contains `[` or `*`.
    let base = PathBuf::from(glob::Pattern::escape(&cwd.to_string_lossy()));
    let pattern = base.join(glob).display().to_string();
    if !glob.components().any(|part| part.as_os_str() == "**") {
        let failure = |error: glob::GlobError| {
            let path = error.path().display().to_string();
            UnreadablePath::new(path, describe_io_error(error.error()))
        };
        let paths = glob::glob(&pattern)?;
        return Ok(paths.map(|path| path.map_err(failure)).collect());
    }
    // Like a directory search, `**` does not follow symlinks to directories, which may form cycles.
    let pattern = glob::Pattern::new(&pattern)?;
    let root = find_glob_root(glob, cwd);
    let options =
        glob::MatchOptions { require_literal_separator: true, ..glob::MatchOptions::new() };
    // A trailing `**` matches directories, which are then searched.
    let only_directories = glob.ends_with("**");
    let mut matches = Vec::new();
    for entry in WalkBuilder::new(&root).standard_filters(false).follow_links(false).build() {
        match entry {
            Ok(entry) if entry.depth() > 0 && pattern.matches_path_with(entry.path(), options) => {
                let is_directory = entry.file_type().is_some_and(|kind| kind.is_dir());
                let is_linked = !is_directory && entry.path().is_dir();
                matches.extend(
                    (is_directory || !(only_directories || is_linked))
                        .then(|| Ok(entry.into_path())),
                );
            }
            Ok(_) => {}
            Err(error) => matches.push(Err(convert_search_error(&error, &root, &root))),
        }
    }
    Ok(matches)
}

/// Whether `path` has the extension of a YAML or JSON file.
pub fn has_manifest_extension(path: &Path) -> bool {
    let extension = path.extension().and_then(|extension| extension.to_str());
    extension.is_some_and(|extension| {
        ["yaml", "yml", "json"].iter().any(|known| extension.eq_ignore_ascii_case(known))
    })
}

/// Searches include broken symlinks in order to report them. They skip pipes and devices, which
/// could block forever.
fn is_file_or_broken_link(path: &Path) -> bool {
    path.metadata().map_or_else(|_| path.is_symlink(), |metadata| metadata.is_file())
}

fn convert_search_error(
    error: &ignore::Error,
    absolute: &Path,
    display_path: &Path,
) -> UnreadablePath {
    match error {
        ignore::Error::WithPath { path, err } => {
            let reason = err.io_error().map_or_else(|| err.to_string(), describe_search_error);
            UnreadablePath::new(format_found_path(path, absolute, display_path), reason)
        }
        ignore::Error::WithDepth { err, .. } => convert_search_error(err, absolute, display_path),
        other => UnreadablePath::new(format_path(display_path), other),
    }
}

/// Returns the display name of a path that the search of the directory `absolute` came across.
fn format_found_path(path: &Path, absolute: &Path, display_path: &Path) -> String {
    match path.strip_prefix(absolute) {
        Ok(below) => format_path(&display_path.join(below)),
        Err(_) => format_path(path),
    }
}

/// The directory walker wraps I/O errors in a message that repeats the path; this avoids it.
fn describe_search_error(error: &std::io::Error) -> String {
    match error.kind() {
        std::io::ErrorKind::NotFound => "no such file or directory".to_owned(),
        std::io::ErrorKind::PermissionDenied => PERMISSION_DENIED.to_owned(),
        _ => describe_io_error(error),
    }
}

/// Returns the display name of a path: no leading `./`, forward slashes, and `\xNN` for invalid
/// UTF-8.
pub fn format_path(path: &Path) -> String {
    let mut text = String::new();
    for part in path.as_os_str().as_encoded_bytes().utf8_chunks() {
        text += part.valid();
        for byte in part.invalid() {
            text += &format!("\\x{byte:02X}");
        }
    }
    let text = if std::path::MAIN_SEPARATOR == '/' {
        text
    } else {
        text.replace(std::path::MAIN_SEPARATOR, "/")
    };
    text.strip_prefix("./").map(str::to_owned).unwrap_or(text)
}

/// Whether the display name of `path` contains escapes.
fn is_escaped(path: &Path) -> bool {
    path.to_str().is_none()
}

/// Normalises an absolute path, so that it identifies the file regardless of how it was spelled.
pub fn absolute_name(path: &Path) -> String {
    format_path(&normalize_path(path))
}

/// Reads at most `limit` bytes. `size` is the expected length.
fn read_limited(reader: &mut dyn Read, limit: u64, size: usize) -> Result<Vec<u8>, FileReadError> {
    let mut bytes = Vec::new();
    bytes
        .try_reserve_exact(size)
        .map_err(|_| FileReadError::Io(std::io::ErrorKind::OutOfMemory.into()))?;
    reader.take(limit + 1).read_to_end(&mut bytes).map_err(FileReadError::Io)?;
    if bytes.len() as u64 > limit {
        return Err(FileReadError::TooLarge { limit });
    }
    Ok(bytes)
}
