//! Finds the profile entries that a change edits. A Shoot that reads none of them keeps its
//! forecast, so most Shoots need not be validated at all.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::shoot::Shoot;
use cpcap_base::revisions::{Revisions, Side};
use cpcap_base::yaml::NodeValue;
use cpcap_gardener::maintenance::{Cluster, SimulatedWindow};
use cpcap_gardener::shoot::ImageVersion;

use super::Component;
use crate::landscape::DecodedObject;
use crate::landscape::pairing::ObjectId;

/// The names of the entries that differ between two revisions of a profile and its parent.
#[derive(Clone, Debug, Default)]
pub struct ProfileEdits<'a> {
    /// Whether any other field differs. Every Shoot may depend on it.
    is_global: bool,
    /// Whether anything differs besides the Kubernetes versions and volume types.
    reaches_images: bool,
    /// Whether a machine type or region differs that both revisions have.
    modifies_machines: bool,
    /// Machine types, volume types and regions.
    names: BTreeSet<&'a str>,
    images: BTreeSet<&'a str>,
    /// The versions whose edit matters to admission, by image. The image is empty for Kubernetes,
    /// and an empty version is the image itself.
    versions: BTreeSet<(&'a str, &'a str)>,
    /// The other edited versions: those with only a new classification or expiration date.
    rescheduled: BTreeSet<(&'a str, &'a str)>,
}

/// Compares the revisions of a CloudProfile once, however many children it has.
#[derive(Default)]
pub struct ProfileEditsCache<'a>(HashMap<Revisions<ObjectId<'a>>, ProfileEdits<'a>>);

impl<'a> ProfileEditsCache<'a> {
    /// Finds the edits between two revisions of a profile, which need not be merged.
    pub fn compare_objects(
        &mut self,
        items: Revisions<&'a DecodedObject<'a>>,
        parents: Revisions<Option<&'a DecodedObject<'a>>>,
    ) -> ProfileEdits<'a> {
        let roots = parents.zip(items).map(|(parent, item)| parent.unwrap_or(item));
        let key = roots.map(DecodedObject::object_id);
        let compare_roots = || ProfileEdits::between(roots.old, roots.new);
        let mut edits = self.0.entry(key).or_insert_with(compare_roots).clone();
        edits.is_global |= items.old.release() != items.new.release()
            || parents.old.is_some() != parents.new.is_some();
        if parents.new.is_some() {
            edits = edits.with_objects(items.old, items.new);
            // An entry that one of the two gains or loses may be an override of the other's.
            let lists_name = |item: &DecodedObject<'_>, name: &str| {
                item.body.profile().is_some_and(|spec| spec.machine_types.position(name).is_some())
            };
            let is_overridden = |name: &&str| {
                let mut parents = parents.iter().flatten();
                parents.any(|parent| lists_name(parent, name))
                    && items.iter().any(|item| lists_name(item, name))
            };
            edits.modifies_machines |= edits.names.iter().any(is_overridden);
        }
        edits
    }
}

impl<'a> ProfileEdits<'a> {
    /// Compares two revisions of one object, without its parent.
    pub fn between(old: &'a DecodedObject<'a>, new: &'a DecodedObject<'a>) -> Self {
        Self::default().with_objects(old, new)
    }

    /// The edits that lead from a parent to its new NamespacedCloudProfile `child`.
    pub fn for_new_project(child: &'a DecodedObject<'a>) -> Self {
        let images = child.body.profile().into_iter().flat_map(|spec| spec.machine_images.iter());
        Self {
            is_global: true,
            images: images.map(|image| *image.name).collect(),
            ..Self::default()
        }
    }

    fn with_objects(mut self, old: &'a DecodedObject<'a>, new: &'a DecodedObject<'a>) -> Self {
        self.compare_specs(Revisions::new(old, new).map(|item| item.cursor().field("spec")));
        self
    }

    /// Whether a machine type may get another default image, flavor or provider image.
    pub fn may_change_images(&self) -> bool {
        self.is_global || self.reaches_images
    }

    /// Whether a Kubernetes version may be added, removed or rescheduled.
    pub fn may_change_kubernetes(&self) -> bool {
        let mut edited = self.versions.iter().chain(&self.rescheduled);
        self.is_global || edited.any(|(image, _)| image.is_empty())
    }

    /// Whether an existing machine type may get another provider image for a version.
    pub fn may_change_provider_image(&self, version: ImageVersion<'_>) -> bool {
        self.is_global || self.modifies_machines || self.is_edited(version)
    }

    /// Whether an existing machine type may get other updates of an image, for the same kubelet.
    pub fn may_change_updates(&self, image: &str) -> bool {
        self.is_global || self.modifies_machines || self.affects_image(image)
    }

    /// Whether the edits concern a machine type, volume type or image version that `child` lists too.
    pub fn overlaps(&self, child: &CloudProfile<'_>) -> bool {
        let machines = child.machine_types.iter().map(|entry| *entry.name);
        let mut types = machines.chain(child.volume_types.iter().map(|entry| *entry.name));
        let mut versions = child.machine_images.iter().flat_map(|image| {
            image.versions.iter().map(|version| (*image.name, *version.version()))
        });
        types.any(|name| self.may_change_entry(name))
            || versions.any(|version| {
                self.is_global || self.is_edited(version) || self.rescheduled.contains(&version)
            })
    }

    /// Whether the machine type, volume type or region of this name may differ.
    pub fn may_change_entry(&self, name: &str) -> bool {
        self.is_global || self.names.contains(name)
    }

    /// Whether any version of an image is edited, which can change the plan of any window.
    pub fn affects_image(&self, name: &str) -> bool {
        self.images.iter().any(|image| image.eq_ignore_ascii_case(name))
    }

    /// Whether the edits can change the admission or the images of a Shoot with these versions.
    pub(super) fn affects(&self, shoot: &Shoot<'_>, cluster: &Cluster<'_>) -> bool {
        self.affects_settings(shoot)
            || Component::list(cluster)
                .filter_map(|component| component.find_version(cluster))
                .any(|version| self.is_edited(version))
    }

    /// Whether the edits can change the admission or the images of a window. Of a Kubernetes
    /// version, that depends only on its classification, which is part of the plan.
    pub(super) fn affects_window(&self, shoot: &Shoot<'_>, window: &SimulatedWindow<'_>) -> bool {
        let result = window.cluster.after(&window.plan);
        let pools = window.cluster.pools.iter().chain(&result.pools);
        let mut images = pools.filter_map(|pool| pool.image);
        self.affects_settings(shoot)
            || images.any(|image| self.is_edited((image.name, image.version)))
    }

    /// Some providers match a version in `providerConfig` by its prefix.
    pub fn is_edited(&self, (image, version): ImageVersion<'_>) -> bool {
        self.versions.iter().any(|(name, edited)| {
            name.eq_ignore_ascii_case(image)
                && (version.starts_with(edited) || edited.starts_with(version))
        })
    }

    fn affects_settings(&self, shoot: &Shoot<'_>) -> bool {
        let types = shoot.workers.iter().flat_map(|worker| {
            let volumes = worker.volume.iter().chain(worker.data_volumes.iter());
            volumes.filter_map(|volume| *volume.volume_type).chain([*worker.machine_type])
        });
        self.is_global || types.chain([*shoot.region]).any(|name| self.names.contains(name))
    }

    fn compare_specs(&mut self, specs: Revisions<Cursor<'a>>) {
        let field = |sections: Revisions<Cursor<'a>>, name: &str| {
            sections.map(|section| section.field(name))
        };
        for name in list_edited_fields(specs) {
            let sections = field(specs, name);
            self.reaches_images |= !matches!(name, "kubernetes" | "volumeTypes");
            match name {
                "machineTypes" | "volumeTypes" | "regions" => {
                    let entries = find_edited_entries(sections, "name");
                    let is_modified = |Revisions { old, new }: &Revisions<Vec<_>>| {
                        !old.is_empty() && !new.is_empty()
                    };
                    self.modifies_machines |=
                        name != "volumeTypes" && entries.values().any(is_modified);
                    self.names.extend(entries.into_keys());
                }
                "machineImages" => self.compare_images(sections),
                "kubernetes" if list_edited_fields(sections) == ["versions"] => {
                    self.compare_versions("", field(sections, "versions"));
                }
                "providerConfig" if list_edited_fields(sections) == ["machineImages"] => {
                    self.compare_images(field(sections, "machineImages"));
                }
                _ => self.is_global = true,
            }
        }
        // A global edit concerns all names. Clearing them saves a copy for each child.
        if self.is_global {
            self.names.clear();
        }
    }

    fn compare_images(&mut self, lists: Revisions<Cursor<'a>>) {
        for (image, entries) in find_edited_entries(lists, "name") {
            self.images.insert(image);
            match (&entries.old[..], &entries.new[..]) {
                (&[old], &[new])
                    if list_edited_fields(Revisions::new(old, new)) == ["versions"] =>
                {
                    self.compare_versions(
                        image,
                        Revisions::new(old, new).map(|entry| entry.field("versions")),
                    );
                }
                _ => self.versions.extend([(image, "")]),
            }
        }
    }

    /// A new classification or expiration date changes only the plans of maintenance.
    fn compare_versions(&mut self, image: &'a str, lists: Revisions<Cursor<'a>>) {
        for (version, entries) in find_edited_entries(lists, "version") {
            let is_rescheduled = match (&entries.old[..], &entries.new[..]) {
                (&[old], &[new]) => list_edited_fields(Revisions::new(old, new))
                    .into_iter()
                    .all(|name| matches!(name, "classification" | "expirationDate")),
                _ => false,
            };
            let edited = if is_rescheduled { &mut self.rescheduled } else { &mut self.versions };
            edited.insert((image, version));
        }
    }
}

fn list_edited_fields(maps: Revisions<Cursor<'_>>) -> Vec<&str> {
    let names: BTreeSet<&str> =
        maps.iter().flat_map(|map| map.map(|name, _| *name).value).collect();
    let is_edited = |name: &&str| !is_equal(maps.old.field(name), maps.new.field(name));
    names.into_iter().filter(is_edited).collect()
}

/// Returns the old and the new entries for each `key` whose entries differ.
fn find_edited_entries<'a>(
    lists: Revisions<Cursor<'a>>,
    key: &str,
) -> BTreeMap<&'a str, Revisions<Vec<Cursor<'a>>>> {
    let mut entries: BTreeMap<&str, Revisions<Vec<Cursor<'a>>>> = BTreeMap::new();
    for side in Side::BOTH {
        for entry in lists[side].list(|entry| entry).value {
            entries.entry(*entry.field(key).string()).or_default()[side].push(entry);
        }
    }
    entries.retain(|_, Revisions { old, new }| !are_equal(old, new));
    entries
}

fn are_equal(old: &[Cursor<'_>], new: &[Cursor<'_>]) -> bool {
    old.len() == new.len() && old.iter().zip(new).all(|(old, new)| is_equal(*old, *new))
}

/// Unlike [`Cursor::same_as`], this stops at the first difference. Reordered keys count as one.
fn is_equal(old: Cursor<'_>, new: Cursor<'_>) -> bool {
    let (Some(old_node), Some(new_node)) = (old.node(), new.node()) else {
        return old.is_set() == new.is_set();
    };
    let old_tree = old.tree();
    let new_tree = new.tree();
    match (old.value(), new.value()) {
        _ if old.has_same_text(new) => true,
        (NodeValue::Sequence, NodeValue::Sequence) => {
            let before = old_tree.items(old_node);
            let after = new_tree.items(new_node);
            before.len() == after.len()
                && before.iter().zip(after).all(|(old_child, new_child)| {
                    is_equal(old.item(*old_child), new.item(*new_child))
                })
        }
        (NodeValue::Mapping, NodeValue::Mapping) => {
            let before = old_tree.entries(old_node);
            let after = new_tree.entries(new_node);
            before.len() == after.len()
                && before.zip(after).all(|(old_child, new_child)| {
                    old_tree.key(old_child.key) == new_tree.key(new_child.key)
                        && is_equal(
                            old.entry(old_child.key, old_child.value),
                            new.entry(new_child.key, new_child.value),
                        )
                })
        }
        // An unquoted version is read as it is spelled.
        (before, after) => before == after && *old.optional_string() == *new.optional_string(),
    }
}
