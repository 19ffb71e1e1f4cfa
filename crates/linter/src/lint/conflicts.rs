//! Runs the rules for profile updates that conflict with existing users.

use std::collections::{BTreeMap, HashSet};

use cpcap_analysis::landscape::pairing::{ObjectId, StoredObjects};
use cpcap_analysis::landscape::{DecodedObject, Landscape};
use cpcap_analysis::resolution::ambiguity::ProfileAmbiguities;
use cpcap_analysis::resolution::parents::{DefaultedChild, as_namespaced};
use cpcap_analysis::uses::in_use::{
    UsageConflict, depends_on_shoots, may_conflict, unavailable_version_conflicts,
};
use cpcap_analysis::uses::required_fields::is_fully_readable;
use cpcap_analysis::uses::{ProfileUses, unchecked};
use cpcap_analysis::{Snapshot, Uncertainty, messages};
use cpcap_base::config::Settings;
use cpcap_base::finding::{Finding, Stage};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::release::Behavior;

use super::namespaced::ChildAdmissionStep;
use crate::lint::{UnreadableUser, describe_uncertainty};
use crate::rules::change::made_unavailable;
use crate::rules::{self, ReferencesView, RuleCheck};

/// The conflicts of all updated profiles.
#[derive(Default)]
pub(super) struct UpdateConflicts<'a> {
    in_use: ConflictsByProfile<'a>,
    pinned_pools: ConflictsByProfile<'a>,
    unavailable: ConflictsByProfile<'a>,
    /// The Shoots that may use a removed entry through a missing profile or a partial version.
    pub(super) possible_users: Vec<UnreadableUser>,
}

impl<'a> UpdateConflicts<'a> {
    pub(super) fn new(
        snapshot: &Snapshot<'a>,
        stored: &'a Landscape<'a>,
        pairs: &StoredObjects<'a>,
        settings: &Settings,
    ) -> Self {
        let input: &'a Landscape<'a> = snapshot.input;
        let context: &'a Landscape<'a> = snapshot.context;
        let mut items = input.items.iter().chain(&context.items);
        if !items.any(|item| may_have_conflicts(item, pairs, settings)) {
            return Self::default();
        }
        let before =
            Snapshot::new(stored, snapshot.context, snapshot.sources, &settings.provider_rules);
        let stored_profile = |profile: &'a DecodedObject<'a>| pairs.of(profile).unwrap_or(profile);
        let mut conflicts_by_profile = BTreeMap::new();
        let mut pinned_pools = BTreeMap::new();
        let mut unavailable = BTreeMap::new();
        let mut possible_users = Vec::new();
        for uses in snapshot.uses_as_written().profiles.iter().filter(|uses| uses.asked) {
            let Some(old) = pairs.of(uses.item) else {
                continue;
            };
            let versions = before.stored_versions(uses, stored_profile, settings.now);
            let conflicts =
                snapshot.conflicting_uses((old, uses.item), uses, &versions, settings.now);
            if let Some((old_spec, new_spec)) = old.body.profile().zip(uses.item.body.profile()) {
                if may_override_lifecycles(uses.item, settings)
                    && let Ok(parent) = snapshot.parent_of(uses.item)
                {
                    let (new, _) =
                        DefaultedChild::for_run(new_spec.clone(), Some(old_spec), settings);
                    let users = unavailable_version_conflicts(
                        (old_spec, &new.profile),
                        parent,
                        uses,
                        &versions,
                        settings.now,
                    );
                    unavailable.insert(uses.item.object_id(), (old, users));
                }
                let pools = unchecked::find_pinned_pools(
                    old_spec,
                    new_spec,
                    uses,
                    snapshot.sources.deployment(),
                    settings.now,
                );
                if !pools.is_empty() {
                    pinned_pools.insert(uses.item.object_id(), (old, pools));
                }
                possible_users.extend(find_possible_users(
                    snapshot,
                    (old_spec, new_spec),
                    uses,
                    &conflicts,
                    settings,
                ));
            }
            if !conflicts.is_empty() {
                conflicts_by_profile.insert(uses.item.object_id(), (old, conflicts));
            }
        }
        // Every candidate of an ambiguous reference yields the same entry.
        possible_users
            .dedup_by(|a, b| (a.place, &a.what, &a.profile) == (b.place, &b.what, &b.profile));
        let ambiguities = snapshot.ties();
        if !ambiguities.all.is_empty() {
            keep_certain(&mut conflicts_by_profile, ambiguities);
            keep_certain(&mut pinned_pools, ambiguities);
            keep_certain(&mut unavailable, ambiguities);
        }
        Self { in_use: conflicts_by_profile, pinned_pools, unavailable, possible_users }
    }

    /// Reports the versions in use that a NamespacedCloudProfile makes unavailable. That is the last
    /// step of its admission, so the errors are deferred if an earlier step fails.
    pub(super) fn report_unavailable(
        &self,
        child: &'a DecodedObject<'a>,
        failed_step: Option<ChildAdmissionStep>,
        out: &mut Vec<Finding>,
    ) {
        let Some((_, users)) = self.unavailable.get(&child.object_id()) else { return };
        let mut errors = Vec::new();
        made_unavailable::report_users(child, users, &mut errors);
        for error in errors {
            let error = error.at_stage(Stage::Admission);
            out.push(if failed_step.is_some() { error.deferred() } else { error });
        }
    }

    pub(super) fn report(&self, item: &'a DecodedObject<'a>, out: &mut Vec<Finding>) {
        let [conflicts, pools] =
            [&self.in_use, &self.pinned_pools].map(|by_profile| by_profile.get(&item.object_id()));
        let (Some((stored, _)), Some(profile)) = (conflicts.or(pools), item.body.profile()) else {
            return;
        };
        let view = ReferencesView {
            profile,
            stored,
            in_use: conflicts.map_or(&[], |(_, conflicts)| conflicts),
            pinned_pools: pools.map_or(&[], |(_, pools)| pools),
        };
        for rule in rules::all().filter(|rule| rule.applies(item.document.incomplete)) {
            if let RuleCheck::References(check) = rule.check {
                check(&view, &mut rule.object_reporter(item, out));
            }
        }
    }
}

/// The stored profile and the conflicts, by updated profile.
type ConflictsByProfile<'a> =
    BTreeMap<ObjectId<'a>, (&'a DecodedObject<'a>, Vec<UsageConflict<'a>>)>;

/// Whether `item` updates a profile in a way that may conflict with its users.
fn may_have_conflicts<'a>(
    item: &'a DecodedObject<'a>,
    pairs: &StoredObjects<'a>,
    settings: &Settings,
) -> bool {
    let Some(new) = item.body.profile() else {
        return false;
    };
    let Some(old) = pairs.of(item).and_then(|old| old.body.profile()) else {
        return false;
    };
    may_conflict(old, new) || may_override_lifecycles(item, settings)
}

fn may_override_lifecycles(item: &DecodedObject<'_>, settings: &Settings) -> bool {
    settings.gates.lifecycle
        && as_namespaced(item).is_some()
        && item.release().has(Behavior::LifecycleOverrides)
}

/// Keeps a conflict with an ambiguous reference only if it occurs with every candidate profile.
fn keep_certain<'a>(
    conflicts_by_profile: &mut ConflictsByProfile<'a>,
    ambiguities: &ProfileAmbiguities<'a>,
) {
    let is_uncertain = |conflict: &UsageConflict<'a>| {
        ambiguities.for_user(conflict.user).is_some_and(|ambiguity| {
            !ambiguity
                .profiles
                .iter()
                .all(|profile| has_conflict(conflicts_by_profile, profile, conflict))
        })
    };
    let uncertain: Vec<Vec<bool>> = conflicts_by_profile
        .values()
        .map(|(_, conflicts)| conflicts.iter().map(is_uncertain).collect())
        .collect();
    for ((_, conflicts), uncertain) in conflicts_by_profile.values_mut().zip(uncertain) {
        let mut uncertain = uncertain.into_iter();
        conflicts.retain(|_| !uncertain.next().unwrap_or_default());
    }
    conflicts_by_profile.retain(|_, (_, conflicts)| !conflicts.is_empty());
}

/// Whether the update of `profile` has the same `conflict` with the same user.
fn has_conflict<'a>(
    conflicts_by_profile: &ConflictsByProfile<'a>,
    profile: &'a DecodedObject<'a>,
    conflict: &UsageConflict<'a>,
) -> bool {
    let Some((_, conflicts)) = conflicts_by_profile.get(&profile.object_id()) else {
        return false;
    };
    conflicts
        .iter()
        .any(|other| other.what == conflict.what && other.user.is_same_object(conflict.user))
}

fn find_possible_users<'a>(
    snapshot: &Snapshot<'a>,
    (old, new): (&CloudProfile<'a>, &CloudProfile<'a>),
    uses: &ProfileUses<'a>,
    conflicts: &[UsageConflict<'a>],
    settings: &Settings,
) -> Vec<UnreadableUser> {
    if !uses.item.unread.is_settled()
        || !depends_on_shoots(old, new, !new.machine_capabilities.is_empty())
    {
        return Vec::new();
    }
    let parent = snapshot.parent_of(uses.item).ok().map(|parent| &parent.profile);
    let definite: HashSet<_> = conflicts.iter().map(|conflict| conflict.user.object_id()).collect();
    let mut partial = unchecked::find_partial_version_users((old, new), parent, uses, settings.now);
    // Shoots with a conflict or an unreadable field are already reported.
    partial.retain(|shoot| !definite.contains(&shoot.object_id()) && is_fully_readable(shoot));
    let orphans = snapshot.orphaned_shoots(uses.item).into_iter().map(Uncertainty::MissingProfile);
    orphans
        .chain(partial.into_iter().map(Uncertainty::PartialVersion))
        .chain(snapshot.ties().of(uses.item).map(Uncertainty::AmbiguousProfile))
        .filter_map(|reason| {
            Some(UnreadableUser {
                place: match &reason {
                    Uncertainty::AmbiguousProfile(ambiguity) => ambiguity.users.first()?.name_at(),
                    _ => reason.place()?,
                },
                what: describe_uncertainty(&reason, snapshot.sources),
                profile: messages::describe_object(uses.item),
            })
        })
        .collect()
}
