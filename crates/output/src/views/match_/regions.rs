//! Describes the availability of machine types and artifacts in the requested regions.

use cpcap_gardener::matching::QueriedSide;
use cpcap_ops::match_::MappedResult;
use cpcap_ops::table::MachineTypeDetails;

use crate::Document;
use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::printer::{MatchStatus, write_status_line};

/// Describes the requested machine types, or those that are compatible with the requested images.
/// Empty without `--region`.
pub(super) fn describe_machine_types<'t>(view: &MappedResult<'t>) -> Vec<MachineTypeDetails<'t>> {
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

/// Explains why no machine can start in the requested regions.
pub(super) fn describe_unavailable(view: &MappedResult<'_>, machine: usize) -> String {
    let requested = view.regions;
    let without_type = view.regions_without_type(machine);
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
    view: &MappedResult<'_>,
    machine: usize,
    indent: usize,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let without_type = view.regions_without_type(machine);
    if view.in_regions && !without_type.is_empty() && without_type.len() < view.regions.len() {
        let text = format!(
            "The machine type is not available in any zone of {}.",
            options.join_names(&without_type)
        );
        write_status_line(out, indent, MatchStatus::No, &text);
    }
}
