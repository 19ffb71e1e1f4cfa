use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::config::file::APPLY_MODE;
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::message::Message;

use crate::rules::{FindingBuilder, ObjectView, Reporter};

use super::measure::{ByteSize, LIMIT, is_small, report_size, stored_size};

rule! {
    name: "size/client-side-apply",
    summary: "An object is too large for `kubectl apply` without `--server-side`.",
    since: "0.1.0",
    origin: Size,
    severity: Note,
    invalidates: Nothing,
    implication: Rejection,
    check: Object(check),
}

/// The limit on the total size of an object's annotation keys and values.
const ANNOTATIONS_LIMIT: u64 = 256 * 1024;
/// The annotation in which kubectl stores the last applied manifest.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    if view.apply_mode.is_server_side() {
        return;
    }
    // `size/too-large` reports objects that cannot be stored in any mode.
    if let Some(size) = excessive_size(view.item)
        && stored_size(view).is_none_or(|(size, _)| size <= LIMIT)
    {
        reporter.report(report_annotations_size(view.item, size).help(
            "use `kubectl apply --server-side`, or `kubectl create` and `kubectl replace`. \
             These commands keep no copy, and the object itself is small enough for etcd",
        ));
    }
}

/// Rejects a manifest that is applied client-side, if it is too large for that.
pub fn reject_if_too_large(manifest: &DecodedObject<'_>, out: &mut Vec<Finding>) {
    if let Some(size) = excessive_size(manifest) {
        let report =
            report_annotations_size(manifest, size).severity(Severity::Error).help(format!(
                "use `kubectl apply --server-side`, and set {}",
                APPLY_MODE.advise(ApplyMode::Server.as_str())
            ));
        RULE.object_reporter(manifest, out).report(report);
    }
}

/// The size of the annotations after a client-side apply, if it exceeds their limit.
pub fn excessive_size(item: &DecodedObject<'_>) -> Option<u64> {
    // Existing annotations count twice, because the copy includes them.
    if is_small(item, ANNOTATIONS_LIMIT / 2 - 1024) {
        return None;
    }
    Some(annotations_size(item)).filter(|size| *size > ANNOTATIONS_LIMIT)
}

fn report_annotations_size(item: &DecodedObject<'_>, size: u64) -> FindingBuilder {
    let message = Message::new(
        "client-side `kubectl apply` fails because it keeps a copy of the object in an annotation",
    )
    .explain(format!(
        "The annotations would total {}, which exceeds their limit of {}",
        ByteSize(size),
        ByteSize(ANNOTATIONS_LIMIT)
    ));
    report_size(item, size, message)
}

/// The total size of the annotations after an apply. The new copy excludes any previous copy.
fn annotations_size(item: &DecodedObject<'_>) -> u64 {
    let mut needed = item.size() + LAST_APPLIED.len() as u64 + 1;
    for (key, value) in item.object.meta.more().annotations.iter() {
        if **key == LAST_APPLIED {
            let annotations = item.cursor().field("metadata").field("annotations");
            let copy = annotations.field(LAST_APPLIED);
            let earlier = copy.node().map_or(0, |node| item.size_of(node)) + key.len() as u64 + 3;
            needed = needed.saturating_sub(earlier);
        } else {
            needed += (key.len() + value.len()) as u64;
        }
    }
    needed
}
