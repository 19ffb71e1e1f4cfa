//! Selects the Shoots whose nodes a change can affect, and compares their states.

use std::collections::{HashMap, HashSet};

use cpcap_analysis::forecast::{ForecastSubject, Forecaster};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::{
    EffectiveProfile, ProfileObjects, first_unreadable_field,
};
use cpcap_analysis::uses::in_use::has_full_versions;
use cpcap_analysis::uses::maintenance_targets::may_have_been_maintained;
use cpcap_analysis::uses::required_fields::changed_unreadable_field;
use cpcap_apply::KeptFields;
use cpcap_base::config::Settings;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::{SHOOT_PURPOSES, Shoot};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{FileId, Sources};
use cpcap_base::threads;
use cpcap_gardener::apply::{ShootVersions, VersionField, field_at, has_unresolved_versions};
use cpcap_gardener::maintenance::Maintenance;
use cpcap_gardener::nodes::{
    ComparisonScope, PoolChange, PoolState, ProfileNodeSettings, ShootState, compare_hibernation,
    compare_pools, create_pools, delete_pools, find_removed_pools, list_maintenance_effects,
    requests_maintenance,
};
use cpcap_gardener::shoot::unmanaged::read_shoot;
use cpcap_gardener::shoot::{
    ProfileAvailability, ProfileCatalog, ShootRequest, admit_shoot, default_shoot,
};

use super::followed::list_followed_pools;
use super::renames::find_renamed_pools;
use super::rollbacks::find_image_rollbacks;
use crate::plan::pairs::deletions::decide_deletion;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::{ChangeState, ShootEvent, ShootPlan};

/// Fewer Shoots than this are not worth a thread.
const SHOOTS_PER_TASK: usize = 256;

/// A Shoot in one revision.
#[derive(Clone, Copy)]
struct ShootRevision<'a> {
    /// The stored or merged object where that is known, and otherwise the manifest.
    content: &'a DecodedObject<'a>,
    profile: Option<ProfileObjects<'a>>,
}

/// A Shoot whose nodes may be affected.
struct Candidate<'a> {
    /// The new manifest, or the old one if the Shoot is removed.
    item: &'a DecodedObject<'a>,
    old_manifest: Option<&'a DecodedObject<'a>>,
    old: Option<ShootRevision<'a>>,
    new: Option<ShootRevision<'a>>,
    scope: ComparisonScope,
    changed_profile: Option<&'a DecodedObject<'a>>,
}

/// The old and the new revision of each changed profile.
type ChangedProfiles<'a> = HashMap<ObjectId<'a>, Revisions<&'a DecodedObject<'a>>>;

/// The effective profile of a Shoot in each revision.
type Catalogs<'m> = Revisions<Option<(&'m EffectiveProfile<'m>, ProfileCatalog<'m>)>>;

/// Plans the Shoots that change, and those that a changed profile reaches outside maintenance.
pub(super) fn plan_shoots<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &'a ComparedRevisions<'a>,
    exports: &'a [DecodedObject<'a>],
    rejected: &HashSet<(FileId, String)>,
) -> Vec<ShootPlan<'a>> {
    let mut candidates = find_changed_shoots(pairs, revisions);
    use_exports_of_deleted(&mut candidates, exports);
    let changed_profiles: ChangedProfiles<'a> = pairs
        .iter()
        .filter_map(ObjectPair::selected_update)
        .filter(|update| !update.new.is_shoot())
        .map(|update| (update.new.object_id(), update))
        .collect();
    if !changed_profiles.is_empty() {
        candidates.extend(find_reached_shoots(pairs, &changed_profiles, revisions));
    }
    for shoot in &mut candidates {
        let profile = shoot.new.and_then(|new| new.profile);
        let mut items = profile
            .into_iter()
            .flat_map(|profile| profile.parent.into_iter().chain([profile.item]));
        shoot.changed_profile = items.find(|item| changed_profiles.contains_key(&item.object_id()));
    }
    candidates.retain(|candidate| {
        let item = candidate.item;
        (candidate.scope == ComparisonScope::Everything || candidate.changed_profile.is_some())
            && candidate.is_comparable()
            && !item.object.meta.is_deleted()
            && !rejected.contains(&(item.file, item.object.qualified()))
    });
    let Settings { preview, now, .. } = *revisions.settings;
    let plans = visit_merged(
        [&revisions.snapshots.old, &revisions.snapshots.new],
        &candidates,
        // A created or deleted Shoot is planned as it is written.
        |shoot| match shoot.old.zip(shoot.new) {
            Some((old, new)) => [old, new].map(|side| Some(side.profile?.item)),
            None => [None, None],
        },
        |[old, new], group| {
            let profiles = Revisions::new(old, new);
            let matchers = profiles.map(|profile| Some(profile?.matcher(preview)));
            let catalogs = Revisions::from_fn(|side| {
                let profile = profiles[side]?;
                Some((profile, profile.admission_catalog(matchers[side].as_ref()?, now)))
            });
            threads::map_each(group, SHOOTS_PER_TASK, |shoot| {
                plan_shoot(shoot, &catalogs, revisions)
            })
        },
    );
    plans.into_iter().flatten().collect()
}

fn build_candidate<'a>(
    item: &'a DecodedObject<'a>,
    manifests: Revisions<Option<&'a DecodedObject<'a>>>,
    scope: ComparisonScope,
    revisions: &'a ComparedRevisions<'a>,
) -> Candidate<'a> {
    let mut stored = manifests.new.and_then(|new| revisions.stored_shoots.get(&new.object_id()));
    // A placeholder can be compared with the old manifest, but not with a stored value.
    if stored.is_some() && manifests.old.is_some() && first_unreadable_field(item).is_some() {
        stored = None;
    }
    let Revisions { old, new } = Revisions::from_fn(|side| {
        let content = stored.map(|stored| stored[side]).or(manifests[side])?;
        let profile = revisions.snapshots[side].locate_profile(manifests[side].unwrap_or(content));
        Some(ShootRevision { content, profile: profile.ok() })
    });
    Candidate { item, old_manifest: manifests.old, old, new, scope, changed_profile: None }
}

fn find_changed_shoots<'a>(
    pairs: &[ObjectPair<'a>],
    revisions: &'a ComparedRevisions<'a>,
) -> Vec<Candidate<'a>> {
    let mut candidates = Vec::new();
    for pair in pairs.iter().filter(|pair| pair.is_selected) {
        let requests = match pair.state {
            ChangeState::Same => continue,
            // To the API server, an object with a different name is a new object.
            ChangeState::Renamed => {
                vec![Revisions::new(pair.old, None), Revisions::new(None, pair.new)]
            }
            _ => vec![Revisions::new(pair.old, pair.new)],
        };
        for manifests in requests {
            if let Some(item) = manifests.new.or(manifests.old).filter(|item| item.is_shoot()) {
                let scope = ComparisonScope::Everything;
                candidates.push(build_candidate(item, manifests, scope, revisions));
            }
        }
    }
    candidates
}

/// The stored Shoot decides which pools a deletion removes, and whether it is confirmed.
fn use_exports_of_deleted<'a>(candidates: &mut [Candidate<'a>], exports: &'a [DecodedObject<'a>]) {
    let deleted = candidates.iter_mut().filter(|shoot| shoot.new.is_none());
    let mut deleted: HashMap<_, _> =
        deleted.filter_map(|shoot| Some((shoot.item.key(), shoot.old.as_mut()?))).collect();
    for export in exports {
        if let Some(old) = deleted.get_mut(&export.key()) {
            old.content = export;
        }
    }
}

/// The unchanged Shoots that may get other node settings or versions from a changed profile.
fn find_reached_shoots<'a>(
    pairs: &[ObjectPair<'a>],
    profiles: &ChangedProfiles<'a>,
    revisions: &'a ComparedRevisions<'a>,
) -> Vec<Candidate<'a>> {
    let changes_settings = profiles.values().any(|Revisions { old, new }| {
        node_settings(old, None).differs_from(&node_settings(new, None))
    });
    let is_reapplied = revisions.sources.deployment().apply_mode != ApplyMode::Replace;
    let resolves_again = |shoot: &DecodedObject<'_>| {
        is_reapplied
            && has_unresolved_versions(shoot.cursor())
            && !shoot.is_withheld(revisions.sources)
            && sends_partial_version(shoot, revisions.sources)
    };
    let unchanged = pairs.iter().filter(|pair| pair.state == ChangeState::Same);
    let unchanged = unchanged.filter_map(|pair| pair.old.zip(pair.new));
    let shoots = unchanged.chain(revisions.context.items.iter().map(|item| (item, item)));
    let scope = ComparisonScope::Profile;
    shoots
        .filter(|(_, new)| new.is_shoot() && (changes_settings || resolves_again(new)))
        .map(|(old, new)| {
            build_candidate(new, Revisions::new(Some(old), Some(new)), scope, revisions)
        })
        .collect()
}

fn sends_partial_version(shoot: &DecodedObject<'_>, sources: &Sources) -> bool {
    let versions = ShootVersions::read(shoot.cursor());
    let kept = KeptFields::for_object(shoot, sources);
    let is_sent = |field: &VersionField<'_>| !kept.contains(field.path().steps());
    versions.fields.iter().any(|field| field.is_partial() && is_sent(field))
}

fn node_settings<'a>(
    profile: &DecodedObject<'a>,
    parent: Option<&DecodedObject<'a>>,
) -> ProfileNodeSettings<'a> {
    let spec = |item: &DecodedObject<'a>| (item.file, item.cursor().field("spec"));
    ProfileNodeSettings {
        cloud_profile: spec(parent.unwrap_or(profile)),
        child: parent.map(|_| spec(profile)),
    }
}

impl<'a> ShootRevision<'a> {
    fn profile_settings(self) -> Option<ProfileNodeSettings<'a>> {
        self.profile.map(|profile| node_settings(profile.item, profile.parent))
    }

    fn state(self, shoot: &Shoot<'a>) -> ShootState<'a> {
        ShootState {
            file: self.content.file,
            object: self.content.cursor(),
            pools: PoolState::read_all(shoot),
            profile: self.profile_settings(),
            maintained_pools: Vec::new(),
        }
    }

    /// The state without defaults, for a Shoot whose versions do not matter.
    fn written_state(self) -> ShootState<'a> {
        self.state(&read_shoot(self.content.cursor(), self.content.release()))
    }
}

fn plan_shoot<'a: 'm, 'm>(
    shoot: &Candidate<'a>,
    catalogs: &Catalogs<'m>,
    revisions: &ComparedRevisions<'_>,
) -> Option<ShootPlan<'a>> {
    let mut plan = ShootPlan {
        item: shoot.item,
        deleted_export: None,
        purposes: shoot.list_purposes(),
        place: shoot.item.name_at(),
        changed_profile: shoot.changed_profile,
        event: ShootEvent::Created,
        pools: Vec::new(),
        removed_pools: Vec::new(),
        hibernations: Vec::new(),
        rollbacks: Vec::new(),
        followed_pools: Vec::new(),
    };
    let stored = shoot.old.map(|old| old.content);
    let export = stored.filter(|stored| stored.is_stored_state(revisions.sources));
    match (shoot.old, shoot.new) {
        (Some(old), Some(new)) => {
            let Revisions { old: before, new: after } =
                updated_states(shoot, Revisions::new(old, new), catalogs, revisions);
            plan.pools = compare_pools(&before, &after, shoot.scope);
            if before.is_hibernated() == after.is_hibernated() {
                remove_unsized_pools(&mut plan.pools, new.content);
            }
            if shoot.scope == ComparisonScope::Everything {
                plan.removed_pools = find_removed_pools(&before, &after);
                plan.hibernations = compare_hibernation(&before, &after, revisions.settings.now);
                if export.is_some() {
                    plan.rollbacks = find_image_rollbacks(shoot.old_manifest, &before, &after);
                } else if let Some(profile) = &catalogs.old
                    && may_have_been_maintained(old.content, revisions.sources)
                {
                    let shoots = Revisions::new(old.content, new.content);
                    let now = revisions.settings.now;
                    plan.followed_pools = list_followed_pools(&plan.pools, shoots, profile, now);
                }
            }
            plan.event = match shoot.scope {
                ComparisonScope::Everything if before.is_hibernated() && after.is_hibernated() => {
                    ShootEvent::StaysHibernated
                }
                _ if plan.pools.is_empty()
                    && plan.hibernations.is_empty()
                    && plan.removed_pools.is_empty() =>
                {
                    return None;
                }
                _ => ShootEvent::Updated { renamed_pools: find_renamed_pools(&before, &after) },
            };
        }
        (Some(old), None) => {
            plan.deleted_export = export;
            plan.event = ShootEvent::Deleted(decide_deletion(shoot.item, export));
            plan.pools = delete_pools(&old.written_state());
        }
        (None, new) => {
            plan.pools = create_pools(&new?.written_state());
            remove_unsized_pools(&mut plan.pools, shoot.item);
        }
    }
    Some(plan)
}

/// Leaves out the pools whose `maximum` is a placeholder, which would seem to have no nodes.
fn remove_unsized_pools(pools: &mut Vec<PoolChange>, shoot: &DecodedObject<'_>) {
    if shoot.unread.is_empty() {
        return;
    }
    let workers = field_at(shoot.cursor(), "spec.provider.workers").list(|pool| pool);
    let is_unsized = |pool: &&Cursor<'_>| {
        let maximum = pool.field("maximum");
        maximum.is_set() && maximum.integer().is_none()
    };
    let names = workers.iter().filter(is_unsized).map(|pool| *pool.field("name").string());
    let names: HashSet<&str> = names.collect();
    pools.retain(|pool| !names.contains(pool.name.as_str()));
}

impl<'a> Candidate<'a> {
    /// Whether all unknown values are placeholders that both revisions have, and so stay the same.
    fn is_comparable(&self) -> bool {
        let mut sides = self.old.iter().chain(&self.new);
        if sides.clone().all(|side| first_unreadable_field(side.content).is_none()) {
            return true;
        }
        sides.all(|side| side.content.lacks_only_placeholders())
            && self.old.zip(self.new).is_none_or(|(old, new)| {
                changed_unreadable_field(old.content, Some(new.content)).is_none()
                    && changed_unreadable_field(new.content, Some(old.content)).is_none()
            })
    }

    fn list_purposes(&self) -> Vec<&'a str> {
        let read = |item: &DecodedObject<'a>| {
            *item.cursor().field("spec").field("purpose").optional_string()
        };
        // A manifest that omits the purpose keeps the stored one.
        let stored = self.old.map(|old| read(old.content).unwrap_or(SHOOT_PURPOSES[0]));
        let manifests = self.old_manifest.into_iter().chain([self.item]);
        // The stored Shoot shows what a placeholder stands for.
        let known = manifests.filter_map(read).filter(|purpose| SHOOT_PURPOSES.contains(purpose));
        known.chain(stored).collect()
    }
}

/// Defaults both revisions of a Shoot as the API server does in an update.
fn updated_states<'m>(
    shoot: &Candidate<'_>,
    Revisions { old, new }: Revisions<ShootRevision<'m>>,
    catalogs: &Catalogs<'m>,
    revisions: &ComparedRevisions<'_>,
) -> Revisions<ShootState<'m>> {
    let [stored, sent] =
        [old, new].map(|side| read_shoot(side.content.cursor(), side.content.release()));
    let profiles = catalogs.as_ref().map(|profile| match profile {
        Some((_, catalog)) => ProfileAvailability::Offer(catalog),
        None => ProfileAvailability::Absent { family: None },
    });
    // An apply deletes a version that the previous manifest had, so the highest one is selected.
    let omits_version =
        |manifest: &DecodedObject<'_>| Shoot::read(manifest.cursor()).kubernetes_version.is_empty();
    let keeps_omitted = || {
        revisions.sources.deployment().apply_mode != ApplyMode::Replace
            && shoot.old_manifest.is_none_or(omits_version)
    };
    let apply = |profile: ProfileAvailability<'_, 'm>| {
        if has_full_versions(&sent) {
            return new.state(&sent);
        }
        let mut sent = sent.clone();
        if sent.kubernetes_version.is_empty() && keeps_omitted() {
            let stored = default_shoot(&stored, profiles.old).shoot;
            sent.kubernetes_version.value = *stored.kubernetes_version;
        }
        let request = ShootRequest { profile, old: Some((&stored, profiles.old)), create: false };
        new.state(&admit_shoot(&sent, request).shoot)
    };
    let before = match shoot.scope {
        ComparisonScope::Everything if has_full_versions(&stored) => old.state(&stored),
        ComparisonScope::Everything => old.state(&default_shoot(&stored, profiles.old).shoot),
        // What the next apply does even without the profile change is not its effect.
        ComparisonScope::Profile => {
            ShootState { profile: old.profile_settings(), ..apply(profiles.old) }
        }
    };
    let mut after = apply(profiles.new);
    if new.profile.is_none() {
        after.keep_omitted_images(&before);
    }
    if let Some((profile, catalog)) = &catalogs.new
        && requests_maintenance(&after)
    {
        let item = new.content;
        let shoot = &default_shoot(&sent, profiles.new).shoot;
        let maintenance = Maintenance::new(catalog.matcher);
        let now = revisions.settings.now;
        let forecaster = Forecaster::new(profile, &maintenance, catalog, (now, now));
        if let Some(window) = forecaster.forecast_next_window(ForecastSubject { item, shoot }) {
            after.maintained_pools = list_maintenance_effects(
                &ForecastSubject { item, shoot }.cluster(),
                &window.resulting_cluster(),
            );
        }
    }
    Revisions::new(before, after)
}
