//! Finds the profile entries that a change edits. A Shoot that reads none of them keeps its
//! forecast, so most Shoots need not be validated at all.

use std::collections::{BTreeMap, BTreeSet};

use super::Component;
use crate::analysis::resolution::effective_profile::EffectiveProfile;
use crate::base::model::cursor::Cursor;
use crate::base::model::shoot::Shoot;
use crate::base::yaml::NodeValue;
use crate::gardener::maintenance::Cluster;

/// The names of the entries that differ between two revisions of a profile and its parent.
#[derive(Debug, Default)]
pub(crate) struct ProfileEdits<'a> {
    /// Whether any other field differs. Every Shoot may depend on it.
    is_global: bool,
    /// Machine types, volume types and regions.
    names: BTreeSet<&'a str>,
    images: BTreeSet<&'a str>,
    /// The versions whose edit matters to admission, by image. The image is empty for Kubernetes,
    /// and an empty version is the image itself.
    versions: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> ProfileEdits<'a> {
    pub(crate) fn new(old: &EffectiveProfile<'a>, new: &EffectiveProfile<'a>) -> Self {
        let mut edits = Self {
            is_global: old.item.release() != new.item.release(),
            ..Self::default()
        };
        for pair in [(Some(old.item), Some(new.item)), (old.parent, new.parent)] {
            match pair {
                (Some(old), Some(new)) => {
                    edits.compare_specs([old, new].map(|item| item.cursor().field("spec")));
                }
                (None, None) => {}
                _ => edits.is_global = true,
            }
        }
        edits
    }

    /// Whether any version of an image is edited, which can change the plan of any window.
    pub(super) fn affects_image(&self, name: &str) -> bool {
        (self.images.iter()).any(|image| image.eq_ignore_ascii_case(name))
    }

    /// Whether the edits can change the admission or the images of a Shoot with these versions.
    pub(super) fn affects(&self, shoot: &Shoot<'_>, cluster: &Cluster<'_>) -> bool {
        // Some providers match a version in `providerConfig` by its prefix.
        let is_edited = |(image, version): (&str, &str)| {
            (self.versions.iter()).any(|(name, edited)| {
                name.eq_ignore_ascii_case(image)
                    && (version.starts_with(edited) || edited.starts_with(version))
            })
        };
        self.affects_settings(shoot)
            || Component::list(cluster)
                .filter_map(|component| component.find_version(cluster))
                .any(is_edited)
    }

    fn affects_settings(&self, shoot: &Shoot<'_>) -> bool {
        let types = shoot.workers.iter().flat_map(|worker| {
            let volumes = worker.volume.iter().chain(worker.data_volumes.iter());
            (volumes.filter_map(|volume| *volume.volume_type)).chain([*worker.machine_type])
        });
        self.is_global
            || types
                .chain([*shoot.region])
                .any(|name| self.names.contains(name))
    }

    fn compare_specs(&mut self, specs: [Cursor<'a>; 2]) {
        let field =
            |sections: [Cursor<'a>; 2], name: &str| sections.map(|section| section.field(name));
        for name in list_edited_fields(specs) {
            let sections = field(specs, name);
            match name {
                "machineTypes" | "volumeTypes" | "regions" => {
                    self.names
                        .extend(find_edited_entries(sections, "name").into_keys());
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
    }

    fn compare_images(&mut self, lists: [Cursor<'a>; 2]) {
        for (image, entries) in find_edited_entries(lists, "name") {
            self.images.insert(image);
            match (&entries[0][..], &entries[1][..]) {
                (&[old], &[new]) if list_edited_fields([old, new]) == ["versions"] => {
                    self.compare_versions(image, [old, new].map(|entry| entry.field("versions")));
                }
                _ => self.versions.extend([(image, "")]),
            }
        }
    }

    /// A new classification or expiration date changes only the plans of maintenance.
    fn compare_versions(&mut self, image: &'a str, lists: [Cursor<'a>; 2]) {
        for (version, entries) in find_edited_entries(lists, "version") {
            let is_rescheduled = match (&entries[0][..], &entries[1][..]) {
                (&[old], &[new]) => (list_edited_fields([old, new]).into_iter())
                    .all(|name| matches!(name, "classification" | "expirationDate")),
                _ => false,
            };
            if !is_rescheduled {
                self.versions.insert((image, version));
            }
        }
    }
}

fn list_edited_fields(maps: [Cursor<'_>; 2]) -> Vec<&str> {
    let names: BTreeSet<&str> = maps
        .iter()
        .flat_map(|map| map.map(|name, _| *name).value)
        .collect();
    let is_edited = |name: &&str| !is_equal(maps[0].field(name), maps[1].field(name));
    names.into_iter().filter(is_edited).collect()
}

/// Returns the old and the new entries for each `key` whose entries differ.
fn find_edited_entries<'a>(
    lists: [Cursor<'a>; 2],
    key: &str,
) -> BTreeMap<&'a str, [Vec<Cursor<'a>>; 2]> {
    let mut entries: BTreeMap<&str, [Vec<Cursor<'a>>; 2]> = BTreeMap::new();
    for (side, list) in lists.into_iter().enumerate() {
        for entry in list.list(|entry| entry).value {
            entries.entry(*entry.field(key).string()).or_default()[side].push(entry);
        }
    }
    entries.retain(|_, [old, new]| !are_equal(old, new));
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
    let (old_tree, new_tree) = (old.tree(), new.tree());
    match (old.value(), new.value()) {
        (NodeValue::Sequence, NodeValue::Sequence) => {
            let (before, after) = (old_tree.items(old_node), new_tree.items(new_node));
            before.len() == after.len()
                && (before.iter().zip(after)).all(|(a, b)| is_equal(old.item(*a), new.item(*b)))
        }
        (NodeValue::Mapping, NodeValue::Mapping) => {
            let (before, after) = (old_tree.entries(old_node), new_tree.entries(new_node));
            before.len() == after.len()
                && before.zip(after).all(|(a, b)| {
                    old_tree.key(a.key) == new_tree.key(b.key)
                        && is_equal(old.entry(a.key, a.value), new.entry(b.key, b.value))
                })
        }
        // An unquoted version is read as it is spelled.
        (before, after) => before == after && *old.optional_string() == *new.optional_string(),
    }
}
