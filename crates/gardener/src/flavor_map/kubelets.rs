//! Which Kubernetes versions an image version can be used with. A pool's Kubernetes version has to be in
//! the profile, and has to meet the `kubeletVersionConstraint` of its image version.

use std::collections::BTreeMap;

use cpcap_base::grouping::group_by_key;
use cpcap_base::model::cloudprofile::{CloudProfile, ExpirableVersion, MachineImageVersion};
use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use schemars::JsonSchema;
use serde::Serialize;

use super::FlavorMap;
use crate::matching::Matcher;

/// The Kubernetes versions that meet a constraint. `None` if nothing is known to restrict them.
pub type AllowedKubernetes<'p, 't> = Option<Vec<&'p ExpirableVersion<'t>>>;

/// Image versions whose `kubeletVersionConstraint` excludes a Kubernetes version that the profile offers.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct KubeletRestriction<'t> {
    /// The image.
    pub image: &'t str,
    /// Its active versions with this constraint.
    pub versions: Vec<&'t str>,
    /// The constraint as written.
    pub constraint: &'t str,
    /// The active Kubernetes versions that meet it. If there are none, no new pool can use the image versions.
    pub allowed: Vec<&'t str>,
    /// The active Kubernetes versions that do not meet it.
    pub excluded: Vec<&'t str>,
}

/// Groups the active ones among some image versions by their constraint, if it excludes anything.
pub fn list_kubelet_restrictions<'t>(
    matcher: &Matcher<'_, 't>,
    versions: impl IntoIterator<Item = usize>,
    now: Time,
) -> Vec<KubeletRestriction<'t>> {
    let mut constrained = BTreeMap::new();
    for index in versions {
        let entry = &matcher.versions()[index];
        if let Some(constraint) = entry.version.kubelet_version_constraint.value
            && matcher.current(index, now).is_active()
        {
            constrained.insert(index, ((*entry.image.name, constraint), entry.version));
        }
    }
    let profile = matcher.profile();
    let mut restrictions = Vec::new();
    for ((image, constraint), members) in group_by_key(constrained.into_values()) {
        let Some(meeting) = list_allowed_kubernetes(profile, members[0]) else { continue };
        let (allowed, excluded): (Vec<_>, Vec<_>) = list_offered_kubernetes(profile, now)
            .partition(|name| meeting.iter().any(|entry| *entry.version == *name));
        if !excluded.is_empty() {
            let versions = members.iter().map(|member| *member.version()).collect();
            restrictions.push(KubeletRestriction {
                image,
                versions,
                constraint,
                allowed,
                excluded,
            });
        }
    }
    restrictions
}

fn list_offered_kubernetes<'t>(
    profile: &CloudProfile<'t>,
    now: Time,
) -> impl Iterator<Item = &'t str> {
    let versions = profile.kubernetes_versions.iter();
    versions
        .filter(move |entry| entry.classification_at(now).is_active())
        .map(|entry| *entry.version)
}

/// An invalid constraint or Kubernetes version is an error of its own, and restricts nothing.
pub fn list_allowed_kubernetes<'p, 't>(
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
