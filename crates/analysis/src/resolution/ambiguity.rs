//! Detects ambiguous references: those that match several equally near profiles with different
//! specs.

use std::collections::{BTreeMap, HashMap};

use crate::landscape::DecodedObject;
use crate::landscape::pairing::ObjectId;
use crate::resolution::references::ProfileIndex;

/// Different profiles with the same name, and the objects that could reference any of them.
#[derive(Clone, Debug)]
pub struct Tie<'a> {
    /// The candidates.
    pub profiles: Vec<&'a DecodedObject<'a>>,
    /// The Shoots and NamespacedCloudProfiles that refer to one of them.
    pub users: Vec<&'a DecodedObject<'a>>,
}

/// All ambiguous references in a revision.
#[derive(Debug, Default)]
pub struct ProfileAmbiguities<'a> {
    /// One entry per set of candidates.
    pub all: Vec<Tie<'a>>,
    /// Indices into `all`, by referencing object.
    by_user: HashMap<ObjectId<'a>, usize>,
}

impl<'a> ProfileAmbiguities<'a> {
    pub(crate) fn from_index(items: &[&'a DecodedObject<'a>], index: &ProfileIndex<'a>) -> Self {
        if !index.has_duplicate_names() {
            return Self::default();
        }
        let same_spec = |first: usize, second: usize| items[first].has_the_spec_of(items[second]);
        let differ = |first: usize, second: usize| {
            let parents = [first, second].map(|position| index.referred_by(items[position]));
            let same_parent = match parents {
                [Some(first), Some(second)] => first == second || same_spec(first, second),
                parents => parents == [None, None],
            };
            !(same_parent && same_spec(first, second))
        };
        // Many Shoots share a set of candidates, so compare each set only once.
        let mut known: HashMap<Vec<usize>, bool> = HashMap::new();
        let mut by_profiles: BTreeMap<Vec<usize>, Vec<&'a DecodedObject<'a>>> = BTreeMap::new();
        for item in items {
            let nearest = index.all_nearest(item);
            let [first, rest @ ..] = &nearest[..] else {
                continue;
            };
            let any = || rest.iter().any(|position| differ(*first, *position));
            if !rest.is_empty() && *known.entry(nearest.clone()).or_insert_with(any) {
                by_profiles.entry(nearest).or_default().push(item);
            }
        }
        let mut ties = Self::default();
        for (position, (profiles, users)) in by_profiles.into_iter().enumerate() {
            let by_user = users.iter().map(|item| (item.object_id(), position));
            ties.by_user.extend(by_user);
            let profiles = profiles.into_iter().map(|position| items[position]).collect();
            ties.all.push(Tie { profiles, users });
        }
        if ties.all.is_empty() {
            return ties;
        }
        // An ambiguous parent also affects the Shoots that reference the child.
        for item in items {
            let child = index.referred_by(item).map(|position| items[position].object_id());
            if let Some(tie) = child.and_then(|child| ties.by_user.get(&child).copied()) {
                ties.by_user.entry(item.object_id()).or_insert(tie);
            }
        }
        ties
    }

    /// The ambiguity about an object's profile or that profile's parent, if any.
    #[must_use]
    pub fn for_user(&self, item: &DecodedObject<'_>) -> Option<&Tie<'a>> {
        self.all.get(*self.by_user.get(&item.object_id())?)
    }

    /// The ambiguity in which `profile` is a candidate, if any.
    #[must_use]
    pub fn of(&self, profile: &DecodedObject<'_>) -> Option<&Tie<'a>> {
        let is_profile = |item: &&DecodedObject<'_>| item.object_id() == profile.object_id();
        self.all.iter().find(|tie| tie.profiles.iter().any(is_profile))
    }
}

impl Tie<'_> {
    /// Whether any candidate or referencing object satisfies the predicate.
    #[must_use]
    pub fn concerns(&self, predicate: impl Fn(&DecodedObject<'_>) -> bool) -> bool {
        self.profiles.iter().chain(&self.users).any(|item| predicate(item))
    }

    /// Whether all candidates are in the same file.
    pub(crate) fn is_in_one_file(&self) -> bool {
        let mut pair = self.profiles.windows(2);
        pair.all(|pair| pair[0].file == pair[1].file)
    }
}
