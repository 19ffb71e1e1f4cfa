//! The view of a NamespacedCloudProfile together with its parent.

use std::collections::BTreeMap;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::parents::{MergedChild, ParentMatch};
use crate::check::rules::namespaced::view::{MergeResults, NamespacedView};
use crate::check::rules::namespaced::{kubernetes, overrides};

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

impl<'a> AdmissionView<'a> {
    /// Merges the profile into its parent and runs the admission checks.
    #[must_use]
    pub fn new(own: &'a NamespacedView<'a>, parent: Option<ParentMatch<'a, 'a>>) -> Self {
        let family = parent.map(|found| {
            let new = own.prepared.merge(found.parent);
            let old = own
                .old_profile
                .as_ref()
                .map(|old| MergedChild::new(old, found.parent));
            MergeResults {
                parent: found.parent,
                new,
                old,
            }
        });
        let now = own.settings.now;
        let kubernetes = family
            .as_ref()
            .and_then(|family| kubernetes::validate_versions(family, now).next());
        let overrides = match &family {
            Some(family) if kubernetes.is_none() => overrides::validate_overrides(own, family),
            _ => Vec::new(),
        };
        Self {
            own,
            parent,
            known: None,
            family,
            kubernetes,
            overrides,
        }
    }

    /// Visits the errors hidden behind the first rejected Kubernetes version: the other versions,
    /// then the images.
    pub fn go_on(mut self, mut options: impl FnMut(&Self)) {
        let others = self.family.as_ref().map_or_else(Vec::new, |family| {
            kubernetes::validate_versions(family, self.own.settings.now)
                .skip(1)
                .collect()
        });
        for fault in others {
            self.kubernetes = Some(fault);
            options(&self);
        }
        self.kubernetes = None;
        self.overrides = self.family.as_ref().map_or_else(Vec::new, |family| {
            overrides::validate_overrides(self.own, family)
        });
        options(&self);
    }
}
