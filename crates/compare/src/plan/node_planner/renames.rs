//! Recognizes renamed pools and Shoots. Gardener has no rename: it deletes one and creates another.

use std::collections::{HashMap, HashSet, VecDeque};
use std::hash::Hash;

use cpcap_base::model::shoot::Shoot;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;
use cpcap_gardener::nodes::ShootState;

use crate::plan::{ShootEvent, ShootPlan};

/// Pairs each removed pool with the most similar added one, and returns their names. A pool that
/// cannot have nodes loses none, and replaces none.
pub(super) fn find_renamed_pools<'a>(
    old: &ShootState<'a>,
    new: &ShootState<'a>,
) -> Vec<Revisions<String>> {
    let [removed, added] = [(old, new), (new, old)].map(|(shoot, other)| {
        let names: HashSet<&str> = other.pools.iter().map(|pool| pool.name).collect();
        shoot
            .pools
            .iter()
            .filter(|pool| pool.size.maximum > 0 && !names.contains(pool.name))
            .collect::<Vec<_>>()
    });
    let pairs = pair_by_keys(removed, added, 3, |pool, pass| {
        ((pass < 2).then_some(pool.machine_type), (pass == 0).then(|| pool.zones.clone()))
    });
    pairs.into_iter().map(|pools| pools.map(|pool| pool.name.to_owned())).collect()
}

/// Pairs each removed Shoot with an added one in the same region that has the same pool names and
/// the same name or namespace, or that takes its place in a file.
pub(super) fn find_renamed_shoots(
    shoots: &[ShootPlan<'_>],
    sources: &Sources,
) -> Vec<Revisions<usize>> {
    let select = |is_selected: fn(&ShootEvent) -> bool| -> Vec<_> {
        (0..shoots.len()).filter(|index| is_selected(&shoots[*index].event)).collect()
    };
    let removed = select(|event| matches!(event, ShootEvent::Deleted(_)));
    let added = select(|event| matches!(event, ShootEvent::Created));
    pair_by_keys(removed, added, 3, |index, pass| {
        let plan = &shoots[index];
        let shoot = Shoot::read(plan.item.cursor());
        let meta = &plan.item.object.meta;
        let pools = || shoot.workers.iter().map(|worker| *worker.name).collect();
        let (scope, pools): (String, Vec<&str>) = match pass {
            0 => ((*meta.name).to_owned(), pools()),
            1 => ((*meta.namespace).to_owned(), pools()),
            _ => (sources.get(plan.item.file).path().to_owned(), Vec::new()),
        };
        (*shoot.provider.provider_type, *shoot.region, scope, pools)
    })
}

/// Pairs removed and added items that have equal keys, in passes from the strictest key on.
fn pair_by_keys<T: Copy, K: Eq + Hash>(
    mut removed: Vec<T>,
    mut added: Vec<T>,
    passes: usize,
    key: impl Fn(T, usize) -> K,
) -> Vec<Revisions<T>> {
    let mut pairs = Vec::new();
    for pass in 0..passes {
        if removed.is_empty() || added.is_empty() {
            break;
        }
        let mut candidates: HashMap<K, VecDeque<usize>> = HashMap::new();
        for (index, item) in added.iter().enumerate() {
            candidates.entry(key(*item, pass)).or_default().push_back(index);
        }
        let mut unpaired: Vec<Option<T>> = added.into_iter().map(Some).collect();
        removed.retain(|old| {
            let index = candidates.get_mut(&key(*old, pass)).and_then(VecDeque::pop_front);
            let new = index.and_then(|index| unpaired[index].take());
            pairs.extend(new.map(|new| Revisions::new(*old, new)));
            new.is_none()
        });
        added = unpaired.into_iter().flatten().collect();
    }
    pairs
}
