//! Reads a catalog in CSV: a name, sizes, and a column for each capability.

use std::io::{self, BufRead, Read};

use super::{Collector, FORMATS, scale_number};
use crate::analysis::messages::quoted;
use crate::base::machine_catalog::{
    ACCELERATION, CapabilityColumn, ColumnValue, FEATURES, MachineFacts, PROCESSOR,
};
use crate::base::model::quantity::Quantity;
use crate::gardener::provider::azure::ACCELERATED;

/// Every cell of an unknown column is kept, so the limit is lower than for JSON.
const MAX_BYTES: u64 = 16 << 20;
const MAX_COLUMNS: usize = 64;
/// A column with more distinct values is no capability, so their positions are not kept.
const MAX_LOCATED_VALUES: usize = 256;

#[derive(Clone, PartialEq)]
enum Column {
    Name,
    Cpu,
    Gpu,
    /// The MiB that a number without a unit stands for.
    Memory(f64),
    Architecture,
    Capability(String),
}

impl Column {
    /// Also knows the headings of `gcloud` and `openstack`.
    fn from_heading(heading: &str) -> Self {
        let letters: String = heading.chars().filter(char::is_ascii_alphanumeric).collect();
        match letters.to_ascii_lowercase().as_str() {
            "name" | "machinetype" => Self::Name,
            "cpu" | "cpus" | "vcpu" | "vcpus" | "guestcpus" => Self::Cpu,
            "gpu" | "gpus" => Self::Gpu,
            "memory" | "memorygb" | "memorygib" => Self::Memory(1024.0),
            "ram" | "memorymb" | "memorymib" => Self::Memory(1.0),
            "architecture" | "arch" => Self::Architecture,
            _ => {
                let mut features = FEATURES.iter().map(|feature| feature.name);
                let feature = features.find(|name| name.eq_ignore_ascii_case(heading));
                Self::Capability(feature.unwrap_or(heading).to_owned())
            }
        }
    }

    /// Adds a cell that is not empty to `facts`. The error says what was expected.
    fn read(&self, cell: &str, facts: &mut MachineFacts) -> Result<(), &'static str> {
        // `1,024` could be a thousand or a fraction.
        let has_decimal_comma = cell.split_once(',').is_some_and(|(_, digits)| digits.len() < 3);
        let number = if has_decimal_comma { cell.replace(',', ".") } else { cell.to_owned() };
        let scale_quantity = |nanos_per_unit: i128| {
            let quantity = Quantity::parse(&number).ok().filter(Quantity::has_digits)?;
            u64::try_from(quantity.nano_units()? / nanos_per_unit).ok()
        };
        let values =
            cell.split([',', ';', '|', '+', ' ', '[', ']']).filter(|value| !value.is_empty());
        match self {
            Self::Name => {}
            Self::Cpu => facts.millicpus.push(scale_quantity(1_000_000).ok_or("a number of CPUs")?),
            Self::Gpu => facts.gpus.push(scale_number(&number, 1.0).ok_or("a number of GPUs")?),
            Self::Memory(unit) => {
                let mib =
                    scale_number(&number, *unit).or_else(|| scale_quantity(1_000_000_000 << 20));
                facts.memory_mib.push(mib.ok_or("an amount of memory, such as `16Gi`")?);
            }
            Self::Architecture if cell == "ARCHITECTURE_UNSPECIFIED" => {}
            Self::Architecture => facts
                .set_feature(&PROCESSOR, [PROCESSOR.normalize(cell).ok_or("`amd64` or `arm64`")?]),
            Self::Capability(name) if name == ACCELERATION.name => {
                let known = values.map(|value| ACCELERATION.normalize(value));
                let mut known: Vec<_> =
                    known.collect::<Option<_>>().ok_or("`accelerated`, `basic` or both")?;
                // Hardware with accelerated networking also works without it.
                if known.contains(&ACCELERATED) {
                    known = ACCELERATION.list_values();
                }
                facts.set_feature(&ACCELERATION, known);
            }
            Self::Capability(name) => {
                facts.features.entry(name.clone()).or_default().extend(values.map(str::to_owned));
            }
        }
        Ok(())
    }
}

/// Records where the values of one row are.
fn locate_values(columns: &mut [CapabilityColumn], facts: &MachineFacts, line: u64) {
    for column in columns {
        for value in facts.features.get(&column.name).into_iter().flatten() {
            if let Some(known) = column.values.iter_mut().find(|known| known.value == *value) {
                known.count += 1;
            } else if column.values.len() < MAX_LOCATED_VALUES {
                column.values.push(ColumnValue {
                    value: value.clone(),
                    first_line: line,
                    count: 1,
                });
            }
        }
    }
}

fn list_capability_columns(columns: &[Column], line: u64) -> Vec<CapabilityColumn> {
    let mut located: Vec<CapabilityColumn> = Vec::new();
    for column in columns.iter().take(MAX_COLUMNS) {
        if let Column::Capability(name) = column
            && located.iter().all(|known| known.name != *name)
        {
            located.push(CapabilityColumn { name: name.clone(), line, values: Vec::new() });
        }
    }
    located
}

pub(super) fn read_table(mut input: impl BufRead, collector: &mut Collector<'_>) -> io::Result<()> {
    let mut header = Vec::new();
    let mut skipped = 0;
    // Spreadsheets and PowerShell may write a line before the headings.
    while input.read_until(b'\n', &mut header)? > 0
        && (header.trim_ascii().is_empty()
            || header.starts_with(b"sep=")
            || header.starts_with(b"#"))
    {
        header.clear();
        skipped += 1;
    }
    let count = |delimiter: &u8| memchr::memchr_iter(*delimiter, &header).count();
    let delimiter = [b'\t', b';', b','].into_iter().max_by_key(count).unwrap_or(b',');
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(header.chain(input));
    let headings = reader.byte_headers()?.clone();
    let columns: Vec<_> = headings
        .iter()
        .map(|heading| Column::from_heading(&String::from_utf8_lossy(heading)))
        .collect();
    let name_index = columns
        .iter()
        .position(|column| *column == Column::Name)
        .ok_or_else(|| io::Error::other(FORMATS))?;
    collector.catalog.columns = list_capability_columns(&columns, skipped + 1);
    for record in reader.byte_records() {
        let record = record?;
        collector.end_record();
        let line = skipped + record.position().map_or(0, csv::Position::line);
        let fail = |problem: String| io::Error::other(format!("line {line}: {problem}"));
        if columns.len() > MAX_COLUMNS
            || record.position().is_some_and(|position| position.byte() > MAX_BYTES)
        {
            return Err(io::Error::other(format!(
                "it is too large: the limits for CSV are 16 MiB and {MAX_COLUMNS} columns"
            )));
        }
        // Joined files repeat the headings.
        if record == headings || record.iter().all(<[u8]>::is_empty) {
            continue;
        }
        if record.len() != columns.len() {
            let cause = if record.len() < columns.len() {
                "the file may be cut off"
            } else {
                "separate several values with spaces"
            };
            return Err(fail(format!(
                "expected {} columns, but found {}; {cause}",
                columns.len(),
                record.len()
            )));
        }
        if record[name_index].is_empty() {
            return Err(fail("the name is empty".to_owned()));
        }
        let mut facts = MachineFacts::default();
        for (column, cell) in columns.iter().zip(&record).filter(|(_, cell)| !cell.is_empty()) {
            let cell = String::from_utf8_lossy(cell);
            column
                .read(&cell, &mut facts)
                .map_err(|expected| fail(format!("{} is not {expected}", quoted(&cell))))?;
        }
        locate_values(&mut collector.catalog.columns, &facts, line);
        collector.add(&String::from_utf8_lossy(&record[name_index]), &facts)?;
    }
    Ok(())
}
