//! Interprets the headings and the cells of a catalog in CSV.

use cpcap_base::hardware_words::{ACCELERATION, FEATURES, PROCESSOR};
use cpcap_base::machine_catalog::{Availability, MachineFacts};
use cpcap_base::spreadsheet::numbers::Measurement;
use cpcap_gardener::hardware::Size;
use cpcap_gardener::provider::azure::ACCELERATED;

use super::{parse_flag, round_number};

const MIB: f64 = 1.0;
const GIB: f64 = 1024.0;
const BYTE: f64 = 1.0 / (GIB * GIB);

#[derive(Clone, PartialEq)]
pub(super) enum Column {
    Name,
    Cpu,
    /// Azure's `vCPUsAvailable`.
    AvailableCpu,
    Gpu,
    /// The unit of a number that has none, in MiB.
    Memory(f64),
    Architecture,
    Capability(String),
}

/// Returns the letters and digits of a heading in lowercase.
pub(super) fn normalize_heading(heading: &str) -> String {
    heading.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_lowercase()
}

impl Column {
    /// Also knows the headings of `az`, `gcloud` and `openstack`.
    pub(super) fn from_heading(heading: &str) -> Self {
        let letters = normalize_heading(heading);
        if let Some(unit) = read_memory_heading(&letters) {
            return Self::Memory(unit);
        }
        match letters.as_str() {
            "name" | "machinetype" => Self::Name,
            "cpu" | "cpus" | "vcpu" | "vcpus" | "guestcpus" => Self::Cpu,
            "vcpusavailable" => Self::AvailableCpu,
            "gpu" | "gpus" | "guestacceleratorcount" => Self::Gpu,
            "architecture" | "arch" => Self::Architecture,
            _ => {
                let mut features = FEATURES.iter().map(|feature| feature.name);
                let feature = features.find(|name| name.eq_ignore_ascii_case(heading));
                Self::Capability(feature.unwrap_or(heading).to_owned())
            }
        }
    }

    /// Returns the field of a machine type that the column gives.
    pub(super) fn field(&self) -> Option<&'static str> {
        match self {
            Self::Cpu | Self::AvailableCpu => Some(Size::Cpu.field()),
            Self::Gpu => Some(Size::Gpu.field()),
            Self::Memory(_) => Some(Size::Memory.field()),
            Self::Architecture => Some(PROCESSOR.name),
            Self::Name | Self::Capability(_) => None,
        }
    }

    /// Adds a cell that is not empty to `facts`. The error says what was expected.
    pub(super) fn read(&self, cell: &str, facts: &mut MachineFacts) -> Result<(), &'static str> {
        match self {
            Self::Name => {}
            Self::Cpu | Self::AvailableCpu => {
                facts.millicpus.extend(read_cpus(cell).ok_or("a number of CPUs")?);
            }
            Self::Gpu => facts.gpus.extend(read_gpus(cell).ok_or("a number of GPUs")?),
            Self::Memory(unit) => facts
                .memory_mib
                .extend(read_memory(cell, *unit).ok_or("an amount of memory, such as `16Gi`")?),
            Self::Architecture if cell == "ARCHITECTURE_UNSPECIFIED" => {}
            Self::Architecture => facts
                .set_feature(&PROCESSOR, [PROCESSOR.normalize(cell).ok_or("`amd64` or `arm64`")?]),
            Self::Capability(name) if name == ACCELERATION.name => {
                let known =
                    split_values(cell).into_iter().map(|value| ACCELERATION.normalize(value));
                let mut known: Vec<_> =
                    known.collect::<Option<_>>().ok_or("`accelerated`, `basic` or both")?;
                // Hardware with accelerated networking also works without it.
                if known.contains(&ACCELERATED) {
                    known = ACCELERATION.list_values();
                }
                facts.set_feature(&ACCELERATION, known);
            }
            Self::Capability(name) => {
                read_other_fact(name, cell, facts);
                let values = split_values(cell).into_iter().map(str::to_owned);
                facts.features.entry(name.clone()).or_default().extend(values);
            }
        }
        Ok(())
    }
}

/// A cell that is no list of values, such as `[]` or `gen1+`, is returned whole.
fn split_values(cell: &str) -> Vec<&str> {
    let values = cell.split([',', ';', '|', '+', ' ', '[', ']', '"', '\'']);
    let values: Vec<&str> = values.filter(|value| !value.is_empty()).collect();
    if values.is_empty() || cell.ends_with('+') { vec![cell] } else { values }
}

/// A profile may also define a capability with such a name, so any other value is no error.
fn read_other_fact(heading: &str, cell: &str, facts: &mut MachineFacts) {
    match normalize_heading(heading).as_str() {
        "disk" => facts.root_disk_gib.extend(cell.parse::<u64>().ok()),
        "deprecated" => facts.availability.push(Availability::from_deprecation(cell)),
        "premiumio" => facts.has_premium_storage.extend(parse_flag(cell)),
        _ => {}
    }
}

/// Returns the unit of a heading such as `RAM`, `memoryMb` or `Memory size in GiB`.
fn read_memory_heading(letters: &str) -> Option<f64> {
    let names = [("memory", GIB), ("mem", GIB), ("ram", MIB)];
    let (rest, default) =
        names.into_iter().find_map(|(name, unit)| Some((letters.strip_prefix(name)?, unit)))?;
    let rest = rest.trim_prefix("size");
    if rest.is_empty() {
        return Some(default);
    }
    read_memory_unit(rest.trim_prefix("in"))
}

/// Returns a unit in MiB. The clouds write `GB` for GiB.
fn read_memory_unit(unit: &str) -> Option<f64> {
    match unit.to_ascii_lowercase().as_str() {
        "b" | "bytes" => Some(BYTE),
        "kb" | "ki" | "kib" => Some(MIB / GIB),
        "mb" | "mi" | "mib" => Some(MIB),
        "gb" | "gi" | "gib" => Some(GIB),
        "tb" | "ti" | "tib" => Some(GIB * GIB),
        _ => None,
    }
}

fn scale(measurement: &Measurement<'_>, factor: f64) -> Option<Vec<u64>> {
    measurement.readings.iter().map(|number| round_number(number * factor)).collect()
}

fn read_memory(cell: &str, default_unit: f64) -> Option<Vec<u64>> {
    let measurement = Measurement::parse(cell)?;
    let unit = match measurement.unit {
        "" => return scale(&measurement, default_unit),
        // The decimal suffixes of a Kubernetes quantity.
        "k" => 1e3 * BYTE,
        "M" => 1e6 * BYTE,
        "G" => 1e9 * BYTE,
        "T" => 1e12 * BYTE,
        unit => read_memory_unit(unit)?,
    };
    measurement.readings.iter().map(|number| round_number((number * unit).floor())).collect()
}

fn read_cpus(cell: &str) -> Option<Vec<u64>> {
    let measurement = Measurement::parse(cell)?;
    match measurement.unit {
        "m" => scale(&measurement, 1.0),
        unit if is_count_of(unit, &Column::Cpu) => scale(&measurement, 1000.0),
        _ => None,
    }
}

/// A node with a share of a GPU offers one.
fn read_gpus(cell: &str) -> Option<Vec<u64>> {
    let measurement = Measurement::parse(cell)?;
    let divisor = match measurement.unit.strip_prefix('/') {
        Some(divisor) => f64::from(divisor.trim().parse::<u8>().ok()?),
        None => is_count_of(measurement.unit, &Column::Gpu).then_some(1.0)?,
    };
    measurement.readings.iter().map(|count| round_number((count / divisor).ceil())).collect()
}

/// Whether a number is followed by nothing, or by a word such as the `vCPUs` of `4 vCPUs`.
fn is_count_of(unit: &str, column: &Column) -> bool {
    unit.is_empty() || Column::from_heading(unit) == *column
}
