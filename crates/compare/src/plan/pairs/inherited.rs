//! Reports the impacts on unchanged NamespacedCloudProfiles together with their changed parent.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use cpcap_analysis::landscape::pairing::ObjectId;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_base::model::natural::natural_all;
use cpcap_base::sort::StableSort as _;

use super::losses::{merge_project_losses, remove_inherited};
use crate::impact::{ChangeMerger, Impact, ImpactKind, merge_release_impacts, merge_risks};
use crate::plan::{ChangeState, ChangedObject};

/// Moves inherited impacts to the parent. A NamespacedCloudProfile is listed only if impacts remain
/// on its own entries.
pub(crate) fn merge_into_parents<'m, 'p>(
    mut objects: Vec<ChangedObject<'m>>,
    parent_of: impl Fn(&'m DecodedObject<'m>) -> Option<ObjectId<'p>>,
) -> Vec<ChangedObject<'m>> {
    let mut families: BTreeMap<ObjectId<'p>, Vec<usize>> = BTreeMap::new();
    for (index, object) in objects.iter().enumerate() {
        if let Some(parent) = parent_of(object.item) {
            families.entry(parent).or_default().push(index);
        }
    }
    for (id, mut children) in families {
        children.stable_sort_by(|a, b| compare_names(objects[*a].item, objects[*b].item));
        let is_parent = |object: &ChangedObject<'_>| {
            object.state == ChangeState::Changed && object.item.object_id() == id
        };
        let Some(parent) = objects.iter().position(is_parent) else {
            continue;
        };
        let mut merger = ChangeMerger::from_parent(std::mem::take(&mut objects[parent].impacts));
        let mut losses = std::mem::take(&mut objects[parent].losses);
        let mut project_losses = Vec::new();
        let mut without_image = Vec::new();
        for child in children {
            let object = &mut objects[child];
            remove_inherited(&mut object.losses, &losses);
            if object.state != ChangeState::Same {
                continue;
            }
            for mut loss in object.losses.drain(..) {
                if loss.loss.is_total() && loss.loss.failure.is_none() {
                    without_image
                        .extend(loss.machine_types.iter().map(|name| (object.item, *name)));
                }
                loss.projects.push(object.item.object.qualified());
                project_losses.push(loss);
            }
            let entries = child_entries(object.item);
            let is_own = |change: &Impact<'_>| entries.is_involved_in(change);
            merger.take_inherited(&mut object.impacts, is_own, &entries.types);
            let risks = std::mem::take(&mut object.risks);
            let updates = std::mem::take(&mut object.updates);
            let releases = std::mem::take(&mut object.releases);
            objects[parent].releases.extend(releases);
            objects[parent].risks.extend(risks);
            objects[parent].updates.extend(updates);
        }
        let object = &mut objects[parent];
        losses.extend(merge_project_losses(project_losses));
        object.losses = losses;
        object.projects.without_image = without_image;
        object.impacts = merger.finish();
        object.releases = merge_release_impacts(std::mem::take(&mut object.releases));
        object.risks = merge_risks(std::mem::take(&mut object.risks));
    }
    objects.retain(|object| object.state != ChangeState::Same || object.has_impact());
    let key =
        |object: &ChangedObject<'_>| (object.state == ChangeState::Same, object.item.object.kind);
    objects.stable_sort_by(|a, b| {
        key(a)
            .cmp(&key(b))
            .then_with(|| compare_names(a.item, b.item))
            .then_with(|| a.item.source.place().cmp(b.item.source.place()))
    });
    objects
}

/// Orders objects naturally by namespace and name.
pub(crate) fn compare_names(a: &DecodedObject<'_>, b: &DecodedObject<'_>) -> Ordering {
    let [a, b] = [&a.object.meta, &b.object.meta];
    natural_all([*a.namespace, *a.name], [*b.namespace, *b.name])
}

/// The entries that a NamespacedCloudProfile defines itself.
#[derive(Default)]
pub(crate) struct ChildEntries<'a> {
    types: BTreeSet<&'a str>,
    images: BTreeSet<&'a str>,
    versions: BTreeSet<(&'a str, &'a str)>,
}

impl ChildEntries<'_> {
    /// Whether it defines no machine types or images.
    pub(crate) fn is_empty(&self) -> bool {
        self.types.is_empty() && self.images.is_empty()
    }

    /// Whether an impact involves one of these entries.
    fn is_involved_in(&self, impact: &Impact<'_>) -> bool {
        // No wildcard, so that a new kind has to be classified here.
        let is_about_combinations = match impact.kind() {
            ImpactKind::Incompatible
            | ImpactKind::Compatible
            | ImpactKind::NoArtifact
            | ImpactKind::Flavor
            | ImpactKind::Artifact
            | ImpactKind::Default
            | ImpactKind::Stuck => true,
            ImpactKind::Impossible
            | ImpactKind::Removed
            | ImpactKind::Changed
            | ImpactKind::Maintenance
            | ImpactKind::Classification
            | ImpactKind::Format
            | ImpactKind::Vocabulary
            | ImpactKind::Added => false,
        };
        let has_type = |name: &&str| self.types.contains(name);
        let has_image = |&(image, version): &(&str, &str)| match version {
            "" => self.images.contains(image),
            _ => self.versions.contains(&(image, version)),
        };
        is_about_combinations
            && (impact.machine_types.iter().any(has_type) || impact.images.iter().any(has_image))
    }
}

pub(crate) fn child_entries<'a>(item: &'a DecodedObject<'a>) -> ChildEntries<'a> {
    let mut entries = ChildEntries::default();
    if let ObjectSpec::NamespacedCloudProfile(child) = &item.body {
        entries.types.extend(child.spec.machine_types.iter().map(|machine| *machine.name));
        for image in child.spec.machine_images.iter() {
            entries.images.insert(*image.name);
            entries
                .versions
                .extend(image.versions.iter().map(|version| (*image.name, *version.version())));
        }
    }
    entries
}
