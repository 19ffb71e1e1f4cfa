//! Compares the cells of an HTML table with the JSON output, which merges fewer rows and columns.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::sanitize::escape_name;
use serde_json::{Value, json};

/// The flavor that a row names, and the text of its cells.
pub(super) type ShownRow = (String, Vec<String>);

/// Returns one key for each name in a row or column.
fn list_keys(line: &Value) -> Vec<String> {
    let display = |name: &Value| name.as_str().map(|name| escape_name(name).into_owned());
    let group = format!("{:?} {}", display(&line["image"]), line["region"]);
    let lists = ["machineTypes", "names", "versions", "zones", "regions"];
    match lists.iter().find_map(|key| line[key].as_array()).filter(|names| !names.is_empty()) {
        Some(names) => names.iter().map(|name| format!("{group} {:?}", display(name))).collect(),
        None => vec![group],
    }
}

/// Returns the positions of the cells of each pair of names. Flavors and duplicates give several.
fn locate_cells(table: &Value) -> BTreeMap<(String, String), Vec<(usize, usize)>> {
    let list = |axis: &str| -> Vec<(usize, String)> {
        let lines = table[axis].as_array().unwrap().iter().enumerate();
        lines
            .flat_map(|(index, line)| list_keys(line).into_iter().map(move |key| (index, key)))
            .collect()
    };
    let columns = list("columns");
    let mut cells = BTreeMap::<_, Vec<_>>::new();
    for (row, row_key) in list("rows") {
        for (column, column_key) in &columns {
            cells.entry((row_key.clone(), column_key.clone())).or_default().push((row, *column));
        }
    }
    cells
}

/// Returns how the text of a JSON cell starts.
fn format_cell(kind: &str, cell: &Value) -> String {
    let symbol = match cell {
        Value::Bool(true) => "✓",
        Value::Bool(false) => "✗",
        Value::String(found) => match found.as_str() {
            "artifact" => "✓",
            "none" => "✗",
            "nameless" => "?",
            other => other,
        },
        _ if cell["compatible"] == false => "✗",
        _ if cell["selected"] == "yes" => "★",
        _ if cell["selected"] == "ambiguous" || cell["ambiguousFlavors"].is_array() => "?",
        _ if kind == "images" && cell["version"].is_null() => "o",
        _ if kind == "flavors" => "o",
        _ => "✓",
    };
    cell["version"].as_str().map_or(symbol.to_owned(), |version| format!("{version} {symbol}"))
}

fn is_same_cell(kind: &str, text: &str, cell: &Value) -> bool {
    // The JSON of a compatibility table does not consider provider images.
    let mut text = text.replace("✗ no image", if kind == "flavors" { "★" } else { "✓" });
    if kind == "flavors" {
        // The JSON does not mark a version without flavors.
        text = text.replace('✓', "o");
    }
    text.starts_with(&format_cell(kind, cell))
        && text.contains('≠') == cell["documentedFlavors"].is_array()
        && cell["classification"]
            .as_str()
            .is_none_or(|name| name == "supported" || text.ends_with(name))
}

/// Describes the rows and columns of a page's compatibility table as the JSON output does.
fn describe_layout(data: &Value, index: usize) -> Value {
    let position = |value: &Value| usize::try_from(value.as_u64().unwrap()).unwrap();
    let sheet = &data["sheets"][index];
    let entries = &data["profiles"][position(&sheet["profile"])]["entries"];
    let describe = |line: &Value| {
        let members = line.as_array().unwrap().iter().map(|id| &entries[position(id)]);
        let names = members.map(|entry| entry["name"].as_str().unwrap());
        // The JSON does not number duplicates.
        let names =
            names.filter_map(|name| name.split(" #").next()).filter(|name| !name.is_empty());
        json!({"image": entries[position(&line[0])]["image"], "names": Vec::from_iter(names)})
    };
    let list = |axis: &str| -> Vec<Value> {
        sheet["layouts"][0][axis].as_array().unwrap().iter().map(describe).collect()
    };
    json!({"rows": list("rows"), "columns": list("columns")})
}

/// `shown` are the rows of the table at an index, on a page with this embedded data.
#[track_caller]
pub(super) fn assert_cells_match(shown: &[ShownRow], (data, index): (&Value, usize), json: &Value) {
    let kind = json["kind"].as_str().unwrap();
    let has_pairs = ["versions", "flavors", "images"].contains(&kind);
    let displayed = &if has_pairs { describe_layout(data, index) } else { json.clone() };
    assert_eq!(shown.len(), displayed["rows"].as_array().unwrap().len());
    let on_page = locate_cells(displayed);
    let in_json = locate_cells(json);
    assert!(on_page.keys().eq(in_json.keys()), "{kind}");
    let mut flavors = BTreeSet::new();
    for (key, positions) in &in_json {
        let cells: Vec<&Value> =
            positions.iter().map(|(row, column)| &json["rows"][row]["cells"][column]).collect();
        let texts: Vec<&String> =
            on_page[key].iter().map(|&(row, column)| &shown[row].1[column]).collect();
        // The JSON compares only capabilities, but the API server also needs one architecture.
        if has_pairs && json["rows"][positions[0].0]["architecture"].is_null() {
            assert!(texts.iter().all(|text| text.contains('✗')), "{kind} {key:?}: {texts:?}");
            continue;
        }
        assert!(
            cells.iter().all(|cell| texts.iter().any(|text| is_same_cell(kind, text, cell)))
                && texts.iter().all(|text| cells.iter().any(|cell| is_same_cell(kind, text, cell))),
            "{kind} {key:?}: {texts:?} {cells:?}"
        );
        if let ([cell], [text]) = (&cells[..], &texts[..])
            && let Some(index) = cell["flavor"].as_u64()
            && let Some(label) = text.strip_prefix('✓')
        {
            let label = label.trim_matches([' ', '≠']);
            let name = if label.is_empty() { &shown[on_page[key][0].0].0 } else { label };
            flavors.insert((&key.1, index, name));
        }
    }
    // Within a version, names and indexes correspond one to one.
    let indexes: BTreeSet<_> = flavors.iter().map(|(version, index, _)| (version, index)).collect();
    let names: BTreeSet<_> = flavors.iter().map(|(version, _, name)| (version, name)).collect();
    assert!(indexes.len() == flavors.len() && names.len() == flavors.len(), "{flavors:?}");
}
