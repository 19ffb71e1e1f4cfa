//! Finds the users of removed versions that do not provably make the API server reject the update.

use cpcap_base::deployment::Deployment;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::time::Time;

use crate::landscape::DecodedObject;
use crate::uses::ProfileUses;
use crate::uses::in_use::{self, ConflictingChange, RemovedVersions, UsageConflict};

/// The worker pools whose own Kubernetes version is, or may be, removed from a CloudProfile. The API
/// server checks only the control plane's version.
pub fn find_pinned_pools<'a>(
    old: &CloudProfile<'a>,
    new: &CloudProfile<'a>,
    uses: &ProfileUses<'a>,
    deployment: &Deployment,
    now: Time,
) -> Vec<UsageConflict<'a>> {
    let removed = in_use::removed_kubernetes_versions(old, new);
    // A NamespacedCloudProfile only overrides versions, which the parent still offers.
    if removed.is_empty() || uses.parent.is_some() {
        return Vec::new();
    }
    let defaults = RemovedVersions::new(old, new, now).kubernetes;
    let mut pools = Vec::new();
    for user in live_shoots(uses) {
        let Some(shoot) = user.shoot() else { continue };
        for pool in shoot.workers.iter() {
            // A pool on the control plane's version is already reported with its Shoot.
            let Some(pinned) = pool
                .kubernetes_version()
                .filter(|pinned| !pinned.is_empty() && **pinned != *shoot.kubernetes_version)
            else {
                continue;
            };
            // The apply simulation replaces a prefix with its best guess. Without an export from the
            // cluster, any version that matches the prefix in the manifest is possible.
            let written = match user.text.get(pinned.span.range()) {
                Some(text) if !text.is_empty() && deployment.stored_files.is_empty() => {
                    text.trim_matches(['"', '\''])
                }
                _ => *pinned,
            };
            for (&version, &at) in &removed {
                let is_prefix =
                    defaults.contains_key(version) && in_use::may_complete_to(written, version);
                if is_prefix || *pinned == version {
                    pools.push(UsageConflict {
                        what: ConflictingChange::KubernetesVersion(version),
                        at,
                        user,
                        used_at: pinned.span,
                        pool: Some(*pool.name),
                        written: is_prefix.then_some(written),
                    });
                }
            }
        }
    }
    pools
}

/// The Shoots with a partial or omitted version that may have been defaulted to a removed one.
/// Versions that `parent` defines remain available.
pub fn find_partial_version_users<'a>(
    (old, new): (&CloudProfile<'a>, &CloudProfile<'a>),
    parent: Option<&CloudProfile<'a>>,
    uses: &ProfileUses<'a>,
    now: Time,
) -> Vec<&'a DecodedObject<'a>> {
    let mut removed = RemovedVersions::new(old, new, now);
    if let Some(parent) = parent {
        removed.kubernetes.clear();
        removed.images.retain(|(image, version), _| !defines_image(parent, image, version));
    }
    if removed.kubernetes.is_empty() && removed.images.is_empty() {
        return Vec::new();
    }
    let is_defined = |image: &str, version: &str| defines_image(old, image, version);
    let may_use = |user: &&'a DecodedObject<'a>| {
        let Some(shoot) = user.shoot().filter(|shoot| !in_use::has_full_versions(shoot)) else {
            return false;
        };
        removed.kubernetes.keys().any(|version| in_use::may_have_kubernetes(&shoot, version))
            || shoot.workers.iter().any(|pool| {
                removed
                    .images
                    .keys()
                    .any(|version| in_use::may_run_image(pool, *version, is_defined))
            })
    };
    live_shoots(uses).filter(may_use).collect()
}

fn live_shoots<'a>(uses: &ProfileUses<'a>) -> impl Iterator<Item = &'a DecodedObject<'a>> {
    uses.shoots.iter().map(|shoot| shoot.item).filter(|shoot| !shoot.object.meta.is_deleted())
}

fn defines_image(profile: &CloudProfile<'_>, name: &str, version: &str) -> bool {
    profile
        .machine_images
        .iter()
        .filter(|image| *image.name == name)
        .flat_map(|image| image.versions.iter())
        .any(|entry| *entry.version() == version)
}
