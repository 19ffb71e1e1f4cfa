//! Finds alternative image versions to suggest when a pool's version is rejected.

use cpcap_analysis::messages::answers::OTHER_VARIANT;
use cpcap_base::advice::Advice;
use cpcap_base::model::constraint::Operator;
use cpcap_base::model::normalised::cmp_normalised;
use cpcap_base::model::shoot::Worker;
use cpcap_base::model::version::Version;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::image_selection::PoolPlacement;
use cpcap_gardener::matching::IndexedImageVersion;

use crate::rules::messages;

use crate::rules::shoot::view::{ErrorView, ProfileLookup, ShootView};

/// Whether the pool's image version was defaulted.
pub(super) fn is_defaulted(written: &Worker<'_>, worker: &Worker<'_>) -> bool {
    match (written.image, worker.image) {
        (None, Some(_)) => true,
        (Some(before), Some(now)) => (*before.name, *before.version) != (*now.name, *now.version),
        _ => false,
    }
}

/// The versions of an image that the API server admits for a pool. Each list starts with the nearest one.
#[derive(Default)]
pub(super) struct Alternatives<'a> {
    /// They run, and are of the requested variant.
    pub running: Vec<&'a str>,
    /// They run, but are built for other hardware.
    pub other_variants: Vec<&'a str>,
    /// No machine starts from them.
    pub failing: Vec<&'a str>,
}

/// Asks the flavor map about each version of an image that a pool could specify instead of its own.
pub(super) fn list_alternatives<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
    image: usize,
) -> Alternatives<'a> {
    let mut alternatives = Alternatives::default();
    let Some(catalog) = view.catalog() else {
        return alternatives;
    };
    let name = *catalog.profile().machine_images[image].name;
    let admitted = catalog.compatible_versions(&view.judged.shoot, worker, image);
    let versions = admitted.into_iter().filter_map(|version| catalog.version(name, version));
    let versions = versions.filter(|index| can_update_to(view, worker, catalog.version_at(*index)));
    let machine = catalog.find_machine(*worker.machine_type);
    let requested = worker.image.and_then(|image| *image.version).unwrap_or_default();
    view.with_flavor_map(|map| {
        for found in map.rank_replacements(machine, versions.collect(), requested, catalog.now) {
            let version = *catalog.version_at(found.version).version.version();
            if !runs(view, map, worker, found.version) {
                alternatives.failing.push(version);
            } else if found.is_other_variant {
                alternatives.other_variants.push(version);
            } else {
                alternatives.running.push(version);
            }
        }
    });
    alternatives
}

/// Whether a pool gets working machines from a version. Whatever affects all versions alike is
/// left to other rules: the pool's disks, an unknown machine type and a missing `providerConfig`.
pub(super) fn runs<'a>(
    view: &ShootView<'a>,
    map: &FlavorMap<'_, 'a>,
    worker: &Worker<'a>,
    version: usize,
) -> bool {
    let Some(machine) =
        view.catalog().and_then(|catalog| catalog.find_machine(*worker.machine_type))
    else {
        return true;
    };
    let pool = PoolPlacement::for_worker(&view.judged.shoot, worker);
    match map.answer_for_placement(pool, machine, version) {
        Answer::NoImage(_) => view.lacks_provider_config(),
        answer => answer == Answer::Runs,
    }
}

/// Whether a version is open to a pool that already exists and is updated in place.
fn can_update_to(
    view: &ShootView<'_>,
    worker: &Worker<'_>,
    target: &IndexedImageVersion<'_, '_>,
) -> bool {
    let old = view.judged.old.as_ref().and_then(|old| old.worker(*worker.name));
    let Some(current) = old.and_then(|old| *old.image?.version) else {
        return true;
    };
    if !worker.is_in_place() {
        return true;
    }
    let name = *target.version.version();
    let updates = target.version.in_place_updates.as_ref();
    let minimum = updates.and_then(|updates| *updates.min_version_for_update);
    let is_at_most = |low, high| cmp_normalised(low, Operator::LessEqual, high) == Some(true);
    name == current
        || is_at_most(current, name) && minimum.is_some_and(|minimum| is_at_most(minimum, current))
}

/// Names the version of a pool's image that best replaces one that does not run.
pub(super) fn describe_nearest_running<'a>(
    view: &ShootView<'a>,
    worker: &Worker<'a>,
) -> Option<String> {
    let catalog = view.catalog()?;
    if view.lacks_provider_config() {
        return None;
    }
    // Without the machine type, no version is known to run.
    catalog.find_machine(*worker.machine_type)?;
    let alternatives = list_alternatives(view, worker, catalog.image(*worker.image?.name)?);
    let nearest = match alternatives.running.first() {
        Some(version) => messages::quoted(version),
        None => {
            format!("{}, {OTHER_VARIANT}", messages::quoted(alternatives.other_variants.first()?))
        }
    };
    Some(format!("the nearest version that runs is {nearest}"))
}

/// Returns the `match` that lists the images for the rejected pool.
pub(super) fn advise_match(view: &ErrorView<'_>) -> Option<Advice> {
    let ProfileLookup::Known(profile, _) = view.profile else { return None };
    let command = messages::advise_for_profile(&view.settings.call, "match", profile.item);
    let command = command.option("machine-type", *view.pool()?.machine_type);
    Some(command.option("region", *view.judged.shoot.region))
}

/// Lists the nearest versions of an image that the rejected pool could use, or returns `fallback`.
pub(super) fn describe_compatible_versions(
    view: &ErrorView<'_>,
    image: usize,
    fallback: &str,
) -> String {
    const MAX_LISTED: usize = 6;
    let alternatives = view.pool().map(|worker| list_alternatives(view, worker, image));
    let Alternatives { running, other_variants, failing } = alternatives.unwrap_or_default();
    let list = |mut versions: Vec<&str>| {
        versions.truncate(MAX_LISTED);
        versions.stable_sort_by(|left, right| Version::parse(right).cmp(&Version::parse(left)));
        messages::quoted_list(versions)
    };
    if !running.is_empty() {
        format!("compatible versions: {}", list(running))
    } else if !other_variants.is_empty() {
        format!(
            "only other variants are compatible, which are built for other hardware: {}",
            list(other_variants)
        )
    } else if let Some(others) = list_running_images(view, image) {
        format!("no version of the image runs in this pool; these images do: {others}")
    } else if !failing.is_empty() {
        let details = advise_match(view).map(|command| format!(" (see {command})"));
        format!(
            "no compatible version of the image runs: choose a different image or machine type{}",
            details.unwrap_or_default()
        )
    } else {
        fallback.to_owned()
    }
}

/// Lists the images other than `rejected` of which a version runs in the pool.
fn list_running_images(view: &ErrorView<'_>, rejected: usize) -> Option<String> {
    const MAX_LISTED: usize = 3;
    let worker = view.pool()?;
    let images = view.catalog()?.profile().machine_images.iter().enumerate();
    let running = images.filter(|(index, _)| *index != rejected).filter_map(|(index, image)| {
        let version = *list_alternatives(view, worker, index).running.first()?;
        Some(messages::quoted(&format!("{} {version}", *image.name)))
    });
    let running: Vec<String> = running.take(MAX_LISTED).collect();
    (!running.is_empty()).then(|| running.join(", "))
}
