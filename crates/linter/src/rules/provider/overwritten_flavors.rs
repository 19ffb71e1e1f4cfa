use cpcap_analysis::resolution::replaced_flavors::has_replaced_flavors;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::{Flavor, MachineImageVersion};
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_gardener::capability::{BitLayout, Vocabulary};

use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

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

/// Something that only one of the two lists of flavors has.
struct Difference {
    span: Span,
    text: String,
    /// Where an edit is most likely needed: at an unknown name, or else in the flavor that lacks it.
    mistake: Span,
}

impl Difference {
    fn new(span: Span, text: impl Into<String>) -> Self {
        Self { span, text: text.into(), mistake: span }
    }
}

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
            if !has_replaced_flavors(&layout, before, after) {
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
            let mut message = Message::new(format!(
                "the {} webhook {verb} the flavors of version {} of image {}",
                view.title(),
                messages::quoted(*before.version()),
                messages::quoted(*written.name)
            ))
            .append(effective);
            let mut focus = before.capability_flavors.span;
            let mut labels = vec![Difference::new(first.at, "this flavor is never used")];
            if !after.capability_flavors.is_empty() {
                labels = list_differences(&layout, view.vocabulary, before, after);
                focus = labels.first().map_or(focus, |first| first.mistake);
                if labels.first().is_some_and(|first| first.span == focus) {
                    message = message.explain(labels.remove(0).text);
                }
            }
            let field = path.field("capabilityFlavors");
            let mut report = FindingBuilder::new(before.capability_flavors.span, field, message)
                .focus(focus)
                .help(
                    "write the same flavors in `spec.machineImages` and in `providerConfig`, or omit \
                     `capabilityFlavors` in `spec.machineImages`",
                );
            for Difference { span, text, .. } in labels {
                report = report.also(span, text);
            }
            reporter.report(report);
        }
    }
}

/// Compares each written flavor that has no equal among the effective ones with the most similar one.
fn list_differences(
    layout: &BitLayout<'_>,
    vocabulary: &Vocabulary<'_>,
    before: &MachineImageVersion<'_>,
    after: &MachineImageVersion<'_>,
) -> Vec<Difference> {
    let mut remaining: Vec<&Flavor<'_>> = after.capability_flavors.iter().collect();
    let mut unmatched = Vec::new();
    for flavor in before.capability_flavors.iter() {
        let row = layout.row(&flavor.capabilities);
        match remaining.iter().position(|other| layout.row(&other.capabilities) == row) {
            Some(position) => drop(remaining.remove(position)),
            None => unmatched.push(flavor),
        }
    }
    let mut differences = Vec::new();
    for flavor in unmatched {
        let nearest = (0..remaining.len())
            .min_by_key(|position| compare_flavors(flavor, remaining[*position], vocabulary).len());
        match nearest.map(|position| remaining.remove(position)) {
            Some(other) => differences.append(&mut compare_flavors(flavor, other, vocabulary)),
            None => differences
                .push(Difference::new(flavor.at, "`providerConfig` does not have this flavor")),
        }
    }
    for other in remaining {
        differences
            .push(Difference::new(other.at, "`spec.machineImages` does not have this flavor"));
    }
    differences.truncate(2 * SHOWN);
    differences
}

/// Lists the capabilities and values that only one of two flavors has. `other` is in `providerConfig`.
fn compare_flavors(
    flavor: &Flavor<'_>,
    other: &Flavor<'_>,
    vocabulary: &Vocabulary<'_>,
) -> Vec<Difference> {
    let mut differences = Vec::new();
    let subject = "the flavor in `spec.machineImages`";
    // The first difference is part of the message, which must not depend on the order of the keys.
    let mut capabilities = Vec::from_iter(&flavor.capabilities);
    capabilities.stable_sort_by_key(|capability| *capability.name);
    for capability in capabilities {
        let name = capability.name;
        let Some(same) = other.capabilities.iter().find(|other| *other.name == *name) else {
            let known = other.capabilities.iter().map(|other| *other.name);
            let mut difference = describe_missing("set", name, known);
            if vocabulary.get(*name).is_some() {
                difference.mistake = other.at;
            }
            differences.push(difference);
            continue;
        };
        let [values, other_values] =
            [capability, same].map(|capability| capability.values.iter().map(|value| value.value));
        for value in capability.values.iter() {
            if other_values.clone().any(|other| other == value.value) {
                continue;
            }
            if vocabulary.get(*name).is_some_and(|definition| !definition.has(value.value)) {
                let text = format!(
                    "{} is not a value of {} in this profile; `providerConfig` has {}",
                    messages::quoted(value.value),
                    messages::quoted(*name),
                    messages::quoted_short_list(other_values.clone(), SHOWN)
                );
                differences.push(Difference::new(value.span, text));
            } else {
                differences.push(describe_missing("have", *value, other_values.clone()));
            }
        }
        for value in same.values.iter() {
            if !values.clone().any(|listed| listed == value.value) {
                let text = format!("{subject} does not have {}", messages::quoted(value.value));
                differences.push(Difference { span: value.span, text, mistake: name.span });
            }
        }
    }
    for name in other.capabilities.iter().map(|capability| capability.name) {
        if !flavor.capabilities.iter().any(|capability| *capability.name == *name) {
            let text = format!("{subject} does not set {}", messages::quoted(*name));
            differences.push(Difference { span: name.span, text, mistake: flavor.at });
        }
    }
    differences
}

/// Describes a name that the flavor in `providerConfig` lacks, with the closest one that it has.
fn describe_missing<'n>(
    verb: &str,
    name: Spanned<&str>,
    known: impl Iterator<Item = &'n str>,
) -> Difference {
    let suggestion = messages::closest_match(*name, known)
        .map_or_else(String::new, |near| format!(" (it has {})", messages::quoted(near)));
    let quoted = messages::quoted(*name);
    let text = format!("`providerConfig` does not {verb} {quoted} here{suggestion}");
    Difference::new(name.span, text)
}
