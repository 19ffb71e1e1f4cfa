//! Finds the objects that conflict with a profile update (`docs/gardener/changes.md#in-use`). The
//! API server reports only the first; this module finds them all.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::{
    Capability, CloudProfile, ExpirableVersion, MachineImageVersion,
};
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::model::time::Time;
use cpcap_base::release::Behavior;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Span;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::shoot::minimum_node_count;

use crate::landscape::DecodedObject;
use crate::resolution::parents::{MergedChild, ParentProfile, as_namespaced};
use crate::uses::version_prefixes::{ResolvedPrefixes, is_completed, is_malformed_version};
use crate::uses::{ProfileShoot, ProfileUses};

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

impl<'a> UsageConflict<'a> {
    /// A conflict with a whole object, rather than with one of its pools.
    fn new(
        change: ConflictingChange<'a>,
        at: Span,
        user: &'a DecodedObject<'a>,
        used_at: Span,
    ) -> Self {
        Self { what: change, at, user, used_at, pool: None, written: None }
    }
}

/// A profile change that can conflict with a user.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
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

/// The conflicts of a CloudProfile update with its known `uses`. `prefixes` resolves version
/// prefixes.
#[must_use]
pub fn cloud_profile_conflicts<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    uses: &ProfileUses<'a>,
    prefixes: &ResolvedPrefixes<'a>,
) -> Vec<UsageConflict<'a>> {
    let change = EntryChanges::new(old, new, !new.machine_capabilities.is_empty());
    let mut conflicts = Vec::new();
    let children: Vec<Child<'a>> = uses
        .children
        .iter()
        .filter(|item| !item.object.meta.is_deleted())
        .filter_map(|item| Some((*item, as_namespaced(item)?)))
        .collect();
    change.find_child_conflicts(&children, &mut conflicts);
    find_capability_conflicts(&children, old, new, &mut conflicts);
    // Shoots are unaffected if their NamespacedCloudProfile defines the machine type itself.
    let lacks = |through: Option<&DecodedObject<'_>>, name: &str| {
        let types = through.and_then(as_namespaced).map(|child| &child.spec.machine_types);
        types.is_none_or(|types| !types.iter().any(|entry| *entry.name == name))
    };
    let filter = RemovalFilter { kubernetes: &|_| true, image: &|_, _| true, machine_type: &lacks };
    change.find_shoot_conflicts(&uses.shoots, prefixes, &filter, &mut conflicts);
    conflicts
}

/// The conflicts of a NamespacedCloudProfile update. A missing `parent` is treated as empty.
#[must_use]
pub fn namespaced_profile_conflicts<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    parent: Option<&CloudProfile<'_>>,
    uses: &ProfileUses<'a>,
    prefixes: &ResolvedPrefixes<'a>,
    now: Time,
) -> Vec<UsageConflict<'a>> {
    let (kubernetes, images) = parent.map(index_versions).unwrap_or_default();
    let is_expired =
        |version: &&ExpirableVersion<'_>| version.classification_at(now) == Classification::Expired;
    let mut conflicts = Vec::new();
    // An override can be removed if the parent's version has not expired.
    let loses_kubernetes = |version: &str| kubernetes.get(version).is_some_and(is_expired);
    let loses_image =
        |image: &str, version: &str| images.get(&(image, version)).is_none_or(is_expired);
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
    EntryChanges::new(old, new, has_capabilities).find_shoot_conflicts(
        &uses.shoots,
        prefixes,
        &filter,
        &mut conflicts,
    );
    conflicts
}

/// The Shoots and pools whose version becomes unavailable through an update of their
/// NamespacedCloudProfile. `new` must not have the versions that the API server drops.
pub fn unavailable_version_conflicts<'a>(
    (old, new): (&CloudProfile<'a>, &CloudProfile<'a>),
    parent: &ParentProfile<'a>,
    uses: &ProfileUses<'a>,
    prefixes: &ResolvedPrefixes<'a>,
    now: Time,
) -> Vec<UsageConflict<'a>> {
    let old = MergedChild::new(old, parent).merged.profile;
    let new = MergedChild::new(new, parent).merged.profile;
    let (old_kubernetes, old_images) = index_versions(&old);
    let (kubernetes, images) = index_versions(&new);
    let changes = EntryChanges {
        kubernetes: locate_withdrawn(&old_kubernetes, kubernetes, now),
        versions: locate_withdrawn(&old_images, images, now),
        ..EntryChanges::default()
    };
    // Older releases accept this for the child's own versions.
    let checks_own = uses.item.release().has(Behavior::UnavailableVersionsInUse);
    let (_, inherited) = index_versions(&parent.profile);
    let filter = RemovalFilter {
        kubernetes: &|_| true,
        image: &|image, version| checks_own || inherited.contains_key(&(image, version)),
        machine_type: &|_, _| false,
    };
    let mut conflicts = Vec::new();
    changes.find_shoot_conflicts(&uses.shoots, prefixes, &filter, &mut conflicts);
    for (&version, &at) in &changes.kubernetes {
        for user in &uses.shoots {
            for worker in user.item.shoot().iter().flat_map(|shoot| shoot.workers.iter()) {
                if let Some(pinned) =
                    worker.kubernetes_version().filter(|pinned| **pinned == version)
                {
                    let change = ConflictingChange::KubernetesVersion(version);
                    conflicts.push(UsageConflict {
                        pool: Some(*worker.name),
                        ..UsageConflict::new(change, at, user.item, pinned.span)
                    });
                }
            }
        }
    }
    conflicts
}

/// Whether an update must be checked against Shoots: it removes a version, changes the node limit,
/// or removes a machine type from a profile with capability definitions.
#[must_use]
pub fn depends_on_shoots(
    old: &CloudProfile<'_>,
    new: &CloudProfile<'_>,
    has_capabilities: bool,
) -> bool {
    EntryChanges::new(old, new, has_capabilities).without_raised_limit(old).depends_on_shoots()
}

/// Like [`depends_on_shoots`], but ignores the versions that have expired and the machine types that
/// are unusable in `old`.
pub fn withdraws_offer(
    old: &CloudProfile<'_>,
    new: &CloudProfile<'_>,
    has_capabilities: bool,
    now: Time,
) -> bool {
    let mut changes = EntryChanges::new(old, new, has_capabilities).without_raised_limit(old);
    let (kubernetes, images) = index_versions(old);
    let is_expired =
        |version: &&ExpirableVersion<'_>| version.classification_at(now) == Classification::Expired;
    changes.kubernetes.retain(|version, _| !kubernetes.get(version).is_some_and(is_expired));
    changes.versions.retain(|version, _| !images.get(version).is_some_and(is_expired));
    for machine in old.machine_types.iter().filter(|machine| machine.usable.value == Some(false)) {
        changes.machine_types.remove(*machine.name);
    }
    changes.depends_on_shoots()
}

/// Whether a NamespacedCloudProfile removes the override of a version that has expired in its
/// `merged` profile. The API server rejects that while a Shoot uses the version.
pub fn uncovers_expired(
    child: Revisions<&CloudProfile<'_>>,
    merged: &CloudProfile<'_>,
    now: Time,
) -> bool {
    let removed = EntryChanges::new(child.old, child.new, true);
    let (kubernetes, images) = index_versions(merged);
    let kubernetes = removed.kubernetes.keys().filter_map(|version| kubernetes.get(version));
    let images = removed.versions.keys().filter_map(|version| images.get(version));
    kubernetes.chain(images).any(|entry| entry.classification_at(now) == Classification::Expired)
}

/// Whether an update can conflict with any Shoot or NamespacedCloudProfile. Most updates only add
/// versions or change dates, and then the users of the profile need not be collected.
pub fn may_conflict<'a>(old: &CloudProfile<'a>, new: &CloudProfile<'a>) -> bool {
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
        let mut kubernetes = change.kubernetes;
        let mut images = change.versions;
        let is_preview = |version: &ExpirableVersion<'_>| {
            version.classification_at(now) == Classification::Preview
        };
        for version in old.kubernetes_versions.iter().filter(|version| is_preview(version)) {
            kubernetes.remove(*version.version);
        }
        for image in old.machine_images.iter() {
            for version in image.versions.iter().filter(|version| is_preview(&version.expirable)) {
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
pub(crate) fn may_run(shoot: &Shoot<'_>, version: &str) -> bool {
    let pool_versions = shoot.workers.iter().filter_map(Worker::kubernetes_version);
    let mut pool_versions = pool_versions.filter(|written| !written.is_empty());
    may_have_kubernetes(shoot, version)
        || pool_versions.any(|written| may_complete_to(*written, version))
}

/// Whether `written` may have been completed to `version` when the Shoot was stored. Any version
/// without exactly three components is completed. Both components of `major.minor` must match,
/// otherwise only the first (shoot.md, "Defaulting by the mutator").
pub fn may_complete_to(written: &str, version: &str) -> bool {
    let [written, version] = [written, version].map(|text| text.trim_prefix('v'));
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
            let kubelet = worker.kubernetes_version();
            has_image(worker)
                && kubelet.is_none_or(|version| version.is_empty() || !is_completed(*version))
        })
}

/// The removed and the added entries.
#[derive(Default)]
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
    /// `has_capabilities` says whether the new profile has capability definitions.
    fn new(old: &CloudProfile<'a>, new: &CloudProfile<'a>, has_capabilities: bool) -> Self {
        let [before, after] = [old, new].map(index_versions);
        let images = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_images.iter().map(|image| (*image.name, image.name.span)).collect()
        };
        let machine_types = |spec: &CloudProfile<'a>| -> BTreeMap<&'a str, Span> {
            spec.machine_types.iter().map(|entry| (*entry.name, entry.name.span)).collect()
        };
        let limit = new.max_nodes_total;
        Self {
            kubernetes: locate_removed(before.0, &after.0),
            images: remove_keys(images(old), &images(new)),
            added_images: remove_keys(images(new), &images(old)),
            versions: locate_removed(before.1, &after.1),
            machine_types: if has_capabilities {
                remove_keys(machine_types(old), &machine_types(new))
            } else {
                BTreeMap::new()
            },
            limit: if limit.value == old.max_nodes_total.value {
                None
            } else {
                limit.value.map(|nodes| (nodes, limit.span))
            },
        }
    }

    /// A Shoot that is within the old limit is within a higher one too.
    fn without_raised_limit(mut self, old: &CloudProfile<'_>) -> Self {
        self.limit.take_if(|(nodes, _)| old.max_nodes_total.value.is_some_and(|old| old < *nodes));
        self
    }

    fn depends_on_shoots(&self) -> bool {
        !self.kubernetes.is_empty()
            || !self.versions.is_empty()
            || !self.machine_types.is_empty()
            || self.limit.is_some()
    }

    fn find_child_conflicts(&self, children: &[Child<'a>], conflicts: &mut Vec<UsageConflict<'a>>) {
        for (item, child) in children {
            let mut seen = HashSet::new();
            let mut add = |change: ConflictingChange<'a>, at: Option<&Span>, used_at| {
                if let Some(at) = at
                    && seen.insert(change.clone())
                {
                    conflicts.push(UsageConflict::new(change, *at, item, used_at));
                }
            };
            for entry in child.spec.kubernetes_versions.iter() {
                let change = ConflictingChange::KubernetesVersion(*entry.version);
                add(change, self.kubernetes.get(*entry.version), entry.version.span);
            }
            for entry in child.spec.machine_images.iter() {
                let image = *entry.name;
                let span = entry.name.span;
                add(ConflictingChange::Image(image), self.images.get(image), span);
                let change = ConflictingChange::ImageAdded(image);
                add(change, self.added_images.get(image), span);
                for used in entry.versions.iter().map(MachineImageVersion::version) {
                    let version = *used;
                    let change = ConflictingChange::ImageVersion { image, version };
                    add(change, self.versions.get(&(image, version)), used.span);
                }
            }
        }
    }

    fn find_shoot_conflicts(
        &self,
        shoots: &[ProfileShoot<'a>],
        prefixes: &ResolvedPrefixes<'a>,
        filter: &RemovalFilter<'_>,
        conflicts: &mut Vec<UsageConflict<'a>>,
    ) {
        if !self.depends_on_shoots() {
            return;
        }
        let is_live = |item: &DecodedObject<'_>| !item.object.meta.is_deleted();
        // Shoots are ignored if they or their NamespacedCloudProfile are being deleted.
        let live =
            shoots.iter().filter(|shoot| is_live(shoot.item) && shoot.through.is_none_or(is_live));
        for &ProfileShoot { item, through } in live {
            let Some(shoot) = item.shoot() else { continue };
            let full = prefixes.of(item);
            let written = *shoot.kubernetes_version;
            let span = shoot.kubernetes_version.span;
            let stored = full.and_then(|full| full.kubernetes.as_deref());
            if let Some((&version, &at)) = self.kubernetes.get_key_value(stored.unwrap_or(written))
                && (filter.kubernetes)(version)
            {
                let change = ConflictingChange::KubernetesVersion(version);
                conflicts.push(UsageConflict {
                    written: (version != written).then_some(written),
                    ..UsageConflict::new(change, at, item, span)
                });
            }
            for (position, worker) in shoot.workers.iter().enumerate() {
                if let Some((&name, &at)) = self.machine_types.get_key_value(*worker.machine_type)
                    && (filter.machine_type)(through, name)
                {
                    let change = ConflictingChange::MachineType(name);
                    conflicts.push(UsageConflict {
                        pool: Some(*worker.name),
                        ..UsageConflict::new(change, at, item, worker.machine_type.span)
                    });
                }
                let Some(used) = worker.image else { continue };
                let written = used.version.unwrap_or_default();
                let removed = match full.and_then(|full| full.images.get(&position)) {
                    Some((image, version)) => self
                        .versions
                        .iter()
                        .find(|(key, _)| **key == (image.as_str(), version.as_str())),
                    None => self.versions.get_key_value(&(*used.name, written)),
                };
                if let Some((&(image, version), &at)) = removed
                    && (filter.image)(image, version)
                {
                    let change = ConflictingChange::ImageVersion { image, version };
                    conflicts.push(UsageConflict {
                        pool: Some(*worker.name),
                        written: (version != written).then_some(written),
                        ..UsageConflict::new(change, at, item, used.version.span)
                    });
                }
            }
            if let Some((limit, at)) = self.limit {
                let mut nodes = minimum_node_count(&shoot);
                if !item.release().has(Behavior::LimitBelowPoolMaximum) {
                    let maximums = shoot.workers.iter().filter_map(|worker| *worker.maximum);
                    nodes = maximums.fold(nodes, i64::max);
                }
                if nodes > limit {
                    let change = ConflictingChange::Limit { limit, nodes };
                    conflicts.push(UsageConflict::new(change, at, item, shoot.workers.span));
                }
            }
        }
    }
}

/// A NamespacedCloudProfile and its spec.
type Child<'a> = (&'a DecodedObject<'a>, &'a NamespacedCloudProfile<'a>);

fn find_capability_conflicts<'a>(
    children: &[Child<'a>],
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    conflicts: &mut Vec<UsageConflict<'a>>,
) {
    let removed = removed_values(old, new);
    // The API server runs this check only if a child uses a capability other than `architecture`.
    let is_checked = |(item, child): &Child<'a>| {
        !item.release().has(Behavior::RemovableArchitectureCapability)
            || written_capabilities(child).any(|entry| *entry.name != ARCHITECTURE)
    };
    if removed.is_empty() || !children.iter().any(is_checked) {
        return;
    }
    for (item, child) in children {
        for (&name, (at, removed_values)) in &removed {
            let used: Vec<_> = written_capabilities(child)
                .filter(|entry| *entry.name == name)
                .flat_map(|entry| entry.values.iter())
                .filter(|value| removed_values.contains(value.value))
                .collect();
            if let Some(first) = used.first() {
                let values: BTreeSet<_> = used.iter().map(|value| value.value).collect();
                let values = values.into_iter().collect();
                let change = ConflictingChange::Capability { name, values };
                conflicts.push(UsageConflict::new(change, *at, item, first.span));
            }
        }
    }
}

type VersionIndex<'p, 'a, K> = BTreeMap<K, &'p ExpirableVersion<'a>>;

/// Indexes the Kubernetes versions and the image versions. The last of any duplicates is kept.
fn index_versions<'p, 'a>(
    profile: &'p CloudProfile<'a>,
) -> (VersionIndex<'p, 'a, &'a str>, VersionIndex<'p, 'a, (&'a str, &'a str)>) {
    let kubernetes = profile.kubernetes_versions.iter().map(|entry| (*entry.version, entry));
    let images = profile.machine_images.iter().flat_map(|image| {
        image.versions.iter().map(|entry| ((*image.name, *entry.version()), &entry.expirable))
    });
    (kubernetes.collect(), images.collect())
}

/// Locates the lifecycles in `new` that make a version of `old` unavailable.
fn locate_withdrawn<K: Ord>(
    old: &VersionIndex<'_, '_, K>,
    new: VersionIndex<'_, '_, K>,
    now: Time,
) -> BTreeMap<K, Span> {
    let is_unavailable = |version: &ExpirableVersion<'_>| {
        version.classification_at(now) == Classification::Unavailable
    };
    new.into_iter()
        .filter(|(key, entry)| {
            is_unavailable(entry) && old.get(key).is_some_and(|old| !is_unavailable(old))
        })
        .map(|(key, entry)| (key, entry.because()))
        .collect()
}

/// Locates the versions that only `old` has.
fn locate_removed<K: Ord>(
    old: VersionIndex<'_, '_, K>,
    new: &VersionIndex<'_, '_, K>,
) -> BTreeMap<K, Span> {
    let removed = old.into_iter().filter(|(key, _)| !new.contains_key(key));
    removed.map(|(key, entry)| (key, entry.version.span)).collect()
}

fn remove_keys<K: Ord>(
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
        entry.1.extend(definition.values.iter().map(|value| value.value));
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
) -> impl Iterator<Item = &'a Capability<'a>> {
    let images = &child.spec.machine_images;
    let types = &child.spec.machine_types;
    let versions = images.iter().flat_map(|image| image.versions.iter());
    let flavors = versions.flat_map(|version| version.capability_flavors.iter());
    flavors
        .flat_map(|flavor| &flavor.capabilities)
        .chain(types.iter().flat_map(|entry| entry.capabilities.iter()))
}
