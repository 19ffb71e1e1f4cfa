//! Lists the objects whose references block a profile update.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::uses::in_use::{ConflictingChange, UsageConflict};
use cpcap_base::model::natural::natural_all;
use cpcap_base::sort::StableSort as _;

use crate::rules::{FindingBuilder, messages};

/// Maximum number of objects listed.
const SHOWN: usize = 5;

/// Groups references by entry, each group sorted by kind and name. All values of a capability form
/// one group.
pub(super) fn group_by_entry<'g, 'a>(
    conflicts: &'g [UsageConflict<'a>],
) -> Vec<Vec<&'g UsageConflict<'a>>> {
    let mut groups: BTreeMap<ConflictingChange<'a>, Vec<&UsageConflict<'a>>> = BTreeMap::new();
    for conflict in conflicts {
        let key = match &conflict.what {
            ConflictingChange::Capability { name, .. } => {
                ConflictingChange::Capability { name, values: Vec::new() }
            }
            ConflictingChange::Limit { limit, .. } => {
                ConflictingChange::Limit { limit: *limit, nodes: 0 }
            }
            other => other.clone(),
        };
        groups.entry(key).or_default().push(conflict);
    }
    for users in groups.values_mut() {
        users.stable_sort_by(|a, b| compare_names(a.user, b.user));
    }
    groups.into_values().collect()
}

/// Whether the references come from more than one object.
pub(super) fn has_several_objects(users: &[&UsageConflict<'_>]) -> bool {
    users.array_windows().any(|[first, second]| !first.user.is_same_object(second.user))
}

/// `Shoot garden-x/a (pools blue, green) and NamespacedCloudProfile garden-x/b`
pub(super) fn format_users(users: &[&UsageConflict<'_>]) -> String {
    let objects: Vec<&[&UsageConflict<'_>]> =
        users.chunk_by(|a, b| a.user.is_same_object(b.user)).collect();
    let ambiguous_names = messages::names_in_several_files(
        users.iter().map(|user| (messages::describe_object(user.user), user.user.file)),
    );
    let format_object = |object: &&[&UsageConflict<'_>]| {
        let pools: Vec<&str> = object.iter().filter_map(|user| user.pool).collect();
        let mut name = messages::describe_object(object[0].user);
        if ambiguous_names.contains(&name) {
            name += &format!(" in {}", object[0].user.source.name());
        }
        let noun = if pools.len() == 1 { "pool" } else { "pools" };
        let pools = messages::truncate_list(pools, SHOWN, "").join(", ");
        if pools.is_empty() { name } else { format!("{name} ({noun} {pools})") }
    };
    messages::join_with_and(&messages::truncate_list(objects.iter().map(format_object), SHOWN, ""))
}

fn compare_names(a: &DecodedObject<'_>, b: &DecodedObject<'_>) -> Ordering {
    let meta_a = &a.object.meta;
    let meta_b = &b.object.meta;
    let kinds = a.object.kind.as_str().cmp(b.object.kind.as_str());
    let names = kinds.then_with(|| {
        natural_all([*meta_a.namespace, *meta_a.name], [*meta_b.namespace, *meta_b.name])
    });
    names.then_with(|| (a.file, a.document.index).cmp(&(b.file, b.document.index)))
}

/// Labels the first few references, and counts the rest.
pub(super) fn label_references(
    mut report: FindingBuilder,
    users: &[&UsageConflict<'_>],
    text: &str,
) -> FindingBuilder {
    let omitted = users.len().saturating_sub(SHOWN);
    for (index, user) in users.iter().take(SHOWN).enumerate() {
        let suffix = if index + 1 == SHOWN && omitted > 0 {
            format!(", and in {}", messages::pluralize(omitted, "more place"))
        } else {
            String::new()
        };
        let stored = match (&user.what, user.written) {
            (
                ConflictingChange::KubernetesVersion(version)
                | ConflictingChange::ImageVersion { version, .. },
                Some(written),
            ) => {
                format!(
                    ": {} resolves to {} in the old profile",
                    messages::quoted(written),
                    messages::quoted(version)
                )
            }
            _ => String::new(),
        };
        report = report.also_in_object(user.user, user.used_at, format!("{text}{stored}{suffix}"));
    }
    report
}
