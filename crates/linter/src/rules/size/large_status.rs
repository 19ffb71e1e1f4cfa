use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Severity;
use cpcap_base::message::Message;
use cpcap_gardener::merge;

use crate::rules::{AdmissionView, FindingBuilder, Reporter};

use super::measure::{ByteSize, LIMIT};

rule! {
    name: "size/large-status",
    summary: "A NamespacedCloudProfile with its merged status is near or above the etcd size limit.",
    since: "0.1.0",
    origin: Size,
    severity: Error,
    invalidates: Nothing,
    check: Admission(check),
}

/// Defaults multiply the size of an entry by at most this factor.
const MAX_GROWTH: u64 = 4;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(family) = &view.family else { return };
    let own = view.own.item;
    let parent = family.parent.item;
    // Rendering the status is expensive, and most profiles are far below the limit.
    if (own.size().saturating_mul(2) + parent.size()) * 2 < LIMIT {
        return;
    }
    let config = provider_config_size(parent);
    let inherited =
        parent.inherited_size(|| merge::measure_alone(&family.parent.profile, parent.raw()));
    let largest = own.size() * (1 + MAX_GROWTH) + inherited + config;
    if largest * 5 < LIMIT * 4 {
        return;
    }
    let difference = merge::measure_difference(
        parent.release(),
        (&family.parent.profile, parent.raw()),
        (&family.new.uniform, own.raw()),
    );
    let status = inherited.saturating_add_signed(difference) + config + provider_config_size(own);
    let size = own.size() + status;
    // Warn at 80% of the limit.
    if size * 5 < LIMIT * 4 {
        return;
    }
    let name = *parent.object.meta.name;
    let whole = format!(
        "the merged status grows this object from {} to {} ({size} bytes)",
        ByteSize(own.size()),
        ByteSize(size)
    );
    let (severity, message) = if size > LIMIT {
        let message =
            Message::new(format!("{whole}, which exceeds the etcd limit of {}", ByteSize(LIMIT)))
                .explain("The status cannot be written, so no Shoot can use the profile");
        (Severity::Error, message)
    } else {
        let message = Message::new(format!(
            "{whole}, which is {}% of the etcd limit of {}",
            size * 100 / LIMIT,
            ByteSize(LIMIT)
        ));
        (Severity::Warning, message)
    };
    reporter.report(
        FindingBuilder::new(
            own.object.meta.name.span,
            "status.cloudProfileSpec",
            message,
        )
        .severity(severity)
        .value(size)
        .also(
            parent.object.meta.name.span.elsewhere(),
            format!(
                "the status contains a copy of this parent, which is {} before defaults are added",
                ByteSize(parent.size())
            ),
        )
        .help(format!(
            "remove unused entries from the parent `{name}` first, then from this object. A \
             NamespacedCloudProfile is at least as large as its parent"
        )),
    );
}

fn provider_config_size(item: &DecodedObject<'_>) -> u64 {
    let tree = &item.document.tree;
    let part =
        tree.get(item.object.node, "spec").and_then(|spec| tree.get(spec.value, "providerConfig"));
    part.map_or(0, |part| item.size_of(part.value))
}
