//! The stable identifiers of typed reasons in JSON, JSON Schemas and CSV.

use cpcap_base::codes;

use crate::maintenance::{
    Absence, CandidateSkipReason, ForcedUpdateScope, ImageFilter, ImagesFault, NoUpdateReason,
    UpdateCause, UpdateFailure, UpdateMethod, UpdateScope,
};
use crate::matching::{
    BastionChoiceReason, DefaultFault, MachineExclusion, NoBastion, PairVerdict, TieBreak,
    ValuesOrigin, VersionExclusion,
};
use crate::nodes::{NodeAction, NodeTiming};
use crate::shoot::DefaultSource;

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
codes!(NodeAction {
    Self::Create => "create",
    Self::Delete => "delete",
    Self::Roll => "roll",
    Self::InPlace => "inPlace",
    Self::None => "none",
    Self::Unknown => "unknown",
});
codes!(NodeTiming {
    Self::Immediate => "immediate",
    Self::NextApply => "nextApply",
    Self::NextReconciliation => "nextReconciliation",
    Self::MaintenanceWindow => "maintenanceWindow",
});
