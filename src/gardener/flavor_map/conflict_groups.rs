//! Splits the classes of the map, whose members can differ in their real hardware.

use std::collections::HashMap;

use super::{Answer, FlavorMap};

impl FlavorMap<'_, '_> {
    /// Numbers the machine types and the versions, so that those of a class that have the same
    /// conflicts get the same number.
    pub(crate) fn group_by_conflicts(&self) -> ConflictGroups {
        let matcher = self.matcher;
        let versions = 0..matcher.versions().len();
        let mut distinct = vec![vec![None; versions.len()]];
        let mut known = HashMap::new();
        let machines = matcher.machines().iter().map(|machine| {
            *known.entry((machine.class, self.hardware_group(machine))).or_insert_with(|| {
                let conflicts = versions.clone().map(|version| {
                    match self.answer_if_compatible(machine, version) {
                        Some(Answer::Doubtful(conflict)) => Some(conflict),
                        _ => None,
                    }
                });
                intern(&mut distinct, conflicts.collect())
            })
        });
        let machines = machines.collect();
        let mut columns = Vec::new();
        let versions = versions.map(|version| {
            intern(
                &mut columns,
                distinct.iter().map(|row| row[version].as_ref()).collect::<Vec<_>>(),
            )
        });
        ConflictGroups { machines, versions: versions.collect() }
    }
}

/// The results of [`FlavorMap::group_by_conflicts`], parallel to the matcher's lists.
pub(crate) struct ConflictGroups {
    pub machines: Vec<usize>,
    pub versions: Vec<usize>,
}

fn intern<T: PartialEq>(values: &mut Vec<T>, value: T) -> usize {
    values.iter().position(|known| *known == value).unwrap_or_else(|| {
        values.push(value);
        values.len() - 1
    })
}
