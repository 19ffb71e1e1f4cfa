//! The effective profiles that Shoots reference, each computed once.

use std::collections::BTreeMap;
use std::sync::Arc;

use cpcap_base::config::Preview;
use cpcap_base::model::object::ObjectKind;
use cpcap_gardener::matching::Matcher;

use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::effective_profile::{EffectiveProfile, MissingParent};
use crate::resolution::references::ProfileIndex;

/// Maps Shoots to their effective profiles.
#[derive(Debug)]
pub struct ShootProfiles<'a> {
    items: Vec<&'a DecodedObject<'a>>,
    index: ProfileIndex<'a>,
    profiles: BTreeMap<usize, SharedProfile<'a>>,
    /// The first profile of each kind, name and namespace.
    named: BTreeMap<(ObjectKind, &'a str, &'a str), &'a DecodedObject<'a>>,
}

/// Effective profiles and their compatibility matchers, by profile index.
pub type ProfileMatchers<'r, 'a> = BTreeMap<usize, (&'r EffectiveProfile<'a>, Matcher<'r, 'a>)>;

/// An effective profile that is shared with the snapshot's cache.
pub type SharedProfile<'a> = Arc<Result<EffectiveProfile<'a>, MissingParent<'a>>>;

impl<'a> ShootProfiles<'a> {
    pub(crate) fn build(
        items: Vec<&'a DecodedObject<'a>>,
        index: ProfileIndex<'a>,
        users: &[&'a DecodedObject<'a>],
        mut effective: impl FnMut(&'a DecodedObject<'a>) -> Option<SharedProfile<'a>>,
    ) -> Self {
        let mut profiles = BTreeMap::new();
        for shoot in users.iter().filter(|item| matches!(item.body, ObjectSpec::Shoot(_))) {
            if let Some(position) = index.referred_by(shoot)
                && let Some(item) = items.get(position)
                && !profiles.contains_key(&position)
                && let Some(profile) = effective(item)
            {
                profiles.insert(position, profile);
            }
        }
        let mut named = BTreeMap::new();
        for &item in &items {
            let kind = item.object.kind;
            let meta = &item.object.meta;
            if kind != ObjectKind::Shoot {
                let key = (kind, *meta.name, *meta.namespace);
                named.entry(key).or_insert(item);
            }
        }
        Self { items, index, profiles, named }
    }

    /// The profiles with their indices.
    pub(crate) fn profiles(&self) -> impl Iterator<Item = (usize, &EffectiveProfile<'a>)> {
        self.profiles
            .iter()
            .filter_map(|(position, profile)| Some((*position, Result::as_ref(profile).ok()?)))
    }

    /// Builds a matcher for each profile.
    #[must_use]
    pub fn matchers(&self, preview: Preview) -> ProfileMatchers<'_, 'a> {
        self.profiles()
            .map(|(position, profile)| (position, (profile, profile.matcher(preview))))
            .collect()
    }

    /// A Shoot's profile and its index, or `None` if it is not in the input.
    #[must_use]
    pub fn of(
        &self,
        shoot: &DecodedObject<'a>,
    ) -> Option<(usize, &Result<EffectiveProfile<'a>, MissingParent<'a>>)> {
        let position = self.position_of(shoot)?;
        Some((position, &**self.profiles.get(&position)?))
    }

    /// The index of a Shoot's profile, whether or not that is resolved.
    pub fn position_of(&self, shoot: &DecodedObject<'a>) -> Option<usize> {
        self.index.referred_by(shoot)
    }

    /// Finds a profile by kind and name in any namespace.
    #[must_use]
    pub fn anywhere(&self, kind: ObjectKind, name: &str) -> Option<&'a DecodedObject<'a>> {
        self.named
            .range((kind, name, "")..)
            .next()
            .filter(|(key, _)| (key.0, key.1) == (kind, name))
            .map(|(_, item)| *item)
    }

    /// The first profile with this kind and name that is visible from `namespace`.
    #[must_use]
    pub fn named(
        &self,
        kind: ObjectKind,
        name: &str,
        namespace: &str,
    ) -> Option<&'a DecodedObject<'a>> {
        let matches = self
            .named
            .range((kind, name, "")..)
            .take_while(|(key, _)| (key.0, key.1) == (kind, name));
        matches
            .filter(|(key, _)| !kind.namespaced() || key.2 == namespace)
            .map(|(_, item)| *item)
            .next()
    }

    /// The names of the profiles of a kind that are visible from `namespace`.
    pub fn names(&self, kind: ObjectKind, namespace: &str) -> impl Iterator<Item = &'a str> {
        let by_kind = self
            .named
            .range((kind, "", "")..)
            .map(|(key, _)| *key)
            .take_while(move |key| key.0 == kind);
        by_kind.filter(move |key| !kind.namespaced() || key.2 == namespace).map(|key| key.1)
    }

    /// Whether several profiles that match a Shoot's reference are equally near.
    #[must_use]
    pub fn is_tied(&self, shoot: &DecodedObject<'a>) -> bool {
        self.index.is_tied(shoot)
    }

    /// All profiles that match a Shoot's reference. Empty unless there are several.
    pub fn candidates_with_same_name(
        &self,
        shoot: &DecodedObject<'a>,
    ) -> impl Iterator<Item = &'a DecodedObject<'a>> {
        self.index
            .candidates_with_same_name(shoot)
            .filter_map(|position| self.items.get(position).copied())
    }
}
