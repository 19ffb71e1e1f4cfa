//! Finds the Shoots whose autoscaler gets a lower node limit than their pools allow.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Place;

use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::{Harm, NeighborHazard, read_purpose};

/// The limit can change in a Shoot's profile, in its parent, or through a move to another profile.
/// The pools can also be resized beyond it, or belong to a new Shoot.
pub(crate) fn find_capped_shoots(revisions: &ComparedRevisions<'_>) -> Vec<NeighborHazard> {
    let old = &revisions.snapshots.old;
    let new = &revisions.snapshots.new;
    if !new.objects().iter().any(|profile| read_limit(profile).is_some()) {
        return Vec::new();
    }
    let is_shoot = |item: &&&DecodedObject<'_>| item.object.kind == ObjectKind::Shoot;
    let mut previous = HashMap::<_, Vec<_>>::new();
    for shoot in old.objects().iter().filter(is_shoot) {
        previous.entry(shoot.key()).or_default().push(*shoot);
    }
    let examine = |item: &&DecodedObject<'_>| {
        let (limit, place) = find_limit(item, new)??;
        let namesakes = previous.get(&item.key()).map_or(&[][..], Vec::as_slice);
        let unchanged = namesakes.iter().find(|shoot| shoot.is_same_object(item));
        for shoot in unchanged.map_or(namesakes, std::slice::from_ref) {
            let is_resized = || unchanged.is_none() && sum_maximums(item) != sum_maximums(shoot);
            if find_limit(shoot, old)?.is_some_and(|(before, _)| before <= limit) && !is_resized() {
                return None;
            }
        }
        let shoot = item.shoot()?;
        let minimum =
            shoot.workers.iter().filter_map(|pool| *pool.minimum).fold(0, i64::saturating_add);
        let maximum = sum_maximums(item);
        // Other findings report a limit below the minimum.
        (minimum..maximum).contains(&limit).then(|| NeighborHazard {
            harm: Harm::AutoscalingCapped { limit },
            place,
            shoot: item.subject().clone(),
            shoot_place: item.name_at(),
            purpose: read_purpose(item).to_owned(),
        })
    };
    new.objects().iter().filter(is_shoot).filter_map(examine).collect()
}

fn sum_maximums(shoot: &DecodedObject<'_>) -> i64 {
    shoot.shoot().map_or(0, |shoot| {
        shoot.workers.iter().filter_map(|pool| *pool.maximum).fold(0, i64::saturating_add)
    })
}

fn read_limit(profile: &DecodedObject<'_>) -> Option<(i64, Place)> {
    let limit = profile.body.profile()?.max_nodes_total;
    Some((limit.value.filter(|nodes| *nodes > 0)?, Place { file: profile.file, span: limit.span }))
}

/// Returns the limit of a Shoot, or `None` if its profile is unknown.
fn find_limit(shoot: &DecodedObject<'_>, snapshot: &Snapshot<'_>) -> Option<Option<(i64, Place)>> {
    let profile = *snapshot.candidates(shoot).first()?;
    Some(read_limit(profile).or_else(|| read_limit(snapshot.candidates(profile).first()?)))
}
