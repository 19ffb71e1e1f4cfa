use crate::base::message::Message;
use crate::base::model::cloudprofile::{Flavor, MachineImageVersion};
use crate::base::model::cursor::Spanned;
use crate::base::model::path::Path;
use crate::base::source::Span;
use crate::gardener::capability::{BitLayout, CapabilityRow};
use crate::linter::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/overwritten-flavors",
    summary: "The provider's webhook overwrites an image version's flavors with those from \
     `providerConfig`.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(NoEffect),
    check: Provided(check),
}

/// Maximum number of flavors listed.
const SHOWN: usize = 4;

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let Some(mutated) = view.mutated else { return };
    let layout = BitLayout::new(view.vocabulary);
    let spec = Path::new("spec");
    let images = spec.field("machineImages");
    for (index, (written, effective)) in
        view.written.machine_images.iter().zip(&mutated.machine_images.value).enumerate()
    {
        let image = images.index(index);
        let versions = image.field("versions");
        let pairs = written.versions.iter().zip(effective.versions.iter());
        for (index, (before, after)) in pairs.enumerate() {
            let Some(first) = before.capability_flavors.first() else {
                continue;
            };
            if !is_replaced(before, after)
                || sorted_rows(&layout, before) == sorted_rows(&layout, after)
            {
                continue;
            }
            let path = versions.index(index);
            let flavors = after.capability_flavors.iter().map(|flavor| {
                messages::quoted(&view.matcher.name_capabilities(&flavor.capabilities))
            });
            let (verb, effective) = if after.capability_flavors.is_empty() {
                ("removes", ", since its entry in `providerConfig` has none".to_owned())
            } else {
                (
                    "replaces",
                    format!(
                        " with those from `providerConfig`: {}",
                        messages::join_truncated(flavors, SHOWN, SHOWN)
                    ),
                )
            };
            let message = Message::new(format!(
                "the {} webhook {verb} the flavors of version {} of image {}",
                view.title(),
                messages::quoted(*before.version()),
                messages::quoted(*written.name)
            ))
            .append(effective);
            let mut report = FindingBuilder::new(
                before.capability_flavors.span,
                path.field("capabilityFlavors"),
                message,
            )
            .help(
                "write the same flavors here and in `providerConfig`, or omit \
                 `capabilityFlavors` here",
            );
            if after.capability_flavors.is_empty() {
                report = report.also(first.at, "this flavor is never used");
            } else {
                report = label_differences(&layout, before, after)
                    .into_iter()
                    .fold(report, |report, (span, text)| report.also(span, text));
            }
            reporter.report(report);
        }
    }
}

/// Labels the differences between the written and effective flavors, comparing each unmatched
/// flavor with the most similar one.
fn label_differences(
    layout: &BitLayout<'_>,
    before: &MachineImageVersion<'_>,
    after: &MachineImageVersion<'_>,
) -> Vec<(Span, String)> {
    let mut remaining: Vec<&Flavor<'_>> = after.capability_flavors.iter().collect();
    let mut unmatched = Vec::new();
    for flavor in before.capability_flavors.iter() {
        let row = layout.row(&flavor.capabilities);
        match remaining.iter().position(|other| layout.row(&other.capabilities) == row) {
            Some(position) => drop(remaining.remove(position)),
            None => unmatched.push(flavor),
        }
    }
    let mut labels = Vec::new();
    for flavor in unmatched {
        let nearest = (0..remaining.len())
            .min_by_key(|position| compare_flavors(flavor, remaining[*position]).len());
        match nearest.map(|position| remaining.remove(position)) {
            Some(other) => labels.append(&mut compare_flavors(flavor, other)),
            None => {
                labels.push((flavor.at, "`providerConfig` does not have this flavor".to_owned()));
            }
        }
    }
    labels.extend(
        remaining
            .into_iter()
            .map(|other| (other.at, "no matching flavor in `spec.machineImages`".to_owned())),
    );
    labels.truncate(2 * SHOWN);
    labels
}

/// Labels the capabilities and values that only one of two flavors has, with suggestions.
fn compare_flavors(flavor: &Flavor<'_>, other: &Flavor<'_>) -> Vec<(Span, String)> {
    let mut labels = Vec::new();
    let subject = "the flavor in `spec.machineImages`";
    for capability in &flavor.capabilities {
        let name = capability.name;
        let Some(same) = other.capabilities.iter().find(|other| *other.name == *name) else {
            let known = other.capabilities.iter().map(|other| *other.name);
            labels.push(label_missing("set", name, known));
            continue;
        };
        let [values, other_values] =
            [capability, same].map(|capability| capability.values.iter().map(|value| value.value));
        for value in capability.values.iter() {
            if !other_values.clone().any(|other| other == value.value) {
                labels.push(label_missing("have", *value, other_values.clone()));
            }
        }
        for value in same.values.iter() {
            if !values.clone().any(|listed| listed == value.value) {
                let text = format!("{subject} does not have {}", messages::quoted(value.value));
                labels.push((value.span, text));
            }
        }
    }
    for name in other.capabilities.iter().map(|capability| capability.name) {
        if !flavor.capabilities.iter().any(|capability| *capability.name == *name) {
            let text = format!("{subject} does not set {}", messages::quoted(*name));
            labels.push((name.span, text));
        }
    }
    labels
}

/// Labels a name that the flavor in `providerConfig` lacks, with the closest one that it has.
fn label_missing<'n>(
    verb: &str,
    name: Spanned<&str>,
    known: impl Iterator<Item = &'n str>,
) -> (Span, String) {
    let suggestion = messages::closest_match(*name, known)
        .map_or_else(String::new, |near| format!(" (it has {})", messages::quoted(near)));
    let quoted = messages::quoted(*name);
    let text = format!("`providerConfig` does not {verb} {quoted} here{suggestion}");
    (name.span, text)
}

/// Whether the effective flavors come from a different source location than the written ones.
fn is_replaced<'t>(before: &MachineImageVersion<'t>, after: &MachineImageVersion<'t>) -> bool {
    let [before, after] = [&before.capability_flavors, &after.capability_flavors]
        .map(|flavors| flavors.iter().map(|flavor| flavor.at));
    before.ne(after)
}

fn sorted_rows<'t>(
    layout: &BitLayout<'t>,
    version: &MachineImageVersion<'t>,
) -> Vec<CapabilityRow<'t>> {
    let mut rows: Vec<CapabilityRow<'t>> =
        version.capability_flavors.iter().map(|flavor| layout.row(&flavor.capabilities)).collect();
    rows.sort_unstable();
    rows
}
