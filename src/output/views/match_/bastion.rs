//! Shows which machine type and image a bastion uses, why, and where it cannot start.

use crate::analysis::messages::artifacts::undecodable;
use crate::analysis::messages::bastion as describe;
use crate::base::sanitize::line as clean;
use crate::gardener::matching::{Bastion, By, Verdict, passed, unfit};
use crate::gardener::provider::lookup::InRegions;
use crate::output::Document;
use crate::output::views::match_::pen::{Mark, Pen, item, version_name};
use crate::output::views::match_::{ProfileView, artifacts, regions};

/// A bastion whose machine type and image version are determined.
pub(super) struct Named<'m, 't> {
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
pub(super) fn named<'m, 't>(
    profile: &ProfileView<'m, '_, 't>,
    bastion: &Bastion<'_>,
) -> Option<Named<'m, 't>> {
    let (machine, index) = (bastion.machine?.index, bastion.version?.index);
    let image = *profile.matcher.versions()[index].image.name;
    let version = bastion.version_text(profile.matcher)?;
    let artifacts = artifacts::of_text(profile, machine, image, &version);
    Some(Named {
        machine,
        index,
        image,
        version,
        artifacts,
    })
}

/// Returns the requested regions in which no zone offers the machine type.
pub(super) fn unavailable<'t>(
    profile: &ProfileView<'_, '_, 't>,
    bastion: &Bastion<'_>,
) -> Vec<&'t str> {
    bastion
        .machine
        .map_or_else(Vec::new, |machine| regions::lacking(profile, machine.index))
}

/// Returns whether a bastion can start in any requested region. Unknown artifacts are assumed to
/// exist.
pub(super) fn works(profile: &ProfileView<'_, '_, '_>, bastion: &Bastion<'_>) -> bool {
    named(profile, bastion)
        .is_some_and(|named| regions::start(profile, named.machine, &named.artifacts))
}

/// Returns whether the configured version is incompatible with the machine type, which Gardener
/// does not validate.
pub(super) fn misfits(profile: &ProfileView<'_, '_, '_>, named: &Named<'_, '_>) -> bool {
    let matcher = profile.matcher;
    matcher.verdict(
        &matcher.machines()[named.machine],
        &matcher.versions()[named.index],
    ) != Verdict::Fits
}

/// Writes the result as text.
pub(super) fn write(
    profile: &ProfileView<'_, '_, '_>,
    bastion: &Bastion<'_>,
    printer: Pen,
    out: &mut Document,
) {
    let matcher = profile.matcher;
    out.blank();
    let (named, lacking) = (named(profile, bastion), unavailable(profile, bastion));
    let fails = |named: &Named<'_, '_>| named.artifacts.iter().any(|answer| answer.found.is_err());
    let (mark, caveat) = match &named {
        _ if !works(profile, bastion) && profile.regions.is_empty() => {
            let caveat = if profile.in_regions {
                ", but the profile has none of the requested regions"
            } else {
                ", but cannot start"
            };
            (Mark::No, caveat)
        }
        _ if !works(profile, bastion) => {
            (Mark::No, ", but cannot start in any of the given regions")
        }
        Some(named) if !lacking.is_empty() || fails(named) => {
            (Mark::Beware, ", but not in every region")
        }
        _ => (Mark::Yes, ""),
    };
    let heading = match (
        &named,
        describe::reason(matcher, bastion, profile.answers.now),
    ) {
        (_, Some(reason)) => format!("No bastion can start: {reason}."),
        (Some(named), None) => {
            let machine = &matcher.machines()[named.machine];
            format!(
                "A bastion gets {} {} on {}{caveat}.",
                named.image,
                named.version,
                describe::machine_type(machine)
            )
        }
        (None, None) => "No bastion can start.".to_owned(),
    };
    item(out, 0, mark, &heading);
    write_choices(profile, bastion, out);
    if let (Some(named), Some(version)) = (&named, bastion.version) {
        out.paragraph(
            2,
            format!("version {}: {}", named.version, describe::by(version.by)),
        );
        let written = *matcher.versions()[named.index].version.version();
        if written != named.version {
            let text = format!(
                "The profile lists the version as {written}; the extension looks it up as {}.",
                named.version
            );
            item(out, 2, Mark::Beware, &text);
        }
        if misfits(profile, named) {
            item(
                out,
                2,
                Mark::Beware,
                "The version is incompatible with the machine type. Gardener does not validate \
                 this.",
            );
        }
        if let Some(lookup) = profile.artifacts {
            match lookup.undecodable {
                Some(why) => item(
                    out,
                    2,
                    Mark::No,
                    &format!("No provider image: {}.", undecodable(why)),
                ),
                None => artifacts::lines(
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
        item(
            out,
            2,
            Mark::No,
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
fn write_choices(profile: &ProfileView<'_, '_, '_>, bastion: &Bastion<'_>, out: &mut Document) {
    let matcher = profile.matcher;
    if let Some(machine) = bastion.machine {
        let name = describe::machine_type(&matcher.machines()[machine.index]);
        let wanted = if machine.by == By::Name {
            String::new()
        } else {
            format!("; {}", describe::wanted(bastion))
        };
        out.paragraph(2, format!("{name}: {}{wanted}", describe::by(machine.by)));
        if matcher.machines()[machine.index].machine_type.usable.value == Some(false) {
            item(
                out,
                2,
                Mark::Beware,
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
                describe::by(image.by)
            ),
        );
    }
}

/// Lists the candidates, with the reason why each was skipped.
fn candidates(profile: &ProfileView<'_, '_, '_>, bastion: &Bastion<'_>, out: &mut Document) {
    let matcher = profile.matcher;
    if bastion.machine.is_none_or(|machine| machine.by != By::Name) {
        out.blank();
        out.paragraph(0, "Candidate machine types:");
        for (machine, why) in matcher
            .machines()
            .iter()
            .zip(passed(matcher.machines(), &bastion.wanted))
        {
            let cpus = machine
                .machine_type
                .cpu
                .as_ref()
                .map_or_else(String::new, |cpu| format!(" with cpu {cpu}"));
            let name = format!("{}{cpus}", describe::machine_type(machine));
            match why {
                Some(why) => item(
                    out,
                    2,
                    Mark::No,
                    &format!("{name}: {}", describe::passed(why)),
                ),
                None => item(out, 2, Mark::Yes, &name),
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
            Some(why) => item(
                out,
                2,
                Mark::No,
                &format!("{name}: {}", describe::unfit(why)),
            ),
            None => item(out, 2, Mark::Yes, &name),
        }
    }
}

/// Returns the image index, version index and skip reason of each candidate version.
pub(super) fn versions<'t>(
    profile: &ProfileView<'_, '_, 't>,
    bastion: &Bastion<'_>,
) -> Vec<(usize, usize, Option<crate::gardener::matching::Unfit<'t>>)> {
    let matcher = profile.matcher;
    let Some(machine) = bastion
        .machine
        .map(|machine| &matcher.machines()[machine.index])
    else {
        return Vec::new();
    };
    // Later images do not matter once one is chosen.
    let images = match bastion.image {
        Some(image) if image.by == By::Name => image.index..image.index + 1,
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
                unfit(matcher, machine, version, profile.answers.now),
            )
        })
        .collect()
}

/// Writes `MACHINE-TYPE IMAGE VERSION` for `--quiet`, if a bastion can start.
pub(super) fn quiet(
    profile: &ProfileView<'_, '_, '_>,
    bastion: &Bastion<'_>,
    lead: &str,
    out: &mut String,
) {
    if let Some(named) = named(profile, bastion).filter(|_| works(profile, bastion)) {
        let machine = *profile.matcher.machines()[named.machine].machine_type.name;
        *out += &format!(
            "{lead}{}\n",
            clean(&format!("{machine} {} {}", named.image, named.version))
        );
    }
}
