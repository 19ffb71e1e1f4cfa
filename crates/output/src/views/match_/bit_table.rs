//! The bit table of `--explain`: one column per capability value, one row for the machine type and
//! each flavor.

use cpcap_base::sanitize::escape_line;
use cpcap_gardener::capability::{Bit, CapabilityRow, FlavorSelection};
use cpcap_ops::match_::MappedResult;

use crate::Document;
use crate::views::match_::MatchDisplayOptions;
use crate::views::match_::comparison::list_row_names;
use crate::views::match_::printer::{MatchStatus, write_line};
use crate::wrap::{display_width, pad_to_width};

const INDENT: usize = 4;

struct BitColumn<'t> {
    index: usize,
    bit: Bit<'t>,
    width: usize,
}

/// Writes the table for a machine type index and a version index.
pub(super) fn write(
    view: &MappedResult<'_>,
    (machine, version): (usize, usize),
    selection: &FlavorSelection<'_>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let matcher = view.matcher;
    let flavors = &matcher.versions()[version].flavors;
    if matcher.vocabulary().is_empty() || flavors.is_empty() {
        return;
    }
    let mut rows: Vec<(String, &CapabilityRow<'_>)> =
        vec![("machine type".to_owned(), &matcher.machines()[machine].row)];
    let names = list_row_names(matcher, &matcher.versions()[version]);
    rows.extend(flavors.iter().enumerate().map(|(index, row)| {
        let status =
            if selection.compatible.contains(&index) { MatchStatus::Yes } else { MatchStatus::No };
        (format!("{} {}", status.symbol(), escape_line(&names[index])), row)
    }));
    let label_width = rows.iter().map(|(label, _)| display_width(label)).max().unwrap_or(0);
    let text = "As bits: ✓ marks flavors that share a 1 with the machine type in every \
        capability; the largest number wins.";
    out.paragraph(2, text);
    let available = options.width.saturating_sub(INDENT + label_width + 2).max(20);
    for block in split_into_blocks(&matcher.layout().bits().collect::<Vec<_>>(), available) {
        let line = |label: &str, cell: &dyn Fn(&BitColumn<'_>) -> String| {
            let cells = block
                .iter()
                .map(|column| pad_to_width(&cell(column), column.width))
                .collect::<Vec<_>>();
            format!("{}  {}", pad_to_width(label, label_width), cells.join(" "))
        };
        write_line(out, INDENT, &format!("{:label_width$}  {}", "", format_header(&block)));
        let values = line("", &|column| column.bit.value.to_owned());
        write_line(out, INDENT, &values);
        for (label, row) in &rows {
            let bits = line(label, &|column| u8::from(row.has(column.index)).to_string());
            write_line(out, INDENT, &bits);
        }
        let step =
            |column: &BitColumn<'_>| selection.steps.iter().position(|step| step.bit == column.bit);
        if block.iter().any(|column| step(column).is_some()) {
            let steps = line("step", &|column| {
                step(column).map_or_else(String::new, |step| (step + 1).to_string())
            });
            write_line(out, INDENT, &steps);
        }
    }
}

/// Splits the columns into blocks that fit the available width.
fn split_into_blocks<'t>(bits: &[(usize, Bit<'t>)], available: usize) -> Vec<Vec<BitColumn<'t>>> {
    let mut blocks: Vec<Vec<BitColumn<'_>>> = vec![Vec::new()];
    let mut used = 0;
    for group in bits.chunk_by(|(_, a), (_, b)| a.capability == b.capability) {
        let capability = group[0].1.capability;
        let mut columns: Vec<_> = group
            .iter()
            .map(|&(index, bit)| BitColumn { index, bit, width: display_width(bit.value) + 1 })
            .collect();
        widen_last_column(&mut columns);
        let total: usize = columns.iter().map(|column| column.width + 1).sum();
        if used > 0 && used + total > available {
            blocks.push(Vec::new());
            used = 0;
        }
        for mut column in columns {
            if used > 0 && used + column.width + 1 > available {
                blocks.push(Vec::new());
                used = 0;
                column.width = column.width.max(display_width(capability));
            }
            used += column.width + 1;
            if let Some(block) = blocks.last_mut() {
                block.push(column);
            }
        }
    }
    blocks
}

/// Returns the header line, with each capability name above its columns.
fn format_header(block: &[BitColumn<'_>]) -> String {
    let groups = block.chunk_by(|a, b| a.bit.capability == b.bit.capability);
    let name = |group: &[BitColumn<'_>]| {
        let total: usize = group.iter().map(|column| column.width + 1).sum();
        pad_to_width(group[0].bit.capability, total - 1)
    };
    groups.map(name).collect::<Vec<_>>().join(" ")
}

/// Widens the last column of a capability until the capability's name fits above them.
fn widen_last_column(columns: &mut [BitColumn<'_>]) {
    let Some(name) = columns.first().map(|column| display_width(column.bit.capability)) else {
        return;
    };
    let total: usize = columns.iter().map(|column| column.width + 1).sum();
    if let Some(last) = columns.last_mut() {
        last.width += (name + 2).saturating_sub(total);
    }
}
