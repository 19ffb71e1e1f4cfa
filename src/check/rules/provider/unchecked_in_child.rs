use crate::check::rules::provider::names;
use crate::check::rules::{ProvidedView, Report, Reporter, messages};
use crate::gardener::provider::fault::{Fault, Missing, What};

rule!(
    "provider/unchecked-in-child",
    Design,
    Warning,
    Provided(check),
    "A mistake in `providerConfig` of a NamespacedCloudProfile that the extension rejects only \
     in a CloudProfile."
);

fn check(view: &ProvidedView<'_>, reporter: &mut Reporter<'_>) {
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
            "{what}: {} rejects that in a CloudProfile, but accepts it in a NamespacedCloudProfile",
            names::extension(view)
        );
        reporter.report(Report::new(fault.span, fault.field, message).help(help));
    }
}

/// Returns the message and help for an error.
#[allow(clippy::too_many_lines, reason = "one exhaustive dispatch table")]
fn mistake(view: &ProvidedView<'_>, fault: &Fault<'_>) -> Option<(String, &'static str)> {
    Some(match fault.what {
        What::Missing(Missing::Name(_)) => (
            "an image has no name, so it is never used".to_owned(),
            "set `name`",
        ),
        What::Missing(Missing::Versions(image)) => (
            format!(
                "image {} has no versions here, so the entry has no effect",
                messages::quoted(image)
            ),
            "list its versions, or remove it",
        ),
        What::Missing(Missing::Version) => (
            "an entry has no version, so it is never used".to_owned(),
            "set `version`",
        ),
        What::Missing(Missing::Reference(field)) => (
            format!(
                "`{field}` is missing or empty, so workers get no container image from this entry"
            ),
            "set the container image",
        ),
        What::ArtifactOutsideFlavors(key)
            if names::at(view, &fault.field)
                .version
                .is_some_and(|version| !version.flavors.is_empty()) =>
        {
            (
                format!(
                    "`image` of {} has no effect because it has flavors",
                    names::version(key)
                ),
                "remove `image`",
            )
        }
        What::ArtifactOutsideFlavors(key) => (
            format!(
                "`image` of {} becomes a flavor that matches everything, so {} machine types all \
                 get the same container image",
                names::version(key),
                messages::all(
                    view.vocabulary
                        .architectures()
                        .iter()
                        .map(|value| value.value)
                )
            ),
            "write `capabilityFlavors` with an image for each architecture",
        ),
        What::FlavorsWithoutVocabulary(key) => (
            format!(
                "the parent defines no capabilities, so only the first flavor's image of {} is \
                 kept",
                names::version(key)
            ),
            "write `image` instead of flavors",
        ),
        What::UnregisteredCapability(name) => (
            format!(
                "the parent does not define capability {}",
                messages::quoted(name)
            ),
            "remove the capability, or use one that the parent has",
        ),
        What::UnregisteredValue { capability, value } => (
            format!(
                "the parent does not define value {} of capability {}",
                messages::quoted(value),
                messages::quoted(capability)
            ),
            "use a value that the parent has",
        ),
        What::NotOneArchitecture { count } => (
            format!(
                "a flavor has {count} architectures instead of one, so it also matches machines \
                 that cannot boot its image"
            ),
            "write a flavor for each architecture",
        ),
        // No extension restricts these checks to CloudProfiles.
        What::Missing(
            Missing::Config
            | Missing::Images
            | Missing::Regions(_)
            | Missing::Value(_)
            | Missing::Filled(_)
            | Missing::OneOf(_),
        )
        | What::BothFormats(_)
        | What::NoFormat(_)
        | What::ArchitectureOutsideCapabilities(_)
        | What::UnknownArchitecture(_)
        | What::UnmappedImage(_)
        | What::UnmappedVersion(_)
        | What::UnmappedFlavor { .. }
        | What::UnmappedArchitecture { .. }
        | What::UnmappedRegion { .. }
        | What::ExcessFlavor { .. }
        | What::ExcessArchitecture { .. }
        | What::InParent(_)
        | What::ImageNotInChild(_)
        | What::VersionNotInChild(_)
        | What::OnlyInParent { .. }
        | What::OnlyImages { .. }
        | What::MachineTypeInParent(_)
        | What::MachineTypeNotInChild(_)
        | What::NotOneReference { .. }
        | What::Malformed { .. }
        | What::Negative(_)
        | What::Repeated { .. }
        | What::NotAllowed { .. }
        | What::TooLong { .. }
        | What::Exclusive { .. }
        | What::SeveralDefaults { .. }
        | What::NotKnown { .. }
        | What::Empty(_)
        | What::TooMany { .. }
        | What::NotPositive(_)
        | What::RepeatedVersion(_)
        | What::NotAZone { .. }
        | What::IsolationRemoved { .. }
        | What::CountChanged { .. }
        | What::Changed { .. }
        | What::ImageNotInProfile(_)
        | What::VersionNotInProfile(_)
        | What::VersionsNotMapped { .. }
        | What::MachineTypeNotInProfile(_)
        | What::SeveralZones { .. } => return None,
    })
}
