use cpcap_base::message::Message;
use cpcap_gardener::provider::fault::{MissingProviderField, WebhookError, WebhookErrorKind};

use crate::rules::provider::names;
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/unchecked-in-child",
    summary: "A NamespacedCloudProfile's `providerConfig` has a mistake that would be rejected in a \
     CloudProfile.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let (Some(section), Some(_), None) = (&view.provided.part, view.parent, &view.undecodable)
    else {
        return;
    };
    let provider = view.provided.provider;
    for error in provider.unchecked_in_child(view.core, view.vocabulary, section) {
        let Some((problem, help)) = describe_error(view, &error) else {
            continue;
        };
        let message = Message::new(problem).explain(format!(
            "Note that {} rejects this mistake in a CloudProfile, but accepts it in a \
             NamespacedCloudProfile",
            names::describe_extension(view)
        ));
        reporter.report(FindingBuilder::new(error.span, error.field, message).help(help));
    }
}

/// Returns the message and help for an error.
fn describe_error(
    view: &ProviderConfigView<'_>,
    error: &WebhookError<'_>,
) -> Option<(String, &'static str)> {
    let version = names::enclosing_entries(view, &error.field).version;
    let has_flavors = version.is_some_and(|version| !version.flavors.is_empty());
    let architectures = view.vocabulary.architectures().iter();
    Some(match error.what {
        WebhookErrorKind::Missing(MissingProviderField::Name(_)) => {
            ("an image has no name, so it is never used".to_owned(), "set `name`")
        }
        WebhookErrorKind::Missing(MissingProviderField::Versions(image)) => (
            format!(
                "image {} has no versions here, so the entry has no effect",
                messages::quoted(image)
            ),
            "list its versions, or remove it",
        ),
        WebhookErrorKind::Missing(MissingProviderField::Version) => {
            ("an entry has no version, so it is never used".to_owned(), "set `version`")
        }
        WebhookErrorKind::Missing(MissingProviderField::Reference(field)) => (
            format!(
                "`{field}` is missing or empty, so workers get no container image from this entry"
            ),
            "set the container image",
        ),
        WebhookErrorKind::ArtifactOutsideFlavors(key) if has_flavors => (
            format!(
                "{} has flavors, so its `image` field has no effect",
                names::describe_version(key)
            ),
            "remove `image`",
        ),
        WebhookErrorKind::ArtifactOutsideFlavors(key) => (
            format!(
                "{} sets a single `image`, so {} machine types all get the same container image",
                names::describe_version(key),
                messages::quoted_list(architectures.map(|name| name.value))
            ),
            "write `capabilityFlavors` with an image for each architecture",
        ),
        WebhookErrorKind::FlavorsWithoutVocabulary(key) => (
            format!(
                "the parent defines no capabilities, so only the first flavor's image of {} is \
                 kept",
                names::describe_version(key)
            ),
            "write `image` instead of flavors",
        ),
        WebhookErrorKind::UnregisteredCapability(name) => (
            format!("the parent does not define capability {}", messages::quoted(name)),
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
        // The checks that a webhook skips for NamespacedCloudProfiles report nothing else.
        _ => return None,
    })
}
