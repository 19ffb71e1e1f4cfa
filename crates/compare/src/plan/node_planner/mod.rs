//! Computes the node plan of a change.

mod followed;
mod renames;
mod rollbacks;
mod shoots;

use std::collections::{HashMap, HashSet};

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::coverage::CoverageGap;
use cpcap_base::finding::Finding;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::source::Sources;
use cpcap_gardener::nodes::{CauseKind, NodeCause, NodeTiming, PoolChange};

use crate::plan::fields::harmless_edits::has_known_effect;
use crate::plan::pairs::objects::{ComparedRevisions, ObjectPair};
use crate::plan::results::diagnostics::Diagnostics;
use crate::plan::units::find_endangered_shoots;
use crate::plan::{ChangeState, ChangedObject, FieldEdit, NodePlan, ShootEvent, ShootPlan};

/// The profile fields whose only effect is on the nodes of Shoots.
const PROFILE_FIELDS: [&str; 3] = [
    "spec.caBundle",
    "spec.providerConfig.countFaultDomains",
    "spec.providerConfig.countUpdateDomains",
];

impl<'a> NodePlan<'a> {
    pub(super) fn new(
        pairs: &[ObjectPair<'a>],
        revisions: &'a ComparedRevisions<'a>,
        exports: &'a [DecodedObject<'a>],
        rejections: &[Finding],
    ) -> Self {
        let rejected: HashSet<_> = rejections
            .iter()
            .filter(|finding| finding.subject.kind() == ObjectKind::Shoot.as_str())
            .map(|finding| (finding.place.file, finding.subject.qualified()))
            .collect();
        let shoots = shoots::plan_shoots(pairs, revisions, exports, &rejected);
        Self {
            renamed_shoots: renames::find_renamed_shoots(&shoots, revisions.sources),
            endangered_shoots: find_endangered_shoots(revisions, exports),
            shoots,
        }
    }

    /// Removes the pools of the added Shoots that, according to `gaps`, no deployer creates, and
    /// delays the edits that wait for a sync.
    pub(super) fn account_for_unapplied(&mut self, gaps: &Diagnostics, sources: &Sources) {
        let unapplied = gaps.list_notes(CoverageGap::NotApplied);
        let unapplied: HashSet<_> =
            unapplied.map(cpcap_base::finding::Finding::subject_id).collect();
        for shoot in &mut self.shoots {
            if !unapplied.contains(&shoot.item.subject_id()) {
                continue;
            }
            let membership = shoot.item.membership(sources);
            if matches!(shoot.event, ShootEvent::Created) {
                shoot.pools.clear();
            } else if membership.is_some_and(|found| !found.member.unwatched_fields.is_empty()) {
                for pool in &mut shoot.pools {
                    pool.timing = pool.timing.max(NodeTiming::NextApply);
                    for cause in &mut pool.causes {
                        cause.timing = cause.timing.max(NodeTiming::NextApply);
                    }
                }
            }
        }
    }

    /// Marks the modified objects that the plan covers, lists the edits whose effect is known instead
    /// of leaving them unanalyzed, and drops those that the plan states.
    pub(super) fn mark_explained(
        &self,
        objects: &mut [ChangedObject<'a>],
        snapshot: &Snapshot<'a>,
    ) {
        let shoots: HashMap<_, _> =
            self.shoots.iter().map(|shoot| (shoot.item.object_id(), shoot)).collect();
        let profiles: HashSet<_> = self
            .pools()
            .filter(|pool| pool.is_caused_by_profile())
            .filter_map(|pool| Some(pool.shoot.changed_profile?.object_id()))
            .collect();
        for object in objects {
            let id = object.item.object_id();
            let fields = &mut object.unanalyzed;
            let is_profile_field = |section: &str| PROFILE_FIELDS.contains(&section);
            let shoot = shoots.get(&id);
            let is_known = |field: &mut FieldEdit| {
                !field.is_unknown_field
                    && (has_known_effect(field, snapshot.locate_profile(object.item).is_ok())
                        || shoot.is_some_and(|shoot| shoot.explains(&field.path)))
            };
            object.other_edits.extend(fields.extract_if(.., is_known));
            if let Some(shoot) = shoot {
                object.other_edits.retain(|field| !shoot.states(&field.path));
            } else if fields.iter().any(|field| is_profile_field(&field.section))
                && snapshot.has_shoots(object.item)
            {
                let known: Vec<_> = fields
                    .extract_if(.., |field| {
                        is_profile_field(&field.section) && !field.is_unknown_field
                    })
                    .collect();
                if !profiles.contains(&id) {
                    object.other_edits.extend(known);
                }
            }
            let sections: HashSet<_> = fields.iter().map(|field| &field.section).collect();
            object.not_judged.retain(|section| sections.contains(section));
            object.affects_nodes = object.state == ChangeState::Changed
                && (shoots.contains_key(&id) || profiles.contains(&id));
        }
    }
}

impl ShootPlan<'_> {
    /// Whether the plan shows the whole effect of the edit at `path`. That a setting replaces nodes
    /// does not tell whether the new ones work.
    fn explains(&self, path: &EditPath) -> bool {
        path.is("spec.maintenance.confineSpecUpdateRollout") && !self.pools.is_empty()
            || self.pools.iter().flat_map(|pool| &pool.causes).any(|cause| {
                matches!(cause.kind, CauseKind::Operation(_) | CauseKind::SubnetPerZone)
                    && (path.is_within(&cause.field) || path.encloses(&cause.field))
            })
    }

    /// Whether the plan also shows the edit itself, so that listing it would repeat the plan.
    fn states(&self, path: &EditPath) -> bool {
        let in_pool = path.split_entry("spec.provider.workers");
        let is_stated = |pool: &PoolChange, cause: &NodeCause| {
            let relative = match &in_pool {
                Some((name, field)) if *name == pool.name => field,
                _ => path,
            };
            let has_value = matches!(
                cause.kind,
                CauseKind::Value { .. }
                    | CauseKind::Operation(_)
                    | CauseKind::Hibernates
                    | CauseKind::Wakes
            );
            has_value && relative.is(&cause.field)
        };
        self.pools.iter().any(|pool| {
            let mut causes = pool.action_causes().chain(pool.size_causes());
            causes.any(|cause| is_stated(pool, cause))
        })
    }
}
