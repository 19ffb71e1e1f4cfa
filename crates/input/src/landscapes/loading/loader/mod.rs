//! Reads and renders the sources of a landscape. Text that two revisions share is loaded once.

pub(crate) mod cache;
mod damaged_deployers;
mod encrypted_objects;
mod gaps;
mod helm_checks;
mod helm_features;
mod jobs;
mod references;
mod renderings;
mod repetition;

use std::collections::{BTreeSet, HashSet};
use std::path::Path;
use std::sync::Arc;

use cpcap_analysis::embedded::extract_manifests;
use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::baseline::is_baseline;
use cpcap_base::config::file::NAME;
use cpcap_base::coverage::GapCode;
pub(crate) use cpcap_base::coverage::UNRENDERED;
use cpcap_base::revisions::Side;
use cpcap_base::source::{Source, Sources};
use cpcap_host::paths::matches_patterns;
use cpcap_host::{CliError, CliResult};
use ignore::gitignore::Gitignore;
use serde_json::Value;

use crate::inputs;
use crate::landscapes::deployers::{
    DeployerKind, ObjectReference, is_source_object, list_implied_objects,
};
use crate::landscapes::error::RenderError;
use crate::landscapes::files::content::{ObjectIdentity, object_identities, parse_documents};
use crate::landscapes::files::outline::DocumentOutline;
use crate::landscapes::loading::loader::cache::LoaderCache;
use crate::landscapes::rendering::queries::RenderQueries;
use crate::landscapes::rendering::render::RenderOptions;
use crate::landscapes::rendering::variables::Variables;
use crate::landscapes::scanning::inventory::{Scanner, SourceInventory};
use crate::repository::{FileTree, Origin, SkipReason, is_manifest_name, is_within, split_path};
use crate::settings::relative_path;

pub(crate) const SKIPPED: GapCode = GapCode::remark("input/not-read");

/// The tree of the head or of the base, or one that a deployer reads in its place.
#[derive(Clone, Copy)]
pub(crate) struct Revision<'a> {
    pub tree: &'a FileTree,
    pub is_head: bool,
}

impl<'a> Revision<'a> {
    /// The prefix of displayed file names. The head has none.
    fn label(self) -> Option<&'a str> {
        if self.is_head { None } else { self.tree.label.as_deref() }
    }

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
        match self.base_revision() {
            Some(base) if !revision.is_head => base,
            _ => self.head_revision(),
        }
    }

    fn is_pinned(&self, revision: Revision<'_>) -> bool {
        !std::ptr::eq(revision.tree, self.unpin(revision).tree)
    }

    /// Without a base revision, the selected files count as changed.
    pub(crate) fn is_changed(&self, path: &str) -> bool {
        match self.base {
            Some(base) => !base.is_unchanged(self.head, path),
            None => self.cache.selection.contains(path),
        }
    }

    /// Whether the answer depends on every Shoot and project, so that unread ones are gaps.
    pub(crate) fn needs_users(&self) -> bool {
        self.base.is_some() || self.cache.selection.needs_users
    }

    pub(crate) fn is_excluded(&self, path: &str) -> bool {
        split_path(path).1 == NAME
            || self.ignored.iter().any(|ignored| is_within(path, ignored))
            || !self.exclude.is_empty()
                && matches_patterns(self.exclude, &self.head.root.join(path))
    }

    pub(crate) fn renderer(&self) -> Option<RenderQueries<'_>> {
        let queries = RenderQueries { options: &self.options, answers: &self.cache.answers };
        (!self.cache.is_plain).then_some(queries)
    }

    pub(crate) fn inventory(
        &mut self,
        revision: Revision<'_>,
        directory: &str,
    ) -> Arc<SourceInventory> {
        let key = (revision.is_head, directory.to_owned());
        if let Some(inventory) = self.cache.inventories.get(&key) {
            return Arc::clone(inventory);
        }
        // Each revision is rendered where it differs from the other, so both are scanned at once.
        let revisions = self.revisions();
        let trees: Vec<&FileTree> = revisions.iter().map(|revision| revision.tree).collect();
        let mut summaries = std::mem::take(&mut self.cache.summaries);
        let scanner = Scanner {
            origin: self.origin(),
            renderer: self.renderer(),
            is_excluded: &|path| self.is_excluded(path) || !self.cache.selection.is_in_scope(path),
            needs_survey: &|path| self.cache.selection.needs_survey(path),
            listed: &self.cache.configured_releases,
        };
        let inventories = scanner.scan_all(&trees, directory, &mut summaries);
        self.cache.summaries = summaries;
        for (revision, mut inventory) in revisions.into_iter().zip(inventories) {
            if !self.cache.referenced.names.is_empty() {
                let context =
                    inventory.create_context(revision.tree, self.origin(), self.renderer());
                let suppliers = inventory.find_suppliers(&context, &self.cache.referenced);
                inventory.add_suppliers(suppliers);
            }
            let key = (revision.is_head, directory.to_owned());
            self.cache.inventories.insert(key, Arc::new(inventory));
        }
        Arc::clone(&self.cache.inventories[&key])
    }

    pub(crate) fn display_name(&self, path: &str) -> String {
        self.display_name_in(self.head, path)
    }

    fn display_name_in(&self, tree: &FileTree, path: &str) -> String {
        inputs::format_path(&relative_path(self.display_root, &tree.root.join(path)))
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
        let source = self
            .empty_source(self.display_name_in(revision.tree, path), path)
            .in_revision(revision.label())
            .found(!is_named);
        let fill = |text| source.with_text(text).secret(revision.tree.is_secret(path));
        let input =
            revision.tree.read(path).map(|bytes| inputs::add_source(bytes, fill, self.sources));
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
        let source = self
            .empty_source(self.display_name_in(tree, path), path)
            .in_revision(tree.label.as_deref())
            .with_text(tree.read_lossy(path))
            .secret(tree.is_secret(path));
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
                // The objects of a file that cannot be read are not removed.
                let is_head = revision.is_head && !self.is_pinned(revision);
                let base = self.base_revision().filter(|_| is_head && is_changed)?;
                self.read(base, path, false).ok()
            }
        }
    }

    pub(crate) fn substitute(&mut self, input: InputFile, variables: &Variables) -> InputFile {
        let source = self.sources.get(input.file);
        if input.fault.is_some() || !source.text().contains("${") {
            return input;
        }
        let path = self.head.relative_path(Path::new(source.path()));
        self.cache.substituted_paths.extend(path);
        let mut substituted = source.with_text(variables.substitute(source.text()));
        substituted.known_secrets.extend(variables.list_secret_values(source.text()));
        self.add_modified(substituted)
    }

    /// Returns a manifest as a deployer modifies it.
    pub(crate) fn replace_text(&mut self, input: InputFile, text: String) -> InputFile {
        self.add_modified(self.sources.get(input.file).with_text(text))
    }

    fn add_modified(&mut self, source: Source) -> InputFile {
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
        // A comparison reports a template as a gap. A manifest that becomes one is not removed.
        if self.needs_users() {
            for revision in [self.head_revision(), revision] {
                let inventory = self.inventory(revision, directory);
                paths.retain(|path| {
                    !is_manifest_name(path)
                        || !inventory.foreign_templates.iter().any(|template| template == path)
                });
            }
        }
        // No checkout of the change can provide a submodule that it removes. One that a source names
        // is still required.
        let head = self.head;
        let is_removed_submodule = |path: &mut &str| {
            *path != directory
                && !head.has_files_in(path)
                && revision.tree.read(path) == Err(SkipReason::MissingSubmodule)
        };
        for path in paths.extract_if(.., is_removed_submodule) {
            self.note_skipped(path, &SkipReason::MissingSubmodule);
        }
        paths.into_iter().filter_map(|path| self.read_or_skip(revision, path)).collect()
    }

    fn add_generated(&mut self, source: Source) -> InputFile {
        self.add_generated_from(source, None)
    }

    /// Reuses an equal text, provided that it was rendered from the file `origin`.
    fn add_generated_from(&mut self, source: Source, origin: Option<&String>) -> InputFile {
        let origin = origin.map(|path| inputs::absolute_name(&self.head.root.join(path)));
        let is_equal = |input: &&InputFile| {
            let known = self.sources.get(input.file);
            let mut origins = known.rendered_from().into_iter().flatten();
            known.text() == source.text()
                && known.pause.is_some() == source.pause.is_some()
                && origin
                    .as_ref()
                    .is_none_or(|path| origins.any(|file| self.sources.get(*file).path() == path))
        };
        let versions = self.cache.generated.entry(source.path().to_owned()).or_default();
        if let Some(input) = versions.iter().find(is_equal) {
            return *input;
        }
        let input = InputFile { file: self.sources.add(source), fault: None };
        versions.push(input);
        input
    }

    /// Like `is_changed`, but ignores the comments and formatting of a YAML file.
    pub(crate) fn has_changed_data(&self, path: &str) -> bool {
        let parse = |tree: &FileTree| {
            let text = String::from_utf8(tree.read(path).ok()?).ok()?;
            let is_valid =
                cpcap_base::yaml::read(&text).iter().all(|document| document.problems.is_empty());
            is_valid.then(|| parse_documents(&text))
        };
        self.is_changed(path)
            && (!is_manifest_name(path)
                || self.base.and_then(parse).is_none_or(|old| Some(old) != parse(self.head)))
    }

    pub(crate) fn is_unrendered(&self, path: &str) -> bool {
        !self.cache.rendered_paths.contains(path) && !self.is_excluded(path)
    }

    pub(crate) fn identities(&self, manifests: &[InputFile]) -> BTreeSet<ObjectIdentity> {
        let texts = manifests.iter().map(|input| self.sources.get(input.file).text());
        texts.flat_map(object_identities).collect()
    }

    /// Lists the objects of a manifest. Those that a deployer reads are complete.
    pub(crate) fn outline(&mut self, manifest: InputFile) -> Arc<[DocumentOutline]> {
        let is_needed = |object: &Value| {
            DeployerKind::from_object(object).is_some()
                || ObjectReference::to(object).is_value_object()
                || is_source_object(object)
                || list_implied_objects(object).is_some()
        };
        let text = self.sources.get(manifest.file).text();
        let cached = self.cache.outlines.entry(manifest.file);
        Arc::clone(cached.or_insert_with(|| DocumentOutline::read_all(text, &is_needed).into()))
    }
}
