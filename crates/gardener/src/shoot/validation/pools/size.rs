//! The number of nodes in a pool: its limits, its rollout budget, and room for system components.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::ErrorType::{Forbidden, Invalid};
use cpcap_base::model::cursor::IntOrString;
use cpcap_base::model::shoot::UpdateStrategy;

use super::{Pool, quote};
use crate::shoot::validation::context::ShootSections;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::table::FieldRequirement::Number;
use crate::shoot::validation::table::ValueBounds::AtLeast;
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::{
    NodeCount, RolloutBudget, SystemComponents,
};

const NODE_COUNTS: &[CheckRow] =
    &[row(&["minimum", "maximum"], Number(AtLeast("0"))).kind(NodeCount)];

pub(super) fn validate_node_counts(pool: Pool<'_>) {
    let least = pool.defaulted.minimum.unwrap_or(0);
    if (0..=pool.defaulted.maximum.unwrap_or(0)).contains(&least) {
        return;
    }
    check_rows(pool.field, NODE_COUNTS);
    let minimum = pool.get("minimum");
    let maximum = pool.get("maximum");
    if maximum.integer().unwrap_or(0) < minimum.integer().unwrap_or(0) {
        let message =
            format!("the `maximum` of {} is below its `minimum` of {least}", pool.describe());
        maximum
            .reject(NodeCount, Forbidden, message)
            .help(format!("raise `maximum` to {least} or more, or lower `minimum`"))
            .related(minimum, "the minimum");
    }
}

pub(super) fn validate_budgets(pool: Pool<'_>) {
    let worker = pool.defaulted;
    let is_manual = worker.strategy() == Some(UpdateStrategy::ManualInPlace);
    let reject = |name, message, help| {
        pool.field
            .collector
            .isolate(|| pool.get(name).reject(RolloutBudget, Invalid, message).help(help));
    };
    for (name, budget) in
        [("maxSurge", worker.max_surge), ("maxUnavailable", worker.max_unavailable)]
    {
        let Some(value) = *budget else { continue };
        if !is_well_formed(value) {
            let message = format!(
                "`{name}` of {} is neither a number of nodes nor a percentage",
                pool.describe()
            );
            reject(name, message, "use a non-negative number or percentage, such as `1` or `10%`");
        }
        if name == "maxUnavailable" && parse_percentage(value).is_some_and(|percent| percent > 100)
        {
            reject(
                name,
                format!("`{name}` of {} exceeds 100%", pool.describe()),
                "write at most `100%`",
            );
        }
        if is_manual {
            let message =
                format!("{} is updated manually, so `{name}` is not allowed", pool.describe());
            reject(
                name,
                message,
                "remove `maxSurge` and `maxUnavailable`, or use `AutoInPlaceUpdate`",
            );
        }
    }
    if !is_manual && is_zero(*worker.max_surge) && is_zero(*worker.max_unavailable) {
        // The defaults of both depend on the strategy.
        pool.get("maxSurge").read();
        pool.get("updateStrategy").read();
        let message = format!(
            "`maxSurge` and `maxUnavailable` of {} are both zero, so no node could ever be replaced",
            pool.describe()
        );
        let help = "set at least one of them to 1 or more; rolling updates default to `maxSurge: 1` and \
                    `maxUnavailable: 0`";
        reject("maxUnavailable", message, help);
    }
}

fn is_well_formed(value: IntOrString<'_>) -> bool {
    match value {
        IntOrString::Int(number) => number >= 0,
        IntOrString::String(text) => digits_before_percent(text).is_some(),
    }
}

/// The digits of `N%`.
fn digits_before_percent(text: &str) -> Option<&str> {
    text.strip_suffix('%')
        .filter(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}

fn parse_percentage(value: IntOrString<'_>) -> Option<u64> {
    let IntOrString::String(text) = value else {
        return None;
    };
    // A value that overflows is certainly above 100%.
    digits_before_percent(text).map(|digits| digits.parse().unwrap_or(u64::MAX))
}

fn is_zero(value: Option<IntOrString<'_>>) -> bool {
    match value {
        None => true,
        Some(IntOrString::Int(number)) => number == 0,
        Some(IntOrString::String(text)) => match parse_percentage(IntOrString::String(text)) {
            Some(percent) => percent == 0,
            // The API server parses a numeric string, and treats any other string as zero.
            None => text.parse::<i64>().unwrap_or(0) == 0,
        },
    }
}

pub(in crate::shoot::validation) fn allows_system_components(pool: ShootField<'_>) -> bool {
    pool.find("systemComponents").is_none_or(|components| components.get("allow").is_true())
}

/// Of the pools for system components that have the same zones, one needs a node in each zone.
pub(super) fn validate_system_components(shoot: &ShootSections<'_>) {
    let read_maximum = |pool: Pool<'_>| pool.get("maximum").integer().unwrap_or(0);
    let mut groups: BTreeMap<BTreeSet<&str>, Vec<Pool<'_>>> = BTreeMap::new();
    for (field, defaulted) in shoot.pools() {
        let pool = Pool { field, defaulted };
        if allows_system_components(field) && read_maximum(pool) != 0 {
            groups.entry(pool.get("zones").texts().collect()).or_default().push(pool);
        }
    }
    if groups.is_empty() && !shoot.is_workerless() {
        let message = "no worker pool can run system components such as cluster DNS: each pool \
                       disallows them or has `maximum: 0`";
        shoot.workers.reject(SystemComponents, Forbidden, message.to_owned()).help(
            "set `systemComponents.allow: true` on a pool whose `maximum` is above 0. Note that \
             `systemComponents: {}` means `allow: false`",
        );
    }
    let covers_zones = |pool: &Pool<'_>| {
        i64::try_from(pool.defaulted.zones.len()).is_ok_and(|zones| read_maximum(*pool) >= zones)
    };
    for pools in groups.values().filter(|pools| !pools.iter().any(covers_zones)) {
        let Some(last) = pools.last() else { continue };
        let zones = last.defaulted.zones.len();
        let subject = if pools.len() == 1 {
            format!("{} cannot", last.describe())
        } else {
            let names = Vec::from_iter(pools.iter().map(|pool| quote(*pool.defaulted.name)));
            format!("none of the pools {} can", names.join(", "))
        };
        let message = format!(
            "{subject} have a node in each of the {zones} zones, but system components spread over \
             all zones"
        );
        last.get("maximum").reject(SystemComponents, Forbidden, message).help(format!(
            "raise a pool's `maximum` to at least {zones}, use fewer zones, or allow system \
             components on another pool"
        ));
    }
}
