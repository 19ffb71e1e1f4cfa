//! Collects the objects that use an entry, or might.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::fleet::describe_partial_fleet;
use cpcap_analysis::uses::{EntryKey, EntryKind, ProfileUses, UsageKind};
use cpcap_analysis::{Snapshot, Uncertainty};
use cpcap_base::model::path::FieldPath;

use super::stray_names::find_stray_name;

/// See the fields of [`super::Retirement`].
#[derive(Default)]
pub(super) struct EntryUsage<'a> {
    pub shoots: Vec<ShootUsage<'a>>,
    pub children: Vec<&'a DecodedObject<'a>>,
    pub orphaned_shoots: Vec<&'a DecodedObject<'a>>,
    pub unreadable_fields: Vec<(&'a DecodedObject<'a>, FieldPath)>,
    pub hides_users: bool,
    pub may_be_used: bool,
    pub is_maintenance_target: bool,
    pub knows_shoots: bool,
    /// Whether a NamespacedCloudProfile has its own machine type of this name.
    pub is_redefined: bool,
    /// Whether some namespaces were not read.
    is_partial_fleet: bool,
}

/// A Shoot that uses the entry.
pub(super) struct ShootUsage<'a> {
    /// The stored Shoot, or its manifest if only that names the entry.
    pub item: &'a DecodedObject<'a>,
    pub control_plane: bool,
    pub pools: Vec<&'a str>,
}

impl<'a> EntryUsage<'a> {
    pub(crate) fn new(
        snapshot: &Snapshot<'a>,
        profile: &ProfileUses<'a>,
        entry: EntryKey<'a>,
    ) -> Self {
        let users = snapshot.users_of(profile, entry);
        let mut usage = Self {
            hides_users: profile.listed(entry).is_some_and(|entry| entry.is_hidden),
            is_maintenance_target: profile
                .listed(entry)
                .is_some_and(|entry| entry.is_maintenance_target),
            knows_shoots: true,
            is_partial_fleet: describe_partial_fleet(profile.item, snapshot.sources).is_some(),
            ..Self::default()
        };
        for user in users.definite {
            match user.how {
                // A child's machine types do not depend on its parent's.
                UsageKind::Child(_) if entry.what == EntryKind::MachineType => {
                    usage.is_redefined = true;
                }
                UsageKind::Child(_) => usage.children.push(user.item),
                UsageKind::Shoot { pool, .. } => usage.add_shoot(user.item, pool),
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
        for shoot in &profile.shoots {
            if let Some(path) = find_stray_name(shoot.item, entry.name)
                && !usage.shoots.iter().any(|user| user.item.is_same_object(shoot.item))
            {
                usage.hides_users = true;
                usage.unreadable_fields.push((shoot.item, path));
            }
        }
        usage
    }

    /// The uses of one Shoot are consecutive.
    fn add_shoot(&mut self, item: &'a DecodedObject<'a>, pool: Option<&'a str>) {
        match self.shoots.last_mut() {
            Some(last) if last.item.is_same_object(item) => {
                last.control_plane |= pool.is_none();
                last.pools.extend(pool);
            }
            _ => self.shoots.push(ShootUsage {
                item,
                control_plane: pool.is_none(),
                pools: Vec::from_iter(pool),
            }),
        }
    }

    pub(crate) fn is_uncertain(&self) -> bool {
        self.may_be_used
            || self.is_maintenance_target
            || self.is_partial_fleet
            || self.hides_users
            || !self.orphaned_shoots.is_empty()
    }

    /// Whether the input shows that no Shoot uses the entry. An input without Shoots does not.
    pub(crate) fn is_unused_by_shoots(&self) -> bool {
        self.shoots.is_empty() && self.knows_shoots && !self.is_uncertain()
    }
}
