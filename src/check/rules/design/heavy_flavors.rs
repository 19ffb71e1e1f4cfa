use std::collections::BTreeMap;

use crate::base::model::path::FieldPath;
use crate::check::rules::size::measure::{self, ByteSize};
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule!(
    "design/heavy-flavors",
    Design,
    Note,
    CloudProfile(check),
    "Long value lists in flavors make up a large share of the CloudProfile."
);

/// The average flavor size, in bytes, at which the rule applies.
const HEAVY: u64 = 256;
/// The total flavor size, in bytes, at which the rule applies.
const FEW: u64 = 2 * 1024;
/// Flavors must make up at least `1 / SHARE` of the object.
const SHARE: u64 = 5;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let mut flavors = 0u64;
    // For each capability: the number of flavors, its compact JSON size and its first location.
    let mut capabilities: BTreeMap<&str, (u64, u64, crate::base::source::Span, FieldPath)> =
        BTreeMap::new();
    walk::flavors(view.written, |path, flavor| {
        flavors += 1;
        for capability in &flavor.capabilities {
            let values: usize = capability
                .values
                .iter()
                .map(|value| value.value.len() + 3)
                .sum();
            let new = || {
                (
                    0,
                    0,
                    capability.name.span,
                    path.field(*capability.name).into(),
                )
            };
            let entry = capabilities.entry(*capability.name).or_insert_with(new);
            entry.0 += 1;
            entry.1 += (capability.name.len() + 5 + values) as u64;
        }
    });
    let bytes = measure::flavors_size(view.item);
    if flavors == 0 || bytes < FEW || bytes / flavors < HEAVY {
        return;
    }
    let size = view.item.size();
    let Some((name, (count, most, span, path))) = capabilities
        .into_iter()
        .max_by_key(|(_, (_, most, ..))| *most)
    else {
        return;
    };
    if bytes * SHARE < size {
        return;
    }
    let name = messages::quoted(name);
    let message = format!(
        "{} use {}, which is {}% of the object ({} per flavor). {name} takes the most space: {} \
         in total, in {count} of the flavors",
        messages::pluralize(usize::try_from(flavors).unwrap_or(usize::MAX), "flavor"),
        ByteSize(bytes),
        bytes * 100 / size.max(1),
        ByteSize(bytes / flavors),
        ByteSize(most),
    );
    reporter.report(FindingBuilder::new(span, path, message).value(bytes).help(
        "remove values that do not affect compatibility. If a flavor supports every value of a \
         capability, omit the capability. You can also replace a long feature list with one \
         value that names the hardware. YAML anchors do not reduce \
         the stored size",
    ));
}
