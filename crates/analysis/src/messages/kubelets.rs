//! Describes the Kubernetes versions that an image version rules out.

use cpcap_base::limit::Limit;
use cpcap_gardener::flavor_map::kubelets::KubeletRestriction;

use super::{image_version, join_truncated, quoted};

const MAX_VERSIONS: usize = 4;

pub const NO_KUBERNETES: &str = "not usable with any offered Kubernetes version";

/// Returns `gardenlinux 3.1.0, 3.0.0`.
pub fn name_restricted_versions(restriction: &KubeletRestriction<'_>, expand: bool) -> String {
    image_version(restriction.image, &join_versions(&restriction.versions, expand))
}

pub fn describe_restriction(restriction: &KubeletRestriction<'_>, expand: bool) -> String {
    let constraint = quoted(restriction.constraint);
    if restriction.allowed.is_empty() {
        return format!(
            "kubeletVersionConstraint {constraint} excludes every offered Kubernetes version"
        );
    }
    let excluded = join_versions(&restriction.excluded, expand);
    format!("kubeletVersionConstraint {constraint} excludes Kubernetes {excluded}")
}

fn join_versions(versions: &[&str], expand: bool) -> String {
    join_truncated(versions, MAX_VERSIONS - 1, Limit::unless(expand, MAX_VERSIONS))
}
