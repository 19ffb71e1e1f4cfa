use std::collections::BTreeMap;

use crate::check::rules::provider::{entry_path, image_path, names as provider_names};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::config::ProviderImage;
use crate::gardener::provider::fault::WebhookErrorKind;

rule!(
    "provider/unused-entry",
    Design,
    Note,
    Provided(check),
    "`providerConfig` maps an image or version that is not in `spec.machineImages`."
);

const NAMED: usize = 5;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    // Webhooks reject such entries in a NamespacedCloudProfile, and a few also in a CloudProfile.
    let is_rejected = |what: &WebhookErrorKind<'_>| {
        matches!(
            what,
            WebhookErrorKind::ImageNotInProfile(_) | WebhookErrorKind::VersionNotInProfile(_)
        )
    };
    if view.parent.is_some()
        || view
            .faults_of(|fault| is_rejected(&fault.what))
            .next()
            .is_some()
    {
        return;
    }
    let mut known: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for image in view.written.machine_images.iter() {
        known
            .entry(*image.name)
            .or_default()
            .extend(image.versions.iter().map(|version| *version.version()));
    }
    let mut known: BTreeMap<&str, std::collections::BTreeSet<&str>> = known
        .into_iter()
        .map(|(name, versions)| (name, versions.into_iter().collect()))
        .collect();
    known.remove("");
    for (index, image) in view
        .artifacts
        .config
        .images
        .iter()
        .enumerate()
        .filter(|(_, image)| !image.name.is_empty())
    {
        let Some(versions) = known.get(*image.name) else {
            reporter.report(unknown_image(view, index, image, known.keys().copied()));
            continue;
        };
        let unused: Vec<usize> = (0..image.versions.len())
            .filter(|at| {
                !image.versions[*at].version.is_empty()
                    && !versions.contains(*image.versions[*at].version)
            })
            .collect();
        let Some(first) = unused.first() else {
            continue;
        };
        let mut names: Vec<&str> = unused
            .iter()
            .map(|at| *image.versions[*at].version)
            .collect();
        names.dedup();
        let (plural, verb) = if names.len() == 1 {
            ("", "is")
        } else {
            ("s", "are")
        };
        let message = format!(
            "version{plural} {} of image {} {verb} in `providerConfig`, but not in \
             `spec.machineImages`: no worker pool can use {}",
            messages::quoted_short_list(names.iter().copied(), NAMED),
            messages::quoted(*image.name),
            if names.len() == 1 { "it" } else { "them" },
        );
        let has = |near: &str| {
            image
                .versions
                .iter()
                .any(|version| *version.version == near)
        };
        let near = messages::closest_unused_match(names[0], versions.iter().copied(), has);
        let report = FindingBuilder::new(
            image.versions[*first].version.span,
            entry_path(index, *first),
            message,
        )
        .value(names[0])
        .help(format!(
            "{}remove unneeded entries, or list them in `spec.machineImages`",
            messages::did_you_mean(near)
        ));
        reporter.report(report);
    }
}

fn unknown_image<'a>(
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
    let near = messages::closest_unused_match(*image.name, known, |near| {
        provider_names::part_has_image(view, near)
    });
    FindingBuilder::new(image.name.span, image_path(index), message)
        .value(*image.name)
        .help(format!(
            "{}remove it, or list it in `spec.machineImages`",
            messages::did_you_mean(near)
        ))
        .also(view.written.machine_images.span, "not listed here")
}
