//! The list of machine types that `match --region` and `table --availability` print.

use cpcap_analysis::messages::{join_truncated, numbered_name};
use cpcap_base::limit::Limit;
use cpcap_base::sanitize::escape_name;
use cpcap_ops::table::MachineTypeDetails;

use crate::wrap::{LongWordPolicy, wrap_text};
use crate::{ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

/// Longer lists of zones are abbreviated.
const MAX_ZONES: usize = 6;
/// Longer names are split, so that they fit a narrow terminal.
const NAME_WIDTH: usize = 44;

/// Writes one row per machine type. `expand` lists all of its unavailable zones.
pub(super) fn write_machine_types(
    machines: &[MachineTypeDetails<'_>],
    expand: bool,
    out: &mut Document,
) {
    if machines.is_empty() {
        return;
    }
    let headings = ["Machine type", "CPU", "Memory", "GPU", "Unavailable zones"];
    let mut table = DocumentTable::new(headings, ColumnWidths::Within);
    let limit = Limit::unless(expand, MAX_ZONES);
    for machine in machines {
        let mut zones = Vec::new();
        for unavailable in &machine.unavailable_zones {
            if unavailable.whole_region {
                zones.push(format!("all of {}", escape_name(unavailable.region)));
            } else {
                zones.extend(unavailable.zones.iter().map(|zone| escape_name(zone).into_owned()));
            }
        }
        let zones = match zones.as_slice() {
            [] => "none".to_owned(),
            zones => join_truncated(zones, MAX_ZONES - 1, limit),
        };
        let note = if machine.usable { "" } else { " (not usable)" };
        let name = format!("{}{note}", escape_name(&numbered_name(machine.name, machine.nth)));
        let name = wrap_text(&name, NAME_WIDTH, NAME_WIDTH, LongWordPolicy::Split);
        let [cpu, memory, gpu] = machine.sizes().map(|size| size.unwrap_or("unknown"));
        let details = [cpu, memory, gpu, &zones].map(TableCell::from);
        table.row(std::iter::once(TableCell::lines(name, TextStyle::PLAIN)).chain(details));
    }
    out.blank();
    out.push(DocumentBlock::Table(table));
}
