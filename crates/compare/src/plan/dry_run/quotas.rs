//! Finds the quotas that several Shoots of a change draw on. Each may fit alone, but not together.

use cpcap_analysis::messages::join_truncated;
use cpcap_analysis::neighbors::object::{InputObject, SHOOT};
use cpcap_analysis::neighbors::references::{ReferenceTarget, ShootReference};
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::object::qualified_name;
use serde_json::Value as Json;

use super::edits::{ObjectEdit, to_json};
use super::stored::StoredObjects;

pub(super) const QUOTA: &str = "Quota";
pub(super) const RESOURCE_QUOTA: &str = "ResourceQuota";
/// The key under which a ResourceQuota limits the number of Shoots.
const SHOOT_COUNT: &str = "count/shoots.core.gardener.cloud";
const MAX_NAMES: usize = 3;

pub(super) struct Quotas<'q, 'a> {
    edits: &'q [ObjectEdit<'a>],
    stored: &'q StoredObjects<'q>,
    /// The changed Shoots that may need more resources than they have.
    growing: Vec<&'q ObjectEdit<'a>>,
}

impl<'q, 'a> Quotas<'q, 'a> {
    pub(super) fn new(edits: &'q [ObjectEdit<'a>], stored: &'q StoredObjects<'q>) -> Self {
        Self { edits, stored, growing: edits.iter().filter(|edit| may_grow(edit)).collect() }
    }

    /// Lists the qualified names of the Quotas in a Shoot's binding.
    pub(super) fn list_for(&self, shoot: InputObject<'_>) -> Result<Vec<String>, String> {
        let mut names = Vec::new();
        for reference in [ShootReference::CREDENTIALS_BINDING, ShootReference::SECRET_BINDING] {
            let Some(ReferenceTarget { kind, name, .. }) = reference.list_targets(shoot).pop()
            else {
                continue;
            };
            let edited = self.edits.iter().map(|edit| edit.object).find(|object| {
                object.kind == kind && object.namespace == shoot.namespace && object.name == name
            });
            let binding = match edited {
                Some(binding) => Some(to_json(binding)),
                None => self.stored.find_binding(kind, shoot.namespace, name)?,
            };
            for quota in binding.unwrap_or_default()["quotas"].as_array().into_iter().flatten() {
                let namespace = quota["namespace"].as_str().unwrap_or(shoot.namespace);
                names.push(qualified_name(namespace, quota["name"].as_str().unwrap_or_default()));
            }
        }
        Ok(names)
    }

    /// Explains why a successful dry run does not show that a Shoot fits its quotas.
    pub(super) fn describe_sharing(&self, edit: &ObjectEdit<'a>) -> Option<String> {
        if self.growing.len() < 2 || !may_grow(edit) {
            return None;
        }
        let sharing = self
            .describe_shared_quota(edit.object)
            .transpose()
            .or_else(|| self.describe_shoot_limit(edit).transpose())?;
        Some(sharing.unwrap_or_else(|error| {
            format!(
                "it may share a quota with other changed Shoots. Reading the quotas failed: {error}"
            )
        }))
    }

    fn describe_shared_quota(&self, shoot: InputObject<'_>) -> Result<Option<String>, String> {
        for quota in self.list_for(shoot)? {
            let others: Vec<String> = self
                .growing
                .iter()
                .map(|other| other.object)
                .filter(|other| other.id() != shoot.id())
                .filter(|other| self.list_for(*other).is_ok_and(|names| names.contains(&quota)))
                .map(InputObject::qualified)
                .collect();
            if !others.is_empty() {
                let others = join_truncated(&others, MAX_NAMES - 1, MAX_NAMES);
                return Ok(Some(format!("together with {others} it may exceed Quota {quota}")));
            }
        }
        Ok(None)
    }

    fn describe_shoot_limit(&self, edit: &ObjectEdit<'a>) -> Result<Option<String>, String> {
        let namespace = edit.object.namespace;
        let is_created = |shoot: &ObjectEdit<'a>| {
            shoot.object.namespace == namespace && find_stored(shoot).is_none()
        };
        let created = self.growing.iter().filter(|shoot| is_created(shoot)).count();
        if created < 2 || !is_created(edit) {
            return Ok(None);
        }
        let read_count = |counts: &Json| counts[SHOOT_COUNT].as_str()?.parse::<usize>().ok();
        let may_be_exceeded = |quota: &&Json| {
            let limits = &quota["spec"]["hard"];
            let counts = read_count(limits).zip(read_count(&quota["status"]["used"]));
            limits.get(SHOOT_COUNT).is_some()
                && counts.is_none_or(|(limit, used)| limit.saturating_sub(used) < created)
        };
        let quotas = self.stored.list("resourcequotas", namespace)?;
        Ok(quotas.iter().find(may_be_exceeded).map(|quota| {
            let name = quota["metadata"]["name"].as_str().unwrap_or_default();
            format!("{created} new Shoots may exceed ResourceQuota {namespace}/{name}")
        }))
    }
}

fn find_stored<'a>(edit: &ObjectEdit<'a>) -> Option<InputObject<'a>> {
    edit.simulated?.stored.map(InputObject::from)
}

fn may_grow(edit: &ObjectEdit<'_>) -> bool {
    let shoot = edit.object;
    if shoot.kind != SHOOT || edit.is_removed || shoot.namespace.is_empty() {
        return false;
    }
    let Some(stored) = find_stored(edit) else {
        return true;
    };
    // The addon needs a load balancer.
    let has_ingress = |shoot: InputObject<'_>| {
        *shoot.get("spec.addons.nginxIngress.enabled").boolean() == Some(true)
    };
    let stored_pools = list_pools(stored);
    let is_covered = |pool| stored_pools.iter().any(|stored| covers_pool(*stored, pool));
    has_ingress(shoot) && !has_ingress(stored) || !list_pools(shoot).into_iter().all(is_covered)
}

fn list_pools(shoot: InputObject<'_>) -> Vec<Cursor<'_>> {
    shoot.get("spec.provider.workers").list(|pool| pool).value
}

/// Whether a pool needs no more resources than a stored one of its name.
fn covers_pool(stored: Cursor<'_>, pool: Cursor<'_>) -> bool {
    stored.field("name").same_as(pool.field("name"))
        && stored.field("machine").field("type").same_as(pool.field("machine").field("type"))
        && stored.field("volume").same_as(pool.field("volume"))
        && *pool.field("maximum").integer() <= *stored.field("maximum").integer()
}
