//! Finds what an image version lacks of the one that it follows, apart from flavors.

use std::fmt;

use cpcap_base::model::cloudprofile::MachineImageVersion;

/// A property that decides which pools maintenance updates to a version.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LostProperty {
    Cri(String),
    ContainerRuntime(String),
    InPlaceUpdates,
    /// No version can be updated in place to one without `minVersionForUpdate`.
    InPlaceMinimum,
    KubeletConstraint(String),
}

impl LostProperty {
    pub fn describe_consequence(&self) -> &'static str {
        match self {
            Self::Cri(_) | Self::ContainerRuntime(_) => {
                "pools that use it stay on an older version"
            }
            Self::InPlaceUpdates | Self::InPlaceMinimum => {
                "pools with in-place updates stay on an older version"
            }
            Self::KubeletConstraint(_) => "any kubelet version may use it",
        }
    }
}

impl fmt::Display for LostProperty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cri(name) => write!(f, "the CRI {name}"),
            Self::ContainerRuntime(name) => write!(f, "the container runtime {name}"),
            Self::InPlaceUpdates => f.write_str("support for in-place updates"),
            Self::InPlaceMinimum => f.write_str("`inPlaceUpdates.minVersionForUpdate`"),
            Self::KubeletConstraint(range) => write!(f, "the kubelet constraint `{range}`"),
        }
    }
}

pub(super) fn list_lost_properties(
    predecessor: &MachineImageVersion<'_>,
    version: &MachineImageVersion<'_>,
) -> Vec<LostProperty> {
    let mut lost = Vec::new();
    for old in predecessor.cri.iter() {
        let Some(new) = version.cri.iter().find(|new| *new.name == *old.name) else {
            lost.push(LostProperty::Cri((*old.name).to_owned()));
            continue;
        };
        for runtime in old.container_runtimes.iter().map(|runtime| runtime.value) {
            if new.container_runtimes.iter().all(|kept| kept.value != runtime) {
                lost.push(LostProperty::ContainerRuntime(runtime.to_owned()));
            }
        }
    }
    match (read_in_place_minimum(predecessor), read_in_place_minimum(version)) {
        (Some(_), None) => lost.push(LostProperty::InPlaceUpdates),
        (Some(true), Some(false)) => lost.push(LostProperty::InPlaceMinimum),
        _ => {}
    }
    if let Some(range) = *predecessor.kubelet_version_constraint
        && version.kubelet_version_constraint.is_none()
    {
        lost.push(LostProperty::KubeletConstraint(range.to_owned()));
    }
    lost
}

/// Returns whether the version has a `minVersionForUpdate`, or `None` without in-place updates.
fn read_in_place_minimum(version: &MachineImageVersion<'_>) -> Option<bool> {
    let updates = version.in_place_updates.as_ref()?;
    (*updates.supported == Some(true)).then(|| updates.min_version_for_update.is_some())
}
