//! Words the answers of the flavor map. No command has a reason of its own.

use super::artifacts::{describe_consequence, describe_decode_failure, describe_lookup_failure};
use super::flavors::describe_incompatibility;
use super::{join_with_and, pluralize};
use crate::gardener::flavor_map::{
    Answer, HardwareConflict, ImageEvidence, Mismatch, MissingImage, Tie,
};
use crate::gardener::hardware::Authority;
use crate::gardener::matching::Incompatibility;

/// Returns the reason for an answer, as a clause that names neither the machine type nor the version.
pub(crate) fn describe_answer(answer: &Answer<'_>) -> String {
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
pub(crate) fn summarize_answer(answer: &Answer<'_>) -> String {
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
pub(crate) fn describe_limit(conflict: &HardwareConflict) -> String {
    match conflict {
        HardwareConflict::Architecture { real, .. } => format!("is {real}"),
        HardwareConflict::Generation { needed, .. } => {
            format!("needs generation {}", *needed as u8)
        }
        HardwareConflict::PremiumDisk(_) => "takes no premium disk".to_owned(),
        HardwareConflict::NoRootDisk => "has no root disk".to_owned(),
    }
}

/// Returns why a pair does not boot.
pub(crate) fn describe_conflict(conflict: &HardwareConflict) -> String {
    let (authority, other_side) = match conflict {
        HardwareConflict::Architecture { authority, declared, .. } => {
            (*authority, format!("but the profile declares it as {declared}"))
        }
        HardwareConflict::Generation { authority, image, evidence, .. } => {
            let evidence = match evidence {
                ImageEvidence::Reference => " according to its reference",
                ImageEvidence::Flavor => " according to its flavor",
                ImageEvidence::Name => " according to its name",
                ImageEvidence::Variant => ", because the version has a separate gen2 variant",
            };
            (*authority, format!("but the image is generation {}{evidence}", *image as u8))
        }
        HardwareConflict::PremiumDisk(name) => {
            (Authority::Catalog, format!("but the pool's volume has the type {name}"))
        }
        HardwareConflict::NoRootDisk => {
            (Authority::Catalog, "and the pool has no `volume`".to_owned())
        }
    };
    let source = match authority {
        Authority::Catalog => "the catalog",
        Authority::Name => "its name",
    };
    format!("the machine type {} according to {source}, {other_side}", describe_limit(conflict))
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
        Mismatch::PoolRequirements => {
            "no flavor of the machine type meets the requirements of the worker pool".to_owned()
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
