//! Finds objects that are removed together with a profile entry they use. The API server rejects
//! the profile until they have been deleted.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::pairing::Standing;
use crate::analysis::uses::Uses;
use crate::base::ordering::CollectOrdered as _;
use crate::base::source::Place;
use crate::ops::diff::State;
use crate::ops::diff::objects::{Landscapes, Pair};

/// The objects that the change removes.
pub(super) struct Removed<'l, 'a> {
    landscapes: &'l Landscapes<'a>,
    /// Includes objects that the user did not ask about.
    users: BTreeSet<Standing<'a>>,
    /// The references in the old revision. `None` if nothing is removed.
    uses: Option<Uses<'a>>,
}

impl<'l, 'a> Removed<'l, 'a> {
    pub fn new(all: &[Pair<'a>], landscapes: &'l Landscapes<'a>) -> Self {
        let is_gone = |pair: &&Pair<'a>| pair.state == State::Removed;
        let users: BTreeSet<Standing<'a>> = all
            .iter()
            .filter(is_gone)
            .filter_map(|pair| Some(pair.old?.standing()))
            .collect_ordered();
        let uses = (!users.is_empty()).then(|| landscapes.snapshots[0].uses_as_written());
        Self {
            landscapes,
            users,
            uses,
        }
    }

    /// The locations of the removed objects that use an entry which this profile loses.
    pub fn users_of(&self, pair: &Pair<'a>) -> Vec<Place> {
        self.found(pair).unwrap_or_default()
    }

    fn found(&self, pair: &Pair<'a>) -> Option<Vec<Place>> {
        let (old, new) = (pair.old?, pair.new?);
        let [before, after] = &self.landscapes.snapshots;
        let now = self.landscapes.settings.now;
        let uses = self.uses.as_ref()?.of(old)?;
        let versions = before.stored_versions(uses, |profile| profile, now);
        let found = after.conflicting_uses((old, new), uses, &versions, now);
        let users: BTreeMap<Standing<'a>, Place> = found
            .iter()
            .map(|usage| (usage.user.standing(), usage.user.name_at()))
            .filter(|(standing, _)| self.users.contains(standing))
            .collect_ordered();
        Some(users.into_values().collect())
    }
}
