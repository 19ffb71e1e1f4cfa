//! Lists the files of one side of `--rendered`.

use std::path::{Path, PathBuf};

use cpcap_base::model::object::GROUP;
use cpcap_base::yaml;
use cpcap_compare::changed_files::{ChangedFile, Obstacle, Reach};
use cpcap_host::paths::is_finder_metadata;
use cpcap_host::{CliError, CliResult};

use crate::inputs;
use crate::landscapes::has_object_document;

#[derive(Default)]
pub(super) struct OutputListing {
    /// The files and directories to read.
    pub paths: Vec<PathBuf>,
    skipped: Vec<SkippedFile>,
}

/// A file that is no manifest, but may hold a Gardener object.
struct SkippedFile {
    name: String,
    /// `None` if it cannot be read.
    bytes: Option<Vec<u8>>,
}

impl OutputListing {
    pub(super) fn new(root: &Path, limit: u64, cwd: &Path) -> CliResult<Self> {
        let mut listing = Self::default();
        let mut has_manifest_names = false;
        let files = cwd.join(root).is_dir().then(|| inputs::find_files(root, cwd).ok());
        for (name, path) in files.flatten().unwrap_or_default() {
            if path.is_dir() {
                return Err(CliError::input(format!(
                    "--rendered: {name} is a link to a directory, which cpcap does not follow; \
                     copy the output with `cp -RL`"
                )));
            }
            if inputs::has_manifest_extension(&path) {
                has_manifest_names = true;
            } else {
                listing.add_by_contents(name, &path, limit);
            }
        }
        if has_manifest_names || listing.paths.is_empty() {
            listing.paths.push(root.to_owned());
        }
        Ok(listing)
    }

    fn add_by_contents(&mut self, name: String, path: &Path, limit: u64) {
        let bytes = if path.is_file() { inputs::read_path(path, limit).ok() } else { None };
        match bytes.clone().and_then(|bytes| yaml::decode_text(bytes).ok()) {
            Some(text) if !text.contains(GROUP) && !text.contains('\0') => {}
            // A file with another extension may be a log or a script that only quotes an object.
            Some(text) if path.extension().is_none() || has_object_document(&text) => {
                self.paths.push(PathBuf::from(name));
            }
            _ if is_finder_metadata(&name) => {}
            _ => self.skipped.push(SkippedFile { name, bytes }),
        }
    }

    /// Lists the skipped files whose contents the `other` side does not have.
    pub(super) fn list_unread_changes(&self, other: &Self) -> Vec<ChangedFile> {
        let is_changed = |file: &&SkippedFile| {
            file.bytes.is_none() || other.skipped.iter().all(|skipped| skipped.bytes != file.bytes)
        };
        let describe = |file: &SkippedFile| {
            let problem = "may contain Gardener objects, but cannot be read as YAML or JSON";
            let obstacle = Obstacle::Unread { line: 1, problem: problem.to_owned() };
            ChangedFile { path: file.name.clone(), reach: Reach::Unreached(obstacle) }
        };
        self.skipped.iter().filter(is_changed).map(describe).collect()
    }
}
