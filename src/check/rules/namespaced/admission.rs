//! The view of a NamespacedCloudProfile together with its parent.

use std::collections::BTreeMap;

use crate::analysis::landscape::Item;
use crate::analysis::resolution::parents::{Found, Together};
use crate::check::rules::namespaced::view::{Family, NamespacedView};
use crate::check::rules::namespaced::{kubernetes, overrides};

/// A NamespacedCloudProfile together with its parent.
#[derive(Debug)]
pub struct AdmissionView<'a> {
    pub own: &'a NamespacedView<'a>,
    /// The parent, if it is in the input.
    pub parent: Option<Found<'a, 'a>>,
    /// The CloudProfiles in the input, by name. Set only when a rule needs suggestions.
    pub known: Option<&'a BTreeMap<&'a str, &'a Item<'a>>>,
    pub family: Option<Family<'a>>,
    /// The first Kubernetes version error, at which the API server stops.
    pub kubernetes: Option<kubernetes::Fault>,
    /// The errors in overrides of the parent's images.
    pub overrides: Vec<overrides::Fault<'a>>,
}

impl<'a> AdmissionView<'a> {
    /// Merges the profile into its parent and runs the admission checks.
    #[must_use]
    pub fn new(own: &'a NamespacedView<'a>, parent: Option<Found<'a, 'a>>) -> Self {
        let family = parent.map(|found| {
            let new = own.prepared.merge(found.parent);
            let old = own
                .old_profile
                .as_ref()
                .map(|old| Together::new(old, found.parent));
            Family {
                parent: found.parent,
                new,
                old,
            }
        });
        let now = own.settings.now;
        let kubernetes = family
            .as_ref()
            .and_then(|family| kubernetes::faults(family, now).next());
        let overrides = match &family {
            Some(family) if kubernetes.is_none() => overrides::faults(own, family),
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
    pub fn go_on(mut self, mut look: impl FnMut(&Self)) {
        let others = self.family.as_ref().map_or_else(Vec::new, |family| {
            kubernetes::faults(family, self.own.settings.now)
                .skip(1)
                .collect()
        });
        for fault in others {
            self.kubernetes = Some(fault);
            look(&self);
        }
        self.kubernetes = None;
        self.overrides = self
            .family
            .as_ref()
            .map_or_else(Vec::new, |family| overrides::faults(self.own, family));
        look(&self);
    }
}
