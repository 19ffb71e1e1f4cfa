//! A Quota counts the storage of each pool by its class, whichever limits it sets.

use super::context::ValidationContext;
use super::field::ShootField;
use super::violation::ViolationKind::Conflict;
use crate::shoot::ProfileCatalog;

const COUNTED_CLASSES: [&str; 2] = ["standard", "premium"];

/// The values of a pool whose change makes the API server count the Shoot again.
const COUNTED_FIELDS: [&str; 4] = ["name", "machine.type", "maximum", "volume"];

pub(super) fn validate_countable_pools(context: &ValidationContext<'_, '_>) {
    let (Some(quota), Some(catalog)) = (context.environment.quota, context.profile) else {
        return;
    };
    let is_unchanged = |pool: ShootField<'_>| {
        let mut previous = context.old.iter().flat_map(|old| old.workers.items());
        previous.any(|old| COUNTED_FIELDS.iter().all(|name| !pool.get(name).differs(old.get(name))))
    };
    if context.request.is_stored || context.new.workers.items().all(is_unchanged) {
        return;
    }
    for pool in context.new.workers.items() {
        context.collector.isolate(|| {
            if let Some((field, problem)) = find_obstacle(pool, catalog) {
                let name = pool.get("name").text();
                field
                    .flag(Conflict, format!("{problem}, so the Quota `{quota}` of the binding cannot count pool `{name}`"))
                    .help("choose a `volume` or a machine type whose storage has the class `standard` or `premium`");
            }
        });
    }
}

fn find_obstacle<'a>(
    pool: ShootField<'a>,
    catalog: &ProfileCatalog<'_>,
) -> Option<(ShootField<'a>, String)> {
    let machine = catalog.find_machine(pool.get("machine.type").text())?.machine_type;
    let volume = pool.get("volume");
    match &machine.storage {
        Some(storage) if storage.has_size || volume.is_set() => {
            let problem = "names a type whose `storage.class` is neither `standard` nor `premium`";
            (!COUNTED_CLASSES.contains(&storage.class))
                .then(|| (pool.get("machine.type"), problem.to_owned()))
        }
        _ if !volume.is_set() => {
            Some((volume, "is missing, and the machine type has no `storage.size`".to_owned()))
        }
        _ if !volume.has("type") => Some((volume, "has no `type`".to_owned())),
        _ => {
            let class = *catalog.volume_type(volume.get("type").text())?.class;
            let problem = format!("has the class `{class}`");
            (!COUNTED_CLASSES.contains(&class)).then(|| (volume.get("type"), problem))
        }
    }
}
