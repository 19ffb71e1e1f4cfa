use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::version::Version;
use cpcap_base::source::Span;
use cpcap_gardener::matching::{IndexedImageVersion, MachineClassId};
use cpcap_gardener::provider::config::ProviderFlavor;
use cpcap_gardener::provider::fault::{MissingProviderField, WebhookErrorKind};
use cpcap_gardener::provider::lookup::references::list_references;

use crate::rules::provider::unserved::{LookupChecker, LookupFailureKind};
use crate::rules::provider::{lost_in_merge, names, region_gaps};
use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/no-artifact",
    summary: "`providerConfig` has no provider image for a compatible combination of image version and \
     machine type.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

const NAMED: usize = 3;

/// Versions of one image without a provider image in the same regions, for the same machine types
/// and cause.
type MissingImageGroup<'a> = (usize, Vec<&'a str>, Vec<MachineClassId>, LookupFailureKind);

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    if view.undecodable.is_some() || view.provided.part.is_none() && view.parent.is_none() {
        return;
    }
    let catalog = view.artifacts.catalog(view.whole);
    if !view.provided.provider.lookup.is_known() {
        return;
    }
    let own: HashSet<Span> = view
        .core
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter())
        .map(MachineImageVersion::at)
        .collect();
    // `provider/lost-in-merge` reports entries that merging drops.
    let mut rejected = rejected_versions(view);
    rejected.extend(lost_in_merge::list_dropped_versions(view));
    let checker = LookupChecker::new(view, &catalog);
    let mut groups: BTreeMap<MissingImageGroup<'_>, Vec<&IndexedImageVersion<'_, '_>>> =
        BTreeMap::new();
    for (index, version) in view.matcher.versions().iter().enumerate() {
        let expirable = &version.version.expirable;
        let is_active = expirable.classification_at(view.settings.now).is_active();
        let key = (*version.image.name, *version.version.version());
        if !is_active
            || !own.contains(&version.version.at())
            || rejected.contains(&key)
            || key.0.is_empty()
            || key.1.is_empty()
        {
            continue;
        }
        let Some(failures) = checker.find_failures(index) else {
            return;
        };
        for ((mut regions, cause), classes) in failures {
            if !retain_expected_regions(view, version, &mut regions) {
                continue;
            }
            let group = (version.image_index, regions, classes, cause);
            groups.entry(group).or_default().push(version);
        }
    }
    for ((_, regions, classes, cause), versions) in groups {
        reporter.report(report(view, &regions, &classes, cause, &versions));
    }
}

/// A project cannot remove its parent's regions, so its own image is expected only in those that it
/// has had up to this version. Returns whether any region remains.
fn retain_expected_regions(
    view: &ProviderConfigView<'_>,
    version: &IndexedImageVersion<'_, '_>,
    regions: &mut Vec<&str>,
) -> bool {
    let name = *version.image.name;
    let parent = view.parent.and_then(|parent| parent.item.body.profile());
    if parent.is_none_or(|parent| parent.machine_images.iter().any(|image| *image.name == name)) {
        return true;
    }
    let number = Version::parse(*version.version.version());
    let entries = view.entries().filter(|(_, image, entry)| {
        *image.name == name && Version::parse(*entry.version) <= number
    });
    let fields = &view.provided.provider.fields;
    let references =
        entries.flat_map(|(_, _, entry)| list_references(fields, view.vocabulary, entry));
    let mapped: HashSet<&str> = references.map(|reference| reference.region).collect();
    // A global image serves every region, and a misspelled region may be any of them.
    if !mapped.is_empty()
        && mapped.iter().all(|region| view.whole.regions.iter().any(|known| *known.name == *region))
    {
        regions.retain(|region| region.is_empty() || mapped.contains(region));
    }
    !regions.is_empty()
}

/// Whether this rule reports a version for a class of machine types in all of `regions`.
pub(super) fn is_reported<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, 'a>,
    class: MachineClassId,
    regions: &[&str],
) -> bool {
    if !view.settings.choice.shows(RULE.name, view.item.file)
        || version.version.is_inherited()
        || !version.version.expirable.classification_at(view.settings.now).is_active()
    {
        return false;
    }
    let catalog = view.artifacts.catalog(view.whole);
    let index = view.matcher.position_of(version);
    let failures = LookupChecker::new(view, &catalog).find_failures(index).unwrap_or_default();
    let reported: HashSet<&str> = failures
        .into_iter()
        .filter(|(_, classes)| classes.contains(&class))
        .flat_map(|((mut regions, _), _)| {
            retain_expected_regions(view, version, &mut regions);
            regions
        })
        .collect();
    !reported.is_empty()
        && (!catalog.is_regional() || regions.iter().all(|region| reported.contains(region)))
}

/// The provider images that the webhook itself reports as missing.
fn rejected_versions<'a>(view: &ProviderConfigView<'a>) -> BTreeSet<(&'a str, &'a str)> {
    let mut rejected = BTreeSet::new();
    for error in view.faults {
        match error.what {
            WebhookErrorKind::UnmappedVersion(key)
            | WebhookErrorKind::UnmappedFlavor { of: key, .. }
            | WebhookErrorKind::UnmappedArchitecture { of: key, .. }
            | WebhookErrorKind::UnmappedRegion { of: key, .. }
            | WebhookErrorKind::NoFormat(key)
            | WebhookErrorKind::BothFormats(key)
            | WebhookErrorKind::Missing(MissingProviderField::Regions(key)) => {
                rejected.insert(key.key());
            }
            WebhookErrorKind::Missing(MissingProviderField::Reference(_))
            | WebhookErrorKind::NotOneReference { .. }
            | WebhookErrorKind::ArtifactOutsideFlavors(_) => {
                let entries = names::enclosing_entries(view, &error.field);
                if let (Some(image), Some(version)) = (entries.image, entries.version) {
                    rejected.insert((*image.name, *version.version));
                }
            }
            WebhookErrorKind::UnmappedImage(key) => {
                for image in
                    view.core.machine_images.iter().filter(|image| *image.name == key.image)
                {
                    rejected.extend(
                        image.versions.iter().map(|version| (key.image, *version.version())),
                    );
                }
            }
            _ => {}
        }
    }
    rejected
}

fn report<'a>(
    view: &ProviderConfigView<'a>,
    regions: &[&str],
    classes: &[MachineClassId],
    cause: LookupFailureKind,
    versions: &[&IndexedImageVersion<'_, 'a>],
) -> FindingBuilder {
    let machines = view.matcher.list_usable_members(classes);
    let machines = machines.iter().map(|machine| *machine.machine_type.name);
    let first = versions[0];
    let place = match regions {
        [""] => String::new(),
        _ => format!(" in {}", names::describe_names("region", regions.iter().copied(), NAMED)),
    };
    let is_gap = matches!(cause, LookupFailureKind::Incompatible | LookupFailureKind::Region);
    let flavor = if is_gap { find_preferred_flavor(view, first, classes) } else { None };
    let reason = match flavor {
        Some(flavor) if cause == LookupFailureKind::Incompatible => format!(
            "flavor {} has no provider image there",
            messages::quoted(&view.matcher.name_capabilities(&flavor.capabilities))
        ),
        _ => describe_cause(view, cause, versions.len() == 1),
    };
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
    let version_names = versions.iter().map(|version| *version.version.version());
    let version_names = names::describe_names("version", version_names, NAMED);
    let image = messages::quoted(*first.image.name);
    let machines = names::describe_names("machine type", machines, NAMED);
    let message = format!(
        "{version_names} of image {image} {compatible} {machines}{place}, but {reason}. As a \
         result, {effect}"
    );
    let summary =
        format!("there is no provider image of {image} {version_names} for {machines}{place}");
    // The indices refer to the effective profile.
    let spec =
        FieldPath::from(if view.parent.is_some() { "status.cloudProfileSpec" } else { "spec" });
    let images = spec.field("machineImages").index(first.image_index);
    let path = images.field("versions").index(first.version_index);
    let mut entries = view.artifacts.config.entries();
    let entry = entries.find_map(|(_, image, entry)| {
        (image.name == first.image.name && *entry.version == *first.version.version())
            .then_some(entry.version.span)
    });
    let region = regions.first().and_then(|name| view.find_region(name));
    let report = FindingBuilder::new(first.version.version().span, path, message).summary(summary);
    let report = match flavor {
        Some(flavor) => report
            .help(select_help(view, LookupFailureKind::Region))
            .also(flavor.regions.span, "the region is missing from this list"),
        None => report
            .help(select_help(view, cause))
            .maybe_also(entry, "the version is mapped here")
            .maybe_also(region, "the provider image is missing in this region"),
    };
    region_gaps::label_misspelling(report, view, first, regions)
}

/// Finds the regional `providerConfig` flavor that the first of the machine `classes` prefers.
fn find_preferred_flavor<'a>(
    view: &ProviderConfigView<'a>,
    version: &IndexedImageVersion<'_, 'a>,
    classes: &[MachineClassId],
) -> Option<&'a ProviderFlavor<'a>> {
    let class = *classes.iter().min()?;
    let (preferred, _) = view.matcher.answer_of_classes(class, version.class).selected.parts();
    let (_, flavor) = region_gaps::find_flavor(view, version, &version.flavors[preferred?])?;
    (!flavor.regions.is_empty()).then_some(flavor)
}

fn selects_by_architecture(view: &ProviderConfigView<'_>) -> bool {
    !view.artifacts.provider.lookup.is_by_flavor() || view.vocabulary.is_empty()
}

fn select_help(view: &ProviderConfigView<'_>, cause: LookupFailureKind) -> &'static str {
    match cause {
        LookupFailureKind::Region if view.parent.is_some() => "add a provider image for the region",
        LookupFailureKind::Region => {
            "add a provider image for the region, or mark the machine types as unavailable there"
        }
        LookupFailureKind::Absent => "add the version to `providerConfig`, or remove it here",
        LookupFailureKind::NoRegions => {
            "add its provider images to `providerConfig`, or remove the version"
        }
        LookupFailureKind::Incompatible if selects_by_architecture(view) => {
            "add a provider image for the architecture of the machine type"
        }
        LookupFailureKind::Incompatible => {
            "add a provider image with the capabilities of the machine type, or remove the \
             flavor from the profile"
        }
        LookupFailureKind::EmptyReference => "set the image reference",
        LookupFailureKind::NoArchitecture => "set the architecture in `providerConfig`",
    }
}

fn describe_cause(
    view: &ProviderConfigView<'_>,
    cause: LookupFailureKind,
    is_single: bool,
) -> String {
    let subject = if is_single { "the version" } else { "the versions" };
    match cause {
        LookupFailureKind::Absent => format!("`providerConfig` does not have {subject}"),
        LookupFailureKind::NoRegions => messages::artifacts::describe_unlisted(subject),
        LookupFailureKind::Region => {
            format!("`providerConfig` maps {subject} only in other regions")
        }
        LookupFailureKind::Incompatible if selects_by_architecture(view) => {
            "no `providerConfig` entry has the right architecture".to_owned()
        }
        LookupFailureKind::Incompatible => "no `providerConfig` flavor is compatible".to_owned(),
        LookupFailureKind::EmptyReference if is_single => "its image reference is empty".to_owned(),
        LookupFailureKind::EmptyReference => "their image references are empty".to_owned(),
        LookupFailureKind::NoArchitecture => {
            "the `providerConfig` entry has no architecture, so it matches no worker pool"
                .to_owned()
        }
    }
}
