//! Compares a file of the repository with a copy of it, as two revisions of the whole repository.

use std::collections::BTreeSet;
use std::path::Path;

use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::Source;
use cpcap_host::paths::matches_patterns;
use cpcap_host::{CliResult, Io};

use super::repository::has_whole_objects;
use super::{LoadedInputs, Loader, RevisionManifests};
use crate::landscapes::{Workspace, list_possible_users, object_identities, open_work_tree};
use crate::repository::FileTree;

impl Loader<'_> {
    /// Returns the landscapes that use the file, and its absolute path. Returns `None` unless two
    /// files describe the same objects, and the repository has one of them. If it has two whole
    /// manifests, the new one takes the place of the old one, as in a promotion.
    pub(super) fn compare_with_copy(
        &self,
        written: &LoadedInputs<'_>,
        io: &Io<'_>,
    ) -> CliResult<Option<(RevisionManifests, String)>> {
        let ([old], [new]) = (&written.old[..], &written.primary[..]) else { return Ok(None) };
        let inputs = Revisions::new(*old, *new);
        let files = inputs.map(|input| written.sources.get(input.file));
        if self.reader.find_repository(&io.cwd).is_none()
            || inputs.iter().any(|input| input.fault.is_some())
            || files.iter().any(|file| file.was_searched())
            || !describe_same_objects(files)
        {
            return Ok(None);
        }
        let start = self.reader.find_start(&io.cwd);
        let tree = open_work_tree(&start, self.reader.options().max_file_size)?;
        let (path, side) = match files.map(|file| self.locate(file, &tree, io)) {
            Revisions { old: Some(path), new: None } => (path, Side::New),
            Revisions { old: None, new: Some(path) } => (path, Side::Old),
            Revisions { old: Some(path), new: Some(other) }
                if path != other && files.iter().all(|file| has_whole_objects(file)) =>
            {
                (path, Side::New)
            }
            _ => return Ok(None),
        };
        let copy = files[side];
        let original = files[side.other()];
        let mut trees = Revisions::both(tree);
        trees[side].set_contents(&path, copy.encoding().encode(copy.text()).to_vec());
        trees.old.label = Some(files.old.name().to_owned());
        let mut sources = written.sources.clone();
        sources.reuse(
            inputs[side].file,
            copy.clone().at(original.path()).secret(trees.new.is_secret(&path)),
        );

        let is_configured = !self.reader.landscapes().is_empty();
        let reader = if is_configured { self.reader.clone() } else { self.reader.discovering() };
        let mut workspace =
            Workspace::new(Some(&trees.old), &trees.new, &io.cwd, &reader, &mut sources, io);
        workspace.ignore_paths(Vec::from_iter(trees.new.relative_path(Path::new(copy.path()))));
        workspace.adopt_revisions(&path, inputs);
        let landscapes = workspace.load_rendered(&[String::new()])?;
        let path = Path::new(original.path());
        if landscapes.iter().all(|landscape| landscape.files_in(path, &sources).is_empty()) {
            return Ok(None);
        }
        let revisions = RevisionManifests {
            sources,
            landscapes,
            are_complete: true,
            ..RevisionManifests::default()
        };
        Ok(Some((revisions, original.path().to_owned())))
    }

    /// Returns the path of a file in the repository. One that git does not track, or that no
    /// configured landscape uses, is taken for a copy.
    fn locate(&self, file: &Source, tree: &FileTree, io: &Io<'_>) -> Option<String> {
        let absolute = Path::new(file.path());
        let is_listed = || {
            let users = list_possible_users(&self.reader, &[file.path()], io);
            self.reader.landscapes().is_empty() || users.is_ok_and(|users| !users.is_empty())
        };
        tree.relative_path(absolute).filter(|path| {
            tree.contains(path)
                && !tree.is_untracked(path)
                && !matches_patterns(self.reader.exclude(), absolute)
                && is_listed()
        })
    }
}

/// Values files and JSON patches name no object, so any two of them do.
fn describe_same_objects(files: Revisions<&Source>) -> bool {
    let Revisions { old, new } =
        files.map(|file| BTreeSet::from_iter(object_identities(file.text())));
    old.is_empty() && new.is_empty() || !old.is_disjoint(&new)
}
