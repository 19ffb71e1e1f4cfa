use std::collections::BTreeMap;

use cpcap_base::model::path::FieldPath;
use cpcap_base::source::Span;

use crate::rules::size::measure::{self, ByteSize};
use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "design/heavy-flavors",
    summary: "Long value lists in flavors make up a large share of the CloudProfile.",
    since: "0.1.0",
    origin: Design,
    severity: Note,
    check: CloudProfile(check),
}

/// The average flavor size, in bytes, at which the rule applies.
const MIN_AVERAGE_BYTES: u64 = 256;
/// The total flavor size, in bytes, at which the rule applies.
const MIN_TOTAL_BYTES: u64 = 2 * 1024;
/// Flavors must make up at least `1 / SHARE` of the object.
const SHARE: u64 = 5;

/// The use of one capability in all flavors.
struct CapabilityUsage {
    flavors: u64,
    bytes: u64,
    /// The location of the first use.
    span: Span,
    path: FieldPath,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let mut flavors = 0u64;
    let mut capabilities: BTreeMap<&str, CapabilityUsage> = BTreeMap::new();
    walk::capability_flavors(view.written, |path, flavor| {
        flavors += 1;
        for capability in &flavor.capabilities {
            let first_use = || CapabilityUsage {
                flavors: 0,
                bytes: 0,
                span: capability.name.span,
                path: path.field(*capability.name).into(),
            };
            let usage = capabilities.entry(*capability.name).or_insert_with(first_use);
            usage.flavors += 1;
            usage.bytes += measure::capability_size(capability);
        }
    });
    let bytes = measure::flavors_size(view.item);
    if flavors == 0 || bytes < MIN_TOTAL_BYTES || bytes / flavors < MIN_AVERAGE_BYTES {
        return;
    }
    let size = view.item.size();
    let Some((name, usage)) = capabilities.into_iter().max_by_key(|(_, usage)| usage.bytes) else {
        return;
    };
    if bytes * SHARE < size {
        return;
    }
    let name = messages::quoted(name);
    let message = format!(
        "{} use {}, which is {}% of the object ({} per flavor). {name} takes the most space: {} \
         in total, in {} of the flavors",
        messages::pluralize(usize::try_from(flavors).unwrap_or(usize::MAX), "flavor"),
        ByteSize(bytes),
        bytes * 100 / size.max(1),
        ByteSize(bytes / flavors),
        ByteSize(usage.bytes),
        usage.flavors,
    );
    let report = FindingBuilder::new(usage.span, usage.path, message).value(bytes);
    reporter.report(report.help(
        "remove values that do not affect compatibility. If a flavor supports every value of a \
         capability, omit the capability. You can also replace a long feature list with one \
         value that names the hardware. YAML anchors do not reduce the stored size",
    ));
}
