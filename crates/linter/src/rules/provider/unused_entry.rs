use cpcap_base::model::cursor::Spanned;
use cpcap_gardener::provider::config::ProviderImage;
use cpcap_gardener::provider::fault::{WebhookError, WebhookErrorKind};
use cpcap_gardener::provider::mapping::group_versions_by_image;

use crate::rules::provider::{entry_path, image_path};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

use super::names;

rule! {
    name: "provider/unused-entry",
    summary: "`providerConfig` maps an image or version that is not in `spec.machineImages`.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    role: Unused,
    check: Provided(check),
}

const NAMED: usize = 5;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // Webhooks reject such entries in a NamespacedCloudProfile, and a few also in a CloudProfile.
    let is_rejected = |error: &WebhookError<'_>| {
        matches!(
            error.what,
            WebhookErrorKind::ImageNotInProfile(_) | WebhookErrorKind::VersionNotInProfile(_)
        )
    };
    if view.parent.is_some() || view.faults.iter().any(is_rejected) {
        return;
    }
    let mut known = group_versions_by_image(view.written);
    known.remove("");
    let images = view.artifacts.config.images.iter().enumerate();
    for (index, image) in images.filter(|(_, image)| !image.name.is_empty()) {
        let Some(versions) = known.get(*image.name) else {
            reporter.report(report_unknown_image(view, index, image, known.keys().copied()));
            continue;
        };
        let mapped = image.versions.iter().map(|entry| entry.version);
        let is_unused = |name: &Spanned<&str>| !name.is_empty() && !versions.contains(name.value);
        let Some((position, first)) = mapped.clone().enumerate().find(|(_, name)| is_unused(name))
        else {
            continue;
        };
        let mut unused: Vec<&str> = mapped.clone().filter(is_unused).map(|name| *name).collect();
        unused.dedup();
        let message = format!(
            "{} of image {} {} in `providerConfig`, but not in `spec.machineImages`: no worker \
             pool can use {}",
            names::describe_names("version", unused.iter().copied(), NAMED),
            messages::quoted(*image.name),
            names::is_or_are(unused.len()),
            if unused.len() == 1 { "it" } else { "them" },
        );
        let is_mapped = |near: &str| mapped.clone().any(|name| *name == near);
        let near = messages::closest_unused_match(*first, versions.iter().copied(), is_mapped);
        let report = FindingBuilder::new(first.span, entry_path((index, position)), message)
            .value(*first)
            .help(format!(
                "{}remove unneeded entries, or list them in `spec.machineImages`",
                messages::did_you_mean(near)
            ));
        reporter.report(report);
    }
}

fn report_unknown_image<'a>(
    view: &ProviderConfigView<'_>,
    index: usize,
    image: &ProviderImage<'_>,
    known: impl Iterator<Item = &'a str>,
) -> FindingBuilder {
    let message = format!(
        "image {} is in `providerConfig`, but not in `spec.machineImages`: no worker pool can \
         use it",
        messages::quoted(*image.name)
    );
    let near = messages::closest_unused_match(*image.name, known, |near| view.maps_image(near));
    FindingBuilder::new(image.name.span, image_path(index), message)
        .value(*image.name)
        .help(format!(
            "{}remove it, or list it in `spec.machineImages`",
            messages::did_you_mean(near)
        ))
        .also(view.written.machine_images.span, "not listed here")
}
