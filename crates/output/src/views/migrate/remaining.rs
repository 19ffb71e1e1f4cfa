//! Describes the pairs that a migration loses, and what it leaves to do.

use std::collections::BTreeSet;

use cpcap_analysis::messages::answers::describe_conflict;
use cpcap_analysis::messages::{join_truncated, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_gardener::flavor_map::HardwareConflict;
use cpcap_gardener::flavor_map::comparison::PairEffect;
use cpcap_gardener::hardware::{BOOT_PROPERTIES, Property};
use cpcap_ops::migrate::{
    PairGroup, PairSummary, ProfileMigration, ProfileProgress, Remark, VariantSwitch,
};

use super::MAX_NAMES;
use super::profile::ProfileDetails;

/// Lists every loss, with all of its machine types.
pub(super) fn describe_losses(pairs: &PairSummary) -> Vec<String> {
    let groups = pairs
        .list_groups(PairEffect::Loss)
        .map(|group| ((&group.machine_types, &group.conflict), group.version.as_str()));
    let describe = |((machine_types, conflict), versions): (
        (&Vec<String>, &Option<HardwareConflict>),
        Vec<&str>,
    )| {
        let reason =
            conflict.as_ref().map(|conflict| format!(" ({})", describe_conflict(conflict)));
        format!(
            "✗ {}: {}{}",
            versions.join(", "),
            machine_types.join(", "),
            reason.unwrap_or_default()
        )
    };
    group_by_key(groups).into_iter().map(describe).collect()
}

/// Returns the first loss as a clause.
pub(super) fn summarize_losses(pairs: &PairSummary) -> Option<String> {
    let first = pairs.list_groups(PairEffect::Loss).next()?;
    let others = match pairs.count(PairEffect::Loss) - 1 {
        0 => String::new(),
        count => format!(", and so on for {}", pluralize(count, "more pair")),
    };
    Some(format!(
        "machine type {} would no longer run {}{others}",
        first.machine_types[0], first.version
    ))
}

/// Returns one remark for each property in which pairs still conflict.
pub(super) fn describe_unfinished(
    migration: &ProfileMigration,
    details: ProfileDetails<'_>,
) -> Vec<Remark> {
    let groups =
        details.pairs.list_groups(PairEffect::Unfinished).map(|group| match &group.conflict {
            Some(HardwareConflict::Image(conflict)) => (Some(&conflict.machine.property), group),
            _ => (None, group),
        });
    let describe = |(property, groups): (Option<&Property>, Vec<&PairGroup>)| {
        let count: usize = groups.iter().map(|group| group.machine_types.len()).sum();
        let first = groups[0];
        let others = match count - 1 {
            0 => String::new(),
            count => format!(", and {} like it", pluralize(count, "more pair")),
        };
        Remark {
            is_open: true,
            summary: format!(
                "Gardener admits {} with {}, which does not boot{others}",
                first.machine_types[0], first.version
            ),
            details: format!(
                ": {}",
                first.conflict.as_ref().map(describe_conflict).unwrap_or_default()
            ),
            names: Vec::new(),
            help: Some(suggest_next_step(property, migration, details)),
        }
    };
    group_by_key(groups).into_iter().map(describe).collect()
}

/// This needs no facts about hardware, so it also shows when one of those is wrong.
pub(super) fn describe_types_without_image(pairs: &PairSummary) -> Option<Remark> {
    let names = &pairs.without_image;
    (!names.is_empty()).then(|| Remark {
        is_open: true,
        summary: format!("Gardener no longer admits any image for {}", pluralize(names.len(), "machine type")),
        details: String::new(),
        names: names.clone(),
        help: Some(
            "if an image does boot there, correct its values with --set-image; otherwise add an image, or \
             set `usable: false`".to_owned(),
        ),
    })
}

/// Returns a clause for the machine types of all profiles that lose their last image.
pub(super) fn summarize_types_without_image(pairs: &[&PairSummary]) -> Option<String> {
    let names: Vec<_> = pairs.iter().flat_map(|pairs| &pairs.without_image).collect();
    match names[..] {
        [] => None,
        [only] => Some(format!("machine type {only} has no image left")),
        [first, ..] => {
            Some(format!("{} machine types have no image left, such as {first}", names.len()))
        }
    }
}

/// `progress` is parallel to `pairs`.
pub(super) fn summarize_unverified_switches(
    pairs: &[&PairSummary],
    progress: &[ProfileProgress],
) -> Option<String> {
    let (machine_types, versions): (BTreeSet<_>, BTreeSet<_>) = progress
        .iter()
        .zip(pairs)
        .flat_map(|(progress, pairs)| progress.list_unverified_switches(pairs))
        .cloned()
        .unzip();
    let first = versions.first()?;
    let images = match versions.len() {
        1 => format!("the image that replaces {first}"),
        count => {
            format!("the images that replace {first} and {}", pluralize(count - 1, "more version"))
        }
    };
    Some(format!("{} may not boot {images}", pluralize(machine_types.len(), "machine type")))
}

/// Describes the pools that get another image if they leave a suffixed version.
pub(super) fn describe_variant_switches(switches: &[VariantSwitch], expand: bool) -> Vec<String> {
    let shown = if expand { switches.len() } else { MAX_NAMES };
    let keyed = switches
        .iter()
        .map(|switch| ((&switch.capability, &switch.values.old, &switch.values.new), switch));
    let mut lines = Vec::new();
    for ((capability, old, new), group) in group_by_key(keyed) {
        let pools = join_truncated(group.iter().map(|switch| &switch.pool), shown, shown);
        lines.push(format!(
            "note: leaving the suffixed version would move {pools} from {old} to {new}"
        ));
        lines.push(format!(
            "  help: to avoid that, first put {old} before {new} in the values of `{capability}`; \
             `cpcap check` then lists the other pools that move to {old}"
        ));
    }
    lines
}

fn suggest_next_step(
    property: Option<&Property>,
    migration: &ProfileMigration,
    details: ProfileDetails<'_>,
) -> String {
    let is_defined = details
        .progress
        .capabilities
        .iter()
        .any(|capability| Some(&capability.property) == property);
    let row = BOOT_PROPERTIES.iter().find(|row| Some(&row.property) == property);
    let Some(row) = row.filter(|row| !is_defined && row.is_advised) else {
        return match property {
            Some(Property::Architecture) => {
                "correct the machine types that `cpcap lint` reports with the same catalog, and list \
                 their architecture in `machineCapabilities`"
            }
            _ => "correct the values with --set or --set-image; `cpcap table` shows all such pairs",
        }
        .to_owned();
    };
    let mut suggested = migration.suggestions.iter().map(|suggestion| &suggestion.axis);
    match suggested
        .find(|axis| axis.values.iter().all(|value| row.feature.normalize(value).is_some()))
    {
        Some(axis) => format!("add --suggested={}", axis.name),
        None => format!("add --capability {}", row.format_option()),
    }
}

/// Returns the lines of a remark.
pub(super) fn describe_remark(remark: &Remark, expand: bool) -> Vec<String> {
    let shown = if expand { remark.names.len() } else { MAX_NAMES };
    let names = match remark.names.as_slice() {
        [] => String::new(),
        names if !remark.is_open && names.len() > shown + 1 => " (--expand lists them)".to_owned(),
        names => format!(": {}", join_truncated(names, shown, shown + 1)),
    };
    let help = remark.help.as_ref();
    if remark.is_open {
        let help = help.map(|help| format!("  help: {help}"));
        std::iter::once(format!("! {}{}{names}", remark.summary, remark.details))
            .chain(help)
            .collect()
    } else {
        let help = help.map(|help| format!("; {help}"));
        vec![format!(
            "note: {}{}{names}{}",
            remark.summary,
            remark.details,
            help.unwrap_or_default()
        )]
    }
}
