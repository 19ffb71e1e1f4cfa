//! The stable identifiers of impacts in JSON.

use cpcap_base::codes;

use super::{ImpactCause, ImpactEntryKind, ImpactKind, RejectionScope};

codes!(ImpactKind {
    Self::Impossible => "impossible",
    Self::NoArtifact => "noArtifact",
    Self::Incompatible => "incompatible",
    Self::Removed => "removed",
    Self::Flavor => "flavor",
    Self::Artifact => "artifact",
    Self::Default => "default",
    Self::Changed => "changed",
    Self::Maintenance => "maintenance",
    Self::Stuck => "stuck",
    Self::Classification => "classification",
    Self::Format => "format",
    Self::Vocabulary => "vocabulary",
    Self::Compatible => "compatible",
    Self::Added => "added",
});
codes!(ImpactCause {
    Self::FirstMigration => "firstMigration",
    Self::BackToLegacy => "backToLegacy",
    Self::ReorderedVocabulary => "reorderedVocabulary",
    Self::RemovedValue => "removedValue",
    Self::AddedValue => "addedValue",
    Self::ChangedFlavors => "changedFlavors",
    Self::ChangedMachineType => "changedMachineType",
    Self::ChangedProviderPart => "changedProviderPart",
    Self::ChangedParent => "changedParent",
    Self::NotUsable => "notUsable",
    Self::RemovedZone => "removedZone",
    Self::UnavailableInZone => "unavailableInZone",
    Self::MinimumVolumeSize => "minimumVolumeSize",
    Self::KubeletConstraint => "kubeletConstraint",
    Self::ReservedResources => "reservedResources",
    Self::ChangedLists => "changedLists",
    Self::ChangedEntry => "changedEntry",
    Self::ChangedDates => "changedDates",
    Self::ChangedStrategy => "changedStrategy",
    Self::ChangedConditions => "changedConditions",
    Self::ChangedShoot => "changedShoot",
    Self::ChangedProfile => "changedProfile",
});
codes!(ImpactEntryKind {
    Self::KubernetesVersion => "kubernetesVersion",
    Self::MachineImage => "machineImage",
    Self::ImageVersion => "imageVersion",
    Self::MachineType => "machineType",
    Self::VolumeType => "volumeType",
    Self::Region => "region",
    Self::Zone => "zone",
    Self::Limit => "limit",
    Self::Capability => "capability",
    Self::WorkerPool => "workerPool",
    Self::Profile => "profile",
    Self::Architecture => "architecture",
    Self::AutoUpdate => "autoUpdate",
    Self::Volume => "volume",
    Self::AccessRestriction => "accessRestriction",
    Self::Setting => "setting",
});
codes!(RejectionScope { Self::NewPools => "newPools", Self::EveryUpdate => "everyUpdate", Self::Webhook => "webhook", Self::Change => "change" });
