//! Computes the node plan of a change.

mod renames;
mod shoots;

use std::collections::{HashMap, HashSet};

use crate::analysis::Snapshot;
use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Finding;
use crate::base::model::object::ObjectKind;
use crate::ops::diff::objects::{ComparedRevisions, ObjectPair};
use crate::ops::diff::{ChangeState, ChangedObject, NodePlan, ObjectDetails, ShootPlan};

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
            shoots,
        }
    }

    /// Marks the modified objects that the plan covers, and drops the fields that it explains from
    /// their unanalyzed ones.
    pub(super) fn mark_explained(
        &self,
        objects: &mut [ChangedObject<'_>],
        details: &mut [ObjectDetails<'_>],
        snapshot: &Snapshot<'_>,
    ) {
        let shoots = self.shoots.iter();
        let shoots: HashMap<_, _> = shoots
            .map(|shoot| (shoot.item.object_id(), shoot))
            .collect();
        let profiles: HashSet<_> = (self.pools())
            .filter(|pool| pool.is_caused_by_profile())
            .filter_map(|pool| Some(pool.shoot.changed_profile?.object_id()))
            .collect();
        for (object, details) in objects.iter_mut().zip(details) {
            let (id, fields) = (object.item.object_id(), &mut details.unanalyzed);
            let is_profile_field = |section: &str| PROFILE_FIELDS.contains(&section);
            if let Some(shoot) = shoots.get(&id) {
                fields.retain(|field| !shoot.explains(&field.path));
                details
                    .other_edits
                    .retain(|field| !shoot.explains(&field.path));
            } else if fields.iter().any(|field| is_profile_field(&field.section))
                && snapshot.has_shoots(object.item)
            {
                fields.retain(|field| !is_profile_field(&field.section));
            }
            let sections: HashSet<_> = fields.iter().map(|field| &field.section).collect();
            object
                .not_judged
                .retain(|section| sections.contains(section));
            details.affects_nodes = object.state == ChangeState::Changed
                && (shoots.contains_key(&id) || profiles.contains(&id));
        }
    }
}

impl ShootPlan<'_> {
    /// Whether the plan names the changed field at `path`, or a field around or within it.
    fn explains(&self, path: &str) -> bool {
        let contains = |outer: &str, inner: &str| {
            let suffix = inner.strip_prefix(outer);
            suffix.is_some_and(|suffix| suffix.is_empty() || suffix.starts_with(['.', '[']))
        };
        let mut causes = self.pools.iter().flat_map(|pool| &pool.causes);
        path == "spec.maintenance.confineSpecUpdateRollout"
            || causes.any(|cause| contains(&cause.field, path) || contains(path, &cause.field))
    }
}
