//! Describes how the bastion's machine type and image are selected, and why selection fails.

use crate::analysis::messages::{all, quoted};
use crate::base::model::time::Time;
use crate::gardener::matching::{Bastion, By, Machine, Matcher, NoBastion, Passed, Unfit, Verdict};

#[must_use]
pub fn machine_type(machine: &Machine<'_, '_>) -> String {
    let name = quoted(*machine.machine_type.name);
    machine.architecture.map_or_else(
        || format!("machine type {name}"),
        |architecture| format!("machine type {name} ({architecture})"),
    )
}

/// Describes a selection criterion as a noun phrase.
#[must_use]
pub fn by(by: By) -> &'static str {
    match by {
        By::Name => "the one set in `spec.bastion`",
        By::FirstUsable => "the first usable one",
        By::FewestCpus => "the one with the fewest CPUs",
        By::FirstFitting => "the first one with a compatible supported version",
        By::Highest => "the highest compatible supported one",
    }
}

/// Describes which smaller machine types would be selected instead, as a clause.
#[must_use]
pub fn wanted(bastion: &Bastion<'_>) -> String {
    if bastion.wanted.is_empty() {
        return "no version is explicitly classified as `supported`, so a machine type with fewer \
             CPUs would be selected regardless of its architecture"
            .to_owned();
    }
    let named = all(bastion.wanted.iter().copied());
    format!(
        "a machine type with fewer CPUs would be selected only for {named}: no other \
         architecture has an eligible version that is explicitly classified as `supported`"
    )
}

/// Explains why no bastion can be created, as a clause. Returns `None` if selection succeeds.
#[must_use]
pub fn reason(matcher: &Matcher<'_, '_>, bastion: &Bastion<'_>, now: Time) -> Option<String> {
    let machine = bastion
        .machine
        .map(|chosen| (&matcher.machines()[chosen.index], by(chosen.by)));
    let fits = machine.as_ref().map_or_else(String::new, |(machine, by)| {
        format!("compatible with {}, {by}", machine_type(machine))
    });
    let image = bastion.image.map_or("", |chosen| {
        *matcher.profile().machine_images[chosen.index].name
    });
    Some(match bastion.fault? {
        NoBastion::UnknownMachineType(name) => {
            format!("the profile has no machine type {}", quoted(name))
        }
        NoBastion::NoArchitecture => {
            format!(
                "the architecture of {} is unknown",
                machine.map_or_else(String::new, |(machine, _)| machine_type(machine))
            )
        }
        NoBastion::NoMachineType => "no usable machine type has a known architecture".to_owned(),
        NoBastion::UnknownImage(name) => format!("the profile has no image {}", quoted(name)),
        NoBastion::NoImage => format!("no image has a supported version {fits}"),
        NoBastion::UnknownVersion(version) => {
            format!("image {} has no version {}", quoted(image), quoted(version))
        }
        NoBastion::UnsupportedVersion(index) => {
            let version = quoted(*matcher.versions()[index].version.version());
            format!(
                "version {version} of image {} is {}, not supported",
                quoted(image),
                matcher.current(index, now)
            )
        }
        NoBastion::NoVersion => format!(
            "image {}, set in `spec.bastion`, has no supported version {fits}",
            quoted(image)
        ),
    })
}

/// The reason why Gardener does not choose a version for a machine type.
#[must_use]
pub fn unfit(why: Unfit<'_>) -> String {
    match why {
        Unfit::Classified(current) => format!("it is {}, not supported", quoted(current.as_str())),
        Unfit::Verdict(Verdict::OtherArchitecture) => {
            "it supports only other architectures".to_owned()
        }
        Unfit::Verdict(_) => "its capabilities are incompatible with the machine type".to_owned(),
        Unfit::NotAVersion => "it is not a valid version".to_owned(),
    }
}

/// The reason why Gardener does not choose a machine type.
#[must_use]
pub fn passed(why: Passed) -> &'static str {
    match why {
        Passed::Unusable => "it is not usable",
        Passed::NoArchitecture => "its architecture is unknown",
        Passed::NotSmaller => "it has at least as many CPUs as an earlier candidate",
        Passed::NotWanted => {
            "it has fewer CPUs, but no version for its architecture is explicitly classified as \
             `supported`"
        }
        Passed::Replaced => "a later one has fewer CPUs",
    }
}
