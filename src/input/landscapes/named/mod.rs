//! Loads the parts of the landscapes that the file arguments need.
//!
//! A values file, patch or template needs the sources that use it, and so does a base that `lint`
//! validates. A manifest needs the source of its profile or parent. If the files are complete as they are, no renderer starts.

mod feeding;
mod kustomizations;
mod needs;
mod references;

use std::collections::{BTreeSet, HashSet};
use std::path::Path;

use crate::analysis::landscape::kustomize::is_kustomization;
use crate::analysis::landscape::{InputFile, Landscape, parse_files};
use crate::base::config::file::LandscapeConfig;
use crate::base::coverage::UNRENDERED;
use crate::base::progress::Step;
use crate::base::source::{FileId, Sources};
use crate::host::{CliError, CliResult, Io};
use crate::input::landscapes::loading::job_filter::JobFilter;
use crate::input::landscapes::loading::manifests::LandscapeManifests;
use crate::input::landscapes::selection::renders_nothing;
use crate::input::landscapes::workspace::Workspace;
use crate::input::landscapes::workspace::parts::{
    LandscapePart, PartFailure, has_deployer, open_listed_tree,
};
use crate::input::reader::InputReader;
use crate::input::repository::FileTree;
use feeding::narrow_to_fed;
use kustomizations::{changes_objects, is_replacement_source};
use needs::{Need, Needs};
use references::KnownProfiles;

/// The files that a command has read as they are.
#[derive(Clone, Copy)]
pub(crate) struct NamedFiles<'a> {
    pub sources: &'a Sources,
    pub primary: &'a [InputFile],
    pub context: &'a [InputFile],
    /// The primary files whose objects count as they are deployed, with the changes of their overlays.
    pub final_form: &'a [FileId],
    /// Whether the result for a Shoot depends on its profile.
    pub resolves_shoots: bool,
    /// Whether the result for a profile depends on all Shoots of its landscape.
    pub needs_users: bool,
    /// Whether the command has no result unless the files are rendered.
    pub must_render: bool,
}

#[derive(Default)]
pub(crate) struct NamedSelection {
    /// Has the named files under the same IDs.
    pub sources: Sources,
    pub landscapes: Vec<LandscapeManifests>,
    /// The manifests that the primary files feed.
    pub selected: HashSet<FileId>,
    /// The primary and context files that the manifests of the landscapes replace.
    pub replaced: HashSet<FileId>,
}

/// Returns `None` if the landscapes have nothing to add.
pub(crate) fn load_named_files(
    files: NamedFiles<'_>,
    reader: &InputReader<'_>,
    io: &mut Io<'_>,
) -> CliResult<Option<NamedSelection>> {
    let mut needs = Needs::find(files, reader, &io.cwd);
    if needs.by_file.is_empty() && needs.possible_bases.is_empty() {
        return Ok(None);
    }
    let Some(tree) = open_listed_tree(reader)? else { return Ok(None) };
    let mut sources = files.sources.clone();
    let cwd = io.cwd.clone();
    let mut workspace = Workspace::new(None, &tree, &cwd, reader, &mut sources, io);
    for input in files.primary.iter().chain(files.context) {
        if let Some(path) = tree.relative_path(Path::new(files.sources.get(input.file).path())) {
            workspace.loader.cache.adopt_file(path, *input);
        }
    }
    let mut loader = NamedLoader {
        files,
        workspace,
        tree: &tree,
        selection: NamedSelection::default(),
        warnings: BTreeSet::new(),
    };
    let outlines: Vec<_> =
        reader.landscapes().iter().map(|landscape| loader.outline(landscape)).collect();
    needs.settle_with_search(files, &|path| {
        outlines.iter().flatten().any(|outline| outline.input_paths.contains(path))
    });
    for outline in outlines.iter().flatten() {
        for file in loader.list_changed_bases(&needs.possible_bases, outline) {
            needs.by_file.insert(file, Need::Overlay);
        }
    }
    for (landscape, outline) in reader.landscapes().iter().zip(&outlines) {
        if needs.by_file.iter().any(|(file, need)| loader.may_meet(*need, *file, outline.as_ref()))
        {
            loader.add_landscape(landscape, &needs)?;
        }
    }
    // A search for context also finds templates, and the profiles of the other landscapes.
    for outline in outlines.iter().flatten() {
        loader.replace_searched_context(outline);
    }
    let NamedLoader { selection, warnings, .. } = loader;
    for warning in warnings {
        io.complain(&format!("warning: {warning}"));
    }
    Ok((!selection.landscapes.is_empty()).then_some(NamedSelection { sources, ..selection }))
}

struct NamedLoader<'a> {
    files: NamedFiles<'a>,
    workspace: Workspace<'a>,
    tree: &'a FileTree,
    selection: NamedSelection,
    warnings: BTreeSet<String>,
}

impl NamedLoader<'_> {
    /// Lists the files of a landscape, if that needs no renderer.
    fn outline(&mut self, landscape: &LandscapeConfig) -> Option<LandscapePart> {
        (!has_deployer(landscape))
            .then(|| self.workspace.load_part(landscape, &JobFilter::default()))
    }

    fn may_meet(&mut self, need: Need, file: FileId, outline: Option<&LandscapePart>) -> bool {
        let path = self.files.sources.get(file).path();
        match (outline, need) {
            (None, _) => {
                self.find_real_path(path).is_some_and(|path| self.workspace.may_be_deployed(&path))
            }
            (Some(outline), Need::Profile | Need::Overlay) => outline.lists(path),
            (Some(outline), Need::Renderer) => outline.input_paths.contains(path),
            (Some(outline), Need::Reader) => {
                let source = self.files.sources.get(file);
                outline.input_paths.contains(path)
                    && self
                        .read_kustomizations(outline)
                        .any(|text| is_replacement_source(source, &text))
            }
        }
    }

    /// Lists the `files` that a landscape builds, if its kustomizations do more than list resources.
    fn list_changed_bases(&self, files: &[FileId], outline: &LandscapePart) -> Vec<FileId> {
        let mut bases = files.to_vec();
        bases.retain(|file| outline.input_paths.contains(self.files.sources.get(*file).path()));
        if !bases.is_empty()
            && !self.read_kustomizations(outline).any(|text| changes_objects(&text))
        {
            bases.clear();
        }
        bases
    }

    fn read_kustomizations(&self, outline: &LandscapePart) -> impl Iterator<Item = String> {
        let paths = outline.input_paths.iter().filter(|path| is_kustomization(path));
        paths.filter_map(|path| Some(self.tree.read_lossy(&self.find_real_path(path)?)))
    }

    fn find_real_path(&self, absolute: &str) -> Option<String> {
        let path = self.tree.relative_path(Path::new(absolute))?;
        Some(self.tree.real_path(&path).to_owned())
    }

    fn add_landscape(&mut self, landscape: &LandscapeConfig, needs: &Needs) -> CliResult<()> {
        let _step = Step::start(format_args!("rendering {}", landscape.name));
        let files = self.files;
        let primary: BTreeSet<FileId> = files.primary.iter().map(|input| input.file).collect();
        let named: BTreeSet<FileId> = primary.iter().chain(needs.by_file.keys()).copied().collect();
        let paths =
            named.iter().filter_map(|file| self.find_real_path(files.sources.get(*file).path()));
        let mut filter = JobFilter { paths: paths.collect(), ..JobFilter::default() };
        let mut part = self.workspace.load_part(landscape, &filter);

        let mut selected = HashSet::new();
        let mut replaced = Vec::new();
        for file in named {
            if let Some(fed) = self.list_fed(file, &part) {
                replaced.push(file);
                if fed.is_empty() {
                    self.warnings.insert(format!(
                        "{} renders no object in landscape `{}`",
                        files.sources.get(file).name(),
                        landscape.name
                    ));
                }
                if primary.contains(&file) {
                    selected.extend(fed);
                }
            }
        }
        let is_rendered = replaced
            .iter()
            .any(|file| needs.by_file.get(file).is_some_and(|need| *need != Need::Profile));
        let mut has_profiles = false;
        if !replaced.is_empty() {
            let mut known = needs.given.clone();
            while self.widen(&mut filter, &part, &selected, &mut known) {
                part = self.workspace.load_part(landscape, &filter);
            }
            has_profiles = !known.is_empty();
        }
        self.report_failures(
            &mut part,
            needs,
            !replaced.is_empty(),
            is_rendered && filter.admits_all,
        )?;
        self.replace_searched_context(&part);
        if is_rendered || has_profiles {
            let sources = &*self.workspace.loader.sources;
            let is_named = |file: FileId| {
                self.find_real_path(sources.get(file).path())
                    .is_some_and(|path| filter.paths.contains(&path))
            };
            part.manifests.gaps.retain(|gap| filter.admits_all || is_named(gap.file));
            self.warnings.extend(
                part.manifests.gaps.iter().map(|gap| format!("{}; {}", gap.message, gap.help)),
            );
            self.selection.landscapes.push(part.manifests);
            self.selection.selected.extend(selected);
            self.selection.replaced.extend(replaced);
        }
        Ok(())
    }

    /// Lists the manifests that a named file is or feeds. Returns `None` if the part does not use it.
    fn list_fed(&self, file: FileId, part: &LandscapePart) -> Option<Vec<FileId>> {
        let sources = &*self.workspace.loader.sources;
        let path = sources.get(file).path();
        let real_path = self.find_real_path(path)?;
        // A chart can reach the file through links.
        let links = part.input_paths.iter().filter(|other| {
            *other != path && self.find_real_path(other).as_ref() == Some(&real_path)
        });
        let mut fed = Vec::new();
        for path in links.map(String::as_str).chain([path]) {
            let mut manifests = part.manifests.files_in(Path::new(path), sources);
            narrow_to_fed(&mut manifests, path, sources);
            fed.append(&mut manifests);
        }
        (!fed.is_empty() || part.lists(path) && renders_nothing(Path::new(path), sources))
            .then_some(fed)
    }

    /// Admits the jobs that the `selected` manifests still need. Returns whether there may be any.
    fn widen(
        &self,
        filter: &mut JobFilter,
        part: &LandscapePart,
        selected: &HashSet<FileId>,
        known: &mut KnownProfiles,
    ) -> bool {
        let parsed = parse_files(self.workspace.loader.sources, &part.manifests.new);
        let objects = Landscape::new(&parsed).items;
        known.add_objects(&objects);
        if filter.admits_all {
            return false;
        }
        let objects = objects.iter().filter(|item| selected.contains(&item.file));
        if self.files.needs_users && objects.clone().any(|item| item.body.profile().is_some()) {
            filter.admits_all = true;
            return true;
        }
        let count = filter.objects.len();
        for (kind, name) in
            objects.filter_map(|item| known.find_missing(item)).collect::<BTreeSet<_>>()
        {
            // A template may compose the name.
            if !filter.objects.insert((kind, name)) {
                filter.objects.insert((kind, String::new()));
            }
        }
        filter.objects.len() > count
    }

    /// Fails if a renderer rejects a named input. A source that is unavailable, or only context, gets a warning.
    fn report_failures(
        &mut self,
        part: &mut LandscapePart,
        needs: &Needs,
        is_used: bool,
        needs_all: bool,
    ) -> CliResult<()> {
        let sources = self.files.sources;
        for mut failure in part.failures.drain(..) {
            let is_input = |file: &FileId| {
                self.find_real_path(sources.get(*file).path())
                    .is_some_and(|path| failure.inputs.contains(&path))
            };
            let inputs: Vec<FileId> = needs.by_file.keys().copied().filter(is_input).collect();
            let unchecked = inputs.iter().filter(|file| needs.by_file[*file] != Need::Profile);
            let names: Vec<&str> = unchecked.map(|file| sources.get(*file).name()).collect();
            let is_to_blame = failure.is_rejection && !self.is_other_mistake(&failure, &inputs);
            if needs_all || !names.is_empty() && (is_to_blame || self.files.must_render) {
                if !failure.is_rejection && !names.is_empty() {
                    failure.error.source =
                        format!("{} in {}", names.join(", "), failure.error.source);
                }
                return Err(CliError::operation(failure.error));
            }
            if !names.is_empty() {
                self.warnings.insert(format!(
                    "skipped the objects of {}: {}",
                    names.join(", "),
                    failure.error.error
                ));
            } else if is_used || !inputs.is_empty() {
                self.warnings
                    .insert(format!("skipped a source that may have a profile: {}", failure.error));
            }
        }
        Ok(())
    }

    /// Whether the renderer fails because of mistakes in other files than the `named` ones. A
    /// template can fail because of any of its values.
    fn is_other_mistake(&self, failure: &PartFailure, named: &[FileId]) -> bool {
        let Some(causes) = &failure.error.causes else { return false };
        causes.findings.iter().all(|finding| {
            let path = self.find_real_path(causes.sources.get(finding.place.file).path());
            let is_named =
                |file: &FileId| self.find_real_path(self.files.sources.get(*file).path()) == path;
            finding.rule != UNRENDERED.name && !named.iter().any(is_named)
        })
    }

    fn replace_searched_context(&mut self, part: &LandscapePart) {
        for input in self.files.context {
            let source = self.files.sources.get(input.file);
            if source.search_root().is_some() && part.lists(source.path()) {
                self.selection.replaced.insert(input.file);
            }
        }
    }
}
