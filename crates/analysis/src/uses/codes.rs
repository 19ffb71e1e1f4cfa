//! The stable identifiers of entries in JSON, JSON Schemas and CSV.

use cpcap_base::codes;

use super::{EntryKind, EntryPresence, OverrideKind};

codes!(EntryKind {
    Self::KubernetesVersion => "kubernetesVersion",
    Self::MachineImage => "machineImage",
    Self::ImageVersion => "imageVersion",
    Self::MachineType => "machineType",
    Self::VolumeType => "volumeType",
});
codes!(EntryPresence { Self::Listed => "listed", Self::Missing => "missing", Self::Prefix => "prefix" });
codes!(OverrideKind { Self::Adjusts => "adjusts", Self::Extends => "extends", Self::Replaces => "replaces" });
