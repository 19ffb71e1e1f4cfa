//! Finds alternative image versions to suggest when a pool's version is rejected.

use crate::base::model::shoot::Worker;
use crate::check::rules::ShootView;
use crate::gardener::shoot::ShootError;

/// Whether the pool's image version was defaulted.
pub(super) fn is_defaulted(written: &Worker<'_>, worker: &Worker<'_>) -> bool {
    match (written.image, worker.image) {
        (None, Some(_)) => true,
        (Some(before), Some(now)) => (*before.name, *before.version) != (*now.name, *now.version),
        _ => false,
    }
}

/// The versions of an image that the rejected pool could use now, newest first.
pub(super) fn compatible_versions<'a>(
    view: &ShootView<'a>,
    fault: &ShootError<'_>,
    image: usize,
) -> impl Iterator<Item = String> + use<'a> {
    let found = view.catalog().zip(view.worker(fault));
    let compatible = found.map_or_else(Vec::new, |(catalog, worker)| {
        catalog.compatible_versions(&view.judged.shoot, worker, image)
    });
    compatible.into_iter().map(str::to_owned)
}
