use std::collections::{BTreeMap, BTreeSet};

use crate::check::rules::provider::entry_path;
use crate::check::rules::walk::VersionOwner;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::provider::config::{ArchitectureAt, ProviderVersion};
use crate::gardener::provider::lookup::LookupStrategy;
use crate::gardener::provider::merge::{self, LostEntry};

rule!(
    "provider/lost-in-merge",
    Design,
    Warning,
    Provided(check),
    "Provider images are lost when a NamespacedCloudProfile is merged with its parent."
);

/// Maximum number of names listed.
const NAMED: usize = 3;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let mut versions: BTreeMap<(&str, &str, bool), Vec<LostEntry<'_, '_>>> = BTreeMap::new();
    for lost in child_losses(view) {
        versions
            .entry((*lost.image.name, *lost.version.version, lost.kept.is_some()))
            .or_default()
            .push(lost);
    }
    versions
        .into_values()
        .for_each(|lost| reporter.report(report_child_losses(view, &lost)));
    let mut images: BTreeMap<(&str, bool), Vec<LostEntry<'_, '_>>> = BTreeMap::new();
    for lost in parent_losses(view) {
        images
            .entry((*lost.image.name, lost.kept.is_some()))
            .or_default()
            .push(lost);
    }
    for ((image, _), lost) in images {
        reporter.report(report_parent_losses(view, image, &lost));
    }
}

/// The versions of the object's own `providerConfig` that lose entries in the merge.
pub(super) fn versions<'a>(view: &ProviderConfigView<'a>) -> BTreeSet<(&'a str, &'a str)> {
    child_losses(view)
        .into_iter()
        .map(|lost| (*lost.image.name, *lost.version.version))
        .collect()
}

/// The losses in the object's own `providerConfig`.
fn child_losses<'a>(view: &ProviderConfigView<'a>) -> Vec<LostEntry<'a, 'a>> {
    match (&view.provided.part, merged_with(view)) {
        (Some(part), true) => {
            merge::lost_entries(view.provided.provider, &view.artifacts.config, part)
        }
        _ => Vec::new(),
    }
}

/// The losses in the parent's `providerConfig`, of versions that Shoots can use.
fn parent_losses<'a>(view: &ProviderConfigView<'a>) -> Vec<LostEntry<'a, 'a>> {
    let part = view
        .parent
        .and_then(|parent| parent.provided.as_ref()?.part.as_ref());
    let Some(part) = part.filter(|_| merged_with(view)) else {
        return Vec::new();
    };
    let mut lost = merge::lost_entries(view.provided.provider, &view.artifacts.config, part);
    if !lost.is_empty() {
        let images = view.whole.machine_images.iter();
        let used: BTreeSet<(&str, &str)> = images
            .flat_map(|image| {
                image
                    .versions
                    .iter()
                    .map(|version| (*image.name, *version.version()))
            })
            .collect();
        lost.retain(|lost| used.contains(&(*lost.image.name, *lost.version.version)));
    }
    lost
}

/// Whether both profiles have a decodable `providerConfig`.
fn merged_with(view: &ProviderConfigView<'_>) -> bool {
    let part = view
        .parent
        .and_then(|parent| parent.provided.as_ref()?.part.as_ref());
    part.is_some()
        && view.provided.part.is_some()
        && view.undecodable.is_none()
        && view.artifacts.undecodable.is_none()
}

/// Reports the child's entries of one version that are lost for the same reason.
fn report_child_losses(view: &ProviderConfigView<'_>, all: &[LostEntry<'_, '_>]) -> FindingBuilder {
    let lost = &all[0];
    let version = VersionOwner::Image(*lost.image.name).version(*lost.version.version);
    let why = match lost.kept {
        Some(_) => {
            "Both profiles have the image in `providerConfig`, so only the last entry of each \
             version is kept"
        }
        None => "This `providerConfig` lists the image twice, and only the last entry is kept",
    };
    let (entries, owner) = if all.len() == 1 {
        ("this entry", "the dropped entry's")
    } else {
        ("these entries", "the dropped entries'")
    };
    let message = format!(
        "merging with the parent drops {entries} of {version}. {why}. Shoots that use this \
         NamespacedCloudProfile cannot find {owner} provider images{}",
        architectures(view, all)
    );
    let (image, entry) = lost.position;
    let mut report =
        FindingBuilder::new(lost.version.version.span, entry_path(image, entry), message)
            .value(*lost.version.version);
    for other in &all[1..] {
        report = report.also(other.version.version.span, "this entry is also dropped");
    }
    label_kept_entry(view, report, lost).help(match lost.kept {
        Some(_) => single_entry_help(view),
        None => "put all versions under one entry of the image",
    })
}

/// Reports the parent's entries of one image that are lost for the same reason.
fn report_parent_losses(
    view: &ProviderConfigView<'_>,
    image: &str,
    lost: &[LostEntry<'_, '_>],
) -> FindingBuilder {
    let first = &lost[0];
    let names: BTreeSet<&str> = lost.iter().map(|lost| *lost.version.version).collect();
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
        "merging drops the parent's entries for version{} {} of image {}: {why}. Shoots that use \
         this NamespacedCloudProfile cannot find the dropped provider images{}",
        if names.len() == 1 { "" } else { "s" },
        messages::quoted_short_list(names.iter().copied(), NAMED),
        messages::quoted(image),
        architectures(view, lost)
    );
    let report = match own {
        Some((index, own)) => FindingBuilder::new(
            own.name.span,
            super::image_path(index).field("name"),
            message,
        )
        .value(image),
        None => FindingBuilder::new(
            part.map_or(view.core.at, |part| part.config.at),
            "spec.providerConfig",
            message,
        ),
    };
    let report = label_kept_entry(
        view,
        report.also(first.version.version.span, "this parent entry is dropped"),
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
fn label_kept_entry(
    view: &ProviderConfigView<'_>,
    report: FindingBuilder,
    lost: &LostEntry<'_, '_>,
) -> FindingBuilder {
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
        Some(span) => report.also(span, "this entry is kept"),
        None => report,
    }
}

/// Lists the lost architectures, for providers that set them per version.
fn architectures(view: &ProviderConfigView<'_>, lost: &[LostEntry<'_, '_>]) -> String {
    if view.provided.provider.fields.architecture != ArchitectureAt::Version {
        return String::new();
    }
    let versions = lost.iter().map(|lost| lost.version);
    let names: BTreeSet<&str> = versions
        .filter(|version| version.flavors.is_empty())
        .map(ProviderVersion::architecture)
        .collect();
    if names.is_empty() {
        String::new()
    } else {
        format!(" for {}", messages::quoted_short_list(names, NAMED))
    }
}

/// Returns the help for combining the entries into one.
fn single_entry_help(view: &ProviderConfigView<'_>) -> &'static str {
    let provider = view.provided.provider;
    if !view.vocabulary.is_empty()
        && provider.lookup.is_by_flavor()
        && matches!(provider.lookup.way, LookupStrategy::Flavors)
    {
        "put all provider images of the version into the `capabilityFlavors` of one entry"
    } else if provider.fields.in_region.is_some() {
        "put all regions of the version into one entry"
    } else {
        "use a name for the image that the parent's `providerConfig` does not have, or keep one entry"
    }
}
