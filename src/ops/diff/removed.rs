//! Finds objects that are removed together with a profile entry they use. The API server rejects
//! the profile until they have been deleted.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::uses::UsageIndex;
use crate::base::source::Place;
use crate::ops::diff::ChangeState;
use crate::ops::diff::objects::{ComparedRevisions, ObjectPair};

/// The objects that the change removes.
pub(super) struct RemovedObjects<'l, 'a> {
    landscapes: &'l ComparedRevisions<'a>,
    /// Includes objects that the user did not ask about.
    users: BTreeSet<ObjectId<'a>>,
    /// The references in the old revision. `None` if nothing is removed.
    uses: Option<UsageIndex<'a>>,
}

impl<'l, 'a> RemovedObjects<'l, 'a> {
    pub(crate) fn new(all: &[ObjectPair<'a>], landscapes: &'l ComparedRevisions<'a>) -> Self {
        let is_removed = |pair: &&ObjectPair<'a>| pair.state == ChangeState::Removed;
        let users: BTreeSet<ObjectId<'a>> = all
            .iter()
            .filter(is_removed)
            .filter_map(|pair| Some(pair.old?.object_id()))
            .collect();
        let uses = (!users.is_empty()).then(|| landscapes.snapshots[0].uses_as_written());
        Self {
            landscapes,
            users,
            uses,
        }
    }

    /// The locations of the removed objects that use an entry which this profile loses.
    pub(crate) fn users_of(&self, pair: &ObjectPair<'a>) -> Vec<Place> {
        self.found(pair).unwrap_or_default()
    }

    fn found(&self, pair: &ObjectPair<'a>) -> Option<Vec<Place>> {
        let (old, new) = (pair.old?, pair.new?);
        let [before, after] = &self.landscapes.snapshots;
        let now = self.landscapes.settings.now;
        let uses = self.uses.as_ref()?.of(old)?;
        let versions = before.stored_versions(uses, |profile| profile, now);
        let found = after.conflicting_uses((old, new), uses, &versions, now);
        let users: BTreeMap<ObjectId<'a>, Place> = found
            .iter()
            .map(|usage| (usage.user.object_id(), usage.user.name_at()))
            .filter(|(id, _)| self.users.contains(id))
            .collect();
        Some(users.into_values().collect())
    }
}
