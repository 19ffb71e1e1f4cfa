//! Compares the unchanged children of changed CloudProfiles.

use cpcap_analysis::Snapshot;
use cpcap_analysis::forecast::{ProfileEdits, ProfileEditsCache};
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::merged::visit_merged;
use cpcap_analysis::resolution::effective_profile::EffectiveProfile;
use cpcap_analysis::resolution::parents::{ParentProfile, as_namespaced};
use cpcap_base::grouping::group_by_key;
use cpcap_base::pool::Detach as _;
use cpcap_base::revisions::Revisions;
use cpcap_gardener::matching::Matcher;

use crate::impact::{
    CompareOptions, InheritedResults, ProfileRevision, ReferencingShoot, SharedResults,
    profile_changes,
};
use crate::plan::fields::field_edits::add_field_edits;
use crate::plan::pairs::siblings::SiblingResults;
use crate::plan::{ChangeState, ChangedObject};

pub(super) struct UnchangedChild<'a> {
    pub items: Revisions<&'a DecodedObject<'a>>,
    /// The Shoots that reference it in both revisions.
    pub users: Vec<ReferencingShoot<'a>>,
    /// Whether another object of the same revision has this kind and name.
    pub has_namesake: bool,
}

/// The unchanged children of one parent.
pub(super) struct Family<'a> {
    snapshots: &'a Revisions<Snapshot<'a>>,
    /// Each with the edits that reach it.
    children: Vec<(UnchangedChild<'a>, ProfileEdits<'a>)>,
    siblings: SiblingResults<'a>,
    inherited: InheritedResults,
}

/// Leaves out a child whose parent is missing in a revision.
pub(super) fn group_by_parent<'a>(
    children: Vec<UnchangedChild<'a>>,
    snapshots: &'a Revisions<Snapshot<'a>>,
    edits: &mut ProfileEditsCache<'a>,
) -> Vec<Family<'a>> {
    let keyed = children.into_iter().filter_map(|child| {
        let parents = child.items.zip(snapshots.as_ref()).map(|(item, snapshot)| {
            Some(snapshot.parents().find(item, as_namespaced(item)?, snapshot.sources)?.parent)
        });
        let parents: Revisions<&ParentProfile<'a>> = parents.transpose()?;
        let edits = edits.compare_objects(child.items, parents.map(|parent| Some(parent.item)));
        Some((parents.map(|parent| parent.item.object_id()), (child, edits)))
    });
    let build = |(_, children)| Family {
        snapshots,
        children,
        siblings: SiblingResults::new(),
        inherited: InheritedResults::new(),
    };
    group_by_key(keyed).into_iter().map(build).collect()
}

impl<'a> Family<'a> {
    /// Adds the children that the change affects to `objects`.
    pub(super) fn compare(&'a self, objects: &mut Vec<ChangedObject<'a>>, options: CompareOptions) {
        let compared = visit_merged(
            [&self.snapshots.old, &self.snapshots.new],
            &self.children,
            |(child, _)| [Some(child.items.old), Some(child.items.new)],
            |[old, new], group| {
                let profiles = Revisions::new(old, new).transpose();
                let compare = |(child, edits): &&'a (_, _)| {
                    self.compare_child(child, edits, profiles?, options)
                };
                group.iter().map(compare).collect()
            },
        );
        objects.extend(compared.into_iter().flatten());
    }

    /// Returns `None` if the change does not affect the child.
    fn compare_child(
        &'a self,
        child: &'a UnchangedChild<'a>,
        edits: &'a ProfileEdits<'a>,
        profiles: Revisions<&EffectiveProfile<'a>>,
        options: CompareOptions,
    ) -> Option<ChangedObject<'a>> {
        let now = options.now;
        let merge = || merge_profiles(child.items, self.snapshots);
        let shared = SharedResults {
            images: self.siblings.find_images(profiles, merge, edits, now),
            inherited: Some(&self.inherited),
        };
        let matchers = profiles.map(|effective| Matcher::new(&effective.profile));
        let Revisions { old, new } =
            Revisions::from_fn(|side| ProfileRevision::new(profiles[side], &matchers[side], now));
        let impact = profile_changes(&old, &new, edits, &child.users, shared, options);
        let mut object = ChangedObject::new(child.items.new, ChangeState::Same, child.has_namesake);
        object.set_impact(impact.detach(&self.snapshots.new.text));
        add_field_edits(&mut object, child.items, Some(profiles.new));
        object.has_impact().then_some(object)
    }
}

/// Returns `None` for a Shoot, or if a parent is missing.
pub(super) fn merge_profiles<'a>(
    items: Revisions<&'a DecodedObject<'a>>,
    snapshots: &Revisions<Snapshot<'a>>,
) -> Option<Revisions<EffectiveProfile<'a>>> {
    let merge = |(item, snapshot): (_, &Snapshot<'a>)| {
        EffectiveProfile::new(item, snapshot.parents(), snapshot.sources)?.ok()
    };
    items.zip(snapshots.as_ref()).map(merge).transpose()
}
