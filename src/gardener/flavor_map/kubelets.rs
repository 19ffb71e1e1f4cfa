//! Which Kubernetes versions an image version can be used with. A pool's Kubernetes version has to be in
//! the profile, and has to meet the `kubeletVersionConstraint` of its image version.

use super::FlavorMap;
use crate::base::model::cloudprofile::{CloudProfile, ExpirableVersion, MachineImageVersion};
use crate::base::model::constraint::Constraint;
use crate::base::model::time::Time;
use crate::base::model::version::Version;

/// The Kubernetes versions that meet a constraint. `None` if nothing is known to restrict them.
pub(crate) type AllowedKubernetes<'p, 't> = Option<Vec<&'p ExpirableVersion<'t>>>;

/// An invalid constraint or Kubernetes version is an error of its own, and restricts nothing.
pub(crate) fn list_allowed_kubernetes<'p, 't>(
    profile: &'p CloudProfile<'t>,
    version: &MachineImageVersion<'t>,
) -> AllowedKubernetes<'p, 't> {
    let constraint = Constraint::parse(version.kubelet_version_constraint.value?).ok()?;
    if profile.kubernetes_versions.is_empty() {
        return None;
    }
    let mut allowed = Vec::new();
    for kubernetes in profile.kubernetes_versions.iter() {
        if constraint.check(&Version::parse(*kubernetes.version)?) {
            allowed.push(kubernetes);
        }
    }
    Some(allowed)
}

impl<'m, 't> FlavorMap<'m, 't> {
    pub(super) fn allowed_kubernetes(&self, version: usize) -> &AllowedKubernetes<'m, 't> {
        let all = self.kubelets.get_or_init(|| {
            let versions = self.matcher.versions().iter();
            versions
                .map(|entry| list_allowed_kubernetes(self.matcher.profile(), entry.version))
                .collect()
        });
        &all[version]
    }

    /// Whether some Kubernetes version that is offered at `time` can be used with an image version.
    pub(super) fn has_kubelet(&self, version: usize, time: Time) -> bool {
        self.allowed_kubernetes(version).as_ref().is_none_or(|allowed| {
            allowed.iter().any(|kubernetes| kubernetes.classification_at(time).is_active())
        })
    }
}
