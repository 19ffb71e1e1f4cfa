//! Finds the objects that conflict with a profile update (`docs/gardener/changes.md#in-use`). The
//! API server reports only the first; this module finds them all.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::{Body, Item};
use crate::analysis::uses::stored::{InFull, is_completed, is_no_version};
use crate::analysis::uses::{ProfileUses, ShootOf};
use crate::base::model::cloudprofile::{
    Capabilities, CloudProfile, ExpirableVersion, MachineImageVersion,
};
use crate::base::model::lifecycle::Classification;
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::base::release::Behavior;
use crate::base::source::Span;
use crate::gardener::capability::ARCHITECTURE;

/// A conflict between a profile update and one user.
#[derive(Clone, Debug)]
pub struct InUse<'a> {
    /// The conflicting change.
    pub what: What<'a>,
    /// Its location: in the stored object for a removal, otherwise in the new one.
    pub at: Span,
    /// The NamespacedCloudProfile or Shoot that uses it.
    pub user: &'a Item<'a>,
    /// The location of the reference in the user's file.
    pub used_at: Span,
    /// The affected worker pool, if any.
    pub pool: Option<&'a str>,
    /// The version as written, if it is only a prefix of the stored version.
    pub written: Option<&'a str>,
}

/// A profile change that can conflict with a user.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum What<'a> {
    /// Remove a Kubernetes version.
    KubernetesVersion(&'a str),
    /// Remove an image with all its versions.
    Image(&'a str),
    /// Add an image that a NamespacedCloudProfile defines.
    ImageAdded(&'a str),
    /// Remove a version of an image.
    ImageVersion {
        /// The name of the image.
        image: &'a str,
        /// The version that the update removes.
        version: &'a str,
    },
    /// Remove values of a capability.
    Capability {
        /// The name of the capability.
        name: &'a str,
        /// The values that are used, sorted.
        values: Vec<&'a str>,
    },
    /// Remove a machine type from a profile with `machineCapabilities`. The API server accepts
    /// this, but then fails every update of a Shoot that uses it, because admission looks up its
    /// capabilities (`docs/gardener/shoot.md#admission-of-updates`).
    MachineType(&'a str),
    /// Lower the node limit below a Shoot's minimum node count.
    Limit {
        /// The new limit.
        limit: i64,
        /// The sum of `minimum` over the Shoot's worker pools.
        nodes: i64,
    },
}

/// The conflicts of a CloudProfile update with its known `uses`. `in_full` resolves version
/// prefixes.
#[must_use]
pub fn of_cloud_profile<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    uses: &ProfileUses<'a>,
    in_full: &InFull<'a>,
) -> Vec<InUse<'a>> {
    let change = Change::new(old, new, !new.machine_capabilities.is_empty());
    let mut found = Vec::new();
    let children: Vec<(&'a Item<'a>, &'a NamespacedCloudProfile<'a>)> = uses
        .children
        .iter()
        .filter(|item| !item.object.meta.is_deleted())
        .filter_map(|item| Some((*item, child(item)?)))
        .collect();
    change.children(&children, &mut found);
    change.capabilities(&children, old, new, &mut found);
    // Shoots are unaffected if their NamespacedCloudProfile defines the machine type itself.
    let lacks = |through: Option<&Item<'_>>, name: &str| {
        let types = through
            .and_then(child)
            .map(|child| &child.spec.machine_types);
        types.is_none_or(|types| !types.iter().any(|entry| *entry.name == name))
    };
    let filter = Goes {
        kubernetes: &|_| true,
        image: &|_, _| true,
        machine_type: &lacks,
    };
    change.shoots(&uses.shoots, in_full, &filter, &mut found);
    found
}

/// The conflicts of a NamespacedCloudProfile update. A missing `parent` is treated as empty.
#[must_use]
pub fn of_namespaced<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    parent: Option<&CloudProfile<'_>>,
    uses: &ProfileUses<'a>,
    in_full: &InFull<'a>,
    now: Time,
) -> Vec<InUse<'a>> {
    let mut kubernetes: BTreeMap<&str, bool> = BTreeMap::new();
    let mut images: BTreeMap<(&str, &str), bool> = BTreeMap::new();
    let expired =
        |version: &ExpirableVersion<'_>| version.classification_at(now) == Classification::Expired;
    if let Some(parent) = parent {
        kubernetes.extend(
            parent
                .kubernetes_versions
                .iter()
                .map(|version| (*version.version, expired(version))),
        );
        for image in parent.machine_images.iter() {
            images.extend(image.versions.iter().map(|version| {
                (
                    (*image.name, *version.version()),
                    expired(&version.expirable),
                )
            }));
        }
    }
    let mut found = Vec::new();
    // An override can be removed if the parent's version has not expired.
    let loses_kubernetes = |version: &str| kubernetes.get(version) == Some(&true);
    let loses_image =
        |image: &str, version: &str| images.get(&(image, version)).copied().unwrap_or(true);
    let loses_type = |_: Option<&Item<'_>>, name: &str| {
        let types = parent.map(|parent| &parent.machine_types);
        types.is_none_or(|types| !types.iter().any(|entry| *entry.name == name))
    };
    let has_capabilities = parent.is_some_and(|parent| !parent.machine_capabilities.is_empty());
    let filter = Goes {
        kubernetes: &loses_kubernetes,
        image: &loses_image,
        machine_type: &loses_type,
    };
    Change::new(old, new, has_capabilities).shoots(&uses.shoots, in_full, &filter, &mut found);
    found
}

/// Whether an update must be checked against Shoots: it removes a version, changes the node limit,
/// or removes a machine type from a profile with capability definitions.
#[must_use]
pub fn asks_shoots(old: &CloudProfile<'_>, new: &CloudProfile<'_>, vocabulary: bool) -> bool {
    Change::new(old, new, vocabulary).asks_shoots()
}

/// The Kubernetes versions that an update removes, with their locations in the stored object.
pub(super) fn removed_kubernetes_versions<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
) -> BTreeMap<&'a str, Span> {
    Change::new(old, new, false).kubernetes
}

/// Decides whether Shoots really lose a removed entry, or still get it from a parent or child.
struct Goes<'g> {
    kubernetes: &'g dyn Fn(&str) -> bool,
    image: &'g dyn Fn(&str, &str) -> bool,
    /// Takes the Shoot's NamespacedCloudProfile, if any, and the machine type's name.
    machine_type: &'g dyn Fn(Option<&Item<'_>>, &str) -> bool,
}

/// The versions that an update removes, with their locations in the stored object.
#[derive(Debug)]
pub struct Gone<'a> {
    /// The Kubernetes versions.
    pub kubernetes: BTreeMap<&'a str, Span>,
    /// The image versions, by image name and version.
    pub images: BTreeMap<(&'a str, &'a str), Span>,
}

impl<'a> Gone<'a> {
    /// Finds the removed versions, except previews, which are never selected by default.
    #[must_use]
    pub fn new(old: &CloudProfile<'a>, new: &CloudProfile<'a>, now: Time) -> Self {
        let change = Change::new(old, new, false);
        let (mut kubernetes, mut images) = (change.kubernetes, change.versions);
        let is_preview = |version: &ExpirableVersion<'_>| {
            version.classification_at(now) == Classification::Preview
        };
        for version in old
            .kubernetes_versions
            .iter()
            .filter(|version| is_preview(version))
        {
            kubernetes.remove(*version.version);
        }
        for image in old.machine_images.iter() {
            for version in image
                .versions
                .iter()
                .filter(|version| is_preview(&version.expirable))
            {
                images.remove(&(*image.name, *version.version()));
            }
        }
        Self { kubernetes, images }
    }
}

/// Whether a pool with a partial or omitted image version may have been defaulted to this one. A
/// version that the profile `lists` verbatim is not a prefix.
#[must_use]
pub fn may_have(
    worker: &Worker<'_>,
    (image, version): (&str, &str),
    lists: impl Fn(&str, &str) -> bool,
) -> bool {
    worker.image.is_none_or(|requested| {
        let written = (*requested.version).unwrap_or_default();
        (requested.name.is_empty() || *requested.name == image)
            && leaves_open(written, version)
            && !lists(image, written)
    })
}

/// Whether a Shoot's control plane may have been defaulted to this version. The API server's in-use
/// check ignores worker pool versions (`docs/gardener/changes.md#in-use`).
#[must_use]
pub fn may_have_kubernetes(shoot: &Shoot<'_>, version: &str) -> bool {
    leaves_open(*shoot.kubernetes_version, version)
}

/// Whether the control plane or a worker pool may have been defaulted to this version.
#[must_use]
pub fn may_run(shoot: &Shoot<'_>, version: &str) -> bool {
    let pool_versions = shoot.workers.iter().filter_map(Worker::kubernetes_version);
    let mut pool_versions = pool_versions.filter(|written| !written.is_empty());
    may_have_kubernetes(shoot, version)
        || pool_versions.any(|written| leaves_open(*written, version))
}

/// Whether `written` may have been completed to `version` when the Shoot was stored. Any version
/// without exactly three components is completed. Both components of `major.minor` must match,
/// otherwise only the first (shoot.md, "Defaulting by the mutator").
pub(super) fn leaves_open(written: &str, version: &str) -> bool {
    let [written, version] = [written, version].map(|text| text.strip_prefix('v').unwrap_or(text));
    let both_of_two = written.split('.').count() == 2;
    let compared = if both_of_two { 2 } else { 1 };
    let mut both = written.split('.').zip(version.split('.')).take(compared);
    // Malformed versions are reported separately, as unreadable fields.
    is_completed(written)
        && !is_no_version(written)
        && both.all(|(part, actual)| part.is_empty() || part == actual)
}

/// Whether a Shoot and its pools specify all versions in full, which is the common case.
#[must_use]
pub fn names_all(shoot: &Shoot<'_>) -> bool {
    let has_image = |worker: &Worker<'_>| {
        let version = worker.image.and_then(|image| *image.version);
        version.is_some_and(|version| !is_completed(version))
    };
    !is_completed(*shoot.kubernetes_version)
        && shoot.workers.iter().all(|worker| {
            let own = worker.kubernetes_version();
            has_image(worker) && own.is_none_or(|own| own.is_empty() || !is_completed(*own))
        })
}

/// The removed and the added entries.
struct Change<'a> {
    kubernetes: BTreeMap<&'a str, Span>,
    images: BTreeMap<&'a str, Span>,
    added_images: BTreeMap<&'a str, Span>,
    versions: BTreeMap<(&'a str, &'a str), Span>,
    /// Empty unless the profile has capability definitions.
    machine_types: BTreeMap<&'a str, Span>,
    limit: Option<(i64, Span)>,
}

impl<'a> Change<'a> {
    /// `vocabulary` says whether the new profile has capability definitions.
    fn new(old: &CloudProfile<'a>, new: &CloudProfile<'a>, vocabulary: bool) -> Self {
        let kubernetes = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.kubernetes_versions
                .iter()
                .map(|version| (*version.version, version.version.span))
                .collect_ordered()
        };
        let images = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_images
                .iter()
                .map(|image| (*image.name, image.name.span))
                .collect_ordered()
        };
        let versions = |spec: &CloudProfile<'a>| -> BTreeMap<(&'a str, &'a str), Span> {
            let versions = spec.machine_images.iter().flat_map(|image| {
                let name = *image.name;
                image
                    .versions
                    .iter()
                    .map(move |version| ((name, *version.version()), version.version().span))
            });
            versions.collect_ordered()
        };
        let machine_types = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_types
                .iter()
                .map(|entry| (*entry.name, entry.name.span))
                .collect_ordered()
        };
        let limit = new.max_nodes_total;
        Self {
            kubernetes: without(kubernetes(old), &kubernetes(new)),
            images: without(images(old), &images(new)),
            added_images: without(images(new), &images(old)),
            versions: without(versions(old), &versions(new)),
            machine_types: if vocabulary {
                without(machine_types(old), &machine_types(new))
            } else {
                BTreeMap::new()
            },
            limit: limit
                .value
                .filter(|_| limit.value != old.max_nodes_total.value)
                .map(|nodes| (nodes, limit.span)),
        }
    }

    fn asks_shoots(&self) -> bool {
        !self.kubernetes.is_empty()
            || !self.versions.is_empty()
            || !self.machine_types.is_empty()
            || self.limit.is_some()
    }

    fn children(
        &self,
        children: &[(&'a Item<'a>, &'a NamespacedCloudProfile<'a>)],
        found: &mut Vec<InUse<'a>>,
    ) {
        for (item, child) in children {
            let mut add = |what, at: &Span, used_at| {
                found.push(InUse {
                    what,
                    at: *at,
                    user: item,
                    used_at,
                    pool: None,
                    written: None,
                });
            };
            let mut seen = BTreeSet::new();
            for version in child
                .spec
                .kubernetes_versions
                .iter()
                .map(|version| version.version)
            {
                if let Some(at) = self.kubernetes.get(*version)
                    && seen.insert(*version)
                {
                    add(What::KubernetesVersion(*version), at, version.span);
                }
            }
            let (mut seen, mut seen_versions) = (BTreeSet::new(), BTreeSet::new());
            for image in child.spec.machine_images.iter() {
                let name = *image.name;
                if seen.insert(name) {
                    if let Some(at) = self.images.get(name) {
                        add(What::Image(name), at, image.name.span);
                    }
                    if let Some(at) = self.added_images.get(name) {
                        add(What::ImageAdded(name), at, image.name.span);
                    }
                }
                for version in image.versions.iter().map(MachineImageVersion::version) {
                    if let Some(at) = self.versions.get(&(name, *version))
                        && seen_versions.insert((name, *version))
                    {
                        add(
                            What::ImageVersion {
                                image: name,
                                version: *version,
                            },
                            at,
                            version.span,
                        );
                    }
                }
            }
        }
    }

    fn capabilities(
        &self,
        children: &[(&'a Item<'a>, &'a NamespacedCloudProfile<'a>)],
        old: &CloudProfile<'a>,
        new: &CloudProfile<'a>,
        found: &mut Vec<InUse<'a>>,
    ) {
        let removed = removed_values(old, new);
        // The API server runs this check only if a child uses a capability other than
        // `architecture`.
        let beyond = |(item, child): &(&Item<'_>, &'a NamespacedCloudProfile<'a>)| {
            !item
                .release()
                .has(Behavior::RemovableArchitectureCapability)
                || named(child).any(|entry| *entry.name != ARCHITECTURE)
        };
        if removed.is_empty() || !children.iter().any(beyond) {
            return;
        }
        for (item, child) in children {
            let mut lost: BTreeMap<&'a str, (Span, BTreeSet<&'a str>)> = BTreeMap::new();
            for entry in named(child) {
                let Some((_, removed_values)) = removed.get(*entry.name) else {
                    continue;
                };
                for value in entry
                    .values
                    .iter()
                    .filter(|value| removed_values.contains(value.value))
                {
                    lost.entry(*entry.name)
                        .or_insert_with(|| (value.span, BTreeSet::new()))
                        .1
                        .insert(value.value);
                }
            }
            for (name, (used_at, values)) in lost {
                let at = removed.get(name).map_or_else(Span::default, |(at, _)| *at);
                let what = What::Capability {
                    name,
                    values: values.into_iter().collect(),
                };
                found.push(InUse {
                    what,
                    at,
                    user: item,
                    used_at,
                    pool: None,
                    written: None,
                });
            }
        }
    }

    /// Collects the conflicts with Shoots.
    fn shoots(
        &self,
        shoots: &[ShootOf<'a>],
        in_full: &InFull<'a>,
        filter: &Goes<'_>,
        found: &mut Vec<InUse<'a>>,
    ) {
        if !self.asks_shoots() {
            return;
        }
        let is_live = |item: &Item<'_>| !item.object.meta.is_deleted();
        // Shoots are ignored if they or their NamespacedCloudProfile are being deleted.
        let all = shoots
            .iter()
            .filter(|shoot| is_live(shoot.item) && shoot.through.is_none_or(is_live));
        for (item, through) in all.map(|shoot| (shoot.item, shoot.through)) {
            let Some(shoot) = item.shoot() else { continue };
            let mut add = |what, at, used_at, pool, written| {
                found.push(InUse {
                    what,
                    at,
                    user: item,
                    used_at,
                    pool,
                    written,
                });
            };
            let full = in_full.of(item);
            let (written, span) = (*shoot.kubernetes_version, shoot.kubernetes_version.span);
            let found = match full.and_then(|full| full.kubernetes.as_deref()) {
                Some(full) => self
                    .kubernetes
                    .iter()
                    .find(|(version, _)| **version == full),
                None => self.kubernetes.get_key_value(written),
            };
            if let Some((version, at)) = found
                && (filter.kubernetes)(version)
            {
                add(
                    What::KubernetesVersion(version),
                    *at,
                    span,
                    None,
                    (*version != written).then_some(written),
                );
            }
            for (position, worker) in shoot.workers.iter().enumerate() {
                let named = *worker.machine_type;
                if let Some((name, at)) = self.machine_types.get_key_value(named)
                    && (filter.machine_type)(through, name)
                {
                    let (what, used_at) = (What::MachineType(name), worker.machine_type.span);
                    add(what, *at, used_at, Some(*worker.name), None);
                }
                let Some(used) = worker.image else { continue };
                let (name, written) = (*used.name, used.version.unwrap_or_default());
                let found = match full.and_then(|full| full.images.get(&position)) {
                    Some((image, full)) => self
                        .versions
                        .iter()
                        .find(|(key, _)| **key == (image.as_str(), full.as_str())),
                    None => self.versions.get_key_value(&(name, written)),
                };
                if let Some(((image_name, version), at)) = found
                    && (filter.image)(image_name, version)
                {
                    let what = What::ImageVersion {
                        image: image_name,
                        version,
                    };
                    add(
                        what,
                        *at,
                        used.version.span,
                        Some(*worker.name),
                        (*version != written).then_some(written),
                    );
                }
            }
            if let Some((limit, at)) = self.limit {
                let nodes = shoot.workers.iter().fold(0_i64, |sum, worker| {
                    sum.saturating_add(worker.minimum.unwrap_or_default())
                });
                let nodes = if item.release().has(Behavior::LimitBelowPoolMaximum) {
                    nodes
                } else {
                    shoot
                        .workers
                        .iter()
                        .filter_map(|worker| *worker.maximum)
                        .fold(nodes, i64::max)
                };
                if nodes > limit {
                    add(
                        What::Limit { limit, nodes },
                        at,
                        shoot.workers.span,
                        None,
                        None,
                    );
                }
            }
        }
    }
}

fn without<K: Ord>(
    mut entries: BTreeMap<K, Span>,
    others: &BTreeMap<K, Span>,
) -> BTreeMap<K, Span> {
    entries.retain(|key, _| !others.contains_key(key));
    entries
}

/// The removed values of each capability, with the location of its old definition.
fn removed_values<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
) -> BTreeMap<&'a str, (Span, BTreeSet<&'a str>)> {
    let mut removed: BTreeMap<&'a str, (Span, BTreeSet<&'a str>)> = BTreeMap::new();
    for definition in old.machine_capabilities.iter() {
        let entry = removed
            .entry(*definition.name)
            .or_insert_with(|| (definition.name.span, BTreeSet::new()));
        entry
            .1
            .extend(definition.values.iter().map(|value| value.value));
    }
    for definition in new.machine_capabilities.iter() {
        if let Some((_, values)) = removed.get_mut(*definition.name) {
            for value in definition.values.iter() {
                values.remove(value.value);
            }
        }
    }
    removed.retain(|_, (_, values)| !values.is_empty());
    removed
}

/// The capabilities written in a NamespacedCloudProfile's flavors and machine types.
fn named<'a>(
    child: &'a NamespacedCloudProfile<'a>,
) -> impl Iterator<Item = &'a crate::base::model::cloudprofile::Capability<'a>> {
    let versions = child
        .spec
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter());
    let flavors = versions
        .flat_map(|version| version.capability_flavors.iter())
        .map(|flavor| &flavor.capabilities);
    let types = child
        .spec
        .machine_types
        .iter()
        .map(|machine_type| &machine_type.capabilities.value);
    flavors
        .chain(types)
        .flat_map(|capabilities: &Capabilities<'a>| capabilities.iter())
}

fn child<'a>(item: &'a Item<'a>) -> Option<&'a NamespacedCloudProfile<'a>> {
    match &item.body {
        Body::NamespacedCloudProfile(child) => Some(child),
        Body::CloudProfile(_) | Body::Shoot(_) => None,
    }
}
