//! Compares changed Shoots, and lists the changed fields that are not analyzed.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value as Json;

use crate::analysis::impact::{self, Impact, ProfileRevision, ShootRevision};
use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use crate::base::model::object::ObjectKind;
use crate::base::model::time::Time;
use crate::base::ordering::CollectOrdered as _;
use crate::gardener::provider;

/// The profiles that the Shoots of one revision reference.
pub(super) struct OneSide<'m> {
    referred: &'m ShootProfiles<'m>,
    sides: BTreeMap<usize, ProfileRevision<'m>>,
}

impl<'m> OneSide<'m> {
    pub fn new(
        referred: &'m ShootProfiles<'m>,
        matchers: &'m ProfileMatchers<'m, 'm>,
        now: Time,
    ) -> Self {
        let sides = matchers
            .iter()
            .map(|(at, (usable, matcher))| (*at, ProfileRevision::new(usable, matcher, now)))
            .collect();
        Self { referred, sides }
    }

    fn of(&self, item: &'m DecodedObject<'m>) -> ShootRevision<'_, 'm> {
        ShootRevision {
            item,
            profile: self
                .referred
                .of(item)
                .and_then(|(at, _)| self.sides.get(&at)),
        }
    }
}

/// Computes the impacts of a changed Shoot.
pub(super) fn compare<'m>(
    old: &OneSide<'m>,
    new: &OneSide<'m>,
    items: (&'m DecodedObject<'m>, &'m DecodedObject<'m>),
    now: Time,
) -> Vec<Impact<'m>> {
    impact::compare_shoots(old.of(items.0), new.of(items.1), now)
}

/// The fields of a Shoot's `spec` whose effect is analyzed.
const ANALYZED_FIELDS: &[&[&str]] = &[
    &["cloudProfile"],
    &["cloudProfileName"],
    &["region"],
    &["kubernetes", "version"],
    &["kubernetes", "kubelet", "kubeReserved"],
    &["accessRestrictions"],
    &["controlPlane", "zones"],
    &["maintenance", "autoUpdate"],
    &["provider", "type"],
    &["provider", "workers"],
    &["provider", "workersSettings"],
];

/// The worker pool fields whose effect is not analyzed.
const UNANALYZED_POOL_FIELDS: &[&[&str]] = &[
    &["providerConfig"],
    &["controlPlane"],
    &["machine", "image", "providerConfig"],
    &["kubernetes", "kubelet"],
];
/// Some provider extensions validate this field against the profile.
const WORKER_CONFIG: &str = "spec.provider.workers[].providerConfig";
/// The only analyzed kubelet setting of a worker pool.
const RESERVED: &str = "kubeReserved";

/// The changed fields of a Shoot whose effect is not analyzed.
pub(super) fn unanalyzed_shoot_fields(
    old: &DecodedObject<'_>,
    new: &DecodedObject<'_>,
) -> Vec<String> {
    let mut found = Vec::new();
    if new.object.kind == ObjectKind::Shoot {
        let json = |item: &DecodedObject<'_>| item.document.tree.to_json(item.object.node);
        let (old, new) = (json(old), json(new));
        let mut path = Vec::new();
        collect_unanalyzed(old.get("spec"), new.get("spec"), &mut path, &mut found);
        let provider = new.pointer("/spec/provider/type").and_then(Json::as_str);
        if provider
            .and_then(provider::find)
            .is_some_and(|provider| provider.shoots.is_some())
        {
            found.retain(|field| field != WORKER_CONFIG);
        }
    }
    found
}

fn collect_unanalyzed<'j>(
    old: Option<&'j Json>,
    new: Option<&'j Json>,
    path: &mut Vec<&'j str>,
    found: &mut Vec<String>,
) {
    if path == &["provider", "workers"] {
        collect_unanalyzed_in_pools(old, new, found);
        return;
    }
    let is_analyzed = ANALYZED_FIELDS.contains(&path.as_slice());
    if old == new || is_analyzed {
        return;
    }
    if !ANALYZED_FIELDS
        .iter()
        .any(|analyzed| analyzed.starts_with(path))
    {
        found.push(format!("spec.{}", path.join(".")));
        return;
    }
    let fields = |side: Option<&'j Json>| side.and_then(Json::as_object).into_iter().flatten();
    let names: BTreeSet<&'j str> = fields(old)
        .chain(fields(new))
        .map(|(name, _)| name.as_str())
        .collect_ordered();
    for name in names {
        let value_in = |side: Option<&'j Json>| side.and_then(|side| side.get(name));
        path.push(name);
        collect_unanalyzed(value_in(old), value_in(new), path, found);
        path.pop();
    }
}

/// Adds the unanalyzed changes of worker pools, which are matched by name.
fn collect_unanalyzed_in_pools(old: Option<&Json>, new: Option<&Json>, found: &mut Vec<String>) {
    for pool in pools(new) {
        let before = pools(old)
            .iter()
            .find(|before| before.get("name") == pool.get("name"));
        for path in UNANALYZED_POOL_FIELDS {
            let value_in = |pool: &Json| {
                let mut value = path
                    .iter()
                    .try_fold(pool, |value, name| value.get(name))?
                    .clone();
                if let (["kubernetes", ..], Some(fields)) = (path, value.as_object_mut()) {
                    fields.remove(RESERVED);
                }
                let is_set = value.as_object().is_none_or(|fields| !fields.is_empty());
                is_set.then_some(value)
            };
            let field = format!("spec.provider.workers[].{}", path.join("."));
            if before.and_then(value_in) != value_in(pool) && !found.contains(&field) {
                found.push(field);
            }
        }
    }
}

fn pools(side: Option<&Json>) -> &[Json] {
    side.and_then(Json::as_array).map_or(&[], Vec::as_slice)
}
