//! Proposes the items of `check.accept` with which a change passes.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::config::risk::RiskKind;
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::time::{SECONDS_PER_DAY, Time};
use cpcap_base::sanitize::escape_line;
use cpcap_compare::verdict::{AssessedItem, Assessment, ItemContent, LandscapePolicy};

/// Stands for the reason, if the command does not know the purpose of the change.
pub(crate) const UNKNOWN_REASON: &str = "TEXT";

/// How long a proposed item is valid: enough to merge the change.
const ACCEPT_DAYS: i64 = 30;
/// Above this number, a proposed item names namespaces instead of Shoots.
const MAX_ACCEPTED_NAMES: usize = 20;

/// Returns YAML flow maps that accept all failing risks.
pub(crate) fn propose_acceptances(assessment: &Assessment<'_>, reason: &str) -> Vec<String> {
    let mut shoots: BTreeMap<RiskKind, BTreeSet<(&str, &str)>> = BTreeMap::new();
    for item in assessment.items.iter().filter(|item| item.fails) {
        let (kind, pools) = match &item.content {
            ItemContent::Risk(risk) if !risk.pools.is_empty() => (risk.kind, &risk.pools),
            ItemContent::NodeRisk(node) => (node.risk.kind(), &node.pools),
            _ => continue,
        };
        let names = pools.iter().map(|pool| (pool.namespace, pool.shoot));
        shoots.entry(kind).or_default().extend(names);
    }
    let policy = assessment.policy;
    let for_shoots = shoots.into_iter().map(|(kind, shoots)| {
        let scope = format_patterns(&shoots).map(|list| format!("shoots: [{list}]"));
        format_acceptance(policy, kind, scope, reason)
    });
    for_shoots.chain(propose_entry_acceptances(policy, &assessment.items, reason)).collect()
}

/// Like [`propose_acceptances`], for the risks among `items` whose Shoots are not in the input.
pub(crate) fn propose_entry_acceptances<'i, 'a: 'i>(
    policy: LandscapePolicy<'_>,
    items: impl IntoIterator<Item = &'i AssessedItem<'a>>,
    reason: &str,
) -> Vec<String> {
    let mut entries: BTreeMap<RiskKind, BTreeSet<String>> = BTreeMap::new();
    for item in items.into_iter().filter(|item| item.fails) {
        if let ItemContent::Risk(risk) = &item.content {
            for path in risk.list_entry_paths() {
                let pattern = format_scalar(&glob::Pattern::escape(&path));
                entries.entry(risk.kind).or_default().insert(pattern);
            }
        }
    }
    let acceptances = entries.into_iter().map(|(kind, patterns)| {
        let scope = format!("entries: [{}]", Vec::from_iter(patterns).join(", "));
        format_acceptance(policy, kind, Some(scope), reason)
    });
    acceptances.collect()
}

fn format_acceptance(
    policy: LandscapePolicy<'_>,
    kind: RiskKind,
    scope: Option<String>,
    reason: &str,
) -> String {
    let until = Time::from_unix(policy.now.unix().saturating_add(ACCEPT_DAYS * SECONDS_PER_DAY));
    let mut fields = vec![format!("risk: {}", kind.code())];
    fields.extend(policy.landscape.map(|name| format!("landscape: {}", format_scalar(name))));
    fields.extend(scope);
    fields.push(format!("until: {}", until.date()));
    fields.push(format!("reason: {}", format_scalar(reason)));
    format!("{{{}}}", fields.join(", "))
}

/// Lists the Shoots, or else their namespaces. Returns `None` if even those are too many.
fn format_patterns(shoots: &BTreeSet<(&str, &str)>) -> Option<String> {
    let is_short = shoots.len() <= MAX_ACCEPTED_NAMES;
    let patterns: BTreeSet<String> = shoots
        .iter()
        .map(|(namespace, name)| qualified_name(namespace, if is_short { name } else { "*" }))
        .map(|pattern| format_scalar(&pattern))
        .collect();
    (patterns.len() <= MAX_ACCEPTED_NAMES).then(|| Vec::from_iter(patterns).join(", "))
}

/// Formats a string for a YAML flow collection.
fn format_scalar(text: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || " ./-*".contains(c);
    if text.starts_with(|c: char| c.is_ascii_alphabetic()) && text.chars().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", escape_line(text).replace('\'', "''"))
}
