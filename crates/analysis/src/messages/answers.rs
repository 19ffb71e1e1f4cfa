//! Words the answers of the flavor map. No command has a reason of its own.

use cpcap_gardener::capability::worker::Requirement;
use cpcap_gardener::flavor_map::{Answer, HardwareConflict, Mismatch, MissingImage, Tie};
use cpcap_gardener::hardware::{Authority, ImageConflict, ImageEvidence, ImageFact, Property};
use cpcap_gardener::matching::Incompatibility;

use super::artifacts::{describe_consequence, describe_decode_failure, describe_lookup_failure};
use super::flavors::describe_incompatibility;
use super::{join_with_and, pluralize};

/// Follows the name of a replacement whose suffix names other hardware than the requested version.
pub const OTHER_VARIANT: &str = "a different variant, built for other hardware";

/// Returns the reason for an answer, as a clause that names neither the machine type nor the version.
pub fn describe_answer(answer: &Answer<'_>) -> String {
    match answer {
        Answer::Runs => "compatible".to_owned(),
        Answer::Doubtful(conflict) => format!("does not boot: {}", describe_conflict(conflict)),
        Answer::Incompatible(mismatch) => describe_mismatch(mismatch),
        Answer::Ambiguous(tie) => describe_tie(tie),
        Answer::NoImage(MissingImage::Lookup(reason)) => {
            format!("no provider image: {}", describe_lookup_failure(reason))
        }
        Answer::NoImage(MissingImage::PreferredFlavor) => {
            "no provider image for this flavor, so a less preferred one is used".to_owned()
        }
        Answer::NoImage(MissingImage::Undecodable(error)) => {
            format!("no provider image: {}", describe_decode_failure(error))
        }
    }
}

/// Returns the kind of an answer, for a heading.
pub fn summarize_answer(answer: &Answer<'_>) -> String {
    match answer {
        Answer::Runs => "compatible".to_owned(),
        Answer::Doubtful(_) => "compatible, but does not boot".to_owned(),
        Answer::Incompatible(Mismatch::UnknownArchitecture) => {
            "the machine type does not have exactly one architecture".to_owned()
        }
        Answer::Incompatible(_) => "incompatible".to_owned(),
        Answer::Ambiguous(tie) => format!(
            "compatible, but the flavors are ambiguous, so {}",
            describe_consequence(tie.webhook)
        ),
        Answer::NoImage(_) => {
            "compatible, but there is no provider image, so no machine can start".to_owned()
        }
    }
}

/// Returns the hardware's side of a conflict, as the predicate of a sentence about the machine type.
pub fn describe_limit(conflict: &HardwareConflict) -> String {
    match conflict {
        HardwareConflict::Image(conflict) => {
            let fact = &conflict.machine;
            let verb = if fact.property == Property::Architecture { "is" } else { "needs" };
            format!("{verb} {}", describe_values(&fact.property, &fact.supported))
        }
        HardwareConflict::PremiumDisk { .. } => "takes no premium disk".to_owned(),
        HardwareConflict::AcceleratedNetworking => "has no accelerated networking".to_owned(),
        HardwareConflict::NoRootDisk => "has no root disk".to_owned(),
        HardwareConflict::DiskControllerSetting(_) => {
            "needs generation 2 for `diskControllerType`".to_owned()
        }
    }
}

/// Returns why a pair does not boot.
pub fn describe_conflict(conflict: &HardwareConflict) -> String {
    let (authority, other_side) = match conflict {
        HardwareConflict::Image(conflict) => (conflict.machine.authority, describe_image(conflict)),
        HardwareConflict::PremiumDisk { volume_type, is_data_volume } => {
            let volume = if *is_data_volume { "a data volume" } else { "the pool's volume" };
            (Some(Authority::Catalog), format!("but {volume} has the type {volume_type}"))
        }
        HardwareConflict::AcceleratedNetworking => {
            (Some(Authority::Catalog), "but the profile turns it on".to_owned())
        }
        HardwareConflict::DiskControllerSetting(fact) => {
            return format!(
                "the pool's `diskControllerType` needs generation 2, {}",
                describe_image_fact(fact)
            );
        }
        HardwareConflict::NoRootDisk => {
            (Some(Authority::Catalog), "and the pool has no `volume`".to_owned())
        }
    };
    let source = match authority {
        Some(Authority::Catalog) => "the catalog",
        Some(Authority::Name) => "its name",
        None => "the profile",
    };
    format!("the machine type {} according to {source}, {other_side}", describe_limit(conflict))
}

/// Returns `generation 2` or `boot mode uefi`.
pub fn describe_values(property: &Property, values: &[String]) -> String {
    let values = values.join(" or ");
    match property {
        Property::Architecture => values,
        Property::Generation => format!("generation {}", values.replace("gen", "")),
        Property::BootMode => format!("boot mode {values}"),
        Property::DiskController => format!("disk controller {values}"),
        Property::HostType => format!("host type {values}"),
        Property::Other(capability) => format!("{capability} {values}"),
    }
}

/// Returns the image's side of a conflict.
fn describe_image(conflict: &ImageConflict) -> String {
    let fact = &conflict.image;
    if fact.property == Property::Architecture && !conflict.is_misnamed_image() {
        return format!(
            "but the profile declares it as {}",
            describe_values(&fact.property, &fact.values)
        );
    }
    describe_image_fact(fact)
}

fn describe_image_fact(fact: &ImageFact) -> String {
    let values = describe_values(&fact.property, &fact.values);
    let evidence = match fact.evidence {
        ImageEvidence::Selection => String::new(),
        ImageEvidence::Reference => " according to its reference".to_owned(),
        ImageEvidence::Flavor => " according to its flavor".to_owned(),
        ImageEvidence::Publisher => " according to its release manifest".to_owned(),
        ImageEvidence::Arm => ", like every Arm image".to_owned(),
        ImageEvidence::Name => " according to its name".to_owned(),
        ImageEvidence::SameImage => " according to a version with the same reference".to_owned(),
        ImageEvidence::Variant(keyword) => {
            format!(", because the version has a separate {keyword} variant")
        }
    };
    let is_identity = matches!(fact.property, Property::Architecture | Property::Generation);
    format!("but the image is {}{values}{evidence}", if is_identity { "" } else { "for " })
}

/// Returns `gardener-bootType secure, which the worker pool requires`.
pub fn describe_requirements(unmet: &[Requirement]) -> String {
    let values: Vec<String> = unmet.iter().map(|(name, value)| format!("{name} {value}")).collect();
    format!("{}, which the worker pool requires", join_with_and(&values))
}

fn describe_tie(tie: &Tie) -> String {
    let flavors = match &tie.names[..] {
        [] => pluralize(tie.count, "`providerConfig` flavor"),
        names => format!("{} ({})", pluralize(tie.count, "flavor"), join_with_and(names)),
    };
    let consequence = describe_consequence(tie.webhook);
    match tie.webhook {
        Some(_) => format!("{flavors} are ambiguous: {consequence}"),
        None => format!(
            "{flavors} are ambiguous: admission accepts this, but {consequence} (\"invalid \
             CloudProfile\")"
        ),
    }
}

fn describe_mismatch(mismatch: &Mismatch<'_>) -> String {
    match mismatch {
        Mismatch::UnknownArchitecture => {
            "the API server rejects worker pools whose machine type does not have exactly one \
             architecture"
                .to_owned()
        }
        Mismatch::UnlistedArchitecture(architecture) => format!(
            "the capabilities match, but the API server also checks the flavors' architectures, and \
             none lists {architecture}"
        ),
        Mismatch::NoFlavors => {
            "the version has no flavors, so it has only the default worker capabilities".to_owned()
        }
        Mismatch::PoolRequirements(unmet) => {
            format!("no flavor for the machine type has {}", describe_requirements(unmet))
        }
        Mismatch::NoInPlaceUpdates => {
            "the version lacks `inPlaceUpdates.supported: true`, which an in-place update strategy \
             requires"
                .to_owned()
        }
        Mismatch::Capabilities {
            reason: Incompatibility::Value { capability, values, .. },
            required: Some(value),
        } if values.is_empty() => {
            format!("the machine type has no {capability} {value}, which the worker pool requires")
        }
        Mismatch::Capabilities { reason, required: Some(_) } => {
            format!("{}, which the worker pool requires", describe_incompatibility(reason))
        }
        Mismatch::Capabilities { reason, required: None } => describe_incompatibility(reason),
    }
}
