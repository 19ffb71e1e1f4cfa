//! Reads and renders the sources of a landscape. Text that two revisions share is loaded once.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use ignore::gitignore::Gitignore;

use crate::analysis::embedded::extract_manifests;
use crate::analysis::landscape::InputFile;
use crate::base::config::baseline::is_baseline;
use crate::base::config::file::{LandscapeConfig, ManifestSource, NAME};
use crate::base::source::{FileId, GapEffect, InputGap, Source, Sources};
use crate::cli::inputs;
use crate::cli::landscapes::error::{RenderError, SourceError};
use crate::cli::landscapes::inventory::{SourceInventory, names_gardener_kind, top_level_value};
use crate::cli::landscapes::render::{RenderJob, RenderOptions, Renderer, resolve_path};
use crate::cli::landscapes::variables::substitute_variables;
use crate::cli::paths::matches_patterns;
use crate::cli::repository::{FileTree, SkipReason, is_manifest_name, is_within, split_path};
use crate::cli::settings::relative_path;

pub(super) const UNRENDERED: &str = "input/not-rendered";
pub(super) const SKIPPED: &str = "input/not-read";

/// The manifests of one landscape. A file that did not change has the same ID in both revisions.
#[derive(Default)]
pub(in crate::cli) struct LandscapeManifests {
    /// `None` if no landscapes are configured.
    pub config: Option<LandscapeConfig>,
    pub old: Vec<InputFile>,
    pub new: Vec<InputFile>,
    pub gaps: Vec<InputGap>,
    /// Whether Flux applies the manifests, which implies its apply mode.
    pub uses_flux: bool,
}

impl LandscapeManifests {
    pub fn name(&self) -> Option<&str> {
        self.config.as_ref().map(|config| config.name.as_str())
    }

    /// Returns the files of `context` that are neither part of the landscape nor rendered into it.
    pub fn additional_context(&self, context: &[InputFile], sources: &Sources) -> Vec<InputFile> {
        if context.is_empty() {
            return Vec::new();
        }
        let (mut paths, mut jobs) = (HashSet::new(), HashSet::new());
        for input in self.old.iter().chain(&self.new) {
            let source = sources.get(input.file);
            let origins = source
                .rendered_from()
                .filter(|origins| jobs.insert(origins.as_ptr()));
            paths.extend(
                origins
                    .into_iter()
                    .flatten()
                    .map(|file| sources.get(*file).path()),
            );
            paths.insert(source.path());
        }
        context
            .iter()
            .copied()
            .filter(|input| paths.insert(sources.get(input.file).path()))
            .collect()
    }

    /// Returns the manifests that are located in the absolute `path` or rendered from a file in it.
    pub fn files_in(&self, path: &Path, sources: &Sources) -> Vec<FileId> {
        let path = inputs::absolute_name(path);
        let is_inside =
            |file: &FileId| is_within(sources.get(*file).path(), path.trim_end_matches('/'));
        let mut jobs = HashMap::new();
        let files = self.old.iter().chain(&self.new).map(|input| input.file);
        let selected = files.filter(|file| {
            let origins = sources.get(*file).rendered_from();
            is_inside(file)
                || origins.is_some_and(|origins| {
                    *jobs
                        .entry(origins.as_ptr())
                        .or_insert_with(|| origins.iter().any(is_inside))
                })
        });
        selected.collect()
    }
}

/// What has been loaded so far.
#[derive(Default)]
pub(super) struct LoaderCache {
    /// Files by whether they belong to the newer revision, and by path.
    files: HashMap<(bool, String), Result<InputFile, SkipReason>>,
    /// The paths that were read as plain manifests, and the targets of links among them.
    pub loaded_paths: HashSet<String>,
    /// The paths that were passed to a renderer.
    pub rendered_paths: HashSet<String>,
    /// Rendered and substituted texts by path.
    generated: HashMap<String, Vec<InputFile>>,
    /// The jobs that ran on the newer revision, with their landscape and output.
    jobs: Vec<(RenderJob, String, Vec<InputFile>)>,
    gaps: Vec<InputGap>,
    gap_positions: HashMap<String, usize>,
}

pub(super) struct ManifestLoader<'a> {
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
    pub fn trees(&self) -> Vec<&'a FileTree> {
        std::iter::once(self.head).chain(self.base).collect()
    }

    pub fn is_head(&self, tree: &FileTree) -> bool {
        std::ptr::eq(tree, self.head)
    }

    /// Without a base revision, every file counts as changed.
    pub fn is_changed(&self, path: &str) -> bool {
        self.base
            .is_none_or(|base| !base.is_unchanged(self.head, path))
    }

    pub fn is_excluded(&self, path: &str) -> bool {
        split_path(path).1 == NAME
            || self.ignored.iter().any(|ignored| is_within(path, ignored))
            || !self.exclude.is_empty()
                && matches_patterns(self.exclude, &self.head.root.join(path))
    }

    pub fn inventory(&self, tree: &FileTree, directory: &str) -> SourceInventory {
        SourceInventory::scan(tree, directory, &|path| self.is_excluded(path))
    }

    fn display_name(&self, tree: &FileTree, path: &str) -> String {
        let name = inputs::name(&relative_path(self.display_root, &tree.root.join(path)));
        match tree.label.as_ref().filter(|_| !self.is_head(tree)) {
            Some(revision) => format!("{revision}:{name}"),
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

    pub fn read(
        &mut self,
        tree: &FileTree,
        path: &str,
        is_named: bool,
    ) -> Result<InputFile, SkipReason> {
        let is_head = self.is_head(tree) || !self.is_changed(path);
        let key = (is_head, path.to_owned());
        if let Some(cached) = self.cache.files.get(&key) {
            return cached.clone();
        }
        let tree = if is_head { self.head } else { tree };
        let source = self
            .empty_source(self.display_name(tree, path), path)
            .found(!is_named);
        let input = tree
            .read(path)
            .map(|bytes| inputs::add_source(bytes, |text| source.with_text(text), self.sources));
        self.cache.files.insert(key, input.clone());
        input
    }

    /// Reads a manifest, or records why it was skipped.
    pub fn read_or_skip(&mut self, tree: &FileTree, path: &str) -> Option<InputFile> {
        self.cache
            .loaded_paths
            .extend([path, tree.real_path(path)].map(str::to_owned));
        match self.read(tree, path, false) {
            Ok(input) => (!is_baseline(self.sources.get(input.file).text())).then_some(input),
            Err(reason) => {
                let is_changed = self.is_changed(path);
                self.add_gap(
                    path,
                    SKIPPED,
                    &format!("was skipped: {reason}"),
                    reason.help(),
                )
                .block_if(is_changed);
                None
            }
        }
    }

    /// Records a non-blocking gap, unless `path` already has one.
    pub fn add_gap(
        &mut self,
        path: &str,
        code: &'static str,
        problem: &str,
        help: &str,
    ) -> &mut InputGap {
        let next = self.cache.gaps.len();
        let position = *self
            .cache
            .gap_positions
            .entry(path.to_owned())
            .or_insert(next);
        if position == next {
            let name = self.display_name(self.head, path);
            let source = self.empty_source(name.clone(), path);
            self.cache.gaps.push(InputGap {
                file: self.sources.add(source),
                code,
                message: format!("{name} {problem}"),
                help: format!("{help}. To ignore this file, add it to `exclude` in {NAME}"),
                effect: GapEffect::MayHideUsers,
                is_repeated: false,
                unreliable_paths: Vec::new(),
            });
        }
        &mut self.cache.gaps[position]
    }

    /// Records a remark about `path` that does not affect the verdict.
    pub fn add_note(&mut self, path: &str, code: &'static str, message: String, help: &str) {
        let source = self.empty_source(self.display_name(self.head, path), path);
        self.cache.gaps.push(InputGap {
            file: self.sources.add(source),
            code,
            message,
            help: help.to_owned(),
            effect: GapEffect::Note,
            is_repeated: false,
            unreliable_paths: Vec::new(),
        });
    }

    pub fn take_gaps(&mut self) -> Vec<InputGap> {
        self.cache.gap_positions.clear();
        std::mem::take(&mut self.cache.gaps)
    }

    /// Loads a configured landscape. `directory` contains the configuration file. With
    /// `allow_missing`, a source that does not exist in this revision is empty.
    pub fn load_landscape(
        &mut self,
        tree: &FileTree,
        directory: &str,
        landscape: &LandscapeConfig,
        allow_missing: bool,
    ) -> Result<Vec<InputFile>, SourceError> {
        let mut manifests = Vec::new();
        for source in &landscape.sources {
            match self.load_source(tree, directory, source, &landscape.name) {
                Ok(inputs) => manifests.extend(inputs),
                Err(RenderError::Missing(_)) if allow_missing => {}
                Err(error) => {
                    return Err(source_error(
                        format!("landscape `{}`", landscape.name),
                        tree,
                        error,
                    ));
                }
            }
        }
        let mut seen = HashSet::new();
        manifests.retain(|input| seen.insert(input.file));
        if let Some(variables) = &landscape.variables {
            for input in manifests.iter_mut().filter(|input| input.fault.is_none()) {
                let source = self.sources.get(input.file);
                if source.text().contains("${") {
                    let substituted =
                        source.with_text(substitute_variables(source.text(), variables));
                    *input = self.add_generated(match substituted.rendered_from() {
                        Some(_) => substituted,
                        None => substituted.rendered(Arc::new([])),
                    });
                }
            }
        }
        self.add_embedded(&mut manifests);
        Ok(manifests)
    }

    /// Appends the manifests that are embedded in other objects.
    pub fn add_embedded(&mut self, manifests: &mut Vec<InputFile>) {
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

    fn load_source(
        &mut self,
        tree: &FileTree,
        directory: &str,
        source: &ManifestSource,
        landscape: &str,
    ) -> Result<Vec<InputFile>, RenderError> {
        let job = match source {
            ManifestSource::Helm(release) => RenderJob::helm(tree, directory, release)?,
            ManifestSource::Kustomize(path) => {
                RenderJob::kustomize(tree, resolve_path(directory, path)?, &self.options)?
            }
            ManifestSource::Path(path) | ManifestSource::Flux(path) => {
                let path = resolve_path(directory, path)?;
                // git has no empty directories, so deleting the last manifest removes the source.
                if self
                    .trees()
                    .iter()
                    .all(|tree| tree.files_in(&path).is_empty())
                {
                    return Err(RenderError::Missing(path));
                }
                let fragments = self.inventory(tree, &path).fragments;
                return Ok(self.load_plain(tree, &path, &fragments));
            }
        };
        self.render(tree, job, landscape)
    }

    fn load_plain(
        &mut self,
        tree: &FileTree,
        directory: &str,
        skipped: &HashSet<String>,
    ) -> Vec<InputFile> {
        let mut paths = tree.manifests_in(directory);
        paths.retain(|path| !skipped.contains(*path) && !self.is_excluded(path));
        paths
            .into_iter()
            .filter_map(|path| self.read_or_skip(tree, path))
            .collect()
    }

    /// Builds each kustomization in `directory` that no other includes, and reads the other files.
    pub fn discover(
        &mut self,
        tree: &FileTree,
        directory: &str,
    ) -> Result<Vec<InputFile>, SourceError> {
        let SourceInventory {
            mut kustomizations,
            incomplete_kustomizations,
            mut fragments,
            ..
        } = self.inventory(tree, directory);
        for kustomization in incomplete_kustomizations {
            match RenderJob::kustomize(tree, kustomization.directory().to_owned(), &self.options) {
                Ok(_) => kustomizations.push(kustomization),
                Err(error) => {
                    let is_changed = kustomization.fragments().any(|path| self.is_changed(path));
                    let problem = format!("was not built: {error}");
                    self.add_gap(
                        &kustomization.file,
                        UNRENDERED,
                        &problem,
                        "add the referenced files to the repository",
                    )
                    .block_if(is_changed);
                }
            }
        }
        let mut manifests = Vec::new();
        for kustomization in kustomizations {
            let job =
                RenderJob::kustomize(tree, kustomization.directory().to_owned(), &self.options);
            let rendered = job.and_then(|job| self.render(tree, job, ""));
            manifests
                .extend(rendered.map_err(|error| source_error(kustomization.file, tree, error))?);
            fragments.extend(kustomization.inputs);
        }
        // A file that was dropped from a kustomization is no longer deployed, even if it still exists.
        if let Some(base) = self.base.filter(|_| self.is_head(tree)) {
            let previous = self.inventory(base, directory).kustomizations.into_iter();
            fragments.extend(
                previous
                    .filter(|root| tree.contains(&root.file))
                    .flat_map(|root| root.inputs),
            );
        }
        manifests.extend(self.load_plain(tree, directory, &fragments));
        self.add_embedded(&mut manifests);
        Ok(manifests)
    }

    /// Runs a renderer. Each object becomes a source of its own, so that both revisions share the
    /// objects that did not change.
    fn render(
        &mut self,
        tree: &FileTree,
        job: RenderJob,
        landscape: &str,
    ) -> Result<Vec<InputFile>, RenderError> {
        let cached = self
            .cache
            .jobs
            .iter()
            .find(|(known, name, _)| *known == job && name == landscape);
        if let Some((.., manifests)) = cached
            && (self.is_head(tree) || !job.inputs.iter().any(|input| self.is_changed(&input.path)))
        {
            return Ok(manifests.clone());
        }
        let output = job.run(tree, &self.options)?;
        let mut paths = vec![&job.entry_file];
        for input in &job.inputs {
            self.cache
                .rendered_paths
                .extend([input.path.clone(), tree.real_path(&input.path).to_owned()]);
            if input.path != job.entry_file
                && (is_manifest_name(&input.path) || input.path.ends_with(".tpl"))
            {
                paths.push(&input.path);
            }
        }
        let files: Arc<[FileId]> = paths
            .into_iter()
            .filter_map(|path| Some(self.read(tree, path, false).ok()?.file))
            .collect();
        if job.may_hold_secrets(tree) {
            for file in files.iter() {
                let mut source = self.sources.get(*file).clone();
                source.is_confidential =
                    !names_gardener_kind(source.text()) || job.renderer == Renderer::Helm;
                self.sources.reuse(*file, source);
            }
        }
        let suffix = match job.renderer {
            Renderer::Helm => format!("@{landscape}"),
            Renderer::Kustomize => String::new(),
        };
        let (target, mut manifests) = (self.display_name(tree, &job.target), Vec::new());
        for document in output
            .strip_prefix("---\n")
            .unwrap_or(&output)
            .split("\n---\n")
            .filter(|text| !text.trim().is_empty())
        {
            let object = format!("{suffix}#{}", object_label(document));
            let path = resolve_path(&job.target, &object.replace('/', "_"))?;
            let text = format!("{}\n", document.strip_suffix('\n').unwrap_or(document));
            let source = self
                .empty_source(format!("{target}{object}"), &path)
                .with_text(text);
            manifests.push(self.add_generated(source.rendered(Arc::clone(&files))));
        }
        if self.is_head(tree) {
            self.cache
                .jobs
                .push((job, landscape.to_owned(), manifests.clone()));
        }
        Ok(manifests)
    }

    fn add_generated(&mut self, source: Source) -> InputFile {
        let known = self
            .cache
            .generated
            .entry(source.path().to_owned())
            .or_default();
        if let Some(input) = known
            .iter()
            .find(|input| self.sources.get(input.file).text() == source.text())
        {
            return *input;
        }
        let input = InputFile {
            file: self.sources.add(source),
            fault: None,
        };
        known.push(input);
        input
    }
}

fn source_error(mut source: String, tree: &FileTree, error: RenderError) -> SourceError {
    source.extend(tree.label.iter().map(|revision| format!(" at {revision}")));
    SourceError { source, error }
}

/// Returns `Kind/namespace/name` for a rendered document, as far as its text shows them.
fn object_label(document: &str) -> String {
    let metadata = document
        .split_once("\nmetadata:")
        .map_or("", |(_, rest)| rest);
    let block = metadata
        .lines()
        .skip(1)
        .take_while(|line| line.is_empty() || line.starts_with(' '));
    let flow = metadata
        .lines()
        .take(1)
        .flat_map(|line| line.split(['{', ',', '}']))
        .map(str::trim);
    let fields: Vec<&str> = block
        .filter_map(|line| line.strip_prefix("  "))
        .chain(flow)
        .collect();
    let field = |key| fields.iter().find_map(|line| top_level_value(line, key));
    let parts: Vec<&str> = [
        top_level_value(document, "kind"),
        field("namespace"),
        field("name"),
    ]
    .into_iter()
    .flatten()
    .collect();
    parts.join("/").replace(
        |character: char| !character.is_alphanumeric() && !"/.-".contains(character),
        "_",
    )
}
