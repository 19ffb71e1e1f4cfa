//! Shows which machine type and image a bastion uses, why, and where it cannot start.

use crate::analysis::messages::artifacts::describe_decode_failure;
use crate::analysis::messages::bastion as describe;
use crate::base::sanitize::escape_line as clean;
use crate::gardener::matching::{
    BastionChoiceReason, BastionSelection, PairVerdict, machine_exclusions, version_exclusion,
};
use crate::gardener::provider::lookup::InRegions;
use crate::output::Document;
use crate::output::views::match_::printer::{
    MatchPrinter, MatchStatus, version_name, write_status_line,
};
use crate::output::views::match_::{MatchView, artifacts, regions};

/// A bastion whose machine type and image version are determined.
pub(super) struct ResolvedBastion<'m, 't> {
    /// An index into `Matcher::machines`.
    pub machine: usize,
    /// An index into `Matcher::versions`.
    pub index: usize,
    pub image: &'t str,
    /// The normalized version that the extension looks up.
    pub version: String,
    /// The artifacts by region.
    pub artifacts: Vec<InRegions<'m, 't>>,
}

/// Returns `None` if no machine type or version could be selected.
pub(super) fn resolve_bastion<'m, 't>(
    profile: &MatchView<'m, '_, 't>,
    bastion: &BastionSelection<'_>,
) -> Option<ResolvedBastion<'m, 't>> {
    let (machine, index) = (bastion.machine?.index, bastion.version?.index);
    let image = *profile.matcher.versions()[index].image.name;
    let version = bastion.version_text(profile.matcher)?;
    let artifacts = artifacts::look_up_by_name(profile, machine, image, &version);
    Some(ResolvedBastion {
        machine,
        index,
        image,
        version,
        artifacts,
    })
}

/// Returns the requested regions in which no zone offers the machine type.
pub(super) fn unavailable_regions<'t>(
    profile: &MatchView<'_, '_, 't>,
    bastion: &BastionSelection<'_>,
) -> Vec<&'t str> {
    bastion.machine.map_or_else(Vec::new, |machine| {
        regions::regions_without_type(profile, machine.index)
    })
}

/// Returns whether a bastion can start in any requested region. Unknown artifacts are assumed to
/// exist.
pub(super) fn can_start(profile: &MatchView<'_, '_, '_>, bastion: &BastionSelection<'_>) -> bool {
    resolve_bastion(profile, bastion)
        .is_some_and(|named| regions::can_start(profile, named.machine, &named.artifacts))
}

/// Returns whether the configured version is incompatible with the machine type, which Gardener
/// does not validate.
pub(super) fn is_incompatible(
    profile: &MatchView<'_, '_, '_>,
    named: &ResolvedBastion<'_, '_>,
) -> bool {
    let matcher = profile.matcher;
    matcher.verdict(
        &matcher.machines()[named.machine],
        &matcher.versions()[named.index],
    ) != PairVerdict::Fits
}

/// Writes the result as text.
pub(super) fn write(
    profile: &MatchView<'_, '_, '_>,
    bastion: &BastionSelection<'_>,
    printer: MatchPrinter,
    out: &mut Document,
) {
    let matcher = profile.matcher;
    out.blank();
    let (named, lacking) = (
        resolve_bastion(profile, bastion),
        unavailable_regions(profile, bastion),
    );
    let fails = |named: &ResolvedBastion<'_, '_>| {
        named.artifacts.iter().any(|answer| answer.found.is_err())
    };
    let (mark, caveat) = match &named {
        _ if !can_start(profile, bastion) && profile.regions.is_empty() => {
            let caveat = if profile.in_regions {
                ", but the profile has none of the requested regions"
            } else {
                ", but cannot start"
            };
            (MatchStatus::No, caveat)
        }
        _ if !can_start(profile, bastion) => (
            MatchStatus::No,
            ", but cannot start in any of the given regions",
        ),
        Some(named) if !lacking.is_empty() || fails(named) => {
            (MatchStatus::Beware, ", but not in every region")
        }
        _ => (MatchStatus::Yes, ""),
    };
    let heading = match (
        &named,
        describe::describe_failure(matcher, bastion, profile.answers.now),
    ) {
        (_, Some(reason)) => format!("No bastion can start: {reason}."),
        (Some(named), None) => {
            let machine = &matcher.machines()[named.machine];
            format!(
                "A bastion gets {} {} on {}{caveat}.",
                named.image,
                named.version,
                describe::describe_machine_type(machine)
            )
        }
        (None, None) => "No bastion can start.".to_owned(),
    };
    write_status_line(out, 0, mark, &heading);
    write_choices(profile, bastion, out);
    if let (Some(named), Some(version)) = (&named, bastion.version) {
        out.paragraph(
            2,
            format!(
                "version {}: {}",
                named.version,
                describe::describe_criterion(version.by)
            ),
        );
        let written = *matcher.versions()[named.index].version.version();
        if written != named.version {
            let text = format!(
                "The profile lists the version as {written}; the extension looks it up as {}.",
                named.version
            );
            write_status_line(out, 2, MatchStatus::Beware, &text);
        }
        if is_incompatible(profile, named) {
            write_status_line(
                out,
                2,
                MatchStatus::Beware,
                "The version is incompatible with the machine type. Gardener does not validate \
                 this.",
            );
        }
        if let Some(lookup) = profile.artifacts {
            match lookup.undecodable {
                Some(why) => write_status_line(
                    out,
                    2,
                    MatchStatus::No,
                    &format!("No provider image: {}.", describe_decode_failure(why)),
                ),
                None => artifacts::write_version(
                    profile,
                    (named.machine, named.index),
                    &named.version,
                    &named.artifacts,
                    printer,
                    out,
                ),
            }
        }
    }
    if !lacking.is_empty() {
        write_status_line(
            out,
            2,
            MatchStatus::No,
            &format!(
                "The machine type is not available in any zone of {}. Gardener does not \
                 validate this.",
                printer.names(&lacking)
            ),
        );
    }
    if printer.look.explain {
        candidates(profile, bastion, out);
    }
}

/// Explains how the machine type and the image were selected.
fn write_choices(
    profile: &MatchView<'_, '_, '_>,
    bastion: &BastionSelection<'_>,
    out: &mut Document,
) {
    let matcher = profile.matcher;
    if let Some(machine) = bastion.machine {
        let name = describe::describe_machine_type(&matcher.machines()[machine.index]);
        let wanted = if machine.by == BastionChoiceReason::Name {
            String::new()
        } else {
            format!("; {}", describe::describe_smaller_candidates(bastion))
        };
        out.paragraph(
            2,
            format!(
                "{name}: {}{wanted}",
                describe::describe_criterion(machine.by)
            ),
        );
        if matcher.machines()[machine.index].machine_type.usable.value == Some(false) {
            write_status_line(
                out,
                2,
                MatchStatus::Beware,
                "The machine type has usable: false, but Gardener still uses it for bastions.",
            );
        }
    }
    if let Some(image) = bastion.image {
        out.paragraph(
            2,
            format!(
                "image {}: {}",
                *matcher.profile().machine_images[image.index].name,
                describe::describe_criterion(image.by)
            ),
        );
    }
}

/// Lists the candidates, with the reason why each was skipped.
fn candidates(profile: &MatchView<'_, '_, '_>, bastion: &BastionSelection<'_>, out: &mut Document) {
    let matcher = profile.matcher;
    if bastion
        .machine
        .is_none_or(|machine| machine.by != BastionChoiceReason::Name)
    {
        out.blank();
        out.paragraph(0, "Candidate machine types:");
        for (machine, why) in matcher
            .machines()
            .iter()
            .zip(machine_exclusions(matcher.machines(), &bastion.wanted))
        {
            let cpus = machine
                .machine_type
                .cpu
                .as_ref()
                .map_or_else(String::new, |cpu| format!(" with cpu {cpu}"));
            let name = format!("{}{cpus}", describe::describe_machine_type(machine));
            match why {
                Some(why) => write_status_line(
                    out,
                    2,
                    MatchStatus::No,
                    &format!("{name}: {}", describe::describe_skipped_machine_type(why)),
                ),
                None => write_status_line(out, 2, MatchStatus::Yes, &name),
            }
        }
    }
    for (image, version, why) in versions(profile, bastion) {
        if version == matcher.range_of(image).start {
            out.blank();
            out.paragraph(
                0,
                format!(
                    "Versions of image {}:",
                    *matcher.profile().machine_images[image].name
                ),
            );
        }
        let name = version_name(matcher, version);
        match why {
            Some(why) => write_status_line(
                out,
                2,
                MatchStatus::No,
                &format!("{name}: {}", describe::describe_skipped_version(why)),
            ),
            None => write_status_line(out, 2, MatchStatus::Yes, &name),
        }
    }
}

/// Returns the image index, version index and skip reason of each candidate version.
pub(super) fn versions<'t>(
    profile: &MatchView<'_, '_, 't>,
    bastion: &BastionSelection<'_>,
) -> Vec<(
    usize,
    usize,
    Option<crate::gardener::matching::VersionExclusion<'t>>,
)> {
    let matcher = profile.matcher;
    let Some(machine) = bastion
        .machine
        .map(|machine| &matcher.machines()[machine.index])
    else {
        return Vec::new();
    };
    // Later images do not matter once one is chosen.
    let images = match bastion.image {
        Some(image) if image.by == BastionChoiceReason::Name => image.index..image.index + 1,
        Some(image) => 0..image.index + 1,
        None => 0..matcher.profile().machine_images.len(),
    };
    let image_versions =
        |image: usize| matcher.range_of(image).map(move |version| (image, version));
    images
        .flat_map(image_versions)
        .map(|(image, version)| {
            (
                image,
                version,
                version_exclusion(matcher, machine, version, profile.answers.now),
            )
        })
        .collect()
}

/// Writes `MACHINE-TYPE IMAGE VERSION` for `--quiet`, if a bastion can start.
pub(super) fn quiet(
    profile: &MatchView<'_, '_, '_>,
    bastion: &BastionSelection<'_>,
    lead: &str,
    out: &mut String,
) {
    if let Some(named) = resolve_bastion(profile, bastion).filter(|_| can_start(profile, bastion)) {
        let machine = *profile.matcher.machines()[named.machine].machine_type.name;
        *out += &format!(
            "{lead}{}\n",
            clean(&format!("{machine} {} {}", named.image, named.version))
        );
    }
}
