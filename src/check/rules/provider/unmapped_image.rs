use crate::check::rules::{FindingBuilder, ProviderConfigView, messages};
use crate::edit::replace_name;
use crate::gardener::provider::fault::{ImageVersionName, WebhookError};

use super::mapping_index::MappingIndex;
use super::names;

rule!(
    "provider/unmapped-image",
    Provider,
    Error,
    ProviderFault,
    "An image in `spec.machineImages` is missing from `providerConfig`."
);

/// Returns `None` if some images are undecodable.
pub(super) fn report(
    view: &ProviderConfigView<'_>,
    compared: &MappingIndex<'_>,
    fault: &WebhookError<'_>,
    key: ImageVersionName<'_>,
) -> Option<FindingBuilder> {
    if !compared.is_decoded(key) {
        return None;
    }
    let neither = match view.parent {
        Some(_) => format!(
            "neither `providerConfig` nor the parent {}",
            names::parent(view)
        ),
        None => "`providerConfig` does not".to_owned(),
    };
    let knows = if view.parent.is_some() {
        " has"
    } else {
        " map"
    };
    let message = format!(
        "{neither}{knows} image {}{}{}",
        messages::quoted(key.image),
        names::consequence_suffix(view),
        names::index_note(&fault.field)
    );
    // Do not suggest an entry that maps a different image of the profile.
    let has = |near: &str| {
        view.core
            .machine_images
            .iter()
            .any(|core| *core.name == near)
    };
    let near = messages::closest_unused_match(key.image, compared.image_names(), has);
    let mapped = match compared.image_names().next() {
        None => "that list has no images yet".to_owned(),
        Some(_) => format!(
            "that list maps {}",
            messages::quoted_short_list(compared.image_names(), 5)
        ),
    };
    let help = match near {
        Some(near) => {
            format!(
                "`providerConfig` has an entry for `{near}`. Use exactly the same name in both \
                 places, or add a new entry"
            )
        }
        None => format!("add the image to `spec.providerConfig.machineImages`; {mapped}"),
    };
    let report = names::report(view, fault, message)
        .value(key.image)
        .help(help);
    let Some(image) = near.and_then(|near| {
        compared.image(ImageVersionName {
            image: near,
            version: "",
        })
    }) else {
        let part = view
            .provided
            .part
            .as_ref()
            .map(|part| part.config.images.span);
        return Some(match part {
            Some(span) => report.also(span, "the images of `providerConfig`"),
            None => report,
        });
    };
    let report = report.also(image.name.span, "this image has a mapping");
    Some(
        match replace_name(view.item.text, image.name.span, *image.name, key.image) {
            Some(edit) => report.unsafe_fix(
                format!("rename it to `{}` in `providerConfig`", key.image),
                vec![edit],
            ),
            None => report,
        },
    )
}
