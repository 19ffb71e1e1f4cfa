use crate::base::model::cursor::Cursor;
use crate::check::rules::{FindingBuilder, ObjectView, Reporter};

use super::measure::{ByteSize, LIMIT, SizeBreakdown, is_small, stored_size};

rule!(
    "size/client-side-apply",
    Size,
    Note,
    Object(check),
    "An object is too large for `kubectl apply` without `--server-side`."
);

/// The limit on the total size of an object's annotation keys and values.
const ANNOTATIONS_LIMIT: u64 = 256 * 1024;
/// The annotation in which kubectl stores the last applied manifest.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    // Existing annotations count twice, because the copy includes them.
    if view.apply_mode.is_server_side() || is_small(view.item, ANNOTATIONS_LIMIT / 2 - 1024) {
        return;
    }
    let size = view.item.size();
    let needed = annotations_size(view, size);
    // `size/too-large` reports objects that cannot be stored in any mode.
    if needed <= ANNOTATIONS_LIMIT || stored_size(view).is_some_and(|(size, _)| size > LIMIT) {
        return;
    }
    let measured = SizeBreakdown::new(view.item);
    let message = format!(
        "client-side `kubectl apply` fails because it keeps a copy of the object in an \
         annotation. The annotations would total {}, which exceeds their limit of {}{}",
        ByteSize(needed),
        ByteSize(ANNOTATIONS_LIMIT),
        measured.describe_largest_parts()
    );
    reporter.report(
        FindingBuilder::new(measured.at(), measured.field(), message)
            .value(needed)
            .help(
                "use `kubectl apply --server-side`, or `kubectl create` and `kubectl replace`. \
                 These commands keep no copy, and the object itself is small enough for etcd",
            ),
    );
}

/// The total size of the annotations after an apply. The new copy excludes any previous copy.
fn annotations_size(view: &ObjectView<'_>, size: u64) -> u64 {
    let tree = &view.item.document.tree;
    let mut needed = size + LAST_APPLIED.len() as u64 + 1;
    for (key, value) in view.item.object.meta.more().annotations.iter() {
        if **key == LAST_APPLIED {
            let copy = Cursor::new(tree, view.item.text, view.item.object.node)
                .field("metadata")
                .field("annotations")
                .field(LAST_APPLIED);
            let earlier =
                copy.node().map_or(0, |node| view.item.size_of(node)) + key.len() as u64 + 3;
            needed = needed.saturating_sub(earlier);
        } else {
            needed += (key.len() + value.len()) as u64;
        }
    }
    needed
}
