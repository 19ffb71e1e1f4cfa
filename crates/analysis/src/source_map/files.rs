//! Parses, compares and indexes each file at most once, and only if a location needs it.

use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;

use cpcap_base::memo::Memo;
use cpcap_base::source::{FileChange, FileId, Place, Sources};
use cpcap_base::yaml::{self, Tree, YamlDocument};

use super::changed_lines::ChangedLines;
use super::index::SourceIndex;
use super::lost_entries::RenderingEntries;
use super::overlays::OverlayGraph;
use super::rendered_value::{RenderedValue, Word};
use super::value_edits::{EditedValue, find_edited_values};

/// With more inputs than this, the manifests of other objects are not searched.
const MAX_INPUTS: usize = 32;

/// A long list of inputs, by the objects that they can contribute to.
#[derive(Default)]
struct InputGroups {
    shared: Vec<FileId>,
    changed: Vec<FileId>,
    by_object: HashMap<Word, Vec<FileId>>,
}

pub(super) struct FileCache<'s> {
    pub sources: &'s Sources,
    documents: Memo<FileId, Rc<Vec<YamlDocument<'s>>>>,
    /// By the address of the text.
    marked: Memo<usize, Rc<Vec<YamlDocument<'s>>>>,
    lines: Memo<FileId, Rc<ChangedLines<'s>>>,
    edits: Memo<FileId, Rc<Vec<EditedValue>>>,
    indexes: Memo<FileId, Rc<SourceIndex>>,
    /// The objects of a job share one list of inputs, so its address serves as the key.
    groups: Memo<usize, Rc<InputGroups>>,
    overlays: Memo<usize, Rc<OverlayGraph>>,
    /// By job, name and namespace.
    own_files: Memo<(usize, Word, Option<Word>), Rc<BTreeSet<FileId>>>,
    /// By the position of the rendering.
    pub entries: Memo<usize, Rc<RenderingEntries>>,
}

impl<'s> FileCache<'s> {
    pub(super) fn new(sources: &'s Sources) -> Self {
        Self {
            sources,
            documents: Memo::unbounded(),
            marked: Memo::unbounded(),
            lines: Memo::unbounded(),
            edits: Memo::unbounded(),
            indexes: Memo::unbounded(),
            groups: Memo::unbounded(),
            overlays: Memo::unbounded(),
            own_files: Memo::unbounded(),
            entries: Memo::unbounded(),
        }
    }

    pub(super) fn documents(&self, file: FileId) -> Rc<Vec<YamlDocument<'s>>> {
        self.documents.get_or_compute(file, || self.sources.get(file).read_documents().into())
    }

    /// Parses a text that is made from a source, such as one with markers.
    pub(super) fn parse_derived(&self, text: &'s str) -> Rc<Vec<YamlDocument<'s>>> {
        self.marked.get_or_compute(text.as_ptr().addr(), || yaml::read(text).into())
    }

    /// Passes the document that contains `place` to `read`.
    pub(super) fn with_tree<T>(
        &self,
        place: Place,
        read: impl FnOnce(&Tree<'s>) -> Option<T>,
    ) -> Option<T> {
        let documents = self.documents(place.file);
        let next = documents.partition_point(|document| document.span.start <= place.span.start);
        read(&documents.get(next.checked_sub(1)?)?.tree)
    }

    /// Like [`Self::with_tree`], but passes the YAML in a string if `place` is inside one.
    pub(super) fn with_inner_tree<T>(
        &self,
        place: Place,
        read: impl FnOnce(&Tree<'s>) -> Option<T>,
    ) -> Option<T> {
        let blocks = self.parse_derived(self.sources.get(place.file).blocks().text());
        let contains = |tree: &&Tree<'s>| {
            let root = tree.root().filter(|root| tree.is_collection(*root));
            root.is_some_and(|root| tree.span(root).range().contains(&place.span.range().start))
        };
        match blocks.iter().map(|block| &block.tree).find(contains) {
            Some(tree) => read(tree),
            None => self.with_tree(place, read),
        }
    }

    pub(super) fn lines(&self, file: FileId) -> Rc<ChangedLines<'s>> {
        self.lines.get_or_compute(file, || ChangedLines::new(self.sources, file).into())
    }

    /// The edited values of a modified file, given as either revision.
    pub(super) fn edits(&self, file: FileId) -> Option<Rc<Vec<EditedValue>>> {
        let (old, new) = match self.sources.change_of(file)? {
            FileChange::Before { new } => (file, new),
            FileChange::After { old } => (old, file),
            FileChange::Added | FileChange::Removed => return None,
        };
        let compare = || find_edited_values(&self.documents(old), &self.documents(new)).into();
        Some(self.edits.get_or_compute(new, compare))
    }

    pub(super) fn index(&self, file: FileId) -> Rc<SourceIndex> {
        let text = self.sources.get(file).text();
        self.indexes.get_or_compute(file, || SourceIndex::new(text, Some(&self.lines(file))).into())
    }

    /// Returns the inputs that can contribute to the object of `value`.
    pub(super) fn select_inputs(
        &self,
        inputs: &[FileId],
        value: &RenderedValue<'_>,
    ) -> Vec<FileId> {
        let mut selected = self.select_by_name(inputs, value);
        let overlay_files = self.list_own_files(inputs, value);
        if !overlay_files.is_empty() {
            let overlays = self.overlays(inputs);
            selected.retain(|file| overlay_files.contains(file) || !overlays.is_listed(*file));
        }
        selected
    }

    /// Returns the files of the overlays that produce the Shoot of `value`, if they are known.
    pub(super) fn list_own_files(
        &self,
        inputs: &[FileId],
        value: &RenderedValue<'_>,
    ) -> Rc<BTreeSet<FileId>> {
        let shoot = match value.shoot {
            Some(shoot) if inputs.len() > 1 && self.sources.has_revisions() => shoot,
            _ => return Rc::default(),
        };
        let key = (inputs.as_ptr().addr(), value.object_name, shoot.namespace.map(Word::new));
        self.own_files.get_or_compute(key, || {
            let mentions = |file, name: &str| self.index(file).mentions(name);
            self.overlays(inputs).list_own_files(shoot, &mentions).into()
        })
    }

    fn overlays(&self, inputs: &[FileId]) -> Rc<OverlayGraph> {
        let key = inputs.as_ptr().addr();
        self.overlays.get_or_compute(key, || OverlayGraph::new(self.sources, inputs).into())
    }

    fn select_by_name(&self, inputs: &[FileId], value: &RenderedValue<'_>) -> Vec<FileId> {
        if inputs.len() <= MAX_INPUTS {
            return inputs.to_vec();
        }
        let groups =
            self.groups.get_or_compute(inputs.as_ptr().addr(), || self.group(inputs).into());
        let find = |name: &Word| groups.by_object.get(name);
        let mut selected = groups.shared.clone();
        match find(&value.object_name) {
            Some(files) => selected.extend(files),
            None => selected.extend(value.name_parts.iter().filter_map(find).flatten()),
        }
        // A patch with a target selector can have any name.
        if groups.changed.len() <= MAX_INPUTS {
            selected.extend(&groups.changed);
        }
        selected.sort_unstable();
        selected.dedup();
        selected
    }

    fn group(&self, inputs: &[FileId]) -> InputGroups {
        let mut groups = InputGroups::default();
        for &file in inputs {
            let index = self.index(file);
            groups.shared.extend(index.has_shared_values.then_some(file));
            groups.changed.extend(self.sources.change_of(file).map(|_| file));
            for name in &index.object_names {
                groups.by_object.entry(*name).or_default().push(file);
            }
        }
        groups
    }
}
