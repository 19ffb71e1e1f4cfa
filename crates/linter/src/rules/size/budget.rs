//! Estimates how many image versions still fit into a large profile, and what cleaning up frees.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::pluralize;
use cpcap_analysis::uses::{EntryKey, EntryKind, ProfileUses};
use cpcap_base::finding::Finding;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::yaml::{NodeId, NodeValue};
use cpcap_gardener::apply::defaults_size;

use super::measure::{ByteSize, LIMIT};
use super::{near_limit, too_large};

/// Adds the size budget to the help of size findings. This needs all Shoots, which the rules
/// themselves do not see.
pub(crate) fn add_size_budgets(findings: &mut [Finding], snapshot: &Snapshot<'_>, now: Time) {
    let mut uses = None;
    let rules = [near_limit::RULE.name, too_large::RULE.name];
    for finding in findings.iter_mut().filter(|finding| rules.contains(&finding.rule)) {
        let uses = uses.get_or_insert_with(|| snapshot.uses(now));
        let profile = uses.profiles.iter().find(|profile| {
            let item = profile.item;
            item.file == finding.place.file
                && item
                    .document
                    .tree
                    .span(item.object.node)
                    .range()
                    .contains(&finding.place.span.range().start)
        });
        let size = finding.value.as_ref().and_then(|value| value.parse().ok());
        if let Some(budget) =
            profile.zip(size).and_then(|(profile, size)| describe_budget(profile, size, now))
        {
            finding.help = Some(format!(
                "{budget}. To keep a profile small, {}",
                finding.help.as_deref().unwrap_or_default()
            ));
        }
    }
}

fn describe_budget(profile: &ProfileUses<'_>, size: u64, now: Time) -> Option<String> {
    let item = profile.item;
    let spec = item.body.profile()?;
    if !item.is_decoded() {
        return None;
    }
    let sizes = image_version_sizes(item)?;
    let mut removable = 0;
    let mut freed = 0;
    let mut tally = |kind, image, version: &ExpirableVersion<'_>, bytes: u64| {
        let is_unused = || {
            profile.listed(EntryKey { what: kind, image, name: *version.version }).is_some_and(
                |entry| {
                    entry.users.is_empty()
                        && !entry.may_be_used
                        && !entry.may_be_used_by_child
                        && !entry.is_hidden
                },
            )
        };
        if version.classification_at(now) == Classification::Expired && is_unused() {
            removable += 1;
            freed += bytes;
        }
    };
    for version in spec.kubernetes_versions.iter() {
        tally(
            EntryKind::KubernetesVersion,
            "",
            version,
            version.node.map_or(0, |node| item.size_of(node) + 1),
        );
    }
    // Each version also causes an equal share of the bytes that defaulting adds to the images.
    let mut without_images = spec.clone();
    without_images.machine_images.value.clear();
    let [all, others] =
        [spec, &without_images].map(|spec| defaults_size(spec, item.object.kind.namespaced()));
    let defaults = all.saturating_sub(others).checked_div(sizes.len() as u64)?;
    let mut largest = None;
    for image in spec.machine_images.iter() {
        let bytes = |version| sizes.get(&(*image.name, version)).copied().unwrap_or(0);
        for version in image.versions.iter() {
            tally(
                EntryKind::ImageVersion,
                *image.name,
                &version.expirable,
                bytes(*version.version()),
            );
        }
        let latest = image.versions.iter().max_by_key(|version| Version::parse(*version.version()));
        largest = largest.max(latest.map(|version| {
            (bytes(*version.version()) + defaults, *image.name, *version.version())
        }));
    }
    let (version_size, image, version) = largest?;
    let capacity = match LIMIT.saturating_sub(size).checked_div(version_size)? {
        0 => "no more image versions".to_owned(),
        1 => "1 more image version".to_owned(),
        number => format!("about {number} more image versions"),
    };
    let cleanup = match (removable, profile.shoots.is_empty()) {
        (0, _) => "There are no expired, unused versions to remove".to_owned(),
        (_, true) => format!(
            "Removing {} would free up to {} (pass the Shoots to see which are unused)",
            pluralize(removable, "expired version"),
            ByteSize(freed)
        ),
        (_, false) => format!(
            "Removing {} would free about {}",
            pluralize(removable, "expired, unused version"),
            ByteSize(freed)
        ),
    };
    if size > LIMIT {
        let excess = ByteSize(size - LIMIT);
        return Some(format!("reduce the size by {excess}. {cleanup}"));
    }
    Some(format!(
        "there is space for {capacity} the size of {image} {version} ({}). {cleanup}",
        ByteSize(version_size)
    ))
}

/// Sums the bytes of each image version in `spec` and `providerConfig`.
fn image_version_sizes<'a>(
    item: &'a DecodedObject<'a>,
) -> Option<HashMap<(&'a str, &'a str), u64>> {
    let tree = &item.document.tree;
    let list = |map: NodeId, name: &str| {
        tree.get(map, name).map_or(&[][..], |entry| tree.items(entry.value))
    };
    let string =
        |map: NodeId, name: &str| match tree.get(map, name).map(|entry| tree.value(entry.value)) {
            Some(NodeValue::String(text)) => text,
            _ => "",
        };
    let spec = tree.get(item.object.node, "spec")?.value;
    let mut parents = vec![spec];
    if let Some(config) = tree.get(spec, "providerConfig") {
        parents.push(config.value);
        parents.extend(list(config.value, "regions"));
    }
    let mut sizes = HashMap::new();
    for &image in parents.into_iter().flat_map(|parent| list(parent, "machineImages")) {
        for &version in list(image, "versions") {
            *sizes.entry((string(image, "name"), string(version, "version"))).or_default() +=
                item.size_of(version) + 1;
        }
    }
    Some(sizes)
}
