//! Describes how the bastion's machine type and image are selected, and why selection fails.

use cpcap_base::model::time::Time;
use cpcap_gardener::matching::{
    BastionChoiceReason, BastionSelection, IndexedMachineType, MachineExclusion, Matcher,
    NoBastion, PairVerdict, VersionExclusion,
};

use crate::messages::{quoted, quoted_list};

#[must_use]
pub fn describe_machine_type(machine: &IndexedMachineType<'_, '_>) -> String {
    let name = quoted(*machine.machine_type.name);
    machine.architecture.map_or_else(
        || format!("machine type {name}"),
        |architecture| format!("machine type {name} ({architecture})"),
    )
}

/// Describes a selection criterion as a noun phrase.
#[must_use]
pub fn describe_criterion(criterion: BastionChoiceReason) -> &'static str {
    match criterion {
        BastionChoiceReason::Name => "the one set in `spec.bastion`",
        BastionChoiceReason::FirstUsable => "the first usable machine type",
        BastionChoiceReason::FewestCpus => "the one with the fewest CPUs",
        BastionChoiceReason::FirstFitting => "the first one with a compatible supported version",
        BastionChoiceReason::Highest => "the highest supported version that is compatible",
    }
}

/// Describes which smaller machine types would be selected instead, as a clause.
#[must_use]
pub fn describe_smaller_candidates(bastion: &BastionSelection<'_>) -> String {
    if bastion.wanted.is_empty() {
        return "no version is explicitly classified as `supported`, so a machine type with fewer \
             CPUs would be selected regardless of its architecture"
            .to_owned();
    }
    let named = quoted_list(bastion.wanted.iter().copied());
    format!(
        "a machine type with fewer CPUs would be selected only for {named}: no other \
         architecture has an eligible version that is explicitly classified as `supported`"
    )
}

/// Explains why no bastion can be created, as a clause. Returns `None` if selection succeeds.
#[must_use]
pub fn describe_failure(
    matcher: &Matcher<'_, '_>,
    bastion: &BastionSelection<'_>,
    now: Time,
) -> Option<String> {
    let machine = bastion
        .machine
        .map(|chosen| (&matcher.machines()[chosen.index], describe_criterion(chosen.by)));
    let compatible = machine.as_ref().map_or_else(String::new, |(machine, criterion)| {
        format!("compatible with {}, {criterion}", describe_machine_type(machine))
    });
    let image =
        bastion.image.map_or("", |chosen| *matcher.profile().machine_images[chosen.index].name);
    Some(match bastion.fault? {
        NoBastion::UnknownMachineType(name) => {
            format!("the profile has no machine type {}", quoted(name))
        }
        NoBastion::NoArchitecture => {
            format!(
                "the architecture of {} is unknown",
                machine.map_or_else(String::new, |(machine, _)| describe_machine_type(machine))
            )
        }
        NoBastion::NoMachineType => "no usable machine type has a known architecture".to_owned(),
        NoBastion::UnknownImage(name) => format!("the profile has no image {}", quoted(name)),
        NoBastion::NoImage => format!("no image has a supported version {compatible}"),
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
            "image {}, set in `spec.bastion`, has no supported version {compatible}",
            quoted(image)
        ),
    })
}

/// The reason why Gardener does not choose a version for a machine type.
#[must_use]
pub fn describe_skipped_version(reason: VersionExclusion<'_>) -> String {
    match reason {
        VersionExclusion::Classified(current) => {
            format!("it is {}, not supported", quoted(current.as_str()))
        }
        VersionExclusion::Verdict(PairVerdict::OtherArchitecture) => {
            "it supports only other architectures".to_owned()
        }
        VersionExclusion::Verdict(_) => {
            "its capabilities are incompatible with the machine type".to_owned()
        }
        VersionExclusion::NotAVersion => "it is not a valid version".to_owned(),
    }
}

/// The reason why Gardener does not choose a machine type.
#[must_use]
pub fn describe_skipped_machine_type(reason: MachineExclusion) -> &'static str {
    match reason {
        MachineExclusion::Unusable => "it is not usable",
        MachineExclusion::NoArchitecture => "its architecture is unknown",
        MachineExclusion::NotSmaller => "it has at least as many CPUs as an earlier candidate",
        MachineExclusion::NotWanted => {
            "it has fewer CPUs, but no version for its architecture is explicitly classified as \
             `supported`"
        }
        MachineExclusion::Replaced => "a later one has fewer CPUs",
    }
}
