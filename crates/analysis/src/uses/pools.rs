//! Narrows the users of the profiles to some worker pools.

use std::collections::{HashMap, HashSet};

use super::{EntryKey, EntryKind, EntryPresence, EntryUser, UsageIndex, UsageKind};
use crate::Snapshot;
use crate::landscape::DecodedObject;

/// A Shoot, and the name of one of its pools.
type Pool<'a> = (&'a DecodedObject<'a>, &'a str);

impl<'a> EntryUser<'a> {
    /// Returns `None` for a control plane and a NamespacedCloudProfile.
    pub fn pool(&self) -> Option<Pool<'a>> {
        match self.how {
            UsageKind::Shoot { pool, .. } => Some((self.item, pool?)),
            UsageKind::Child(_) => None,
        }
    }
}

impl<'a> UsageIndex<'a> {
    /// Lists the pools of the selected profiles and of their projects, whichever profile defines the
    /// entries that they use.
    pub(crate) fn list_selected_pools(&self, snapshot: &Snapshot<'a>) -> Vec<Pool<'a>> {
        let selected = self.profiles.iter().filter(|profile| profile.asked);
        let selected: HashSet<_> = selected.map(|profile| profile.item.object_id()).collect();
        let has_selected_profile = |shoot| {
            snapshot.list_lineage(shoot).iter().any(|item| selected.contains(&item.object_id()))
        };
        let mut seen = HashSet::new();
        let mut pools = Vec::new();
        for profile in &self.profiles {
            let users = profile.entries.iter().flat_map(|entry| &entry.users);
            for (shoot, pool) in users.filter_map(EntryUser::pool) {
                if (profile.asked || has_selected_profile(shoot))
                    && seen.insert((shoot.object_id(), pool))
                {
                    pools.push((shoot, pool));
                }
            }
        }
        pools
    }

    pub(crate) fn retain_pools(&mut self, pools: &[Pool<'a>]) {
        let kept: HashSet<_> =
            pools.iter().map(|(shoot, pool)| (shoot.object_id(), *pool)).collect();
        for entry in self.profiles.iter_mut().flat_map(|profile| &mut profile.entries) {
            entry.users.retain(|user| {
                user.pool().is_some_and(|(shoot, pool)| kept.contains(&(shoot.object_id(), pool)))
            });
        }
    }

    /// Makes each pool a user of its image version in a selected profile. If no such profile defines
    /// the version, the Shoot's own profile gets the entry, and is selected.
    pub(crate) fn add_missing_version_users(
        &mut self,
        mut pools: Vec<Pool<'a>>,
        snapshot: &Snapshot<'a>,
        find_version: &dyn Fn(Pool<'a>) -> Option<(String, String)>,
    ) {
        let mut versions = HashMap::new();
        let mut shown = HashSet::new();
        for profile in &self.profiles {
            let entries = profile.entries.iter();
            for entry in entries.filter(|entry| entry.key.what == EntryKind::ImageVersion) {
                versions.insert((entry.key.image.to_owned(), entry.key.name.to_owned()), entry.key);
                if profile.asked {
                    let users = entry.users.iter().filter_map(EntryUser::pool);
                    shown.extend(users.map(|(shoot, pool)| (shoot.object_id(), pool)));
                }
            }
        }
        pools.retain(|(shoot, pool)| !shown.contains(&(shoot.object_id(), *pool)));
        for pool in pools {
            if let Some(key) = find_version(pool).and_then(|version| versions.get(&version)) {
                self.add_version_user(pool, *key, snapshot);
            }
        }
    }

    fn add_version_user(
        &mut self,
        (shoot, pool): Pool<'a>,
        key: EntryKey<'a>,
        snapshot: &Snapshot<'a>,
    ) {
        let Ok(located) = snapshot.locate_profile(shoot) else {
            return;
        };
        let mut profiles = self.profiles.iter_mut();
        let Some(profile) = profiles.find(|profile| profile.item.is_same_object(located.item))
        else {
            return;
        };
        profile.asked = true;
        let users = &mut profile.entry(key, EntryPresence::Listed).users;
        let how = UsageKind::Shoot { pool: Some(pool), through_child: false };
        if !users.iter().any(|user| user.how == how && user.item.is_same_object(shoot)) {
            users.push(EntryUser { item: shoot, how, written: None });
        }
    }
}
