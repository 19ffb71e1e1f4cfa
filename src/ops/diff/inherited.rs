//! Reports the impacts on unchanged NamespacedCloudProfiles together with their changed parent.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::{ChangeMerger, Impact, ImpactKind};
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::base::model::natural::natural_all;
use crate::ops::diff::{ChangeState, ChangedObject, ObjectDetails};

/// Moves inherited impacts to the parent. A NamespacedCloudProfile is listed only if impacts remain
/// on its own entries.
pub(super) fn merge_into_parents<'m, 'p>(
    mut views: Vec<(ChangedObject<'m>, ObjectDetails<'m>)>,
    parent_of: impl Fn(&'m DecodedObject<'m>) -> Option<ObjectId<'p>>,
) -> Vec<(ChangedObject<'m>, ObjectDetails<'m>)> {
    let mut families: BTreeMap<ObjectId<'p>, Vec<usize>> = BTreeMap::new();
    for (at, (view, _)) in views.iter().enumerate() {
        if view.state == ChangeState::Same
            && let Some(parent) = parent_of(view.item)
        {
            families.entry(parent).or_default().push(at);
        }
    }
    for (id, children) in families {
        let is_parent = |(view, _): &(ChangedObject<'_>, _)| {
            view.state == ChangeState::Changed && view.item.object_id() == id
        };
        let Some(parent) = views.iter().position(is_parent) else {
            continue;
        };
        let mut all = ChangeMerger::from_parent(std::mem::take(&mut views[parent].1.changes));
        for child in children {
            let (view, details) = &mut views[child];
            let own = child_entries(view.item);
            all.take(&mut details.changes, |change| own.concerns(change));
            let risks = std::mem::take(&mut details.risks);
            views[parent].1.risks.extend(risks);
        }
        views[parent].1.changes = all.done();
    }
    views.retain(|(view, details)| {
        view.state != ChangeState::Same || !details.changes.is_empty() || !details.risks.is_empty()
    });
    views.sort_by(|(a, _), (b, _)| {
        let key =
            |view: &ChangedObject<'_>| (view.state == ChangeState::Same, view.item.object.kind);
        let (left, right) = (&a.item.object.meta, &b.item.object.meta);
        key(a)
            .cmp(&key(b))
            .then_with(|| {
                natural_all(
                    [*left.namespace, *left.name],
                    [*right.namespace, *right.name],
                )
            })
            .then_with(|| a.item.source.place().cmp(b.item.source.place()))
    });
    views
}

/// The entries that a NamespacedCloudProfile defines itself.
#[derive(Default)]
pub(super) struct ChildEntries<'a> {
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
    fn concerns(&self, impact: &Impact<'_>) -> bool {
        // No wildcard, so that a new kind has to be classified here.
        let pairs = match impact.kind() {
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
        let describe_image = |image: &(&str, &str)| {
            if image.1.is_empty() {
                self.images.contains(image.0)
            } else {
                self.versions.contains(image)
            }
        };
        pairs
            && (impact
                .machine_types
                .iter()
                .any(|machine| self.types.contains(machine))
                || impact.images.iter().any(describe_image))
    }
}

pub(super) fn child_entries<'a>(item: &'a DecodedObject<'a>) -> ChildEntries<'a> {
    let ObjectSpec::NamespacedCloudProfile(child) = &item.body else {
        return ChildEntries::default();
    };
    let images = || child.spec.machine_images.iter();
    ChildEntries {
        types: child
            .spec
            .machine_types
            .iter()
            .map(|machine| *machine.name)
            .collect(),
        images: images().map(|image| *image.name).collect(),
        versions: images()
            .flat_map(|image| {
                image
                    .versions
                    .iter()
                    .map(|version| (*image.name, *version.version()))
            })
            .collect(),
    }
}
