//! Collects the users of all profile entries in one pass.

use std::collections::{BTreeMap, HashMap};

use cpcap_base::config::ProviderRules;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::model::time::Time;
use cpcap_base::source::Sources;
use cpcap_gardener::merge::replaces_parent_version;

use crate::Snapshot;
use crate::landscape::{DecodedObject, Landscape, ObjectSpec};
use crate::resolution::references::nearest_file;
use crate::uses::in_use;
use crate::uses::keys::{ShootKey, pending_keys, profile_keys, shoot_keys};
use crate::uses::required_fields::{self, RequiredFields};
use crate::uses::version_prefixes::{ResolvedPrefixes, is_prefix};
use crate::uses::{
    DanglingReference, EntryKey, EntryKind, EntryPresence, EntryUser, OverrideKind, ProfileShoot,
    ProfileUses, UsageIndex, UsageKind,
};

/// Collects the users of each profile entry. `context` supplies additional profiles and users.
#[must_use]
pub fn collect<'a>(
    selected: &'a Landscape<'a>,
    context: &'a Landscape<'a>,
    sources: &'a Sources,
) -> UsageIndex<'a> {
    Snapshot::new(selected, context, sources, &ProviderRules::default()).uses_as_written()
}

/// Like [`collect`], but resolves version prefixes as the API server would at `now`.
#[must_use]
pub fn collect_in_full<'a>(
    selected: &'a Landscape<'a>,
    context: &'a Landscape<'a>,
    sources: &'a Sources,
    now: Time,
) -> UsageIndex<'a> {
    let snapshot = Snapshot::new(selected, context, sources, &ProviderRules::default());
    UsageCollector::resolving_prefixes(&snapshot, now).finish()
}

impl<'a> Snapshot<'a> {
    /// The definite and possible users of all entries. Version prefixes are resolved as of `now`.
    pub fn uses(&self, now: Time) -> UsageIndex<'a> {
        let mut uses = UsageCollector::resolving_prefixes(self, now).finish();
        uses.mark_orphaned_users(self.sources);
        uses
    }

    /// The users of all entries, without resolving version prefixes.
    pub fn uses_as_written(&self) -> UsageIndex<'a> {
        UsageCollector::new(self, None).finish()
    }

    /// Finds only which objects refer to each profile, which saves decoding the Shoots.
    pub fn index_references(&self) -> UsageIndex<'a> {
        UsageCollector { records_entries: false, ..UsageCollector::new(self, None) }.finish()
    }
}

struct UsageCollector<'s, 'a> {
    snapshot: &'s Snapshot<'a>,
    profiles: Vec<ProfileUses<'a>>,
    /// Maps an object index to an index into `profiles`.
    profile_indexes: BTreeMap<usize, usize>,
    /// Maps a profile index to its parent, or to several equally near candidates.
    parents: BTreeMap<usize, Vec<usize>>,
    dangling: Vec<DanglingReference<'a>>,
    child_count: usize,
    shoot_count: usize,
    /// The full versions that prefixes resolve to.
    prefixes: ResolvedPrefixes<'a>,
    /// Whether an unreadable document may contain more users.
    hides_users: bool,
    /// Whether to record which entries each Shoot uses.
    records_entries: bool,
}

impl<'s, 'a> UsageCollector<'s, 'a> {
    fn resolving_prefixes(snapshot: &'s Snapshot<'a>, now: Time) -> Self {
        let mut collector = Self::new(snapshot, Some(now));
        let objects = snapshot.objects().iter().copied().chain(snapshot.other_forms());
        let shoots = objects.filter(|item| item.is_shoot());
        let profile_of = |shoot| Some(snapshot.locate_profile(shoot).ok()?.item);
        let shoots = shoots.map(|shoot| (shoot, profile_of(shoot)));
        collector.prefixes = ResolvedPrefixes::for_shoots(snapshot, shoots, now);
        collector
    }

    fn finish(mut self) -> UsageIndex<'a> {
        self.add_children();
        self.add_shoots();
        if self.records_entries {
            self.mark_unreadable_users();
        }
        UsageIndex {
            profiles: self.profiles,
            dangling: self.dangling,
            children: self.child_count,
            shoots: self.shoot_count,
            in_full: self.prefixes,
        }
    }

    /// `now` is needed only to recognise preview versions.
    fn new(snapshot: &'s Snapshot<'a>, now: Option<Time>) -> Self {
        let selected = snapshot.input;
        let context = snapshot.context;
        let items = snapshot.objects();
        let mut profiles = Vec::new();
        let mut profile_at = BTreeMap::new();
        for (index, item) in items.iter().enumerate() {
            let (spec, parent) = match &item.body {
                ObjectSpec::CloudProfile(profile) => (&**profile, None),
                ObjectSpec::NamespacedCloudProfile(child) => {
                    (&child.spec, Some(*child.parent.name))
                }
                ObjectSpec::Shoot(_) => continue,
            };
            profile_at.insert(index, profiles.len());
            let is_selected = index < selected.items.len();
            profiles.push(list_entries(item, (spec, now), parent, is_selected));
        }
        Self {
            snapshot,
            profiles,
            profile_indexes: profile_at,
            parents: BTreeMap::new(),
            dangling: Vec::new(),
            child_count: 0,
            shoot_count: 0,
            prefixes: ResolvedPrefixes::default(),
            hides_users: selected.hides_users() || context.hides_users(),
            records_entries: true,
        }
    }

    /// The indices of the profiles that an object may reference. Records a dangling reference if
    /// there is none.
    fn resolve_reference(
        &mut self,
        item: &'a DecodedObject<'a>,
        kind: &'a str,
        name: &'a str,
    ) -> Vec<usize> {
        let profiles = self.find_nearest_profiles(item);
        if profiles.is_empty() {
            self.dangling.push(DanglingReference { item, kind, name });
        }
        profiles
    }

    fn find_nearest_profiles(&self, item: &DecodedObject<'a>) -> Vec<usize> {
        self.snapshot
            .index()
            .all_nearest(item)
            .into_iter()
            .filter_map(|index| self.profile_indexes.get(&index).copied())
            .collect()
    }

    fn add_children(&mut self) {
        for (index, item) in self.snapshot.objects().iter().copied().enumerate() {
            let ObjectSpec::NamespacedCloudProfile(child) = &item.body else {
                continue;
            };
            self.child_count += 1;
            let parents = self.resolve_reference(item, "CloudProfile", *child.parent.name);
            for parent in &parents {
                let profile = &mut self.profiles[*parent];
                profile.children.push(item);
                record_overrides(profile, item, child);
            }
            if let Some(child_index) = self.profile_indexes.get(&index) {
                self.parents.insert(*child_index, parents);
            }
        }
    }

    fn add_shoots(&mut self) {
        let forms = self.snapshot.other_forms();
        let mut forms: HashMap<_, _> = forms.map(|form| (form.key(), form)).collect();
        for &item in self.snapshot.objects() {
            match forms.remove(&item.key()) {
                None => self.add_shoot(item),
                Some(other) if other.is_stored_state(self.snapshot.sources) => {
                    self.add_shoot(other);
                    self.add_manifest(item, other);
                }
                Some(other) => {
                    self.add_shoot(item);
                    self.add_manifest(other, item);
                }
            }
        }
    }

    fn add_shoot(&mut self, item: &'a DecodedObject<'a>) {
        let ObjectSpec::Shoot(reference) = &item.body else {
            return;
        };
        self.shoot_count += 1;
        let Some(reference) = reference else {
            return;
        };
        let shoot = self.records_entries.then(|| item.shoot()).flatten();
        let kind = if reference.kind.is_empty() { "CloudProfile" } else { *reference.kind };
        for index in self.resolve_reference(item, kind, *reference.name) {
            self.count_shoot(item, index);
            if let Some(shoot) = &shoot {
                self.mark_partial_versions(item, shoot, &self.with_parents(index));
                self.record_keys(item, shoot_keys(item, shoot), index);
            }
        }
    }

    /// Adds what a Shoot will use once its manifest is applied. The Shoot still counts once.
    fn add_manifest(&mut self, manifest: &'a DecodedObject<'a>, stored: &'a DecodedObject<'a>) {
        let (Some(applied), Some(running)) = (manifest.shoot(), stored.shoot()) else {
            return;
        };
        let current = self.find_nearest_profiles(stored);
        let used = shoot_keys(stored, &running);
        for index in self.find_nearest_profiles(manifest) {
            self.count_shoot(stored, index);
            // A Shoot that moves to another child of its profile still uses the same parent.
            let is_related = |current_index: &usize| {
                let family = self.with_parents(*current_index);
                self.with_parents(index).into_iter().any(|other| family.contains(&other))
            };
            let keys = if current.iter().any(is_related) {
                pending_keys(manifest, stored)
            } else {
                shoot_keys(manifest, &applied)
            };
            let (shared, added) =
                keys.into_iter().partition(|(key, ..)| used.iter().any(|(other, ..)| other == key));
            self.record_keys(stored, shared, index);
            self.record_keys(manifest, added, index);
        }
    }

    /// The index of a profile, followed by those of its parents.
    fn with_parents(&self, index: usize) -> Vec<usize> {
        let parents = self.parents.get(&index).into_iter().flatten();
        std::iter::once(index).chain(parents.copied()).collect()
    }

    fn count_shoot(&mut self, item: &'a DecodedObject<'a>, index: usize) {
        let child = self.profiles[index].item;
        for user in self.with_parents(index) {
            // Ambiguous children can share a parent; count the Shoot only once there.
            let is_new = |last: &ProfileShoot<'a>| !last.item.is_same_object(item);
            let shoots = &mut self.profiles[user].shoots;
            if shoots.last().is_none_or(is_new) {
                shoots.push(ProfileShoot { item, through: (user != index).then_some(child) });
            }
        }
    }

    fn record_keys(&mut self, item: &'a DecodedObject<'a>, keys: Vec<ShootKey<'a>>, index: usize) {
        let profiles = self.with_parents(index);
        for (key, pool, position) in keys {
            let resolved = self.resolve_prefix(item, key, position, &profiles);
            let (key, written) =
                resolved.map_or((key, None), |resolved| (resolved, Some(key.name)));
            let in_own = self.profiles[index].lists(key);
            let mut in_parents = profiles[1..].to_vec();
            in_parents.retain(|parent| self.profiles[*parent].lists(key));
            let user = |through_child| EntryUser {
                item,
                how: UsageKind::Shoot { pool, through_child },
                written,
            };
            // A child's machine or volume type shadows the parent's, so the parent's is not used.
            let shadowed =
                in_own && matches!(key.what, EntryKind::MachineType | EntryKind::VolumeType);
            if !shadowed {
                for parent in &in_parents {
                    self.record(*parent, key, user(true));
                }
            }
            if in_own || in_parents.is_empty() {
                self.record(index, key, user(false));
            }
        }
    }

    /// Marks the versions that a Shoot with a partial or omitted version may be running.
    fn mark_partial_versions(
        &mut self,
        item: &'a DecodedObject<'a>,
        shoot: &Shoot<'a>,
        profiles: &[usize],
    ) {
        if in_use::has_full_versions(shoot) {
            return;
        }
        let full = self.prefixes.of(item).cloned().unwrap_or_default();
        let lists = |image: &str, name: &str| {
            let key = EntryKey::for_image_version(image, name);
            profiles.iter().any(|index| self.profiles[*index].lists(key))
        };
        // The version that a prefix resolves to today already counts as definitely used.
        let is_open = |EntryKey { what: kind, image, name }: EntryKey<'a>| match kind {
            EntryKind::KubernetesVersion => {
                in_use::may_run(shoot, name) && full.kubernetes.as_deref() != Some(name)
            }
            EntryKind::ImageVersion => shoot.workers.iter().enumerate().any(|(index, worker)| {
                let is_same = |full: &(String, String)| (&*full.0, &*full.1) == (image, name);
                !full.images.get(&index).is_some_and(is_same)
                    && in_use::may_run_image(worker, (image, name), lists)
            }),
            EntryKind::MachineImage => shoot
                .workers
                .iter()
                .any(|worker| worker.image.is_none_or(|image| image.name.is_empty())),
            EntryKind::MachineType | EntryKind::VolumeType => false,
        };
        let mut open = Vec::new();
        for &index in profiles {
            for (position, entry) in self.profiles[index].entries.iter().enumerate() {
                let is_available = entry.presence == EntryPresence::Listed && !entry.is_preview;
                if is_available && !entry.may_be_used && is_open(entry.key) {
                    open.push((index, position));
                }
            }
        }
        for (index, position) in open {
            let entry = &mut self.profiles[index].entries[position];
            entry.may_be_used = true;
            entry.first_partial_user = Some(item);
        }
    }

    /// Marks the entries that unreadable documents or fields may refer to.
    fn mark_unreadable_users(&mut self) {
        if self.hides_users {
            self.profiles.iter_mut().for_each(ProfileUses::mark_possibly_used);
            return;
        }
        let snapshot = self.snapshot;
        for &item in snapshot.partly_readable_users() {
            let is_child = item.object.kind == ObjectKind::NamespacedCloudProfile;
            if required_fields::unreadable_reference(item).is_some() {
                let may_be_referenced = |profile: &&mut ProfileUses<'a>| {
                    !profile.hides_users && (!is_child || profile.parent.is_none()) && {
                        let origins = snapshot.origins_with_same_name(profile.item);
                        nearest_file(item.home, &origins, snapshot.sources)
                            == Some(profile.item.home)
                    }
                };
                let profiles = self.profiles.iter_mut().filter(may_be_referenced);
                profiles.for_each(ProfileUses::mark_possibly_used);
                continue;
            }
            for kind in EntryKind::ALL {
                if RequiredFields::of(kind).first_of(item).is_none() {
                    continue;
                }
                let nearest = self.find_nearest_profiles(item);
                let parents = nearest.iter().filter_map(|index| self.parents.get(index));
                let parents: Vec<usize> = parents.flatten().copied().collect();
                for index in nearest.into_iter().chain(parents) {
                    for entry in &mut self.profiles[index].entries {
                        entry.is_hidden |= entry.key.what == kind;
                    }
                }
            }
        }
    }

    /// The profile entry that a Shoot's version prefix resolves to.
    fn resolve_prefix(
        &self,
        item: &'a DecodedObject<'a>,
        key: EntryKey<'a>,
        position: Option<usize>,
        profiles: &[usize],
    ) -> Option<EntryKey<'a>> {
        let resolved = self.prefixes.whole(item, key, position)?;
        let mut entries = profiles.iter().flat_map(|index| &self.profiles[*index].entries);
        Some(entries.find(|entry| entry.key == resolved)?.key)
    }

    fn record(&mut self, index: usize, key: EntryKey<'a>, user: EntryUser<'a>) {
        let presence = if is_prefix(key) { EntryPresence::Prefix } else { EntryPresence::Missing };
        let users = &mut self.profiles[index].entry(key, presence).users;
        let is_same =
            |last: &EntryUser<'a>| last.item.is_same_object(user.item) && last.how == user.how;
        if !users.last().is_some_and(is_same) {
            users.push(user);
        }
    }
}

/// Lists a profile's entries, initially without users.
fn list_entries<'a>(
    item: &'a DecodedObject<'a>,
    (spec, now): (&'a CloudProfile<'a>, Option<Time>),
    parent: Option<&'a str>,
    selected: bool,
) -> ProfileUses<'a> {
    let mut profile = ProfileUses {
        item,
        parent,
        asked: selected,
        children: Vec::new(),
        shoots: Vec::new(),
        hides_users: false,
        may_have_child: false,
        entries: Vec::new(),
        by_key: HashMap::new(),
    };
    for key in profile_keys(spec).filter(|key| !key.name.is_empty()) {
        profile.entry(key, EntryPresence::Listed);
    }
    let mut mark_preview = |key, version: &ExpirableVersion<'_>| {
        if now.is_some_and(|now| version.classification_at(now) == Classification::Preview)
            && let Some(index) = profile.by_key.get(&key)
        {
            profile.entries[*index].is_preview = true;
        }
    };
    for entry in spec.kubernetes_versions.iter() {
        let key = EntryKey::named(EntryKind::KubernetesVersion, *entry.version);
        mark_preview(key, entry);
    }
    for image in spec.machine_images.iter() {
        for entry in image.versions.iter() {
            let key = EntryKey::for_image_version(*image.name, *entry.version());
            mark_preview(key, &entry.expirable);
        }
    }
    profile
}

/// Records a NamespacedCloudProfile as a user of the parent entries that it overrides or extends.
fn record_overrides<'a>(
    parent: &mut ProfileUses<'a>,
    item: &'a DecodedObject<'a>,
    child: &'a NamespacedCloudProfile<'a>,
) {
    let mut uses: Vec<(EntryKey<'a>, OverrideKind)> = Vec::new();
    uses.extend(profile_keys(&child.spec).filter_map(|key| match key.what {
        EntryKind::KubernetesVersion => Some((key, OverrideKind::Adjusts)),
        EntryKind::MachineType | EntryKind::VolumeType => Some((key, OverrideKind::Replaces)),
        EntryKind::MachineImage | EntryKind::ImageVersion => None,
    }));
    for image in child.spec.machine_images.iter() {
        let version_key = |version| EntryKey::for_image_version(*image.name, version);
        let adds = image.versions.iter().any(|entry| !parent.lists(version_key(*entry.version())));
        let relation = if adds { OverrideKind::Extends } else { OverrideKind::Adjusts };
        let key = EntryKey::named(EntryKind::MachineImage, *image.name);
        uses.push((key, relation));
        for version in image.versions.iter() {
            let relation = if replaces_parent_version(version) {
                OverrideKind::Replaces
            } else {
                OverrideKind::Adjusts
            };
            uses.push((version_key(*version.version()), relation));
        }
    }
    for (key, relation) in uses {
        if parent.lists(key) {
            let entry = parent.entry(key, EntryPresence::Listed);
            entry.users.push(EntryUser { item, how: UsageKind::Child(relation), written: None });
        }
    }
}
