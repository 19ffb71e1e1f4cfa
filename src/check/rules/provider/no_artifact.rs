use std::collections::{BTreeMap, BTreeSet};

use crate::base::model::cloudprofile::MachineImageVersion;
use crate::base::model::path::FieldPath;
use crate::base::source::Span;
use crate::check::rules::provider::availability::RegionAvailability;
use crate::check::rules::provider::lost_in_merge;
use crate::check::rules::provider::unserved::{self, LookupFailureKind};
use crate::check::rules::provider::{COMPARISONS, names};
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::matching::IndexedImageVersion;
use crate::gardener::provider::fault::{MissingProviderField, WebhookErrorKind};

rule!(
    "provider/no-artifact",
    Selection,
    Warning,
    Provided(check),
    "`providerConfig` has no provider image for a compatible combination of image version and \
     machine type."
);

const NAMED: usize = 3;

/// Versions of one image without a provider image in the same regions, for the same machine types
/// and cause.
type MissingImageGroup<'a> = (usize, Vec<&'a str>, Vec<usize>, LookupFailureKind);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    if view.undecodable.is_some() || view.provided.part.is_none() && view.parent.is_none() {
        return;
    }
    let catalog = view.artifacts.catalog(view.whole);
    if !view.provided.provider.lookup.is_known() {
        return;
    }
    let own: BTreeSet<Span> = view
        .core
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter())
        .map(MachineImageVersion::at)
        .collect();
    // `provider/lost-in-merge` reports entries that merging drops.
    let mut rejected = rejected_versions(view);
    rejected.extend(lost_in_merge::versions(view));
    let available = RegionAvailability::new(view);
    let mut left = COMPARISONS;
    let classes = unserved::classes(view);
    let mut found: BTreeMap<MissingImageGroup<'_>, Vec<&IndexedImageVersion<'_, '_>>> =
        BTreeMap::new();
    for version in view.matcher.versions() {
        let active = version
            .version
            .expirable
            .classification_at(view.settings.now)
            .is_active();
        let key = (*version.image.name, *version.version.version());
        if !active
            || !own.contains(&version.version.at())
            || rejected.contains(&key)
            || key.0.is_empty()
            || key.1.is_empty()
        {
            continue;
        }
        for ((regions, cause), classes) in
            unserved::find(view, &catalog, version, &available, &classes, &mut left)
        {
            found
                .entry((version.image_index, regions, classes, cause))
                .or_default()
                .push(version);
        }
        if left == 0 {
            return;
        }
    }
    for ((_, regions, classes, cause), versions) in found {
        reporter.report(report(view, &regions, &classes, cause, &versions));
    }
}

/// The provider images that the webhook itself reports as missing.
fn rejected_versions<'a>(view: &ProviderConfigView<'a>) -> BTreeSet<(&'a str, &'a str)> {
    let mut rejected = BTreeSet::new();
    for fault in view.faults {
        match fault.what {
            WebhookErrorKind::UnmappedVersion(key)
            | WebhookErrorKind::UnmappedFlavor { of: key, .. }
            | WebhookErrorKind::UnmappedArchitecture { of: key, .. }
            | WebhookErrorKind::UnmappedRegion { of: key, .. }
            | WebhookErrorKind::NoFormat(key)
            | WebhookErrorKind::BothFormats(key)
            | WebhookErrorKind::Missing(MissingProviderField::Regions(key)) => {
                _ = rejected.insert((key.image, key.version));
            }
            WebhookErrorKind::Missing(MissingProviderField::Reference(_))
            | WebhookErrorKind::NotOneReference { .. }
            | WebhookErrorKind::ArtifactOutsideFlavors(_) => {
                let at = names::enclosing_entries(view, &fault.field);
                if let (Some(image), Some(version)) = (at.image, at.version) {
                    rejected.insert((*image.name, *version.version));
                }
            }
            WebhookErrorKind::UnmappedImage(key) => {
                let image = view
                    .core
                    .machine_images
                    .iter()
                    .filter(|image| *image.name == key.image);
                rejected.extend(
                    image
                        .flat_map(|image| image.versions.iter())
                        .map(|version| (key.image, *version.version())),
                );
            }
            _ => {}
        }
    }
    rejected
}

fn report(
    view: &ProviderConfigView<'_>,
    regions: &[&str],
    classes: &[usize],
    cause: LookupFailureKind,
    versions: &[&IndexedImageVersion<'_, '_>],
) -> FindingBuilder {
    let classes: BTreeSet<usize> = classes.iter().copied().collect();
    let machines = view
        .matcher
        .machines()
        .iter()
        .filter(|machine| classes.contains(&machine.class));
    let machines: Vec<&str> = machines
        .filter(|machine| machine.machine_type.usable.value != Some(false))
        .map(|machine| *machine.machine_type.name)
        .collect();
    let first = versions[0];
    let names = messages::quoted_short_list(
        versions.iter().map(|version| *version.version.version()),
        NAMED,
    );
    let place = match regions {
        [""] => String::new(),
        several => format!(
            " in region{} {}",
            if several.len() == 1 { "" } else { "s" },
            messages::quoted_short_list(several.iter().copied(), NAMED)
        ),
    };
    let why = describe_cause(view, cause, versions.len() == 1);
    // The webhook accepts a flavor without an architecture, which another rule reports.
    let rejected =
        view.provided.provider.lookup.judges_shoots && cause != LookupFailureKind::NoArchitecture;
    // Do not say "admitted" if the extension rejects the Shoot or the profile.
    let compatible = match (rejected || !view.faults.is_empty(), versions.len()) {
        (false, 1) => "is admitted for",
        (false, _) => "are admitted for",
        (true, 1) => "is compatible with",
        (true, _) => "are compatible with",
    };
    let effect = match (rejected, place.is_empty()) {
        (true, _) => "the extension's webhook rejects Shoots that use this combination",
        (false, true) => "machine creation fails, and deleting an affected Shoot may hang",
        (false, false) => "machine creation fails there, and deleting an affected Shoot may hang",
    };
    let message = format!(
        "version{} {names} of image {} {compatible} machine type{} {}{place}, but {why}. As a result, \
         {effect}",
        if versions.len() == 1 { "" } else { "s" },
        messages::quoted(*first.image.name),
        if machines.len() == 1 { "" } else { "s" },
        messages::quoted_short_list(machines.iter().copied(), NAMED),
    );
    // The indices refer to the effective profile.
    let spec = FieldPath::from(if view.parent.is_some() {
        "status.cloudProfileSpec"
    } else {
        "spec"
    });
    let images = spec.field("machineImages").index(first.image_index);
    let path = images.field("versions").index(first.version_index);
    let help = help_for(view, cause);
    let mut report = FindingBuilder::new(first.version.version().span, path, message).help(help);
    let config = &view.artifacts.config;
    let entry = config
        .images
        .iter()
        .filter(|image| image.name == first.image.name)
        .flat_map(|image| image.versions.iter());
    if let Some(entry) = entry
        .into_iter()
        .find(|entry| *entry.version == *first.version.version())
    {
        report = report.also(entry.version.span, "the version is mapped here");
    }
    if let Some(region) = view
        .whole
        .regions
        .iter()
        .find(|region| regions.first() == Some(&*region.name))
    {
        report = report.also(
            region.name.span,
            "the provider image is missing in this region",
        );
    }
    report
}

fn help_for(view: &ProviderConfigView<'_>, cause: LookupFailureKind) -> &'static str {
    match cause {
        LookupFailureKind::Region => {
            "add a provider image for the region, or mark the machine types as unavailable there"
        }
        LookupFailureKind::Absent => "add the version to `providerConfig`, or remove it here",
        LookupFailureKind::Unnamed => {
            "add its provider images to `providerConfig`, or remove the version"
        }
        LookupFailureKind::Incompatible if !view.artifacts.provider.lookup.is_by_flavor() => {
            "add a provider image for the architecture of the machine type"
        }
        LookupFailureKind::Incompatible => {
            "add a provider image with the capabilities of the machine type, or remove the \
             flavor from the profile"
        }
        LookupFailureKind::Nameless => "set the image reference",
        LookupFailureKind::NoArchitecture => "set the architecture in `providerConfig`",
    }
}

fn describe_cause(
    view: &ProviderConfigView<'_>,
    cause: LookupFailureKind,
    is_single: bool,
) -> String {
    let it = if is_single {
        "the version"
    } else {
        "the versions"
    };
    match cause {
        LookupFailureKind::Absent => format!("`providerConfig` does not have {it}"),
        LookupFailureKind::Unnamed => messages::artifacts::describe_unlisted(it),
        LookupFailureKind::Region => format!("`providerConfig` maps {it} only in other regions"),
        LookupFailureKind::Incompatible if !view.artifacts.provider.lookup.is_by_flavor() => {
            "no `providerConfig` entry has the right architecture".to_owned()
        }
        LookupFailureKind::Incompatible => "no `providerConfig` flavor is compatible".to_owned(),
        LookupFailureKind::Nameless => if is_single {
            "its image reference is empty"
        } else {
            "their image references are empty"
        }
        .to_owned(),
        LookupFailureKind::NoArchitecture => {
            "the `providerConfig` entry has no architecture, so it matches no worker pool"
                .to_owned()
        }
    }
}
