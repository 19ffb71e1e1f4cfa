//! Describes what a migration does to one profile.

use super::{MAX_LISTED, describe_omitted, suggestions};
use crate::analysis::messages::{pluralize, quoted_short_list};
use crate::base::sort::StableSort as _;
use crate::gardener::flavor_map::comparison::PairEffect;
use crate::ops::migrate::{
    ArtifactDifference, CapabilityProgress, DifferenceCause, MigrationStep, MigrationVerification,
    PairSummary, ProfileMigration, ProfileProgress,
};
use crate::output::findings::format_counts;

/// What the released [`ProfileMigration`] has no field for.
#[derive(Clone, Copy)]
pub(super) struct ProfileDetails<'d> {
    pub pairs: &'d PairSummary,
    pub progress: &'d ProfileProgress,
    /// Whether to show sizes, redundant fields and whole lists.
    pub expand: bool,
}

/// Describes one profile's migration as text.
#[must_use]
pub fn lines(migration: &ProfileMigration) -> Vec<String> {
    let advice = migration.proof.as_ref().map_or(0, |proof| proof.advice.len());
    let progress = ProfileProgress { advice, ..ProfileProgress::default() };
    let differences = migration.proof.as_ref().map_or(0, |proof| proof.differences.len());
    let pairs = PairSummary { differences, ..PairSummary::default() };
    let details = ProfileDetails { pairs: &pairs, progress: &progress, expand: true };
    describe_profile(migration, details)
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
    lines.extend((!changed.is_empty()).then(|| format!("changed: {}", changed.join(", "))));
    lines.extend(details.progress.capabilities.iter().filter_map(describe_progress));
    suggestions::describe_suggestions(&migration.suggestions, details.expand, &mut lines);
    let shown = if details.expand { changes.lost.len() } else { MAX_LISTED };
    lines.extend(changes.lost.iter().take(shown).map(|lost| format!("dropped: {lost}")));
    lines.extend(describe_omitted(changes.lost.len()).filter(|_| !details.expand));
    let optional = changes.optional.iter().filter(|_| details.expand);
    lines.extend(optional.map(|fields| format!("optional: {fields}")));
    add_pairs(proof, details, &mut lines);
    add_verification(migration, proof, details, &mut lines);
    lines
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

/// Counts the pairs by their effect, and lists the differences that fail the verification.
fn add_pairs(proof: &MigrationVerification, details: ProfileDetails<'_>, lines: &mut Vec<String>) {
    let counts = &details.pairs.counts;
    let switched = &details.pairs.switched;
    let describe_row = |(effect, count): (&PairEffect, &usize)| {
        let example = details.pairs.list_groups(*effect).next().filter(|_| effect.is_repair());
        let example = example.map(|group| {
            let lead = if *count > 1 { "such as those of " } else { "" };
            format!(" ({lead}{})", group.machine_types[0])
        });
        Some((*count, format!("{}{}", describe_effect(*effect)?, example.unwrap_or_default())))
    };
    let rows: Vec<_> = counts.iter().filter_map(describe_row).collect();
    if counts.keys().all(|effect| *effect >= PairEffect::Neutral) {
        lines.push(format!(
            "images: compared {} of machine type, image version and region; {}",
            pluralize(proof.compared, "combination"),
            match details.pairs.differences {
                0 if switched.is_empty() => "all unchanged".to_owned(),
                0 => "unchanged in the versions that stay".to_owned(),
                count => format!("{count} changed"),
            }
        ));
    } else {
        lines.push("pairs of machine type and image version:".to_owned());
        let width = rows.iter().map(|(count, _)| count.to_string().len()).max().unwrap_or_default();
        lines.extend(rows.iter().map(|(count, effect)| format!("  {count:width$} {effect}")));
    }
    if let Some((machine_type, version)) = switched.first() {
        lines.push(format!(
            "merged versions: the preferred flavor is another image for {}, such as {machine_type} \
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
    let is_listed = |difference: &&ArtifactDifference| details.expand || !difference.is_harmless();
    let mut listed: Vec<_> = proof.differences.iter().filter(is_listed).collect();
    listed.stable_sort_by_key(|difference| (difference.is_harmless(), difference.after.is_some()));
    let shown = if details.expand { listed.len() } else { MAX_LISTED };
    if !listed.is_empty() {
        lines.push("differences:".to_owned());
    }
    for difference in listed.iter().take(shown) {
        let change = describe_difference(difference);
        lines.push(if difference.cause.is_networking() {
            format!("  {change}")
        } else {
            format!("  {change}; {}", difference.cause.words())
        });
    }
    lines.extend(describe_omitted(listed.len()).filter(|_| !details.expand));
    if listed.iter().any(|own| own.cause == DifferenceCause::United && !own.is_harmless()) {
        lines.push(
            "help: a merged version keeps its image only if its value comes first in the capability. To \
             keep the versions separate, use --capability without --suggested".to_owned(),
        );
    }
}

fn describe_effect(effect: PairEffect) -> Option<&'static str> {
    Some(match effect {
        PairEffect::Loss => "lost",
        PairEffect::Change => "changed to another image or other networking",
        PairEffect::Unfinished => "admitted, but cannot boot",
        PairEffect::Repaired => "repaired with an image that boots",
        PairEffect::Rejected => "rejected now, and did not boot before",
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
