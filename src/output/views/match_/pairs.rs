//! The detailed result for a machine type and an image: versions, capability comparison and
//! selected flavor.

use crate::gardener::matching::{ImageAnswer, MachineGroup, PairVerdict, VersionGroup};
use crate::output::views::match_::printer::{MatchPrinter, MatchStatus, write_status_line};
use crate::output::views::match_::versions::{self, VersionList, default_index};
use crate::output::views::match_::{
    MatchView, artifacts, bit_table, comparison, messages, regions,
};
use crate::output::{Document, StyledText};

pub(super) const UNUSABLE: &str = "not usable (usable: false), so new worker pools are rejected";

pub(super) fn write(profile: &MatchView<'_, '_, '_>, printer: MatchPrinter, out: &mut Document) {
    for group in &profile.answers.machines {
        if !group.usable {
            out.blank();
            let text = format!(
                "{}: {} {UNUSABLE}",
                printer.names(&messages::machine_names(profile, group)),
                MatchStatus::No.symbol()
            );
            out.paragraph(0, StyledText::new(text, MatchStatus::No.style()));
            continue;
        }
        for image in &group.images {
            out.blank();
            pair(profile, group, image, printer, out);
        }
        write_default(profile, group, None, &group.default, 0, out);
    }
}

fn pair(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let name = *profile.matcher.profile().machine_images[image.image].name;
    let (mark, status) = status(profile, group, image);
    let heading = format!(
        "{} × {name}: {} {status}",
        printer.names(&messages::machine_names(profile, group)),
        mark.symbol()
    );
    out.paragraph(0, StyledText::new(heading, mark.style()));
    regions::write_unavailable(profile, group.machines[0], 2, printer, out);
    if image.groups.is_empty() {
        return;
    }
    for versions in &image.groups {
        out.blank();
        version_group(
            profile,
            group,
            versions,
            default_index(profile.matcher, &image.default),
            printer,
            out,
        );
    }
    out.blank();
    write_default(profile, group, Some(name), &image.default, 0, out);
}

/// Summarizes whether a new worker pool can use any version of an image.
pub(super) fn status(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, String) {
    let (mark, status) = by_capabilities(profile, group, image);
    let machine = group.machines[0];
    let mut compatible = image.fitting.iter();
    // With `--region`, a version must also be able to start there.
    if image.fitting.is_empty() || compatible.any(|version| profile.can_start(machine, *version)) {
        (mark, status.to_owned())
    } else {
        (
            MatchStatus::No,
            regions::describe_unavailable(profile, machine),
        )
    }
}

fn by_capabilities(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (MatchStatus, &'static str) {
    let any = |verdict: PairVerdict| image.groups.iter().any(|group| group.verdict == verdict);
    let compatible = &image.fitting;
    let clear =
        |versions: &&VersionGroup| group_status(profile, group, versions) == MatchStatus::Yes;
    let clear = image
        .groups
        .iter()
        .filter(clear)
        .flat_map(|group| &group.versions)
        .any(|version| compatible.contains(version));
    if !group.usable {
        (MatchStatus::No, UNUSABLE)
    } else if image.groups.is_empty() {
        (MatchStatus::No, "the image has no versions")
    } else if clear {
        (MatchStatus::Yes, "compatible")
    } else if !compatible.is_empty() {
        (
            MatchStatus::Beware,
            "compatible, but the flavors are ambiguous, so machine creation fails",
        )
    } else if any(PairVerdict::Fits) {
        (MatchStatus::Idle, "compatible only with inactive versions")
    } else if any(PairVerdict::UnknownArchitecture) {
        (
            MatchStatus::No,
            "the machine type does not have exactly one architecture",
        )
    } else {
        (MatchStatus::No, "incompatible")
    }
}

fn version_group(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    default: Option<usize>,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let same = if profile.matcher.vocabulary().is_empty() {
        "architectures"
    } else {
        "flavors"
    };
    versions::write(
        profile,
        &VersionList {
            versions: &versions.versions,
            mark: group_status(profile, group, versions),
            default,
            same: Some(same),
        },
        printer,
        2,
        out,
    );
    write_comparison(profile, group, versions, printer, out);
    if versions.verdict == PairVerdict::Fits {
        artifacts::write(profile, group.machines[0], &versions.versions, printer, out);
    }
}

/// Writes the capability comparison and the flavor selection for a machine type group and a version
/// group.
pub(super) fn write_comparison(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let (machine, version) = (group.machines[0], versions.versions[0]);
    let matcher = profile.matcher;
    let legacy = matcher.vocabulary().is_empty();
    let compared = matcher.compare(profile.origins, machine, version);
    let has_fallback = compared.selection.compatible.len() > 1
        && artifacts::any_fallback(profile, machine, &versions.versions);
    if !compared.flavors.is_empty() {
        comparison::write(&compared, legacy, has_fallback, printer, out);
    }
    match versions.verdict {
        PairVerdict::Incompatible => {
            write_status_line(
                out,
                2,
                MatchStatus::No,
                &format!(
                    "Incompatible: {}.",
                    messages::describe_incompatibility(&compared, legacy)
                ),
            );
        }
        PairVerdict::UnknownArchitecture => {
            let text = "The capabilities match, but the API server rejects worker pools whose machine type \
             does not have exactly one architecture.";
            write_status_line(out, 2, MatchStatus::No, text);
        }
        PairVerdict::OtherArchitecture => {
            let per_version = &matcher.versions()[version];
            let text = format!(
                "The capabilities match, but the API server also checks the flavors' \
                 architectures, and {} does not include {}.",
                messages::values(&per_version.architectures),
                matcher.machines()[machine].architecture.unwrap_or_default()
            );
            write_status_line(out, 2, MatchStatus::No, &text);
        }
        PairVerdict::Fits if compared.flavors.is_empty() => {
            out.paragraph(
                2,
                "The version has no flavors, so it is compatible with every machine type.",
            );
        }
        PairVerdict::Fits => {}
    }
    if !legacy {
        messages::selection(profile, machine, version, &compared, has_fallback, out);
        if printer.look.explain {
            bit_table::write(
                profile,
                (machine, version),
                &compared.selection,
                printer,
                out,
            );
        }
    }
}

/// Returns the status of a version group, ignoring its classification.
pub(super) fn group_status(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
) -> MatchStatus {
    let matcher = profile.matcher;
    let answer = matcher.answer(
        &matcher.machines()[group.machines[0]],
        &matcher.versions()[versions.versions[0]],
    );
    match versions.verdict {
        _ if !group.usable => MatchStatus::No,
        PairVerdict::Fits
            if matches!(
                answer.selected,
                crate::gardener::capability::SelectionOutcome::Ambiguous(_)
            ) =>
        {
            MatchStatus::Beware
        }
        PairVerdict::Fits => MatchStatus::Yes,
        PairVerdict::Incompatible
        | PairVerdict::UnknownArchitecture
        | PairVerdict::OtherArchitecture => MatchStatus::No,
    }
}

pub(super) fn write_default(
    profile: &MatchView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<
        crate::gardener::matching::DefaultImageVersion<'_, '_, '_>,
        crate::gardener::matching::DefaultFault,
    >,
    indent: usize,
    out: &mut Document,
) {
    if let Some((mark, text)) = messages::describe_default(profile, group, image, default) {
        write_status_line(out, indent, mark, &text);
    }
}
