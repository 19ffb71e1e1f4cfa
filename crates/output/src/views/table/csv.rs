//! The CSV format of `table`: one RFC 4180 record per cell.

use std::collections::HashMap;
use std::io::{self, BufWriter, Write};

use cpcap_ops::table::{
    ArtifactAvailability, CellValue, ProfileTable, RegionalArtifact, TableColumn, TableKind,
    TableRow,
};

use crate::csv::{self, format_bool};
use crate::views::table::json::convert_compatibility;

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
    let region = if first.region.is_some() { ",region" } else { "" };
    writeln!(out, "{}{region}", csv_header(first.kind))?;
    for table in tables {
        write_records(table, &mut out)?;
    }
    out.flush()
}

fn csv_header(kind: TableKind) -> &'static str {
    match kind {
        TableKind::Versions | TableKind::Images => {
            "file,profile,machine_type,architecture,usable,image,version,classification,compatible,flavor,ambiguous_flavors,documented_flavors"
        }
        TableKind::Flavors => {
            "file,profile,machine_type,architecture,usable,image,version,classification,flavor,capabilities,compatible,selected"
        }
        TableKind::MachineTypes => {
            "file,profile,machine_type,usable,region,zone,available,cpu,memory,gpu"
        }
        TableKind::VolumeTypes => "file,profile,volume_type,usable,region,zone,available",
        TableKind::Regions => {
            "file,profile,image,version,classification,flavor,capabilities,region,found,field,artifact"
        }
    }
}

/// Writes the records, formatting each row, column and distinct cell only once.
fn write_records(table: &ProfileTable<'_>, out: &mut impl Write) -> io::Result<()> {
    if table.kind == TableKind::Regions {
        return table.rows.iter().try_for_each(|row| write_artifacts(table, row, out));
    }
    let columns: Vec<String> =
        table.columns.iter().map(|column| column_text(table, column)).collect();
    let cells: Vec<String> = table.cells.iter().map(|cell| cell_text(table.kind, cell)).collect();
    for (index, row) in table.rows.iter().enumerate() {
        let start = row_text(table, row);
        let mut end = String::new();
        if let Some(machine) = table.machine_types.get(index) {
            end.push(',');
            csv::write_fields(&mut end, &machine.sizes().map(Option::unwrap_or_default));
        }
        if let Some(region) = &table.region {
            end.push(',');
            csv::write_fields(&mut end, &[region.name]);
        }
        end.push('\n');
        for (column, middle) in table.columns.iter().zip(&columns) {
            out.write_all(start.as_bytes())?;
            out.write_all(middle.as_bytes())?;
            out.write_all(cells[table.cell_index(row, column)].as_bytes())?;
            out.write_all(end.as_bytes())?;
        }
    }
    Ok(())
}

/// Writes one record per region for a version and flavor.
fn write_artifacts(
    table: &ProfileTable<'_>,
    row: &TableRow<'_>,
    out: &mut impl Write,
) -> io::Result<()> {
    let Some(listed) = &row.listed else {
        return Ok(());
    };
    let start = format_fields(&[
        table.subject.file,
        &table.subject.name.qualified(),
        listed.image,
        &row.names.join(" "),
        listed.classification.as_str(),
        &format_index(listed.flavor),
        &format_capabilities(listed.says.as_deref().unwrap_or_default()),
    ]);
    // There is at most one artifact without regions.
    let everywhere = || listed.artifacts.first().filter(|artifact| artifact.regions.is_empty());
    let mut by_region: HashMap<&str, &RegionalArtifact<'_>> = HashMap::new();
    for artifact in &listed.artifacts {
        by_region.extend(artifact.regions.iter().map(|region| (*region, artifact)));
    }
    for column in &table.columns {
        let region = column.names.first().copied().unwrap_or_default();
        let artifact = by_region.get(region).copied().or_else(everywhere);
        let availability = artifact.map_or(ArtifactAvailability::None, |artifact| artifact.found);
        let names = artifact.iter().flat_map(|artifact| artifact.names.iter().copied());
        let (fields, values): (Vec<&str>, Vec<&str>) = names.unzip();
        let fields = fields.join(" ");
        let values = values.join(" ");
        let mut line = start.clone();
        csv::write_record(&mut line, &[region, availability.code(), &fields, &values]);
        out.write_all(line.as_bytes())?;
    }
    Ok(())
}

fn row_text(table: &ProfileTable<'_>, row: &TableRow<'_>) -> String {
    let profile = table.subject.name.qualified();
    let names = row.names.join(" ");
    let mut fields = vec![table.subject.file, &profile, &names];
    if !matches!(table.kind, TableKind::MachineTypes | TableKind::VolumeTypes) {
        fields.push(row.architecture.unwrap_or_default());
    }
    fields.push(format_bool(row.usable));
    format_fields(&fields)
}

fn column_text(table: &ProfileTable<'_>, column: &TableColumn<'_>) -> String {
    if table.kind == TableKind::Images {
        return format_fields(&[column.group]);
    }
    let mut text = format_fields(&[column.group, &column.names.join(" ")]);
    if let Some(classification) = column.classification {
        text += &format_fields(&[classification.as_str()]);
    }
    if table.kind == TableKind::Flavors {
        let (index, key) = column.flavor.unzip();
        let flavor = key.map_or(&[][..], |key| &table.flavors[key]);
        text += &format_fields(&[&format_index(index), &format_capabilities(flavor)]);
    }
    text
}

/// `architecture=amd64;storageAccess=NVMe,SCSI`
fn format_capabilities(flavor_values: &[(&str, Vec<&str>)]) -> String {
    let parts: Vec<String> =
        flavor_values.iter().map(|(name, values)| format!("{name}={}", values.join(","))).collect();
    parts.join(";")
}

/// Formats the fields of a record that describe its cell.
fn cell_text(kind: TableKind, cell: &CellValue<'_>) -> String {
    let fit = |cell: &CellValue<'_>| {
        let result = convert_compatibility(cell);
        let flavor = format_index(result.flavor);
        let tied = format_indices(&result.ambiguous_flavors);
        let documented = format_indices(&result.documented_flavors);
        format!("{},{flavor},{tied},{documented}", result.compatible)
    };
    match (kind, cell) {
        (_, CellValue::Default { version, classification, fit: result }) => {
            format_fields(&[version, classification.as_str()]) + &fit(result)
        }
        (TableKind::Versions, _) => fit(cell),
        (TableKind::Images, _) => format!(",,{}", fit(cell)),
        (TableKind::Flavors, CellValue::Unfit) => "false,false".to_owned(),
        (TableKind::Flavors, CellValue::Fits) => "true,".to_owned(),
        (TableKind::Flavors, CellValue::Tied) => "true,ambiguous".to_owned(),
        (TableKind::Flavors, _) => format!("true,{}", *cell == CellValue::Taken),
        (_, CellValue::Listed(availability)) => availability.code().to_owned(),
        _ => format_bool(*cell == CellValue::Available).to_owned(),
    }
}

/// Joins flavor indexes with spaces.
fn format_indices(flavors: &[usize]) -> String {
    let numbers: Vec<String> = flavors.iter().map(ToString::to_string).collect();
    numbers.join(" ")
}

fn format_index(flavor: Option<usize>) -> String {
    flavor.map_or_else(String::new, |index| index.to_string())
}

/// Formats fields that others will follow, each with its comma.
fn format_fields(fields: &[&str]) -> String {
    let mut text = String::new();
    csv::write_fields(&mut text, fields);
    text + ","
}
