//! Reads and renders the sources of a landscape. Text that two revisions share is loaded once.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

use ignore::gitignore::Gitignore;

use crate::analysis::embedded::extract_manifests;
use crate::analysis::landscape::InputFile;
use crate::base::config::baseline::is_baseline;
use crate::base::config::file::NAME;
use crate::base::coverage::NOT_APPLIED;
use crate::base::deployment::ApplyMode;
use crate::base::model::object::GROUP;
use crate::base::revisions::{Revisions, Side};
use crate::base::source::units::LandscapeUnits;
use crate::base::source::{FileId, GapEffect, InputGap, Source, Sources};
use crate::host::paths::matches_patterns;
use crate::host::{CliError, CliResult};
use crate::ops::changed_files::{Definitions, RepeatedManifest};
use crate::sources::inputs;
use crate::sources::landscapes::error::{RenderError, SourceFailure};
use crate::sources::landscapes::files::content::contains_gardener_objects;
use crate::sources::landscapes::files::inline_files::InlineFiles;
use crate::sources::landscapes::files::outline::DocumentOutline;
use crate::sources::landscapes::loading::preview_monitor::PreviewMonitor;
use crate::sources::landscapes::loading::probe_monitor::ProbeMonitor;
use crate::sources::landscapes::rendering::helm_queries::{HelmAnswers, HelmQueries};
use crate::sources::landscapes::rendering::render::{RenderJob, RenderOptions, Renderer};
use crate::sources::landscapes::rendering::rendered::{
    object_label, split_documents, with_default_namespace,
};
use crate::sources::landscapes::rendering::secrets::may_hold_secrets;
use crate::sources::landscapes::rendering::variables::Variables;
use crate::sources::landscapes::scanning::inventory::SourceInventory;
use crate::sources::landscapes::scanning::mirrors::ListedReleases;
use crate::sources::landscapes::scanning::summary::SummaryCache;
use crate::sources::repository::{
    FileTree, Origin, SkipReason, is_manifest_name, is_within, join_path, split_path,
};
use crate::sources::settings::relative_path;

pub(crate) const UNRENDERED: &str = "input/not-rendered";
pub(crate) const SKIPPED: &str = "input/not-read";

/// The manifests of one landscape. A file that did not change has the same ID in both revisions.
#[derive(Clone, Default)]
pub(crate) struct LandscapeManifests {
    /// `None` if no landscapes are configured.
    pub name: Option<String>,
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    pub gaps: Vec<InputGap>,
    /// The apply mode that the sources imply.
    pub apply_mode: Option<ApplyMode>,
    pub units: Arc<LandscapeUnits>,
    /// See [`Definitions::deployed_together`].
    pub deployed_together: HashSet<FileId>,
    pub repeated: Vec<RepeatedManifest>,
    /// Whether only the base configures the landscape.
    pub is_removed: bool,
}

impl LandscapeManifests {
    pub(crate) fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    pub(crate) fn definitions(&self) -> Definitions {
        Definitions {
            old: self.old.clone(),
            new: self.new.clone(),
            deployed_together: self.deployed_together.clone(),
            repeated: self.repeated.clone(),
        }
    }

    /// Returns the files of `context` that are neither part of the landscape nor rendered into it.
    pub(crate) fn additional_context(
        &self,
        context: &[InputFile],
        sources: &Sources,
    ) -> Vec<InputFile> {
        if context.is_empty() {
            return Vec::new();
        }
        // The objects of a job share one list of origins, so its address is a cheap memoisation key.
        let mut paths = HashSet::new();
        let mut jobs = HashSet::new();
        for input in self.old.iter().chain(&self.new) {
            let source = sources.get(input.file);
            let origins = source.rendered_from().filter(|origins| jobs.insert(origins.as_ptr()));
            paths.extend(origins.into_iter().flatten().map(|file| sources.get(*file).path()));
            paths.insert(source.path());
        }
        context
            .iter()
            .copied()
            .filter(|input| paths.insert(sources.get(input.file).path()))
            .collect()
    }

    /// Returns the manifests that are located in the absolute `path` or rendered from a file in it.
    pub(crate) fn files_in(&self, path: &Path, sources: &Sources) -> Vec<FileId> {
        let path = inputs::absolute_name(path);
        let is_inside =
            |file: &FileId| is_within(sources.get(*file).path(), path.trim_end_matches('/'));
        // Memoised by address, as in `additional_context`.
        let mut jobs = HashMap::new();
        let files = self.old.iter().chain(&self.new).map(|input| input.file);
        let selected = files.filter(|file| {
            let origins = sources.get(*file).rendered_from();
            is_inside(file)
                || origins.is_some_and(|origins| {
                    *jobs.entry(origins.as_ptr()).or_insert_with(|| origins.iter().any(is_inside))
                })
        });
        selected.collect()
    }
}

/// What has been loaded so far.
#[derive(Default)]
pub(crate) struct LoaderCache {
    /// Files by whether they belong to the newer revision, and by path.
    files: HashMap<(bool, String), Result<InputFile, SkipReason>>,
    /// Inventories by revision and directory.
    pub inventories: HashMap<(bool, String), Rc<SourceInventory>>,
    summaries: SummaryCache,
    pub helm_answers: Rc<HelmAnswers>,
    /// Whether the command runs no renderer.
    pub is_plain: bool,
    /// The paths that were read as plain manifests, and the targets of links among them.
    pub loaded_paths: BTreeSet<String>,
    /// The paths that were passed to a renderer.
    pub rendered_paths: BTreeSet<String>,
    /// The inputs of the jobs that lead to Gardener objects, and whether the newer revision uses each.
    pub object_inputs: HashMap<String, bool>,
    /// The plain manifests in which variables were substituted.
    pub substituted_paths: HashSet<String>,
    /// The files with inline objects, once the repository has been searched for them.
    pub inline_files: Option<InlineFiles>,
    /// The paths that Helm read as values, or a generator as parameters.
    pub values_paths: HashSet<String>,
    /// The paths that were read in order to follow a deployer.
    pub deployer_paths: HashSet<String>,
    /// The paths that a deployer passes over, with the reason.
    pub undeployed: BTreeMap<String, String>,
    pub outlines: HashMap<FileId, Rc<[DocumentOutline]>>,
    /// The ConfigMaps and Secrets that deployer objects refer to, and that were not found.
    pub missing_value_objects: HashSet<String>,
    /// For each input of a renderer, a kustomization or chart that it belongs to.
    pub consumers: HashMap<String, String>,
    /// The changed paths whose effect is unknown, with the reason.
    pub unchecked: HashMap<String, String>,
    /// The clusters that the configured sources deploy to.
    pub destinations: BTreeMap<String, DestinationUse>,
    pub listed_releases: ListedReleases,
    pub failures: Vec<SourceFailure>,
    /// Whether the base of the current landscape lacks objects because a source did not render.
    pub is_repair: bool,
    /// Rendered and substituted texts by path.
    generated: HashMap<String, Vec<InputFile>>,
    pub outputs: HashMap<OutputKey, Rc<str>>,
    /// The outputs that the base has, and that the change therefore does not affect.
    pub base_outputs: HashSet<OutputKey>,
    /// Set while an edit is being probed.
    pub probe: Option<ProbeMonitor>,
    /// Set while an edit is being previewed.
    pub preview: Option<PreviewMonitor>,
    /// Whether each destination is a landscape, because none are configured.
    pub is_discovering: bool,
    /// The name of the landscape that is being loaded.
    pub landscape: String,
    gaps: Vec<InputGap>,
    gap_positions: HashMap<String, usize>,
}

impl LoaderCache {
    /// Returns a cache with the parts that do not refer to [`Sources`].
    pub(crate) fn for_probes(&self) -> Self {
        Self {
            inventories: self.inventories.clone(),
            summaries: self.summaries.clone(),
            helm_answers: Rc::clone(&self.helm_answers),
            outputs: self.outputs.clone(),
            base_outputs: self.base_outputs.clone(),
            ..Self::default()
        }
    }

    pub(crate) fn forget_files(&mut self, is_outdated: &dyn Fn(&str) -> bool) {
        self.files.retain(|(_, path), _| !is_outdated(path));
    }
}

/// A destination with Gardener objects, as the configured sources have met it.
#[derive(Default)]
pub(crate) struct DestinationUse {
    /// A file that defines one of its Applications.
    pub file: String,
    pub is_selected: bool,
    /// The texts of its manifests.
    pub texts: Revisions<BTreeSet<String>>,
}

/// Identifies the output of a job in any revision.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct OutputKey {
    fingerprint: String,
    /// The inputs that differ from those of the base, each with a hash of its contents.
    changed_inputs: Vec<(String, u64)>,
}

/// The tree of the head or of the base, or one that a deployer reads in its place.
#[derive(Clone, Copy)]
pub(crate) struct Revision<'a> {
    pub tree: &'a FileTree,
    pub is_head: bool,
}

impl Revision<'_> {
    pub(crate) fn side(self) -> Side {
        if self.is_head { Side::New } else { Side::Old }
    }
}

pub(crate) struct ManifestLoader<'a> {
    pub head: &'a FileTree,
    pub base: Option<&'a FileTree>,
    pub sources: &'a mut Sources,
    /// The directory that displayed file names are relative to.
    pub display_root: &'a Path,
    pub exclude: &'a Gitignore,
    /// Paths to skip in addition to `exclude`.
    pub ignored: Vec<String>,
    pub options: RenderOptions,
    pub cache: LoaderCache,
}

impl<'a> ManifestLoader<'a> {
    pub(crate) fn head_revision(&self) -> Revision<'a> {
        Revision { tree: self.head, is_head: true }
    }

    pub(crate) fn base_revision(&self) -> Option<Revision<'a>> {
        self.base.map(|tree| Revision { tree, is_head: false })
    }

    /// Returns the head, followed by the base if there is one.
    pub(crate) fn revisions(&self) -> Vec<Revision<'a>> {
        std::iter::once(self.head_revision()).chain(self.base_revision()).collect()
    }

    /// The base knows which branch the change is for.
    pub(crate) fn origin(&self) -> &'a Origin {
        &self.base.unwrap_or(self.head).origin
    }

    /// Returns the head or the base itself, even if a deployer reads another tree in its place.
    fn unpin(&self, revision: Revision<'_>) -> Revision<'a> {
        let base = self.base_revision().filter(|_| !revision.is_head);
        base.unwrap_or(self.head_revision())
    }

    fn is_pinned(&self, revision: Revision<'_>) -> bool {
        !std::ptr::eq(revision.tree, self.unpin(revision).tree)
    }

    /// Without a base revision, every file counts as changed.
    pub(crate) fn is_changed(&self, path: &str) -> bool {
        self.base.is_none_or(|base| !base.is_unchanged(self.head, path))
    }

    pub(crate) fn is_excluded(&self, path: &str) -> bool {
        split_path(path).1 == NAME
            || self.ignored.iter().any(|ignored| is_within(path, ignored))
            || !self.exclude.is_empty()
                && matches_patterns(self.exclude, &self.head.root.join(path))
    }

    pub(crate) fn helm(&self) -> Option<HelmQueries<'_>> {
        let queries = HelmQueries { options: &self.options, answers: &self.cache.helm_answers };
        (!self.cache.is_plain).then_some(queries)
    }

    pub(crate) fn inventory(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
    ) -> Rc<SourceInventory> {
        let key = (revision.is_head, directory.to_owned());
        if let Some(inventory) = self.cache.inventories.get(&key) {
            return Rc::clone(inventory);
        }
        let mut summaries = std::mem::take(&mut self.cache.summaries);
        let is_excluded = |path: &str| self.is_excluded(path);
        let inventory = Rc::new(SourceInventory::scan(
            revision.tree,
            self.origin(),
            directory,
            &is_excluded,
            &mut summaries,
            self.helm(),
        ));
        self.cache.summaries = summaries;
        self.cache.inventories.insert(key, Rc::clone(&inventory));
        inventory
    }

    pub(crate) fn display_name(&self, path: &str) -> String {
        self.display_name_in(self.head_revision(), path)
    }

    fn display_name_in(&self, Revision { tree, is_head }: Revision<'_>, path: &str) -> String {
        let name = inputs::format_path(&relative_path(self.display_root, &tree.root.join(path)));
        match tree.label.as_ref().filter(|_| !is_head) {
            Some(label) => format!("{label}:{name}"),
            None => name,
        }
    }

    /// Returns an empty source. Both revisions use the same root, so that their files pair up.
    fn empty_source(&self, name: String, path: &str) -> Source {
        let root = &self.head.root;
        Source::new(name, "")
            .at(inputs::absolute_name(&root.join(path)))
            .below(Some(inputs::absolute_name(root)))
            .found(true)
    }

    pub(crate) fn read(
        &mut self,
        revision: Revision<'_>,
        path: &str,
        is_named: bool,
    ) -> Result<InputFile, SkipReason> {
        if self.is_pinned(revision) {
            return self.read_pinned(revision.tree, path);
        }
        let revision =
            if revision.is_head || self.is_changed(path) { revision } else { self.head_revision() };
        let key = (revision.is_head, path.to_owned());
        if let Some(cached) = self.cache.files.get(&key) {
            return cached.clone();
        }
        let source = self.empty_source(self.display_name_in(revision, path), path).found(!is_named);
        let input = revision
            .tree
            .read(path)
            .map(|bytes| inputs::add_source(bytes, |text| source.with_text(text), self.sources));
        if let Ok(InputFile { file, .. }) = input
            && self.base.is_some()
            && self.is_changed(path)
        {
            let other = self.cache.files.get(&(!revision.is_head, path.to_owned()));
            let other = other.and_then(|other| Some(other.as_ref().ok()?.file));
            if revision.is_head {
                self.sources.record_change(other, Some(file));
            } else {
                self.sources.record_change(Some(file), other);
            }
        }
        self.cache.files.insert(key, input.clone());
        input
    }

    /// Reads a file of a third revision. It is no part of the change, even if the path is.
    fn read_pinned(&mut self, tree: &FileTree, path: &str) -> Result<InputFile, SkipReason> {
        if !self.is_changed(path) && tree.is_unchanged(self.head, path) {
            return self.read(self.head_revision(), path, false);
        }
        tree.read(path)?;
        let name = self.display_name_in(Revision { tree, is_head: false }, path);
        let source = self.empty_source(name, path).with_text(tree.read_lossy(path));
        Ok(self.add_generated(source.rendered(Arc::new([]))))
    }

    /// Reads a file that the command cannot do without.
    pub(crate) fn read_required(
        &mut self,
        revision: Revision<'_>,
        path: &str,
        is_named: bool,
    ) -> CliResult<InputFile> {
        self.read(revision, path, is_named).map_err(|reason| {
            CliError::operation(RenderError::Unavailable(path.to_owned(), reason))
        })
    }

    /// Reads a manifest, or records why it was skipped.
    pub(crate) fn read_or_skip(&mut self, revision: Revision<'_>, path: &str) -> Option<InputFile> {
        if !self.is_pinned(revision) {
            let paths = [path, revision.tree.real_path(path)];
            self.cache.loaded_paths.extend(paths.map(str::to_owned));
        }
        match self.read(revision, path, false) {
            Ok(input) => (!is_baseline(self.sources.get(input.file).text())).then_some(input),
            Err(reason) => {
                let problem = format!("was skipped: {reason}");
                let is_changed = self.is_changed(path);
                self.add_gap_with_code(path, SKIPPED, &problem, reason.help(), is_changed);
                None
            }
        }
    }

    /// Records that `path` was not rendered.
    pub(crate) fn add_gap(
        &mut self,
        path: &str,
        problem: &str,
        help: &str,
        is_blocking: bool,
    ) -> &mut InputGap {
        self.add_gap_with_code(path, UNRENDERED, problem, help, is_blocking)
    }

    /// Records a gap. Each path has at most one, and a blocking one replaces any other.
    pub(crate) fn add_gap_with_code(
        &mut self,
        path: &str,
        code: &'static str,
        problem: &str,
        help: &str,
        is_blocking: bool,
    ) -> &mut InputGap {
        let next = self.cache.gaps.len();
        let position = *self.cache.gap_positions.entry(path.to_owned()).or_insert(next);
        if position == next {
            self.add_note(path, code, String::new(), "");
        }
        let name = self.display_name(path);
        let gap = &mut self.cache.gaps[position];
        let effect = if is_blocking { GapEffect::Blocking } else { GapEffect::MayHideUsers };
        if effect > gap.effect {
            gap.code = code;
            gap.effect = effect;
            gap.is_template = false;
            gap.message = format!("{name} {problem}");
            gap.help = match code {
                NOT_APPLIED => help.to_owned(),
                _ => format!("{help}. To ignore this file, add it to `exclude` in {NAME}"),
            };
            if is_blocking {
                self.cache.unchecked.insert(path.to_owned(), problem.to_owned());
            }
        }
        gap
    }

    /// Records a remark about `path` that does not affect the verdict.
    pub(crate) fn add_note(&mut self, path: &str, code: &'static str, message: String, help: &str) {
        self.add_note_at(path, 1, code, message, help);
    }

    /// Like `add_note`, for a line. The file is not quoted, because it may hold secrets.
    pub(crate) fn add_note_at(
        &mut self,
        path: &str,
        line: usize,
        code: &'static str,
        message: String,
        help: &str,
    ) {
        let source = self.empty_source(self.display_name(path), path);
        let source = source.with_text("\n".repeat(line - 1));
        self.cache.gaps.push(InputGap::note(self.sources.add(source), line, code, message, help));
    }

    /// Records an edit whose effect is unknown. It rules out a green verdict, but does not fail.
    pub(crate) fn note_unreached(
        &mut self,
        path: &str,
        line: usize,
        code: &'static str,
        problem: &str,
        help: &str,
    ) {
        let message = format!("{} {problem}", self.display_name(path));
        self.add_note_at(path, line, code, message, help);
        self.cache.unchecked.entry(path.to_owned()).or_insert_with(|| problem.to_owned());
    }

    pub(crate) fn has_gaps(&self) -> bool {
        !self.cache.gap_positions.is_empty()
    }

    pub(crate) fn take_gaps(&mut self) -> Vec<InputGap> {
        self.cache.gap_positions.clear();
        std::mem::take(&mut self.cache.gaps)
    }

    /// Records that a source which is not a job cannot be loaded.
    pub(crate) fn add_failure(&mut self, revision: Revision<'_>, path: &str, error: RenderError) {
        self.cache.failures.push(SourceFailure {
            fingerprint: path.to_owned(),
            file: path.to_owned(),
            is_head: revision.is_head,
            is_changed: !matches!(error, RenderError::Missing(_)),
            error,
        });
    }

    pub(crate) fn substitute(&mut self, input: InputFile, variables: &Variables) -> InputFile {
        let source = self.sources.get(input.file);
        if input.fault.is_some() || !source.text().contains("${") {
            return input;
        }
        let path = self.head.relative_path(Path::new(source.path()));
        self.cache.substituted_paths.extend(path);
        self.replace_text(input, variables.substitute(source.text()))
    }

    /// Returns a manifest as a deployer modifies it.
    pub(crate) fn replace_text(&mut self, input: InputFile, text: String) -> InputFile {
        let source = self.sources.get(input.file).with_text(text);
        self.add_generated(match source.rendered_from() {
            Some(_) => source,
            None => source.rendered(Arc::new([])),
        })
    }

    /// Appends the manifests that are embedded in other objects.
    pub(crate) fn add_embedded(&mut self, manifests: &mut Vec<InputFile>) {
        let mut seen = HashSet::new();
        for wrapper in manifests.clone() {
            for source in extract_manifests(wrapper, self.sources) {
                let input = self.add_generated(source);
                if seen.insert(input.file) {
                    manifests.push(input);
                }
            }
        }
    }

    pub(crate) fn load_plain(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
        skipped: &HashSet<String>,
    ) -> Vec<InputFile> {
        let mut paths = revision.tree.manifests_in(directory);
        paths.retain(|path| !skipped.contains(*path) && !self.is_excluded(path));
        paths.into_iter().filter_map(|path| self.read_or_skip(revision, path)).collect()
    }

    pub(crate) fn render_kustomization(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
    ) -> Vec<InputFile> {
        let job = RenderJob::kustomize(revision.tree, directory, BTreeMap::new(), &self.options);
        self.render(revision, job)
    }

    /// Runs a renderer, or records why it failed. Each object becomes a source of its own, so that
    /// both revisions share the objects that did not change.
    pub(crate) fn render(&mut self, revision: Revision<'_>, mut job: RenderJob) -> Vec<InputFile> {
        let Revision { tree, is_head } = revision;
        let mut paths: Vec<String> = job.inputs.iter().map(|input| input.path.clone()).collect();
        let is_pinned = self.is_pinned(revision);
        for path in paths.iter().filter(|_| !is_pinned) {
            for path in [path.as_str(), tree.real_path(path)] {
                self.cache.rendered_paths.insert(path.to_owned());
                self.cache.consumers.insert(path.to_owned(), job.target.clone());
            }
        }
        if job.renderer == Renderer::Helm {
            let defaults = join_path(&job.target, "values.yaml");
            let values = job.values_files.iter().cloned().chain(defaults);
            self.cache.values_paths.extend(values);
        }
        if self.cache.preview.as_mut().is_some_and(|preview| !preview.admit_job(&job)) {
            return Vec::new();
        }
        // Archives that git ignores are in neither revision, and so count as unchanged.
        let is_changed = !is_pinned && paths.iter().any(|path| self.is_changed(path));
        let key = self.identify_output(tree, &job);
        let cached = self.cache.outputs.get(&key).filter(|_| job.problem.is_none()).cloned();
        if self.cache.probe.as_mut().is_some_and(|probe| !probe.admit_job(cached.is_some())) {
            return Vec::new();
        }
        let output = match cached.map_or_else(|| job.run(tree, &self.options).map(Rc::from), Ok) {
            Ok(output) => output,
            Err(error) => {
                self.cache.failures.push(SourceFailure {
                    fingerprint: key.fingerprint,
                    is_head,
                    is_changed: is_changed
                        || job.definitions.iter().any(|path| self.has_changed_data(path)),
                    file: job.entry_file,
                    error,
                });
                return Vec::new();
            }
        };
        if !is_head {
            self.cache.base_outputs.insert(key.clone());
        }
        self.cache.outputs.insert(key, Rc::clone(&output));
        if let Some(probe) = self.cache.probe.as_mut() {
            if is_head {
                probe.observe(&job.target, &output);
            }
        } else if self.base.is_some()
            && !is_pinned
            && (output.contains(GROUP) || self.inventory(revision, "").is_needed(&job.target))
        {
            for path in paths.iter().flat_map(|path| [path, tree.real_path(path)]) {
                *self.cache.object_inputs.entry(path.to_owned()).or_default() |= is_head;
            }
        }
        paths.retain(|path| is_manifest_name(path) || path.ends_with(".tpl"));
        let files = self.read_origins(revision, &job, &paths);
        let landscape = Some(&self.cache.landscape).filter(|name| !name.is_empty());
        let suffix = landscape.map(|name| format!("@{name}")).unwrap_or_default();
        let is_helm = job.renderer == Renderer::Helm;
        let name_suffix = if is_helm { &suffix } else { "" };
        // Clusters share a build, but each traces its values to its own deployer objects.
        let path_suffix = if is_helm || !job.definitions.is_empty() { &suffix } else { "" };
        let target = self.display_name_in(revision, &job.target);
        let mut manifests = Vec::new();
        for mut text in split_documents(&output) {
            if let Some(namespace) = &job.namespace {
                text = with_default_namespace(&text, namespace);
            }
            let object = object_label(&text);
            let name = format!("{path_suffix}#{}", object.replace('/', "_"));
            let path = join_path(&job.target, &name).unwrap_or_default();
            let mut source =
                self.empty_source(format!("{target}{name_suffix}#{object}"), &path).with_text(text);
            source.is_confidential = job.has_secret_values;
            manifests.push(self.add_generated(source.rendered(Arc::clone(&files))));
        }
        manifests
    }

    fn identify_output(&self, tree: &FileTree, job: &RenderJob) -> OutputKey {
        let paths = job.inputs.iter().map(|input| &input.path);
        let unedited = self.cache.preview.as_ref().map(|preview| &*preview.unedited);
        let reference = self.base.or(unedited).unwrap_or(self.head);
        let changed = paths
            .filter(|path| !std::ptr::eq(reference, tree) && !reference.is_unchanged(tree, path));
        let hash = |path: &String| {
            let mut hasher = DefaultHasher::new();
            tree.read(path).ok().hash(&mut hasher);
            (path.clone(), hasher.finish())
        };
        OutputKey { fingerprint: job.fingerprint(), changed_inputs: changed.map(hash).collect() }
    }

    /// Reads the files that rendered values can be traced to, starting with the job's entry file.
    fn read_origins(
        &mut self,
        revision: Revision<'_>,
        job: &RenderJob,
        inputs: &[String],
    ) -> Arc<[FileId]> {
        let entry = Some(&job.entry_file).filter(|path| revision.tree.contains(path));
        let mut seen = HashSet::new();
        let has_secrets = job.may_hold_secrets(revision.tree);
        let paths = entry.into_iter().chain(&job.definitions).chain(inputs);
        let mut files = Vec::new();
        for path in paths.filter(|path| seen.insert(*path)) {
            let revision =
                if job.definitions.contains(path) { self.unpin(revision) } else { revision };
            let Ok(InputFile { file, .. }) = self.read(revision, path, false) else {
                continue;
            };
            let source = self.sources.get(file);
            if !source.is_confidential
                && (has_secrets
                    || job.definitions.contains(path) && may_hold_secrets(source.text()))
                && (job.renderer == Renderer::Helm || !contains_gardener_objects(source.text()))
            {
                let mut source = source.clone();
                source.is_confidential = true;
                self.sources.reuse(file, source);
            }
            files.push(file);
        }
        files.into()
    }

    fn add_generated(&mut self, source: Source) -> InputFile {
        let versions = self.cache.generated.entry(source.path().to_owned()).or_default();
        if let Some(input) =
            versions.iter().find(|input| self.sources.get(input.file).text() == source.text())
        {
            return *input;
        }
        let input = InputFile { file: self.sources.add(source), fault: None };
        versions.push(input);
        input
    }
}
