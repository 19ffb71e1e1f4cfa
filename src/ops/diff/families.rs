//! Reports the impacts on unchanged NamespacedCloudProfiles together with their changed parent.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::impact::{Impact, Kind, United};
use crate::analysis::landscape::pairing::Standing;
use crate::analysis::landscape::{Body, Item};
use crate::base::model::natural::natural_all;
use crate::base::ordering::Order as _;
use crate::ops::diff::{ChangedObject, State};

/// Moves inherited impacts to the parent. A NamespacedCloudProfile is listed only if impacts remain
/// on its own entries.
pub(super) fn unite<'m, 'p>(
    mut views: Vec<ChangedObject<'m>>,
    parent_of: impl Fn(&'m Item<'m>) -> Option<Standing<'p>>,
) -> Vec<ChangedObject<'m>> {
    let mut families: BTreeMap<Standing<'p>, Vec<usize>> = BTreeMap::new();
    for (at, view) in views.iter().enumerate() {
        if view.state == State::Same
            && let Some(parent) = parent_of(view.item)
        {
            families.entry(parent).or_default().push(at);
        }
    }
    for (standing, children) in families {
        let is_parent = |view: &ChangedObject<'_>| {
            view.state == State::Changed && view.item.standing() == standing
        };
        let Some(parent) = views.iter().position(is_parent) else {
            continue;
        };
        let mut all = United::of_parent(std::mem::take(&mut views[parent].impacts));
        for child in children {
            let view = &mut views[child];
            let own = own(view.item);
            all.take(&mut view.impacts, |impact| own.concerns(impact));
        }
        views[parent].impacts = all.done();
    }
    views.retain(|view| view.state != State::Same || !view.impacts.is_empty());
    views.order_by(|a, b| {
        let key = |view: &ChangedObject<'_>| (view.state == State::Same, view.item.object.kind);
        let (of_a, of_b) = (&a.item.object.meta, &b.item.object.meta);
        key(a)
            .cmp(&key(b))
            .then_with(|| natural_all([*of_a.namespace, *of_a.name], [*of_b.namespace, *of_b.name]))
            .then_with(|| a.item.source.place().cmp(b.item.source.place()))
    });
    views
}

/// The entries that a NamespacedCloudProfile defines itself.
#[derive(Default)]
pub(super) struct Own<'a> {
    types: BTreeSet<&'a str>,
    images: BTreeSet<&'a str>,
    versions: BTreeSet<(&'a str, &'a str)>,
}

impl Own<'_> {
    /// Whether it defines no machine types or images.
    pub fn is_empty(&self) -> bool {
        self.types.is_empty() && self.images.is_empty()
    }

    /// Whether an impact involves one of these entries.
    fn concerns(&self, impact: &Impact<'_>) -> bool {
        // No wildcard, so that a new kind has to be classified here.
        let pairs = match impact.kind() {
            Kind::Incompatible
            | Kind::Compatible
            | Kind::NoArtifact
            | Kind::Flavor
            | Kind::Artifact
            | Kind::Default
            | Kind::Stuck => true,
            Kind::Impossible
            | Kind::Removed
            | Kind::Changed
            | Kind::Maintenance
            | Kind::Classification
            | Kind::Format
            | Kind::Vocabulary
            | Kind::Added => false,
        };
        let of_image = |image: &(&str, &str)| {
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
                || impact.images.iter().any(of_image))
    }
}

pub(super) fn own<'a>(item: &'a Item<'a>) -> Own<'a> {
    let Body::NamespacedCloudProfile(child) = &item.body else {
        return Own::default();
    };
    let images = || child.spec.machine_images.iter();
    Own {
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
