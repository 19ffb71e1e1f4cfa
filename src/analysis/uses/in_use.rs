//! Finds the objects that conflict with a profile update (`docs/gardener/changes.md#in-use`). The
//! API server reports only the first; this module finds them all.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::analysis::uses::version_prefixes::{
    ResolvedPrefixes, is_completed, is_malformed_version,
};
use crate::analysis::uses::{ProfileShoot, ProfileUses};
use crate::base::model::cloudprofile::{
    Capabilities, CloudProfile, ExpirableVersion, MachineImageVersion,
};
use crate::base::model::lifecycle::Classification;
use crate::base::model::namespaced::NamespacedCloudProfile;
use crate::base::model::shoot::{Shoot, Worker};
use crate::base::model::time::Time;
use crate::base::release::Behavior;
use crate::base::source::Span;
use crate::gardener::capability::ARCHITECTURE;

/// A conflict between a profile update and one user.
#[derive(Clone, Debug)]
pub struct UsageConflict<'a> {
    /// The conflicting change.
    pub what: ConflictingChange<'a>,
    /// Its location: in the stored object for a removal, otherwise in the new one.
    pub at: Span,
    /// The NamespacedCloudProfile or Shoot that uses it.
    pub user: &'a DecodedObject<'a>,
    /// The location of the reference in the user's file.
    pub used_at: Span,
    /// The affected worker pool, if any.
    pub pool: Option<&'a str>,
    /// The version as written, if it is only a prefix of the stored version.
    pub written: Option<&'a str>,
}

/// A profile change that can conflict with a user.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConflictingChange<'a> {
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
pub fn cloud_profile_conflicts<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    uses: &ProfileUses<'a>,
    in_full: &ResolvedPrefixes<'a>,
) -> Vec<UsageConflict<'a>> {
    let change = EntryChanges::new(old, new, !new.machine_capabilities.is_empty());
    let mut found = Vec::new();
    let children: Vec<(&'a DecodedObject<'a>, &'a NamespacedCloudProfile<'a>)> = uses
        .children
        .iter()
        .filter(|item| !item.object.meta.is_deleted())
        .filter_map(|item| Some((*item, child(item)?)))
        .collect();
    change.children(&children, &mut found);
    change.capabilities(&children, old, new, &mut found);
    // Shoots are unaffected if their NamespacedCloudProfile defines the machine type itself.
    let lacks = |through: Option<&DecodedObject<'_>>, name: &str| {
        let types = through
            .and_then(child)
            .map(|child| &child.spec.machine_types);
        types.is_none_or(|types| !types.iter().any(|entry| *entry.name == name))
    };
    let filter = RemovalFilter {
        kubernetes: &|_| true,
        image: &|_, _| true,
        machine_type: &lacks,
    };
    change.shoots(&uses.shoots, in_full, &filter, &mut found);
    found
}

/// The conflicts of a NamespacedCloudProfile update. A missing `parent` is treated as empty.
#[must_use]
pub fn namespaced_profile_conflicts<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    parent: Option<&CloudProfile<'_>>,
    uses: &ProfileUses<'a>,
    in_full: &ResolvedPrefixes<'a>,
    now: Time,
) -> Vec<UsageConflict<'a>> {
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
    let loses_type = |_: Option<&DecodedObject<'_>>, name: &str| {
        let types = parent.map(|parent| &parent.machine_types);
        types.is_none_or(|types| !types.iter().any(|entry| *entry.name == name))
    };
    let has_capabilities = parent.is_some_and(|parent| !parent.machine_capabilities.is_empty());
    let filter = RemovalFilter {
        kubernetes: &loses_kubernetes,
        image: &loses_image,
        machine_type: &loses_type,
    };
    EntryChanges::new(old, new, has_capabilities).shoots(
        &uses.shoots,
        in_full,
        &filter,
        &mut found,
    );
    found
}

/// Whether an update must be checked against Shoots: it removes a version, changes the node limit,
/// or removes a machine type from a profile with capability definitions.
#[must_use]
pub fn depends_on_shoots(old: &CloudProfile<'_>, new: &CloudProfile<'_>, vocabulary: bool) -> bool {
    EntryChanges::new(old, new, vocabulary).depends_on_shoots()
}

/// Whether an update can conflict with any Shoot or NamespacedCloudProfile. Most updates only add
/// versions or change dates, and then the users of the profile need not be collected.
pub(crate) fn may_conflict<'a>(old: &CloudProfile<'a>, new: &CloudProfile<'a>) -> bool {
    let changes = EntryChanges::new(old, new, true);
    changes.depends_on_shoots()
        || !changes.images.is_empty()
        || !changes.added_images.is_empty()
        || !removed_values(old, new).is_empty()
}

/// The Kubernetes versions that an update removes, with their locations in the stored object.
pub(super) fn removed_kubernetes_versions<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
) -> BTreeMap<&'a str, Span> {
    EntryChanges::new(old, new, false).kubernetes
}

/// Decides whether Shoots really lose a removed entry, or still get it from a parent or child.
struct RemovalFilter<'g> {
    kubernetes: &'g dyn Fn(&str) -> bool,
    image: &'g dyn Fn(&str, &str) -> bool,
    /// Takes the Shoot's NamespacedCloudProfile, if any, and the machine type's name.
    machine_type: &'g dyn Fn(Option<&DecodedObject<'_>>, &str) -> bool,
}

/// The versions that an update removes, with their locations in the stored object.
#[derive(Debug)]
pub struct RemovedVersions<'a> {
    /// The Kubernetes versions.
    pub kubernetes: BTreeMap<&'a str, Span>,
    /// The image versions, by image name and version.
    pub images: BTreeMap<(&'a str, &'a str), Span>,
}

impl<'a> RemovedVersions<'a> {
    /// Finds the removed versions, except previews, which are never selected by default.
    #[must_use]
    pub fn new(old: &CloudProfile<'a>, new: &CloudProfile<'a>, now: Time) -> Self {
        let change = EntryChanges::new(old, new, false);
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
pub fn may_run_image(
    worker: &Worker<'_>,
    (image, version): (&str, &str),
    lists: impl Fn(&str, &str) -> bool,
) -> bool {
    worker.image.is_none_or(|requested| {
        let written = (*requested.version).unwrap_or_default();
        (requested.name.is_empty() || *requested.name == image)
            && may_complete_to(written, version)
            && !lists(image, written)
    })
}

/// Whether a Shoot's control plane may have been defaulted to this version. The API server's in-use
/// check ignores worker pool versions (`docs/gardener/changes.md#in-use`).
#[must_use]
pub fn may_have_kubernetes(shoot: &Shoot<'_>, version: &str) -> bool {
    may_complete_to(*shoot.kubernetes_version, version)
}

/// Whether the control plane or a worker pool may have been defaulted to this version.
#[must_use]
pub fn may_run(shoot: &Shoot<'_>, version: &str) -> bool {
    let pool_versions = shoot.workers.iter().filter_map(Worker::kubernetes_version);
    let mut pool_versions = pool_versions.filter(|written| !written.is_empty());
    may_have_kubernetes(shoot, version)
        || pool_versions.any(|written| may_complete_to(*written, version))
}

/// Whether `written` may have been completed to `version` when the Shoot was stored. Any version
/// without exactly three components is completed. Both components of `major.minor` must match,
/// otherwise only the first (shoot.md, "Defaulting by the mutator").
pub(super) fn may_complete_to(written: &str, version: &str) -> bool {
    let [written, version] = [written, version].map(|text| text.strip_prefix('v').unwrap_or(text));
    let both_of_two = written.split('.').count() == 2;
    let compared = if both_of_two { 2 } else { 1 };
    let mut both = written.split('.').zip(version.split('.')).take(compared);
    // Malformed versions are reported separately, as unreadable fields.
    is_completed(written)
        && !is_malformed_version(written)
        && both.all(|(part, actual)| part.is_empty() || part == actual)
}

/// Whether a Shoot and its pools specify all versions in full, which is the common case.
#[must_use]
pub fn has_full_versions(shoot: &Shoot<'_>) -> bool {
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
struct EntryChanges<'a> {
    kubernetes: BTreeMap<&'a str, Span>,
    images: BTreeMap<&'a str, Span>,
    added_images: BTreeMap<&'a str, Span>,
    versions: BTreeMap<(&'a str, &'a str), Span>,
    /// Empty unless the profile has capability definitions.
    machine_types: BTreeMap<&'a str, Span>,
    limit: Option<(i64, Span)>,
}

impl<'a> EntryChanges<'a> {
    /// `vocabulary` says whether the new profile has capability definitions.
    fn new(old: &CloudProfile<'a>, new: &CloudProfile<'a>, vocabulary: bool) -> Self {
        let kubernetes = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.kubernetes_versions
                .iter()
                .map(|version| (*version.version, version.version.span))
                .collect()
        };
        let images = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_images
                .iter()
                .map(|image| (*image.name, image.name.span))
                .collect()
        };
        let versions = |spec: &CloudProfile<'a>| -> BTreeMap<(&'a str, &'a str), Span> {
            let versions = spec.machine_images.iter().flat_map(|image| {
                let name = *image.name;
                image
                    .versions
                    .iter()
                    .map(move |version| ((name, *version.version()), version.version().span))
            });
            versions.collect()
        };
        let machine_types = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_types
                .iter()
                .map(|entry| (*entry.name, entry.name.span))
                .collect()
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

    fn depends_on_shoots(&self) -> bool {
        !self.kubernetes.is_empty()
            || !self.versions.is_empty()
            || !self.machine_types.is_empty()
            || self.limit.is_some()
    }

    fn children(
        &self,
        children: &[(&'a DecodedObject<'a>, &'a NamespacedCloudProfile<'a>)],
        found: &mut Vec<UsageConflict<'a>>,
    ) {
        for (item, child) in children {
            let mut add = |what, at: &Span, used_at| {
                found.push(UsageConflict {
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
                    add(
                        ConflictingChange::KubernetesVersion(*version),
                        at,
                        version.span,
                    );
                }
            }
            let (mut seen, mut seen_versions) = (BTreeSet::new(), BTreeSet::new());
            for image in child.spec.machine_images.iter() {
                let name = *image.name;
                if seen.insert(name) {
                    if let Some(at) = self.images.get(name) {
                        add(ConflictingChange::Image(name), at, image.name.span);
                    }
                    if let Some(at) = self.added_images.get(name) {
                        add(ConflictingChange::ImageAdded(name), at, image.name.span);
                    }
                }
                for version in image.versions.iter().map(MachineImageVersion::version) {
                    if let Some(at) = self.versions.get(&(name, *version))
                        && seen_versions.insert((name, *version))
                    {
                        add(
                            ConflictingChange::ImageVersion {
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
        children: &[(&'a DecodedObject<'a>, &'a NamespacedCloudProfile<'a>)],
        old: &CloudProfile<'a>,
        new: &CloudProfile<'a>,
        found: &mut Vec<UsageConflict<'a>>,
    ) {
        let removed = removed_values(old, new);
        // The API server runs this check only if a child uses a capability other than
        // `architecture`.
        let beyond = |(item, child): &(&DecodedObject<'_>, &'a NamespacedCloudProfile<'a>)| {
            !item
                .release()
                .has(Behavior::RemovableArchitectureCapability)
                || written_capabilities(child).any(|entry| *entry.name != ARCHITECTURE)
        };
        if removed.is_empty() || !children.iter().any(beyond) {
            return;
        }
        for (item, child) in children {
            let mut lost: BTreeMap<&'a str, (Span, BTreeSet<&'a str>)> = BTreeMap::new();
            for entry in written_capabilities(child) {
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
                let what = ConflictingChange::Capability {
                    name,
                    values: values.into_iter().collect(),
                };
                found.push(UsageConflict {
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
        shoots: &[ProfileShoot<'a>],
        in_full: &ResolvedPrefixes<'a>,
        filter: &RemovalFilter<'_>,
        found: &mut Vec<UsageConflict<'a>>,
    ) {
        if !self.depends_on_shoots() {
            return;
        }
        let is_live = |item: &DecodedObject<'_>| !item.object.meta.is_deleted();
        // Shoots are ignored if they or their NamespacedCloudProfile are being deleted.
        let all = shoots
            .iter()
            .filter(|shoot| is_live(shoot.item) && shoot.through.is_none_or(is_live));
        for (item, through) in all.map(|shoot| (shoot.item, shoot.through)) {
            let Some(shoot) = item.shoot() else { continue };
            let mut add = |what, at, used_at, pool, written| {
                found.push(UsageConflict {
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
                    ConflictingChange::KubernetesVersion(version),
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
                    let (what, used_at) = (
                        ConflictingChange::MachineType(name),
                        worker.machine_type.span,
                    );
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
                    let what = ConflictingChange::ImageVersion {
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
                        ConflictingChange::Limit { limit, nodes },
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
fn written_capabilities<'a>(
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

fn child<'a>(item: &'a DecodedObject<'a>) -> Option<&'a NamespacedCloudProfile<'a>> {
    match &item.body {
        ObjectSpec::NamespacedCloudProfile(child) => Some(child),
        ObjectSpec::CloudProfile(_) | ObjectSpec::Shoot(_) => None,
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    ConflictingChange as What, RemovedVersions as Gone, UsageConflict as InUse,
    cloud_profile_conflicts as of_cloud_profile, depends_on_shoots as asks_shoots,
    has_full_versions as names_all, may_run_image as may_have,
    namespaced_profile_conflicts as of_namespaced,
};
