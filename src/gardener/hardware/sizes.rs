//! Verifies the CPUs, memory and GPUs of a machine type.

use super::{Authority, Hardware};
use crate::base::model::cloudprofile::MachineType;
use crate::base::model::cursor::Spanned;
use crate::base::model::quantity::Quantity;
use crate::gardener::provider::machine_names::NamedGpus;

/// Profiles round the memory, and catalogs revise it.
const MEMORY_TOLERANCE_PERCENT: u128 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Size {
    Cpu,
    Memory,
    Gpu,
}

/// The comparison of one size with the hardware.
pub(crate) struct SizeVerdict {
    pub authority: Authority,
    pub is_right: bool,
    /// The hardware's quantity. `None` stands for at least one.
    pub actual: Option<String>,
}

impl Size {
    pub(crate) const ALL: [Self; 3] = [Self::Cpu, Self::Memory, Self::Gpu];

    pub(crate) fn field(self) -> &'static str {
        match self {
            Self::Cpu => "cpu",
            Self::Memory => "memory",
            Self::Gpu => "gpu",
        }
    }

    pub(crate) fn read<'m>(
        self,
        machine_type: &'m MachineType<'_>,
    ) -> &'m Spanned<Option<Quantity>> {
        match self {
            Self::Cpu => &machine_type.cpu,
            Self::Memory => &machine_type.memory,
            Self::Gpu => &machine_type.gpu,
        }
    }

    /// `actual` is in the unit of the catalog.
    fn agrees(self, written_nanos: i128, actual: u64) -> bool {
        let actual = i128::from(actual);
        match self {
            Self::Cpu => written_nanos == actual * 1_000_000,
            Self::Gpu => written_nanos == actual * 1_000_000_000,
            Self::Memory => {
                let mib = (written_nanos / 1_000_000_000) >> 20;
                let is_rounded_down = mib > 0 && mib == actual / 1024 * 1024;
                is_rounded_down
                    || mib.abs_diff(actual) * 100
                        <= actual.unsigned_abs() * MEMORY_TOLERANCE_PERCENT
            }
        }
    }

    fn format(self, actual: u64) -> String {
        match self {
            Self::Cpu if actual.is_multiple_of(1000) => (actual / 1000).to_string(),
            Self::Cpu => format!("{actual}m"),
            Self::Memory if actual.is_multiple_of(1024) => format!("{}Gi", actual / 1024),
            Self::Memory => format!("{actual}Mi"),
            Self::Gpu => actual.to_string(),
        }
    }
}

impl Hardware<'_> {
    /// Returns `None` if neither the catalog nor the name gives the size. An omitted size is zero.
    pub(crate) fn verify_size(
        &self,
        size: Size,
        machine_type: &MachineType<'_>,
    ) -> Option<SizeVerdict> {
        let written = size.read(machine_type).as_ref().map_or(Some(0), Quantity::nano_units)?;
        let compare = |authority, values: &[u64]| {
            Some(SizeVerdict {
                authority,
                is_right: values.iter().any(|actual| size.agrees(written, *actual)),
                actual: Some(size.format(*values.first()?)),
            })
        };
        let listed = self.listed.as_ref().map_or(&[][..], |facts| match size {
            Size::Cpu => &facts.millicpus,
            Size::Memory => &facts.memory_mib,
            Size::Gpu => &facts.gpus,
        });
        compare(Authority::Catalog, listed).or_else(|| match size {
            Size::Cpu => {
                compare(Authority::Name, &[self.name.constrained_cpus()?.checked_mul(1000)?])
            }
            Size::Memory => None,
            Size::Gpu => match self.name.gpus()? {
                NamedGpus::Exactly(count) => compare(Authority::Name, &[count]),
                NamedGpus::AtLeastOne => Some(SizeVerdict {
                    authority: Authority::Name,
                    is_right: written > 0,
                    actual: None,
                }),
            },
        })
    }
}
