//! The Shoots and worker pools that use a profile.

use std::cmp::Ordering;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::impl_detach;
use cpcap_base::model::natural::natural_all;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::source::Place;

/// A worker pool, or the whole Shoot if `pool` is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AffectedPool<'a> {
    pub namespace: &'a str,
    pub shoot: &'a str,
    pub pool: &'a str,
    /// The Shoot's region. Empty if it is irrelevant.
    pub region: &'a str,
    /// The location of the Shoot's name, which distinguishes same-named Shoots of different
    /// landscapes.
    pub at: Place,
}

impl_detach!(AffectedPool { namespace, shoot, pool, region; at });

impl<'a> AffectedPool<'a> {
    /// Refers to a whole Shoot.
    #[must_use]
    pub fn whole(shoot: &'a DecodedObject<'a>) -> Self {
        let region = Shoot::region_of(shoot.cursor());
        let meta = &shoot.object.meta;
        Self {
            namespace: *meta.namespace,
            shoot: *meta.name,
            pool: "",
            region,
            at: shoot.name_at(),
        }
    }

    /// Orders pools for a report: by name, then by location.
    pub(crate) fn compare_by_name(&self, other: &Self) -> Ordering {
        let [left, right] = [self, other].map(|pool| [pool.namespace, pool.shoot, pool.pool]);
        natural_all(left, right).then_with(|| self.at.cmp(&other.at))
    }
}

/// A Shoot that references the same profile in both revisions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReferencingShoot<'a> {
    /// The old revision.
    pub old: &'a DecodedObject<'a>,
    /// The new revision.
    pub new: &'a DecodedObject<'a>,
    /// Whether the Shoot's manifest changes. If so, its added and modified pools are reported with
    /// the Shoot.
    pub changed: bool,
}
