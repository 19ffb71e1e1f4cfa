//! Notices changed machine catalogs. They can have any name, and not every client watches files.

use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// A catalog as it was when its folder was loaded.
pub(super) struct CatalogStamp {
    pub path: PathBuf,
    /// The size and the time of modification. `None` if the file was missing.
    state: Option<(u64, SystemTime)>,
}

fn read_state(path: &Path) -> Option<(u64, SystemTime)> {
    let metadata = path.metadata().ok()?;
    Some((metadata.len(), metadata.modified().ok()?))
}

impl CatalogStamp {
    pub(super) fn read(path: &Path) -> Self {
        Self { path: path.to_owned(), state: read_state(path) }
    }

    pub(super) fn is_outdated(&self) -> bool {
        read_state(&self.path) != self.state
    }
}
