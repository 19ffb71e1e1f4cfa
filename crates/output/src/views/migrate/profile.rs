//! Describes what a migration does to one profile.

use cpcap_analysis::messages::{join_truncated, pluralize, quoted_short_list};
use cpcap_base::sanitize::escape_line;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::comparison::PairEffect;
use cpcap_gardener::hardware::{Authority, ImageEvidence};
use cpcap_ops::migrate::{
    ArtifactDifference, CapabilityProgress, DifferenceCause, MigrationStep, MigrationVerification,
    PairSummary, ProfileMigration, ProfileProgress, ValueReason,
};

use super::{MAX_LISTED, describe_omitted, suggestions};
use crate::findings::format_counts;

/// How many machine types or versions a reason names without `--expand`.
const MAX_NAMED: usize = 3;

/// What is shown beside a [`ProfileMigration`], and in how much detail.
#[derive(Clone, Copy)]
pub(super) struct ProfileDetails<'d> {
    pub pairs: &'d PairSummary,
    pub progress: &'d ProfileProgress,
    /// Whether to show sizes, redundant fields and whole lists.
    pub expand: bool,
}

pub(super) fn describe_profile(
    migration: &ProfileMigration,
    details: ProfileDetails<'_>,
) -> Vec<String> {
    let changes = &migration.migrated;
    let mut lines = Vec::new();
    if let Some(stage) = &migration.stage {
        let step = |step: &MigrationStep| format!("`{}`", step.name());
        let included: Vec<String> = stage.brought_forward.iter().map(step).collect();
        lines.push(format!("stage: {}", step(&stage.step)));
        if !included.is_empty() {
            lines.push(format!(
                "also includes: {}; otherwise the stage would be rejected or would change \
                 worker images",
                included.join(", ")
            ));
        }
    }
    let Some(proof) = &migration.proof else {
        lines.push(match &migration.stage {
            Some(_) => "nothing changes in this stage".to_owned(),
            None => "nothing is left to migrate".to_owned(),
        });
        suggestions::describe_suggestions(&migration.suggestions, details.expand, &mut lines);
        return lines;
    };
    let definition =
        |(name, values): &(String, Vec<String>)| format!("{name} [{}]", values.join(", "));
    if !changes.vocabulary.is_empty() {
        let definitions: Vec<String> = changes.vocabulary.iter().map(definition).collect();
        lines.push(format!("capabilities: {}", definitions.join("; ")));
    }
    let mut changed = format_counts(&[
        (changes.machine_types, "machine type"),
        (changes.image_versions, "image version"),
    ]);
    match changes.provider_entries {
        0 => {}
        1 => changed.push("1 entry in `providerConfig`".to_owned()),
        entries => changed.push(format!("{entries} entries in `providerConfig`")),
    }
    if !changed.is_empty() {
        lines.push(format!("changed: {}", changed.join(", ")));
    }
    for capability in &details.progress.capabilities {
        lines.extend(describe_progress(capability));
        for (reason, names) in &capability.reasons {
            let limit = if details.expand { names.len() } else { MAX_NAMED };
            let names = join_truncated(names, limit, limit);
            lines.push(format!("  {}: {}", describe_reason(*reason), escape_line(&names)));
        }
    }
    suggestions::describe_suggestions(&migration.suggestions, details.expand, &mut lines);
    let shown = if details.expand { changes.lost.len() } else { MAX_LISTED };
    lines.extend(changes.lost.iter().take(shown).map(|lost| format!("dropped: {lost}")));
    if details.expand {
        lines.extend(changes.optional.iter().map(|fields| format!("optional: {fields}")));
    } else {
        lines.extend(describe_omitted(changes.lost.len()));
    }
    add_pair_counts(proof, details.pairs, &mut lines);
    add_pair_notes(details, &mut lines);
    add_differences(&proof.differences, details.expand, &mut lines);
    add_verification(migration, proof, details, &mut lines);
    lines
}

fn describe_reason(reason: ValueReason) -> &'static str {
    match reason {
        ValueReason::MachineType(Authority::Catalog) => "from the machine catalog",
        ValueReason::MachineType(Authority::Name) => "from the name of the machine type",
        ValueReason::Image(ImageEvidence::Reference) => "from the image reference",
        ValueReason::Image(ImageEvidence::Arm) => "because every arm64 image has this value",
        ValueReason::Image(ImageEvidence::Variant(_)) => {
            "because another version is the image for the other generation"
        }
        ValueReason::Image(_) => "from the name of the image or version",
    }
}

fn describe_progress(progress: &CapabilityProgress) -> Option<String> {
    let mut parts = Vec::new();
    if progress.machine_types > 0 {
        let total = pluralize(progress.machine_types, "machine type");
        parts.push(format!("restricts {} of {total}", progress.restricted_types));
    }
    if progress.flavors > 0 {
        let total = pluralize(progress.flavors, "flavor");
        parts.push(format!("is set on {} of {total}", progress.labeled_flavors));
    }
    (!parts.is_empty()).then(|| format!("{}: {}", progress.name, parts.join(", and ")))
}

/// Counts the pairs by their effect.
fn add_pair_counts(proof: &MigrationVerification, pairs: &PairSummary, lines: &mut Vec<String>) {
    if pairs.counts.keys().all(|effect| *effect >= PairEffect::Neutral) {
        let result = match pairs.differences {
            0 if pairs.switched.is_empty() => "all unchanged".to_owned(),
            0 => "unchanged in the versions that stay".to_owned(),
            count => format!("{count} changed"),
        };
        lines.push(format!(
            "images: compared {} of machine type, image version and region; {result}",
            pluralize(proof.compared, "combination")
        ));
        return;
    }
    let mut rows = Vec::new();
    for (&effect, &count) in &pairs.counts {
        if let Some(text) = describe_pairs(pairs, effect, count) {
            rows.push((count, text));
        }
    }
    let width = rows.iter().map(|(count, _)| count.to_string().len()).max().unwrap_or_default();
    lines.push("pairs of machine type and image version:".to_owned());
    for (count, text) in rows {
        lines.push(format!("  {count:width$} {text}"));
    }
}

/// Describes the `count` pairs that have an effect. A repair gets a machine type as an example.
fn describe_pairs(pairs: &PairSummary, effect: PairEffect, count: usize) -> Option<String> {
    let mut text = describe_effect(effect)?.to_owned();
    if effect.is_repair()
        && let Some(group) = pairs.list_groups(effect).next()
    {
        let lead = if count > 1 { "such as those of " } else { "" };
        text += &format!(" ({lead}{})", group.machine_types[0]);
    }
    Some(text)
}

/// Mentions the images that merged versions switch, and the networking that is restored.
fn add_pair_notes(details: ProfileDetails<'_>, lines: &mut Vec<String>) {
    let switched = &details.pairs.switched;
    if let Some((machine_type, version)) = switched.first() {
        lines.push(format!(
            "merged versions: the preferred flavor is a different image for {}, such as {machine_type} \
             with {version}",
            pluralize(switched.len(), "pair")
        ));
    }
    let restored = &details.pairs.restored_networking;
    if !restored.is_empty() {
        let shown = if details.expand { restored.len() } else { MAX_LISTED };
        lines.push(format!(
            "accelerated networking: off again for {}, as before the parent was migrated",
            quoted_short_list(restored.iter().map(String::as_str), shown)
        ));
    }
}

/// Lists the differences that fail the verification. With `expand`, also the harmless ones.
fn add_differences(differences: &[ArtifactDifference], expand: bool, lines: &mut Vec<String>) {
    let mut listed: Vec<_> =
        differences.iter().filter(|difference| expand || !difference.is_harmless()).collect();
    if listed.is_empty() {
        return;
    }
    listed.stable_sort_by_key(|difference| (difference.is_harmless(), difference.after.is_some()));
    let shown = if expand { listed.len() } else { MAX_LISTED };
    lines.push("differences:".to_owned());
    for difference in listed.iter().take(shown) {
        let change = describe_difference(difference);
        lines.push(if difference.cause.is_networking() {
            format!("  {change}")
        } else {
            format!("  {change}; {}", difference.cause.words())
        });
    }
    if !expand {
        lines.extend(describe_omitted(listed.len()));
    }
    let has_harmful_merge = listed
        .iter()
        .any(|difference| difference.cause == DifferenceCause::United && !difference.is_harmless());
    if has_harmful_merge {
        lines.push(
            "help: a merged version keeps its image only if its value comes first in the capability. To \
             keep the versions separate, use --capability without --suggested".to_owned(),
        );
    }
}

fn describe_effect(effect: PairEffect) -> Option<&'static str> {
    Some(match effect {
        PairEffect::Loss => "lost",
        PairEffect::Change => "changed to a different image or other networking",
        PairEffect::Unfinished => "admitted, but cannot boot",
        PairEffect::Repaired => "repaired with an image that boots",
        PairEffect::Rejected => "that could not boot, and that Gardener now rejects",
        PairEffect::Gain => "gained an image",
        PairEffect::Neutral => "still running",
        PairEffect::Unavailable => return None,
    })
}

fn add_verification(
    migration: &ProfileMigration,
    proof: &MigrationVerification,
    details: ProfileDetails<'_>,
    lines: &mut Vec<String>,
) {
    let (update, create) = match &migration.stage {
        Some(_) => {
            ("as an update of the previous stage", "as a new object (not required for a stage)")
        }
        None => ("as an update of the original", "as a new object"),
    };
    let results = if proof.update == proof.create {
        vec![("as an update or as a new object", &proof.update)]
    } else {
        vec![(update, &proof.update), (create, &proof.create)]
    };
    for (operation, errors) in results {
        if !errors.is_empty() {
            lines.push(format!("{operation}: {}", pluralize(errors.len(), "error")));
            lines.extend(errors.iter().take(MAX_LISTED).map(|error| format!("  {error}")));
            lines.extend(describe_omitted(errors.len()));
        }
    }
    let advice = proof.advice.iter().take(details.progress.advice);
    lines.extend(advice.map(|advice| format!("advice: {advice}")));
    if details.expand {
        let (before, after) = proof.size;
        lines.push(format!(
            "size: {before} → {after} bytes (limits: etcd 1.5 MiB, API request 3 MiB, \
             client-side apply 256 KiB)"
        ));
    }
}

pub(super) fn describe_difference(difference: &ArtifactDifference) -> String {
    let ArtifactDifference { machine_type, image, version, region, .. } = difference;
    let region = if region.is_empty() { String::new() } else { format!(" in {region}") };
    if difference.cause.is_networking() {
        let change = difference.cause.words();
        return format!("{machine_type} with {image} {version}{region}: {change}");
    }
    let before = difference.before.as_deref().unwrap_or("none");
    let after = difference.after.as_deref().unwrap_or("none");
    format!("{machine_type} with {image} {version}{region}: {before} before, {after} now")
}
