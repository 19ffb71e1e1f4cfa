//! Finds the named files that are incomplete on their own.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;

use cpcap_analysis::landscape::kustomize::{KUSTOMIZATION_FILE_NAMES, is_kustomization};
use cpcap_analysis::landscape::{InputFile, Landscape, OtherKind, ParsedFile, parse_files};
use cpcap_base::source::FileId;
use cpcap_base::yaml::TemplateEngine;

use super::{NamedFiles, PathRole};
use crate::exports::{ExportOrigin, ExportSample};
use crate::landscapes::CHART_FILE;
use crate::landscapes::files::content::object_identities;
use crate::landscapes::loading::job_filter::WantedObject;
use crate::landscapes::rendering::kustomize::is_plain_list;
use crate::landscapes::selection::references::KnownProfiles;
use crate::reader::InputReader;

/// The part of an export that is searched for profiles. kubectl lists them before the Shoots.
const MAX_EXPORT_SIZE: u64 = 8 << 20;

/// What a landscape may have for a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    /// It is no manifest, so it may be a values file, a patch or a template.
    Renderer,
    /// It has other kinds of objects, from which a deployer or Kustomize may take values.
    Reader,
    /// It is a resource of a kustomization that changes its objects.
    Overlay,
    /// The profile or parent of one of its objects is missing.
    Profile,
}

pub(super) struct Needs {
    pub by_file: BTreeMap<FileId, Need>,
    /// The manifests that the answer reads, and that an overlay may change.
    pub possible_bases: Vec<FileId>,
    /// The profiles and parents that no named file or export has.
    pub missing: BTreeSet<WantedObject>,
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
        if files.role == PathRole::UnlistedDirectories {
            by_file.retain(|file, _| !primary.contains(file));
        } else if files.role.is_revision() {
            // Otherwise a base would be compared as one of its overlays.
            by_file.retain(|file, _| {
                let source = files.sources.get(*file);
                !is_kustomization(source.path()) || !is_plain_list(source.text())
            });
        }
        let mut open: Vec<_> =
            landscape.items.iter().filter(|item| primary.contains(&item.file)).collect();
        open.retain(|item| {
            files.role != PathRole::OldRevision
                && (files.resolves_shoots || item.body.profile().is_some())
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
        let mut missing = BTreeSet::new();
        if !open.is_empty() && !origins.any(is_stream) {
            let exports = ExportSample::read(reader.exports(), None, MAX_EXPORT_SIZE, cwd);
            let mut known = given.clone();
            known.add_files(&exports.profiles, &exports.sources);
            open.retain(|item| known.find_missing(item).is_some());
            by_file.extend(open.iter().map(|item| (item.file, Need::Profile)));
            missing.extend(open.iter().filter_map(|item| known.find_missing(item)));
        }
        let mut possible_bases = Vec::new();
        if reader.lists_rendered_sources() && files.role != PathRole::OldRevision {
            let mut manifests: BTreeSet<FileId> =
                landscape.items.iter().map(|item| item.file).collect();
            if files.role == PathRole::UnlistedDirectories {
                manifests.retain(|file| !primary.contains(file));
            }
            manifests.extend(find_searched_profiles(files, &missing));
            possible_bases.extend(manifests);
            possible_bases.retain(|file| {
                is_below(files.sources.get(*file).path(), &KUSTOMIZATION_FILE_NAMES)
            });
        }
        Self { by_file, possible_bases, missing, given }
    }

    /// Lists the primary files whose profile or parent a landscape has to supply.
    pub(super) fn list_unresolved(&self, files: NamedFiles<'_>) -> Vec<InputFile> {
        let mut unresolved = files.primary.to_vec();
        unresolved.retain(|input| self.by_file.get(&input.file) == Some(&Need::Profile));
        unresolved
    }

    /// Drops the needs that a search for context has met. A profile that is an input of a renderer
    /// does not count, because patches may change it.
    pub(super) fn settle_with_search(
        &mut self,
        files: NamedFiles<'_>,
        is_input: &dyn Fn(&str) -> bool,
    ) {
        let open = self.list_unresolved(files);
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

/// Lists the files that a search for context has found, and that have one of the `wanted` profiles.
fn find_searched_profiles(files: NamedFiles<'_>, wanted: &BTreeSet<WantedObject>) -> Vec<FileId> {
    let mut found = Vec::new();
    for input in files.context {
        let source = files.sources.get(input.file);
        // The search in the text only saves parsing the other files.
        if source.search_root().is_some()
            && wanted.iter().any(|(_, name)| source.text().contains(name))
            && is_below(source.path(), &KUSTOMIZATION_FILE_NAMES)
            && object_identities(source.text())
                .into_iter()
                .any(|(kind, _, name)| wanted.contains(&(kind, name)))
        {
            found.push(input.file);
        }
    }
    found
}

/// Whether a file is a patch, a kustomization or a template, whatever objects it seems to have.
fn is_fragment(file: &ParsedFile<'_>) -> bool {
    let path = file.source.path();
    // A manifest with a quoted `{{ … }}` is complete, unless it is part of a chart.
    let is_template = file.template.is_some_and(|template| {
        template.marker.engine == TemplateEngine::Go
            && (template.broken || is_below(path, &[CHART_FILE]))
    });
    is_template || file.patch_of.is_some() || is_kustomization(path)
}

/// Whether a directory above a file has a file with one of these names.
pub(crate) fn is_below(path: &str, names: &[&str]) -> bool {
    let mut directories = Path::new(path).ancestors().skip(1);
    directories.any(|directory| names.iter().any(|name| directory.join(name).is_file()))
}
