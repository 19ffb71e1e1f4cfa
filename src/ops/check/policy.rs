//! Applies the `check` section of the configuration file to risks.

use serde_json::{Map, Value};

use crate::analysis::impact::AffectedPool;
use crate::base::config::file::{AcceptedRisk, CheckPolicy};
use crate::base::model::object::qualified_name;
use crate::base::model::time::Time;
use crate::base::yaml;
use crate::ops::risk::{Risk, RiskKind};

const SECONDS_PER_DAY: i64 = 86_400;

/// What the policy decides about a risk.
#[derive(Debug, PartialEq, Eq)]
pub enum RiskDecision<'p> {
    Fails,
    /// A forced upgrade that is announced early enough.
    HasNotice,
    /// The risk is not listed in `fail-on`.
    NotEnforced,
    /// Every affected Shoot is covered by `accept`, for these reasons.
    Accepted(Vec<&'p str>),
}

/// The policy as it applies to one landscape at one time.
#[derive(Clone, Copy)]
pub struct LandscapePolicy<'p> {
    pub policy: &'p CheckPolicy,
    pub landscape: Option<&'p str>,
    pub now: Time,
}

impl<'p> LandscapePolicy<'p> {
    pub fn decide(self, risk: Risk, pools: &[AffectedPool<'_>]) -> RiskDecision<'p> {
        let notice = i64::from(self.policy.forced_upgrade_days) * SECONDS_PER_DAY;
        if risk.kind == RiskKind::ForcedUpgrade
            && !risk.occurs_by(Time::from_unix(self.now.unix() + notice))
        {
            return RiskDecision::HasNotice;
        }
        if !self.policy.fail_on.contains(&risk.kind.code()) {
            return RiskDecision::NotEnforced;
        }
        let mut reasons = Vec::new();
        for pool in pools {
            let shoot = qualified_name(pool.namespace, pool.shoot);
            match self
                .policy
                .accept
                .iter()
                .find(|entry| self.accepts(entry, risk.kind, &shoot))
            {
                None => return RiskDecision::Fails,
                Some(entry) if reasons.contains(&entry.reason.as_str()) => {}
                Some(entry) => reasons.push(entry.reason.as_str()),
            }
        }
        RiskDecision::Accepted(reasons)
    }

    fn accepts(self, entry: &AcceptedRisk, kind: RiskKind, shoot: &str) -> bool {
        entry.risk == kind.code()
            && entry
                .landscape
                .as_deref()
                .is_none_or(|name| self.landscape == Some(name))
            && entry
                .until
                .is_none_or(|until| self.now.day() <= until.day())
            && entry
                .shoots
                .as_ref()
                .is_none_or(|patterns| patterns.iter().any(|pattern| pattern.matches(shoot)))
    }
}

/// Describes how two revisions of the configuration file differ. Every setting can weaken the check.
pub fn describe_config_changes(old: &str, new: &str) -> Vec<String> {
    let parse = |text| {
        let documents = yaml::read(text);
        documents
            .first()
            .and_then(|document| Some(document.tree.to_json(document.tree.root()?)))
            .unwrap_or_default()
    };
    let mut changes = Vec::new();
    compare_settings("", &parse(old), &parse(new), &mut changes);
    changes
}

fn compare_settings(path: &str, old: &Value, new: &Value, changes: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let [old_keys, new_keys] =
                [old, new].map(|value| value.as_object().into_iter().flat_map(Map::keys));
            for key in old_keys.chain(new_keys.filter(|key| old.get(key).is_none())) {
                compare_settings(
                    format!("{path}.{key}").trim_start_matches('.'),
                    &old[key],
                    &new[key],
                    changes,
                );
            }
        }
        (Value::Array(old), Value::Array(new)) if path == "landscapes" => {
            let [old, new] = [old, new].map(|landscapes| {
                let by_name = |landscape: &Value| {
                    (
                        landscape["name"].to_string().replace('"', ""),
                        landscape.clone(),
                    )
                };
                Value::Object(landscapes.iter().map(by_name).collect())
            });
            compare_settings(path, &old, &new, changes);
        }
        (Value::Array(old), Value::Array(new)) => {
            let count = changes.len();
            for (verb, items, others) in [("removed", old, new), ("added", new, old)] {
                changes.extend(
                    items
                        .iter()
                        .filter(|item| !others.contains(item))
                        .map(|item| format!("`{path}`: {verb} {item}")),
                );
            }
            if changes.len() == count {
                changes.push(format!("`{path}`: reordered"));
            }
        }
        // An unquoted 1.140 is a number, which would be printed as 1.14.
        _ if path.ends_with("gardener-version") && (old.is_number() || new.is_number()) => {
            let [old, new] = [old, new].map(|value| {
                value
                    .as_f64()
                    .map_or_else(|| value.clone(), |number| format!("{number:.3}").into())
            });
            compare_settings(path, &old, &new, changes);
        }
        (Value::Null, _) => changes.push(format!("`{path}`: set to {new}")),
        (_, Value::Null) => changes.push(format!("`{path}`: removed (was {old})")),
        _ => changes.push(format!("`{path}`: changed from {old} to {new}")),
    }
}

#[cfg(test)]
mod tests {
    use crate::base::config::file::RISK_NAMES;
    use crate::ops::risk::RiskKind;

    #[test]
    fn the_policy_can_name_every_risk() {
        let codes: Vec<&str> = RiskKind::ALL.iter().map(RiskKind::code).collect();
        assert_eq!(codes, RISK_NAMES);
    }
}
