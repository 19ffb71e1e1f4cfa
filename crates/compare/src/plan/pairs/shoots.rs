//! Compares changed Shoots.

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_base::config::Settings;
use cpcap_base::pool::{Detach as _, TextPool};
use cpcap_base::revisions::Revisions;
use cpcap_base::threads;

use crate::impact::{self, ObjectImpact, ProfileRevision, ShootRevision};

/// Fewer Shoots than this are not worth a thread.
const SHOOTS_PER_TASK: usize = 16;

type ShootPair<'a> = Revisions<&'a DecodedObject<'a>>;

/// Returns the impact of each edit in `shoots`.
pub(super) fn compare_shoots<'a>(
    shoots: &[ShootPair<'a>],
    snapshots: &'a Revisions<Snapshot<'a>>,
    settings: &Settings,
) -> Vec<ObjectImpact<'a>> {
    let find_profile =
        |snapshot: &Snapshot<'a>, shoot| Some(snapshot.nearest_profile(shoot)?.ok()?.item);
    visit_merged(
        [&snapshots.old, &snapshots.new],
        shoots,
        |items| [find_profile(&snapshots.old, items.old), find_profile(&snapshots.new, items.new)],
        |[old, new], group| {
            compare_group(group, Revisions::new(old, new), settings, &snapshots.new.text)
        },
    )
}

/// Compares Shoots that have the same profiles, and so share their forecasters.
fn compare_group<'p>(
    group: &[&ShootPair<'_>],
    profiles: Revisions<Option<&EffectiveProfile<'_>>>,
    settings: &Settings,
    pool: &'p TextPool,
) -> Vec<ObjectImpact<'p>> {
    let Settings { preview, now, .. } = *settings;
    let matchers = profiles.map(|profile| Some(profile?.matcher(preview)));
    let revisions = Revisions::from_fn(|side| {
        Some(ProfileRevision::new(profiles[side]?, matchers[side].as_ref()?, now))
    });
    let revisions = revisions.as_ref().map(Option::as_ref);
    let forecasters = revisions.transpose().map(|sides| sides.map(|side| side.forecaster(now)));
    let forecasters = forecasters.as_ref().map(Revisions::as_ref);
    threads::map_each(group, SHOOTS_PER_TASK, |items| {
        let Revisions { old, new } = Revisions::from_fn(|side| ShootRevision {
            item: items[side],
            profile: revisions[side],
        });
        let (risks, updates) = match revisions.transpose().zip(forecasters) {
            Some((profiles, forecasters)) => {
                impact::forecast_edited_shoot(**items, profiles, forecasters)
            }
            None => Default::default(),
        };
        let changes = impact::shoot_changes(old, new, forecasters);
        ObjectImpact { changes, risks, updates, ..ObjectImpact::default() }.detach(pool)
    })
}
