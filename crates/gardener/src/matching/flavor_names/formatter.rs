//! Spells the values of the capabilities that name a flavor.

use std::collections::HashSet;

use super::UNRESTRICTED;
use crate::capability::{ARCHITECTURE, BitLayout, CapabilityRow, traits};

/// A longer list of values is named by the values that it lacks, if those are fewer.
const MAX_VALUES: usize = 3;

pub struct NameFormatter<'m, 't> {
    layout: &'m BitLayout<'t>,
    /// The values that several capabilities define.
    shared: HashSet<&'t str>,
}

impl<'m, 't> NameFormatter<'m, 't> {
    pub fn new(layout: &'m BitLayout<'t>) -> Self {
        let mut seen = HashSet::new();
        let values = layout.bits().map(|(_, bit)| bit.value);
        Self { layout, shared: values.filter(|value| !seen.insert(*value)).collect() }
    }

    pub(super) fn format(&self, row: &CapabilityRow<'t>, capabilities: &[usize]) -> String {
        let (architecture, others): (Vec<usize>, Vec<usize>) =
            capabilities.iter().partition(|index| self.layout.name(**index) == ARCHITECTURE);
        let parts: Vec<String> = architecture
            .into_iter()
            .chain(others)
            .map(|index| self.format_values(row, index))
            .collect();
        if parts.is_empty() { UNRESTRICTED.to_owned() } else { parts.join(" ") }
    }

    /// Whether a value is understood without its capability.
    pub fn is_clear(&self, value: &str) -> bool {
        value.len() > 1
            && value.contains(char::is_alphabetic)
            && !traits::is_boolean(value)
            && !traits::is_absence(value)
            && !self.shared.contains(value)
    }

    /// Returns `nvidia` or `NVMe+SCSI`. Values that mean nothing alone get the capability's name.
    fn format_values(&self, row: &CapabilityRow<'t>, capability: usize) -> String {
        let name = self.layout.name(capability);
        let values = self.layout.values(row, capability);
        let defined = self.layout.defined_values(capability);
        let are_defined = values.iter().all(|value| defined.contains(value));
        let lacking: Vec<&str> =
            defined.iter().copied().filter(|value| !values.contains(value)).collect();
        if values.is_empty() {
            format!("{name}=[]")
        } else if values.len() > 1 && values == defined && name != ARCHITECTURE {
            format!("{name}=any")
        } else if values.len() > MAX_VALUES.max(lacking.len()) && are_defined {
            format!("{name}!={}", lacking.join("+"))
        } else if are_defined && values.iter().all(|value| self.is_clear(value)) {
            values.join("+")
        } else {
            format!("{name}={}", values.join("+"))
        }
    }
}
