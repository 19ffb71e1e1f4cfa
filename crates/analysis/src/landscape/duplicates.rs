//! Objects that one file defines several times. `kubectl apply` sends them in order, so the last
//! definition wins. Earlier ones are only validated individually.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_base::finding::Subject;
use cpcap_base::model::path::FieldPath;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place};
use cpcap_base::yaml::{YamlDocument, may_be_template};

use crate::landscape::pairing::{KEY_FIELDS, ObjectKey};
use crate::landscape::{DecodedObject, Landscape, ParsedFile};

/// Several definitions of an object in one file, any of which may take effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DuplicateObjects {
    /// The kind, namespace and name that they share.
    pub subject: Subject,
    /// The location of each definition's name.
    pub places: Vec<Place>,
}

impl<'t> Landscape<'t> {
    /// The duplicates within a file for which the effective definition cannot be determined.
    #[must_use]
    #[doc(hidden)]
    pub fn unclear(&self) -> Vec<DuplicateObjects> {
        let mut by_key: BTreeMap<(FileId, ObjectKey<'_>), Vec<&DecodedObject<'t>>> =
            BTreeMap::new();
        let by_file = self.items.chunk_by(|a, b| a.file == b.file);
        let several = by_file.filter(|items| items.len() > 1).flatten();
        for item in several.filter(|item| !item.object.meta.name.is_empty() && !item.hides_key()) {
            let objects = by_key.entry((item.file, item.key())).or_default();
            objects.push(item);
        }
        let groups = by_key.into_values().filter(|items| items.len() > 1);
        groups
            .map(|items| DuplicateObjects {
                subject: (**items[0].subject()).clone(),
                places: items.iter().map(|item| item.name_at()).collect(),
            })
            .collect()
    }

    /// The unresolved duplicates that include `item`, if any.
    #[must_use]
    #[doc(hidden)]
    pub fn unclear_with(&self, item: &DecodedObject<'_>) -> Option<DuplicateObjects> {
        self.unclear().into_iter().find(|copies| copies.places.contains(&item.name_at()))
    }

    /// All objects in input order, including superseded duplicates.
    #[must_use]
    #[doc(hidden)]
    pub fn all(&self) -> Vec<&DecodedObject<'t>> {
        let mut objects: Vec<&DecodedObject<'t>> =
            self.items.iter().chain(&self.superseded).collect();
        if !self.superseded.is_empty() {
            // File IDs need not follow input order, so rank files by first appearance.
            let by_file: Vec<FileId> = self.items.iter().map(|item| item.file).collect();
            let mut order = HashMap::new();
            for (index, file) in by_file.into_iter().enumerate() {
                order.entry(file).or_insert(index);
            }
            objects.stable_sort_by_key(|item| (order.get(&item.file), item.object_id()));
        }
        objects
    }

    /// Each superseded duplicate, paired with the definition that replaces it.
    pub(super) fn superseded(
        &self,
    ) -> impl Iterator<Item = (&DecodedObject<'t>, &DecodedObject<'t>)> {
        let files: HashSet<FileId> = self.superseded.iter().map(|item| item.file).collect();
        let is_in_files =
            |item: &&DecodedObject<'t>| !files.is_empty() && files.contains(&item.file);
        let last: HashMap<(FileId, ObjectKey<'_>), &DecodedObject<'t>> = self
            .items
            .iter()
            .filter(is_in_files)
            .map(|item| ((item.file, item.key()), item))
            .collect();
        self.superseded
            .iter()
            .filter_map(move |item| Some((item, *last.get(&(item.file, item.key()))?)))
    }

    /// Each duplicate in a file, paired with the last definition. Excludes patches, objects with an
    /// unreadable name, and templates, which may render only one of the definitions.
    #[must_use]
    #[doc(hidden)]
    pub fn repeated(&self) -> Vec<(&DecodedObject<'t>, &DecodedObject<'t>)> {
        let mut pairs: Vec<_> = self.superseded().collect();
        let by_file = self.items.chunk_by(|a, b| a.file == b.file);
        let is_plain = |items: &&[DecodedObject<'_>]| !may_be_template(items[0].text);
        for items in by_file.filter(|items| items.len() > 1).filter(is_plain) {
            let mut last: BTreeMap<ObjectKey<'_>, &DecodedObject<'t>> = BTreeMap::new();
            for item in items.iter().rev().filter(|item| item.has_known_key()) {
                match last.entry(item.key()) {
                    Entry::Vacant(free) => drop(free.insert(item)),
                    Entry::Occupied(last) => pairs.push((item, *last.get())),
                }
            }
        }
        pairs
    }

    /// Moves the superseded duplicates among `items[from..]` to `superseded`. Keeps them all if the
    /// file is a template or kubectl might not send one of them.
    pub(super) fn remove_superseded(&mut self, file: &ParsedFile<'t>, from: usize) {
        let duplicates = superseded_indices(&self.items[from..]);
        if duplicates.is_empty()
            || may_be_template(file.text)
            || !file.documents.iter().all(YamlDocument::readable)
        {
            return;
        }
        let items = self.items.split_off(from);
        self.by_kind.values_mut().for_each(|indexes| indexes.retain(|index| *index < from));
        for (index, item) in items.into_iter().enumerate() {
            if duplicates.contains(&index) {
                self.superseded.push(item);
            } else {
                self.push(item);
            }
        }
    }
}

/// The indices of the objects that are redefined later in the file.
fn superseded_indices(items: &[DecodedObject<'_>]) -> BTreeSet<usize> {
    let mut by_key: BTreeMap<ObjectKey<'_>, Vec<usize>> = BTreeMap::new();
    if items.len() > 1 {
        for (index, item) in items.iter().enumerate() {
            by_key.entry(item.key()).or_default().push(index);
        }
    }
    let is_sent = |index: &usize| items[*index].has_known_key() && items[*index].is_decoded();
    by_key
        .into_values()
        .filter(|indexes| indexes.len() > 1 && indexes.iter().all(is_sent))
        .flat_map(|mut indexes| {
            indexes.pop();
            indexes
        })
        .collect()
}

impl DecodedObject<'_> {
    /// Whether the name and namespace are valid and no syntax error could hide part of them.
    fn has_known_key(&self) -> bool {
        let is_rejected = |path: &'static str| self.refused.covers(FieldPath::from(path).steps());
        !self.object.meta.name.is_empty()
            && !self.unread.is_incomplete()
            && !self.hides_key()
            && (self.refused.is_empty() || !KEY_FIELDS.into_iter().any(is_rejected))
    }
}
