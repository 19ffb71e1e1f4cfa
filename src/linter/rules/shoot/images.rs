//! Finds alternative image versions to suggest when a pool's version is rejected.

use crate::base::model::shoot::Worker;
use crate::linter::rules::messages;
use crate::linter::rules::shoot::view::ErrorView;

/// Whether the pool's image version was defaulted.
pub(super) fn is_defaulted(written: &Worker<'_>, worker: &Worker<'_>) -> bool {
    match (written.image, worker.image) {
        (None, Some(_)) => true,
        (Some(before), Some(now)) => (*before.name, *before.version) != (*now.name, *now.version),
        _ => false,
    }
}

/// Lists the newest versions of an image that the rejected pool could use, or returns `fallback`.
pub(super) fn describe_compatible_versions(
    view: &ErrorView<'_>,
    image: usize,
    fallback: &str,
) -> String {
    const MAX_LISTED: usize = 6;
    let versions = view.catalog().zip(view.pool()).map_or_else(Vec::new, |(catalog, worker)| {
        catalog.compatible_versions(&view.judged.shoot, worker, image)
    });
    if versions.is_empty() {
        return fallback.to_owned();
    }
    let versions = messages::quoted_list(versions.into_iter().take(MAX_LISTED));
    format!("compatible versions: {versions}")
}
