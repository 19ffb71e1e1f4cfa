//! The names in the rows and columns of a page's tables, with the values that its filters compare.

use std::collections::HashMap;

use cpcap_analysis::messages::numbered_name;
use cpcap_base::sanitize::escape_name;
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::matching::Matcher;
use cpcap_ops::table::{ProfileTable, TableColumn, TableKind, TableRow};
use serde::Serialize;

use crate::html::ValueInterner;
use crate::views::table::column_names;

/// A machine type, volume type, image, version, zone or region. A filter ignores the entries that
/// lack its field.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Entry {
    name: String,
    /// The index of a machine type in the profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    machine: Option<usize>,
    /// The index of an image version in the profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    region: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    classification: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    architectures: Vec<String>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_unusable: bool,
}

/// What the rows and columns of a table stand for, as indexes of entries.
#[derive(Default, Serialize)]
pub(super) struct TableLayout {
    rows: Vec<Vec<usize>>,
    columns: Vec<Vec<usize>>,
    /// The machine types that have no row, because the table's region does not offer them.
    unoffered: Vec<usize>,
    /// The index of the explanations of its cells.
    #[serde(skip_serializing_if = "Option::is_none")]
    scope: Option<usize>,
}

/// The entries of all tables of a profile.
pub(super) struct EntryIndex<'m, 't> {
    matcher: &'m Matcher<'m, 't>,
    /// By name and occurrence.
    machines: HashMap<(&'t str, usize), usize>,
    /// By image, name and occurrence.
    versions: HashMap<(&'t str, &'t str, usize), usize>,
    entries: ValueInterner<Entry>,
}

impl<'m, 't> EntryIndex<'m, 't> {
    pub(super) fn new(matcher: &'m Matcher<'m, 't>) -> Self {
        let machines = matcher.machines().iter();
        let machines = machines.map(|machine| (*machine.machine_type.name, machine.nth));
        let versions = matcher.versions().iter();
        let versions =
            versions.map(|entry| (*entry.image.name, *entry.version.version(), entry.nth));
        Self {
            matcher,
            machines: machines.zip(0..).collect(),
            versions: versions.zip(0..).collect(),
            entries: ValueInterner::default(),
        }
    }

    pub(super) fn into_entries(self) -> Vec<Entry> {
        self.entries.values
    }

    pub(super) fn add_table(
        &mut self,
        table: &ProfileTable<'t>,
        scope: Option<usize>,
    ) -> TableLayout {
        let mut layout = TableLayout { scope, ..TableLayout::default() };
        for row in &table.rows {
            let entries = self.list_row(table.kind, row);
            layout.rows.push(self.add_all(entries));
        }
        for column in &table.columns {
            let entries = self.list_column(table.kind, column);
            layout.columns.push(self.add_all(entries));
        }
        let unoffered = table.region.iter().flat_map(|region| &region.unavailable_types);
        let unoffered = unoffered.map(|name| self.describe_machine(name, 1)).collect();
        layout.unoffered = self.add_all(unoffered);
        layout
    }

    fn add_all(&mut self, entries: Vec<Entry>) -> Vec<usize> {
        entries.into_iter().map(|entry| self.entries.add(entry)).collect()
    }

    fn list_row(&self, kind: TableKind, row: &TableRow<'t>) -> Vec<Entry> {
        let mut shared = Entry { is_unusable: !row.usable, ..Entry::default() };
        if let Some(listed) = &row.listed {
            let capabilities = listed.says.iter().flatten();
            let architectures = capabilities.filter(|(name, _)| *name == ARCHITECTURE);
            shared.image = Some(display_name(listed.image));
            shared.classification = Some(display_name(listed.classification.as_str()));
            shared.architectures = architectures
                .flat_map(|(_, values)| values)
                .map(|name| display_name(name))
                .collect();
        }
        let names = row.names.iter().zip(&row.nth);
        let entries = names.map(|(name, nth)| match kind {
            TableKind::Regions | TableKind::VolumeTypes => {
                Entry { name: display_name(&numbered_name(name, *nth)), ..shared.clone() }
            }
            _ => self.describe_machine(name, *nth),
        });
        entries.collect()
    }

    fn describe_machine(&self, name: &'t str, nth: usize) -> Entry {
        let index = self.machines.get(&(name, nth)).copied();
        let machine = index.map(|index| &self.matcher.machines()[index]);
        Entry {
            name: display_name(&numbered_name(name, nth)),
            machine: index,
            architectures: Vec::from_iter(
                machine.and_then(|machine| machine.architecture).map(display_name),
            ),
            is_unusable: machine.is_some_and(|machine| !machine.is_usable()),
            ..Entry::default()
        }
    }

    /// A column without names has one entry, for its image or region.
    fn list_column(&self, kind: TableKind, column: &TableColumn<'t>) -> Vec<Entry> {
        let group = Some(display_name(column.group));
        let shared = match kind {
            TableKind::Versions | TableKind::Flavors | TableKind::Images => Entry {
                image: group,
                classification: column.classification.map(|state| display_name(state.as_str())),
                ..Entry::default()
            },
            TableKind::MachineTypes | TableKind::VolumeTypes => {
                Entry { region: group, ..Entry::default() }
            }
            TableKind::Regions => Entry::default(),
        };
        let mut entries = Vec::new();
        for (position, name) in column_names(column).into_iter().enumerate() {
            let mut entry = Entry { name, ..shared.clone() };
            let key = (column.group, column.names[position], column.nth[position]);
            if kind == TableKind::Regions {
                entry.region = Some(entry.name.clone());
            } else if kind.is_compatibility()
                && let Some(&index) = self.versions.get(&key)
            {
                let architectures = self.matcher.versions()[index].architectures.iter();
                entry.architectures = architectures.map(|name| display_name(name)).collect();
                entry.version = Some(index);
            }
            entries.push(entry);
        }
        if entries.is_empty() { vec![shared] } else { entries }
    }
}

pub(super) fn display_name(name: &str) -> String {
    escape_name(name).into_owned()
}
