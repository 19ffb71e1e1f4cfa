//! Decided by:
//!
//! - [`cpcap_gardener::provider::child::NamespacedProfileConfig::versions`]
//! - [`cpcap_gardener::provider::mapping::compare_images`]

use cpcap_gardener::provider::fault::{ImageVersionName, WebhookErrorKind};

use crate::rules::{FindingBuilder, messages};

use super::error_context::ErrorContext;
use super::names;

rule! {
    name: "provider/unmapped-image",
    summary: "An image in `spec.machineImages` is missing from `providerConfig`.",
    since: "0.1.0",
    origin: Provider,
    severity: Error,
    invalidates: UnmappedName,
    check: ProviderError,
}

/// Returns `None` if some images are undecodable.
pub(super) fn report(context: &ErrorContext<'_, '_>) -> Option<FindingBuilder> {
    let WebhookErrorKind::UnmappedImage(key) = context.error.what else {
        return None;
    };
    let view = context.view;
    if !context.index().is_decoded(key) {
        return None;
    }
    let subject = match view.parent {
        Some(_) => {
            format!("neither `providerConfig` nor the parent {} has", names::quote_parent(view))
        }
        None => "`providerConfig` does not map".to_owned(),
    };
    let message = format!("{subject} image {}", messages::quoted(key.image));
    let report = context.report(message).value(key.image);
    let mapped = view.images().iter().map(|image| *image.name);
    let mapped = mapped.filter(|name| !name.is_empty());
    // Do not suggest an entry that maps a different image of the profile.
    let listed = &view.core.machine_images;
    let is_listed = |near: &str| listed.iter().any(|image| *image.name == near);
    let near = messages::closest_unused_match(key.image, mapped.clone(), is_listed);
    let Some(image) =
        near.and_then(|near| context.index().image(ImageVersionName::for_image(near)))
    else {
        let contents = match messages::quoted_short_list(mapped, 5) {
            list if list.is_empty() => "has no images yet".to_owned(),
            list => format!("maps {list}"),
        };
        let help =
            format!("add the image to `spec.providerConfig.machineImages`; that list {contents}");
        let span = view.config().map(|section| section.config.images.span);
        return Some(report.help(help).maybe_also(span, "the images of `providerConfig`"));
    };
    let help = format!(
        "`providerConfig` has an entry for `{}`. Use exactly the same name in both places, or add \
         a new entry",
        *image.name
    );

    let title = format!("rename it to `{}` in `providerConfig`", key.image);
    let report = report.also(image.name.span, "this image has a mapping");
    Some(report.help(help).propose_name(title, view.item.text, image.name, key.image))
}
