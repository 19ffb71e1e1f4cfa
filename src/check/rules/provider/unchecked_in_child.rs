use crate::check::rules::provider::names;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::fault::{MissingProviderField, WebhookError, WebhookErrorKind};

rule!(
    "provider/unchecked-in-child",
    Design,
    Warning,
    Provided(check),
    "A NamespacedCloudProfile's `providerConfig` has a mistake that would be rejected in a \
     CloudProfile."
);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(part), Some(_), None) = (&view.provided.part, view.parent, &view.undecodable) else {
        return;
    };
    for fault in view
        .provided
        .provider
        .unchecked_in_child(view.core, view.vocabulary, part)
    {
        let Some((what, help)) = mistake(view, &fault) else {
            continue;
        };
        let message = format!(
            "{what}. Note that {} rejects this mistake in a CloudProfile, but accepts it in a \
             NamespacedCloudProfile",
            names::extension(view)
        );
        reporter.report(FindingBuilder::new(fault.span, fault.field, message).help(help));
    }
}

/// Returns the message and help for an error.
#[allow(clippy::too_many_lines, reason = "one exhaustive dispatch table")]
fn mistake(
    view: &ProviderConfigView<'_>,
    fault: &WebhookError<'_>,
) -> Option<(String, &'static str)> {
    Some(match fault.what {
        WebhookErrorKind::Missing(MissingProviderField::Name(_)) => (
            "an image has no name, so it is never used".to_owned(),
            "set `name`",
        ),
        WebhookErrorKind::Missing(MissingProviderField::Versions(image)) => (
            format!(
                "image {} has no versions here, so the entry has no effect",
                messages::quoted(image)
            ),
            "list its versions, or remove it",
        ),
        WebhookErrorKind::Missing(MissingProviderField::Version) => (
            "an entry has no version, so it is never used".to_owned(),
            "set `version`",
        ),
        WebhookErrorKind::Missing(MissingProviderField::Reference(field)) => (
            format!(
                "`{field}` is missing or empty, so workers get no container image from this entry"
            ),
            "set the container image",
        ),
        WebhookErrorKind::ArtifactOutsideFlavors(key)
            if names::enclosing_entries(view, &fault.field)
                .version
                .is_some_and(|version| !version.flavors.is_empty()) =>
        {
            (
                format!(
                    "{} has flavors, so its `image` field has no effect",
                    names::version(key)
                ),
                "remove `image`",
            )
        }
        WebhookErrorKind::ArtifactOutsideFlavors(key) => (
            format!(
                "{} sets a single `image`, so {} machine types all get the same container image",
                names::version(key),
                messages::quoted_list(
                    view.vocabulary
                        .architectures()
                        .iter()
                        .map(|value| value.value)
                )
            ),
            "write `capabilityFlavors` with an image for each architecture",
        ),
        WebhookErrorKind::FlavorsWithoutVocabulary(key) => (
            format!(
                "the parent defines no capabilities, so only the first flavor's image of {} is \
                 kept",
                names::version(key)
            ),
            "write `image` instead of flavors",
        ),
        WebhookErrorKind::UnregisteredCapability(name) => (
            format!(
                "the parent does not define capability {}",
                messages::quoted(name)
            ),
            "remove the capability, or use one that the parent has",
        ),
        WebhookErrorKind::UnregisteredValue { capability, value } => (
            format!(
                "the parent does not define value {} of capability {}",
                messages::quoted(value),
                messages::quoted(capability)
            ),
            "use a value that the parent has",
        ),
        WebhookErrorKind::NotOneArchitecture { count } => (
            format!(
                "a flavor has {count} architectures instead of one, so it also matches machines \
                 that cannot boot its image"
            ),
            "write a flavor for each architecture",
        ),
        // No extension restricts these checks to CloudProfiles.
        WebhookErrorKind::Missing(
            MissingProviderField::Config
            | MissingProviderField::Images
            | MissingProviderField::Regions(_)
            | MissingProviderField::Value(_)
            | MissingProviderField::Filled(_)
            | MissingProviderField::OneOf(_),
        )
        | WebhookErrorKind::BothFormats(_)
        | WebhookErrorKind::NoFormat(_)
        | WebhookErrorKind::ArchitectureOutsideCapabilities(_)
        | WebhookErrorKind::UnknownArchitecture(_)
        | WebhookErrorKind::UnmappedImage(_)
        | WebhookErrorKind::UnmappedVersion(_)
        | WebhookErrorKind::UnmappedFlavor { .. }
        | WebhookErrorKind::UnmappedArchitecture { .. }
        | WebhookErrorKind::UnmappedRegion { .. }
        | WebhookErrorKind::ExcessFlavor { .. }
        | WebhookErrorKind::ExcessArchitecture { .. }
        | WebhookErrorKind::InParent(_)
        | WebhookErrorKind::ImageNotInChild(_)
        | WebhookErrorKind::VersionNotInChild(_)
        | WebhookErrorKind::OnlyInParent { .. }
        | WebhookErrorKind::OnlyImages { .. }
        | WebhookErrorKind::MachineTypeInParent(_)
        | WebhookErrorKind::MachineTypeNotInChild(_)
        | WebhookErrorKind::NotOneReference { .. }
        | WebhookErrorKind::Malformed { .. }
        | WebhookErrorKind::Negative(_)
        | WebhookErrorKind::Repeated { .. }
        | WebhookErrorKind::NotAllowed { .. }
        | WebhookErrorKind::TooLong { .. }
        | WebhookErrorKind::Exclusive { .. }
        | WebhookErrorKind::SeveralDefaults { .. }
        | WebhookErrorKind::NotKnown { .. }
        | WebhookErrorKind::Empty(_)
        | WebhookErrorKind::TooMany { .. }
        | WebhookErrorKind::NotPositive(_)
        | WebhookErrorKind::RepeatedVersion(_)
        | WebhookErrorKind::NotAZone { .. }
        | WebhookErrorKind::IsolationRemoved { .. }
        | WebhookErrorKind::CountChanged { .. }
        | WebhookErrorKind::Changed { .. }
        | WebhookErrorKind::ImageNotInProfile(_)
        | WebhookErrorKind::VersionNotInProfile(_)
        | WebhookErrorKind::VersionsNotMapped { .. }
        | WebhookErrorKind::MachineTypeNotInProfile(_)
        | WebhookErrorKind::SeveralZones { .. } => return None,
    })
}
