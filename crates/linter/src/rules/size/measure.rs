//! Measures an object and its largest parts.

use std::fmt;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::Capability;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::sort::StableSort as _;
use cpcap_base::source::Span;
use cpcap_gardener::apply::{defaults_size, managed_fields_size};

use crate::rules::{FindingBuilder, ObjectView};

/// The etcd request limit: 1.5 MiB.
pub(super) const LIMIT: u64 = 1_572_864;
/// The API server request limit: 3 MiB.
pub(super) const REQUEST_LIMIT: u64 = 3 * 1024 * 1024;
pub(super) const HELP: &str = "remove the entries that no Shoot needs. You can also omit \
    capabilities that list every value, or split the regions across several CloudProfiles";

/// The maximum number of parts listed in a message.
const NAMED: usize = 3;

/// A cheap test for objects that are certainly within `limit`.
pub(super) fn is_small(item: &DecodedObject<'_>, limit: u64) -> bool {
    item.document.tree.is_surely_within(item.object.node, limit)
}

/// Estimates the size in etcd, and says what it includes. Returns `None` for small objects.
pub(super) fn stored_size(view: &ObjectView<'_>) -> Option<(u64, &'static str)> {
    // Defaults and `managedFields` can be several times the size of terse list entries.
    (!is_small(view.item, LIMIT / 10)).then(|| estimate_size(view.item, view.apply_mode))
}

/// Returns `about 12 KiB including defaults, which is 1% of the etcd limit of 1.50 MiB`.
pub fn describe_size(size: u64, included: &str) -> String {
    format!(
        "about {} including {included}, which is {}% of the etcd limit of {}",
        ByteSize(size),
        size * 100 / LIMIT,
        ByteSize(LIMIT)
    )
}

pub fn estimate_size(item: &DecodedObject<'_>, apply_mode: ApplyMode) -> (u64, &'static str) {
    let defaults = item
        .body
        .profile()
        .map_or(0, |profile| defaults_size(profile, item.object.kind.namespaced()));
    let size = item.size().saturating_add(defaults);
    let has_managers = item.cursor().field("metadata").field("managedFields").is_set();
    if apply_mode.is_server_side() && !has_managers && item.is_decoded() {
        (size + managed_fields_size(item.cursor().field("spec")), "defaults and `managedFields`")
    } else {
        (size, "defaults")
    }
}

/// The compact JSON size of all flavors in `spec.machineImages`.
pub(in crate::rules) fn flavors_size(item: &DecodedObject<'_>) -> u64 {
    let size_of = |cursor: Cursor<'_>| cursor.node().map_or(0, |node| item.size_of(node));
    let image_size = |image: Cursor<'_>| -> u64 {
        image
            .field("versions")
            .list(|version| size_of(version.field("capabilityFlavors")))
            .iter()
            .sum()
    };
    item.cursor().field("spec").field("machineImages").list(image_size).iter().sum()
}

/// The compact JSON size of a capability's entry, with its comma.
pub(in crate::rules) fn capability_size(capability: &Capability<'_>) -> u64 {
    let values = capability.values.iter().map(|value| value.value.len() + 3);
    (capability.name.len() + 5 + values.sum::<usize>()) as u64
}

/// A part of an object, measured as compact JSON.
struct MeasuredPart {
    name: &'static str,
    field: &'static str,
    size: u64,
    span: Span,
}

/// Returns the non-empty parts of an object, largest first.
fn measure_parts(item: &DecodedObject<'_>) -> Vec<MeasuredPart> {
    let spec = item.cursor().field("spec");
    let size_of = |cursor: Cursor<'_>| cursor.node().map_or(0, |node| item.size_of(node));
    let images = spec.field("machineImages");
    let flavors = flavors_size(item);
    let part = |name, field, size, cursor: Cursor<'_>| MeasuredPart {
        name,
        field,
        size,
        span: cursor.at(),
    };
    let whole = |name, field, key| part(name, field, size_of(spec.field(key)), spec.field(key));
    let mut parts = vec![
        part("flavors", "spec.machineImages", flavors, images),
        part(
            "image versions without their flavors",
            "spec.machineImages",
            size_of(images).saturating_sub(flavors),
            images,
        ),
        whole("`providerConfig`", "spec.providerConfig", "providerConfig"),
        whole("machine types", "spec.machineTypes", "machineTypes"),
        whole("regions", "spec.regions", "regions"),
        whole("Kubernetes versions", "spec.kubernetes", "kubernetes"),
        whole("volume types", "spec.volumeTypes", "volumeTypes"),
    ];
    parts.retain(|part| part.size > 0);
    parts.stable_sort_by_key(|part| std::cmp::Reverse(part.size));
    parts
}

/// Starts a finding about an object of this `size` at its largest part, and appends the largest
/// parts to the message.
pub(super) fn report_size(
    item: &DecodedObject<'_>,
    size: u64,
    message: impl Into<Message>,
) -> FindingBuilder {
    let parts = measure_parts(item);
    let total = item.size();
    // Parts below 5% are not worth shrinking.
    let largest: Vec<String> = parts
        .iter()
        .filter(|part| part.size * 20 >= total)
        .take(NAMED)
        .map(|part| format!("{} ({})", part.name, ByteSize(part.size)))
        .collect();
    let mut message = message.into();
    if !largest.is_empty() {
        message = message.explain(format!("Largest parts of the manifest: {}", largest.join(", ")));
    }
    let (span, field) =
        parts.first().map_or((item.cursor().at(), ""), |part| (part.span, part.field));
    FindingBuilder::new(span, field, message).value(size)
}

/// Formats a size with a binary unit.
#[derive(Clone, Copy, Debug)]
pub(in crate::rules) struct ByteSize(pub(in crate::rules) u64);

impl fmt::Display for ByteSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const KIB: u64 = 1024;
        const MIB: u64 = 1024 * KIB;
        // Two decimals distinguish most oversized objects from the 1.5 MiB limit.
        match self.0 {
            0..KIB => write!(f, "{} bytes", self.0),
            KIB..MIB => write!(f, "{} KiB", self.0 / KIB),
            size => write!(f, "{}.{:02} MiB", size / MIB, size % MIB * 100 / MIB),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::ByteSize;

    #[test]
    fn sizes_have_a_unit() {
        assert_eq!(ByteSize(12).to_string(), "12 bytes");
        assert_eq!(ByteSize(262_144).to_string(), "256 KiB");
        assert_eq!(ByteSize(1_572_864).to_string(), "1.50 MiB");
    }
}
