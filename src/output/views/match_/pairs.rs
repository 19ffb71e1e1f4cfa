//! The detailed result for a machine type and an image: versions, capability comparison and
//! selected flavor.

use crate::gardener::capability::SelectionOutcome;
use crate::gardener::matching::{
    DefaultFault, DefaultImageVersion, ImageAnswer, MachineGroup, PairVerdict, VersionGroup,
};
use crate::output::views::match_::comparison::{self, ComparisonTable};
use crate::output::views::match_::printer::{MatchStatus, write_status_line};
use crate::output::views::match_::versions::{self, VersionList, default_index};
use crate::output::views::match_::{
    MappedView, MatchDisplayOptions, artifacts, bit_table, messages, regions, selection,
};
use crate::output::{Document, StyledText};

pub(super) const UNUSABLE: &str = "not usable (usable: false), so new worker pools are rejected";

/// Writes the result for one machine type group and one image.
type PairWriter<'v> = fn(
    &MappedView<'v>,
    &MachineGroup<'v, 'v, 'v>,
    &ImageAnswer<'v, 'v, 'v>,
    MatchDisplayOptions,
    &mut Document,
);

pub(super) fn write<'v>(
    view: &MappedView<'v>,
    options: MatchDisplayOptions,
    write_pair: PairWriter<'v>,
    out: &mut Document,
) {
    for group in &view.answers.machines {
        if !group.usable {
            out.blank();
            let text = format!(
                "{}: {} {UNUSABLE}",
                options.join_names(&messages::machine_names(view, group)),
                MatchStatus::No.symbol()
            );
            out.paragraph(0, StyledText::new(text, MatchStatus::No.style()));
            continue;
        }
        for image in &group.images {
            out.blank();
            write_pair(view, group, image, options, out);
        }
        write_default(view, group, None, &group.default, 0, out);
    }
}

/// Compares the machine type with every flavor of every version.
pub(super) fn write_pair(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let name = view.image_name(image.image);
    let (status, description) = image_status(view, group, image);
    let heading = format!(
        "{} × {name}: {} {description}",
        options.join_names(&messages::machine_names(view, group)),
        status.symbol()
    );
    out.paragraph(0, StyledText::new(heading, status.style()));
    regions::write_unavailable(view, group.machines[0], 2, options, out);
    if image.groups.is_empty() {
        return;
    }
    let same = if view.matcher.vocabulary().is_empty() { "architectures" } else { "flavors" };
    for versions in &image.groups {
        out.blank();
        let status = group_status(view, group, versions);
        let (missing, others): (Vec<usize>, Vec<usize>) =
            versions.versions.iter().partition(|version| {
                status == MatchStatus::Yes
                    && artifacts::is_missing(view, group.machines[0], **version)
            });
        for (versions, status) in [(&others, status), (&missing, MatchStatus::No)] {
            let default = default_index(view.matcher, &image.default);
            let list = VersionList { versions, status, default, shared_property: Some(same) };
            versions::write(view, &list, options, 2, out);
        }
        write_selection(view, group, versions, options, out);
    }
    out.blank();
    write_default(view, group, Some(name), &image.default, 0, out);
}

/// Summarizes whether a new worker pool can use any version of an image.
pub(super) fn image_status(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, String) {
    let (status, description) = capability_status(view, group, image);
    let machine = group.machines[0];
    let mut compatible = image.fitting.iter();
    if group.usable
        && view.has_unknown_version(image.image)
        && !compatible.clone().any(|version| view.can_start(machine, *version))
    {
        return (MatchStatus::Unknown, "unknown, because a version is invalid".to_owned());
    }
    // With `--region`, a version must also be able to start there.
    if image.fitting.is_empty() || compatible.any(|version| view.can_start(machine, *version)) {
        (status, description.to_owned())
    } else {
        (MatchStatus::No, regions::describe_unavailable(view, machine))
    }
}

fn capability_status(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, &'static str) {
    let any = |verdict: PairVerdict| image.groups.iter().any(|group| group.verdict == verdict);
    let compatible = &image.fitting;
    let clear = |versions: &&VersionGroup| group_status(view, group, versions) == MatchStatus::Yes;
    let unambiguous: Vec<usize> = image
        .groups
        .iter()
        .filter(clear)
        .flat_map(|group| group.versions.iter().copied())
        .filter(|version| compatible.contains(version))
        .collect();
    let has_image = |version: &usize| !artifacts::is_missing(view, group.machines[0], *version);
    if !group.usable {
        (MatchStatus::No, UNUSABLE)
    } else if image.groups.is_empty() {
        (MatchStatus::No, "the image has no versions")
    } else if unambiguous.iter().any(has_image) {
        (MatchStatus::Yes, "compatible")
    } else if !unambiguous.is_empty() {
        (MatchStatus::Caveat, "compatible, but there is no provider image, so no machine can start")
    } else if !compatible.is_empty() {
        (
            MatchStatus::Caveat,
            "compatible, but the flavors are ambiguous, so machine creation fails",
        )
    } else if any(PairVerdict::Fits) {
        (MatchStatus::Inactive, "compatible only with inactive versions")
    } else if any(PairVerdict::UnknownArchitecture) {
        (MatchStatus::No, "the machine type does not have exactly one architecture")
    } else {
        (MatchStatus::No, "incompatible")
    }
}

/// Writes the comparison and the flavor selection, followed by the provider images.
pub(super) fn write_selection(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    write_comparison(view, group, versions, options, out);
    if versions.verdict == PairVerdict::Fits {
        artifacts::write(view, group.machines[0], &versions.versions, options, out);
    }
}

/// Writes the capability comparison and the flavor selection for a machine type group and a version
/// group.
pub(super) fn write_comparison(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let machine = group.machines[0];
    let version = versions.versions[0];
    let matcher = view.matcher;
    let legacy = matcher.vocabulary().is_empty();
    let compared = matcher.compare(view.origins, machine, version);
    let has_fallback = compared.selection.compatible.len() > 1
        && artifacts::has_fallback_flavor(view, machine, &versions.versions);
    if !compared.flavors.is_empty() {
        let table =
            ComparisonTable::new(matcher, &matcher.versions()[version], &compared, has_fallback);
        comparison::write(&table, options, out);
    }
    if let Some(reason) = selection::describe_rejection(view, machine, version) {
        write_status_line(out, 2, MatchStatus::No, &format!("Incompatible: {reason}."));
    } else if compared.flavors.is_empty() {
        out.paragraph(2, selection::NO_FLAVORS);
    }
    if !legacy {
        selection::write_steps(view, (machine, version), &compared, has_fallback, out);
        if options.explain {
            bit_table::write(view, (machine, version), &compared.selection, options, out);
        }
    }
}

/// Returns the status of a version group, ignoring its classification.
pub(super) fn group_status(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
) -> MatchStatus {
    let matcher = view.matcher;
    let preferred = matcher.preferred_flavor(
        &matcher.machines()[group.machines[0]],
        &matcher.versions()[versions.versions[0]],
    );
    match versions.verdict {
        _ if !group.usable => MatchStatus::No,
        PairVerdict::Fits if matches!(preferred, SelectionOutcome::Ambiguous(_)) => {
            MatchStatus::Caveat
        }
        PairVerdict::Fits => MatchStatus::Yes,
        PairVerdict::Incompatible
        | PairVerdict::UnknownArchitecture
        | PairVerdict::OtherArchitecture => MatchStatus::No,
    }
}

pub(super) fn write_default(
    view: &MappedView<'_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<DefaultImageVersion<'_, '_, '_>, DefaultFault>,
    indent: usize,
    out: &mut Document,
) {
    if let Some((status, text)) = messages::describe_default(view, group, image, default) {
        write_status_line(out, indent, status, &text);
    }
}
