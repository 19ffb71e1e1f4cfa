//! A Quota limits the lifetime of a Shoot, and counts the storage of each pool by its class.

use cpcap_base::model::time::Time;
use cpcap_base::release::Behavior;

use super::context::{BindingQuota, ValidationContext};
use super::field::ShootField;
use super::violation::ViolationKind::{Conflict, Malformed, OutOfRange};
use crate::shoot::ProfileCatalog;

const EXPIRATION: &str = "shoot.gardener.cloud/expiration-timestamp";
const SECONDS_PER_DAY: i64 = 86_400;

const COUNTED_CLASSES: [&str; 2] = ["standard", "premium"];

/// The values of a pool whose change makes the API server count the Shoot again.
const COUNTED_FIELDS: [&str; 4] = ["name", "machine.type", "maximum", "volume"];

pub(super) fn validate_countable_pools(context: &ValidationContext<'_, '_>) {
    let (Some(BindingQuota { name: quota, .. }), Some(catalog)) =
        (context.environment.quota, context.profile)
    else {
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

pub(super) fn validate_lifetime(context: &ValidationContext<'_, '_>) {
    let Some(BindingQuota { name, lifetime_days: Some(days) }) = context.environment.quota else {
        return;
    };
    let request = &context.request;
    let expiration = context.new.annotations.key(EXPIRATION);
    let is_checked = match &context.old {
        Some(old) => expiration.differs(old.annotations.key(EXPIRATION)) && !context.is_deleting(),
        // The Shoots that an upgrade finds exist already.
        None if request.is_stored || request.deployment.previous_release.is_some() => false,
        None => context.has_behavior(Behavior::LifetimeOfNewShoots),
    };
    let Some(text) = expiration.optional_text().filter(|_| is_checked) else { return };
    let latest =
        Time::from_unix(request.now.unix().saturating_add(days.saturating_mul(SECONDS_PER_DAY)));
    match Time::parse(text) {
        Err(_) => {
            expiration.flag(Malformed, "must be an RFC 3339 time, such as `2030-01-31T00:00:00Z`");
        }
        Ok(time) if time > latest => {
            expiration
                .flag(
                    OutOfRange,
                    format!("is further away than the {days} days that the Quota `{name}` allows"),
                )
                .help(format!("choose a day before {}, or remove the annotation", latest.date()));
        }
        Ok(_) => {}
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
