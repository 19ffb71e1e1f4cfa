//! Verifies the CPUs, memory and GPUs of a machine type.

use cpcap_base::model::cloudprofile::MachineType;

use super::evidence::{SizeEvidence, weigh_size};
use super::plausibility::MachineSizes;
use super::{Authority, Hardware, Size};
use crate::provider::machine_names::NamedGpus;

/// The comparison of one size with the hardware.
pub struct SizeVerdict {
    pub authority: Authority,
    pub is_right: bool,
    /// The hardware's quantity. `None` means at least one.
    pub actual: Option<String>,
    /// `actual` in the unit of the catalog.
    value: Option<u64>,
}

impl Hardware<'_> {
    /// Returns `None` if no catalog gives the size.
    pub fn weigh_listed_size(
        &self,
        size: Size,
        machine_type: &MachineType<'_>,
    ) -> Option<SizeEvidence> {
        weigh_size(size, self.listed.as_ref()?, machine_type)
    }

    /// Returns `None` if neither the catalog nor the name gives the size. An omitted size is zero.
    pub fn verify_size(&self, size: Size, machine_type: &MachineType<'_>) -> Option<SizeVerdict> {
        let (is_right, value) = match self.weigh_listed_size(size, machine_type) {
            Some(SizeEvidence::Confirms(value) | SizeEvidence::SharesImplausible(value)) => {
                (true, value)
            }
            Some(SizeEvidence::Contradicts(value)) => (false, value),
            Some(SizeEvidence::Implausible(_) | SizeEvidence::Ambiguous(_)) | None => {
                return self.verify_by_name(size, size.read_nanos(machine_type)?);
            }
        };
        let actual = Some(size.format(value));
        Some(SizeVerdict { authority: Authority::Catalog, is_right, actual, value: Some(value) })
    }

    fn verify_by_name(&self, size: Size, nanos: i128) -> Option<SizeVerdict> {
        let value = match size {
            Size::Cpu => Some(self.name.constrained_cpus()?.checked_mul(1000)?),
            Size::Memory => return None,
            Size::Gpu => match self.name.gpus()? {
                NamedGpus::Exactly(count) => Some(count),
                NamedGpus::AtLeastOne => None,
            },
        };
        Some(SizeVerdict {
            authority: Authority::Name,
            is_right: value.map_or(nanos > 0, |value| size.agrees(nanos, value)),
            actual: value.map(|value| size.format(value)),
            value,
        })
    }

    /// Whether the machine type is plausible once all its sizes are corrected, and its name allows
    /// the corrected `size`.
    pub fn may_correct_size(&self, size: Size, machine_type: &MachineType<'_>) -> bool {
        let mut sizes = MachineSizes::read(machine_type).unwrap_or_default();
        for wrong in Size::ALL {
            let verdict = self.verify_size(wrong, machine_type).filter(|verdict| !verdict.is_right);
            if let Some(value) = verdict.and_then(|verdict| verdict.value) {
                sizes = sizes.with(wrong, wrong.to_nanos(value));
            }
        }
        let by_name = sizes.get(size).and_then(|nanos| self.verify_by_name(size, nanos));
        sizes.find_implausible().is_none() && by_name.is_none_or(|verdict| verdict.is_right)
    }

    /// Whether the name allows an architecture.
    pub fn may_have_architecture(&self, architecture: &str) -> bool {
        self.name.processor().is_none_or(|processor| processor.architecture == architecture)
    }
}
