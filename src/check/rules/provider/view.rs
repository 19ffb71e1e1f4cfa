//! The input of provider rules.

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use crate::analysis::resolution::parents::ParentProfile;
use crate::base::config::Settings;
use crate::base::model::cloudprofile::CloudProfile;
use crate::gardener::capability::Vocabulary;
use crate::gardener::matching::Matcher;
use crate::gardener::provider::fault::WebhookError;
use crate::gardener::provider::part::Undecodable;

/// A CloudProfile or NamespacedCloudProfile and its `providerConfig`.
#[derive(Debug)]
pub struct ProviderConfigView<'a> {
    pub item: &'a DecodedObject<'a>,
    /// The provider and the decoded `providerConfig`.
    pub provided: &'a ProfileExtension<'a>,
    /// Why the validating webhook cannot decode `providerConfig`, if it cannot.
    pub undecodable: Option<Undecodable>,
    /// The errors that the validating webhook reports, or would report.
    pub faults: &'a [WebhookError<'a>],
    /// The spec after the mutating webhook. A NamespacedCloudProfile is converted to its parent's
    /// format.
    pub core: &'a CloudProfile<'a>,
    /// The spec as written.
    pub written: &'a CloudProfile<'a>,
    /// The profile after the mutating webhook, if that changed it.
    pub mutated: Option<&'a CloudProfile<'a>>,
    /// The capability definitions, which a NamespacedCloudProfile inherits.
    pub vocabulary: &'a Vocabulary<'a>,
    /// The effective provider images, merged with the parent's for a NamespacedCloudProfile.
    pub artifacts: &'a ProfileImageReferences<'a>,
    /// The effective profile, merged with the parent for a NamespacedCloudProfile.
    pub whole: &'a CloudProfile<'a>,
    /// The matcher of the same profile.
    pub matcher: &'a Matcher<'a, 'a>,
    /// The parent of a NamespacedCloudProfile.
    pub parent: Option<&'a ParentProfile<'a>>,
    /// The settings of the run.
    pub settings: &'a Settings,
}

impl<'a> ProviderConfigView<'a> {
    /// The provider's display name.
    #[must_use]
    pub fn title(&self) -> &'static str {
        self.provided.provider.title
    }

    /// Returns the errors that satisfy `wanted`.
    pub fn faults_of(
        &self,
        wanted: impl Fn(&WebhookError<'a>) -> bool,
    ) -> impl Iterator<Item = &'a WebhookError<'a>> {
        self.faults.iter().filter(move |fault| wanted(fault))
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::ProviderConfigView as ProvidedView;
