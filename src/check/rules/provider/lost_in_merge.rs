use std::collections::{BTreeMap, BTreeSet};

use crate::base::ordering::CollectOrdered as _;
use crate::check::rules::provider::entry_path;
use crate::check::rules::walk::Owner;
use crate::check::rules::{ProvidedView, Report, Reporter, messages};
use crate::gardener::provider::config::{ArchitectureAt, Version};
use crate::gardener::provider::lookup::Way;
use crate::gardener::provider::merge::{self, Lost};

rule!(
    "provider/lost-in-merge",
    Design,
    Warning,
    Provided(check),
    "Provider images are lost when a NamespacedCloudProfile is merged with its parent."
);

/// Maximum number of names listed.
const NAMED: usize = 3;

fn check(view: &ProvidedView<'_>, reporter: &mut Reporter<'_>) {
    let mut versions: BTreeMap<(&str, &str, bool), Vec<Lost<'_, '_>>> = BTreeMap::new();
    for lost in own(view) {
        versions
            .entry((*lost.image.name, *lost.version.version, lost.kept.is_some()))
            .or_default()
            .push(lost);
    }
    versions
        .into_values()
        .for_each(|lost| reporter.report(of_child(view, &lost)));
    let mut images: BTreeMap<(&str, bool), Vec<Lost<'_, '_>>> = BTreeMap::new();
    for lost in of_parent(view) {
        images
            .entry((*lost.image.name, lost.kept.is_some()))
            .or_default()
            .push(lost);
    }
    for ((image, _), lost) in images {
        reporter.report(of_image(view, image, &lost));
    }
}

/// The versions of the object's own `providerConfig` that lose entries in the merge.
pub(super) fn versions<'a>(view: &ProvidedView<'a>) -> BTreeSet<(&'a str, &'a str)> {
    own(view)
        .into_iter()
        .map(|lost| (*lost.image.name, *lost.version.version))
        .collect_ordered()
}

/// The losses in the object's own `providerConfig`.
fn own<'a>(view: &ProvidedView<'a>) -> Vec<Lost<'a, 'a>> {
    match (&view.provided.part, merged_with(view)) {
        (Some(part), true) => merge::lost(view.provided.provider, &view.artifacts.config, part),
        _ => Vec::new(),
    }
}

/// The losses in the parent's `providerConfig`, of versions that Shoots can use.
fn of_parent<'a>(view: &ProvidedView<'a>) -> Vec<Lost<'a, 'a>> {
    let part = view
        .parent
        .and_then(|parent| parent.provided.as_ref()?.part.as_ref());
    let Some(part) = part.filter(|_| merged_with(view)) else {
        return Vec::new();
    };
    let mut lost = merge::lost(view.provided.provider, &view.artifacts.config, part);
    if !lost.is_empty() {
        let images = view.whole.machine_images.iter();
        let used: BTreeSet<(&str, &str)> = images
            .flat_map(|image| {
                image
                    .versions
                    .iter()
                    .map(|version| (*image.name, *version.version()))
            })
            .collect_ordered();
        lost.retain(|lost| used.contains(&(*lost.image.name, *lost.version.version)));
    }
    lost
}

/// Whether both profiles have a decodable `providerConfig`.
fn merged_with(view: &ProvidedView<'_>) -> bool {
    let part = view
        .parent
        .and_then(|parent| parent.provided.as_ref()?.part.as_ref());
    part.is_some()
        && view.provided.part.is_some()
        && view.undecodable.is_none()
        && view.artifacts.undecodable.is_none()
}

/// Reports the child's entries of one version that are lost for the same reason.
fn of_child(view: &ProvidedView<'_>, all: &[Lost<'_, '_>]) -> Report {
    let lost = &all[0];
    let version = Owner::Image(*lost.image.name).version(*lost.version.version);
    let why = match lost.kept {
        Some(_) => {
            "the parent's `providerConfig` also has the image, so only the last entry of each \
             version is kept"
        }
        None => "this `providerConfig` lists the image twice, and only the last entry is kept",
    };
    let (entries, whose) = if all.len() == 1 {
        ("this entry", "its")
    } else {
        ("these entries", "their")
    };
    let message = format!(
        "merging with the parent drops {entries} of {version}: {why}; Shoots that use this \
         NamespacedCloudProfile cannot find {whose} provider images{}",
        architectures(view, all)
    );
    let (image, entry) = lost.position;
    let mut report = Report::new(lost.version.version.span, entry_path(image, entry), message)
        .value(*lost.version.version);
    for other in &all[1..] {
        report = report.also(other.version.version.span, "also dropped");
    }
    stays(view, report, lost).help(match lost.kept {
        Some(_) => one_entry(view),
        None => "put all versions under one entry of the image",
    })
}

/// Reports the parent's entries of one image that are lost for the same reason.
fn of_image(view: &ProvidedView<'_>, image: &str, lost: &[Lost<'_, '_>]) -> Report {
    let first = &lost[0];
    let names: BTreeSet<&str> = lost
        .iter()
        .map(|lost| *lost.version.version)
        .collect_ordered();
    let part = view.provided.part.as_ref();
    let own = part.and_then(|part| {
        part.config
            .images
            .iter()
            .enumerate()
            .find(|(_, own)| *own.name == image)
    });
    let why = match first.kept {
        Some(_) => {
            "this `providerConfig` also has the image, so only the last entry of each version is \
             kept"
        }
        None => "the parent lists the image twice, and only the last entry is kept",
    };
    let message = format!(
        "merging drops the parent's entries for version{} {} of image {}: {why}; Shoots that use \
         this NamespacedCloudProfile cannot find their provider images{}",
        if names.len() == 1 { "" } else { "s" },
        messages::some(names.iter().copied(), NAMED),
        messages::quoted(image),
        architectures(view, lost)
    );
    let report = match own {
        Some((index, own)) => Report::new(
            own.name.span,
            super::image_path(index).field("name"),
            message,
        )
        .value(image),
        None => Report::new(
            part.map_or(view.core.at, |part| part.config.at),
            "spec.providerConfig",
            message,
        ),
    };
    let report = stays(
        view,
        report.also(first.version.version.span, "dropped from the parent"),
        first,
    );
    report.help(match (first.kept, own) {
        (Some(_), _) => {
            "use an image name that the parent's `providerConfig` does not have, or put all \
             provider images of a version into one entry of the parent"
        }
        (None, _) => "put all versions of the parent under one entry of the image",
    })
}

/// Labels the entry that is kept instead.
fn stays(view: &ProvidedView<'_>, report: Report, lost: &Lost<'_, '_>) -> Report {
    let image = || {
        view.artifacts
            .config
            .images
            .iter()
            .find(|image| image.name == lost.image.name)
    };
    match lost
        .kept
        .map(|kept| kept.version.span)
        .or_else(|| image().map(|image| image.name.span))
    {
        Some(span) => report.also(span, "kept"),
        None => report,
    }
}

/// Lists the lost architectures, for providers that set them per version.
fn architectures(view: &ProvidedView<'_>, lost: &[Lost<'_, '_>]) -> String {
    if view.provided.provider.fields.architecture != ArchitectureAt::Version {
        return String::new();
    }
    let versions = lost.iter().map(|lost| lost.version);
    let names: BTreeSet<&str> = versions
        .filter(|version| version.flavors.is_empty())
        .map(Version::architecture)
        .collect_ordered();
    if names.is_empty() {
        String::new()
    } else {
        format!(" for {}", messages::some(names, NAMED))
    }
}

/// Returns the help for combining the entries into one.
fn one_entry(view: &ProvidedView<'_>) -> &'static str {
    let provider = view.provided.provider;
    if !view.vocabulary.is_empty()
        && provider.lookup.is_by_flavor()
        && matches!(provider.lookup.way, Way::Flavors)
    {
        "put all provider images of the version into the `capabilityFlavors` of one entry"
    } else if provider.fields.in_region.is_some() {
        "put all regions of the version into one entry"
    } else {
        "use a name for the image that the parent's `providerConfig` does not have, or keep one entry"
    }
}
