//! Finds the image versions whose written flavors the provider's webhook replaces with other ones.

use cpcap_base::model::cloudprofile::MachineImageVersion;
use cpcap_gardener::capability::{BitLayout, CapabilityRow};

/// Compares a version as it is written with the one that the webhook makes of it.
pub fn has_replaced_flavors<'t>(
    layout: &BitLayout<'t>,
    before: &MachineImageVersion<'t>,
    after: &MachineImageVersion<'t>,
) -> bool {
    let written = before.capability_flavors.iter().map(|flavor| flavor.at);
    let effective = after.capability_flavors.iter().map(|flavor| flavor.at);
    !before.capability_flavors.is_empty()
        && written.ne(effective)
        && list_sorted_rows(layout, before) != list_sorted_rows(layout, after)
}

fn list_sorted_rows<'t>(
    layout: &BitLayout<'t>,
    version: &MachineImageVersion<'t>,
) -> Vec<CapabilityRow<'t>> {
    let mut rows: Vec<CapabilityRow<'t>> =
        version.capability_flavors.iter().map(|flavor| layout.row(&flavor.capabilities)).collect();
    rows.sort_unstable();
    rows
}
