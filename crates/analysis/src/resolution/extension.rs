//! Connects a profile to its provider extension: decodes `providerConfig` and applies the mutating
//! webhooks.

use std::sync::Arc;

use cpcap_base::config::ProviderRules;
use cpcap_base::finding::Stage;
use cpcap_base::model::cloudprofile::{CloudProfile, MachineType};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::namespaced::NamespacedCloudProfile;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::capability::Vocabulary;
use cpcap_gardener::provider::checks::ValidatingComponent;
use cpcap_gardener::provider::config::ProviderImages;
use cpcap_gardener::provider::lookup::{Artifact, Catalog};
use cpcap_gardener::provider::part::{ProviderConfigSection, Undecodable, Webhook};
use cpcap_gardener::provider::{self, Provider, child};

use crate::landscape::unreadable_fields::UnreadableFields;
use crate::landscape::{DecodedObject, ObjectSpec};

/// A profile's provider extension and decoded `providerConfig`.
#[derive(Debug)]
pub struct ProfileExtension<'a> {
    /// The provider.
    pub provider: &'static Provider,
    /// The decoded `providerConfig`, if present.
    pub part: Option<ProviderConfigSection<'a>>,
    /// Whether the object is being deleted. If so, the webhooks mutate nothing and accept any
    /// NamespacedCloudProfile.
    pub in_deletion: bool,
}

impl<'a> ProfileExtension<'a> {
    /// Decodes an object's `providerConfig`. `profile_type` is the `spec.type` of the CloudProfile
    /// or parent. `None` if the extension has no webhook for this kind.
    #[must_use]
    pub fn new(
        item: &'a DecodedObject<'a>,
        profile_type: &str,
        rules: &ProviderRules,
    ) -> Option<Self> {
        Self::find_provider(item, profile_type, rules)?;
        Some(Self::at(item.cursor(), profile_type, rules)?.for_garden_of(item))
    }

    /// Returns the provider of [`Self::new`], and decodes nothing.
    pub fn find_provider(
        item: &DecodedObject<'_>,
        profile_type: &str,
        rules: &ProviderRules,
    ) -> Option<&'static Provider> {
        let is_child = matches!(item.body, ObjectSpec::NamespacedCloudProfile(_));
        provider::find(rules.of(profile_type)?)
            .filter(|provider| !is_child || provider.sees_children())
    }

    /// Decodes the `providerConfig` of the object at a cursor, keeping the cursor's span marks.
    #[must_use]
    pub fn at(object: Cursor<'a>, profile_type: &str, rules: &ProviderRules) -> Option<Self> {
        let provider = provider::find(rules.of(profile_type)?)?;
        let in_deletion = object.field("metadata").field("deletionTimestamp").is_set();
        Some(Self { provider, part: ProviderConfigSection::at(object, provider), in_deletion })
    }

    /// Accepts the unknown fields that the garden of `item` has, or may have.
    pub(crate) fn for_garden_of(mut self, item: &DecodedObject<'_>) -> Self {
        if let Some(part) = self.part.as_mut().filter(|part| !part.problems.is_empty())
            && let Some(section) = part.decoded_section()
        {
            item.field_classifier().retain_rejected(&section, &mut part.problems);
        }
        self
    }

    /// The `providerConfig`, except for a NamespacedCloudProfile being deleted, which extensions
    /// skip.
    #[must_use]
    pub fn decoded(&self, item: &DecodedObject<'_>) -> Option<&ProviderConfigSection<'a>> {
        let accepted =
            self.in_deletion && matches!(item.body, ObjectSpec::NamespacedCloudProfile(_));
        if accepted { None } else { self.part.as_ref() }
    }

    /// The error that a webhook gets when decoding `providerConfig`, if any.
    #[must_use]
    pub fn undecodable(&self, webhook: Webhook) -> Option<Undecodable> {
        self.part.as_ref()?.undecodable(webhook)
    }

    /// Whether `providerConfig` is of a different type altogether and cannot be validated.
    #[must_use]
    pub fn is_foreign(&self) -> bool {
        self.part.as_ref().is_some_and(ProviderConfigSection::is_foreign)
    }

    /// The admission stage that rejects an undecodable `providerConfig`, if any. Set `header` for
    /// errors in `apiVersion` or `kind`, which only validating webhooks require.
    #[must_use]
    pub fn stage_of_decoding(&self, item: &DecodedObject<'_>, header: bool) -> Option<Stage> {
        // No recorded response shows a mutating webhook rejecting a NamespacedCloudProfile.
        let mutates = self.provider.derive.is_some()
            && !self.in_deletion
            && matches!(&item.body, ObjectSpec::CloudProfile(profile)
                if !profile.machine_capabilities.is_empty());
        let mutator = if mutates { self.undecodable(Webhook::Mutator) } else { None };
        match self.provider.checks.judge {
            ValidatingComponent::Controller | ValidatingComponent::Nobody => None,
            ValidatingComponent::Webhook | ValidatingComponent::WebhookInWords => {
                Some(match mutator {
                    Some(error) if !header || error == Undecodable::Kind => Stage::Mutation,
                    _ => Stage::Extension,
                })
            }
        }
    }

    /// Applies the mutating webhook to a CloudProfile. Does nothing if decoding fails.
    pub fn mutate(&self, profile: &mut CloudProfile<'a>) {
        if !self.in_deletion {
            // A failure is reported elsewhere; validation continues with the profile as written.
            drop(self.provider.mutate(profile, self.part.as_ref()));
        }
    }

    /// Applies the mutating webhook to a NamespacedCloudProfile.
    pub fn mutate_child(&self, profile: &mut CloudProfile<'a>, vocabulary: &Vocabulary<'_>) {
        if !self.in_deletion {
            drop(self.provider.mutate_child(profile, vocabulary, self.part.as_ref()));
        }
    }

    /// The spec of a NamespacedCloudProfile after the mutating webhook, if there is one.
    #[must_use]
    pub fn spec_of_child(
        extension: Option<&Self>,
        child: &NamespacedCloudProfile<'a>,
        vocabulary: &Vocabulary<'_>,
    ) -> CloudProfile<'a> {
        let mut spec = child.spec.clone();
        if let Some(extension) = extension {
            extension.mutate_child(&mut spec, vocabulary);
        }
        spec
    }
}

/// Whether a field is the last one before a syntax error, so that it may be truncated.
pub(crate) fn may_be_truncated(item: &DecodedObject<'_>, path: &str) -> bool {
    let tree = &item.document.tree;
    let mut id = item.object.node;
    let mut is_last = |key: &str| {
        let last = tree.entries(tree.target(id)).last();
        last.is_some_and(|entry| {
            id = entry.value;
            tree.key(entry.key) == key
        })
    };
    item.document.incomplete && path.split('.').all(&mut is_last)
}

/// The unreadable fields of a profile, including flavors derived from an unreadable
/// `providerConfig`.
#[must_use]
pub fn unreadable_profile_fields(
    item: &DecodedObject<'_>,
    extension: Option<&ProfileExtension<'_>>,
) -> UnreadableFields {
    let problems = extension
        .and_then(|extension| extension.part.as_ref())
        .map_or(&[][..], |part| &part.problems);
    let unread = item.unread.with(problems);
    let Some(written) = item.body.profile() else {
        return unread;
    };
    // A NamespacedCloudProfile has the type of its parent.
    let is_child = matches!(item.body, ObjectSpec::NamespacedCloudProfile(_));
    let no_type = || {
        unread.hides(&"spec.type".into())
            || unread.is_incomplete() && !is_child && written.provider_type.is_empty()
    };
    let derived = extension.map_or_else(no_type, |extension| extension.provider.derive.is_some());
    // The webhook derives no flavors without `machineCapabilities`.
    let legacy = matches!(item.body, ObjectSpec::CloudProfile(_))
        && written.machine_capabilities.is_empty()
        && !unread.hides_any([FieldPath::from("spec.machineCapabilities")]);
    // A `providerConfig` that ends before the syntax error is complete.
    let may_follow = unread.is_incomplete() && extension.is_none_or(|known| known.part.is_none());
    let is_hidden = may_follow
        || may_be_truncated(item, "spec.providerConfig")
        || unread.hides(&"spec.providerConfig".into())
        || no_type();
    if unread.is_empty() || !derived || legacy || !is_hidden {
        return unread;
    }
    let flavor_paths = |(image, versions)| {
        (0..versions).map(move |version| {
            let images = FieldPath::from("spec.machineImages");
            let version = images.index(image).field("versions").index(version);
            version.field("capabilityFlavors")
        })
    };
    let flavors = written
        .machine_images
        .iter()
        .map(|image| image.versions.len())
        .enumerate()
        .flat_map(flavor_paths);
    unread.and(flavors)
}

/// The provider image references (such as AMIs) of an effective profile.
#[derive(Clone, Debug)]
pub struct ProfileImageReferences<'a> {
    /// The provider, which determines how images are looked up.
    pub provider: &'static Provider,
    /// The `providerConfig`, merged with the parent's for a NamespacedCloudProfile.
    pub config: Arc<ProviderImages<'a>>,
    /// The CloudProfile's own `providerConfig`, which supplies the fields that are not merged.
    pub part: Option<Cursor<'a>>,
    /// Whether there is a `providerConfig` at all.
    pub is_there: bool,
    /// The error that the extension's controllers get when decoding it, if any.
    pub undecodable: Option<Undecodable>,
}

impl<'a> ProfileImageReferences<'a> {
    /// The image references of a CloudProfile.
    #[must_use]
    pub fn for_profile(extension: &ProfileExtension<'a>, profile: &CloudProfile<'a>) -> Self {
        let config = extension.part.as_ref().map_or_else(
            || Arc::new(child::no_config(profile.at)),
            |part| Arc::clone(&part.config),
        );
        Self {
            provider: extension.provider,
            config,
            part: extension.part.as_ref().map(|part| part.cursor),
            is_there: extension.part.is_some(),
            undecodable: extension.undecodable(Webhook::Controller),
        }
    }

    /// The image references of a NamespacedCloudProfile, merged with its parent's.
    #[must_use]
    pub fn merged(
        parent: &ProfileExtension<'a>,
        own: Option<&ProfileExtension<'a>>,
        profile: &CloudProfile<'a>,
        vocabulary: &Vocabulary<'a>,
    ) -> Self {
        let inherited = Self::for_profile(parent, profile);
        // The parent's `providerConfig` applies unchanged unless both have one.
        let own = own.and_then(|extension| extension.part.as_ref());
        let (Some(part), Some(_)) = (own, &parent.part) else {
            return inherited;
        };
        let config = inherited.provider.merged(&inherited.config, &part.config, vocabulary);
        let undecodable = inherited.undecodable.or_else(|| part.undecodable(Webhook::Controller));
        Self { config: Arc::new(config), undecodable, ..inherited }
    }

    /// Whether a machine type gets accelerated networking with an image. `profile` must be
    /// defaulted.
    #[must_use]
    pub fn accelerates(
        &self,
        profile: &CloudProfile<'a>,
        machine_type: &MachineType<'a>,
        artifact: &Artifact<'a>,
    ) -> bool {
        self.provider
            .accelerates
            .is_some_and(|accelerates| accelerates(profile, &self.config, machine_type, artifact))
    }

    /// Builds the lookup index. `profile` must be defaulted.
    #[must_use]
    pub fn catalog<'b>(&'b self, profile: &'b CloudProfile<'a>) -> Catalog<'b, 'a> {
        Catalog::new(self.provider, profile, &self.config)
    }
}
