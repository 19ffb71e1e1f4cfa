//! Arranges the impacts of an object as a table of machine types by image versions.

use std::collections::HashMap;

use cpcap_analysis::messages::image_version;
use cpcap_base::grouping::group_by_key;
use cpcap_base::text::KnownSecrets;
use cpcap_compare::impact::{FlavorEffect, Impact, ImpactKind};

use super::flavors::describe_flavor_transition;
use super::messages::artifact_transition;

/// The combinations of machine type and image version that a change affects.
#[derive(Clone, Debug)]
pub struct ChangeMatrix {
    pub object: String,
    pub columns: Vec<String>,
    /// For each impact, its changes by column.
    changes: Vec<Vec<(usize, CellChange)>>,
    /// Indexes into `changes`, with the machine types that share exactly those impacts.
    groups: Vec<(Vec<usize>, Vec<String>)>,
}

/// One change for a machine type and an image version.
#[derive(Clone, Debug)]
pub(crate) struct CellChange {
    pub kind: ImpactKind,
    pub label: &'static str,
    /// The old and new values, one line per region.
    pub values: Vec<String>,
}

impl ChangeMatrix {
    /// Returns `None` if no impact applies to a particular combination.
    pub(super) fn new(
        object: String,
        impacts: &[Impact<'_>],
        secrets: &KnownSecrets,
    ) -> Option<Self> {
        let mut columns = Vec::new();
        let mut changes = Vec::new();
        let mut machines = Vec::new();
        let mut column_indexes = HashMap::new();
        let is_shown =
            |impact: &&Impact<'_>| !matches!(impact.flavor, Some(FlavorEffect::Relabeled(_)));
        for impact in impacts.iter().filter(is_shown) {
            let Some((kind, label)) = classify_cell(impact) else {
                continue;
            };
            if impact.machine_types.is_empty() {
                continue;
            }
            let mut cells = Vec::new();
            for (&(image, version), values) in impact.images.iter().zip(values_by_image(impact)) {
                if version.is_empty() {
                    continue;
                }
                let column = *column_indexes.entry((image, version)).or_insert_with(|| {
                    columns.push(image_version(secrets.mask_name(image), version));
                    columns.len() - 1
                });
                let change = CellChange { kind, label, values };
                cells.push((column, change));
            }
            if !cells.is_empty() {
                machines.extend(
                    impact
                        .machine_types
                        .iter()
                        .map(|name| (secrets.mask_name(name), changes.len())),
                );
                changes.push(cells);
            }
        }
        let groups = group_by_key(
            group_by_key(machines).into_iter().map(|(name, indexes)| (indexes, name.to_owned())),
        );
        (!groups.is_empty()).then_some(Self { object, columns, changes, groups })
    }

    /// Returns the machine types of each row, and its changes by column.
    pub(crate) fn rows(&self) -> impl Iterator<Item = (&[String], Vec<Vec<&CellChange>>)> {
        self.groups.iter().map(|(indexes, machines)| {
            let mut cells = vec![Vec::new(); self.columns.len()];
            for (column, change) in indexes.iter().flat_map(|index| &self.changes[*index]) {
                cells[*column].push(change);
            }
            (machines.as_slice(), cells)
        })
    }
}

fn classify_cell(impact: &Impact<'_>) -> Option<(ImpactKind, &'static str)> {
    if impact.flavor.as_ref().and_then(FlavorEffect::boot_failure).is_some() {
        return Some((ImpactKind::Impossible, "admitted, but does not boot"));
    }
    Some((impact.kind(), cell_label(impact.kind())?))
}

fn cell_label(kind: ImpactKind) -> Option<&'static str> {
    match kind {
        ImpactKind::Impossible => Some("no longer usable"),
        ImpactKind::NoArtifact => Some("provider image is missing"),
        ImpactKind::Incompatible => Some("no longer compatible"),
        ImpactKind::Compatible => Some("now compatible"),
        ImpactKind::Flavor => Some("flavor changes"),
        ImpactKind::Artifact => Some("provider image changes"),
        _ => None,
    }
}

/// Returns the old and new values for each of `impact.images`.
fn values_by_image(impact: &Impact<'_>) -> Vec<Vec<String>> {
    let flavors = (impact.kind() == ImpactKind::Flavor).then(|| describe_flavor_transition(impact));
    let mut values = vec![Vec::from_iter(flavors); impact.images.len()];
    for replacement in impact.moves() {
        let change =
            artifact_transition(replacement.before.as_deref(), replacement.after.as_deref());
        if let Some(lines) = values.get_mut(replacement.image) {
            lines.push(match replacement.region {
                "" => change,
                region => format!("{region}: {change}"),
            });
        }
    }
    values
}
