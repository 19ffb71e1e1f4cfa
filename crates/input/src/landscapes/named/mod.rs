//! Loads the parts of the landscapes that the paths on the command line need.
//!
//! A values file, patch or template needs the sources that use it, and so does a base that `lint`
//! validates. A manifest needs the source of its profile or parent. If the files are complete as they are, no renderer starts.

mod context;
mod failures;
mod needs;

use std::collections::{BTreeSet, HashSet};
use std::path::Path;

use cpcap_analysis::landscape::kustomize::is_kustomization;
use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_analysis::messages::suggestion::suggest_landscapes;
use cpcap_base::config::file::LandscapeConfig;
use cpcap_base::progress::Step;
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_host::{CliResult, Io};

use crate::landscapes::loading::job_filter::JobFilter;
use crate::landscapes::loading::manifests::LandscapeManifests;
use crate::landscapes::rendering::kustomize::changes_objects;
use crate::landscapes::selection::feeding::narrow_to_fed;
use crate::landscapes::selection::kustomizations::{is_replacement_source, is_rewritten};
use crate::landscapes::selection::references::KnownProfiles;
use crate::landscapes::selection::renders_nothing;
use crate::landscapes::workspace::Workspace;
use crate::landscapes::workspace::parts::{LandscapePart, open_listed_tree};
use crate::reader::InputReader;
use crate::repository::FileTree;
pub(crate) use needs::is_below;
use needs::{Need, Needs};

/// What the primary files are to the command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PathRole {
    Arguments,
    /// Directories of which no landscape uses a file. Only their context can need a renderer.
    UnlistedDirectories,
    /// The paths of `--old`, or the first one of `diff`.
    OldRevision,
    /// The second path of `diff`.
    NewRevision,
}

impl PathRole {
    pub(crate) fn is_revision(self) -> bool {
        matches!(self, Self::OldRevision | Self::NewRevision)
    }
}

/// The files that a command has read as they are.
#[derive(Clone, Copy)]
pub(crate) struct NamedFiles<'a> {
    pub sources: &'a Sources,
    pub primary: &'a [InputFile],
    pub context: &'a [InputFile],
    pub role: PathRole,
    /// Whether the primary files are compared with others, which a renderer has not changed either.
    pub is_compared: bool,
    /// Whether the command reports their findings.
    pub are_validated: bool,
    /// Whether the result for a Shoot depends on its profile.
    pub resolves_shoots: bool,
    /// Whether the result for a profile depends on all Shoots of its landscape.
    pub needs_users: bool,
    /// Whether the command has no result unless the files are rendered.
    pub must_render: bool,
}

impl NamedFiles<'_> {
    fn is_primary(&self, file: FileId) -> bool {
        self.primary.iter().any(|input| input.file == file)
    }
}

#[derive(Default)]
pub(crate) struct NamedSelection {
    /// Has the named files under the same IDs, if there are landscapes.
    pub sources: Sources,
    /// Empty if the landscapes have nothing to add.
    pub landscapes: Vec<LandscapeManifests>,
    /// The manifests that the primary files feed.
    pub selected: HashSet<FileId>,
    /// The primary and context files that the manifests of the landscapes replace.
    pub replaced: HashSet<FileId>,
    /// Whether a message has said what was not rendered.
    pub has_messages: bool,
}

/// What one landscape has for the named files.
struct NamedPart {
    manifests: LandscapeManifests,
    selected: HashSet<FileId>,
    replaced: Vec<FileId>,
    /// Whether it renders a named file, and does not only supply profiles.
    is_rendered: bool,
    /// Whether it uses a file of the context.
    uses_context: bool,
}

pub(crate) fn load_named_files(
    files: NamedFiles<'_>,
    reader: &InputReader<'_>,
    io: &mut Io<'_>,
) -> CliResult<NamedSelection> {
    let mut needs = Needs::find(files, reader, &io.cwd);
    if needs.by_file.is_empty() && needs.possible_bases.is_empty() {
        return Ok(NamedSelection::default());
    }
    let Some(tree) = open_listed_tree(reader)? else { return Ok(NamedSelection::default()) };
    let mut sources = files.sources.clone();
    let cwd = io.cwd.clone();
    let mut workspace = Workspace::new(None, &tree, &cwd, reader, &mut sources, io);
    workspace.adopt_files(files.primary);
    workspace.adopt_files(files.context);
    let landscapes: Vec<Outline<'_>> = reader
        .landscapes()
        .iter()
        .map(|config| Outline { config, files: workspace.outline(config) })
        .collect();
    let mut loader = NamedLoader {
        files,
        workspace,
        tree: &tree,
        listed_context: HashSet::new(),
        warnings: BTreeSet::new(),
        unrendered: BTreeSet::new(),
        missing_renderers: BTreeSet::new(),
    };
    let outlines = || landscapes.iter().filter_map(|landscape| landscape.files.as_ref());
    needs.settle_with_search(files, &|path| {
        outlines().any(|outline| outline.input_paths.contains(path))
    });
    // `--old` can have a base as it is written, which the rendered objects would not match.
    if !files.is_compared {
        let mut bases = needs.possible_bases.clone();
        bases.retain(|file| {
            files.is_primary(*file) || files.sources.get(*file).search_root().is_none()
        });
        for file in outlines().flat_map(|outline| loader.list_changed_bases(&bases, outline)) {
            needs.by_file.insert(file, Need::Overlay);
        }
    }
    let mut parts = Vec::new();
    for landscape in &landscapes {
        let outline = landscape.files.as_ref();
        if needs.by_file.iter().any(|(file, need)| loader.may_meet(*need, *file, outline)) {
            parts.extend(loader.load_landscape(landscape.config, &needs, &[])?);
        }
    }
    loader.select_by_context(&mut parts, &landscapes, &needs)?;
    // A search for context also finds templates, and the profiles of the other landscapes.
    for outline in outlines() {
        loader.record_listed_context(outline);
    }
    let mut selection = NamedSelection::default();
    if !parts.is_empty() {
        selection.replaced = std::mem::take(&mut loader.listed_context);
    }
    for part in parts {
        selection.landscapes.push(part.manifests);
        selection.selected.extend(part.selected);
        selection.replaced.extend(part.replaced);
    }
    let mut unselected = needs.possible_bases.clone();
    unselected.retain(|file| !files.is_primary(*file) && loader.selects_no_landscape(*file));
    if outlines().any(|outline| !loader.list_changed_bases(&unselected, outline).is_empty()) {
        selection.replaced.extend(&loader.listed_context);
    }
    needs.possible_bases.retain(|file| !selection.replaced.contains(file));
    loader.report_written_bases(&needs.possible_bases, &landscapes);
    let NamedLoader { warnings, unrendered, missing_renderers, .. } = loader;
    selection.has_messages =
        !warnings.is_empty() || !unrendered.is_empty() || !missing_renderers.is_empty();
    for message in &unrendered {
        reader.report_unrendered(message);
    }
    for message in &missing_renderers {
        reader.report_missing_renderer(message, io);
    }
    for warning in &warnings {
        reader.warn_once(warning, io);
    }
    Ok(NamedSelection { sources, ..selection })
}

/// Says why a base cannot be compared with a file that no overlay builds.
pub(crate) fn describe_compared_base(base: &Source) -> String {
    format!(
        "{} was compared without the changes of its overlays; run `cpcap check`, or use --no-config \
         to read it as it is written",
        base.name()
    )
}

/// A landscape with its files, unless it takes a renderer to list them.
struct Outline<'a> {
    config: &'a LandscapeConfig,
    files: Option<LandscapePart>,
}

struct NamedLoader<'a> {
    files: NamedFiles<'a>,
    workspace: Workspace<'a>,
    tree: &'a FileTree,
    /// The files of a landscape that a search for context has found.
    listed_context: HashSet<FileId>,
    warnings: BTreeSet<String>,
    /// Names the sources that the result depends on, and that were not rendered.
    unrendered: BTreeSet<String>,
    /// The same for those that this machine cannot render.
    missing_renderers: BTreeSet<String>,
}

impl NamedLoader<'_> {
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

    /// Lists the `files` that a landscape builds, unless its output is certain to be equal to them.
    fn list_changed_bases(&self, files: &[FileId], outline: &LandscapePart) -> Vec<FileId> {
        let sources = self.files.sources;
        let mut bases = files.to_vec();
        bases.retain(|file| outline.input_paths.contains(sources.get(*file).path()));
        if !bases.is_empty()
            && !self.read_kustomizations(outline).any(|text| changes_objects(&text))
        {
            bases.retain(|file| is_rewritten(sources.get(*file).text()));
        }
        bases
    }

    /// Names a base that the answer reads without the changes of its overlays.
    fn report_written_bases(&mut self, bases: &[FileId], landscapes: &[Outline<'_>]) {
        if !self.unrendered.is_empty() || !self.missing_renderers.is_empty() {
            return;
        }
        let mut users = Vec::new();
        let mut first = None;
        for landscape in landscapes {
            let Some(outline) = &landscape.files else { continue };
            let changed = self.list_changed_bases(bases, outline);
            first = first.or(changed.first().copied());
            if first.is_some_and(|base| changed.contains(&base)) {
                users.push(landscape.config.name.as_str());
            }
        }
        let Some(base) = first else { return };
        let is_compared = self.files.is_compared && self.files.is_primary(base);
        let base = self.files.sources.get(base);
        self.unrendered.insert(if is_compared {
            describe_compared_base(base)
        } else {
            let name = base.name();
            format!("{name} was not rendered with its overlays; {}", suggest_landscapes(&users))
        });
    }

    fn read_kustomizations(&self, outline: &LandscapePart) -> impl Iterator<Item = String> {
        let paths = outline.input_paths.iter().filter(|path| is_kustomization(path));
        paths.filter_map(|path| Some(self.tree.read_lossy(&self.find_real_path(path)?)))
    }

    fn find_real_path(&self, absolute: &str) -> Option<String> {
        let path = self.tree.relative_path(Path::new(absolute))?;
        Some(self.tree.real_path(&path).to_owned())
    }

    /// Returns `None` if the landscape has nothing to add. It also supplies the profiles of the
    /// `unlisted` files, which are not part of it.
    fn load_landscape(
        &mut self,
        landscape: &LandscapeConfig,
        needs: &Needs,
        unlisted: &[InputFile],
    ) -> CliResult<Option<NamedPart>> {
        let _step = Step::start(format_args!("rendering {}", landscape.name));
        let files = self.files;
        let mut primary: BTreeSet<FileId> = files.primary.iter().map(|input| input.file).collect();
        if files.role == PathRole::UnlistedDirectories {
            primary.clear();
        }
        let named: BTreeSet<FileId> = primary.iter().chain(needs.by_file.keys()).copied().collect();
        let paths =
            named.iter().filter_map(|file| self.find_real_path(files.sources.get(*file).path()));
        let mut filter = JobFilter { paths: paths.collect(), ..JobFilter::default() };
        let mut part = self.workspace.load_part(landscape, &filter);

        let mut selected = HashSet::new();
        let mut replaced = Vec::new();
        for file in named {
            let is_whole =
                files.role.is_revision() && needs.by_file.get(&file) == Some(&Need::Renderer);
            if let Some(fed) = self.list_fed(file, &part, is_whole) {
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
        let is_used = !replaced.is_empty() || !unlisted.is_empty();
        let mut has_profiles = false;
        if is_used {
            let mut known = needs.given.clone();
            while self.widen(&mut filter, &part, &selected, unlisted, &mut known) {
                part = self.workspace.load_part(landscape, &filter);
            }
            has_profiles = !known.is_empty();
        }
        let needs_all = is_rendered && filter.admits_all && !files.role.is_revision();
        self.report_failures(&mut part, needs, is_used, needs_all)?;
        self.record_listed_context(&part);
        if !is_rendered && !has_profiles {
            return Ok(None);
        }
        let sources = &*self.workspace.loader.sources;
        let is_named = |file: FileId| {
            self.find_real_path(sources.get(file).path())
                .is_some_and(|path| filter.paths.contains(&path))
        };
        part.manifests.gaps.retain(|gap| filter.admits_all || is_named(gap.file));
        self.warnings
            .extend(part.manifests.gaps.iter().map(|gap| format!("{}; {}", gap.message, gap.help)));
        let uses_context =
            files.context.iter().any(|input| part.lists(files.sources.get(input.file).path()));
        let mut manifests = part.manifests;
        if files.is_compared && !is_rendered {
            manifests.new.retain(|input| !selected.contains(&input.file));
            selected.clear();
            replaced.clear();
        }
        Ok(Some(NamedPart { manifests, selected, replaced, is_rendered, uses_context }))
    }

    /// Lists the manifests that a named file is or feeds. Returns `None` if the part does not use it.
    /// `is_whole` asks for all output of its jobs, since an object that only one of two revisions had
    /// would seem to be added or removed.
    fn list_fed(&self, file: FileId, part: &LandscapePart, is_whole: bool) -> Option<Vec<FileId>> {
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
            if !is_whole {
                narrow_to_fed(&mut manifests, &HashSet::from([path]), sources);
            }
            fed.append(&mut manifests);
        }
        (!fed.is_empty() || part.lists(path) && renders_nothing(Path::new(path), sources))
            .then_some(fed)
    }

    /// Admits the jobs that the `selected` and `unlisted` manifests still need. Returns whether there may be any.
    fn widen(
        &self,
        filter: &mut JobFilter,
        part: &LandscapePart,
        selected: &HashSet<FileId>,
        unlisted: &[InputFile],
        known: &mut KnownProfiles,
    ) -> bool {
        if self.files.role == PathRole::OldRevision {
            return false;
        }
        let inputs = [&part.manifests.new, unlisted].concat();
        let parsed = parse_files(self.workspace.loader.sources, &inputs);
        let objects = Landscape::new(&parsed).items;
        known.add_objects(&objects);
        if filter.admits_all {
            return false;
        }
        let objects = objects.iter().filter(|item| {
            selected.contains(&item.file) || unlisted.iter().any(|input| input.file == item.file)
        });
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

    fn record_listed_context(&mut self, part: &LandscapePart) {
        for input in self.files.context {
            let source = self.files.sources.get(input.file);
            if source.search_root().is_some() && part.lists(source.path()) {
                self.listed_context.insert(input.file);
            }
        }
    }
}
