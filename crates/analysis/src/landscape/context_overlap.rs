//! Assigns compared files to a landscape. Two revisions of a profile can be anywhere on disk and
//! still describe a profile in the `--with` context. That file becomes their "home".

use std::cmp::Ordering;
use std::collections::{BTreeMap, HashMap, HashSet};

use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::source::{FileId, Source};

use crate::landscape::pairing::ObjectKey;
use crate::landscape::{DecodedObject, Landscape};

/// Maps a file to the file whose location is used to resolve its references.
pub type HomeFiles = BTreeMap<FileId, FileId>;

/// The old and the new objects with one name.
type ComparedObjects<'l, 't> = Revisions<Vec<&'l DecodedObject<'t>>>;

impl<'t> Landscape<'t> {
    /// Removes the compared objects from this context and returns the homes of explicitly listed
    /// files.
    ///
    /// A context object matches if it has the same name and is in the same file or, failing that,
    /// at the same relative path. Otherwise it matches if it is the only exact copy of either
    /// revision. A copy belongs to a different landscape, and is kept, if the same directory search
    /// also covers the compared files or if other context objects are nearer to them.
    #[doc(hidden)]
    pub fn give_way(&mut self, old: &Landscape<'_>, new: &Landscape<'_>) -> HomeFiles {
        let mut by_key: HashMap<ObjectKey<'_>, ComparedObjects<'_, '_>> = HashMap::new();
        for (side, landscape) in [(Side::Old, old), (Side::New, new)] {
            for item in &landscape.items {
                by_key.entry(item.key()).or_default()[side].push(item);
            }
        }
        let mut context_by_key: BTreeMap<ObjectKey<'_>, Vec<usize>> = BTreeMap::new();
        for (position, item) in self.items.iter().enumerate() {
            if by_key.contains_key(&item.key()) {
                context_by_key.entry(item.key()).or_default().push(position);
            }
        }
        // Deduplicate by file, since one file can contain many Shoots.
        let users: BTreeMap<FileId, &Source> =
            self.users().map(|user| (user.file, user.source)).collect();
        let mut replaced = HashSet::new();
        let mut origins = HomeFiles::new();
        for (key, position) in &context_by_key {
            let Some(sides) = by_key.get(key) else {
                continue;
            };
            let matching = |matches: &dyn Fn(&Source) -> bool| -> Vec<usize> {
                let matches = |position: &usize| matches(self.items[*position].source);
                position.iter().copied().filter(matches).collect()
            };
            let mut same = matching(&|source| has_same_path(source, sides));
            if same.is_empty() {
                same = matching(&|source| has_same_relative_path(source, sides));
            }
            if !same.is_empty() {
                replaced.extend(same);
            } else if let Some(only) = self.find_only_copy(sides, position, &users) {
                replaced.insert(only);
                let file = self.items[only].file;
                for item in sides.iter().flatten() {
                    if !item.source.was_searched() {
                        origins.entry(item.file).or_insert(file);
                    }
                }
            }
        }
        if origins.is_empty()
            && let (Some(old), Some(new)) = (old.single_listed_file(), new.single_listed_file())
        {
            origins.extend(self.common_origin(old, new));
        }
        self.retain(|position, _| !replaced.contains(&position));
        origins
    }

    /// The only candidate that is an exact copy of one of the compared objects.
    fn find_only_copy(
        &self,
        sides: &ComparedObjects<'_, '_>,
        candidates: &[usize],
        users: &BTreeMap<FileId, &Source>,
    ) -> Option<usize> {
        if sides.iter().any(|side| side.len() > 1) {
            return None;
        }
        let others = || sides.iter().flatten();
        let mut copies = candidates.iter().copied().filter(|position| {
            let item = &self.items[*position];
            others().any(|other| other.is_equivalent(item))
        });
        let only = copies.next()?;
        if copies.next().is_some() {
            return None;
        }
        let source = self.items[only].source;
        let is_separate = others().any(|other| source.is_searched_with(other.source));
        let is_elsewhere = || {
            users.values().any(|user| {
                let nearness = user.nearness(source);
                others().any(|other| user.nearness(other.source) > nearness)
            })
        };
        (!is_separate && !is_elsewhere()).then_some(only)
    }

    /// Maps one revision of a file to the other, choosing the one that more of the context is near.
    fn common_origin(
        &self,
        old: (FileId, &Source),
        new: (FileId, &Source),
    ) -> Option<(FileId, FileId)> {
        let nearer = |source: &Source, other: &Source| {
            let is_nearer = |user: &&DecodedObject<'_>| {
                user.source.nearness(source) > user.source.nearness(other)
            };
            self.users().filter(is_nearer).count()
        };
        match nearer(old.1, new.1).cmp(&nearer(new.1, old.1)) {
            Ordering::Greater => Some((new.0, old.0)),
            Ordering::Less => Some((old.0, new.0)),
            Ordering::Equal => None,
        }
    }

    /// The objects that refer to profiles.
    fn users(&self) -> impl Iterator<Item = &DecodedObject<'t>> {
        self.items.iter().filter(|item| item.object.kind != ObjectKind::CloudProfile)
    }

    /// The file that contains all objects, if there is one and it was listed explicitly.
    fn single_listed_file(&self) -> Option<(FileId, &Source)> {
        let first = self.items.first()?;
        let is_single = self.items.iter().all(|item| item.file == first.file);
        (is_single && !first.source.was_searched()).then_some((first.file, first.source))
    }

    /// Sets the home file of each object.
    #[doc(hidden)]
    pub fn settle(&mut self, origins: &HomeFiles) {
        for item in self.items.iter_mut().chain(&mut self.superseded) {
            item.home = origins.get(&item.file).copied().unwrap_or(item.home);
        }
    }
}

/// Whether `source` contains one of the compared objects.
fn has_same_path(source: &Source, sides: &ComparedObjects<'_, '_>) -> bool {
    let mut others = sides.iter().flatten();
    others.any(|other| other.source.path() == source.path())
}

/// Whether a compared object has the same relative path under a different searched directory.
/// Explicitly listed files have no relative path.
fn has_same_relative_path(source: &Source, sides: &ComparedObjects<'_, '_>) -> bool {
    let others = || sides.iter().flatten();
    let has_same_place = |other: &Source| other.was_searched() && other.place() == source.place();
    source.was_searched()
        && others().any(|other| has_same_place(other.source))
        && !others().any(|other| source.is_searched_with(other.source))
}
