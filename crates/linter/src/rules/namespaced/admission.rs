//! The view of a NamespacedCloudProfile together with its parent.

use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::parents::{MergedChild, ParentMatch};
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::path::FieldPath;

use crate::rules::namespaced::view::{MergeResults, NamespacedView};
use crate::rules::namespaced::{kubernetes, overrides};
use crate::rules::paths;
use crate::rules::walk::VersionOwner;

/// A NamespacedCloudProfile together with its parent.
#[derive(Debug)]
pub struct AdmissionView<'a> {
    pub own: &'a NamespacedView<'a>,
    /// The parent, if it is in the input.
    pub parent: Option<ParentMatch<'a, 'a>>,
    /// The CloudProfiles in the input, by name. Set only when a rule needs suggestions.
    pub known: Option<&'a BTreeMap<&'a str, &'a DecodedObject<'a>>>,
    pub family: Option<MergeResults<'a>>,
    /// The first Kubernetes version error, at which the API server stops.
    pub kubernetes: Option<kubernetes::KubernetesOverrideError>,
    /// The errors in overrides of the parent's images.
    pub overrides: Vec<overrides::ImageOverrideError<'a>>,
}

/// An error in an override, with the version that it is about.
pub(super) struct RejectedVersion<'v, K> {
    pub(super) kind: &'v K,
    pub(super) owner: VersionOwner<'v>,
    pub(super) version: &'v ExpirableVersion<'v>,
    pub(super) path: FieldPath,
}

impl<'a> AdmissionView<'a> {
    /// Merges the profile into its parent and runs the admission checks.
    pub(crate) fn new(own: &'a NamespacedView<'a>, parent: Option<ParentMatch<'a, 'a>>) -> Self {
        let family = parent.map(|parent_match| {
            let new = own.prepared.merge(parent_match.parent);
            let old =
                own.old_profile.as_ref().map(|old| MergedChild::new(old, parent_match.parent));
            MergeResults { parent: parent_match.parent, new, old }
        });
        let now = own.settings.now;
        let kubernetes =
            family.as_ref().and_then(|family| kubernetes::validate_versions(family, now).next());
        let overrides = match &family {
            Some(family) if kubernetes.is_none() => overrides::validate_overrides(own, family),
            _ => Vec::new(),
        };
        Self { own, parent, known: None, family, kubernetes, overrides }
    }

    /// Returns the Kubernetes version at which the API server stops.
    pub(super) fn rejected_kubernetes_version(
        &self,
    ) -> Option<RejectedVersion<'_, kubernetes::KubernetesOverrideErrorKind>> {
        let family = self.family.as_ref()?;
        let error = self.kubernetes.as_ref()?;
        Some(RejectedVersion {
            kind: &error.kind,
            owner: VersionOwner::Kubernetes,
            version: family.new.uniform.kubernetes_versions.get(error.index)?,
            path: paths::KUBERNETES_VERSIONS.index(error.index).into(),
        })
    }

    /// Returns the errors in overrides of the parent's image versions.
    pub(super) fn rejected_image_versions(
        &self,
    ) -> impl Iterator<Item = RejectedVersion<'_, overrides::ImageOverrideErrorKind<'a>>> {
        self.overrides.iter().filter_map(|error| {
            let images = &self.family.as_ref()?.new.uniform.machine_images;
            let image = images.get(error.image)?;
            let path = paths::MACHINE_IMAGES.index(error.image);
            Some(RejectedVersion {
                kind: &error.kind,
                owner: VersionOwner::Image(*image.name),
                version: &image.versions.get(error.version)?.expirable,
                path: path.field("versions").index(error.version).into(),
            })
        })
    }

    /// Returns the view of the errors in images, which a rejected Kubernetes version hides.
    pub(crate) fn go_on(mut self) -> Self {
        self.kubernetes = None;
        if let Some(family) = &self.family {
            self.overrides = overrides::validate_overrides(self.own, family);
        }
        self
    }
}
