//! The sizes that real machines have.

use cpcap_base::model::cloudprofile::MachineType;

use super::sizes::{NANOS, Size};

/// The limits are at least a factor of two beyond what the large clouds sell.
const MIN_CPU_NANOS: i128 = NANOS / 10;
const MIN_MEMORY: i128 = 256 << 20;
const MIN_MEMORY_PER_CPU: i128 = 128 << 20;
const MAX_MEMORY_PER_CPU: i128 = 512 << 30;
const MAX_GPUS_ABOVE_CPUS: i128 = 32;
/// Nearly all machines are in this range. A number in the wrong unit never is.
const USUAL_MEMORY_PER_CPU: std::ops::RangeInclusive<i128> = (256 << 20)..=(64 << 30);

/// The sizes of a machine, each in billionths of a CPU, a byte or a GPU. `None` is unknown.
#[derive(Clone, Copy, Debug, Default)]
pub struct MachineSizes {
    cpu: Option<i128>,
    memory: Option<i128>,
    gpu: Option<i128>,
}

impl MachineSizes {
    /// Returns `None` if the CPUs or the memory are missing, empty or negative.
    pub fn read(machine_type: &MachineType<'_>) -> Option<Self> {
        let read = |size: Size| {
            let quantity = size.read(machine_type).as_ref().filter(|value| value.has_digits())?;
            quantity.nano_units().filter(|nanos| *nanos >= 0)
        };
        let cpu = read(Size::Cpu)?;
        let memory = read(Size::Memory)?;
        Some(Self { cpu: Some(cpu), memory: Some(memory), gpu: read(Size::Gpu) })
    }

    pub(super) fn get(self, size: Size) -> Option<i128> {
        match size {
            Size::Cpu => self.cpu,
            Size::Memory => self.memory,
            Size::Gpu => self.gpu,
        }
    }

    pub(super) fn with(self, size: Size, nanos: i128) -> Self {
        match size {
            Size::Cpu => Self { cpu: Some(nanos), ..self },
            Size::Memory => Self { memory: Some(nanos), ..self },
            Size::Gpu => Self { gpu: Some(nanos), ..self },
        }
    }

    fn memory_per_cpu(self) -> Option<i128> {
        self.memory?.checked_div(self.cpu?)
    }

    /// Returns a size that no machine has, alone or beside the number of CPUs.
    pub fn find_implausible(self) -> Option<Size> {
        let range = MIN_MEMORY_PER_CPU..=MAX_MEMORY_PER_CPU;
        let has_too_many_gpus =
            |(gpu, cpu): (i128, i128)| gpu > (cpu / NANOS + MAX_GPUS_ABOVE_CPUS) * NANOS;
        if self.cpu.is_some_and(|cpu| cpu < MIN_CPU_NANOS) {
            Some(Size::Cpu)
        } else if self.memory.is_some_and(|memory| memory < MIN_MEMORY * NANOS)
            || self.memory_per_cpu().is_some_and(|bytes| !range.contains(&bytes))
        {
            Some(Size::Memory)
        } else {
            self.gpu.zip(self.cpu).is_some_and(has_too_many_gpus).then_some(Size::Gpu)
        }
    }

    pub(super) fn has_more_gpus_than_cpus(self) -> bool {
        self.gpu > self.cpu
    }

    pub(super) fn has_usual_memory(self) -> bool {
        self.memory_per_cpu().is_some_and(|bytes| USUAL_MEMORY_PER_CPU.contains(&bytes))
    }
}
