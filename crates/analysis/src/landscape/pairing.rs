//! Matches the objects of two revisions by kind, namespace and name. File paths break ties, because
//! different landscapes often use the same names.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use cpcap_base::finding::{Finding, Subject, SubjectId};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::{FileId, Place};
use serde_json::Value as Json;

use crate::landscape::{DecodedObject, Landscape};

/// The kind, namespace and name of an object.
pub type ObjectKey<'a> = (ObjectKind, &'a str, &'a str);

/// The fields of the key.
pub(super) const KEY_FIELDS: [&str; 2] = ["metadata.name", "metadata.namespace"];

/// Identifies an object by file, document index and path within a `List`.
pub type ObjectId<'a> = (FileId, usize, &'a FieldPath);

impl DecodedObject<'_> {
    /// The kind, namespace and name. CloudProfiles are cluster-scoped, so their namespace is
    /// ignored.
    #[must_use]
    #[doc(hidden)]
    pub fn key(&self) -> ObjectKey<'_> {
        let object = &self.object;
        (object.kind, object.namespace(), *object.meta.name)
    }

    /// Whether its name or namespace could not be read.
    #[must_use]
    #[doc(hidden)]
    pub fn hides_key(&self) -> bool {
        !self.unread.is_empty()
            && KEY_FIELDS.iter().any(|path| self.unread.hides(&FieldPath::from(*path)))
    }

    /// The ID of the object, which is unique even if names are not.
    #[must_use]
    #[doc(hidden)]
    pub fn object_id(&self) -> ObjectId<'_> {
        (self.file, self.document.index, &self.object.prefix)
    }

    /// The location of `metadata.name`.
    #[must_use]
    #[doc(hidden)]
    pub fn name_at(&self) -> Place {
        Place { file: self.file, span: self.object.meta.name.span }
    }

    /// Whether two objects are equal, ignoring comments and key order.
    #[must_use]
    #[doc(hidden)]
    pub fn is_equivalent(&self, other: &DecodedObject<'_>) -> bool {
        let [own_text, other_text] =
            [self, other].map(|item| item.text.get(item.document.span.range()));
        let matched =
            self.object.prefix.is_root() && other.object.prefix.is_root() && own_text == other_text;
        // Objects of different `Sources` can have equal IDs.
        let is_same = std::ptr::eq(self.text, other.text) && self.is_same_object(other);
        let tree = &other.document.tree;
        let node = other.object.node;
        matched || is_same || self.document.tree.has_same_json(self.object.node, tree, node)
    }

    /// Whether two objects have equal specs.
    #[must_use]
    #[doc(hidden)]
    pub fn has_the_spec_of(&self, other: &DecodedObject<'_>) -> bool {
        let spec = self.cursor().field("spec");
        let other_spec = other.cursor().field("spec");
        self.is_equivalent(other) || spec.same_as(other_spec)
    }

    /// Whether a finding refers to this object.
    #[must_use]
    #[doc(hidden)]
    pub fn is_meant_by(&self, finding: &Finding) -> bool {
        (finding.place.file, finding.subject.document) == (self.file, self.document.index)
            && finding.field.below(&self.object.prefix).is_some()
    }

    /// Whether both are the same object of one [`Sources`](cpcap_base::source::Sources).
    #[doc(hidden)]
    pub fn is_same_object(&self, other: &DecodedObject<'_>) -> bool {
        self.object_id() == other.object_id()
    }

    /// The ID that the findings about this object have.
    #[doc(hidden)]
    pub fn subject_id(&self) -> SubjectId {
        self.subject().id
    }
}

/// Objects with the same name that cannot be matched between two revisions.
#[derive(Clone, Debug, Default)]
pub struct AmbiguousGroup<'a> {
    /// The candidates in the old revision.
    pub old: Vec<&'a DecodedObject<'a>>,
    /// The candidates in the new revision.
    pub new: Vec<&'a DecodedObject<'a>>,
    /// A matched object with the same name in the same directory. While it exists, the candidates
    /// cannot be plain additions or removals.
    pub beside: Option<&'a DecodedObject<'a>>,
}

/// The locations of objects that cannot be matched between two revisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AmbiguousPairing {
    /// The kind, namespace and name that they share.
    pub subject: Subject,
    /// The locations of the old candidates.
    pub old: Vec<Place>,
    /// The locations of the new candidates.
    pub new: Vec<Place>,
    /// The location of a matched object in the same directory.
    pub beside: Option<Place>,
}

impl AmbiguousPairing {
    /// Whether one file contains several candidates, so that paths cannot distinguish them.
    #[must_use]
    pub fn share_a_file(&self) -> bool {
        [&self.old, &self.new].into_iter().any(|places| {
            let mut known = HashSet::new();
            places.iter().any(|place| !known.insert(place.file))
        })
    }

    /// Records the locations of the candidates.
    #[must_use]
    pub fn new(group: &AmbiguousGroup<'_>) -> Self {
        let places =
            |items: &[&DecodedObject<'_>]| items.iter().map(|item| item.name_at()).collect();
        let subject = group
            .new
            .first()
            .or(group.old.first())
            .map(|item| (**item.subject()).clone())
            .unwrap_or_default();
        Self {
            subject,
            old: places(&group.old),
            new: places(&group.new),
            beside: group.beside.map(DecodedObject::name_at),
        }
    }
}

/// The result of matching two revisions.
#[derive(Debug, Default)]
pub struct RevisionPairing<'a> {
    /// The matched, added and removed objects, sorted by name and path.
    pub pairs: Vec<ObjectRevisions<'a>>,
    /// The objects with several possible matches.
    pub ambiguous: Vec<AmbiguousGroup<'a>>,
}

impl<'a> RevisionPairing<'a> {
    /// Matches objects by name, then by relative path. A moved object is recognised by its content,
    /// or by being the only one left in both revisions.
    #[must_use]
    pub fn new(old: &'a Landscape<'a>, new: &'a Landscape<'a>) -> Self {
        let mut groups: BTreeMap<ObjectKey<'a>, AmbiguousGroup<'a>> = BTreeMap::new();
        for item in &old.items {
            groups.entry(item.key()).or_default().old.push(item);
        }
        for item in &new.items {
            groups.entry(item.key()).or_default().new.push(item);
        }
        let mut pairing = Self::default();
        for mut group in groups.into_values() {
            for items in [&mut group.old, &mut group.new] {
                items.stable_sort_by_key(|item| (item.source.place(), item.object_id()));
            }
            pairing.add(group);
        }
        pairing
    }

    fn add(&mut self, mut group: AmbiguousGroup<'a>) {
        let mut pairs: Vec<ObjectRevisions<'a>> = Vec::new();
        if group.old.len() > 1 || group.new.len() > 1 {
            let places: BTreeSet<&str> = group.old.iter().map(|item| item.source.place()).collect();
            for place in places {
                let here = |items: &mut Vec<&'a DecodedObject<'a>>| -> Vec<&'a DecodedObject<'a>> {
                    items.extract_if(.., |item| item.source.place() == place).collect()
                };
                let mut here = AmbiguousGroup {
                    old: here(&mut group.old),
                    new: here(&mut group.new),
                    beside: None,
                };
                here.pair_equal(&mut pairs);
                here.pair_last(&mut pairs);
                group.old.append(&mut here.old);
                group.new.append(&mut here.new);
            }
            group.pair_equal(&mut pairs);
        }
        group.pair_last(&mut pairs);
        if group.old.is_empty() || group.new.is_empty() {
            self.take_copies(&mut group, &mut pairs);
            pairs.extend(group.old.into_iter().map(|item| (Some(item), None)));
            pairs.extend(group.new.into_iter().map(|item| (None, Some(item))));
        } else {
            self.ambiguous.push(group);
        }
        pairs.stable_sort_by_key(|(old, new)| {
            new.or(*old).map(|item| (item.source.place(), item.object_id()))
        });
        self.pairs.append(&mut pairs);
    }
}

/// The old and the new revision of an object. Either may be absent.
pub(crate) type ObjectRevisions<'a> =
    (Option<&'a DecodedObject<'a>>, Option<&'a DecodedObject<'a>>);

impl<'a> RevisionPairing<'a> {
    /// Handles unmatched objects that share a directory with a matched one. Names are unique within
    /// a landscape, so they are not additions or removals: exact copies are harmless, and the rest
    /// are ambiguous.
    fn take_copies(
        &mut self,
        group: &mut AmbiguousGroup<'a>,
        pairs: &mut Vec<ObjectRevisions<'a>>,
    ) {
        let matched: Vec<(&'a DecodedObject<'a>, &'a DecodedObject<'a>)> =
            pairs.iter().filter_map(|(old, new)| (*old).zip(*new)).collect();
        let mut ambiguous: BTreeMap<ObjectId<'a>, AmbiguousGroup<'a>> = BTreeMap::new();
        let mut take = |items: &mut Vec<&'a DecodedObject<'a>>, is_new: bool| {
            items.retain(|item| {
                let oriented = |pair: &(&'a DecodedObject<'a>, &'a DecodedObject<'a>)| {
                    if is_new { (pair.1, pair.0) } else { (pair.0, pair.1) }
                };
                let mut beside = matched.iter().map(oriented);
                let Some((beside, other)) =
                    beside.find(|(beside, _)| beside.source.is_beside(item.source))
                else {
                    return true;
                };
                if !item.is_equivalent(beside) {
                    let group = ambiguous.entry(beside.object_id()).or_default();
                    group.beside = Some(beside);
                    if is_new { group.new.push(item) } else { group.old.push(item) }
                } else if is_new {
                    pairs.push((Some(other), Some(*item)));
                }
                false
            });
        };
        take(&mut group.old, false);
        take(&mut group.new, true);
        self.ambiguous.extend(ambiguous.into_values());
    }
}

impl<'a> AmbiguousGroup<'a> {
    /// Matches identical objects if both revisions have the same number of them.
    fn pair_equal(&mut self, pairs: &mut Vec<ObjectRevisions<'a>>) {
        if self.old.is_empty() || self.new.is_empty() {
            return;
        }
        // Group by content to avoid comparing every pair.
        let mut numbers: HashMap<Json, usize> = HashMap::new();
        let mut by_content: Vec<Revisions<Vec<&'a DecodedObject<'a>>>> = Vec::new();
        for (side, items) in [(Side::Old, &self.old), (Side::New, &self.new)] {
            for item in items {
                let number = *numbers
                    .entry(item.document.tree.to_json(item.object.node))
                    .or_insert(by_content.len());
                if number == by_content.len() {
                    by_content.push(Revisions::default());
                }
                by_content[number][side].push(item);
            }
        }
        let (equal, other): (Vec<_>, Vec<_>) =
            by_content.into_iter().partition(|Revisions { old, new }| old.len() == new.len());
        for Revisions { old, new } in equal {
            pairs.extend(old.into_iter().map(Some).zip(new.into_iter().map(Some)));
        }
        let left: HashSet<ObjectId<'a>> =
            other.iter().flatten().flatten().map(|item| item.object_id()).collect();
        [&mut self.old, &mut self.new]
            .into_iter()
            .for_each(|items| items.retain(|item| left.contains(&item.object_id())));
    }

    /// Matches the remaining objects if each revision has exactly one.
    fn pair_last(&mut self, pairs: &mut Vec<ObjectRevisions<'a>>) {
        if let ([old], [new]) = (&self.old[..], &self.new[..]) {
            pairs.push((Some(*old), Some(*new)));
            self.old.clear();
            self.new.clear();
        }
    }
}

/// A pairing that the caller has already computed.
#[derive(Debug, Default)]
pub struct KnownPairing<'a> {
    /// Maps each new object to the stored object it replaces.
    pub stored: BTreeMap<ObjectId<'a>, ObjectId<'a>>,
    /// The context objects to keep.
    pub context: BTreeSet<ObjectId<'a>>,
}

/// Maps input objects to the stored objects they update.
#[derive(Debug, Default)]
pub struct StoredObjects<'a> {
    by_new_object: HashMap<ObjectId<'a>, &'a DecodedObject<'a>>,
    /// The objects that could update any of several stored objects.
    pub ambiguous: Vec<AmbiguousGroup<'a>>,
}

impl<'a> StoredObjects<'a> {
    /// Matches input objects with stored ones. When two single files each contain exactly one
    /// object of a kind, those match even if their names differ. In directories, that is an
    /// addition and a removal.
    #[must_use]
    pub fn new(landscape: &'a Landscape<'a>, stored: &'a Landscape<'a>) -> Self {
        if stored.items.is_empty() {
            return Self::default();
        }
        let RevisionPairing { pairs, ambiguous } = RevisionPairing::new(stored, landscape);
        let mut by_new_object: HashMap<_, _> =
            pairs.into_iter().filter_map(|(old, new)| Some((new?.object_id(), old?))).collect();
        for kind in ObjectKind::ALL {
            if let (Some(new), Some(old)) = (landscape.only(kind), stored.only(kind)) {
                by_new_object.entry(new.object_id()).or_insert(old);
            }
        }
        // Pair a superseded duplicate with itself, so that it does not count as a change.
        let replaces: Vec<_> = landscape
            .superseded()
            .filter(|(_, last)| by_new_object.contains_key(&last.object_id()))
            .map(|(item, _)| (item.object_id(), item))
            .collect();
        by_new_object.extend(replaces);
        Self { by_new_object, ambiguous }
    }

    /// Uses a precomputed pairing.
    #[must_use]
    pub fn known(
        landscape: &'a Landscape<'a>,
        stored: &'a Landscape<'a>,
        known: &KnownPairing<'_>,
    ) -> Self {
        let stored: HashMap<ObjectId<'_>, &'a DecodedObject<'a>> =
            stored.items.iter().map(|item| (item.object_id(), item)).collect();
        let old =
            |item: &DecodedObject<'_>| stored.get(known.stored.get(&item.object_id())?).copied();
        let by_new_object = landscape
            .items
            .iter()
            .filter_map(|item| Some((item.object_id(), old(item)?)))
            .collect();
        Self { by_new_object, ambiguous: Vec::new() }
    }

    /// The stored object that `item` updates.
    #[must_use]
    pub fn of(&self, item: &DecodedObject<'_>) -> Option<&'a DecodedObject<'a>> {
        self.by_new_object.get(&item.object_id()).copied()
    }
}

impl Landscape<'_> {
    /// Retains only the objects with the given IDs.
    #[doc(hidden)]
    pub fn keep_only(&mut self, known: &BTreeSet<ObjectId<'_>>) {
        self.retain(|_, item| known.contains(&item.object_id()));
    }
}
