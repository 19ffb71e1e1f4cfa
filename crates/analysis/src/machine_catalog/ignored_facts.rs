//! Names the columns and cells of catalogs that are understood, but not believed.

use std::collections::HashSet;

use cpcap_base::machine_catalog::MachineCatalog;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::shared_list::SharedList;
use cpcap_gardener::hardware::{ColumnSubject, HardwareIndex, IgnoredColumn, Size, SizeEvidence};

use super::unused::{CatalogProblem, MAX_PROBLEMS_PER_COLUMN};
use crate::messages::quoted;

#[derive(Clone, Debug)]
struct IgnoredFact {
    subject: ColumnSubject,
    is_column: bool,
    problem: CatalogProblem,
}

/// What the profiles of a run have found. Each column and each cell is listed once.
#[derive(Clone, Debug, Default)]
pub(crate) struct IgnoredFacts {
    entries: Vec<IgnoredFact>,
    /// The catalog, the subject and, for a cell, the machine type of each entry.
    known: HashSet<(String, String, Option<String>)>,
}

impl IgnoredFacts {
    pub(super) fn add_profile(
        &mut self,
        index: &HardwareIndex<'_>,
        types: &SharedList<MachineType<'_>>,
    ) {
        for column in &index.ignored_columns {
            self.add(column.subject.clone(), None, describe_column(column));
        }
        for machine_type in types.iter().filter(|machine| *machine.usable != Some(false)) {
            let name = *machine_type.name;
            let hardware = index.look_up(name);
            for size in Size::ALL {
                let reason = match hardware.weigh_listed_size(size, machine_type) {
                    Some(SizeEvidence::Implausible(value)) => format!(
                        "{} is implausible for it; check the number and its unit",
                        quoted(&size.format(value))
                    ),
                    Some(SizeEvidence::Ambiguous(values)) => {
                        let [small, large] = values.map(|value| quoted(&size.format(value)));
                        format!(
                            "it can be {small} or {large}; remove the thousands separator, or add \
                             a decimal place"
                        )
                    }
                    _ => continue,
                };
                let has_size = |catalog: &&&MachineCatalog| {
                    catalog.types.get(name).is_some_and(|facts| !size.list(facts).is_empty())
                };
                let Some(catalog) = index.catalogs.iter().find(has_size) else { continue };
                let problem = CatalogProblem {
                    file: catalog.name.clone(),
                    line: catalog.lines.get(name).copied().unwrap_or(1),
                    message: format!(
                        "the `{}` of {} is ignored, because {reason}",
                        size.field(),
                        quoted(name)
                    ),
                };
                self.add(ColumnSubject::Size(size), Some(name), problem);
            }
        }
    }

    fn add(&mut self, subject: ColumnSubject, machine_type: Option<&str>, problem: CatalogProblem) {
        let name = subject.name().to_owned();
        if self.known.insert((problem.file.clone(), name, machine_type.map(str::to_owned))) {
            self.entries.push(IgnoredFact { subject, is_column: machine_type.is_none(), problem });
        }
    }

    pub(super) fn has_column(&self, catalog: &str, name: &str) -> bool {
        self.known.contains(&(catalog.to_owned(), name.to_owned(), None))
    }

    /// The cells of a column that is named need no mention.
    pub(super) fn list_problems(&self, catalog: &str) -> Vec<CatalogProblem> {
        let mut problems = Vec::new();
        let entries = self.entries.iter().filter(|entry| entry.problem.file == catalog);
        for size in Size::ALL {
            let entries =
                entries.clone().filter(|entry| entry.subject == ColumnSubject::Size(size));
            if let Some(column) = entries.clone().find(|entry| entry.is_column) {
                problems.push(column.problem.clone());
                continue;
            }
            let mut cells: Vec<_> = entries.map(|entry| entry.problem.clone()).collect();
            let omitted = cells.len().saturating_sub(MAX_PROBLEMS_PER_COLUMN);
            if omitted > 1 {
                cells.truncate(MAX_PROBLEMS_PER_COLUMN + 1);
                cells[MAX_PROBLEMS_PER_COLUMN].message =
                    format!("the `{}` of {omitted} more machine types is ignored", size.field());
            }
            problems.extend(cells);
        }
        let features = entries.filter(|entry| matches!(entry.subject, ColumnSubject::Feature(_)));
        problems.extend(features.map(|entry| entry.problem.clone()));
        problems
    }
}

fn describe_column(column: &IgnoredColumn<'_>) -> CatalogProblem {
    let IgnoredColumn { catalog, subject, has_wrong_unit, machine_type, value } = column;
    let name = subject.name();
    let fields = catalog.field_columns.iter().filter(|column| column.field == name);
    let capabilities = catalog.columns.iter().filter(|column| column.name == name);
    let located = fields
        .map(|column| (&column.heading, column.line))
        .chain(capabilities.map(|column| (&column.name, column.line)))
        .next();
    let ignored = match located {
        Some((heading, _)) => format!("the column {}", quoted(heading)),
        None => format!("the `{name}` of every machine type"),
    };
    let reason = if *has_wrong_unit {
        "its unit seems wrong"
    } else {
        "it disagrees with most machine types"
    };
    let advice = match subject {
        ColumnSubject::Feature(_) => "check what the column lists",
        ColumnSubject::Size(_) if !has_wrong_unit => {
            "check that it has this size, and not another one"
        }
        ColumnSubject::Size(Size::Memory) if located.is_some() => {
            "name the right unit, as in `memory (GiB)` or `memory (MiB)`"
        }
        ColumnSubject::Size(Size::Memory) => "write it in MiB",
        ColumnSubject::Size(Size::Cpu) => "write the number of CPUs",
        ColumnSubject::Size(Size::Gpu) => "write the number of GPUs",
    };
    CatalogProblem {
        file: catalog.name.clone(),
        line: located.map_or(1, |(_, line)| line),
        message: format!(
            "{ignored} is ignored, because {reason}: {} would have `{name}: {value}`; {advice}",
            quoted(machine_type)
        ),
    }
}
