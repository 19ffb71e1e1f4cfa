use crate::base::model::cloudprofile::{Flavor, MachineImageVersion};
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::check::rules::provider::names;
use crate::check::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};
use crate::gardener::capability::{BitLayout, CapabilityRow};

rule!(
    "provider/overwritten-flavors",
    Design,
    Warning,
    Provided(check),
    "The provider's webhook overwrites an image version's flavors with those from \
     `providerConfig`."
);

/// Maximum number of flavors listed.
const SHOWN: usize = 4;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(mutated) = view.mutated else { return };
    let layout = BitLayout::new(view.vocabulary);
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    for (index, (written, effective)) in view
        .written
        .machine_images
        .iter()
        .zip(mutated.machine_images.iter())
        .enumerate()
    {
        let image = images.index(index);
        let versions = image.field("versions");
        for (index, (before, after)) in written
            .versions
            .iter()
            .zip(effective.versions.iter())
            .enumerate()
        {
            let (Some(first), true) = (
                before.capability_flavors.first(),
                is_replaced(before, after),
            ) else {
                continue;
            };
            if rows(&layout, before) == rows(&layout, after) {
                continue;
            }
            let path = versions.index(index);
            let flavors = after.capability_flavors.iter();
            let flavors = flavors.map(|flavor| names::capabilities(&flavor.capabilities));
            let (does, effective) = if after.capability_flavors.is_empty() {
                (
                    "removes",
                    ", since its entry in `providerConfig` has none".to_owned(),
                )
            } else {
                (
                    "replaces",
                    format!(
                        " with those from `providerConfig`: {}",
                        messages::join_truncated(flavors, SHOWN, SHOWN)
                    ),
                )
            };
            let message = format!(
                "the {} webhook {does} the flavors of version {} of image {}{effective}. The \
                 flavors written here have no effect, and GitOps tools will always report drift",
                view.title(),
                messages::quoted(*before.version()),
                messages::quoted(*written.name),
            );
            let mut report = FindingBuilder::new(
                before.capability_flavors.span,
                path.field("capabilityFlavors"),
                message,
            )
            .help("write the same flavors here and in `providerConfig`, or omit `capabilityFlavors` here");
            if after.capability_flavors.is_empty() {
                report = report.also(first.at, "this flavor is never used");
            } else {
                report = differences(&layout, before, after)
                    .into_iter()
                    .fold(report, |report, (span, text)| report.also(span, text));
            }
            reporter.report(report);
        }
    }
}

/// Labels the differences between the written and effective flavors, comparing each unmatched
/// flavor with the most similar one.
fn differences(
    layout: &BitLayout<'_>,
    before: &MachineImageVersion<'_>,
    after: &MachineImageVersion<'_>,
) -> Vec<(Span, String)> {
    let mut left: Vec<&Flavor<'_>> = after.capability_flavors.iter().collect();
    let mut unmatched = Vec::new();
    for (index, flavor) in before.capability_flavors.iter().enumerate() {
        let row = layout.row(&flavor.capabilities);
        match left
            .iter()
            .position(|other| layout.row(&other.capabilities) == row)
        {
            Some(at) => drop(left.remove(at)),
            None => unmatched.push((index, flavor)),
        }
    }
    let mut labels = Vec::new();
    for (index, flavor) in unmatched {
        let nearest = (0..left.len()).min_by_key(|at| compare(index, flavor, left[*at]).len());
        match nearest.map(|at| left.remove(at)) {
            Some(other) => labels.append(&mut compare(index, flavor, other)),
            None => labels.push((
                flavor.at,
                format!("`providerConfig` has no flavor for `capabilityFlavors[{index}]`"),
            )),
        }
    }
    labels.extend(left.into_iter().map(|other| {
        (
            other.at,
            "no matching flavor in `spec.machineImages`".to_owned(),
        )
    }));
    labels.truncate(2 * SHOWN);
    labels
}

/// Labels the capabilities and values that only one of two flavors has, with suggestions.
fn compare(index: usize, flavor: &Flavor<'_>, other: &Flavor<'_>) -> Vec<(Span, String)> {
    let mut labels = Vec::new();
    for capability in &flavor.capabilities {
        let Some(same) = other
            .capabilities
            .iter()
            .find(|other| *other.name == *capability.name)
        else {
            let near = messages::closest_match(
                *capability.name,
                other.capabilities.iter().map(|other| *other.name),
            );
            let text = format!(
                "`providerConfig` does not set {} here{}",
                messages::quoted(*capability.name),
                meant(near)
            );
            labels.push((capability.name.span, text));
            continue;
        };
        let has = |value: &str| same.values.iter().any(|other| other.value == value);
        for value in capability.values.iter().filter(|value| !has(value.value)) {
            let near =
                messages::closest_match(value.value, same.values.iter().map(|value| value.value));
            labels.push((
                value.span,
                format!(
                    "`providerConfig` does not have {} here{}",
                    messages::quoted(value.value),
                    meant(near)
                ),
            ));
        }
        let lacks = |value: &str| !capability.values.iter().any(|own| own.value == value);
        for value in same.values.iter().filter(|value| lacks(value.value)) {
            labels.push((
                value.span,
                format!(
                    "`capabilityFlavors[{index}]` of the profile does not have {}",
                    messages::quoted(value.value)
                ),
            ));
        }
    }
    for capability in other.capabilities.iter().filter(|other| {
        !flavor
            .capabilities
            .iter()
            .any(|own| *own.name == *other.name)
    }) {
        let name = messages::quoted(*capability.name);
        labels.push((
            capability.name.span,
            format!("`capabilityFlavors[{index}]` of the profile does not set {name}"),
        ));
    }
    labels
}

fn meant(near: Option<&str>) -> String {
    near.map_or_else(String::new, |near| {
        format!(" (it has {})", messages::quoted(near))
    })
}

/// Whether the effective flavors come from a different source location than the written ones.
fn is_replaced(before: &MachineImageVersion<'_>, after: &MachineImageVersion<'_>) -> bool {
    let places = |version: &MachineImageVersion<'_>| {
        version
            .capability_flavors
            .iter()
            .map(|flavor| flavor.at)
            .collect::<Vec<_>>()
    };
    places(before) != places(after)
}

fn rows<'t>(layout: &BitLayout<'t>, version: &MachineImageVersion<'t>) -> Vec<CapabilityRow<'t>> {
    let mut rows: Vec<CapabilityRow<'t>> = version
        .capability_flavors
        .iter()
        .map(|flavor| layout.row(&flavor.capabilities))
        .collect();
    rows.sort_unstable();
    rows
}
