//! The versioned JSON format of `table`, independent of the internal types.

use std::collections::BTreeMap;

use cpcap_analysis::profile_errors::UnknownAnswer;
use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::kubelets::KubeletRestriction;
use cpcap_ops::table::{
    ArtifactAvailability, CellValue, FlavorText, KubernetesVersionDetails, MachineTypeDetails,
    ProfileTable, RegionRowDetails, RegionalArtifact, TableColumn, TableKind, TableRow,
};
use schemars::JsonSchema;
use serde::Serialize;

/// Incremented when a field is removed or changes its meaning, but not when one is added.
pub(crate) const SCHEMA_VERSION: u32 = 1;

/// The output of `cpcap table --format json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Tables<'a> {
    /// The version of this format.
    schema_version: u32,
    /// The reference time for classifications, in RFC 3339 format.
    now: String,
    /// The tables, one for each profile.
    tables: Vec<JsonTable<'a>>,
}

/// The table of a profile.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonTable<'a> {
    /// The file that contains the profile.
    file: &'a str,
    /// The zero-based index of the YAML document in the file.
    document: usize,
    /// The profile's name.
    profile: &'a str,
    /// The namespace of a NamespacedCloudProfile.
    #[serde(skip_serializing_if = "Option::is_none")]
    namespace: Option<&'a str>,
    /// The parent that a NamespacedCloudProfile was merged with.
    #[serde(skip_serializing_if = "Option::is_none")]
    parent: Option<&'a str>,
    /// Whether the profile has no `machineCapabilities`, so that only architectures are compared.
    legacy: bool,
    /// The region of a compatibility table with `--region`. A version that has no provider image
    /// there is not compatible, and machine types that no zone offers are left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<&'a str>,
    /// Rows and columns.
    table: Content<'a>,
    /// The constraints of image versions that exclude an offered Kubernetes version. Omitted if empty.
    #[serde(rename = "kubeletConstraints", skip_serializing_if = "<[_]>::is_empty")]
    kubelet_constraints: &'a [KubeletRestriction<'a>],
    /// The answers that are left out, because they depend on an entry that Gardener rejects.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unknown: &'a [UnknownAnswer],
}

/// Rows and columns. The cells of a row are in the order of the columns.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase")]
enum Content<'a> {
    /// Machine types by image versions.
    Versions {
        /// The columns.
        columns: Vec<VersionColumn<'a>>,
        /// The rows.
        rows: Vec<MachineRow<'a, Fit>>,
    },
    /// Machine types by flavors of image versions.
    Flavors {
        /// The columns.
        columns: Vec<FlavorColumn<'a>>,
        /// The rows.
        rows: Vec<MachineRow<'a, FlavorFit>>,
    },
    /// Machine types by images.
    Images {
        /// The columns.
        columns: Vec<ImageColumn<'a>>,
        /// The rows.
        rows: Vec<MachineRow<'a, DefaultVersion<'a>>>,
    },
    /// Availability of machine types by zones.
    MachineTypeAvailability {
        /// The columns.
        columns: Vec<ZoneColumn<'a>>,
        /// The rows.
        rows: Vec<AvailabilityRow<'a>>,
        /// The size and the unavailable zones of each machine type.
        #[serde(rename = "machineTypes")]
        machine_types: &'a [MachineTypeDetails<'a>],
        /// The Kubernetes versions, newest first.
        #[serde(rename = "kubernetesVersions")]
        kubernetes_versions: &'a [KubernetesVersionDetails<'a>],
    },
    /// Availability of volume types by zones.
    VolumeTypeAvailability {
        /// The columns.
        columns: Vec<ZoneColumn<'a>>,
        /// The rows.
        rows: Vec<AvailabilityRow<'a>>,
    },
    /// Provider images by image version and region.
    Regions {
        /// The columns. Providers with global images have a single column without regions.
        columns: Vec<RegionColumn<'a>>,
        /// The rows.
        rows: Vec<ListedRow<'a>>,
    },
}

/// Versions of an image with the same flavors and the same classification.
#[derive(Debug, Serialize, JsonSchema)]
struct VersionColumn<'a> {
    /// The image.
    image: &'a str,
    /// The versions.
    versions: &'a [&'a str],
    /// The classification at the reference time.
    classification: &'a str,
}

/// One flavor of a group of equivalent versions.
#[derive(Debug, Serialize, JsonSchema)]
struct FlavorColumn<'a> {
    /// The versions.
    #[serde(flatten)]
    versions: VersionColumn<'a>,
    /// The zero-based flavor index. Omitted if the versions have no flavors.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor: Option<usize>,
    /// The flavor's capabilities as written. An omitted capability supports all values.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    capabilities: Vec<JsonCapability<'a>>,
}

/// A capability of a flavor.
#[derive(Debug, Serialize, JsonSchema)]
struct JsonCapability<'a> {
    /// Its name.
    name: &'a str,
    /// Its values.
    values: &'a [&'a str],
}

/// An image.
#[derive(Debug, Serialize, JsonSchema)]
struct ImageColumn<'a> {
    /// The image.
    image: &'a str,
}

/// Zones of one region with identical availability.
#[derive(Debug, Serialize, JsonSchema)]
struct ZoneColumn<'a> {
    /// The region.
    region: &'a str,
    /// The zones. Empty for a region without zones.
    zones: &'a [&'a str],
}

/// Regions with identical cells.
#[derive(Debug, Serialize, JsonSchema)]
struct RegionColumn<'a> {
    /// The regions.
    regions: &'a [&'a str],
}

/// One flavor or legacy architecture of the image versions that are available in the same regions.
#[derive(Debug, Serialize, JsonSchema)]
struct ListedRow<'a> {
    /// The versions.
    #[serde(flatten)]
    versions: VersionColumn<'a>,
    /// The index in `capabilityFlavors` of `providerConfig`. Omitted for legacy and missing
    /// entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    flavor: Option<usize>,
    /// The capabilities as written, or as implied by the legacy format. Absent if the image applies
    /// to all machine types.
    #[serde(skip_serializing_if = "Option::is_none")]
    capabilities: Option<Vec<JsonCapability<'a>>>,
    /// The cells.
    cells: Vec<JsonFound>,
    /// The provider images of these versions, with identical ones merged.
    artifacts: Vec<PlacedArtifact<'a>>,
}

/// The availability of a provider image in a region.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
enum JsonFound {
    /// The region has no image.
    None,
    /// The region has an image.
    Artifact,
    /// The region falls back to the global image.
    Global,
    /// The entry has an empty image reference.
    Nameless,
}

/// The provider image of a version in a group of regions.
#[derive(Debug, Serialize, JsonSchema)]
struct PlacedArtifact<'a> {
    /// The version.
    version: &'a str,
    /// The regions. Empty for providers with global images.
    regions: &'a [&'a str],
    /// The `providerConfig` fields that identify the image.
    artifact: BTreeMap<&'static str, &'a str>,
}

/// Machine types with the same capabilities.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct MachineRow<'a, Cell> {
    /// The machine types.
    machine_types: &'a [&'a str],
    /// The architecture, if it can be determined.
    #[serde(skip_serializing_if = "Option::is_none")]
    architecture: Option<&'a str>,
    /// Whether Shoots may use them.
    usable: bool,
    /// The cells.
    cells: Vec<Cell>,
}

/// Machine types or volume types that are available in the same zones.
#[derive(Debug, Serialize, JsonSchema)]
struct AvailabilityRow<'a> {
    /// The machine types or volume types.
    names: &'a [&'a str],
    /// Whether Shoots may use them.
    usable: bool,
    /// Whether they are available.
    cells: Vec<bool>,
}

/// The compatibility of a machine type and a version. Flavor indexes are zero-based.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct Fit {
    /// Whether the version is compatible.
    pub compatible: bool,
    /// The selected flavor. Omitted if the version is incompatible, has no flavors or has ambiguous
    /// ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flavor: Option<usize>,
    /// Equally preferred flavors. The API server accepts them, but machine creation fails.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ambiguous_flavors: Vec<usize>,
    /// The result of the operator guide's selection rule, if it differs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub documented_flavors: Vec<usize>,
}

/// The compatibility of a machine type and a flavor.
#[derive(Debug, Serialize, JsonSchema)]
struct FlavorFit {
    /// Whether the flavor is compatible.
    compatible: bool,
    /// Whether the flavor is selected. `ambiguous` means that another flavor is equally preferred.
    #[schemars(extend("enum" = ["yes", "no", "ambiguous"]))]
    selected: &'static str,
}

/// The default version for a pool that specifies only the image name.
#[derive(Debug, Serialize, JsonSchema)]
struct DefaultVersion<'a> {
    /// The default version, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<&'a str>,
    /// The classification at the reference time.
    #[serde(skip_serializing_if = "Option::is_none")]
    classification: Option<&'a str>,
    /// The compatibility of the default version. Without a default, whether any version is
    /// compatible.
    #[serde(flatten)]
    fit: Fit,
}

/// Builds the JSON output.
#[must_use]
pub fn json<'a>(tables: &'a [ProfileTable<'_>], now: Time) -> Tables<'a> {
    Tables {
        schema_version: SCHEMA_VERSION,
        now: now.to_string(),
        tables: tables.iter().map(convert_table).collect(),
    }
}

fn convert_table<'a>(table: &'a ProfileTable<'_>) -> JsonTable<'a> {
    let columns = table.columns.iter();
    let zones = || {
        table
            .columns
            .iter()
            .map(|column| ZoneColumn { region: column.group, zones: &column.names })
            .collect()
    };
    let content = match table.kind {
        TableKind::Versions => Content::Versions {
            columns: columns.map(version_column).collect(),
            rows: machine_rows(table, convert_compatibility),
        },
        TableKind::Flavors => Content::Flavors {
            columns: columns.map(|column| flavor_column(table, column)).collect(),
            rows: machine_rows(table, convert_flavor_cell),
        },
        TableKind::Images => {
            let columns = columns.map(|column| ImageColumn { image: column.group });
            Content::Images {
                columns: columns.collect(),
                rows: machine_rows(table, default_version),
            }
        }
        TableKind::MachineTypes => Content::MachineTypeAvailability {
            columns: zones(),
            rows: availability_rows(table),
            machine_types: &table.machine_types,
            kubernetes_versions: &table.kubernetes_versions,
        },
        TableKind::VolumeTypes => {
            Content::VolumeTypeAvailability { columns: zones(), rows: availability_rows(table) }
        }
        TableKind::Regions => {
            let columns = columns.map(|column| RegionColumn { regions: &column.names });
            let rows = table
                .rows
                .iter()
                .filter_map(|row| Some(listed_row(table, row, row.listed.as_deref()?)));
            Content::Regions { columns: columns.collect(), rows: rows.collect() }
        }
    };
    let subject = table.subject;
    JsonTable {
        file: subject.file,
        document: subject.document,
        profile: subject.name.name,
        namespace: Some(subject.name.namespace).filter(|namespace| !namespace.is_empty()),
        parent: subject.name.parent,
        legacy: table.legacy,
        region: table.region.as_ref().map(|region| region.name),
        table: content,
        kubelet_constraints: &table.kubelet_restrictions,
        unknown: &table.unknown,
    }
}

fn version_column<'a>(column: &'a TableColumn<'_>) -> VersionColumn<'a> {
    let classification = column.classification.map_or("", |current| current.as_str());
    VersionColumn { image: column.group, versions: &column.names, classification }
}

fn flavor_column<'a>(table: &'a ProfileTable<'_>, column: &'a TableColumn<'_>) -> FlavorColumn<'a> {
    let (flavor, key) = column.flavor.unzip();
    let capabilities = key.and_then(|key| table.flavors.get(key));
    FlavorColumn {
        versions: version_column(column),
        flavor,
        capabilities: capabilities.map_or_else(Vec::new, convert_capabilities),
    }
}

fn convert_capabilities<'a>(flavor: &'a FlavorText<'_>) -> Vec<JsonCapability<'a>> {
    flavor.iter().map(|(name, values)| JsonCapability { name, values }).collect()
}

fn machine_rows<'a, Cell>(
    table: &'a ProfileTable<'_>,
    cell: fn(&'a CellValue<'_>) -> Cell,
) -> Vec<MachineRow<'a, Cell>> {
    let row = |row: &'a TableRow<'_>| MachineRow {
        machine_types: &row.names[..],
        architecture: row.architecture,
        usable: row.usable,
        cells: table.columns.iter().map(|column| cell(table.mark(row, column))).collect(),
    };
    table.rows.iter().map(row).collect()
}

fn availability_rows<'a>(table: &'a ProfileTable<'_>) -> Vec<AvailabilityRow<'a>> {
    let row = |row: &'a TableRow<'_>| AvailabilityRow {
        names: &row.names,
        usable: row.usable,
        cells: table
            .columns
            .iter()
            .map(|column| *table.mark(row, column) == CellValue::Available)
            .collect(),
    };
    table.rows.iter().map(row).collect()
}

fn listed_row<'a>(
    table: &'a ProfileTable<'_>,
    row: &'a TableRow<'_>,
    listed: &'a RegionRowDetails<'_>,
) -> ListedRow<'a> {
    let cell = |column| match table.mark(row, column) {
        CellValue::Listed(ArtifactAvailability::Artifact) => JsonFound::Artifact,
        CellValue::Listed(ArtifactAvailability::Global) => JsonFound::Global,
        CellValue::Listed(ArtifactAvailability::Nameless) => JsonFound::Nameless,
        _ => JsonFound::None,
    };
    let artifact = |regional: &'a RegionalArtifact<'_>| PlacedArtifact {
        version: regional.version,
        regions: &regional.regions,
        artifact: regional.names.iter().copied().collect(),
    };
    ListedRow {
        versions: VersionColumn {
            image: listed.image,
            versions: &row.names,
            classification: listed.classification.as_str(),
        },
        flavor: listed.flavor,
        capabilities: listed.says.as_ref().map(convert_capabilities),
        cells: table.columns.iter().map(cell).collect(),
        artifacts: listed.artifacts.iter().map(artifact).collect(),
    }
}

pub(super) fn convert_compatibility(cell: &CellValue<'_>) -> Fit {
    let mut compatible = Fit {
        compatible: true,
        flavor: None,
        ambiguous_flavors: Vec::new(),
        documented_flavors: Vec::new(),
    };
    match cell {
        CellValue::Flavor { taken, documented } => {
            compatible.flavor = Some(*taken);
            compatible.documented_flavors.clone_from(documented);
        }
        CellValue::Ambiguous(flavors) => compatible.ambiguous_flavors.clone_from(flavors),
        CellValue::Unfit | CellValue::Unavailable => compatible.compatible = false,
        _ => {}
    }
    compatible
}

fn convert_flavor_cell(cell: &CellValue<'_>) -> FlavorFit {
    let selected = match cell {
        CellValue::Taken => "yes",
        CellValue::Tied => "ambiguous",
        _ => "no",
    };
    FlavorFit { compatible: *cell != CellValue::Unfit, selected }
}

fn default_version<'a>(cell: &'a CellValue<'_>) -> DefaultVersion<'a> {
    match cell {
        CellValue::Default { version, classification, fit: inner } => DefaultVersion {
            version: Some(version),
            classification: Some(classification.as_str()),
            fit: convert_compatibility(inner),
        },
        other => DefaultVersion {
            version: None,
            classification: None,
            fit: convert_compatibility(other),
        },
    }
}
