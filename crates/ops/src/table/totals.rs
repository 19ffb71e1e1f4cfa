//! Counts the cells of a row or column in which a pair runs, or an entry is available.

use cpcap_base::model::lifecycle::CurrentClassification;

use super::{
    ArtifactAvailability, CellLabel, CellValue, ProfileTable, TableColumn, TableKind, TableRow,
};

/// Numbers of names, rather than of the cells that they share.
#[derive(Clone, Copy, Debug, Default)]
pub struct Total {
    pub matching: usize,
    /// These depend on an invalid entry.
    pub unknown: usize,
    pub all: usize,
}

impl Total {
    fn add(&mut self, names: usize, is_match: Option<bool>) {
        self.all += names;
        match is_match {
            Some(true) => self.matching += names,
            Some(false) => {}
            None => self.unknown += names,
        }
    }
}

impl<'t> ProfileTable<'t> {
    pub fn count_row(&self, row: &TableRow<'t>) -> Total {
        let mut total = Total::default();
        for column in &self.columns {
            total.add(column.names.len().max(1), self.is_match(row, column));
        }
        if self.kind == TableKind::Flavors {
            // A version has several columns, of which at most one is selected.
            total.all = self.version_count;
            total.unknown = total.unknown.min(total.all);
        }
        total
    }

    pub fn count_column(&self, column: &TableColumn<'t>) -> Total {
        let mut total = Total::default();
        for row in &self.rows {
            total.add(row.names.len(), self.is_match(row, column));
        }
        total
    }

    /// Returns `None` for the cell of an invalid entry.
    fn is_match(&self, row: &TableRow<'t>, column: &TableColumn<'t>) -> Option<bool> {
        let cell = self.mark(row, column);
        let Some(details) = self.details.get(self.cell_index(row, column)) else {
            return Some(matches!(
                cell,
                CellValue::Available
                    | CellValue::Listed(
                        ArtifactAvailability::Artifact | ArtifactAvailability::Global
                    )
            ));
        };
        if details.label == CellLabel::Unknown {
            return None;
        }
        let (cell, version, classification) = match cell {
            CellValue::Default { version, classification, fit } => {
                (&**fit, Some(*version), Some(*classification))
            }
            _ => (cell, column.names.first().copied(), column.classification),
        };
        Some(
            matches!(cell, CellValue::Fits | CellValue::Flavor { .. } | CellValue::Taken)
                && details.reason.is_none()
                && row.usable
                && classification.is_some_and(CurrentClassification::is_active)
                && !version.is_some_and(|version| self.lacks_kubernetes(column.group, version)),
        )
    }

    /// Whether the constraint of a version excludes every offered Kubernetes version.
    pub(super) fn lacks_kubernetes(&self, image: &str, version: &str) -> bool {
        self.kubelet_restrictions.iter().any(|restriction| {
            restriction.allowed.is_empty()
                && restriction.image == image
                && restriction.versions.contains(&version)
        })
    }
}
