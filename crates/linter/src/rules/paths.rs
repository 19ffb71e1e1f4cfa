//! The field paths that several rules report at.

use cpcap_base::model::path::Path;

pub(super) static METADATA: Path<'static> = Path::new("metadata");
pub(super) static SPEC: Path<'static> = Path::new("spec");
static KUBERNETES: Path<'static> = SPEC.field("kubernetes");
pub(super) static KUBERNETES_VERSIONS: Path<'static> = KUBERNETES.field("versions");
pub(super) static MACHINE_CAPABILITIES: Path<'static> = SPEC.field("machineCapabilities");
pub(super) static MACHINE_IMAGES: Path<'static> = SPEC.field("machineImages");
pub(super) static MACHINE_TYPES: Path<'static> = SPEC.field("machineTypes");
pub(super) static VOLUME_TYPES: Path<'static> = SPEC.field("volumeTypes");
pub(super) static REGIONS: Path<'static> = SPEC.field("regions");
pub(super) static BASTION: Path<'static> = SPEC.field("bastion");
