use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_base::finding::Edit;
use cpcap_base::model::cloudprofile::{Capability, Flavor};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;
use cpcap_edit::remove_entry_at;
use cpcap_gardener::capability::{ARCHITECTURE, Vocabulary};

use crate::rules::size::measure::{ByteSize, capability_size};
use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages, walk};

rule! {
    name: "design/redundant-all-values",
    summary: "A flavor lists all values of a capability, which is the same as omitting the capability.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    role: Unused,
    check: CloudProfile(check),
    scope: Part,
}

/// The redundant value lists of one image.
struct RedundantLists<'t> {
    path: FieldPath,
    span: Span,
    capabilities: BTreeSet<&'t str>,
    lists: usize,
    bytes: u64,
    edits: Vec<Edit>,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if view.vocabulary.is_empty() {
        return;
    }
    let restricted = find_restricted(view);
    let mut by_image: BTreeMap<&str, RedundantLists<'_>> = BTreeMap::new();
    walk::image_versions(view.profile, |path, image, version| {
        for (flavor_index, flavor) in version.capability_flavors.iter().enumerate() {
            let mut redundant = find_redundant(view.vocabulary, flavor);
            redundant.retain(|capability| !restricted.contains(&(image, *capability.name)));
            // Choose by name, so that the finding does not depend on key order.
            let Some(first) = redundant.iter().min_by_key(|capability| *capability.name) else {
                continue;
            };
            let new = || RedundantLists {
                path: path.field("capabilityFlavors").index(flavor_index).field(*first.name).into(),
                span: first.name.span,
                capabilities: BTreeSet::new(),
                lists: 0,
                bytes: 0,
                edits: Vec::new(),
            };
            let redundancy = by_image.entry(image).or_insert_with(new);
            for capability in &redundant {
                redundancy.capabilities.insert(*capability.name);
                redundancy.lists += 1;
                redundancy.bytes += capability_size(capability);
                // A flavor must stay a map.
                if redundant.len() < flavor.capabilities.len() {
                    redundancy.edits.extend(remove_entry_at(
                        &view.item.document.tree,
                        view.item.text,
                        capability.name.span,
                    ));
                }
            }
        }
    });
    for (image, redundancy) in by_image {
        reporter.report(report(view, image, redundancy));
    }
}

/// Returns each image with the capabilities that one of its flavors restricts. There, a complete list
/// is deliberate, and `check` reports an omission as the risk `capabilityOmitted`.
fn find_restricted<'t>(view: &ProfileView<'t>) -> HashSet<(&'t str, &'t str)> {
    let mut restricted = HashSet::new();
    walk::image_versions(view.profile, |_, image, version| {
        for flavor in version.capability_flavors.iter() {
            for capability in &flavor.capabilities {
                if !has_all_values(view.vocabulary, capability) {
                    restricted.insert((image, *capability.name));
                }
            }
        }
    });
    restricted
}

/// Returns the capabilities that could be omitted. The architecture is deliberately excluded.
fn find_redundant<'a, 't>(
    vocabulary: &Vocabulary<'t>,
    flavor: &'a Flavor<'t>,
) -> Vec<&'a Capability<'t>> {
    let is_redundant = |capability: &&Capability<'t>| {
        *capability.name != ARCHITECTURE && has_all_values(vocabulary, capability)
    };
    flavor.capabilities.iter().filter(is_redundant).collect()
}

fn has_all_values(vocabulary: &Vocabulary<'_>, capability: &Capability<'_>) -> bool {
    let Some(definition) = vocabulary.get(*capability.name) else {
        return false;
    };
    // `design/single-value-capability` reports definitions with one value.
    let [first, second, ..] = &definition.values[..] else {
        return false;
    };
    // Most flavors list one value, which rules them out without building a set.
    if capability.values.len() < 2 && first.value != second.value {
        return false;
    }
    let listed: HashSet<&str> = capability.values.iter().map(|value| value.value).collect();
    definition.values.iter().all(|value| listed.contains(value.value))
}

fn report(view: &ProfileView<'_>, image: &str, redundancy: RedundantLists<'_>) -> FindingBuilder {
    let names = messages::quoted_list(redundancy.capabilities.iter().copied());
    let image = messages::quoted(image);
    let bytes = ByteSize(redundancy.bytes);
    let message = match redundancy.lists {
        1 => format!(
            "a flavor of image {image} lists all values of {names}, which is the same as omitting \
             it. The list wastes {bytes}"
        ),
        count => format!(
            "{count} lists in flavors of image {image} have all values of {names}, which is the \
             same as omitting them. The lists waste {bytes}"
        ),
    };
    let mut report = FindingBuilder::new(redundancy.span, redundancy.path, message)
        .value(redundancy.lists)
        .help(
            "omit the capability here and in `providerConfig`. The flavor will then also support \
             any value that you add to the definition later",
        );
    if let Some(definition) =
        redundancy.capabilities.first().and_then(|name| view.vocabulary.get(name))
    {
        report = report.also(definition.name.span, "the capability is defined here");
    }
    let edits = edit::sort_edits(redundancy.edits);
    if edits.is_empty() {
        report
    } else {
        report.unsafe_fix(format!("leave {names} out of these flavors"), edits)
    }
}
