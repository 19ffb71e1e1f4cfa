//! Tracks which parts of a Shoot are readable, so that no impact is derived from an unreadable
//! value.

use std::collections::BTreeSet;

use cpcap_analysis::landscape::unreadable_fields::UnreadableFields;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::revisions::Revisions;

use crate::impact::shoots::ShootRevision;

/// The parts of a Shoot that are readable in both revisions.
pub(super) struct ReadableShootParts<'a> {
    /// The Kubernetes version of the control plane.
    pub kubernetes: bool,
    /// The list of worker pools and their names.
    pub pools: bool,
    /// The pools with an unreadable value in either revision.
    unreadable_pools: BTreeSet<&'a str>,
}

impl<'a> ReadableShootParts<'a> {
    /// Takes both revisions of the Shoot before defaulting.
    pub(crate) fn new(sides: Revisions<(ShootRevision<'_, 'a>, &Shoot<'a>)>) -> Self {
        let list = FieldPath::from("spec.provider.workers");
        let kubernetes = FieldPath::from("spec.kubernetes");
        let mut parts = Self { kubernetes: true, pools: true, unreadable_pools: BTreeSet::new() };
        for (revision, shoot) in sides {
            let unread: &UnreadableFields = &revision.item.unread;
            parts.kubernetes &= !unread.hides(&kubernetes);
            parts.pools &= !unread.covers(&list);
            for (index, worker) in shoot.workers.iter().enumerate() {
                let pool = list.clone().index(index);
                parts.pools &= !unread.covers(&pool.clone().field("name"));
                if unread.hides(&pool) {
                    parts.unreadable_pools.insert(*worker.name);
                }
            }
        }
        parts
    }

    /// Whether everything needed to resolve a pool is readable.
    pub(crate) fn has_pool(&self, name: &str) -> bool {
        self.kubernetes && self.pools && !self.unreadable_pools.contains(name)
    }
}
