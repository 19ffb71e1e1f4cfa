//! Checks whether machine types and artifacts are available in the requested regions.

use crate::gardener::matching::{QueriedSide, regions_without_machine_type};
use crate::ops::table::MachineTypeDetails;
use crate::output::Document;
use crate::output::views::match_::printer::{MatchStatus, write_status_line};
use crate::output::views::match_::{MappedView, MatchDisplayOptions};

/// Returns the requested regions in which no zone offers the machine type.
pub(super) fn regions_without_type<'t>(view: &MappedView<'t>, machine: usize) -> Vec<&'t str> {
    let name = *view.matcher.machines()[machine].machine_type.name;
    regions_without_machine_type(view.matcher.profile(), name)
        .map(|region| *region.name)
        .filter(|region| view.regions.contains(region))
        .collect()
}

/// Describes the requested machine types, or those that are compatible with the requested images.
/// Empty without `--region`.
pub(super) fn describe_machine_types<'t>(view: &MappedView<'t>) -> Vec<MachineTypeDetails<'t>> {
    if !view.in_regions || view.regions.is_empty() {
        return Vec::new();
    }
    let groups = view.answers.machines.iter().filter(|group| {
        view.answers.asked != QueriedSide::Image
            || group.images.iter().any(|image| !image.fitting.is_empty())
    });
    let mut machines: Vec<usize> = groups.flat_map(|group| &group.machines).copied().collect();
    machines.sort_unstable();
    let regions: Vec<_> = view
        .matcher
        .profile()
        .regions
        .iter()
        .filter(|region| view.regions.contains(&*region.name))
        .collect();
    let describe =
        |index: usize| MachineTypeDetails::new(&view.matcher.machines()[index], &regions);
    machines.into_iter().map(describe).collect()
}

/// Returns whether a requested region has both the machine type and an artifact. Unknown artifacts
/// are assumed to exist. `results` says for groups of regions whether they may have one.
pub(super) fn can_start(
    view: &MappedView<'_>,
    machine: usize,
    results: &[(&[&str], bool)],
) -> bool {
    // Without `--region`, an empty region list is a validation error that `lint` reports.
    if view.regions.is_empty() && view.in_regions {
        return false;
    }
    let without_type = regions_without_type(view, machine);
    let available = |regions: &[&str]| {
        regions.is_empty() || regions.iter().any(|region| !without_type.contains(region))
    };
    match view.artifacts {
        Some(lookup) if lookup.undecodable.is_some() => false,
        Some(_) if !results.is_empty() => {
            results.iter().any(|(regions, may_exist)| *may_exist && available(regions))
        }
        _ => available(view.regions),
    }
}

/// Explains why no machine can start in the requested regions.
pub(super) fn describe_unavailable(view: &MappedView<'_>, machine: usize) -> String {
    let requested = view.regions;
    let without_type = regions_without_type(view, machine);
    let names = requested.join(", ");
    if requested.is_empty() {
        "unavailable: the profile has none of the requested regions".to_owned()
    } else if without_type.len() == requested.len() {
        format!("unavailable in {names}: no zone offers the machine type")
    } else if without_type.is_empty() {
        format!("unavailable in {names}: no provider image")
    } else {
        format!("unavailable in {names}: no region has both the machine type and a provider image")
    }
}

/// Reports the requested regions that lack a machine type, unless all of them do.
pub(super) fn write_unavailable(
    view: &MappedView<'_>,
    machine: usize,
    indent: usize,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let without_type = regions_without_type(view, machine);
    if view.in_regions && !without_type.is_empty() && without_type.len() < view.regions.len() {
        let text = format!(
            "The machine type is not available in any zone of {}.",
            options.join_names(&without_type)
        );
        write_status_line(out, indent, MatchStatus::No, &text);
    }
}
