//! Checks whether machine types and artifacts are available in the requested regions.

use crate::gardener::matching::regions_without_machine_type;
use crate::gardener::provider::lookup::InRegions;
use crate::output::Document;
use crate::output::views::match_::printer::{MatchPrinter, MatchStatus, write_status_line};
use crate::output::views::match_::{MatchView, artifacts};

/// Returns the requested regions in which no zone offers the machine type.
pub(super) fn regions_without_type<'t>(
    profile: &MatchView<'_, '_, 't>,
    machine: usize,
) -> Vec<&'t str> {
    let name = *profile.matcher.machines()[machine].machine_type.name;
    regions_without_machine_type(profile.matcher.profile(), name)
        .map(|region| *region.name)
        .filter(|region| profile.regions.contains(region))
        .collect()
}

/// Returns whether a requested region has both the machine type and an artifact. Unknown artifacts
/// are assumed to exist.
pub(super) fn can_start(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    answers: &[InRegions<'_, '_>],
) -> bool {
    // Without `--region`, an empty region list is a validation error that `lint` reports.
    if profile.regions.is_empty() && profile.in_regions {
        return false;
    }
    let lacking = regions_without_type(profile, machine);
    let available = |regions: &[&str]| {
        regions.is_empty() || regions.iter().any(|region| !lacking.contains(region))
    };
    match profile.artifacts {
        Some(lookup) if lookup.undecodable.is_some() => false,
        Some(_) if !answers.is_empty() => answers
            .iter()
            .any(|answer| artifacts::may_exist(&answer.found) && available(&answer.regions)),
        _ => available(profile.regions),
    }
}

/// Explains why no machine can start in the requested regions.
pub(super) fn describe_unavailable(profile: &MatchView<'_, '_, '_>, machine: usize) -> String {
    let (all, lacking) = (profile.regions, regions_without_type(profile, machine));
    let names = all.join(", ");
    if all.is_empty() {
        "unavailable: the profile has none of the requested regions".to_owned()
    } else if lacking.len() == all.len() {
        format!("unavailable in {names}: no zone offers the machine type")
    } else if lacking.is_empty() {
        format!("unavailable in {names}: no provider image")
    } else {
        format!("unavailable in {names}: no region has both the machine type and a provider image")
    }
}

/// Reports the requested regions that lack a machine type, unless all of them do.
pub(super) fn write_unavailable(
    profile: &MatchView<'_, '_, '_>,
    machine: usize,
    indent: usize,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let lacking = regions_without_type(profile, machine);
    if profile.in_regions && !lacking.is_empty() && lacking.len() < profile.regions.len() {
        let text = format!(
            "The machine type is not available in any zone of {}.",
            printer.names(&lacking)
        );
        write_status_line(out, indent, MatchStatus::No, &text);
    }
}
