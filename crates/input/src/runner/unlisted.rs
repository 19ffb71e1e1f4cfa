//! Lets `lint` account for the files that no landscape lists. It validates the manifests, and fails
//! for a chart or an overlay, whose objects it cannot know.

use std::collections::HashSet;
use std::path::PathBuf;

use cpcap_base::coverage::Unlisted;
use cpcap_host::Io;

use super::{LoadedInputs, Loader};
use crate::landscapes::UnlistedFile;

impl<'a> Loader<'a> {
    /// Whether the command has to account for every file below its paths.
    fn validates_unlisted(&self) -> bool {
        let request = &self.request;
        request.validates_files
            && request.rules.is_some()
            && request.old.is_empty()
            && request.profiles.is_empty()
    }

    /// Reports the `files`, and reads the manifests among them. `shared` has what all landscapes share.
    pub(super) fn read_unlisted(
        &self,
        files: Vec<UnlistedFile>,
        shared: &mut LoadedInputs<'a>,
        io: &mut Io<'_>,
    ) {
        let read = shared.current_files();
        let read: HashSet<&str> =
            read.iter().map(|input| shared.sources.get(input.file).path()).collect();
        let mut paths = Vec::new();
        for file in files {
            let is_needed = self.validates_unlisted() && file.is_selected;
            if file.kind == Unlisted::Source && is_needed {
                self.reader.report_unrendered(&file.message);
            } else {
                self.reader.warn_once(&file.message, io);
            }
            if file.kind == Unlisted::Manifest && is_needed && !read.contains(file.path.as_str()) {
                paths.push(PathBuf::from(file.name));
            }
        }
        if paths.is_empty() {
            return;
        }
        let (primary, failures) = self.reader.read(&paths, &mut shared.sources, io);
        shared.failures.extend(failures);
        shared.unlisted = Some(Box::new(LoadedInputs { primary, ..shared.clone() }));
    }
}
