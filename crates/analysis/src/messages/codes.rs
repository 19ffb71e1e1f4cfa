//! The stable identifiers of enum variants in JSON, JSON Schemas and CSV.

use crate::analysis::uses::{EntryKind, EntryPresence, OverrideKind};
use crate::gardener::maintenance::{
    Absence, CandidateSkipReason, ForcedUpdateScope, ImageFilter, ImagesFault, NoUpdateReason,
    UpdateCause, UpdateFailure, UpdateMethod, UpdateScope,
};
use crate::gardener::matching::{
    BastionChoiceReason, DefaultFault, MachineExclusion, NoBastion, PairVerdict, TieBreak,
    ValuesOrigin, VersionExclusion,
};
use crate::gardener::shoot::DefaultSource;

/// Assigns an identifier to each variant and implements `Serialize` with it.
macro_rules! codes {
    ($of:ty { $($value:pat => $word:literal),+ $(,)? }) => {
        impl $of {
            /// All identifiers, in schema order.
            #[allow(dead_code, reason = "not every schema lists its words")]
            pub(crate) const CODES: &'static [&'static str] = &[$($word),+];

            /// The identifier used in JSON and CSV.
            pub(crate) fn code(&self) -> &'static str {
                match self {
                    $($value => $word,)+
                }
            }
        }

        impl serde::Serialize for $of {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.code())
            }
        }
    };
}

pub(crate) use codes;

codes!(UpdateCause<'_> { Self::Missing(_) => "missing", Self::Expired => "expired", Self::Automatic => "automatic" });
codes!(UpdateMethod {
    Self::Automatic(UpdateScope::Minor) => "patch",
    Self::Automatic(UpdateScope::Major) => "withinMajor",
    Self::Automatic(UpdateScope::Everything) => "highest",
    Self::Forced(ForcedUpdateScope::Minor) => "nextMinor",
    Self::Forced(ForcedUpdateScope::Major) => "nextMajor",
    Self::Capped => "controlPlane",
});
codes!(UpdateFailure {
    Self::NoHigherMinor => "noHigherMinor",
    Self::NoHigherMajor => "noHigherMajor",
    Self::CannotForce => "cannotForce",
    Self::NoNextMinor => "noNextMinor",
    Self::NotAVersion => "notAVersion",
});
codes!(ImagesFault { Self::UnknownMachineType(_) => "unknownMachineType", Self::UnknownImage(_) => "unknownImage" });
codes!(Absence<'_> { Self::Unlisted => "unlisted", Self::OtherCase(_) => "otherCase", Self::Filtered(_) => "filtered" });
// The last variant never appears in output.
codes!(NoUpdateReason { Self::NotAsked => "autoUpdateOff", Self::UpToDate => "upToDate", Self::Nothing => "noVersion" });
codes!(ImageFilter<'_> {
    Self::Architecture(_) => "architecture",
    Self::Capabilities => "capabilities",
    Self::Cri => "cri",
    Self::ContainerRuntimes(_) => "containerRuntimes",
    Self::Kubelet(_) => "kubelet",
    Self::InPlace(_) => "inPlace",
});
codes!(CandidateSkipReason {
    Self::Current => "current",
    Self::Lower => "lower",
    Self::Preview => "preview",
    Self::Expired => "expired",
    Self::Beyond(_) => "beyondStrategy",
});
codes!(EntryKind {
    Self::KubernetesVersion => "kubernetesVersion",
    Self::MachineImage => "machineImage",
    Self::ImageVersion => "imageVersion",
    Self::MachineType => "machineType",
    Self::VolumeType => "volumeType",
});
codes!(EntryPresence { Self::Listed => "listed", Self::Missing => "missing", Self::Prefix => "prefix" });
codes!(OverrideKind { Self::Adjusts => "adjusts", Self::Extends => "extends", Self::Replaces => "replaces" });
codes!(DefaultSource {
    Self::Fixed => "fixed",
    Self::HighestSupported => "highestSupported",
    Self::OfMachineType => "machineType",
    Self::DefaultArchitecture => "defaultArchitecture",
    Self::FirstImage => "firstImage",
    Self::HighestVersion { only_deprecated: false } => "highestVersion",
    Self::HighestVersion { only_deprecated: true } => "highestDeprecatedVersion",
});
codes!(PairVerdict {
    Self::Fits => "fits",
    Self::Incompatible => "incompatible",
    Self::UnknownArchitecture => "unknownArchitecture",
    Self::OtherArchitecture => "otherArchitecture",
});
codes!(ValuesOrigin { Self::Written => "written", Self::Defaulted => "defaulted", Self::Converted => "converted" });
codes!(TieBreak { Self::Preferred => "preferred", Self::Breadth => "breadth" });
codes!(DefaultFault {
    Self::NoImages => "noImages",
    Self::NoSuchImage => "noSuchImage",
    Self::NoImageFits => "noImageFits",
    Self::NotAVersion => "notAVersion",
    Self::NoCandidate { preview: 0, .. } => "noCandidate",
    Self::NoCandidate { .. } => "onlyPreview",
});
codes!(BastionChoiceReason {
    Self::Name => "name",
    Self::FirstUsable => "firstUsable",
    Self::FewestCpus => "fewestCpus",
    Self::FirstFitting => "firstFitting",
    Self::Highest => "highest",
});
codes!(NoBastion<'_> {
    Self::UnknownMachineType(_) => "unknownMachineType",
    Self::NoArchitecture => "noArchitecture",
    Self::NoMachineType => "noMachineType",
    Self::UnknownImage(_) => "unknownImage",
    Self::NoImage => "noImage",
    Self::UnknownVersion(_) => "unknownVersion",
    Self::UnsupportedVersion(_) => "unsupportedVersion",
    Self::NoVersion => "noVersion",
});
codes!(MachineExclusion {
    Self::Unusable => "unusable",
    Self::NoArchitecture => "noArchitecture",
    Self::NotSmaller => "notSmaller",
    Self::NotWanted => "notWanted",
    Self::Replaced => "replaced",
});
codes!(VersionExclusion<'_> {
    Self::Classified(_) => "unsupported",
    Self::Verdict(PairVerdict::Fits | PairVerdict::Incompatible) => "incompatible",
    Self::Verdict(PairVerdict::UnknownArchitecture) => "unknownArchitecture",
    Self::Verdict(PairVerdict::OtherArchitecture) => "otherArchitecture",
    Self::NotAVersion => "notAVersion",
});
