use std::collections::BTreeMap;

use cpcap_base::message::Message;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::capability::ARCHITECTURES;
use cpcap_gardener::flavor_map::Answer;
use cpcap_gardener::matching::{
    DefaultFault, DefaultImageVersion, ImageRequest, IndexedImageVersion, IndexedMachineType,
    MachineClassId, PairVerdict, default_image,
};

use crate::rules::selection::projects::exclude_projects;
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages};

use super::answers::with_flavor_map;
use super::classes::{ProfileClasses, classify_version, has_known_architectures, is_readable};
use super::names;

rule! {
    name: "selection/default-image-fails",
    summary: "Gardener finds no usable default image for a machine type, so Shoots must specify an image.",
    since: "0.1.0",
    origin: Selection,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Effective(check),
}

/// Maximum number of machine class and version pairs compared.
const MAX_PAIRS: usize = 1_000_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DefaultingFailure {
    /// The image is selected by architecture, but no version has compatible capabilities.
    Capabilities,
    /// The image is picked though no version has the architecture.
    Architecture,
    /// All compatible versions are in preview.
    Preview,
    /// The version that is chosen is no longer active.
    Inactive(usize),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let view = &exclude_projects(view);
    let (Some(classes), Some(matcher)) = (ProfileClasses::new(view), view.matcher) else {
        return;
    };
    if !classes.are_complete() || !has_known_architectures(view) || !is_readable(view) {
        return;
    }
    let mut failures: BTreeMap<(usize, DefaultingFailure), Vec<MachineClassId>> = BTreeMap::new();
    for class in classes.machines().iter().take(MAX_PAIRS / matcher.versions().len().max(1)) {
        let compatible =
            |version: &IndexedImageVersion<'_, '_>| matcher.is_compatible(class.first, version);
        // `selection/machine-type-without-image` reports this.
        if !view.vocabulary.is_empty() && !matcher.versions().iter().any(compatible) {
            continue;
        }
        if let Some(failure) = find_failure(view, class.first) {
            failures.entry(failure).or_default().push(class.id);
        }
    }
    for ((image, reason), machine_classes) in failures {
        // Skip images with validation errors, which are the real cause.
        let known = |version: &IndexedImageVersion<'_, '_>| {
            version.architectures.iter().all(|name| ARCHITECTURES.contains(name))
        };
        let is_valid = |version: &IndexedImageVersion<'_, '_>| {
            (0..version.flavors.len()).all(|flavor| classes.is_valid_flavor(version, flavor))
        };
        let mut versions = matcher.versions().iter().filter(|version| version.image_index == image);
        if !versions.all(|version| known(version) && is_valid(version)) {
            continue;
        }
        let machines = classes.machines_of(&machine_classes);
        if let Some(report) = report(view, image, reason, &machines) {
            reporter.report(report);
        }
    }
}

/// Returns the selected image and the reason why defaulting fails.
fn find_failure<'a>(
    view: &ProfileView<'a>,
    machine: &'a IndexedMachineType<'a, 'a>,
) -> Option<(usize, DefaultingFailure)> {
    let matcher = view.matcher?;
    let architecture = machine.architecture.unwrap_or("amd64");
    let request = ImageRequest { architecture, ..ImageRequest::default() };
    match default_image(matcher, Some(machine), request, view.settings.now) {
        Ok(DefaultImageVersion::Chosen { version, .. }) => {
            let inactive = !classify_version(view, version).is_active();
            inactive.then_some((
                version.image_index,
                DefaultingFailure::Inactive(version.version_index),
            ))
        }
        Err(DefaultFault::NoCandidate { image, preview }) => {
            let index =
                matcher.profile().machine_images.iter().position(|other| *other.name == image)?;
            let mut versions =
                matcher.versions().iter().filter(|version| version.image_index == index);
            let reason = if preview > 0 {
                DefaultingFailure::Preview
            } else if versions.any(|version| version.architectures.contains(&architecture)) {
                DefaultingFailure::Capabilities
            } else {
                DefaultingFailure::Architecture
            };
            Some((index, reason))
        }
        Ok(DefaultImageVersion::Kept) | Err(_) => None,
    }
}

fn report<'a>(
    view: &ProfileView<'a>,
    image: usize,
    failure: DefaultingFailure,
    machines: &[&'a IndexedMachineType<'a, 'a>],
) -> Option<FindingBuilder> {
    let matcher = view.matcher?;
    let machine = machines.first()?;
    let images = &matcher.profile().machine_images;
    let written = images.get(image)?;
    let name = messages::quoted(*written.name);
    let architecture = messages::quoted(machine.architecture.unwrap_or("amd64"));
    let image_versions =
        || matcher.versions().iter().filter(move |version| version.image_index == image);
    let explanation = match failure {
        DefaultingFailure::Capabilities => format!(
            "Gardener selects image {name} because one of its versions supports {architecture}, \
             but no version of that image has compatible capabilities"
        ),
        DefaultingFailure::Architecture if matcher.vocabulary().is_empty() => {
            format!(
                "Gardener selects image {name} because it is listed first, but none of its \
                 versions supports {architecture}"
            )
        }
        DefaultingFailure::Architecture => {
            format!(
                "Gardener selects image {name} because one of its versions has compatible \
                 capabilities, but no version of that image supports {architecture}"
            )
        }
        DefaultingFailure::Preview => format!(
            "Gardener selects image {name}, but all its compatible versions are in preview. \
             Preview versions are never the default"
        ),
        DefaultingFailure::Inactive(version) => {
            let version = image_versions().find(|other| other.version_index == version)?;
            let state = classify_version(view, version);
            format!(
                "Gardener selects version {} of image {name}, which is {state} as of {}{}",
                messages::quoted(*version.version.version()),
                view.settings.now,
                explain_skipped_versions(view, machine, version)?
            )
        }
    };
    let message = Message::new(format!(
        "the API server rejects a Shoot that uses {} without specifying an image",
        names::format_machine_types(machines)
    ))
    .explain(explanation);
    let alternatives: Vec<&str> = with_flavor_map(view, matcher, |map| {
        let runs = |name: &&str| {
            find_default_version(view, machine, name)
                .is_some_and(|version| map.answer(machine, version) == Answer::Runs)
        };
        images.iter().map(|other| *other.name).filter(runs).collect()
    });
    let alternatives = messages::quoted_short_list(alternatives, 2);
    let help = help_for(failure, &name, &alternatives);
    let mut report = FindingBuilder::new(
        written.name.span,
        FieldPath::from("spec.machineImages").index(image),
        message,
    )
    .help(help)
    .members(machines.iter().map(|machine| *machine.machine_type.name))
    .also(machine.machine_type.name.span, "affected machine type");
    if let DefaultingFailure::Inactive(version) = failure
        && let Some(version) = image_versions().find(|other| other.version_index == version)
    {
        report =
            report.also(version.version.expirable.because(), "this makes the version inactive");
    }
    Some(report)
}

/// Says why Gardener passes over the active versions, in sentences that continue a message.
fn explain_skipped_versions<'a>(
    view: &ProfileView<'a>,
    machine: &IndexedMachineType<'a, 'a>,
    selected: &IndexedImageVersion<'a, 'a>,
) -> Option<String> {
    let matcher = view.matcher?;
    let mut indices: Vec<usize> = matcher.range_of(selected.image_index).collect();
    matcher.sort_newest_first(&mut indices);
    let find = |classification: Classification, is_compatible: bool| {
        let version = indices.iter().map(|index| &matcher.versions()[*index]).find(|version| {
            classify_version(view, version) == classification
                && (matcher.verdict(machine, version) == PairVerdict::Fits) == is_compatible
        })?;
        Some(messages::quoted(*version.version.version()))
    };
    let mut text =
        ". Gardener takes the highest compatible version that is neither deprecated nor in \
        preview, even if it is not active"
            .to_owned();
    if let Some(lower) = find(Classification::Supported, true) {
        text += &format!(", and skips lower versions such as {lower}");
    } else if let Some(supported) = find(Classification::Supported, false) {
        let machine = messages::quoted(*machine.machine_type.name);
        text += &format!(". The supported version {supported} has no flavor for {machine}");
    }
    Some(text)
}

/// Returns the active version that a pool gets if it specifies only this image.
fn find_default_version<'a>(
    view: &ProfileView<'a>,
    machine: &IndexedMachineType<'a, 'a>,
    image: &str,
) -> Option<usize> {
    let architecture = machine.architecture.unwrap_or("amd64");
    let request = ImageRequest { image: Some(image), architecture, ..ImageRequest::default() };
    let matcher = view.matcher?;
    match default_image(matcher, Some(machine), request, view.settings.now) {
        Ok(DefaultImageVersion::Chosen { version, .. }) => {
            classify_version(view, version).is_active().then(|| matcher.position_of(version))
        }
        Ok(DefaultImageVersion::Kept) | Err(_) => None,
    }
}

fn help_for(failure: DefaultingFailure, name: &str, alternatives: &str) -> String {
    match failure {
        DefaultingFailure::Inactive(_) => {
            "remove the version once it is unused, or extend its expiration date; until then, \
             Shoots must specify a version"
                .to_owned()
        }
        _ if alternatives.is_empty() => {
            "no other image is compatible either: add a compatible version that is not in preview"
                .to_owned()
        }
        _ => format!(
            "move a compatible image such as {alternatives} to the top of `spec.machineImages`, \
             or add a compatible version to {name}. Gardener does not fall back to a different image"
        ),
    }
}
