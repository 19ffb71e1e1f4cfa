//! Names the columns and cells of catalogs whose sizes are not believed.

use std::collections::HashSet;

use super::unused::{CatalogProblem, MAX_PROBLEMS_PER_COLUMN};
use crate::analysis::messages::quoted;
use crate::base::machine_catalog::MachineCatalog;
use crate::base::model::cloudprofile::MachineType;
use crate::gardener::hardware::{HardwareIndex, IgnoredColumn, Size, SizeEvidence};

#[derive(Clone, Debug)]
struct IgnoredSize {
    size: Size,
    is_column: bool,
    problem: CatalogProblem,
}

/// What the profiles of a run have found. Each column and each cell is listed once.
#[derive(Clone, Debug, Default)]
pub(crate) struct IgnoredSizes {
    entries: Vec<IgnoredSize>,
    /// The catalog, the field and, for a cell, the machine type of each entry.
    known: HashSet<(String, &'static str, Option<String>)>,
}

impl IgnoredSizes {
    pub(super) fn add_profile(&mut self, index: &HardwareIndex<'_>, types: &[MachineType<'_>]) {
        for column in &index.ignored_columns {
            self.add(column.size, None, describe_column(column));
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
                self.add(size, Some(name), problem);
            }
        }
    }

    fn add(&mut self, size: Size, machine_type: Option<&str>, problem: CatalogProblem) {
        if self.known.insert((problem.file.clone(), size.field(), machine_type.map(str::to_owned)))
        {
            self.entries.push(IgnoredSize { size, is_column: machine_type.is_none(), problem });
        }
    }

    /// The cells of a column that is named need no mention.
    pub(crate) fn list_problems(&self, catalog: &str) -> Vec<CatalogProblem> {
        let mut problems = Vec::new();
        for size in Size::ALL {
            let entries = self.entries.iter();
            let entries =
                entries.filter(|entry| entry.size == size && entry.problem.file == catalog);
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
        problems
    }
}

fn describe_column(column: &IgnoredColumn<'_>) -> CatalogProblem {
    let IgnoredColumn { catalog, size, has_wrong_unit, machine_type, value } = column;
    let located = catalog.size_columns.iter().find(|column| column.field == size.field());
    let subject = match located {
        Some(column) => format!("the column {}", quoted(&column.heading)),
        None => format!("the `{}` of every machine type", size.field()),
    };
    let reason = if *has_wrong_unit {
        "its unit seems wrong"
    } else {
        "it disagrees with every machine type"
    };
    let advice = match size {
        _ if !has_wrong_unit => "check that it has this size, and not another one",
        Size::Memory if located.is_some() => {
            "name the right unit, as in `memory (GiB)` or `memory (MiB)`"
        }
        Size::Memory => "write it in MiB",
        Size::Cpu => "write the number of CPUs",
        Size::Gpu => "write the number of GPUs",
    };
    CatalogProblem {
        file: catalog.name.clone(),
        line: located.map_or(1, |column| column.line),
        message: format!(
            "{subject} is ignored, because {reason}: {} would have `{}: {}`; {advice}",
            quoted(machine_type),
            size.field(),
            size.format(*value)
        ),
    }
}
