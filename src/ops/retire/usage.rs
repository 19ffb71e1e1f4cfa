//! Collects the objects that use an entry, or might.

use std::collections::{BTreeMap, HashMap};

use crate::analysis::landscape::DecodedObject;
use crate::analysis::uses::{EntryKey, EntryKind, ProfileUses, UsageKind};
use crate::analysis::{Snapshot, Uncertainty};
use crate::base::model::path::FieldPath;

/// See the fields of [`super::Retirement`].
#[derive(Default)]
pub(super) struct EntryUsage<'a> {
    /// By object index: whether the control plane uses the entry, and which worker pools do.
    pub shoots: BTreeMap<usize, (bool, Vec<&'a str>)>,
    pub children: Vec<&'a DecodedObject<'a>>,
    pub orphaned_shoots: Vec<&'a DecodedObject<'a>>,
    pub unreadable_fields: Vec<(&'a DecodedObject<'a>, FieldPath)>,
    pub hides_users: bool,
    pub may_be_used: bool,
    pub knows_shoots: bool,
}

impl<'a> EntryUsage<'a> {
    pub(crate) fn new(
        snapshot: &Snapshot<'a>,
        profile: &ProfileUses<'a>,
        entry: EntryKey<'a>,
    ) -> Self {
        let users = snapshot.users_of(profile, entry);
        let indices: HashMap<_, usize> = snapshot
            .input
            .items
            .iter()
            .map(DecodedObject::object_id)
            .zip(0..)
            .collect();
        let mut usage = Self {
            hides_users: profile.listed(entry).is_some_and(|entry| entry.is_hidden),
            knows_shoots: true,
            ..Self::default()
        };
        for user in users.definite {
            match (user.how, indices.get(&user.item.object_id())) {
                // A child's machine types do not depend on its parent's.
                (UsageKind::Child(_), _) if entry.what != EntryKind::MachineType => {
                    usage.children.push(user.item);
                }
                (UsageKind::Shoot { pool, .. }, Some(index)) => {
                    let (control_plane, pools) = usage.shoots.entry(*index).or_default();
                    *control_plane |= pool.is_none();
                    pools.extend(pool);
                }
                _ => {}
            }
        }
        for reason in users.possible {
            match reason {
                Uncertainty::MissingProfile(shoot) => usage.orphaned_shoots.push(shoot),
                Uncertainty::UnreadableField(user, path) => {
                    usage.unreadable_fields.push((user, path));
                }
                Uncertainty::PartialVersion(_) => usage.may_be_used = true,
                Uncertainty::NoShoots(_) => usage.knows_shoots = false,
                _ => {}
            }
        }
        usage
    }

    pub(crate) fn is_uncertain(&self) -> bool {
        self.may_be_used || self.hides_users || !self.orphaned_shoots.is_empty()
    }

    /// Whether the input shows that no Shoot uses the entry. An input without Shoots does not.
    pub(crate) fn is_unused_by_shoots(&self) -> bool {
        self.shoots.is_empty() && self.knows_shoots && !self.is_uncertain()
    }
}
