//! The CSV format of `table`: one RFC 4180 record per cell.

use std::collections::BTreeMap;
use std::io::{self, BufWriter, Write};

use crate::ops::table::{
    ArtifactAvailability, CellValue, ProfileTable, RegionalArtifact, TableColumn, TableKind,
    TableRow,
};
use crate::output::csv::{self, format_bool};
use crate::output::views::table::json::fit;

/// Writes a header and one record per cell. The tables must have been built with `expand`.
///
/// # Errors
/// Returns the writer's error.
pub fn write(tables: &[ProfileTable<'_>], out: &mut dyn Write) -> io::Result<()> {
    // Buffering avoids a dynamic call for each part of a record.
    let mut out = BufWriter::with_capacity(1 << 16, out);
    let Some(first) = tables.first() else {
        return Ok(());
    };
    writeln!(out, "{}", heading(first.kind))?;
    for table in tables {
        lines(table, &mut out)?;
    }
    out.flush()
}

fn heading(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions | TableKind::Images => {
            "file,profile,machine_type,architecture,usable,image,version,classification,compatible,flavor,ambiguous_flavors,documented_flavors"
        }
        TableKind::Flavors => {
            "file,profile,machine_type,architecture,usable,image,version,classification,flavor,capabilities,compatible,selected"
        }
        TableKind::MachineTypes => "file,profile,machine_type,usable,region,zone,available",
        TableKind::VolumeTypes => "file,profile,volume_type,usable,region,zone,available",
        TableKind::Regions => {
            "file,profile,image,version,classification,flavor,capabilities,region,found,field,artifact"
        }
    }
}

/// Writes the records, formatting each row, column and distinct cell only once.
fn lines(table: &ProfileTable<'_>, out: &mut impl Write) -> io::Result<()> {
    if table.kind == TableKind::Regions {
        return table
            .rows
            .iter()
            .try_for_each(|row| artifacts(table, row, out));
    }
    let columns: Vec<String> = table
        .columns
        .iter()
        .map(|column| column_text(table, column))
        .collect();
    let cells: Vec<String> = table
        .marks
        .iter()
        .map(|mark| cell_text(table.kind, mark))
        .collect();
    for row in &table.rows {
        let start = row_text(table, row);
        for (column, middle) in table.columns.iter().zip(&columns) {
            out.write_all(start.as_bytes())?;
            out.write_all(middle.as_bytes())?;
            out.write_all(cells[table.index(row, column)].as_bytes())?;
        }
    }
    Ok(())
}

/// Writes one record per region for a version and flavor.
fn artifacts(table: &ProfileTable<'_>, row: &TableRow<'_>, out: &mut impl Write) -> io::Result<()> {
    let Some(listed) = &row.listed else {
        return Ok(());
    };
    let mut start = String::new();
    field(&mut start, table.subject.file);
    field(&mut start, &table.subject.name.qualified());
    field(&mut start, listed.image);
    field(&mut start, &row.names.join(" "));
    field(&mut start, listed.classification.as_str());
    field(
        &mut start,
        &listed
            .flavor
            .map_or_else(String::new, |flavor| flavor.to_string()),
    );
    field(
        &mut start,
        &listed
            .says
            .as_deref()
            .map_or_else(String::new, capabilities),
    );
    // There is at most one artifact without regions.
    let everywhere = || {
        listed
            .artifacts
            .first()
            .filter(|placed| placed.regions.is_empty())
    };
    let mut by_region: BTreeMap<&str, &RegionalArtifact<'_>> = BTreeMap::new();
    for placed in &listed.artifacts {
        by_region.extend(placed.regions.iter().map(|region| (*region, placed)));
    }
    for column in &table.columns {
        let region = column.names.first().copied().unwrap_or_default();
        let placed = by_region.get(region).copied().or_else(everywhere);
        let mut line = start.clone();
        field(&mut line, region);
        field(
            &mut line,
            placed
                .map_or(ArtifactAvailability::None, |placed| placed.found)
                .code(),
        );
        let names = placed.map_or(&[][..], |placed| &placed.names);
        let [fields, values] = [
            |(field, _): &(&'static str, &str)| (*field).to_owned(),
            |(_, value): &(&'static str, &str)| (*value).to_owned(),
        ]
        .map(|part| names.iter().map(part).collect::<Vec<String>>().join(" "));
        field(&mut line, &fields);
        field(&mut line, &values);
        // Replace the trailing comma.
        line.pop();
        line.push('\n');
        out.write_all(line.as_bytes())?;
    }
    Ok(())
}

fn row_text(table: &ProfileTable<'_>, row: &TableRow<'_>) -> String {
    let mut text = String::new();
    field(&mut text, table.subject.file);
    field(&mut text, &table.subject.name.qualified());
    field(&mut text, &row.names.join(" "));
    if !matches!(table.kind, TableKind::MachineTypes | TableKind::VolumeTypes) {
        field(&mut text, row.architecture.unwrap_or_default());
    }
    field(&mut text, format_bool(row.usable));
    text
}

fn column_text(table: &ProfileTable<'_>, column: &TableColumn<'_>) -> String {
    let mut text = String::new();
    field(&mut text, column.group);
    if table.kind == TableKind::Images {
        return text;
    }
    field(&mut text, &column.names.join(" "));
    if let Some(classification) = column.classification {
        field(&mut text, classification.as_str());
    }
    if table.kind == TableKind::Flavors {
        field(
            &mut text,
            &column
                .flavor
                .map_or_else(String::new, |(flavor, _)| flavor.to_string()),
        );
        let flavor_values = column
            .flavor
            .and_then(|(_, flavor_values)| table.flavors.get(flavor_values));
        field(
            &mut text,
            &flavor_values.map_or_else(String::new, |flavor_values| capabilities(flavor_values)),
        );
    }
    text
}

/// `architecture=amd64;storageAccess=NVMe,SCSI`
fn capabilities(flavor_values: &[(&str, Vec<&str>)]) -> String {
    let parts: Vec<String> = flavor_values
        .iter()
        .map(|(name, values)| format!("{name}={}", values.join(",")))
        .collect();
    parts.join(";")
}

/// Formats the last fields of a record, including the newline.
fn cell_text(kind: TableKind, mark: &CellValue<'_>) -> String {
    let fit = |mark: &CellValue<'_>| {
        let result = fit(mark);
        let flavor = result
            .flavor
            .map_or_else(String::new, |index| index.to_string());
        let (tied, documented) = (
            numbers(&result.ambiguous_flavors),
            numbers(&result.documented_flavors),
        );
        format!("{},{flavor},{tied},{documented}\n", result.compatible)
    };
    match (kind, mark) {
        (
            _,
            CellValue::Default {
                version,
                classification,
                fit: result,
            },
        ) => {
            let mut text = String::new();
            field(&mut text, version);
            field(&mut text, classification.as_str());
            text + &fit(result)
        }
        (TableKind::Versions, _) => fit(mark),
        (TableKind::Images, _) => format!(",,{}", fit(mark)),
        (TableKind::Flavors, CellValue::Unfit) => "false,false\n".to_owned(),
        (TableKind::Flavors, CellValue::Fits) => "true,\n".to_owned(),
        (TableKind::Flavors, CellValue::Tied) => "true,ambiguous\n".to_owned(),
        (TableKind::Flavors, _) => format!("true,{}\n", *mark == CellValue::Taken),
        (_, CellValue::Listed(found)) => format!("{}\n", found.code()),
        _ => format!("{}\n", *mark == CellValue::Available),
    }
}

/// Joins flavor indexes with spaces.
fn numbers(flavors: &[usize]) -> String {
    let numbers: Vec<String> = flavors.iter().map(ToString::to_string).collect();
    numbers.join(" ")
}

/// Adds a field and its comma.
fn field(text: &mut String, value: &str) {
    csv::write_field(text, value);
    text.push(',');
}
