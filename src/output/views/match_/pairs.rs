//! The detailed result for a machine type and an image: versions, capability comparison and
//! selected flavor.

use crate::gardener::matching::{ImageAnswer, MachineGroup, Verdict, VersionGroup};
use crate::output::views::match_::pen::{Mark, Pen, item};
use crate::output::views::match_::versions::{self, Listed, chosen};
use crate::output::views::match_::{ProfileView, artifacts, comparison, regions, rows, words};
use crate::output::{Document, Span};

pub(super) const UNUSABLE: &str = "not usable (usable: false), so new worker pools are rejected";

pub(super) fn write(profile: &ProfileView<'_, '_, '_>, printer: Pen, out: &mut Document) {
    for group in &profile.answers.machines {
        if !group.usable {
            out.blank();
            let text = format!(
                "{}: {} {UNUSABLE}",
                printer.names(&words::machine_names(profile, group)),
                Mark::No.symbol()
            );
            out.paragraph(0, Span::new(text, Mark::No.style()));
            continue;
        }
        for image in &group.images {
            out.blank();
            pair(profile, group, image, printer, out);
        }
        sentence(profile, group, None, &group.default, 0, out);
    }
}

fn pair(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
    printer: Pen,
    out: &mut Document,
) {
    let name = *profile.matcher.profile().machine_images[image.image].name;
    let (mark, status) = status(profile, group, image);
    let heading = format!(
        "{} × {name}: {} {status}",
        printer.names(&words::machine_names(profile, group)),
        mark.symbol()
    );
    out.paragraph(0, Span::new(heading, mark.style()));
    regions::line(profile, group.machines[0], 2, printer, out);
    if image.groups.is_empty() {
        return;
    }
    for versions in &image.groups {
        out.blank();
        version_group(
            profile,
            group,
            versions,
            chosen(profile.matcher, &image.default),
            printer,
            out,
        );
    }
    out.blank();
    sentence(profile, group, Some(name), &image.default, 0, out);
}

/// Summarizes whether a new worker pool can use any version of an image.
pub(super) fn status(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (Mark, String) {
    let (mark, status) = by_capabilities(profile, group, image);
    let machine = group.machines[0];
    let mut fitting = image.fitting.iter();
    // With `--region`, a version must also be able to start there.
    if image.fitting.is_empty() || fitting.any(|version| profile.serves(machine, *version)) {
        (mark, status.to_owned())
    } else {
        (Mark::No, regions::nowhere(profile, machine))
    }
}

fn by_capabilities(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: &ImageAnswer<'_, '_, '_>,
) -> (Mark, &'static str) {
    let any = |verdict: Verdict| image.groups.iter().any(|group| group.verdict == verdict);
    let fitting = &image.fitting;
    let clear = |versions: &&VersionGroup| mark(profile, group, versions) == Mark::Yes;
    let clear = image
        .groups
        .iter()
        .filter(clear)
        .flat_map(|group| &group.versions)
        .any(|version| fitting.contains(version));
    if !group.usable {
        (Mark::No, UNUSABLE)
    } else if image.groups.is_empty() {
        (Mark::No, "the image has no versions")
    } else if clear {
        (Mark::Yes, "compatible")
    } else if !fitting.is_empty() {
        (
            Mark::Beware,
            "compatible, but the flavors are ambiguous, so machine creation fails",
        )
    } else if any(Verdict::Fits) {
        (Mark::Idle, "compatible only with inactive versions")
    } else if any(Verdict::UnknownArchitecture) {
        (
            Mark::No,
            "the machine type does not have exactly one architecture",
        )
    } else {
        (Mark::No, "incompatible")
    }
}

fn version_group(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    default: Option<usize>,
    printer: Pen,
    out: &mut Document,
) {
    let same = if profile.matcher.vocabulary().is_empty() {
        "architectures"
    } else {
        "flavors"
    };
    versions::write(
        profile,
        &Listed {
            versions: &versions.versions,
            mark: mark(profile, group, versions),
            default,
            same: Some(same),
        },
        printer,
        2,
        out,
    );
    compared(profile, group, versions, printer, out);
    if versions.verdict == Verdict::Fits {
        artifacts::write(profile, group.machines[0], &versions.versions, printer, out);
    }
}

/// Writes the capability comparison and the flavor selection for a machine type group and a version
/// group.
pub(super) fn compared(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
    printer: Pen,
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
        Verdict::Incompatible => {
            item(
                out,
                2,
                Mark::No,
                &format!("Incompatible: {}.", words::why_not(&compared, legacy)),
            );
        }
        Verdict::UnknownArchitecture => {
            let text = "The capabilities match, but the API server rejects worker pools whose machine type \
             does not have exactly one architecture.";
            item(out, 2, Mark::No, text);
        }
        Verdict::OtherArchitecture => {
            let of_version = &matcher.versions()[version];
            let text = format!(
                "The capabilities match, but the API server also checks the flavors' \
                 architectures, and {} does not include {}.",
                words::values(&of_version.architectures),
                matcher.machines()[machine].architecture.unwrap_or_default()
            );
            item(out, 2, Mark::No, &text);
        }
        Verdict::Fits if compared.flavors.is_empty() => {
            out.paragraph(
                2,
                "The version has no flavors, so it is compatible with every machine type.",
            );
        }
        Verdict::Fits => {}
    }
    if !legacy {
        words::selection(profile, machine, version, &compared, has_fallback, out);
        if printer.look.explain {
            rows::write(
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
pub(super) fn mark(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    versions: &VersionGroup,
) -> Mark {
    let matcher = profile.matcher;
    let answer = matcher.answer(
        &matcher.machines()[group.machines[0]],
        &matcher.versions()[versions.versions[0]],
    );
    match versions.verdict {
        _ if !group.usable => Mark::No,
        Verdict::Fits
            if matches!(
                answer.selected,
                crate::gardener::capability::Selected::Ambiguous(_)
            ) =>
        {
            Mark::Beware
        }
        Verdict::Fits => Mark::Yes,
        Verdict::Incompatible | Verdict::UnknownArchitecture | Verdict::OtherArchitecture => {
            Mark::No
        }
    }
}

pub(super) fn sentence(
    profile: &ProfileView<'_, '_, '_>,
    group: &MachineGroup<'_, '_, '_>,
    image: Option<&str>,
    default: &Result<
        crate::gardener::matching::Default<'_, '_, '_>,
        crate::gardener::matching::DefaultFault,
    >,
    indent: usize,
    out: &mut Document,
) {
    if let Some((mark, text)) = words::default(profile, group, image, default) {
        item(out, indent, mark, &text);
    }
}
