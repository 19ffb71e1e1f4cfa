//! The CPUs, memory and GPUs of a machine type, and their units.

use cpcap_base::machine_catalog::MachineFacts;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::quantity::Quantity;

pub(super) const NANOS: i128 = 1_000_000_000;
/// Profiles round the memory, and catalogs revise it.
const MEMORY_TOLERANCE_PERCENT: u128 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    Cpu,
    Memory,
    Gpu,
}

impl Size {
    pub const ALL: [Self; 3] = [Self::Cpu, Self::Memory, Self::Gpu];

    pub fn field(self) -> &'static str {
        match self {
            Self::Cpu => "cpu",
            Self::Memory => "memory",
            Self::Gpu => "gpu",
        }
    }

    pub fn read<'m>(self, machine_type: &'m MachineType<'_>) -> &'m Spanned<Option<Quantity>> {
        match self {
            Self::Cpu => &machine_type.cpu,
            Self::Memory => &machine_type.memory,
            Self::Gpu => &machine_type.gpu,
        }
    }

    /// An omitted size is zero.
    pub(super) fn read_nanos(self, machine_type: &MachineType<'_>) -> Option<i128> {
        self.read(machine_type).as_ref().map_or(Some(0), Quantity::nano_units)
    }

    pub fn list(self, facts: &MachineFacts) -> &[u64] {
        match self {
            Self::Cpu => &facts.millicpus,
            Self::Memory => &facts.memory_mib,
            Self::Gpu => &facts.gpus,
        }
    }

    pub(super) fn remove(self, facts: &mut MachineFacts) {
        match self {
            Self::Cpu => facts.millicpus.clear(),
            Self::Memory => facts.memory_mib.clear(),
            Self::Gpu => facts.gpus.clear(),
        }
    }

    /// Converts a value from the unit of the catalog.
    pub(super) fn to_nanos(self, value: u64) -> i128 {
        let unit = match self {
            Self::Cpu => NANOS / 1000,
            Self::Memory => NANOS << 20,
            Self::Gpu => NANOS,
        };
        i128::from(value) * unit
    }

    /// `actual` is in the unit of the catalog.
    pub(super) fn agrees(self, written_nanos: i128, actual: u64) -> bool {
        match self {
            Self::Cpu | Self::Gpu => written_nanos == self.to_nanos(actual),
            Self::Memory => {
                let actual = i128::from(actual);
                let mib = (written_nanos / NANOS) >> 20;
                let is_rounded_down = mib > 0 && mib == actual / 1024 * 1024;
                is_rounded_down
                    || mib.abs_diff(actual) * 100
                        <= actual.unsigned_abs() * MEMORY_TOLERANCE_PERCENT
            }
        }
    }

    pub fn format(self, actual: u64) -> String {
        match self {
            Self::Cpu if actual.is_multiple_of(1000) => (actual / 1000).to_string(),
            Self::Cpu => format!("{actual}m"),
            Self::Memory if actual.is_multiple_of(1024) => format!("{}Gi", actual / 1024),
            Self::Memory => format!("{actual}Mi"),
            Self::Gpu => actual.to_string(),
        }
    }
}
