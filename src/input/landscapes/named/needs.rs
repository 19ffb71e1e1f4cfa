//! Finds the named files that are incomplete on their own.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use super::NamedFiles;
use super::references::KnownProfiles;
use crate::analysis::landscape::kustomize::is_kustomization;
use crate::analysis::landscape::{InputFile, Landscape, OtherKind, ParsedFile, parse_files};
use crate::base::source::FileId;
use crate::input::exports::{ExportOrigin, ExportSample};
use crate::input::reader::InputReader;
use crate::input::repository::split_path;

/// The part of an export that is searched for profiles. kubectl lists them before the Shoots.
const MAX_EXPORT_SIZE: u64 = 8 << 20;

/// What a landscape may have for a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    /// It is no manifest, so it may be a values file, a patch or a template.
    Renderer,
    /// It has other kinds of objects, from which a deployer or Kustomize may take values.
    Reader,
    /// The profile or parent of one of its objects is missing.
    Profile,
}

pub(super) struct Needs {
    pub by_file: BTreeMap<FileId, Need>,
    /// The profiles that the user has named.
    pub given: KnownProfiles,
}

impl Needs {
    pub(super) fn find(files: NamedFiles<'_>, reader: &InputReader<'_>, cwd: &Path) -> Self {
        let mut named = files.primary.to_vec();
        named.extend(
            files
                .context
                .iter()
                .filter(|input| files.sources.get(input.file).search_root().is_none()),
        );
        let mut parsed = parse_files(files.sources, &named);
        let mut by_file: BTreeMap<FileId, Need> =
            parsed.iter().map(|file| (file.file, Need::Renderer)).collect();
        parsed.retain(|file| !is_fragment(file));
        let landscape = Landscape::new(&parsed);
        for other in &landscape.others {
            if matches!(&other.what, OtherKind::Foreign(object) if object.kind.is_some() && object.api_version.is_some())
            {
                by_file.insert(other.file, Need::Reader);
            }
        }
        for item in &landscape.items {
            by_file.remove(&item.file);
        }
        let mut given = KnownProfiles::default();
        given.add_objects(&landscape.items);

        let primary: HashSet<FileId> = files.primary.iter().map(|input| input.file).collect();
        let mut open: Vec<_> =
            landscape.items.iter().filter(|item| primary.contains(&item.file)).collect();
        open.retain(|item| {
            (files.resolves_shoots || item.body.profile().is_some())
                && given.find_missing(item).is_some()
        });
        // A pipe or a cluster is read only once, so it is assumed to have the profiles.
        let mut origins = reader.exports().requests.iter().map(|request| &request.origin);
        let is_stream = |origin: &ExportOrigin| match origin {
            ExportOrigin::Path(path) => {
                cwd.join(path).metadata().is_ok_and(|data| !data.is_file() && !data.is_dir())
            }
            _ => true,
        };
        if !open.is_empty() && !origins.any(is_stream) {
            let exports = ExportSample::read(reader.exports(), None, MAX_EXPORT_SIZE, cwd);
            let mut known = given.clone();
            known.add_files(&exports.profiles, &exports.sources);
            open.retain(|item| known.find_missing(item).is_some());
            by_file.extend(open.iter().map(|item| (item.file, Need::Profile)));
        }
        Self { by_file, given }
    }

    /// Drops the needs that a search for context has met. A profile that is an input of a renderer
    /// does not count, because patches may change it.
    pub(super) fn settle_with_search(
        &mut self,
        files: NamedFiles<'_>,
        is_input: &dyn Fn(&str) -> bool,
    ) {
        let open: Vec<InputFile> = files
            .primary
            .iter()
            .copied()
            .filter(|input| self.by_file.get(&input.file) == Some(&Need::Profile))
            .collect();
        let mut context = files.context.to_vec();
        context.retain(|input| !is_input(files.sources.get(input.file).path()));
        if open.is_empty() || context.is_empty() {
            return;
        }
        let mut known = self.given.clone();
        known.add_files(&context, files.sources);
        let parsed = parse_files(files.sources, &open);
        let items = Landscape::new(&parsed).items;
        let unmet: HashSet<FileId> = items
            .iter()
            .filter(|item| known.find_missing(item).is_some())
            .map(|item| item.file)
            .collect();
        self.by_file.retain(|file, need| *need != Need::Profile || unmet.contains(file));
    }
}

/// Whether a file is a patch, a kustomization or a template, whatever objects it seems to have.
fn is_fragment(file: &ParsedFile<'_>) -> bool {
    let (directory, _) = split_path(file.source.path());
    let is_template =
        directory.split('/').any(|part| part == "templates") && file.text.contains("{{");
    is_template || file.patch_of.is_some() || is_kustomization(file.source.path())
}
