//! Finds alternative image versions to suggest when a pool's version is rejected.

use crate::base::model::shoot::Worker;
use crate::gardener::flavor_map::Answer;
use crate::gardener::flavor_map::versions::sort_nearest_first;
use crate::linter::rules::messages;
use crate::linter::rules::shoot::view::{ErrorView, ShootView};

/// Whether the pool's image version was defaulted.
pub(super) fn is_defaulted(written: &Worker<'_>, worker: &Worker<'_>) -> bool {
    match (written.image, worker.image) {
        (None, Some(_)) => true,
        (Some(before), Some(now)) => (*before.name, *before.version) != (*now.name, *now.version),
        _ => false,
    }
}

/// Keeps the `versions` of an image with which a pool gets working machines, the nearest one first.
fn list_running_versions<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
    image: &str,
    versions: &[&str],
) -> Vec<&'a str> {
    let Some(catalog) = view.catalog() else {
        return Vec::new();
    };
    let mut indices: Vec<usize> =
        versions.iter().filter_map(|version| catalog.version(image, version)).collect();
    if let Some(machine) = catalog.find_machine(*worker.machine_type) {
        let pool = (&view.judged.shoot, worker);
        view.with_flavor_map(|map| {
            indices.retain(|index| map.answer_for_pool(pool, machine, *index) == Answer::Runs);
        });
    }
    let requested = worker.image.and_then(|image| *image.version).unwrap_or_default();
    sort_nearest_first(catalog.matcher, &mut indices, requested, catalog.now);
    indices.into_iter().map(|index| *catalog.version_at(index).version.version()).collect()
}

/// Returns the version of a pool's image that best replaces one that does not run.
pub(super) fn find_nearest_running<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
) -> Option<&'a str> {
    let catalog = view.catalog()?;
    // Without the machine type, no version is known to run.
    catalog.find_machine(*worker.machine_type)?;
    let image = *worker.image?.name;
    let compatible = catalog.compatible_versions(&view.judged.shoot, worker, catalog.image(image)?);
    list_running_versions(view, worker, image, &compatible).first().copied()
}

/// Leaves out the `versions` that do not run, unless none does: then the version is not the problem.
/// Of the others, keeps the `limit` nearest ones, in their order.
pub(super) fn select_alternatives<'v>(
    view: &ErrorView<'_>,
    image: &str,
    mut versions: Vec<&'v str>,
    limit: usize,
) -> Vec<&'v str> {
    let running = view.pool().map(|worker| list_running_versions(view, worker, image, &versions));
    if let Some(running) = running.filter(|running| !running.is_empty()) {
        let nearest = &running[..limit.min(running.len())];
        versions.retain(|version| nearest.contains(version));
    }
    versions.truncate(limit);
    versions
}

/// Lists the nearest versions of an image that the rejected pool could use, or returns `fallback`.
pub(super) fn describe_compatible_versions(
    view: &ErrorView<'_>,
    image: usize,
    fallback: &str,
) -> String {
    const MAX_LISTED: usize = 6;
    let versions = view.catalog().zip(view.pool()).map_or_else(Vec::new, |(catalog, worker)| {
        let compatible = catalog.compatible_versions(&view.judged.shoot, worker, image);
        let name = *catalog.profile().machine_images[image].name;
        select_alternatives(view, name, compatible, MAX_LISTED)
    });
    if versions.is_empty() {
        return fallback.to_owned();
    }
    format!("compatible versions: {}", messages::quoted_list(versions))
}
