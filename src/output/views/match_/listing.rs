//! Lists everything compatible with a machine type or an image, with a one-line reason for each
//! exclusion.

use std::collections::BTreeSet;

use crate::analysis::messages::{group_by_key, pluralize};
use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{ImageAnswer, MachineGroup, PairVerdict, VersionGroup};
use crate::output::views::match_::printer::{MatchStatus, machine_name, write_status_line};
use crate::output::views::match_::versions::{self, VersionList, default_index};
use crate::output::views::match_::{
    MappedView, MatchDisplayOptions, artifacts, messages, pairs, regions, selection,
};
use crate::output::{Document, StyledText, TextStyle};

/// Lists the compatible images of each machine type.
pub(super) fn write_images(
    view: &MappedView<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    for (group, names) in merge_identical_groups(view, 0..view.image_count(), true) {
        out.blank();
        out.paragraph(0, StyledText::new(options.join_names(&names), TextStyle::BOLD));
        if !group.usable {
            write_status_line(out, 2, MatchStatus::No, pairs::UNUSABLE);
            continue;
        }
        regions::write_unavailable(view, group.machines[0], 2, options, out);
        for image in &group.images {
            let name = view.image_name(image.image);
            write_entry(view, group, image, name, options, out);
        }
        if group.images.is_empty() {
            write_status_line(out, 2, MatchStatus::No, "The profile has no images.");
        }
        pairs::write_default(view, group, None, &group.default, 2, out);
    }
    write_hint(view, "--image NAME", out);
}

/// Lists the compatible machine types of each image.
pub(super) fn write_machine_types(
    view: &MappedView<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let groups = &view.answers.machines;
    for position in 0..view.image_count() {
        out.blank();
        let name = view.image_name(groups[0].images[position].image);
        out.paragraph(0, StyledText::new(name, TextStyle::BOLD));
        for (group, names) in merge_identical_groups(view, position..position + 1, false) {
            let names = options.join_names(&names);
            write_entry(view, group, &group.images[position], &names, options, out);
            regions::write_unavailable(view, group.machines[0], 4, options, out);
        }
    }
    write_hint(view, "--machine-type NAME", out);
}

/// Merges the machine type groups with identical output, and returns their members' names.
fn merge_identical_groups<'v>(
    view: &MappedView<'v>,
    images: std::ops::Range<usize>,
    any_image: bool,
) -> Vec<(&'v MachineGroup<'v, 'v, 'v>, Vec<String>)> {
    let matcher = view.matcher;
    let keyed = view.view.answers.machines.iter().map(|group| {
        let shown = |image: &ImageAnswer<'_, '_, '_>| {
            let description = if image.fitting.is_empty() {
                exclusion_reason(view, group, image)
            } else {
                status_symbols(view, group, image)
            };
            let versions: Vec<_> = image
                .fitting
                .iter()
                .map(|version| (*version, is_available(view, group, *version)))
                .collect();
            let flavor = find_default_flavor(view, group, image);
            (versions, default_index(matcher, &image.default), flavor, description)
        };
        let default = if any_image {
            messages::describe_default(view, group, None, &group.default)
        } else {
            None
        };
        let without_type = if view.in_regions {
            regions::regions_without_type(view, group.machines[0])
        } else {
            Vec::new()
        };
        let images: Vec<_> = group.images[images.clone()].iter().map(shown).collect();
        ((group.usable, without_type, default, images), group)
    });
    let merged = group_by_key(keyed).into_iter().map(|(_, groups)| {
        let mut members: Vec<_> = groups.iter().flat_map(|group| &group.machines).collect();
        members.sort_unstable();
        let names = members.iter().map(|index| machine_name(matcher, **index));
        (groups[0], names.collect())
    });
    merged.collect()
}

/// Returns the name of the flavor that a group gets in its default version.
fn find_default_flavor<'v>(
    view: &MappedView<'v>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> Option<&'v str> {
    let matcher = view.matcher;
    let default =
        default_index(matcher, &image.default).filter(|index| image.fitting.contains(index))?;
    let version = &matcher.versions()[default];
    let flavor = view.map.used_flavor(matcher.machines()[group.machines[0]].class, default);
    Some(matcher.flavor_name(version, flavor?))
}

/// Returns the status symbols of the versions, for use in the grouping key.
fn status_symbols(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> String {
    image
        .groups
        .iter()
        .map(|versions| pairs::group_status(view, group, versions).symbol())
        .collect()
}

/// Whether a compatible version has a provider image. Without `--region`, ambiguous flavors are
/// reported as such, although they fail the lookup too.
fn is_available(view: &MappedView<'_>, group: &MachineGroup<'_, '_, '_>, version: usize) -> bool {
    let machine = group.machines[0];
    if view.in_regions {
        return view.can_start(machine, version);
    }
    let matcher = view.matcher;
    let preferred =
        matcher.preferred_flavor(&matcher.machines()[machine], &matcher.versions()[version]);
    matches!(preferred, SelectionOutcome::Ambiguous(_))
        || !artifacts::is_missing(view, machine, version)
}

fn write_entry(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    name: &str,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let matcher = view.matcher;
    if image.fitting.is_empty() {
        let (status, _) = pairs::image_status(view, group, image);
        let reason = exclusion_reason(view, group, image);
        return write_status_line(out, 2, status, &format!("{name}: {reason}"));
    }
    let ambiguous = |versions: &&VersionGroup| {
        pairs::group_status(view, group, versions) == MatchStatus::Caveat
    };
    let unclear: BTreeSet<usize> = image
        .groups
        .iter()
        .filter(ambiguous)
        .flat_map(|group| group.versions.iter().copied())
        .collect();
    let (status, description) = pairs::image_status(view, group, image);
    let (servable, without_artifact): (Vec<usize>, Vec<usize>) =
        image.fitting.iter().partition(|version| is_available(view, group, **version));
    if servable.is_empty() {
        return write_status_line(out, 2, status, &format!("{name}: {description}"));
    }
    let flavor = find_default_flavor(view, group, image);
    let flavor = flavor.map_or_else(String::new, |flavor| format!(": flavor {flavor} by default"));
    write_status_line(out, 2, status, &format!("{name}{flavor}"));
    let (unclear, clear): (Vec<usize>, Vec<usize>) =
        servable.iter().partition(|version| unclear.contains(version));
    let default = default_index(matcher, &image.default);
    for (versions, status) in [
        (&clear, MatchStatus::Yes),
        (&unclear, MatchStatus::Caveat),
        (&without_artifact, MatchStatus::No),
    ] {
        let list = VersionList { versions, status, default, shared_property: None };
        versions::write(view, &list, options, 4, out);
    }
    if !without_artifact.is_empty() {
        let without_type = regions::regions_without_type(view, group.machines[0]);
        let available = |region: &&str| !without_type.contains(region);
        let regions: Vec<&str> = view.regions.iter().copied().filter(available).collect();
        let regions = if view.in_regions { regions.join(", ") } else { "any region".to_owned() };
        let symbol = MatchStatus::No.symbol();
        let text = format!("Versions marked {symbol} have no provider image in {regions}.");
        out.paragraph(6, text);
    }
    if !unclear.is_empty() {
        out.paragraph(6, "Versions marked ! have ambiguous flavors, so machine creation fails.");
    }
    let name = view.image_name(image.image);
    if let Some((status @ MatchStatus::No, text)) =
        messages::describe_default(view, group, Some(name), &image.default)
    {
        write_status_line(out, 4, status, &text);
    }
}

/// Explains why no version of an image can be used.
fn exclusion_reason(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> String {
    let matcher = view.matcher;
    let (status, description) = pairs::image_status(view, group, image);
    let count: usize = image.groups.iter().map(|group| group.versions.len()).sum();
    let Some(newest) = image.groups.first() else {
        return description;
    };
    if !group.usable
        || status == MatchStatus::Unknown
        || newest.verdict == PairVerdict::UnknownArchitecture
    {
        return description;
    }
    if let Some(idle) = image.groups.iter().find(|group| group.verdict == PairVerdict::Fits) {
        let version = idle.versions[0];
        let name = *matcher.versions()[version].version.version();
        let state = matcher.current(version, view.answers.now);
        return format!("only inactive versions are compatible, such as {name}, which is {state}");
    }
    let reason = selection::describe_rejection(view, group.machines[0], newest.versions[0]);
    let reason = reason.unwrap_or_default();
    if image.groups.len() == 1 && count == 1 {
        reason
    } else if image.groups.len() == 1 {
        format!("{reason} ({})", pluralize(count, "version"))
    } else {
        let name = *matcher.versions()[newest.versions[0]].version.version();
        format!("none of {} is compatible; {name}: {reason}", pluralize(count, "version"))
    }
}

fn write_hint(view: &MappedView<'_>, flag: &str, out: &mut Document) {
    if view.answers.machines.iter().any(|group| !group.images.is_empty()) {
        out.remark(|out| {
            out.blank();
            let text = format!("Add {flag} or --explain to see why.");
            out.paragraph(0, StyledText::new(text, TextStyle::DIMMED));
        });
    }
}
